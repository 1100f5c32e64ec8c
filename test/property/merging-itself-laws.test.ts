/** Auto-merge gives the same result on every member for the same versions, and loses nothing. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { autoMerge } from '../../main/shared/merge/auto-merge.ts';
import type { Version } from '../../main/shared/merge/versions.ts';
import { mergeModel } from '../../renderer/workspace/conflicts/model/merge-model.ts';
import { computeMergeOutcome } from '../../renderer/workspace/conflicts/model/outcome.ts';
import { reading, sibling } from '../unit/renderer/workspace/conflicts/support.ts';

const RUNS = { seed: 20_261_221, numRuns: 300 };

const version = (dot: string, value: string | null, contentType: string): Version => ({
  dot,
  value,
  deleted: value === null,
  encoding: 'utf8',
  contentType,
});

/** Small alphabets, so that both conflicting and independent edits are common. */
const note = fc
  .array(fc.constantFrom('a\n', 'b\n', 'c\n', 'd\r\n', '\n'), { maxLength: 7 })
  .map((lines) => lines.join(''));
const record = fc
  .dictionary(fc.constantFrom('a', 'b', 'c', 'd'), fc.constantFrom<unknown>(1, 2.5, 'x', 'y', [1], { e: 1 }, null))
  .map((value) => JSON.stringify(value));
const apart = fc
  .constantFrom(['text/markdown', note] as const, ['application/json', record] as const)
  .chain(([type, value]) =>
    fc
      .tuple(value, fc.array(value, { minLength: 2, maxLength: 4 }))
      .map(([base, values]) => ({
        base: version('z:1', base, type),
        versions: values.map((one, at) => version(`${'abcd'[at] ?? 'e'}:${at + 9}`, one, type)),
      })),
  );

test('the result does not depend on the versions’ order', async () => {
  await fc.assert(
    fc.property(apart, ({ base, versions }) => {
      assert.deepEqual(autoMerge(versions.toReversed(), base), autoMerge(versions, base));
    }),
    RUNS,
  );
});

// @tier ci, portable
test('members auto-merge whatever the window would merge without asking', async () => {
  await fc.assert(
    fc.property(apart, ({ base, versions }) => {
      const shown = ({ dot, value, contentType }: Version) => sibling(dot, value, { contentType });
      const outcome = computeMergeOutcome(mergeModel(reading(versions.map(shown), shown(base))), {});
      if (outcome.ready && outcome.plan.do === 'put')
        assert.deepEqual(autoMerge(versions, base), {
          value: outcome.plan.value,
          contentType: outcome.plan.contentType,
        });
    }),
    RUNS,
  );
});

test('a change made by only one side is in the result', async () => {
  const words = (text: string | undefined): string | undefined => text?.replaceAll('\r\n', '\n');
  await fc.assert(
    fc.property(apart, ({ base, versions: [one] }) => {
      const same = { ...base, dot: 'y:1' };
      assert.equal(words(one && autoMerge([one, same], base)?.value), words(one?.value ?? undefined));
    }),
    RUNS,
  );
});

test('all releases resolve two competing merges in the same way', async () => {
  // When two merges conflict, one of them is the base. The result must match the text that earlier releases produce.
  await fc.assert(
    fc.property(apart, ({ versions: [one, other] }) => {
      if (one === undefined || other === undefined) return;
      const words = (text: string | null | undefined): string | undefined => text?.replaceAll('\r\n', '\n');
      for (const [base, changed] of [
        [one, other],
        [other, one],
      ] as const)
        assert.equal(words(autoMerge([one, other], base)?.value), words(changed.value));
    }),
    RUNS,
  );
  const [plain, spelt] = ['{"price":12.5}', '{"price":12.50}'].map((value, at) =>
    version(`a:${at}`, value, 'application/json'),
  ) as [Version, Version];
  for (const base of [plain, spelt])
    assert.equal(autoMerge([spelt, plain], base)?.value, plain.value, 'the first of two equivalent versions must win');
});

const together = (base: string, ...texts: readonly string[]): string | undefined =>
  autoMerge(
    texts.map((text, at) => version(`${'abc'[at] ?? 'd'}:1`, text, 'text/markdown')),
    version('z:1', base, 'text/markdown'),
  )?.value;

