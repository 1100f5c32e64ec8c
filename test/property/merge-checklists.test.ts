// @tier ci, portable
/** Whichever controls answer a checklist's questions, the result is a checklist with every undisputed change. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { autoMerge } from '../../main/shared/merge/auto-merge.ts';
import type { ChecklistItem } from '../../renderer/content/forms/checklist.ts';
import { shapeOf } from '../../renderer/content/forms/shape.ts';
import { bothOf } from '../../renderer/workspace/conflicts/model/keep-both.ts';
import { mergeModel } from '../../renderer/workspace/conflicts/model/merge-model.ts';
import { computeMergeOutcome } from '../../renderer/workspace/conflicts/model/outcome.ts';
import {
  answer,
  answersFrom,
  optionsOf,
  questionsOf,
  wholeVersion,
} from '../../renderer/workspace/conflicts/model/questions.ts';
import { isEditable } from '../../renderer/workspace/conflicts/model/resolution.ts';
import { reading, sibling } from '../unit/renderer/workspace/conflicts/support.ts';

const NAMES = ['milk', 'eggs', 'bread', 'tea'];
const EXTRA = '"kg": 1.50, "by": "\\u00e9"';
const item = (id: string, text = id, done = false): string =>
  `{"id": "${id}", ${EXTRA}, "text": "${text}", "done": ${done}}`;

const NOTE = '"note": "cold"';
const noted = (source: string): string => source.replace('}', `, ${NOTE}}`);

const EDITS = {
  keep: (id: string) => [item(id)],
  tick: (id: string) => [item(id, id, true)],
  reword: (id: string, by: string) => [item(id, `${id} for ${by}`)],
  rewordAndTick: (id: string, by: string) => [item(id, `${id} for ${by}`, true)],
  note: (id: string) => [noted(item(id))],
  rewordAndNote: (id: string, by: string) => [noted(item(id, `${id} for ${by}`))],
  remove: () => [],
  add: (id: string, by: string) => [item(id), item(`${id}-${by}`)],
};
const side = fc.record({
  edits: fc.tuple(
    ...NAMES.map(() => fc.constantFrom<(id: string, by: string) => string[]>(EDITS.keep, ...Object.values(EDITS))),
  ),
  order: fc.oneof(fc.constant(NAMES), fc.shuffledSubarray(NAMES, { minLength: NAMES.length })),
});
const sides = fc.array(side, { minLength: 2, maxLength: 3 });
const picks = fc.array(fc.nat(59), { minLength: 5, maxLength: 5 });
const typed = fc.constantFrom('', 'plain', '"quoted"', '{"a": 1}', 'null', 'a\r\nb\nc\r', '\0\v');

/** Rival wordings dispute nothing else of their item. A removal disputes all of it. */
function assertMembersKept(
  versions: readonly (string | undefined)[],
  result: ChecklistItem | undefined,
  isTyped: boolean,
) {
  const count = (part: string): number => versions.filter((one) => one?.includes(part)).length;
  if (versions.includes(undefined) || count(' for ') < 2) return;
  assert.equal(result?.more.includes('note'), count(NOTE) > 0);
  if (!isTyped) assert.equal(result?.done, count('"done": true') > 0);
}

test('any answers give a checklist that has each undisputed change', async () => {
  await fc.assert(
    fc.property(sides, picks, typed, fc.boolean(), (plans, picked, text, isBare) => {
      const version = (dot: string, items: readonly string[]) => {
        const array = `[${[item('first'), item('second'), ...items].join(', ')}]`;
        return sibling(dot, isBare ? array : `{"items": ${array}}`, { contentType: 'application/json' });
      };
      const edited = plans.map(({ edits }, at) => NAMES.map((id, place) => edits[place]!(id, 'xyz'.charAt(at))));
      const read = reading(
        plans.map(({ order }, at) =>
          version(
            `a${at}:1`,
            order.flatMap((id) => edited[at]![NAMES.indexOf(id)]!),
          ),
        ),
        version('root:1', NAMES.flatMap(EDITS.keep)),
      );
      const model = mergeModel(read);
      const open = questionsOf(model).filter(({ isAutomatic }) => !isAutomatic);
      const labels = open.map(({ decisions }) => decisions[0].label);
      assert.deepEqual(labels.toSorted(), [...NAMES, 'Order of items'].filter((name) => labels.includes(name)).sort());
      const cards = Object.fromEntries(
        open.flatMap((question, at) => {
          const offered = optionsOf(model, question).map(({ choices }) => choices);
          if (bothOf(question.decisions[0])) offered.push(answer(question, { take: 'both' }));
          if (isEditable(question.decisions[0])) offered.push(answer(question, { take: 'edit', text, done: at > 1 }));
          return Object.entries(offered[picked[at]! % offered.length]!);
        }),
      );
      for (const choices of [cards, { ...cards, ...answersFrom(model, {}, 0) }]) {
        const { ready, preview } = computeMergeOutcome(model, choices);
        const shape = shapeOf(preview);
        assert.ok(ready && shape.form === 'checklist', preview);
        assert.equal(preview.split(EXTRA).length - 1, shape.items.length);
        for (const [place, id] of NAMES.entries()) {
          for (const added of edited.flatMap((one) => one[place]!.slice(1))) assert.ok(preview.includes(added));
          const changes = new Set(edited.map((one) => one[place]![0] ?? null).filter((one) => one !== item(id)));
          const [only = item(id)] = changes;
          if (changes.size < 2) assert.ok(only === null ? !preview.includes(`"${id}"`) : preview.includes(only));
          assertMembersKept(
            edited.map((one) => one[place]![0]),
            shape.items.find(({ key }) => key === `"${id}"`),
            choices[open[labels.indexOf(id)]?.id ?? '']?.take === 'edit',
          );
        }
      }
      const { ready, preview } = computeMergeOutcome(model, {});
      assert.equal(shapeOf(preview).form, 'checklist');
      assert.equal(ready ? preview : undefined, autoMerge(read.siblings, read.base)?.value);
      for (const [column, { value }] of model.columns.entries())
        assert.equal(computeMergeOutcome(model, wholeVersion(model, column)).preview, value);
    }),
    { seed: 20_270_101, numRuns: 200 },
  );
});
