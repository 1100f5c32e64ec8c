import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { WorkbookChange } from '../../../../../main/contract/index.ts';
import { compareWorkbooks } from '../../../../../main/exchange/sheets/comparison/compare.ts';
import { readCells } from '../../../../../main/exchange/sheets/comparison/read-cells.ts';
import { moveReferences } from '../../../../../main/exchange/sheets/comparison/references.ts';
import { COMPARISON_LIMIT, exceededLimit } from '../../../../../main/exchange/sheets/comparison/size.ts';
import { zipWith } from '../file-text/documents.ts';
import { workbookWith, type Sheets } from './formula-workbook.ts';

const HEAD = 'Item|Ordered|Delivered|Open';
const ROWS = ['Tube|26|6', 'Saddle|9|', 'Bell|4|1'] as const;
const [TUBE, SADDLE, BELL] = ROWS;

/** Has the formulas that a spreadsheet would leave after rows were inserted, deleted or sorted. */
function orders(...rows: readonly string[]): Sheets {
  return {
    Orders: [HEAD, ...rows.map((row, at) => `${row}|=B${at + 2}-C${at + 2}`)],
    Sums: [`Total|=SUM(Orders!$D$2:$D$${rows.length + 1})`],
  };
}

async function compare(books: readonly (Sheets | Uint8Array)[], into?: number) {
  const files = books.map((book) => (book instanceof Uint8Array ? book : workbookWith(book)));
  const [original = [], ...versions] = await Promise.all(files.map(readCells));
  const { changes, results, totals } = compareWorkbooks(original, versions, into);
  return { changes: changes.map(describe), results: results.map(describe), totals };
}

function describe({ kind, path, address, before, edits, isDisputed, question }: WorkbookChange): string {
  const made = edits.map(
    ({ after, cells, versions }) => `${after}${cells.map(({ content }) => content).join('|')} by ${versions.join()}`,
  );
  return `${isDisputed ? '!' : ''}${question === undefined ? '' : `${question}? `}${kind} ${path.join('/')} ${address}: ${before}→${made.join(', ')}`;
}

/** Has a total directly below the rows, which ends at the row `end`. */
function invoices(rows: readonly string[], end = rows.length + 2): Sheets {
  return { S: ['Number|Client|Amount', '1012|Velo|50', ...rows, `Total||=SUM(C2:C${end})`] };
}

/** Has three prepared lines after Monday, or more if the entries need them. */
function timesheet(...entries: readonly string[]): Sheets {
  const lines = ['Mon|8|50', ...entries, '||', '||', '||'].slice(0, Math.max(4, entries.length + 1));
  return { S: ['Day|Hours|Rate|Pay', ...lines.map((line, at) => `${line}|=B${at + 2}*C${at + 2}→0`)] };
}

const [ADAS, BENS] = ['1013|Ruota|70', '1014|Nord|90'] as const;