test('lines added by several people are all kept, one below the other', () => {
  const cases: readonly (readonly [string, readonly string[], string | undefined])[] = [
    ['Mon\n', ['Mon\nanna\n', 'Mon\nben\n'], 'Mon\nanna\nben\n'],
    ['Mon', ['Mon\nanna', 'Mon\nben'], 'Mon\nanna\nben'],
    ['Mon\n', ['Mon\nanna', 'Mon\nben'], 'Mon\nanna\nben'],
    ['Mon\n', ['Mon\nmilk\n', 'Mon\nmilk\n'], 'Mon\nmilk\n'],
    ['Mon', ['Mon, early', 'Mon\nben'], 'Mon, early\nben'],
    ['Mon\nTue\n', ['MON\nTue\n', 'Mon\nTUE\n'], 'MON\nTUE\n'],
    ['', ['anna', 'ben'], 'anna\nben'],
    ['Mon\nTue\nWed\n', ['Mon\nWed\n', 'Mon\nTue\nTue 2\nWed\n'], 'Mon\nTue 2\nWed\n'],
    ['Mon\nTue\nWed\n', ['Mon\n', 'Mon\nTue\nnew\nWed\n'], undefined],
    ['Mon', ['Mon, early', 'Mon, late'], undefined],
    ['Mon\nTue', ['MonTue', 'Mon\nTUE'], undefined],
    // Inserting a line in the middle of another person's multi-line edit is a conflict.
    ['milk\neggs\n', ['2 milk\n6 eggs\n', 'milk\nbread\neggs\n'], undefined],
    ['Ann\nBen\n', ['Ann: 100 €\n200 € for Ben\n', 'Ann\nCy\nBen\n'], undefined],
    ['milk\neggs\n', ['2 milk\n6 eggs\n', 'milk\neggs\nbread\n'], '2 milk\n6 eggs\nbread\n'],
    ['milk\n', ['milk\neggs\n', 'milk'], 'milk\neggs'],
    ['Mon', ['Mon\nanna\n', 'Mon\nben\n'], 'Mon\nanna\nben\n'],
  ];
  for (const [base, texts, result] of cases)
    assert.equal(together(base, ...texts), result, JSON.stringify([base, texts]));
});

test('a new row and changed columns in one table need a manual merge', () => {
  const table = (rows: readonly (readonly string[])[]): string =>
    rows.map((cells) => `| ${cells.join(' | ')} |\n`).join('');
  const note = (rows: readonly (readonly string[])[]): string => `# Stock\n\n${table(rows)}\nCall Ben.\n`;
  const [names, dashes, rows] = [
    ['Item', 'Room'],
    ['---', '---'],
    [
      ['Desk', 'Hall'],
      ['Sofa', 'Lab'],
      ['x', 'x'],
    ],
  ];
  const base = note([names, dashes, ...rows]);
  const lamp = note([names, dashes, ...rows, ['Lamp', 'Attic']]);
  const columns = {
    'one more': note(
      [names, dashes, ...rows].map(([first = '', last = '']) => [first, first === '---' ? '---' : '2', last]),
    ),
    'one more at the end': note([names, dashes, ...rows].map((row) => [...row, row[0] === '---' ? '---' : ''])),
    'one fewer': note([names, dashes, ...rows].map(([first = '']) => [first])),
    'in another order': note([names, dashes, ...rows].map((row) => row.toReversed())),
    'no table': '# Stock\n\nCall Ben.\n',
  };
  for (const [what, changed] of Object.entries(columns)) {
    assert.equal(together(base, changed, lamp), undefined, what);
    assert.equal(together(base, lamp, changed), undefined, what);
    assert.equal(
      together(base, changed, base.replace('Call Ben', 'Call Ann')),
      changed.replace('Call Ben', 'Call Ann'),
      what,
    );
  }
  assert.equal(together(base, base.replace('Room', 'Place'), lamp), undefined, 'a renamed column must conflict');
  const padded = (text: string): string => text.replace('| Item |', '| Item   |');
  assert.equal(together(base, padded(base), lamp), padded(lamp), 'a widened column must merge');
  assert.equal(
    together(base, note([names, dashes, ...rows, ['Bed', 'Loft']]), lamp),
    note([names, dashes, ...rows, ['Bed', 'Loft'], ['Lamp', 'Attic']]),
    'two added rows must merge',
  );
});

test('a heading’s new level merges with an edit below it, if every line keeps its parent', () => {
  const base = '# Lab\n\n### Mon\n\nboiler\n\n### Tue\n\nroof\n';
  const edited = base.replace('roof', 'van');
  assert.equal(together(base, base.replaceAll('###', '##'), edited), edited.replaceAll('###', '##'));
  for (const heading of ['#### Tue', '# Tue', '## Wed', 'Tue'])
    assert.equal(together(base, base.replace('### Tue', heading), edited), undefined, heading);
  assert.equal(together(base, base.replace('### Mon', '## Mon'), edited), undefined);
});

test('equal corrections merge, if each line keeps its numbers in order', () => {
  const both = (lines: string) =>
    together('10 lmaps\n9 dseks, 2 old\n\nAnn\n', `${lines}\n\nAnn\n`, `${lines}\n\nBen\n`);
  assert.equal(both('10 lamps\n9 desks, 2 old'), '10 lamps\n9 desks, 2 old\n\nBen\n');
  for (const lines of ['9 lamps\n9 desks, 2 old', '10 lamps\n2 desks, 9 old', '9 lamps, 2 old\n10 desks'])
    assert.equal(both(lines), undefined, lines);
  assert.equal(together('9 desks\n10 lamps\n', '9 lamps\n10 beds\n', '9 lamps\n10 beds\nmore\n'), undefined);
});

