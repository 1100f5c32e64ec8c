// @tier full: starts many processes, waits for real timeouts or searches many inputs
import assert from 'node:assert/strict';
import { buffer } from 'node:stream/consumers';
import { after, test } from 'node:test';
import { openExtractor } from '../../../../../main/exchange/file-text/extractor.ts';
import { documentKindOf, TEXT_BYTES_MAX, type DocumentKind } from '../../../../../main/exchange/file-text/kinds.ts';
import { writeWorkbook } from '../../../../../main/exchange/sheets/xlsx/write-workbook.ts';
import { hostilePdf } from '../../../../e2e/harness/hostile-pdf.ts';
import { pdfWith, wordWith, zipWith } from './documents.ts';

const extractor = openExtractor();
after(() => extractor.close());
const textOf = (kind: DocumentKind, bytes: Uint8Array, by = extractor): Promise<string> =>
  by.call('extractText', [{ kind, bytes: Uint8Array.from(bytes) }]);

test('a document is recognized by its type, or else by its name', () => {
  assert.equal(documentKindOf('manual', 'application/pdf'), 'pdf');
  assert.equal(documentKindOf('Manual.DOCX', 'application/octet-stream'), 'office');
  assert.equal(documentKindOf('about.pdf', 'text/markdown'), undefined);
});

test('each page of a PDF is read, also with a Japanese font that is not embedded', async (t) => {
  assert.equal(
    await textOf('pdf', pdfWith(['Check the counterweight', 'Größe 5'])),
    'Check the counterweight\nGröße 5\n',
  );
  assert.equal(await textOf('pdf', Buffer.from(await hostilePdf(t))), '日本\n');
});

test('the runs of a Word paragraph are joined, and deleted text and field codes are omitted', async () => {
  const runs = '<w:t>counter</w:t><w:delText>old</w:delText><w:instrText>PAGE</w:instrText><w:t>weight</w:t>';
  const word = wordWith(`<w:p>${runs}<w:tab/><w:t>A &amp; B</w:t></w:p><w:p><w:t>next</w:t></w:p>`, 'Footer');
  assert.equal(await textOf('office', word), 'counterweight A & B\nnext\nFooter\n');
});

test('the paragraphs of an ODT file and the rows of a workbook become lines', async () => {
  const odt = zipWith({ 'content.xml': '<a><text:p>one<text:s/><text:span>t</text:span>wo</text:p></a>' });
  assert.equal(await textOf('open-document', odt), 'one two\n');
  const workbook = await buffer(
    writeWorkbook([
      ['Part', 'Stock'],
      ['Bearing', 6204],
    ]),
  );
  assert.match(await textOf('workbook', workbook), /\nPart Stock\nBearing 6204\n$/);
});

test('a damaged document has no text, and a long text is cut', async () => {
  for (const kind of ['pdf', 'office', 'workbook'] as const) assert.equal(await textOf(kind, Buffer.from('junk')), '');
  const long = await textOf('office', wordWith('<w:p><w:t>äöü äöü</w:t></w:p>'.repeat(100_000)));
  assert.ok(Buffer.byteLength(long) <= TEXT_BYTES_MAX && Buffer.byteLength(long) > TEXT_BYTES_MAX - 4);
});

test('a document beyond the bounds is given up, and the next one is read', async () => {
  const exploding = pdfWith([Buffer.alloc(400 * 1024 ** 2, ' ')]);
  const small = openExtractor({ heapMib: 200, rssMib: 200 });
  await assert.rejects(textOf('pdf', exploding, small), /more than 200 MiB/);
  assert.equal(await textOf('text', Buffer.from('a;b'), small), 'a;b');
  await small.close();
  await assert.rejects(textOf('pdf', exploding, openExtractor({ totalMs: 0 })), /more than 0 s/);
});
