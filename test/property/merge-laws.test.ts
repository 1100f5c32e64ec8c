/** Properties of merging, over random records and texts. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import type { ReadResult } from '../../main/contract/index.ts';
import { cellKey, sameCell, type Cell, type Decision } from '../../main/shared/merge/decision.ts';
import { canonical, parseLossless, type Json } from '../../main/shared/merge/json-value.ts';
import { isFullyAutomatic } from '../../main/shared/merge/merge-model.ts';
import { mergeModel, type MergeModel } from '../../renderer/workspace/conflicts/model/merge-model.ts';
import { computeMergeOutcome, type Outcome } from '../../renderer/workspace/conflicts/model/outcome.ts';
import { chosenCell, type Choices } from '../../renderer/workspace/conflicts/model/resolution.ts';
import { readDraft, restoreMergeDraft, writeDraft } from '../../renderer/workspace/conflicts/model/draft.ts';
import { optionsOf, questionsOf } from '../../renderer/workspace/conflicts/model/questions.ts';
import { jsonReading, reading, sibling, textReading } from '../unit/renderer/workspace/conflicts/support.ts';

const key = fc.constantFrom('a', 'b', 'c', '__proto__', 'constructor', '0', '');
const leaf = fc.oneof(
  fc.integer({ min: -3, max: 3 }),
  fc.constantFrom('x', 'y', 'x y'),
  fc.boolean(),
  fc.constant(null),
);
const row = fc.record({ id: fc.integer({ min: 1, max: 4 }), v: leaf });
const rows = fc.uniqueArray(row, { selector: (item) => item.id, maxLength: 4 });
const inner = fc.oneof(leaf, rows, fc.array(leaf, { maxLength: 2 }), fc.dictionary(key, leaf, { maxKeys: 3 }));
const record = fc
  .uniqueArray(fc.tuple(key, inner), { selector: ([name]) => name, maxLength: 5 })
  .map((entries): Json => Object.fromEntries(entries) as Json);
const records = fc.array(record, { minLength: 2, maxLength: 5 });
const text = fc
  .array(fc.constantFrom('one\n', 'two\n', 'three\n', '\n', 'four\n'), { maxLength: 8 })
  .map((l) => l.join(''));
const texts = fc.array(text, { minLength: 2, maxLength: 5 });

/**
 * Resolves every decision in favour of one column or, where that column has no value, the first column that has one.
 */
function allFrom(model: MergeModel, column: number): Choices {
  const dot = model.columns[column]?.authors[0].dot ?? '';
  return Object.fromEntries(model.decisions.map(({ id }) => [id, { take: 'sibling', dot } as const]));
}

function valueOf(outcome: Outcome): string {
  assert.ok(outcome.ready, 'the merge has unresolved conflicts');
  assert.ok(outcome.plan.do === 'put', outcome.plan.do);
  return outcome.plan.value;
}

function same(a: string, b: string): void {
  assert.equal(canonical(parseLossless(a) ?? null), canonical(parseLossless(b) ?? null));
}

// @tier ci, portable
test('choosing one sibling everywhere gives that sibling', async () => {
  await fc.assert(
    fc.property(fc.option(record, { nil: undefined }), records, (base, values) => {
      const model = mergeModel(jsonReading(base, values));
      model.columns.forEach((column, index) => {
        const result = valueOf(computeMergeOutcome(model, allFrom(model, index)));
        assert.equal(canonical(normal(parseLossless(result))), canonical(normal(column.json)));
      });
    }),
    { numRuns: 400 },
  );
});

// @tier ci, portable
test('choosing one text everywhere gives that text, byte for byte', async () => {
  await fc.assert(
    fc.property(fc.option(text, { nil: undefined }), texts, (base, values) => {
      const model = mergeModel(textReading(base, values));
      model.columns.forEach((column, index) => {
        assert.equal(valueOf(computeMergeOutcome(model, allFrom(model, index))), column.value);
      });
    }),
    { numRuns: 400 },
  );
});

test('nothing disappears without a rule or a choice', async () => {
  await fc.assert(
    fc.property(record, records, (base, values) => {
      const model = mergeModel(jsonReading(base, values));
      for (const { verdict, cells, base: from } of model.decisions) {
        if (verdict.state === 'choose' || from === undefined) continue;
        const lost = cells.filter(
          (cell) => cell.is !== 'deleted' && ![cellKey(verdict.take), cellKey(from)].includes(cellKey(cell)),
        );
        const reordered = cells.some((cell: Cell) => cell.is === 'value' && Array.isArray(cell.value));
        assert.ok(lost.length === 0 || reordered, 'a rule dropped a variant');
      }
    }),
  );
});

