import assert from 'node:assert/strict';
import { test } from 'node:test';
import { convertPastedHtml } from '../../../../../renderer/content/notes/from-html.ts';
import { piecesOf } from '../../../../../renderer/content/notes/pieces.ts';
import { skippedPicturesText, separateBlocks } from '../../../../../renderer/content/notes/pasting.ts';

const fromHtml = (html: string): string | null => convertPastedHtml(html)?.markdown ?? null;

test('a line that looks like Markdown is escaped', () => {
  const lines = ['>5 kg', '> 5 kg', 'Total', '-', 'Sum', '===', 'a | b', '--- | :-:', '#', '1.', '+'];
  const markdown = fromHtml(`<b>x</b><p>${lines.map((line) => line.replace('>', '&gt;')).join('<br>')}</p>`) ?? '';
  const [, text] = piecesOf(markdown);
  assert.deepEqual([piecesOf(markdown).length, text?.tag], [2, 'p'], markdown);
  assert.equal(fromHtml('<h2>Learn C #</h2>'), '## Learn C \\#');
});

test('pasted lists and tables do not absorb the adjacent text', () => {
  const [table, empty] = ['| a |\n| --- |\n| 1 |', { before: '', behind: '', next: '' }];
  assert.deepEqual(separateBlocks(table, empty), [table, '']);
  assert.deepEqual(separateBlocks(table, { ...empty, next: 'Call Ben' }), [table, '\n']);
  assert.deepEqual(separateBlocks(table, { before: 'Call', behind: ' Ben', next: 'x' }), [`\n\n${table}`, '\n\n']);
  assert.deepEqual(separateBlocks('words\n\n```\na\n\nb\n```', { ...empty, behind: 'Ben' })[1], '\n\n');
  assert.deepEqual(separateBlocks('- a\n\n**b** ', { ...empty, behind: 'Ben', next: 'x' }), ['- a\n\n**b** ', '']);
});

test('HTML without formatting is pasted as plain text', () => {
  for (const html of [
    '',
    'a',
    '<span style="color:red">a * b</span>',
    '<div>a</div><div>b</div>',
    '<div style="font-family: monospace"><span>const</span> a;</div>',
    '<a name=x>a</a>',
    'the 1<sup>st</sup>',
  ])
    assert.equal(fromHtml(html), null, html);
});

test('pictures are pasted, linked or counted as missing', () => {
  const bytes = Buffer.alloc(300, 7);
  const data = `<img src="data:image/png;base64,${bytes.toString('base64')}" alt="Lamp">`;
  const pasted = convertPastedHtml(
    `<h2>Shop</h2><p>Before ${data} after</p><a href="https://example.org/lamps"><img src="https://example.org/lamp(1).jpg" alt="A lamp">More</a><p><img src="blob:x" alt="gone"><img src="https://example.org/i.png" width=16 height=16 alt="icon"></p>`,
  );
  assert.equal(
    pasted?.markdown,
    '## Shop\n\nBefore  after\n\n![A lamp](https://example.org/lamp%281%29.jpg)[More](https://example.org/lamps)\n\ngoneicon',
  );
  assert.deepEqual(
    pasted.pictures.map(({ at, type }) => [pasted.markdown.slice(0, at), type]),
    [['## Shop\n\nBefore ', 'image/png']],
  );
  assert.deepEqual([...(pasted.pictures[0]?.bytes ?? [])], [...bytes]);
  assert.deepEqual([pasted.linked, pasted.missing], [1, 1]);
  assert.equal(
    skippedPicturesText(pasted),
    '1 web image was pasted as a link. Couldn’t paste 1 image. To add the images, copy and paste them one at a time.',
  );
  assert.equal(skippedPicturesText({ linked: 0, missing: 0 }), '');
});

test('a word processor’s pictures are taken from its RTF', () => {
  const html = '<p>a<img src="file:///C:/clip_1.png">b<img src="file:///C:/clip_2.jpg"></p>';
  const picture = (kind: string, hex: string): string =>
    `{\\*\\shppict{\\pict{\\*\\picprop{\\sp{\\sn x}{\\sv 1}}}\\picw10\\pich10\\${kind}blip\\bliptag-12{\\*\\blipuid 00ff}\r\n${hex}}}{\\nonshppict{\\pict\\wmetafile8 0102}}`;
  const rtf = `{\\rtf1 a${picture('png', '8950\r\n4e')}b${picture('jpeg', 'ffd8')}}`;
  const pasted = convertPastedHtml(html, rtf);
  assert.deepEqual(
    pasted?.pictures.map(({ at, type, bytes }) => [at, type, [...bytes]]),
    [
      [1, 'image/png', [0x89, 0x50, 0x4e]],
      [2, 'image/jpeg', [0xff, 0xd8]],
    ],
  );
  const some = convertPastedHtml(html, rtf.replace('jpegblip', 'emfblip'));
  assert.deepEqual(
    [some?.markdown, some?.pictures, some?.missing],
    ['ab', [], 2],
    'ambiguous pictures must count as missing',
  );
});
