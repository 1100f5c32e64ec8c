/** Tests the merge of cells that hold several choices, people or files. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import * as fc from 'fast-check';
import type { ColumnSpec } from '../../main/contract/index.ts';
import { declaredFields } from '../../main/shared/fields/column-types.ts';
import { autoMerge } from '../../main/shared/merge/auto-merge.ts';
import { modelOf, UNDECLARED } from '../../main/shared/merge/merge-model.ts';
import { columnOf } from '../../main/shared/merge/versions.ts';
import { bothOf } from '../../renderer/workspace/conflicts/model/keep-both.ts';
import { OLDEST_RELEASE, provideRelease } from '../provide/release.ts';
import { jsonReading } from '../unit/renderer/workspace/conflicts/support.ts';

const RUNS = { seed: 20_270_108, numRuns: 500 };
const NAMES = ['Anna', 'Ben', 'Cleo', 'Dora', 'Emil 2', 'Fay 3'];
const SPECS: readonly ColumnSpec[] = [
  { field: 'tags', label: 'Tags', kind: 'choices' },
  { field: 'who', label: 'Who', kind: 'person', multiple: true },
  { field: 'photos', label: 'Photos', kind: 'file', multiple: true },
];

const link = (name: string, target = name): string => `![${name}](${encodeURIComponent(target)}.png)`;
const rowOf = (names: readonly string[]) => ({
  tags: names,
  who: names.length > 1 ? names : (names[0] ?? null),
  photos: names.map((name) => link(name)).join(' ') || null,
});

function merged(base: object, versions: readonly object[], specs = SPECS): Record<string, unknown> | undefined {
  const read = jsonReading(base, versions);
  const value = autoMerge(read.siblings, read.base, specs)?.value;
  return value === undefined ? undefined : (JSON.parse(value) as Record<string, unknown>);
}

function namesIn({ tags, who, photos }: Record<string, unknown> = {}): string[][] {
  const words = [...String(photos).matchAll(/\[(.*?)\]/g)].map(([, name]) => name);
  return [tags, who ?? [], words].map((cell) => [cell].flat().map(String).toSorted());
}

test('additions made apart all stay, whatever the cell held', async () => {
  const added = fc.array(fc.shuffledSubarray(NAMES, { minLength: 1, maxLength: 3 }), { minLength: 2, maxLength: 4 });
  const empty = fc.constantFrom({}, rowOf([]), { tags: null, who: '', photos: '' });
  await fc.assert(
    fc.property(fc.subarray(['Old', 'Older']), empty, added, (old, blank, additions) => {
      const versions = additions.map((names) => rowOf([...old, ...names]));
      const all = [...new Set([...old, ...additions.flat()])].toSorted();
      assert.deepEqual(namesIn(merged(old.length > 0 ? rowOf(old) : blank, versions)), [all, all, all]);
    }),
    RUNS,
  );
});

test('a removal and an addition both apply, and the result has the form of its column', () => {
  const mergedRow = (...[base = [], ...versions]: string[][]) => merged(rowOf(base), versions.map(rowOf));
  assert.deepEqual(mergedRow(['Anna', 'Ben'], ['Anna'], ['Anna', 'Ben', 'Cleo']), rowOf(['Anna', 'Cleo']));
  assert.deepEqual(mergedRow(['Anna'], [], ['Anna', 'Ben']), rowOf(['Ben']));
  assert.deepEqual(mergedRow(['Anna', 'Ben'], ['Anna'], ['Ben']), rowOf([]));
  assert.deepEqual(mergedRow(['Ana'], ['Anna', 'Ben'], ['Anna', 'Cleo']), rowOf(['Anna', 'Ben', 'Cleo']));
  assert.deepEqual(merged({ who: 'Anna' }, [{}, { who: ['Anna', 'Ben'] }]), { who: 'Ben' });
  const tags = [['a', 'b'], ['a', 'c'], 'a'].map((value, at) => ({ tags: value, [at]: 'x' }));
  assert.deepEqual(merged({ tags: 'a' }, tags)?.['tags'], ['a', 'b', 'c']);
});

test('a renamed file keeps its place beside an addition, and asks if its link was removed or renamed too', () => {
  const [front, back, side, renamed] = [link('front'), link('back'), link('side'), link('front', 'door')];
  const photos = (...cells: string[]) =>
    merged(
      { photos: `${front} ${back}` },
      cells.map((cell) => ({ photos: cell })),
    )?.['photos'];
  assert.equal(photos(`${renamed} ${back}`, `${front} ${back} ${side}`), `${renamed} ${back} ${side}`);
  assert.equal(photos(`${renamed} ${back}`, back), undefined);
  assert.equal(photos(`${renamed} ${back}`, `${link('front', 'gate')} ${back}`), undefined);
  assert.equal(photos(`see ${front} ${back}`, `${front} ${back} ${side}`), undefined);
});

test('two replacements of one value ask, and keeping both unites them', () => {
  const [base, versions] = [rowOf(['Anna']), [rowOf(['Ben']), rowOf(['Cleo'])]];
  assert.equal(merged(base, versions), undefined);
  const read = jsonReading(base, versions);
  const [before, ...columns] = [read.base!, ...read.siblings].map((version) => columnOf(version, 'json'));
  const model = modelOf({ kind: 'json', base: before!, columns }, { ...UNDECLARED, declared: declaredFields(SPECS) });
  assert.deepEqual(
    model.decisions.map(bothOf),
    Object.values(rowOf(['Ben', 'Cleo'])).map((value) => ({ is: 'value', value })),
  );
});

test('a column without the switch asks about two people, and about two files', () => {
  const single = SPECS.map(({ multiple: _, ...spec }) => spec);
  assert.equal(merged({}, [{ who: 'Anna' }, { who: 'Ben' }], single), undefined);
  assert.equal(merged({}, [{ photos: link('front') }, { photos: link('back') }], single), undefined);
});

// @tier ci
// @needs history
test('this release merges what 0.11 merges, and writes the same bytes', async () => {
  const file = join(await provideRelease(OLDEST_RELEASE), 'main/shared/merge/auto-merge.ts');
  const released = (await import(pathToFileURL(file).href)) as { autoMerge: typeof autoMerge };
  const names = fc.array(fc.constantFrom(...NAMES), { maxLength: 4 });
  const cell = fc.oneof(
    { arbitrary: names, weight: 5 },
    names.map((all) => all.map((name) => link(name)).join(' ')),
    fc.constantFrom(undefined, null, 7, ...NAMES),
  );
  const change = fc.oneof(
    fc.constant((old: unknown) => old),
    fc.constantFrom(...NAMES).map((name) => (old: unknown) => [old ?? [], name].flat()),
    fc.nat(2).map((at) => (old: unknown) => (Array.isArray(old) ? old.toSpliced(at, 1) : old)),
    cell.map((value) => () => value),
  );
  const fields = fc.subarray([...SPECS.map(({ field }) => field), 'other'], { minLength: 1, maxLength: 2 });
  const changes = fc.array(fc.tuple(change, change), { minLength: 2, maxLength: 3 });
  const counts = { merged: 0, asked: 0 };
  await fc.assert(
    fc.property(fields, fc.tuple(cell, cell), changes, (used, cells, all) => {
      const recordOf = (edits?: (typeof all)[number]) =>
        Object.fromEntries(used.map((field, at) => [field, edits ? edits[at]!(cells[at]) : cells[at]]));
      const { siblings, base } = jsonReading(recordOf(), all.map(recordOf));
      const [old, own] = [released.autoMerge, autoMerge].map((merge) => merge(siblings, base, SPECS));
      counts[old === undefined ? 'asked' : 'merged'] += 1;
      assert.deepEqual(own, old);
    }),
    { ...RUNS, numRuns: 1_000 },
  );
  assert.ok(counts.merged > 200 && counts.asked > 200, JSON.stringify(counts));
});