test('without a base, or with an old one, nothing is preselected', async () => {
  const old = (read: ReadResult): ReadResult => ({ ...read, baseIsOld: true });
  const readings = [
    records.map((v) => jsonReading(undefined, v)),
    texts.map((v) => textReading(undefined, v)),
    texts.map((v) => old(textReading('old', v))),
  ];
  await fc.assert(
    fc.property(fc.oneof(...readings), (read) => {
      const model = mergeModel(read);
      assert.ok(model.decisions.every(({ verdict }) => verdict.state === 'choose'));
    }),
  );
});

test('a deletion is never accepted or dropped automatically', async () => {
  await fc.assert(
    fc.property(record, records, (base, values) => {
      const model = mergeModel(jsonReading(base, [...values.slice(0, 3), undefined]));
      assert.equal(model.existence?.verdict.state, 'choose');
      assert.equal(computeMergeOutcome(model, {}).ready, false);
    }),
  );
});

test('merging equal siblings is the identity, and asks only about stocktakings', async () => {
  await fc.assert(
    fc.property(fc.option(record, { nil: undefined }), record, fc.integer({ min: 2, max: 5 }), (base, value, n) => {
      const model = mergeModel(
        jsonReading(
          base,
          Array.from({ length: n }, () => value),
        ),
      );
      const before = new Map(Object.entries(base ?? value ?? {}));
      if (Object.entries(value ?? {}).some(([field, now]) => typeof now === 'number' && now !== before.get(field))) {
        assert.deepEqual([model.columns.length, isFullyAutomatic(model)], [n, false]);
        return;
      }
      assert.equal(model.columns.length, 1);
      assert.equal(model.columns[0]?.authors.length, n);
      assert.equal(valueOf(computeMergeOutcome(model, {})), JSON.stringify(value));
    }),
  );
});

// @tier ci, portable
test('the order in which siblings arrive changes nothing', async () => {
  const both = fc.oneof(
    fc.tuple(fc.option(record, { nil: undefined }), records).map(([b, v]) => jsonReading(b, v)),
    fc.tuple(fc.option(text, { nil: undefined }), texts).map(([b, v]) => textReading(b, v)),
  );
  const shuffled = both.chain((read) =>
    fc
      .shuffledSubarray([...read.siblings], { minLength: read.siblings.length })
      .map((siblings) => [read, { ...read, siblings }] as const),
  );
  await fc.assert(
    fc.property(shuffled, ([read, other]) => {
      assert.deepEqual(mergeModel(other), mergeModel(read));
      assert.deepEqual(computeMergeOutcome(mergeModel(other), {}), computeMergeOutcome(mergeModel(read), {}));
    }),
  );
});

test('edits of different fields merge automatically', async () => {
  const names = ['a', 'b', 'c', 'd', '__proto__'];
  const edits = fc.tuple(...names.map(() => fc.integer({ min: 1, max: 99 })));
  await fc.assert(
    fc.property(edits, fc.constantFrom('flat', 'nested', 'rows'), (numbers, shape) => {
      const make = (values: readonly number[]): Json => {
        const entries = names.map((name, index) => [name, values[index] ?? 0] as const);
        if (shape === 'rows') return entries.map(([id, v]) => ({ id, v }));
        return shape === 'flat' ? Object.fromEntries(entries) : { deep: Object.fromEntries(entries) };
      };
      const zero = names.map(() => 0);
      const values = numbers.map((number, at) => make(zero.with(at, number)));
      const model = mergeModel(jsonReading(make(zero), values));
      assert.ok(isFullyAutomatic(model));
      assert.ok(model.decisions.every(({ verdict }) => verdict.state === 'auto' && verdict.by.length === 1));
      same(valueOf(computeMergeOutcome(model, {})), JSON.stringify(make(numbers)));
    }),
  );
});

// @tier ci, portable
test('safe merges commute: who wrote which version does not matter', async () => {
  await fc.assert(
    fc.property(record, records, fc.nat(), (base, values, turn) => {
      const turned = values.map((_, index) => values[(index + turn) % values.length] ?? null);
      const one = computeMergeOutcome(mergeModel(jsonReading(base, values)), {});
      const two = computeMergeOutcome(mergeModel(jsonReading(base, turned)), {});
      assert.equal(one.ready, two.ready);
      if (one.ready)
        assert.equal(
          canonical(unordered(parseLossless(valueOf(one)))),
          canonical(unordered(parseLossless(valueOf(two)))),
        );
    }),
    { numRuns: 500 },
  );
});

// @tier ci, portable
test('safe text merges commute, also in pairs', async () => {
  await fc.assert(
    fc.property(text, texts, (base, values) => {
      const model = mergeModel(textReading(base, values));
      const whole = computeMergeOutcome(model, {});
      assert.deepEqual(computeMergeOutcome(mergeModel(textReading(base, values.toReversed())), {}).ready, whole.ready);
      if (!whole.ready) return;
      assert.equal(
        valueOf(computeMergeOutcome(mergeModel(textReading(base, values.toReversed())), {})),
        valueOf(whole),
      );
    }),
    { numRuns: 500 },
  );
});

