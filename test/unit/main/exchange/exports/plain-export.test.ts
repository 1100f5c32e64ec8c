import assert from 'node:assert/strict';
import { test } from 'node:test';
import { exported, imported, JSON_TYPE, MARKDOWN, sorted, type Stored, type Tree } from './memory-team.ts';

const MANIFEST = '.ringleaf-export.json';
const value = (name: string, text: string, type = MARKDOWN): Stored => {
  const [key = '', bucket = 'shed'] = name.split(':').reverse();
  return { bucket, key, type, text };
};
const texts = (tree: Tree) =>
  Object.fromEntries([...tree].flatMap(([path, bytes]) => (path === MANIFEST ? [] : [[path, String(bytes)]])));

test('an ordinary vault comes out file for file, without a manifest', async () => {
  const vault = [
    value('Home.md', '\uFEFF[[plan]] [[Toolbox]] [[Nowhere]] ![[a b.png|80]] [x](Door/Plan.md#Top)\r\n'),
    value('Door/Plan.md', '![](../a%20b.png)'),
    value('Roof/Plan.md', '[[Plan]] [[/Home]]'),
    value('a b.png', 'picture', 'image/png'),
    value('settings.json', '{"a":1}', JSON_TYPE),
    value('LICENSE', 'terms', 'application/octet-stream'),
  ];
  const tree = await exported(vault, 'shed');
  assert.deepEqual(texts(tree), Object.fromEntries(vault.map(({ key, text }) => [key, text])));
  assert.equal(tree.size, vault.length);
});

test('links follow the names that had to change, and keep their headings and words', async () => {
  const links = '[[Plan]] [[Why?#Top|why]] [[C# notes]] [[/stock/Saw]] [a](/stock/R%26D%20%5B1%5D) `[[/stock/Saw]]`';
  const tree = await exported(
    [
      ...['Plan', 'Plan.md', 'Why?', 'C# notes', 'stock:R&D [1]'].map((name) => value(name, '')),
      value('stock:Saw', '{}', JSON_TYPE),
      value('Home', links),
    ],
    undefined,
  );
  assert.equal(
    String(tree.get('shed/Home.md')),
    '[[Plan (2)]] [[Whyʔ#Top|why]] [[C♯ notes]] [[Saw.json]] [a](../stock/R&D%20%5B1%5D.md) `[[/stock/Saw]]`',
  );
});

test('a checklist goes out as a task list too, and links lead there', async () => {
  const list = '{"items":[{"id":1,"text":"Milk","done":true},{"id":2,"text":"Eggs\\nsix","done":false}]}';
  const values = [value('Shopping', list, JSON_TYPE), value('Home.md', '[[Shopping]]')];
  const tree = await exported(values, 'shed');
  assert.deepEqual(texts(tree), {
    'Shopping.json': list,
    'Shopping.md': '- [x] Milk\n- [ ] Eggs\n  six\n',
    'Home.md': '[[Shopping]]',
  });
  assert.deepEqual((await imported(tree, 'shed')).values, sorted(values));
});

test('every sibling goes out, and comes back as a sibling', async () => {
  const values = ['new', 'old', 'older'].map((text) => value('Plan.md', text));
  const tree = await exported(values, 'shed');
  assert.deepEqual(texts(tree), { 'Plan.md': 'new', 'Plan (conflict).md': 'old', 'Plan (conflict) (2).md': 'older' });
  assert.deepEqual((await imported(tree, 'shed')).values, sorted(values));
});

test('a file on offline devices is listed in the export', async () => {
  const tree = await exported([{ ...value('film.mp4', '', 'video/mp4'), isOffline: true }, value('a.md', '')], 'shed');
  assert.deepEqual(texts(tree), { 'a.md': '', 'Not exported.txt': 'film.mp4: stored on devices that were offline\n' });
  assert.deepEqual((await imported(tree, 'shed')).values, [value('a.md', '')]);
});

test('files that an import would unpack, convert or skip get a manifest', async () => {
  const word = 'application/vnd.openxmlformats-officedocument.wordprocessingml.document';
  for (const only of [
    value('Letter.docx', '', word),
    value('old.zip', '', 'application/zip'),
    value('Projects/Plan.md', ''),
    value('.gitignore', '*', 'application/octet-stream'),
    value('Plan.markdown', '', 'application/octet-stream'),
    value(`Plan ${'a'.repeat(32)}.md`, '# Plan'),
  ]) {
    const tree = await exported([only], 'shed');
    assert.ok(tree.has(MANIFEST), only.key);
    assert.deepEqual((await imported(tree, 'shed')).values, [only]);
  }
});

test('an import takes the files as they are now: edited, added or removed', async () => {
  const tree = await exported(
    [value('Home', '[[/stock/Saw]]'), value('Why?', ''), value('Gone', ''), value('stock:Saw', '{}', JSON_TYPE)],
    undefined,
  );
  tree.set('shed/Home.md', Buffer.from(`First [[Whyʔ|why]]. ${String(tree.get('shed/Home.md'))}`));
  tree.set('stock/New.md', Buffer.from('[[Home]] [x](../shed/Whyʔ.md#Top)'));
  tree.set('stock/stock.csv', Buffer.from('edited'));
  tree.set('Loose.md', Buffer.from('loose'));
  tree.set('shed/Home', Buffer.from('rival'));
  tree.delete('shed/Gone.md');
  const { values, others } = await imported(new Map([...tree].map(([path, bytes]) => [`top/${path}`, bytes])), 'in');
  assert.deepEqual(
    values,
    sorted([
      value('Home', 'First [[Why?|why]]. [[/stock/Saw]]'),
      value('Why?', ''),
      value('stock:Saw', '{}', JSON_TYPE),
      value('stock:New.md', '[[/shed/Home]] [x](/shed/Why%3F#Top)'),
      value('stock:stock.csv', 'edited', 'text/csv'),
      value('in:Loose.md', 'loose'),
    ]),
  );
  assert.deepEqual(others, [{ kind: 'left-out', name: 'shed/Home', reason: 'name' }]);
});

test('a damaged or later manifest is refused with its cause', async () => {
  const manifest = (more: object) => JSON.stringify({ version: 1, scope: 'team', buckets: [], files: [], ...more });
  const read = (text: string) =>
    imported(new Map(Object.entries({ [MANIFEST]: Buffer.from(text), 'a.md': Buffer.from('[[b]]') })), 'in');
  for (const [text, message] of [
    ['{"version":', /damaged/],
    ['null', /damaged/],
    [manifest({ version: 2 }), /newer version of Ringleaf/],
    [manifest({ buckets: [{ bucket: '.ringleaf-columns', path: 'x' }] }), /reserved/],
    [manifest({ buckets: [{ bucket: 'b', columns: [{ field: '__proto__' }] }] }), /__proto__/],
    [manifest({ files: [{ path: 'a.md', key: 'a\u0000' }] }), /damaged/],
    [manifest({ files: [{ path: 'a.md', type: 'a\nb' }] }), /damaged/],
    [manifest({ files: [{ path: 'a.md', type: 'application/vnd.ringleaf.file' }] }), /damaged/],
    [manifest({ files: [{ path: 'a.md', links: [[-1, '', '']] }] }), /files\.0\.links/],
  ] as const)
    await assert.rejects(read(text), { code: 'BAD_REQUEST', message }, text);
  const { values } = await read(manifest({ files: [{ path: '../elsewhere', key: 'x' }] }));
  assert.deepEqual(values, [value('in:a.md', '[[b]]')]);
});