const CASES: Record<string, readonly [books: readonly Sheets[], changes: readonly string[], into?: number]> = {
  'a value that moved to another column is two named cells': [
    [orders(...ROWS), orders(TUBE, 'Saddle||9', BELL)],
    ['cell Orders/Saddle/Ordered B3: 9→ by 0', 'cell Orders/Saddle/Delivered C3: →9 by 0'],
  ],
  'an inserted row is one change, also beside an edited row': [
    [orders(...ROWS), orders(TUBE, 'Chain|5|2', 'Saddle|8|', BELL)],
    ['row-added Orders/Chain 3: →Chain|5|2|=B3-C3 by 0', 'cell Orders/Saddle/Ordered B4: 9→8 by 0'],
  ],
  'a deleted row conflicts with an edit in it': [
    [orders(...ROWS), orders(TUBE, SADDLE), orders(TUBE, SADDLE, 'Bell|5|1')],
    ['!row-removed Orders/Bell 4: →Bell|4|1|=B4-C4 by 0', '!cell Orders/Bell/Ordered B4: 4→5 by 1'],
  ],
  'different edits of a cell come first, and equal edits are one': [
    [orders(...ROWS), orders('Tube|27|6', SADDLE, 'Bell|5|1'), orders('Tube|27|6', SADDLE, 'Bell|6|1')],
    ['!cell Orders/Bell/Ordered B4: 4→5 by 0, 6 by 1', 'cell Orders/Tube/Ordered B2: 26→27 by 0,1'],
  ],
  'sorting is one change': [[orders(...ROWS), orders(BELL, SADDLE, TUBE)], ['row-moved Orders : → by 0']],
  'an inserted column is one change': [
    [{ S: ['Item|Count|Twice', 'Tube|2|=B2*2'] }, { S: ['Item|Size|Count|Twice', 'Tube|26|2|=C2*2'] }],
    ['column-added S/Size B: →Size|26 by 0'],
  ],
  'a renamed sheet changes no formula': [
    [
      { A: ['x|1'], B: ['=A!B1'], C: ['old'] },
      { 'A 2': ['x|1'], B: ["='A 2'!B1"], D: ['new'] },
    ],
    ['sheet-renamed A : A→A 2 by 0', 'sheet-removed C : → by 0', 'sheet-added D : → by 0'],
  ],
  'a reference to another cell is a change, even with the same result': [
    [{ S: ['1|1|=A1→1'] }, { S: ['1|1|=B1→1'] }],
    ['cell S C1: =A1→=B1 by 0'],
  ],
  'a range that was extended over an appended row is a change': [
    [
      { S: ['1', '2'], T: ['=SUM(S!A1:A2)'] },
      { S: ['1', '2', '3'], T: ['=SUM(S!A1:A3)'] },
    ],
    ['row-added S 3: →3 by 0', 'cell T A1: =SUM(S!A1:A2)→=SUM(S!A1:A3) by 0'],
  ],
  'shared formulas equal those that are spelled out': [
    [{ S: ['1|<f t="shared" si="0">A1*$A$1</f>', '2|<f t="shared" si="0"/>'] }, { S: ['1|=A1*$A$1', '2|=A2*$A$1'] }],
    [],
  ],
  'changes to copy have the addresses of the combined sheet': [
    [orders(...ROWS), orders('Pump|3|3', ...ROWS), orders(TUBE, 'Chain|5|2', 'Lamp|7|0', SADDLE, 'Bell|=B2|1')],
    [
      'row-added Orders/Chain 4: →Chain|5|2|=B4-C4 by 1',
      'row-added Orders/Lamp 5: →Lamp|7|0|=B5-C5 by 1',
      'cell Orders/Bell/Ordered B7: 4→=B3 by 1',
    ],
    0,
  ],
  'a row that was copied is no longer listed': [
    [orders(...ROWS), orders(TUBE, 'Pump|3|3', 'Chain|5|2', SADDLE, BELL), orders(TUBE, 'Chain|5|2', SADDLE, BELL)],
    [],
    0,
  ],
  'of two equal new rows, the one that was not copied is listed': [
    [{ S: [HEAD, TUBE] }, { S: [HEAD, TUBE, SADDLE, BELL] }, { S: [HEAD, TUBE, BELL, BELL] }],
    ['row-added S/Bell 5: →Bell|4|1 by 1'],
    0,
  ],
  'a total that both extended is listed with both rows in its range': [
    [invoices([]), invoices([ADAS]), invoices([BENS])],
    ['row-added S/Nord 4: →1014|Nord|90 by 1', 'cell S/Total/Amount C5: =SUM(C2:C3)→=SUM(C2:C4) by 1'],
    0,
  ],
  'a total that misses a copied row is still listed': [
    [invoices([]), invoices([ADAS, BENS], 3), invoices([BENS])],
    ['cell S/Total/Amount C5: =SUM(C2:C3)→=SUM(C2:C4) by 1'],
    0,
  ],
  'a range that one shortened and another extended is disputed': [
    [
      { S: ['1', '2', '3'], T: ['=SUM(S!A1:A3)'] },
      { S: ['1', '2', '3'], T: ['=SUM(S!A1:A2)'] },
      { S: ['1', '2', '3', '4'], T: ['=SUM(S!A1:A4)'] },
    ],
    ['row-added S 4: →4 by 1', '!cell T A1: =SUM(S!A1:A3)→=SUM(S!A1:A2) by 0, =SUM(S!A1:A4) by 1'],
    0,
  ],
  'a total covers a row that was added before sorting': [
    [orders(...ROWS), orders(...ROWS, 'Pump|3|3'), orders(BELL, SADDLE, TUBE, 'Wheel|2|0')],
    ['row-added Orders/Wheel 3: →Wheel|2|0|=B3-C3 by 1', 'row-moved Orders : → by 1'],
    0,
  ],
  'a new total asks about the rows that another version appended': [
    [
      { S: ['Number|Client|Amount', '1011|Rad|5', '1012|Velo|50'] },
      { S: ['Number|Client|Amount', '1011|Rad|5', '1012|Velo|50', 'Total||=SUM(C2:C3)'] },
      { S: ['Number|Client|Amount', '1011|Rad|5', '1012|Velo|50', BENS] },
    ],
    ['row-added S/Nord 4: →1014|Nord|90 by 1', 'short-range? cell S/Total/Amount C5: =SUM(C2:C3)→=SUM(C2:C4) by 1'],
    0,
  ],
  'a copied formula names a sheet as the opened version does': [
    [
      { A: ['x|1'], B: ['y'] },
      { 'A 2': ['x|1'], B: ['y'] },
      { A: ['x|1'], B: ['y|=A!B1→1'] },
    ],
    ["column-added B B: →='A 2'!B1 by 1"],
    0,
  ],
  'a number that both changed alike is a question': [
    [orders(...ROWS), orders('Tube|25|6', SADDLE, 'Horn|4|1'), orders('Tube|25|6', SADDLE, 'Horn|4|1')],
    ['same-number? cell Orders/Tube/Ordered B2: 26→25 by 0,1'],
    0,
  ],
  'two new rows with one number are a question': [
    [invoices([]), invoices([ADAS]), invoices(['1013|Nord|90'])],
    [
      'row-added S/Nord 4: →1013|Nord|90 by 1',
      'cell S/Total/Amount C5: =SUM(C2:C3)→=SUM(C2:C4) by 1',
      'duplicate? cell S/Nord/Number A4: →1013 by 0,1',
    ],
    0,
  ],
  'a copied row that got the next number is no longer listed': [
    [invoices([]), invoices([ADAS, BENS]), invoices(['1013|Nord|90'])],
    [],
    0,
  ],
  'a code that was pasted as a number is listed by its cell': [
    [
      { S: ['Town|Code', "Rye|'10580"] },
      { S: ['Town|Code', "Rye|'10580", 'Holt|501'] },
      { S: ['Town|Code', "Rye|'10580", "Holt|'00501"] },
    ],
    ['cell S/Holt/Code B3: 501→00501 by 1'],
    0,
  ],
  'a prepared line that both filled is two entries': [
    [timesheet(), timesheet('Tue|6|50'), timesheet('Wed|7|65')],
    ['row-added S/Wed 4: →Wed|7|65|=B4*C4 by 1'],
    0,
  ],
  'a new row in place of a deleted one is no longer listed once it is copied': [
    [invoices([ADAS]), invoices([BENS]), invoices([ADAS, BENS])],
    [],
    0,
  ],
  'a prepared line that one filled is copied by cell': [
    [timesheet(), timesheet(), timesheet('Wed|7|')],
    ['cell S/Wed/Day A3: →Wed by 1', 'cell S/Wed/Hours B3: →7 by 1'],
    0,
  ],
  'an entry that was typed into the next prepared line is no longer listed': [
    [timesheet(), timesheet('Tue|6|50', 'Wed|7|65'), timesheet('Wed|7|65')],
    [],
    0,
  ],
  'another spelling of a formula or a number is no change': [
    [
      {
        S: ['=IF(A2, FALSE, 1.50)|=_xlfn.XLOOKUP(A2,T!A:A,T!B:B)|=SUM(T!A1)|TRUE|#N/A|962.160000000003|2E+19'],
        T: ['1'],
      },
      {
        S: ["=IF(A2,FALSE(),1.5)|=_xlfn.xlookup(A2,'T'!A:A,T!B:B)|=SUM(T!A1:A1)|=TRUE()|=#N/A|962.160000000004|2E+019"],
        T: ['1'],
      },
    ],
    [],
  ],
  'the case of a string, a dollar sign and the last digit of an integer are changes': [
    [{ S: ['a|b|c', '="x"|=A1|123456789012345'] }, { S: ['a|b|c', '="X"|=$A$1|123456789012346'] }],
    [
      'cell S/#CALC!/a A2: ="x"→="X" by 0',
      'cell S/#CALC!/b B2: =A1→=$A$1 by 0',
      'cell S/#CALC!/c C2: 123456789012345→123456789012346 by 0',
    ],
  ],
  'the 15th digit of a long id is a change': [
    [{ S: ['Name|Card', 'Ada|9123456789012340'] }, { S: ['Name|Card', 'Ada|9123456789012350'] }],
    ['cell S/Ada/Card B2: 9123456789012340→9123456789012350 by 0'],
  ],
  'new rows whose long ids differ only at the end are two rows': [
    [
      { S: ['Parcel|Count', 'P1|1'] },
      { S: ['Parcel|Count', 'P1|1', "'00340434161094042557|1", '9123456789012340|2'] },
      { S: ['Parcel|Count', 'P1|1', "'00340434161094042558|1", '9123456789012310|2'] },
    ],
    ['row-added S/00340434161094042558 5: →00340434161094042558|1 by 1', 'row-added S 6: →9123456789012310|2 by 1'],
    0,
  ],
  ...Object.fromEntries(
    ['=SUM(A1:A3)', '=SUM(S!A1:A2)', '=SUM(T!A1:A3)', '=SUM(S!B1:B3)'].map((formula) => {
      const base = { S: ['1|4', '2|5', '3|6'], T: ['x'] };
      const books = [base, { ...base, New: [`||${formula}`] }, { ...base, New: ['||=SUM(S!A1:A3)'] }];
      return [`a new sheet with ${formula} lacks another range`, [books, ['!sheet-added New : → by 0,  by 1'], 0]];
    }),
  ),
  'a new sheet is no longer listed once it is copied, although its references have moved': [
    [
      { S: ['a|1', 'b|2'] },
      { 'S 2': ['c|7', 'a|1', 'b|2', 'd|8', 'e|9'], New: ["='S 2'!B2|=SUM('S 2'!B3:B5)|=A1"] },
      { S: ['a|1', 'b|2', 'e|9'], New: ['=S!B1|=SUM(S!B2:B3)|=A1'] },
    ],
    [],
    0,
  ],
};

