/** Devices that change a folder's columns and views apart, and merge in any order. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { parseRegisters, encode, joinRegisters, type Registers } from '../../main/base/formats/registers.ts';
import { SchemaDraft, tableSchemaOf } from '../../main/data/columns/schema-draft.ts';
import type { SchemaChange, TableSchema } from '../../main/contract/index.ts';
import { applyChanges, EMPTY_SCHEMA } from '../../main/shared/columns/changes.ts';
import { choiceColour, colourAt } from '../../main/shared/columns/choices.ts';

const SEEDED = { seed: 36, numRuns: 300 };
const FIELDS = ['a', 'b', 'c', 'd', 'constructor'];

const id = fc.constantFrom(...FIELDS);
const orNull = <T>(value: fc.Arbitrary<T>) => fc.option(value, { nil: null });
const columnProperties = fc.record(
  {
    label: orNull(fc.constantFrom('A', 'B', 'a')),
    kind: fc.constantFrom('text' as const, 'money' as const, 'choice' as const),
    hidden: orNull(fc.boolean()),
    choices: orNull(fc.shuffledSubarray(['x', 'y', 'z'])),
    colour: orNull(fc.constantFrom('red', { dark: ['blue'] })),
  },
  { requiredKeys: [], noNullPrototype: true },
);
const change: fc.Arbitrary<SchemaChange> = fc.oneof(
  { weight: 4, arbitrary: fc.record({ column: id, set: columnProperties }) },
  { weight: 2, arbitrary: fc.record({ column: id, after: orNull(id) }) },
  fc.record({ column: id, remove: fc.constant(true as const) }),
  fc.record({ view: id, set: fc.record({ name: id, groupBy: orNull(id) }, { requiredKeys: [] }) }),
  fc.record({ view: id, after: orNull(id) }),
  fc.record({ view: id, remove: fc.constant(true as const) }),
);
const changes = fc.array(change, { maxLength: 25, size: 'max' });

function changed(registers: Registers, list: readonly SchemaChange[], wallMs: number): Registers {
  const draft = new SchemaDraft(registers, wallMs);
  draft.change(list);
  const stored = parseRegisters(encode(draft.registers));
  return typeof stored === 'object' ? stored : assert.fail('the schema is unreadable');
}

test('the undo of any changes restores the schema', async () => {
  await fc.assert(
    fc.property(changes, changes, (first, second) => {
      const { schema: before } = applyChanges(EMPTY_SCHEMA, first);
      const { schema, undo } = applyChanges(before, second);
      assert.deepEqual(applyChanges(schema, undo).schema, before);
    }),
    SEEDED,
  );
});

/** The member adds the colours, which have a law of their own. */
function withoutColours({ columns, views }: TableSchema): TableSchema {
  return { columns: columns.map(({ choiceColours: _, ...column }) => column), views };
}

// @tier ci
test('choices keep their colours, and only unusual ones are listed', async () => {
  await fc.assert(
    fc.property(changes, fc.boolean(), (list, isReplaced) => {
      let registers: Registers = new Map();
      for (const one of list) {
        const before = tableSchemaOf(registers).columns;
        const draft = new SchemaDraft(registers, 5);
        if (isReplaced) draft.replace(withoutColours(applyChanges(draft.schema, [one]).schema));
        else draft.change([one]);
        ({ registers } = draft);
        for (const column of tableSchemaOf(registers).columns) {
          const old = before.find(({ field }) => field === column.field);
          const unusual = (column.choices ?? [])
            .map((choice) => ({ choice, colour: choiceColour(column, choice) }))
            .filter(({ colour }, place) => colour !== colourAt(place));
          assert.deepEqual(column.choiceColours, unusual.length > 0 ? unusual : undefined);
          if (old === undefined) assert.deepEqual(unusual, []);
          for (const name of column.choices ?? [])
            if (old?.choices?.includes(name) === true)
              assert.equal(choiceColour(column, name), choiceColour(old, name));
        }
      }
    }),
    SEEDED,
  );
});

// @tier ci
test('the stored schema equals that of the pure changes, whatever the clock shows', async () => {
  await fc.assert(
    fc.property(fc.array(fc.tuple(changes, fc.nat(1_000)), { maxLength: 4 }), (writes) => {
      const stored = writes.reduce<Registers>((registers, [list, ms]) => changed(registers, list, ms), new Map());
      const all = writes.flatMap(([list]) => list);
      assert.deepEqual(withoutColours(tableSchemaOf(stored)), applyChanges(EMPTY_SCHEMA, all).schema);
    }),
    SEEDED,
  );
});

