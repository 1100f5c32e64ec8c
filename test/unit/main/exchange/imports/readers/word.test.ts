import assert from 'node:assert/strict';
import { test } from 'node:test';
import { strToU8, zipSync } from 'fflate';
import { read } from './documents.ts';

const OOXML = 'http://schemas.openxmlformats.org';
const SPACES = Object.entries({
  w: 'wordprocessingml/2006/main',
  r: 'officeDocument/2006/relationships',
  m: 'officeDocument/2006/math',
  wp: 'drawingml/2006/wordprocessingDrawing',
  a: 'drawingml/2006/main',
  pic: 'drawingml/2006/picture',
})
  .map(([prefix, path]) => `xmlns:${prefix}="${OOXML}/${path}"`)
  .join(' ');
const part = (root: string, content: string): string => `<w:${root} ${SPACES}>${content}</w:${root}>`;
const run = (text: string): string => `<w:r><w:t xml:space="preserve">${text}</w:t></w:r>`;
const paragraph = (content: string, properties = ''): string => `<w:p><w:pPr>${properties}</w:pPr>${content}</w:p>`;
const line = (text: string, properties = ''): string => paragraph(run(text), properties);
const picture = (reference: string): string =>
  `<w:r><w:drawing><wp:inline><wp:docPr descr="Lamp"/><a:graphic><a:graphicData><pic:pic><pic:blipFill><a:blip ${reference}/></pic:blipFill></pic:pic></a:graphicData></a:graphic></wp:inline></w:drawing></w:r>`;

/** @param relationships The type and the target by id. */
function docx(
  body: string,
  relationships: Readonly<Record<string, readonly [string, string]>> = {},
  parts: Readonly<Record<string, string>> = {},
): Uint8Array {
  const listed = Object.entries(relationships).map(
    ([id, [type, target]]) =>
      `<Relationship Id="${id}" Type="${OOXML}/officeDocument/2006/relationships/${type}" Target="${target}"/>`,
  );
  const files = {
    'word/document.xml': part('document', `<w:body>${body}</w:body>`),
    'word/_rels/document.xml.rels': `<Relationships xmlns="${OOXML}/package/2006/relationships">${listed.join('')}</Relationships>`,
    ...parts,
  };
  return zipSync(Object.fromEntries(Object.entries(files).map(([name, xml]) => [name, strToU8(xml)])), { level: 1 });
}

test('a document becomes a note with its structure and pictures', async () => {
  const row = (...cells: readonly string[]): string =>
    `<w:tr>${cells.map((text) => `<w:tc>${line(text)}</w:tc>`).join('')}</w:tr>`;
  const body = [
    line('Plan', '<w:pStyle w:val="Heading1"/>'),
    line('first', '<w:numPr><w:ilvl w:val="0"/><w:numId w:val="1"/></w:numPr>'),
    `<w:tbl>${row('Item', 'Price')}${row('Saw', '12')}</w:tbl>`,
    paragraph(
      `<w:hyperlink r:id="web">${run('shop')}</w:hyperlink><w:hyperlink r:id="next">${run(' more')}</w:hyperlink>`,
    ),
    paragraph(picture('r:embed="p"') + picture('r:embed="p"')),
  ];
  const file = docx(
    body.join(''),
    {
      web: ['hyperlink', 'https://example.org/'],
      next: ['hyperlink', 'Old/My%20list.docx'],
      p: ['image', 'media/image1.png'],
    },
    {
      'word/media/image1.png': 'PNG',
      'word/numbering.xml': part(
        'numbering',
        '<w:abstractNum w:abstractNumId="0"><w:lvl w:ilvl="0"><w:numFmt w:val="decimal"/></w:lvl></w:abstractNum><w:num w:numId="1"><w:abstractNumId w:val="0"/></w:num>',
      ),
    },
  );
  const { app, values, text, leftOut } = await read({ 'Old/My list.docx': docx(line('x')), 'Plan.docx': file });
  assert.equal(
    text('Plan.md'),
    `# Plan\n\n1. first\n\n| Item | Price |\n| --- | --- |\n| Saw | 12 |\n\n[shop](https://example.org/) [more](Old/My%20list.md)\n\n${'![Lamp](attachments/Plan/image1.png)'.repeat(2)}\n`,
  );
  assert.deepEqual(values.get('attachments/Plan/image1.png'), { bytes: Buffer.from('PNG'), contentType: 'image/png' });
  assert.deepEqual([app, values.size, leftOut], ['word', 3, []]);
  assert.deepEqual([...(await read({ 'Plan.docx': file, 'a.png': 'a' })).values.keys()], ['Plan.docx', 'a.png']);
});

test('a hyperlink field keeps its fragment and loses its other switches', async () => {
  const mark = (type: string): string => `<w:r><w:fldChar w:fldCharType="${type}"/></w:r>`;
  const code = String.raw`<w:r><w:instrText> HYPERLINK "https://example.org/" \l "top" \t "_blank"</w:instrText></w:r>`;
  const file = docx(paragraph(mark('begin') + code + mark('separate') + run('shop') + mark('end')));
  assert.equal((await read({ 'a.docx': file })).text('a.md'), '[shop](https://example.org/#top)\n');
});