for (const [rule, [books, changes, into]] of Object.entries(CASES))
  test(rule, async () => assert.deepEqual((await compare(books, into)).changes, changes));

test('recalculated results are listed apart, also if they were empty', async () => {
  const { changes, results } = await compare([{ S: ['1|7|=T(A1)→'] }, { S: ['2|7|=T(A1)→5'] }]);
  assert.deepEqual([changes, results], [['cell S A1: 1→2 by 0'], ['cell S C1: →5 by 0']]);
});

test('the formulas of an ODS file are spelled as in Calc', async () => {
  const ods = (formula: string) =>
    zipWith({
      'content.xml': `<d><office:body><office:spreadsheet><table:table table:name="S"><table:table-row>
        <table:table-cell table:formula="of:=${formula}"><text:p/></table:table-cell>
        </table:table-row></table:table></office:spreadsheet></office:body></d>`,
    });
  const { changes } = await compare([ods('SUM([.B1:.B2])'), ods("[$'Q 1'.B1]")]);
  assert.deepEqual(changes, ["cell S A1: =SUM(B1:B2)→=$'Q 1'.B1 by 0"]);
});

test('strings, functions and names are no references', () => {
  assert.equal(
    moveReferences('=LOG10(A1)&"B2"&Q1!C:D&Sales[Q2]&TAX_1&1E5&$Q1.A1', ({ at }) => at + 1),
    '=LOG10(B2)&"B2"&Q1!D:E&Sales[Q2]&TAX_1&1E5&$Q1.B2',
  );
});