// @tier ci
test('a replaced list reads back, and replacing it again writes nothing', async () => {
  await fc.assert(
    fc.property(changes, changes, (first, second) => {
      const { schema } = applyChanges(EMPTY_SCHEMA, second);
      const draft = new SchemaDraft(changed(new Map(), first, 5), 9);
      draft.replace(schema);
      assert.deepEqual(withoutColours(tableSchemaOf(draft.registers)), schema);
      const again = new SchemaDraft(draft.registers, 10);
      again.replace(tableSchemaOf(draft.registers));
      again.replace(schema);
      assert.equal(again.isChanged, false);
    }),
    SEEDED,
  );
});

// @tier ci
test('devices that change and merge at random end with the same record', async () => {
  const device = fc.nat(2);
  const step = fc.record({ at: device, from: fc.option(device), list: fc.array(change), wallMs: fc.nat(5) });
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 12, size: 'max' }), (steps) => {
      const devices: Registers[] = [new Map(), new Map(), new Map()];
      const on = (at: number): Registers => devices[at] ?? assert.fail();
      for (const { at, from, list, wallMs } of steps)
        devices[at] = changed(joinRegisters([on(at), on(from ?? at)]), list, wallMs);
      const merged = joinRegisters(devices);
      for (const other of [
        joinRegisters([on(2), joinRegisters([on(1), on(0)])]),
        joinRegisters([on(1), merged, on(0)]),
      ]) {
        assert.equal(encode(other), encode(merged));
        assert.deepEqual(tableSchemaOf(other), tableSchemaOf(merged));
      }
    }),
    SEEDED,
  );
});

// @tier ci
test('each device changes its own property, adds a choice and a column, and one moves a column: all survive', async () => {
  const own = fc.record({ column: id, value: fc.string(), wallMs: fc.nat(9) });
  const edits = fc.array(own, { minLength: 2, maxLength: 4 });
  await fc.assert(
    fc.property(edits, id, orNull(id), (devices, moved, after) => {
      const declared = FIELDS.map((column) => ({ column, set: { choices: ['old'] } }));
      const base = changed(new Map(), declared, 5);
      const move = { column: moved, after };
      const versions = devices.map(({ column, value, wallMs }, at) => {
        const set = { [`own${at}`]: value, choices: ['old', `choice${at}`] };
        return changed(base, [{ column, set }, at === 0 ? move : { column: `new${at}`, set: {} }], wallMs);
      });
      const merged = tableSchemaOf(joinRegisters(versions));
      for (const [at, { column, value }] of devices.entries()) {
        const spec = merged.columns.find(({ field }) => field === column) ?? assert.fail();
        assert.equal(Reflect.get(spec, `own${at}`), value);
        assert.ok(spec.choices?.[0] === 'old' && spec.choices.includes(`choice${at}`));
      }
      assert.equal(merged.columns.length, FIELDS.length + devices.length - 1);
      const order = ({ columns }: TableSchema) => columns.map(({ field }) => field).filter((f) => FIELDS.includes(f));
      assert.deepEqual(order(merged), order(applyChanges(tableSchemaOf(base), [move]).schema));
    }),
    SEEDED,
  );
});

// @tier ci, portable
test('a later declaration of all columns keeps what another device has changed', async () => {
  const declare = FIELDS.map((column) => ({ column, set: { label: column, kind: 'number' } }) as const);
  const edit = change.filter((one) => !('remove' in one));
  await fc.assert(
    fc.property(fc.array(edit), (edits) => {
      const edited = changed(new Map(), [...declare, ...edits], 1);
      assert.deepEqual(tableSchemaOf(joinRegisters([edited, changed(new Map(), declare, 99)])), tableSchemaOf(edited));
    }),
    SEEDED,
  );
});

test('the later of two changes of one property wins', () => {
  const base = changed(new Map(), [{ column: 'a', set: {} }], 1);
  const [early, late] = [
    changed(base, [{ column: 'a', set: { label: 'Z' } }], 5),
    changed(base, [{ column: 'a', set: { label: 'B' } }], 6),
  ];
  assert.equal(tableSchemaOf(joinRegisters([late, early])).columns[0]?.label, 'B');
});

test('hundreds of moves into one gap keep the order', () => {
  const declared = FIELDS.map((column) => ({ column, set: {} }));
  const moves = Array.from({ length: 301 }, (_, at) => ({ column: FIELDS[at % 3] ?? '', after: 'd' }));
  const draft = new SchemaDraft(changed(new Map(), declared, 1), 2);
  for (const move of moves) {
    draft.change([move]);
    assert.deepEqual(tableSchemaOf(draft.registers), draft.schema);
  }
});

test('a kind of a later release reads as text, and survives a new label', () => {
  const later = changed(new Map(), [{ column: 'a', set: JSON.parse('{"kind":"rating"}') }], 1);
  assert.equal(tableSchemaOf(later).columns[0]?.kind, 'text');
  assert.match(encode(changed(later, [{ column: 'a', set: { label: 'Stars' } }], 2)), /"rating"/);
});
