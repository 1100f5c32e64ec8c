/** The colours, former names and references of choices in a schema's registers. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ColumnSpec, SchemaChange } from '../../../../../main/contract/index.ts';
import { joinRegisters, type Registers } from '../../../../../main/base/formats/registers.ts';
import { SchemaDraft, tableSchemaOf } from '../../../../../main/data/columns/schema-draft.ts';
import { remindersIn } from '../../../../../main/data/reminders/due-items.ts';
import { choiceColour, currentChoice } from '../../../../../main/shared/columns/choices.ts';

let wallMs = 0;

function edit(registers: Registers, update: (draft: SchemaDraft) => unknown): Registers {
  const draft = new SchemaDraft(registers, (wallMs += 1_000));
  update(draft);
  return draft.registers;
}

const change = (registers: Registers, one: SchemaChange) => edit(registers, (draft) => draft.change([one]));
const offer = (registers: Registers, choices: string) =>
  change(registers, { column: 's', set: { kind: 'choices', choices: [...choices] } });
const columnOf = (registers: Registers): ColumnSpec => tableSchemaOf(registers).columns[0]!;
const rename = (registers: Registers, names: Record<string, string>) =>
  edit(registers, (draft) => draft.renameChoices(columnOf(registers), new Map(Object.entries(names))));

function colours(registers: Registers): string | undefined {
  const column = columnOf(registers);
  return column.choices?.map((name) => `${name}${choiceColour(column, name)}`).join(' ');
}

const ABC = offer(new Map(), 'ABC');

test('choices keep their colours', () => {
  assert.equal(colours(offer(ABC, 'CAB')), 'C3 A1 B2');
  assert.equal(colours(rename(offer(ABC, 'BC'), { B: 'X' })), 'X2 C3');
  assert.equal(colours(offer(offer(ABC, 'C'), 'BCD')), 'B2 C3 D1');
  assert.equal(colours(joinRegisters([offer(ABC, 'BC'), offer(ABC, 'ABCD')])), 'B2 C3 D4');
});

test('colours and former names survive a copy, and a list that omits them', () => {
  const source = rename(offer(ABC, 'CBA'), { A: 'X' });
  const { field, ...set } = columnOf(source);
  assert.deepEqual(columnOf(change(new Map(), { column: field, set })), columnOf(source));
  const columns = [{ field, label: field, kind: 'choices', choices: [...'CBX'] }] as const;
  assert.deepEqual(columnOf(edit(source, (draft) => draft.replace({ columns }))), columnOf(source));
});

test('rival chains of renames end in one choice', () => {
  const joined = joinRegisters([rename(rename(ABC, { A: 'X' }), { X: 'Y' }), rename(ABC, { A: 'Z' })]);
  assert.equal(colours(joined), 'Z1 B2 C3');
  assert.deepEqual(
    [...'AXY'].map((name) => currentChoice(columnOf(joined), name)),
    [...'ZZZ'],
  );
  assert.equal(colours(offer(joined, 'BC')), 'B2 C3');
  assert.equal(colours(rename(joined, { Z: 'Y' })), 'Y1 B2 C3');
});

test('a former name in a list of choices stands for the current one', () => {
  for (const list of ['XBCA', 'ABC']) {
    const registers = offer(rename(ABC, { A: 'X' }), list);
    assert.deepEqual([colours(registers), currentChoice(columnOf(registers), 'A')], ['X1 B2 C3', 'X']);
  }
});

test('a forgotten name is free', () => {
  const registers = change(rename(ABC, { A: 'X' }), { column: 's', set: { choices: [...'XA'], formerChoices: [] } });
  assert.deepEqual([columnOf(registers).choices, currentChoice(columnOf(registers), 'A')], [[...'XA'], 'A']);
});

test('a filter edited apart survives, and stays with its choice', () => {
  const filters = (values: string) => [{ field: 's', kind: 'values', values: [...values] }] as const;
  const base = change(ABC, { view: 'v', set: { filters: filters('A') } });
  const joined = joinRegisters([
    change(base, { view: 'v', set: { filters: filters('AC') } }),
    rename(base, { A: 'X' }),
  ]);
  for (const registers of [joined, offer(joined, 'XBCA')])
    assert.deepEqual(tableSchemaOf(registers).views[0]?.filters, filters('XC'));
});

test('a formula changes only where it compares the column', () => {
  for (const [formula, after = formula] of [
    ['IF(s="A"; "A"; "a" <> [S])', 'IF(s="1"""; "A"; "1""" <> [S])'],
    ['ISERROR(search("A", s))', 'ISERROR(search("1""", s))'],
    ['OR(other = "A", link.s = "A", s = "A" & "x", "x" & s = "A", LEFT(s, 1) = "A", s = "B")'],
  ] as readonly (readonly [string, string?])[]) {
    const registers = rename(change(ABC, { column: 'f', set: { kind: 'formula', formula } }), { A: '1"' });
    assert.equal(tableSchemaOf(registers).columns[1]?.formula, after);
  }
});

test('values of other shapes under the new properties stay, without effect', () => {
  for (const odd of [7, 'x', [null, 1], { field: 's' }, []]) {
    const reminder = { when: odd, repeat: { every: 1, unit: 'day', field: odd } };
    const columns = [
      { ...columnOf(ABC), role: odd, choiceColours: odd, formerChoices: odd },
      { field: 'd', label: 'd', kind: 'date', reminder },
    ] as unknown as ColumnSpec[];
    const registers = edit(ABC, (draft) => draft.replace({ columns }));
    assert.deepEqual([tableSchemaOf(registers).columns, colours(registers)], [columns, 'A1 B2 C3']);
    assert.deepEqual(Object.values(remindersIn('b', tableSchemaOf(registers))[0]!.reads).filter(Boolean), []);
  }
});