test('a long list is cut, and still counted', async () => {
  const priced = (rise: number) => ({ S: Array.from({ length: 5_100 }, (_, at) => `Part ${at}|${at + rise}`) });
  const { changes, totals } = await compare([priced(0), priced(0.5)]);
  assert.deepEqual([changes.length, totals.changes], [5_000, 5_100]);
});

// @tier ci
test('the filled rows and cells of all sheets count towards the limit', async () => {
  const { rows, cells } = COMPARISON_LIMIT;
  const column = Array.from({ length: rows / 2 }, (_, at) => String(at));
  assert.equal(await exceededLimit(workbookWith({ A: column, B: [...column, ''] })), undefined);
  assert.equal(await exceededLimit(workbookWith({ A: column, B: [...column, '1'] })), COMPARISON_LIMIT);
  const wide = column.slice(0, cells / 1_000 + 1).map(() => column.slice(0, 1_000).join('|'));
  assert.equal(await exceededLimit(workbookWith({ A: wide })), COMPARISON_LIMIT);
});

test('the results of an array formula are no edits', async () => {
  const array = (end: number, result: number): string =>
    `cm="1"><f t="array" ref="C2:D${end}">A2:B3*2</f><v>${result}</v>`;
  const xlsx = (price: number, ...spilled: readonly string[]): Sheets => ({
    S: ['A|B|C|D|E', `1|2|${array(3 + spilled.length, 2)}|4|x`, `3|${price}|6|${price * 2}|y`, ...spilled, '||9'],
  });
  const cell = (value: number, more = ''): string =>
    `<table:table-cell office:value-type="float" office:value="${value}" ${more}/>`;
  const matrix =
    'table:formula="of:=[.A1:.A2]*2" table:number-matrix-rows-spanned="2" table:number-matrix-columns-spanned="1"';
  const ods = (price: number, below: number): Uint8Array => {
    const rows = [cell(1) + cell(2, matrix), cell(price) + cell(price * 2), cell(7) + cell(below)];
    const table = rows.map((row) => `<table:table-row>${row}</table:table-row>`).join('');
    return zipWith({
      'content.xml': `<office:document-content><office:body><office:spreadsheet><table:table table:name="S">${table}</table:table></office:spreadsheet></office:body></office:document-content>`,
    });
  };
  assert.partialDeepStrictEqual(await compare([xlsx(4), xlsx(5), xlsx(4, '||8|')]), {
    changes: ['cell S/y/B B3: 4→5 by 0'],
    results: ['cell S/y/D D3: 8→10 by 0', 'cell S/C C4: →8 by 1'],
    totals: { changes: 1, results: 2 },
  });
  assert.equal((await compare([xlsx(4), xlsx(5), xlsx(4, '||8|')], 1)).totals.changes, 1);
  assert.deepEqual(await compare([ods(4, 9), ods(5, 9), ods(4, 3)]), {
    changes: ['cell S A2: 4→5 by 0', 'cell S B3: 9→3 by 1'],
    results: ['cell S B2: 8→10 by 0'],
    totals: { changes: 2, results: 1 },
  });
});

