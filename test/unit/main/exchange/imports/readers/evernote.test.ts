import assert from 'node:assert/strict';
import { test } from 'node:test';
import { enex, md5, note, read } from './documents.ts';

const resource = (bytes: string | Buffer, mime: string, name = ''): string =>
  `<resource><data encoding="base64">\n${Buffer.from(bytes).toString('base64').replaceAll(/.{76}/g, '$&\n')}\n</data><mime>${mime}</mime><recognition><![CDATA[<recoIndex><title>x</title></recoIndex>]]></recognition><resource-attributes><file-name>${name}</file-name></resource-attributes></resource>`;
const media = (bytes: string | Buffer): string => `<en-media hash="${md5(bytes)}" type="image/png"/>`;
const link = (id: string, text: string): string => `<a href="evernote:///view/1/s1/${id}/${id}/">${text}</a>`;
const markdownOf = async (enml: string, more = ''): Promise<string | undefined> =>
  (await read({ 'a.enex': enex(note('A', enml, more)) })).text('A.md');

test('a note keeps its properties, lines and code', async () => {
  const more =
    '<created>20260302T091500Z</created><updated>10101T000000Z</updated><tag>Work log</tag><tag>R&amp;D</tag><note-attributes><author>Ada</author><source-url>https://example.org/?a&amp;b</source-url></note-attributes>';
  const code =
    '<div style="--en-codeblock:true;--en-codeblockLanguage:sh;"><div>a *b*</div><div><br/></div><div>&nbsp; c</div></div>';
  assert.equal(
    await markdownOf(`<div>one</div><div><b>two</b><br/></div><div><br/></div><div># three</div>${code}`, more),
    '---\ntags: [Work-log, "R&D"]\ncreated: 2026-03-02T09:15:00Z\nsource: "https://example.org/?a&b"\nauthor: Ada\n---\none\n**two**\n\n\\# three\n\n```sh\na *b*\n\n  c\n```\n',
  );
  assert.equal(await markdownOf('<ul><li>a</li><li><ul><li>b</li></ul></li></ul>'), '- a\n  - b\n');
  assert.equal(await markdownOf('<![CDATA[a]]> <b>b</b>'), 'a **b**\n');
});

test('a zero character in one note does not stop the import', async () => {
  const notes = [note('A', 'a'.repeat(5_000)), note('B', 'o\0ne'), note('C', 'two')];
  const { text } = await read({ 'a.enex': enex(notes.join('')) });
  assert.deepEqual([text('B.md'), text('C.md')], ['one\n', 'two\n']);
});

test('every form of a checkbox becomes a task item', async () => {
  const task = (title: string, status: string, weight: string, more = ''): string =>
    `<task><title>${title}</title><taskStatus>${status}</taskStatus><sortWeight>${weight}</sortWeight><taskGroupNoteLevelID>g</taskGroupNoteLevelID>${more}</task>`;
  const due = '<dueDate>20260301T230000Z</dueDate><timeZone>Europe/Berlin</timeZone>';
  const cases = [
    ['<div><en-todo checked="true"/>a</div><div><b><en-todo/></b>b</div><div>c</div>', '', '- [x] a\n- [ ] b\n\nc\n'],
    ['<span><en-todo checked="true"/>a<br/><en-todo checked="false"></en-todo>b</span>', '', '- [x] a\n- [ ] b\n'],
    ['<ol><li><div><en-todo checked="true"/>a</div></li></ol>', '', '1. [x] a\n'],
    [
      '<ul style="--en-todo:true;"><li style="--en-checked:true;"><div>a</div></li><li>b</li></ul>',
      '',
      '- [x] a\n- [ ] b\n',
    ],
    [
      '<div style="--en-task-group:true; --en-id:g;"><div>Content not supported</div></div><div>c</div>',
      task('b', 'open', 'N', due) + task('a', 'completed', 'B'),
      '- [x] a\n- [ ] b (2026-03-02)\n\nc\n',
    ],
    ['c', task('a', 'open', 'B'), 'c\n\n- [ ] a\n'],
  ] as const;
  for (const [enml, more, markdown] of cases) assert.equal(await markdownOf(enml, more), markdown);
});