test('options hold every version once, and a deletion only answers whether to keep', async () => {
  await fc.assert(
    fc.property(fc.option(record, { nil: undefined }), records, (base, values) => {
      const model = mergeModel(jsonReading(base, values));
      for (const question of questionsOf(model)) {
        const [{ kind, cells }] = question.decisions;
        const options = optionsOf(model, question);
        assert.deepEqual(
          options.flatMap(({ columns }) => columns).toSorted((a, b) => a - b),
          cells.flatMap((cell, index) => (cell.is === 'deleted' && kind !== 'existence' ? [] : [index])),
        );
        const keys = options.map((option) => option.cells.map(cellKey).join());
        for (const [at, { columns }] of options.entries())
          assert.ok(columns.every((column) => cellKey(cells[column] ?? assert.fail()) === keys[at]));
        assert.equal(new Set(keys).size, options.length);
      }
    }),
  );
});

test('binary values are taken whole or all kept', async () => {
  const bytes = fc.uint8Array({ maxLength: 4 }).map((value) => Buffer.from(value).toString('base64'));
  const over = { encoding: 'base64', contentType: 'application/x' } as const;
  await fc.assert(
    fc.property(
      fc.option(bytes, { nil: undefined }),
      fc.array(bytes, { minLength: 2, maxLength: 25 }),
      (base, values) => {
        const siblings = values.map((value, index) => sibling(`m${index}:1`, value, over));
        const model = mergeModel(reading(siblings, base === undefined ? undefined : sibling('r:1', base, over)));
        assert.deepEqual(new Set(model.columns.map(({ value }) => value)), new Set(values));
        model.columns.forEach((column, index) =>
          assert.equal(valueOf(computeMergeOutcome(model, allFrom(model, index))), column.value),
        );
        if (model.columns.length < 2) return;
        const all = computeMergeOutcome(model, { whole: { take: 'all' } });
        assert.ok(all.ready && all.plan.do === 'split');
        assert.deepEqual(
          all.plan.columns.map(({ value }) => value),
          model.columns.map(({ value }) => value),
        );
      },
    ),
  );
});

test('a draft’s choices are never applied to other decisions', async () => {
  await fc.assert(
    fc.property(record, records, records, fc.nat(4), (base, before, after, column) => {
      const model = mergeModel(jsonReading(base, before));
      const state = { choices: allFrom(model, column % model.columns.length), past: [], typing: null, unplaced: [] };
      const draft = readDraft(writeDraft('c0', model, state)) ?? assert.fail();
      assert.deepEqual(restoreMergeDraft(draft, 'c0', model), { resolution: state, lost: 0 });
      const other = mergeModel(jsonReading(base, after));
      const { resolution, lost } = restoreMergeDraft(draft, 'c1', other);
      assert.equal(Object.keys(resolution.choices).length + lost, Object.keys(state.choices).length);
      for (const decision of other.decisions.filter(({ id }) => Object.hasOwn(resolution.choices, id))) {
        const asked = model.decisions.find(({ id }) => id === decision.id) ?? assert.fail();
        assert.deepEqual(changesAt(decision), changesAt(asked));
        assert.equal(decision.sum, asked.sum);
      }
    }),
  );
});

test('merging never pollutes prototypes', async () => {
  await fc.assert(
    fc.property(record, records, (base, values) => {
      const model = mergeModel(jsonReading(base, values));
      const built = parseLossless(valueOf(computeMergeOutcome(model, allFrom(model, 0))));
      assert.ok(typeof built === 'object' && built !== null);
      assert.equal(Object.getPrototypeOf(built), Object.prototype);
      assert.equal(Object.getOwnPropertyNames(Object.prototype).includes('a'), false);
      for (const decision of model.decisions)
        chosenCell(model, decision, JSON.parse('{"__proto__":{"take":"base"}}') as Choices);
    }),
  );
});

function changesAt({ base, cells }: Decision): Set<string> {
  return new Set(cells.filter((cell) => base === undefined || !sameCell(cell, base)).map(cellKey));
}

function normal(value: Json | undefined): Json {
  return value ?? null;
}

/** Sorts lists of rows for comparison, because the merge may choose the position of rows that some siblings lack. */
function unordered(value: Json | undefined): Json {
  if (Array.isArray(value)) {
    const items: Json[] = value.map((item: Json) => unordered(item));
    const byRow = items.every((item) => typeof item === 'object' && item !== null && !Array.isArray(item));
    return byRow ? items.sort((a, b) => (canonical(a) < canonical(b) ? -1 : 1)) : items;
  }
  if (typeof value !== 'object' || value === null) return value ?? null;
  return Object.fromEntries(Object.entries(value).map(([name, item]) => [name, unordered(item)]));
}