test('a new or resized array formula is one step with its range, and conflicts with a value typed there', async () => {
  const sheet = (...cells: readonly (string | number)[]): Sheets => ({
    S: ['N|P|D', ...['a|1', 'b|2', 'c|3'].map((row, at) => `${row}|${cells[at] ?? ''}`)],
  });
  const array = (end: number, last = 4): string => `<f t="array" ref="C2:C${end}">B2:B${last}*2</f><v>2</v>`;
  const whole = sheet(array(4), 4, 6);
  assert.partialDeepStrictEqual(await compare([sheet(), whole, sheet('', 77)]), {
    changes: ['!cell S/a/D C2:C4: →=B2:B4*2 by 0', '!cell S/b/D C3: →77 by 1'],
    results: ['cell S/b/D C3: →4 by 0', 'cell S/c/D C4: →6 by 0'],
  });
  const steps = async (...books: readonly Sheets[]) => (await compare(books, 1)).changes;
  assert.deepEqual(await steps(sheet(), whole, sheet('', 77)), ['!cell S/a/D C2:C4: →=B2:B4*2 by 0']);
  assert.deepEqual(await steps(sheet(), whole, whole), []);
  for (const last of [3, 4]) {
    const short = (below: number): Sheets => sheet(array(3, last), 4, below);
    const step = `cell S/a/D C2:C4: =B2:B${last}*2→=B2:B4*2 by 0`;
    assert.deepEqual(await steps(short(50), whole, short(50)), [step]);
    assert.deepEqual(await steps(short(50), whole, short(51)), [`!${step}`]);
    assert.deepEqual(await steps(short(50), whole, whole), []);
  }
});
