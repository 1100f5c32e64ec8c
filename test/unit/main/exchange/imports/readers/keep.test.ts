import assert from 'node:assert/strict';
import { test } from 'node:test';
import { appOf, imported } from './app-exports.ts';

const DAY = 86_400_000_000;

function note(fields: object, day = 1): string {
  const times = { createdTimestampUsec: day * DAY, userEditedTimestampUsec: (day + 1) * DAY };
  return JSON.stringify({ color: 'DEFAULT', isTrashed: false, isArchived: false, title: '', ...times, ...fields });
}

test('Keep is recognized under any folder name, but not inside a vault', async () => {
  const shop = note({ title: 'Shop' });
  assert.equal(await appOf({ 'Takeout/Notizen/Shop.json': shop, 'Takeout/Drive/a.md': '' }), 'keep');
  assert.equal(await appOf({ 'Notizen/A.json': '{', 'Notizen/Shop.json': shop, 'Übersicht.html': '' }), 'keep');
  assert.equal(await appOf({ 'Takeout/Keep/Shop.json': shop, 'Plan.md': '' }), 'files');
  assert.equal(await appOf({ 'Shop.json': shop, 'Plan.md': '' }), 'files');
  assert.equal(await appOf({ 'Keep/Shop.json': '{"title": "Shop"}' }), 'files');
});

test('a Keep note keeps its text, ticks, labels and dates', async () => {
  const { text, tags } = await imported({
    'Shop.json': note({
      title: 'Shop',
      isPinned: true,
      labels: [{ name: 'at home' }, { name: '2026' }],
      listContent: [
        { text: 'Milk', isChecked: true },
        { text: '2 * 3 * eggs', isChecked: false },
      ],
      annotations: [{ url: 'https://example.org/a', title: 'Offer' }],
    }),
    'Plain.json': note({ title: 'Plain', textContent: '# 1\n- a\n[[b]] &lt; https://example.org/_a_\n---' }),
    'Bold.json': note({ title: 'Bold', textContentHtml: '<p><span style="font-weight:700">a</span></p><p>b</p>' }),
  });
  assert.equal(
    text('Shop.md'),
    '---\ntags: [at-home, "_2026"]\ncreated: 1970-01-02T00:00:00Z\nupdated: 1970-01-03T00:00:00Z\npinned: true\n---\n' +
      '- [x] Milk\n- [ ] 2 \\* 3 \\* eggs\n\n[Offer](https://example.org/a)\n',
  );
  assert.deepEqual(tags('Shop.md'), ['at-home', '_2026']);
  assert.ok(text('Plain.md').endsWith('\\# 1\n- a\n\\[\\[b\\]\\] \\&lt; https://example.org/_a_\n\\---\n'));
  assert.ok(text('Bold.md').endsWith('---\n**a**\nb\n'));
});

test('attachments of Keep arrive under either extension, and the rest is reported', async () => {
  const attachments = (...names: string[]) => names.map((filePath) => ({ filePath, mimetype: 'audio/3gp' }));
  const { keys, links, leftOut } = await imported({
    'Keep/A.json': note({ title: 'A', isArchived: true, attachments: attachments('1.jpeg', '2.3gp', 'gone.png') }),
    'Keep/A.html': '',
    'Keep/Old.json': note({ title: 'Old', isTrashed: true, attachments: attachments('3.png') }),
    'Keep/Torn.json': '{"title":',
    ...Object.fromEntries(['1.jpg', '2.3gp', '3.png', '4.png', 'Labels.txt'].map((name) => [`Keep/${name}`, name])),
  });
  assert.deepEqual(keys, ['4.png', 'Archive/1.jpg', 'Archive/2.3gp', 'Archive/A.md']);
  assert.deepEqual(links('Archive/A.md'), ['!Archive/1.jpg', 'Archive/2.3gp']);
  assert.deepEqual(leftOut, [
    'damaged Torn.json',
    'missing A: gone.png',
    'deleted Old',
    'deleted 3.png',
    'system A.html',
    'system Labels.txt',
  ]);
});

test('Keep notes with equal or no titles keep their keys when newer notes are added', async () => {
  const files = {
    'b.json': note({ title: 'A/B', textContent: 'old' }),
    'c.json': note({ textContent: 'Call Ada\nx' }),
  };
  const { keys, text } = await imported({ ...files, 'a.json': note({ title: 'A/B' }, 5), '2026.json': note({}) });
  assert.deepEqual(keys, ['2026.md', 'A-B (2).md', 'A-B.md', 'Call Ada.md']);
  assert.equal(text('A-B.md'), (await imported(files)).text('A-B.md'));
  assert.match(text('A-B.md'), /^title: A\/B$/m);
});
