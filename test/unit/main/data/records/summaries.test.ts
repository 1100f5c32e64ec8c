import assert from 'node:assert/strict';
import { test } from 'node:test';
import { summarizeValue } from '../../../../../main/data/records/summaries.ts';

const markdown = (text: string, key = 'k'): string => summarizeValue(key, Buffer.from(text), 'text/markdown').line;
const record = (value: unknown, key = 'k'): string =>
  summarizeValue(key, Buffer.from(JSON.stringify(value)), 'application/json').line;

test('a note shows its first words without its title', () => {
  assert.equal(
    markdown('# Opening hours\n\n**Monday** to [Friday](x.md)\n', 'desk/opening hours.md'),
    'Monday to Friday',
  );
  assert.equal(markdown('---\naliases: [Toolbox]\n---\n![[a.png]]\n[[Two]] [[Tools|saws]].'), 'Two saws.');
  assert.equal(markdown('---\n\n- [ ] Lamp\n'), 'Lamp');
  assert.equal(markdown('> [!tip] ==Wet== 2\\*4*8 `a\\_b` c == d'), 'Wet 2*4*8 a\\_b c == d');
  assert.equal(markdown('\n\n'), '');
  assert.ok(markdown('x'.repeat(5_000)).length <= 140);
});

test('a record shows its first fields but no repeated title', () => {
  assert.equal(
    record({ name: 'Lamp 3', room: 'Lab', legs: 4, lit: true, note: '', parts: [1] }, 'Lamp 3'),
    'room: Lab · legs: 4 · lit: yes',
  );
  assert.equal(record({ text: 'y'.repeat(90) }), `text: ${'y'.repeat(39)}…`);
  assert.equal(record([1, 2]), '2 entries');
});

test('a checklist shows what is left', () => {
  const items = [
    { text: 'Milk', done: true },
    { text: 'Bread', done: false },
    { text: 'Tea', done: false },
  ];
  assert.equal(record({ items }), '2 left: Bread, Tea');
  assert.equal(record(items.map((item) => ({ ...item, done: true }))), 'All 3 done');
  assert.equal(record({ items: [] }), '');
  const isChecklist = (value: unknown): boolean =>
    summarizeValue('k', Buffer.from(JSON.stringify(value)), 'application/json').isChecklist === true;
  assert.deepEqual([{ items }, items, { items: [] }, { items: [1] }, { room: 'Lab' }].map(isChecklist), [
    true,
    true,
    true,
    false,
    false,
  ]);
});

test('binary values and invalid JSON do not throw', () => {
  assert.equal(summarizeValue('k', new Uint8Array([0, 255, 1, 0]), 'image/png').line, '');
  assert.equal(summarizeValue('k', Buffer.from('{"a": '), 'application/json').line, '{"a":');
});