test('a merged note keeps the line endings of its base', () => {
  const [unix, windows] = ['Mon\nTue\n', 'Mon\r\nTue\r\n'];
  assert.equal(together(unix, `${windows}anna\r\n`, `${unix}ben\n`), 'Mon\nTue\nanna\nben\n');
  assert.equal(together(windows, `${unix}anna\n`, `${windows}ben\r\n`), 'Mon\r\nTue\r\nanna\r\nben\r\n');
  assert.equal(together('Mon\nTue\nWed\n', 'MON\r\nTue\r\nWed\r\n', 'Mon\nTue\nWED\n'), 'MON\nTue\nWED\n');
  assert.equal(
    together('Mon', 'Mon\r\nanna\r\n', 'Mon\nben\n'),
    'Mon\r\nanna\r\nben\r\n',
    'without line endings in the base, the first version decides',
  );
});

test('no written text is lost in a merge', async () => {
  const own = (name: string) =>
    fc.array(fc.tuple(fc.nat(4), fc.constantFrom(`${name}1`, `${name}2`)), { maxLength: 3 });
  await fc.assert(
    fc.property(
      fc.array(fc.constantFrom('Mon', 'Tue', ''), { maxLength: 4 }),
      own('anna'),
      own('ben'),
      (lines, anna, ben) => {
        const people = [anna, ben];
        const texts = people.map((added) =>
          added.reduce<readonly string[]>((text, [at, line]) => text.toSpliced(at, 0, line), lines).join('\n'),
        );
        const merged = together(lines.join('\n'), ...texts);
        const words = (text: string): readonly string[] =>
          text
            .split('\n')
            .filter((line) => line !== '')
            .sort();
        if (merged !== undefined)
          assert.deepEqual(
            words(merged),
            [...lines, ...people.flat().map(([, line]) => line)].filter((line) => line !== '').sort(),
          );
      },
    ),
    RUNS,
  );
});

// @tier ci, portable
test('a merge has only whole lines, each the right number of times', async () => {
  const names = ['milk', 'eggs', 'bread', '', ''];
  const step = fc.record({ do: fc.constantFrom('add', 'change', 'remove', 'space'), at: fc.nat(6) });
  const list = fc
    .uniqueArray(fc.nat(8), { maxLength: 6 })
    .map((all) => all.map((one) => (names[one] === undefined ? `item ${one}` : names[one])));
  const edited = (
    lines: readonly string[],
    name: string,
    steps: readonly { readonly do: string; readonly at: number }[],
  ): readonly string[] =>
    steps.reduce((text, { do: what, at }, index) => {
      if (what === 'add' || what === 'space')
        return text.toSpliced(at, 0, ...(what === 'add' ? [] : ['']), `${name}${index}`);
      return at >= text.length
        ? text
        : text.toSpliced(at, 1, ...(what === 'remove' ? [] : [`${name}${index} ${text[at] ?? ''}`]));
    }, lines);
  await fc.assert(
    fc.property(
      list,
      fc.array(step, { maxLength: 4 }),
      fc.array(step, { maxLength: 4 }),
      fc.boolean(),
      (lines, one, other, isEnded) => {
        const sides = [edited(lines, 'anna', one), edited(lines, 'ben', other)];
        const textOf = (text: readonly string[]): string => text.join('\n') + (isEnded && text.length > 0 ? '\n' : '');
        const merged = together(textOf(lines), ...sides.map(textOf))
          ?.split('\n')
          .filter((line) => line !== '');
        for (const line of new Set(merged)) {
          assert.ok(lines.includes(line) || sides.some((side) => side.includes(line)), `partial line: ${line}`);
          assert.equal(merged?.filter((each) => each === line).length, 1, `duplicated line: ${line}`);
          if (lines.includes(line))
            assert.ok(
              sides.every((side) => side.includes(line)),
              `resurrected line: ${line}`,
            );
        }
      },
    ),
    { ...RUNS, numRuns: 3_000 },
  );
});

test('deletions, binary values and versions without a base need a manual merge', () => {
  const [base, one, two] = ['a\nb\nc\n', 'A\nb\nc\n', 'a\nb\nC\n'].map((value, at) =>
    version(`a:${at}`, value, 'text/plain'),
  ) as [Version, Version, Version];
  assert.deepEqual(autoMerge([one, two], base), { value: 'A\nb\nC\n', contentType: 'text/plain' });
  assert.equal(autoMerge([one, two], undefined), undefined);
  assert.equal(autoMerge([one, version('b:1', null, '')], base), undefined);
  assert.equal(autoMerge([one, { ...two, encoding: 'base64' }], base), undefined);
  assert.equal(autoMerge([one, { ...two, value: 'X\nb\nc\n' }], base), undefined);
  assert.equal(autoMerge([one], base), undefined);
});
