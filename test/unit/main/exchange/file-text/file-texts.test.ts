/** Search finds the words that a reader sees in a PDF, and workbooks are compared within a limit. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { encodeManifest, storedTypeOf } from '../../../../../main/base/formats/manifest.ts';
import { findIn } from '../../../../../main/data/search/texts.ts';
import { FileTexts, type FileTextsInit } from '../../../../../main/exchange/file-text/file-texts.ts';
import { splitQueryWords } from '../../../../../main/shared/search/words.ts';
import { testScope } from '../../../../virtual-time.ts';
import { manifestFor } from '../../data/files/manifests.ts';
import { workbookWith } from '../sheets/formula-workbook.ts';
import { pdfWith, zipWith } from './documents.ts';

/** Returns a function from a query to its snippet. @param stored The text beside the parts of a large file. */
async function searchIn(t: TestContext, value: Uint8Array, contentType: string, stored = '') {
  const scope = testScope();
  t.after(() => scope.stop());
  const parts = { reachableNote: () => Promise.resolve({ facts: { version: 1, text: stored } }) };
  const texts = new FileTexts(scope, { files: { parts } } as unknown as FileTextsInit);
  const version = { value, contentType } as Parameters<FileTexts['obtainText']>[1];
  const text = await texts.obtainText({ bucket: 'manuals', key: 'a' }, version, 0, scope.signal);
  return (query: string) => findIn('a', [{ bytes: value, contentType, text }], splitQueryWords(query))?.snippet;
}

function searchInStored(t: TestContext, contentType: string, stored: string): ReturnType<typeof searchIn> {
  const manifest = manifestFor([new Uint8Array(1024 ** 2), new Uint8Array(1)], contentType);
  return searchIn(t, encodeManifest(manifest), storedTypeOf(manifest), stored);
}

test('a word of a PDF is found although a line break, an accent or letter spacing splits it', async (t) => {
  const pages = [
    "(Regular main-) Tj (tenance is well-) ' (known. Ask Ge-) '",
    '[(sch) -28 (\xa8) 400 (aftsf) -28 (\xa8) 400 (uhrer)] TJ',
    '2 Tc (SAFETY) Tj',
  ].map((shown) => Buffer.from(`BT /F 9 Tf 12 TL 20 700 Td ${shown} ET`, 'latin1'));
  const snippetOf = await searchIn(t, pdfWith(pages), 'application/pdf');
  assert.match(snippetOf('maintenance') ?? '', /^Regular maintenance is/);
  for (const query of ['well-known', 'known', 'Geschäftsführer', 'geschaeftsfuehrer', 'safety'])
    assert.ok(snippetOf(query), query);
  assert.equal(snippetOf('regular'), 'Regular main-');
});

// @tier ci
test('text that was typed into a form or onto a page is found, unless it is concealed', async (t) => {
  const pdf = pdfWith(['Applicant'], 0, [
    '/Subtype /Widget /FT /Tx /T (name) /V (Henrietta\\rLindqvist)',
    '/Subtype /Widget /FT /Ch /T (land) /V (SE) /Opt [[(SE) (Sweden)] [(NO) (Norway)]]',
    '/Subtype /FreeText /Contents (Typewriter)',
    '/Subtype /Text /Contents (Comment)',
    '/Subtype /Widget /FT /Tx /T (pin) /Ff 8192 /V (Password)',
    '/Subtype /Widget /FT /Tx /T (state) /F 2 /V (Hidden)',
    '/Subtype /Widget /FT /Btn /T (agrees) /V /Off',
  ]);
  const snippetOf = await searchIn(t, pdf, 'application/pdf');
  const shown = ['applicant', 'henrietta', 'lindqvist', 'sweden', 'typewriter', 'comment'];
  assert.deepEqual([...shown, 'norway', 'password', 'hidden', 'off'].filter(snippetOf), shown);

  const odt = zipWith({ 'content.xml': '<form:form><form:text form:current-value="Henrietta"/></form:form>' });
  assert.equal((await searchIn(t, odt, 'application/vnd.oasis.opendocument.text'))('henrietta'), 'Henrietta');
});

test('the stored text of a large PDF is searched likewise, but the rows of a spreadsheet stay apart', async (t) => {
  const stored = 'main\u2010\ntenance\n定期维\n修\nเครื่อ\nงจักร\nthe\nend 10-\n20\n';
  const snippetOf = await searchInStored(t, 'application/pdf', stored);
  for (const query of ['maintenance', '维修', 'เครื่องจักร']) assert.ok(snippetOf(query), query);
  for (const query of ['theend', '1020']) assert.equal(snippetOf(query), undefined, query);
  const inRows = await searchInStored(t, 'text/csv', stored);
  assert.deepEqual([inRows('tenance'), inRows('maintenance')], ['tenance', undefined]);
});

test('the snippet of a joined paragraph without spaces shows the word', async (t) => {
  const snippetOf = await searchInStored(t, 'application/pdf', `${'检查电梯的钢丝绳\n'.repeat(40)}定期维\n修\n`);
  assert.match(snippetOf('维修') ?? '', /^….*定期维修$/);
});

// @tier ci
test('a comparison names the limit that one of its workbooks exceeds', async (t) => {
  const scope = testScope();
  t.after(() => scope.stop());
  const texts = new FileTexts(scope, {} as FileTextsInit);
  const versionOf = (rows: number) => ({ value: workbookWith({ A: Array<string>(rows).fill('1') }), contentType: '' });
  const compare = (rows: number) =>
    texts.compare({ bucket: 'plans', key: 'a.xlsx' }, [versionOf(1), versionOf(rows)], undefined);
  assert.notEqual((await compare(2)).comparison, null);
  assert.deepEqual(await compare(50_001), { comparison: null, exceeded: { rows: 50_000, cells: 250_000 } });
});
