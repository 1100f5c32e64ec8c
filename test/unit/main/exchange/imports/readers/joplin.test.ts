import assert from 'node:assert/strict';
import { test } from 'node:test';
import { appOf, imported } from './app-exports.ts';

const id = (number: number): string => String(number).padStart(32, '0');

function item(number: number, type: number, text: string, more: object = {}): Record<string, string> {
  const properties = { id: id(number), created_time: '2026-01-02T03:04:05.000Z', ...more, type_: type };
  const lines = Object.entries(properties).map(([name, value]) => `${name}: ${value}`);
  return { [`${id(number)}.md`]: (text === '' ? '' : `${text}\n\n`) + lines.join('\n') };
}

test('Joplin is recognized by its items, and not by their names', async () => {
  assert.equal(await appOf(item(1, 1, 'Plan')), 'joplin');
  assert.equal(await appOf({ ...item(1, 1, 'Plan'), 'Own.md': '' }), 'files');
  assert.equal(await appOf({ [`${id(1)}.md`]: 'Plan\n\nid: 7' }), 'files');
});

test('notebooks become folders, and notes keep tags, dates and ticks', async () => {
  const { keys, text } = await imported({
    ...item(1, 2, 'Work/Home', { parent_id: id(99) }),
    ...item(2, 2, 'Trips', { parent_id: id(1) }),
    ...item(3, 1, 'Rome\n\nid: 5\n\ntype_: 2', { parent_id: id(2), is_todo: 1, todo_completed: 86_400_000 }),
    ...item(4, 1, 'Rome', { parent_id: id(2) }),
    ...item(5, 1, '\n\nNo title'),
    ...item(6, 5, 'far away'),
    ...item(7, 6, '', { note_id: id(3), tag_id: id(6) }),
    ...item(8, 2, 'Loop', { parent_id: id(8) }),
    ...item(9, 1, 'In', { parent_id: id(8) }),
  });
  assert.deepEqual(keys, ['Loop/In.md', 'Untitled.md', 'Work-Home/Trips/Rome (2).md', 'Work-Home/Trips/Rome.md']);
  assert.equal(
    text('Work-Home/Trips/Rome.md'),
    '---\ntags: [far-away]\ncreated: 2026-01-02T03:04:05Z\ncompleted: 1970-01-02T00:00:00Z\n---\n' +
      '- [x] Rome\n\nid: 5\n\ntype_: 2\n',
  );
});

test('links and pictures of Joplin resolve, in Markdown and HTML, and code is unchanged', async () => {
  const code = `\`[a](:/${id(2)})\`\n\`\`\`\n[a](:/${id(2)})\n\`\`\``;
  const body = `[a](:/${id(2)}#top) <img src=":/${id(3)}" width="90"> [b][r]\n\n[r]: :/${id(4)}\n\n${code}`;
  const { links, text, type } = await imported({
    ...item(1, 1, `From\n\n${body}`, { parent_id: id(5) }),
    ...item(2, 1, `C# | [x]\n\n<p><a href=":/${id(1)}">Back</a><img src=":/${id(3)}"></p>`, { markup_language: 2 }),
    ...item(3, 4, 'My photo', { mime: 'image/png' }),
    ...item(4, 4, 'offer.pdf'),
    ...item(5, 2, 'A'),
    [`resources/${id(3)}.png`]: 'png',
    [`resources/${id(4)}.pdf`]: 'pdf',
  });
  assert.deepEqual(links('A/From.md'), ['C# - (x).md', '!A/My photo.png', 'A/offer.pdf']);
  assert.deepEqual(links('C# - (x).md'), ['A/From.md', '!A/My photo.png']);
  assert.ok(text('A/From.md').includes('![|90](My%20photo.png)') && text('A/From.md').includes(code));
  assert.deepEqual([text('A/offer.pdf'), type('A/offer.pdf')], ['pdf', 'application/pdf']);
});

test('deleted, encrypted, damaged and missing items of Joplin are reported', async () => {
  const { keys, leftOut } = await imported({
    ...item(1, 1, `Kept\n\n[a](:/${id(99)})`, { deleted_time: 0 }),
    ...item(2, 2, 'Bin', { deleted_time: 5 }),
    ...item(3, 1, `Old\n\n![](:/${id(4)})`, { parent_id: id(2) }),
    ...item(4, 4, 'old.png'),
    ...item(5, 4, 'gone.png'),
    ...item(6, 1, '', { encryption_applied: 1 }),
    ...item(7, 2, 'Empty'),
    [`${id(8)}.md`]: 'Torn',
    [`resources/${id(4)}.png`]: 'png',
  });
  assert.deepEqual(keys, ['Kept.md']);
  assert.deepEqual(leftOut.toSorted(), [
    `damaged ${id(8)}.md`,
    'deleted Bin',
    'deleted Old',
    'deleted old.png',
    `encrypted ${id(6)}.md`,
    `missing Kept: :/${id(99)}`,
    'missing gone.png',
    'unsupported Empty/',
  ]);
});
