/** Entries that somebody inserted together into a JSON array stay together, unless a person chooses otherwise. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { autoMerge } from '../../main/shared/merge/auto-merge.ts';
import { bothOf } from '../../renderer/workspace/conflicts/model/keep-both.ts';
import { mergeModel } from '../../renderer/workspace/conflicts/model/merge-model.ts';
import { computeMergeOutcome } from '../../renderer/workspace/conflicts/model/outcome.ts';
import { answer, questionsOf, wholeVersion } from '../../renderer/workspace/conflicts/model/questions.ts';
import type { Choices } from '../../renderer/workspace/conflicts/model/resolution.ts';
import { jsonReading, textReading } from '../unit/renderer/workspace/conflicts/support.ts';

const RUNS = { seed: 20_270_105, numRuns: 300 };
const BASE = ['rsync', 'from', 'to', 'last'];

const run = fc.uniqueArray(fc.constantFrom('--exclude', 'tmp', 'log', '-v', '-n', '-z'), {
  minLength: 1,
  maxLength: 3,
});
const runs = fc.array(run, { minLength: 2, maxLength: 3 });
const sharesSome = (all: readonly (readonly string[])[]): boolean =>
  all.some((one) => all.some((other) => one.join() !== other.join() && one.some((entry) => other.includes(entry))));
const distinct = (all: readonly (readonly string[])[]): string[] =>
  [...new Map(all.map((one) => [one.join(), one])).values()].flat();

for (const [name, contentType, entryOf] of [
  ['texts', 'application/json', (word: string) => word],
  ['objects', 'application/json', (word: string) => ({ word })],
  ['texts in a plain text file', 'text/plain', (word: string) => word],
] as const)
  test(`inserted runs of ${name} that share only some entries are a question, which can keep them whole`, async () => {
    const fileOf = (words: readonly string[]): string =>
      JSON.stringify({ args: words.map((word) => entryOf(word)) }, null, 2);
    // In a text, appending changes the comma of the last line.
    const position = fc.nat(BASE.length - Number(contentType === 'text/plain'));
    await fc.assert(
      fc.property(runs, position, (added, at) => {
        const files = added.map((words) => fileOf(BASE.toSpliced(at, 0, ...words)));
        const read = { ...textReading(fileOf(BASE), files, contentType), key: 'backup.json' };
        const whole = fileOf(BASE.toSpliced(at, 0, ...distinct(added)));
        const merged = autoMerge(read.siblings, read.base, [], [], read.key)?.value;
        assert.equal(merged, sharesSome(added) ? undefined : whole);
        if (merged !== undefined) return;
        const model = mergeModel(read);
        const asked = questionsOf(model).filter(({ isAutomatic }) => !isAutomatic);
        assert.equal(asked.length, 1);
        assert.equal(computeMergeOutcome(model, answer(asked[0]!, { take: 'both' })).preview, whole);
        for (const [column, { value }] of model.columns.entries())
          assert.equal(computeMergeOutcome(model, wholeVersion(model, column)).preview, value);
      }),
      RUNS,
    );
  });

test('keeping both keeps each run whole, wherever it is and whatever else is disputed', async () => {
  const person = fc.record({ words: run, at: fc.nat(2) });
  await fc.assert(
    fc.property(fc.tuple(person, person), fc.boolean(), fc.boolean(), (people, isDisputed, isObjects) => {
      fc.pre(sharesSome(people.map(({ words }) => words)));
      const listOf = (words: readonly string[]) => words.map((word) => (isObjects ? { word } : word));
      const lists = people.map(({ words, at }, one) =>
        listOf([...BASE.toSpliced(at, 0, ...words), isDisputed ? `own ${one}` : 'own', 'end', ...(one ? ['new'] : [])]),
      );
      const read = { ...jsonReading(listOf([...BASE, 'own', 'end']), lists), key: 'backup.json' };
      assert.equal(autoMerge(read.siblings, read.base), undefined);
      const model = mergeModel(read);
      const choices: Choices = Object.assign(
        {},
        ...questionsOf(model)
          .filter(({ isAutomatic }) => !isAutomatic)
          .map((question) => answer(question, { take: question.decisions.every(bothOf) ? 'both' : 'base' })),
      );
      const { preview } = computeMergeOutcome(model, choices);
      for (const { words } of people) assert.ok(preview.includes(JSON.stringify(listOf(words)).slice(1, -1)), preview);
    }),
    RUNS,
  );
});

test('runs in an array that the base lacks are kept whole', async () => {
  await fc.assert(
    fc.property(runs, fc.constantFrom({}, { args: null }), fc.boolean(), (added, base, hasBystander) => {
      fc.pre(sharesSome(added));
      const versions = [...added.map((args) => ({ args })), ...(hasBystander ? [{ ...base, other: 'x' }] : [])];
      const model = mergeModel(jsonReading(base, versions));
      const both = bothOf(model.decisions.find(({ label }) => label === 'args')!);
      assert.deepEqual(both, { is: 'value', value: distinct(added) });
    }),
    RUNS,
  );
});

test('keeping both is not offered if it would split a run that replaces entries', () => {
  const bothIn = (base: string, ...versions: string[]): unknown => {
    const recordOf = (words: string) => ({ args: words.split(' ') });
    const both = bothOf(mergeModel(jsonReading(recordOf(base), versions.map(recordOf))).decisions[0]!);
    return both?.is === 'value' ? both.value : undefined;
  };
  assert.equal(bothIn('x -v', 'x --exclude tmp', 'x --exclude log'), undefined);
  assert.equal(bothIn('x -v -n', 'x --exclude tmp', 'x -v -n --exclude log'), undefined);
  assert.equal(bothIn('-e a -e b -v', '-e a -e b -n', '-e a -e b -z'), undefined);
  assert.deepEqual(bothIn('x old', 'x oak', 'x steel'), ['x', 'oak', 'steel']);
});

test('a column of several values unites what people add', async () => {
  const specs = [{ field: 'tags', label: 'Tags', kind: 'choices' }] as const;
  await fc.assert(
    fc.property(runs, (added) => {
      const sorted = added.map((words) => words.toSorted());
      const read = jsonReading(
        { tags: ['old'] },
        sorted.slice(0, 2).map((words) => ({ tags: ['old', ...words] })),
      );
      const { tags } = JSON.parse(autoMerge(read.siblings, read.base, specs)!.value) as { tags: string[] };
      assert.deepEqual(tags.toSorted(), [...new Set(['old', ...sorted.slice(0, 2).flat()])].toSorted());
    }),
    RUNS,
  );
});