test('attachments arrive byte for byte, whether the text names them or not', async () => {
  const large = Buffer.alloc(700_001, 'abcdefg\u00ff');
  const resources = [
    resource('one', 'image/png', 'image.png'),
    resource(large, 'image/png', 'image.png'),
    resource('one', 'image/png', 'again.png'),
    resource('%PDF', 'application/pdf', '../Bill'),
    resource('', 'text/plain', 'empty.txt'),
  ];
  const enml = `${media(large)}${media('one')}${media('lost')}<img src="data:image/gif;base64,R0lG"/>`;
  const { values, leftOut, text } = await read({ 'a.enex': enex(note('A', enml, resources.join(''))) });
  assert.equal(
    text('A.md'),
    '![](attachments/A/image%20%282%29.png)![](attachments/A/image.png)![](attachments/A/image.gif)\n\n[-Bill.pdf](attachments/A/-Bill.pdf)\n',
  );
  assert.ok(values.get('attachments/A/image (2).png')?.bytes.equals(large));
  assert.deepEqual(values.get('attachments/A/-Bill.pdf'), {
    bytes: Buffer.from('%PDF'),
    contentType: 'application/pdf',
  });
  assert.equal(values.size, 5);
  assert.deepEqual(leftOut, ['missing A: empty.txt', `missing A: ${md5('lost')}`]);
});

test('a link between notes is made only if its target is certain', async () => {
  const links = [
    link('1', 'Plan'),
    link('2', 'Twin'),
    link('3', 'see here'),
    '<a href="https://example.org/">Plan</a>',
  ];
  const { text, leftOut } = await read({
    'Home.enex': enex(note('Index', links.join('<br/>')), note('Twin')),
    'Work.enex': enex(note('Plan'), note('Twin', '', '<guid>3</guid>')),
  });
  assert.equal(
    text('Home/Index.md'),
    '[Plan](../Work/Plan.md)\n[Twin](evernote:///view/1/s1/2/2/)\n[see here](../Work/Twin.md)\n[Plan](https://example.org/)\n',
  );
  assert.deepEqual(leftOut, ['missing Home/Index: Twin']);
});

test('equal titles keep their keys in a later export', async () => {
  const untitled = (day: number): string =>
    note(day === 2 ? '' : 'Untitled', `${day}`, `<created>2026030${day}T000000Z</created>`);
  const before = await read({ 'a.enex': enex(untitled(2), untitled(1)) });
  const after = await read({ 'a.enex': enex(untitled(3), untitled(2), untitled(1)) });
  assert.deepEqual([...after.values.keys()], ['Untitled (3).md', 'Untitled (2).md', 'Untitled.md']);
  for (const key of before.values.keys()) assert.equal(after.text(key), before.text(key));
});

test('an export is recognized by its name or content, except inside a vault', async () => {
  const file = enex(note('A'));
  assert.deepEqual([...(await read({ upload: file })).values.keys()], ['A.md']);
  assert.deepEqual([...(await read({ 'x/a.enex': file, 'b.txt': 'b' })).values.keys()], ['x/a/A.md', 'b.txt']);
  assert.equal((await read({ 'a.enex': file, 'b.md': 'b' })).app, 'files');
});

test('encrypted text and a truncated file are reported', async () => {
  const whole = enex(note('A', 'a<en-crypt hint="h">RU5D</en-crypt>'), note('B', 'b', resource('bytes', 'text/plain')));
  for (const end of ['<note><title>B', 'Ynl0', '</resource>']) {
    const { values, leftOut, text } = await read({ 'a.enex': whole.slice(0, whole.indexOf(end) + end.length) });
    assert.deepEqual([values.size, text('A.md'), leftOut], [1, 'a🔒\n', ['truncated a.enex', 'encrypted A']]);
  }
  await assert.rejects(read({ 'a.enex': whole.slice(0, whole.indexOf('</note>')) }), /a\.enex is truncated/);
  await assert.rejects(read({ 'a.enex': '<html></html>' }), /a\.enex isn’t an Evernote export/);
  assert.deepEqual((await read({ 'a.enex': enex(note('A')), 'b.enex': '' })).leftOut, ['damaged b.enex']);
});

test('chunks of any size and other encodings give the same items', async () => {
  const bytes = Buffer.alloc(100, 'ab\u00fe');
  const file = enex(
    '<!-- <note> -->',
    note('Grüße', `ä ${media(bytes)}`, resource(bytes, 'image/png').replaceAll('\n', '&#13;\n')),
  );
  const { values } = await read({ 'a.enex': file });
  assert.deepEqual(values.get('attachments/Grüße/image.png')?.bytes, bytes);
  for (const size of [1, 3, 7]) assert.deepEqual((await read({ 'a.enex': file }, size)).values, values);
  const encoded = [
    Buffer.from(`\uFEFF${file}`, 'utf16le'),
    Buffer.from(file.replace('UTF-8', 'ISO-8859-1'), 'latin1'),
    // Notepad saves as ANSI without changing the declaration.
    Buffer.from(file, 'latin1'),
  ];
  for (const other of encoded) assert.deepEqual((await read({ 'a.enex': other }, 33)).values, values);
});