test('notes and comments become footnotes, and other content is reported', async () => {
  const references = '<w:r><w:footnoteReference w:id="5"/></w:r><w:r><w:commentReference w:id="0"/></w:r><m:oMath/>';
  const file = docx(
    paragraph(run('Text') + references),
    { c: ['chart', 'charts/chart1.xml'], h: ['header', 'header1.xml'], f: ['footer', 'footer1.xml'] },
    {
      'word/footnotes.xml': part('footnotes', `<w:footnote w:id="5">${line('One')}${line('Two')}</w:footnote>`),
      'word/comments.xml': part('comments', `<w:comment w:id="0">${line('Really?')}</w:comment>`),
      'word/header1.xml': part('hdr', line('Confidential')),
      'word/footer1.xml': part('ftr', line('1')),
    },
  );
  const { text, leftOut } = await read({ 'a.docx': file });
  assert.equal(text('a.md'), 'Text[^1][^2]\n\n[^1]: One\n\n    Two\n\n[^2]: Really?\n');
  assert.deepEqual(
    leftOut,
    ['document.xml (oMath)', 'charts/chart1.xml', 'header1.xml'].map((name) => `unsupported a.docx: word/${name}`),
  );
});

test('a picture outside the document is reported, and not read', async () => {
  const file = docx(paragraph(picture('r:link="out"') + picture('r:embed="lost"')), {
    out: ['image', import.meta.url],
    lost: ['image', 'media/lost.png'],
  });
  const { values, leftOut } = await read({ 'a.docx': file });
  assert.deepEqual(
    [[...values.keys()], leftOut],
    [['a.md'], ['missing a.docx: word/media/lost.png', 'missing a.docx']],
  );
});

// @tier ci, portable
test('an unreadable document is refused with its cause, or left out among others', async () => {
  const whole = docx(line('a'));
  const cases = [
    [whole.subarray(0, 100), /a\.docx is damaged/, 'damaged'],
    [zipSync({ 'other.xml': strToU8('<a/>') }), /isn’t a Word document/, 'damaged'],
    [Uint8Array.of(0xd0, 0xcf, 0x11, 0xe0, 0), /password/, 'encrypted'],
    [docx('<w:p/>'.repeat(500_001)), /a\.docx is too large\. Its uncompressed text/, 'size'],
  ] as const;
  for (const [file, message, reason] of cases) {
    await assert.rejects(read({ 'a.docx': file }), message);
    const { values, leftOut } = await read({ 'a.docx': file, 'b.docx': whole });
    assert.deepEqual([[...values.keys()], leftOut], [['b.md'], [`${reason} a.docx`]]);
  }
});

test('a list whose bullets are boxes becomes ticks', async () => {
  const bullets = ['☐', '☑', '•'];
  const definitions = bullets.map(
    (sign, id) =>
      `<w:abstractNum w:abstractNumId="${id}"><w:lvl w:ilvl="0"><w:numFmt w:val="bullet"/><w:lvlText w:val="${sign}"/></w:lvl></w:abstractNum>`,
  );
  const lists = bullets.map((_, id) => `<w:num w:numId="${id + 1}"><w:abstractNumId w:val="${id}"/></w:num>`);
  const inList = (id: number): string => `<w:numPr><w:ilvl w:val="0"/><w:numId w:val="${id}"/></w:numPr>`;
  const tracked = `<w:pPrChange><w:pPr>${inList(1)}</w:pPr></w:pPrChange>`;
  const body = line('Glue', inList(1)) + line('Sweep', inList(2) + tracked) + line('Plain', inList(3));
  const file = docx(body, {}, { 'word/numbering.xml': part('numbering', [...definitions, ...lists].join('')) });
  assert.equal((await read({ 'a.docx': file })).text('a.md'), '- [ ] Glue\n- [x] Sweep\n- Plain\n');
});

test('the overview page of a Takeout does not keep its documents from being read', async () => {
  const documents = { 'Drive/a.docx': docx(line('A')) };
  for (const name of ['archive_browser.html', 'Archiv_Übersicht.html']) {
    const found = await read({ ...documents, [name]: '<title>Google Datenexport</title>' });
    assert.deepEqual([found.text('Drive/a.md'), found.leftOut], ['A\n', [`system ${name}`]]);
  }
  assert.equal((await read({ ...documents, 'index.html': '<title>Shop</title>' })).app, 'files');
});

test('the JSON export of another app is named as a format that is not read', async () => {
  assert.deepEqual((await read({ 'board.json': '{"cards":[{"name":"Paint"}]}' })).leftOut, ['format board.json']);
  assert.deepEqual((await read({ 'saw.json': '{"name":"Saw"}' })).leftOut, []);
});
