/** Prices, currencies, codes, totals, formulas and encodings, as people and spreadsheets save them. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { encode } from 'iconv-lite-v1/web';
import writeWorkbookFile from 'write-excel-file/node';
import { importSheet, type SheetImport } from '../../../../../main/exchange/sheets/index.ts';
import { decimalMarkOf } from '../../../../../main/shared/fields/amounts.ts';
import { useInlineWorkers } from '../../../../members/use-inline-workers.ts';
import { type Bucket, openBucket } from './bucket.ts';
import { workbookWith } from './formula-workbook.ts';

await useInlineWorkers();

const WINDOW = { titles: true, readsAmounts: true, withPhrases: true };
const PROGRAM = { keepsText: false };

async function take(file: string | Uint8Array, options: Partial<SheetImport>, into?: Bucket) {
  const bucket = into ?? (await openBucket());
  const request = { bucket: 'b', contentType: 'text/csv', dryRun: false, ...options };
  const report = await importSheet(bucket.engine, Buffer.from(file), request);
  assert.deepEqual(report.failures, []);
  return {
    ...report,
    bucket,
    spec: report.declared?.at(-1),
    named: report.warnings.map(({ row, code }) => `${row} ${code}`),
    values: bucket.keys.map((key) => (bucket.json(key) as Record<string, unknown>)['v']),
  };
}

const fileOf = (cells: readonly string[], prefix = 'r'): string =>
  `id;v\n${cells.map((cell, at) => `${prefix}${at};${cell}\n`).join('')}`;

test('prices with a decimal comma are numbers, whether or not they are padded with zeros', async () => {
  for (const options of [WINDOW, PROGRAM]) {
    const cells = ['1,50', '2,5', '12', '1,10'];
    const first = await take(fileOf(cells), options);
    assert.deepEqual([first.values, first.named], [[1.5, 2.5, 12, 1.1], ['2 READ_AS_NUMBER']]);
    assert.equal((await take(fileOf(cells), options, first.bucket)).written, 0);
    const { bucket } = await take(fileOf(['7']), options);
    assert.deepEqual((await take(fileOf(cells, 's'), options, bucket)).values, [7, 1.5, 2.5, 12, 1.1]);
  }
  for (const cells of ['1,50 €|2,5 €|12 €', '$1.50|$2.5|$12'])
    assert.deepEqual((await take(fileOf(cells.split('|')), WINDOW)).values, [1.5, 2.5, 12]);
  assert.deepEqual((await take(fileOf(['1,50', '2,5']), { keepsText: true })).values, ['1,50', '2,5']);
});

test('cells that may be versions stay text with a warning, until the user chooses numbers', async () => {
  for (const list of ['3.9 3.10 3.12', '1.9 1.21 1.30', '2.3 2.30 2.4', '1.50 2.5 12', '1,1 1,10 3']) {
    const cells = list.split(' ');
    for (const options of [WINDOW, PROGRAM]) {
      const { values, warnings } = await take(fileOf(cells), options);
      assert.deepEqual([values, warnings.map(({ code }) => code)], [cells, ['LEFT_AS_TEXT']]);
    }
    const { values } = await take(fileOf(cells), { ...WINDOW, choices: new Map([['v', { kind: 'number' }]]) });
    assert.deepEqual(
      values,
      cells.map((cell) => Number(cell.replace(',', '.'))),
    );
  }
});

test('stored versions, lists and units are not summed', () => {
  for (const list of ['1.9|1.21|1.30', '1,2|1,10|3', '6 Ft|8 Ft', '6.5 kn|7.5 kn', '5 kr|7 zł'])
    assert.equal(decimalMarkOf(list.split('|')), undefined, list);
});

test('amounts are money in the currency of their symbol', async () => {
  for (const [locale, currency] of [
    ['en-IN', 'INR'],
    ['ru-RU', 'RUB'],
    ['pt-BR', 'BRL'],
    ['pl-PL', 'PLN'],
    ['cs-CZ', 'CZK'],
    ['ja-JP', 'JPY'],
    ['ko-KR', 'KRW'],
    ['tr-TR', 'TRY'],
    ['en-US', 'CAD'],
    ['en-GB', 'USD'],
  ] as const) {
    const amounts = [123_456, -7, 1200];
    const format = new Intl.NumberFormat(locale, { style: 'currency', currency });
    const { values, spec, named } = await take(fileOf(amounts.map((one) => format.format(one))), WINDOW);
    assert.deepEqual([values, spec?.currency, named], [amounts, currency, []], locale);
  }
});

test('an amount in another currency never becomes a number of the column’s', async () => {
  for (const options of [WINDOW, PROGRAM]) {
    const { bucket } = await take(fileOf(['1,50 €', '2,00 €']), WINDOW);
    const cells = ['3 ₽', '4,00 zł', 'R$ 5', '6 kr'];
    assert.deepEqual((await take(fileOf(cells, 's'), options, bucket)).values, [1.5, 2, ...cells]);
  }
});

test('a symbol with several meanings is asked about', async () => {
  const cells = ['1 200,50 kr', '7,00 kr.'];
  const open = await take(fileOf(cells), WINDOW);
  assert.deepEqual([open.values, open.named], [cells, ['2 AMBIGUOUS_CURRENCY']]);
  const answer = (currency: string) => ({ ...WINDOW, choices: new Map([['v', { currency }]]) });
  const { values, spec, named, bucket } = await take(fileOf(cells), answer('NOK'));
  assert.deepEqual([values, spec?.currency, named], [[1200.5, 7], 'NOK', []]);
  assert.deepEqual((await take(fileOf(cells, 's'), WINDOW, bucket)).values, [1200.5, 7, 1200.5, 7]);
  const knots = await take(fileOf(['12 kn', '7 kn']), answer(''));
  assert.deepEqual([knots.values, knots.named], [['12 kn', '7 kn'], []]);
});

// @tier ci
test('a workbook’s format names its currency', async () => {
  const formats = [
    '[$₹-4009]0',
    '0 [$₽-419]',
    '"R$" 0',
    '0 "zł"',
    '0 [$kr-41D]',
    '[$kr.-406] 0',
    '[$R-1C09]0',
    '0 "kr"',
  ];
  const file = await writeWorkbookFile([
    formats.map((_, at) => ({ value: `c${at}` })),
    formats.map((format) => ({ type: Number, value: 5, format })),
  ]).toBuffer();
  const { declared, named } = await take(file, PROGRAM);
  const currencies = ['INR', 'RUB', 'BRL', 'PLN', 'SEK', 'DKK', 'ZAR', undefined];
  assert.deepEqual([declared?.map(({ currency }) => currency), named], [currencies, ['2 AMBIGUOUS_CURRENCY']]);
  assert.equal(
    (await take(file, { ...WINDOW, choices: new Map([['c7', { currency: 'ISK' }]]) })).spec?.currency,
    'ISK',
  );
});

test('barcodes are text, also in a later file', async () => {
  for (const cells of [
    ['4006381333931', '4006381333932', '96385074'],
    ['96385074', '55123457', '40170725'],
    ['1234567890128'],
    ['4006381333931', '123', '5901234123457'],
  ]) {
    const { values, named, bucket } = await take(fileOf(cells), WINDOW);
    assert.deepEqual([values, named], [cells, ['2 LEFT_AS_TEXT']]);
    assert.deepEqual((await take(fileOf(['17'], 's'), PROGRAM, bucket)).values, [...cells, '17']);
    assert.deepEqual((await take(fileOf(cells), PROGRAM)).named, ['2 LEFT_AS_TEXT']);
  }
  for (const numbers of [
    [1_767_225_600_001, 1_767_225_600_002],
    [383_285_000_000, 211_915_000_000, 574_785_000_000],
    [500_107_862_016, 1_000_204_886_016],
    [125_000_000_000, 98_000_000_000],
    [4_456_081_016_706, 950_000],
    [20_260_301, 20_260_302, 20_260_303],
  ])
    assert.deepEqual((await take(fileOf(numbers.map(String)), WINDOW)).values, numbers);
  const { declared } = await take('id;Barcodes scanned;EAN\na;12;4000000000001\nb;40;17', WINDOW);
  assert.deepEqual(
    declared?.map(({ kind }) => kind),
    ['text', 'number', 'text'],
  );
});

const stockWith = (first: string, second: string, ...last: readonly string[]): string =>
  ['Item;Place;v', 'Saw;Shed;4', 'Axe;Shed;7', `${first};11`, 'Glue;Van;2', 'Tape;Van;3', `${second};5`, ...last].join(
    '\n',
  );

test('subtotals are skipped with their total, and can be kept', async () => {
  for (const file of [
    stockWith('Subtotal;', 'Subtotal;', 'Total;;16'),
    stockWith(';Shed Total', ';Van Total', ';Grand Total;16'),
    stockWith('Zwischensumme;', 'Zwischensumme;', 'Gesamtergebnis;;16'),
  ]) {
    const { values, named, leftOut, subtotalRows } = await take(file, PROGRAM);
    assert.deepEqual([values, named, leftOut, subtotalRows], [[4, 7, 2, 3], [], { totalRow: 8 }, [4, 7]], file);
    assert.equal((await take(file, { totalRow: 'keep' })).written, 7);
  }
});

test('rows that may be subtotals are asked about, in any language', async () => {
  for (const [file, rows] of [
    [stockWith('Razem;', 'Razem;'), [4, 7]],
    [stockWith('小計;', '小計;', '合計;;16'), [4, 7, 8]],
    [stockWith('Total for the shed;', 'Nails;Van', 'Oil;Van;1'), [4]],
    ['Item;v\nSaw;4\nAxe;7\nRazem;11\nGlue;2\nTape;3\nRazem;5', [4, 7]],
    ['Item;v\nSaw;0\nSubtotal;0\nGlue;2\nTape;3\nSubtotal;5\nOil;1', [3, 6]],
    ['Item;v\nSubtotal;11\nSaw;4\nAxe;7\nSubtotal;2\nGlue;2', [2, 5]],
    ['Item;v\nA;2\nB;3\nColgate Total;5\nC;1\nD;1\nListerine Total;2', [4, 7]],
    ['Item;v\nSaw;4\nAxe;7\nSubtotal;11\nTotal;22', [4, 5]],
    ['Item;v\nTotal;11\nSaw;4\nAxe;7', [2]],
  ] as const) {
    const { named, rows: all } = await take(file, PROGRAM);
    assert.deepEqual(
      named,
      rows.map((row) => `${row} TOTAL_ROW`),
      file,
    );
    assert.equal((await take(file, { totalRow: 'skip' })).written, all - rows.length);
  }
});

test('rows that add up by chance are no subtotals', async () => {
  for (const cells of ['1 2 3 4 5 9 6', '1 1 2 1 1 2 1', '5 5 5 5 5 5'])
    assert.deepEqual((await take(fileOf(cells.split(' ')), PROGRAM)).named, [], cells);
  for (const rows of [
    'Level;1\nTotal station A;1\nTripod;1\nTotal station B;1',
    'Shell;4\nTotal;9\nAral;2',
    'A;1\nB;1\nColgate Total;2\nTripod;4\nOil;3',
  ])
    assert.deepEqual((await take(`Item;v\n${rows}`, { totalRow: 'skip' })).leftOut, undefined, rows);
});

test('a row that the total counts is a record, whatever its name', async () => {
  for (const [rest, values] of [
    ['Tripod;4\nTotal;14', [2, 3, 5, 4]],
    ['Subtotal;10\nTripod;4\nSubtotal;4', [2, 3, 4, 5]],
  ] as const)
    for (const options of [PROGRAM, { totalRow: 'skip' } as const]) {
      const found = await take(`Item;v\nA;2\nB;3\nTotal station;5\n${rest}`, options);
      assert.deepEqual([new Set(found.values), found.named], [new Set(values), []], rest);
    }
});

// @tier ci
test('a column of formulas is announced, and a workbook’s barcodes are text', async () => {
  const rows = [
    'Item|Qty|Double|v',
    'Saw|4|=B2*2→8|4006381333931',
    'Axe|7|=B3*2→14|5901234123457',
    'Total|=SUM(B2:B3)→11',
  ];
  const { warnings, values } = await take(workbookWith({ Stock: rows }), WINDOW);
  assert.deepEqual(
    warnings.map(({ column, row, code }) => [column, row, code]),
    [
      ['v', 2, 'LEFT_AS_TEXT'],
      ['Double', 2, 'FORMULA_RESULTS'],
    ],
  );
  assert.deepEqual(values, ['4006381333931', '5901234123457']);
});

test('a file in another code page is read once that is named, and its error names the option', async () => {
  for (const [charset, word] of [
    ['shift_jis', '倉庫、ねじ'],
    ['gbk', '仓库、螺丝、。'],
    ['big5', '倉庫、螺絲、。'],
    ['euc-kr', '창고 나사 가격'],
  ] as const)
    for (const type of ['text/csv', 'application/vnd.ms-excel', '']) {
      const file = encode(`id;v\na;${word.repeat(5)}\n`, charset);
      assert.deepEqual((await take(file, { contentType: `${type}; charset=${charset}` })).values, [word.repeat(5)]);
      await assert.rejects(take(file, { contentType: type }), /--type "text\/csv; charset=shift_jis"/, charset);
    }
});

test('a code page that gives readable text is reported as a guess', async () => {
  const { isGuess } = await take(encode(fileOf(['1001', '田中', '1002']), 'shift_jis'), {});
  assert.equal(isGuess, true);
});
