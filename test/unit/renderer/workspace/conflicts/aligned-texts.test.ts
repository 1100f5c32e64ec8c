import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readBlocks } from '../../../../../main/exchange/file-text/document-blocks.ts';
import { markedParts } from '../../../../../renderer/workspace/conflicts/documents/aligned-texts.ts';
import { placedDifferences } from '../../../../../renderer/workspace/conflicts/documents/placed-differences.ts';
import { zipWith } from '../../../main/exchange/file-text/documents.ts';

const differencesOf = (texts: readonly string[]) =>
  placedDifferences(texts.map((text) => ({ text }))).map(({ path, texts: found }) => ({
    context: path.join().replace(/^After “(.*)”$/, '$1'),
    texts: found,
  }));

interface Letter {
  readonly header: string;
  readonly cells: readonly string[];
  readonly comment?: string;
}

function docx({ header, cells, comment }: Letter): Uint8Array {
  const p = (text: string, more = ''): string => `<w:p><w:r><w:t>${text}</w:t>${more}</w:r></w:p>`;
  const related = (...types: string[]): string =>
    `<R>${types.map((type) => `<Relationship Id="${type}" Type="x/${type}" Target="${type}.xml"/>`).join('')}</R>`;
  const row = cells.map((text) => `<w:tc>${p(text)}</w:tc>`).join('');
  return zipWith({
    '_rels/.rels': related('officeDocument'),
    '_rels/officeDocument.xml.rels': related('header', 'comments'),
    'officeDocument.xml': `<w:body>${p('Prices', '<w:commentReference w:id="0"/>')}<w:tbl><w:tr>${row}</w:tr></w:tbl></w:body>`,
    'header.xml': `<w:hdr>${p(header)}</w:hdr>`,
    'comments.xml': `<w:comments><w:comment w:id="0">${p(comment ?? '')}</w:comment></w:comments>`,
  });
}

function odt({ header, cells, comment }: Letter): Uint8Array {
  const p = (text: string): string => `<text:p>${text}</text:p>`;
  const note =
    comment === undefined ? '' : `<office:annotation><dc:creator>Ben</dc:creator>${p(comment)}</office:annotation>`;
  const row = cells.map((text) => `<table:table-cell>${p(text)}</table:table-cell>`).join('');
  return zipWith({
    'content.xml': `<d>${p(`Pri${note}ces`)}<table:table><table:table-row>${row}</table:table-row></table:table></d>`,
    'styles.xml': `<d><style:header>${p(header)}</style:header><style:header-left>${p(header)}</style:header-left></d>`,
  });
}

for (const write of [docx, odt])
  test(`a change in a ${write.name} file is named by its part and its cell`, async () => {
    const letters: readonly Letter[] = [
      { header: 'Draft', cells: ['Tube', '', ''] },
      { header: 'Draft', cells: ['Tube', '4', ''], comment: 'Net?' },
      { header: 'Final', cells: ['Tube', '', '12'], comment: 'Too low' },
    ];
    const read = await Promise.all(letters.map((letter) => readBlocks(write(letter))));
    const differences = placedDifferences(read.map(({ blocks }) => ({ text: '', blocks })));
    assert.deepEqual(
      differences.map(({ path, texts }) => `${path.join(' › ')}: ${texts.join('|')}`),
      [
        'Table 1 › Row 1 › Column 2: |4|',
        'Table 1 › Row 1 › Column 3: ||12',
        'Header: Draft|Draft|Final',
        'Comment › On “Prices”: |Net?|',
        'Comment › On “Prices”: ||Too low',
      ],
    );
  });

test('a date field of an odt file is text, and the date of a comment is not', async () => {
  const note = '<office:annotation><dc:date>2026-12-01</dc:date><text:p>Late?</text:p></office:annotation>';
  const content = `<d><text:p>Due <text:date text:fixed="true">1 May</text:date>${note}</text:p></d>`;
  const { blocks } = await readBlocks(zipWith({ 'content.xml': content }));
  assert.deepEqual(
    blocks.flatMap(({ texts }) => texts),
    ['Late?', 'Due 1 May'],
  );
});

test('versions stay aligned after added and removed lines', () => {
  assert.deepEqual(differencesOf(['a\nb\nc\nd\ne', 'new\na\nb\nc\nD\ne', 'a\nc\nd\nE\nend']), [
    { context: '', texts: ['', 'new', ''] },
    { context: 'a', texts: ['b', 'b', ''] },
    { context: 'c', texts: ['d', 'D', 'd'] },
    { context: 'd', texts: ['e', 'e', 'E'] },
    { context: 'e', texts: ['', '', 'end'] },
  ]);
});

test('insertions at one place are one difference, apart from an edit below', () => {
  assert.deepEqual(differencesOf(['a\nb', 'a\nB', 'a\nx\nb', 'a\ny\nb']), [
    { context: 'a', texts: ['', '', 'x', 'y'] },
    { context: 'a', texts: ['b', 'B', 'b', 'b'] },
  ]);
});

test('blank lines are no difference', () => {
  assert.deepEqual(differencesOf(['a\nb\n', 'a \n\nb']), []);
});

test('the first text marks the words that any other version changed', () => {
  const marks = markedParts(['5 ml at 20', '6 ml at 20', '5 ml at 37']).map((parts) =>
    parts.map(({ text, changed }) => (changed ? `[${text}]` : text)).join(''),
  );
  assert.deepEqual(marks, ['[5] ml at [20]', '[6] ml at 20', '5 ml at [37]']);
});
