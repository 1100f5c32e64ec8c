import assert from 'node:assert/strict';
import { test } from 'node:test';
import { importSheet } from '../../../../../main/exchange/sheets/index.ts';
import { writeCsv } from '../../../../../main/exchange/sheets/write-csv.ts';
import { readCsv as readSheet } from '../../../../../main/exchange/sheets/read-csv.ts';
import { openBucket } from './bucket.ts';

const PEOPLE = ['Ada', 'Bob', 'Cy', 'Dee', 'Eve', 'Flo', 'Gus', 'Hal', 'Ida', 'Jo', 'Kim', 'Lea'];

async function readCsv(bytes: Uint8Array, contentType: string) {
  const { rows, strayQuotes } = await readSheet(bytes, contentType);
  return { rows: rows.map(({ cells }) => cells), strayQuotes };
}

async function cut(rows: readonly (readonly string[])[], mark: string): Promise<void> {
  const file = rows.map((row) => `${row.join(mark)}\n`).join('');
  assert.deepEqual((await readCsv(Buffer.from(file), 'text/csv')).rows, rows, file.slice(0, 60));
}

test('texts with other separators in them stay whole', async () => {
  const addresses = PEOPLE.map((name, at) => [name, `Main Street ${at + 1}, 10115 Berlin, Germany`]);
  const hours = PEOPLE.map((name) => [name, '8;9;10;11']);
  const prices = PEOPLE.map((name, at) => [name, `${at},50`]);
  for (const mark of [';', '\t', '|']) {
    await cut([['Name', 'Address'], ...addresses], mark);
    await cut(addresses, mark);
    await cut(prices, mark);
  }
  await cut([['Name', 'Hours'], ...hours], ',');
  await cut([['Name', 'Room, floor'], ...PEOPLE.map((name) => [name, 'B12, 2'])], ';');
});

test('a list of one column keeps the commas of its texts', async () => {
  const names = [['Name'], ['Meier, Anna'], ['Schulz, Bernd'], ['Ada']];
  const file = names.join('\n');
  for (const type of ['text/csv', 'text/tab-separated-values'])
    assert.deepEqual((await readCsv(Buffer.from(file), type)).rows, names, type);
  assert.deepEqual(
    (await readCsv(Buffer.from('Name\nMeier,Anna\nBraun,Carla\n'), 'text/tab-separated-values; charset=utf-8')).rows,
    [['Name'], ['Meier,Anna'], ['Braun,Carla']],
  );
  const titled = await readCsv(Buffer.from('Inventory\nName, Count\nLamp, 3\nChair, 4\n'), 'text/csv');
  assert.deepEqual(titled.rows.at(-1), ['Chair', '4'], "a title row must not hide the table's delimiter");
  assert.deepEqual((await readCsv(Buffer.from('Guests\n\nName, Room\nAda, B12\n'), 'text/csv')).rows, [
    ['Guests'],
    [''],
    ['Name', 'Room'],
    ['Ada', 'B12'],
  ]);
});

test('an exported table is split at commas, whatever its texts contain', async () => {
  for (const text of ['red; blue; old', 'a;b;c;d', 'a | b | c | d', 'one\ttwo\tthree\tfour']) {
    const rows = [['key', text], ...PEOPLE.map((name) => [name, text])];
    assert.deepEqual((await readCsv(Buffer.from([...writeCsv(rows)].join('')), 'text/csv')).rows, rows);
  }
});

test('rare letters survive in a file of any length', async () => {
  for (const shift of ['', 'x', 'xx', 'xxx']) {
    const rows = [
      ['Name', `Remark${shift}`],
      ...Array.from({ length: 1_200 }, (_, at) => [`Item ${at}`, '😀€𝄞'.repeat(20)]),
    ];
    assert.deepEqual((await readCsv(Buffer.from([...writeCsv(rows)].join('')), 'text/csv')).rows, rows);
  }
});

test('the report names a guessed charset', async () => {
  const take = async (bytes: Uint8Array, contentType = 'text/csv'): Promise<readonly unknown[]> => {
    const { charset, isGuess } = await importSheet((await openBucket()).engine, bytes, {
      bucket: 'b',
      contentType,
      dryRun: true,
    });
    return [charset, isGuess];
  };
  const table = 'Name,City\nM\u009fller,Z\u009frich\n';
  assert.deepEqual(await take(Buffer.from(table, 'latin1'), 'text/csv; charset=macintosh'), ['macintosh', false]);
  assert.equal((await take(Buffer.from(table, 'latin1')))[1], true);
  assert.deepEqual(await take(Buffer.from(table)), [undefined, undefined]);
  await assert.rejects(take(Buffer.from(table, 'latin1'), 'text/csv; charset=utf-8'), /isn’t valid utf-8/);
});

test('a quote that is never closed swallows no cells and no rows', async () => {
  const rowsOf = async (...lines: readonly string[]): Promise<readonly unknown[]> => {
    const { rows, strayQuotes } = await readCsv(
      Buffer.from(['Item,Size,Room', 'Lamp,3,A1', ...lines].join('\r\n')),
      'text/csv',
    );
    return [rows.slice(2), strayQuotes];
  };
  const shelf = ['Shelf', '"19 in', 'B2'];
  assert.deepEqual(await rowsOf('Shelf,"19 in,B2', 'Desk,4,A2'), [[shelf, ['Desk', '4', 'A2']], [3]]);
  assert.deepEqual(await rowsOf('Shelf,"19 in,B2', 'Chair,,A2', 'Desk,"5, 6",A3'), [
    [shelf, ['Chair', '', 'A2'], ['Desk', '5, 6', 'A3']],
    [3],
  ]);
  assert.deepEqual(await rowsOf('Shelf,"19 in,B2', '"Desk ""big""" ,"",A3'), [[shelf, ['Desk "big"', '', 'A3']], [3]]);
  assert.deepEqual(await rowsOf('Rack,"19" deep, black",A3', 'Desk,"5\n6",A3'), [
    [
      ['Rack', '19" deep, black', 'A3'],
      ['Desk', '5\n6', 'A3'],
    ],
    [3],
  ]);
  assert.deepEqual(await rowsOf('"Alpha" scope,5,"B2"'), [[['"Alpha" scope', '5', 'B2']], undefined]);
});

test('the rules of an ASCII table are not records', async () => {
  const rows = [
    ['Name', 'Count', 'Size'],
    ['Lamp', '3', ''],
    ['', '4', '2|3'],
  ];
  const drawn = [
    '| Name | Count | Size |\n|:-----|------:|------|\n| Lamp |     3 |      |\n|      |     4 | 2\\|3 |\n',
    'Name | Count | Size\n--- | --- | ---\nLamp | 3 |\n | 4 | 2\\|3',
    '+------+-------+------+\r\n| Name | Count | Size |\r\n+------+-------+------+\r\n| Lamp |     3 |      |\r\n|      |     4 | 2\\|3 |\r\n+------+-------+------+\r\n',
    ' Name | Count | Size \n------+-------+------\n Lamp |     3 | \n      |     4 | 2\\|3\n(2 rows)\n\n',
    '|Name|Count|Size|\n|:-:|-|-:|\n|Lamp|3||\n||4|2\\|3|',
  ];
  for (const text of drawn)
    assert.deepEqual(
      (await readCsv(Buffer.from(text), 'text/csv')).rows.filter((row) => row.join('') !== ''),
      rows,
      text,
    );
  for (const rows of [
    [
      ['Name', 'Phone'],
      ['Ada', '--'],
      ['--', '--'],
    ],
    [
      ['Name', 'Span'],
      ['a', '1--2'],
    ],
    [
      ['Name', 'Room'],
      ['-', '-'],
    ],
  ])
    await cut(rows, '|');
});

test('an ASCII table inside a cell stays in that cell', async () => {
  const sizes = 'Sizes:\n| a | b |\n|---|---|\n| 1 | 2 |';
  const rows = [
    ['Name', 'Notes', 'Count'],
    ['Monitor 27"', 'plain', '1'],
    ['Lamp', sizes, '3'],
    ['Desk', 'plain', '4'],
  ];
  for (const [above, mark] of [
    ['', ','],
    ['', '\t'],
    ['sep=;\n', ';'],
  ] as const) {
    const file =
      above + rows.map((row) => row.map((cell) => (cell === sizes ? `"${cell}"` : cell)).join(mark)).join('\r\n');
    assert.deepEqual((await readCsv(Buffer.from(file), 'text/csv')).rows, rows, file);
  }
});

test('a code fence around the table is ignored', async () => {
  const fenced = [
    '```csv\nName,Count\nLamp,3\n```\n',
    '\r\n```\r\nName;Count\r\nLamp;3\r\n```',
    '````md\n| Name | Count |\n|---|---|\n| Lamp | 3 |\n````\n\n',
  ];
  for (const text of fenced)
    assert.deepEqual(
      (await readCsv(Buffer.from(text), 'text/csv')).rows.filter((row) => row.join('') !== ''),
      [
        ['Name', 'Count'],
        ['Lamp', '3'],
      ],
      text,
    );
  await cut(
    [
      ['Name', 'Code'],
      ['Lamp', '```'],
      ['```', '3'],
    ],
    ',',
  );
});

test('an inch mark above an ASCII table does not start quoting', async () => {
  assert.deepEqual(
    (await readCsv(Buffer.from('Monitors 27"\n| Name | Count |\n|---|---|\n| Lamp | 3 |'), 'text/csv')).rows,
    [['Monitors 27"'], ['Name', 'Count'], [], ['Lamp', '3']],
  );
});

test('a declared separator is used', async () => {
  assert.deepEqual((await readCsv(Buffer.from('sep=|\nName|Room\n--|--\n'), 'text/csv')).rows, [
    ['Name', 'Room'],
    ['--', '--'],
  ]);
});

test('HTML in cells does not make the file a web page', async () => {
  await cut(
    [
      ['<id>', 'html'],
      ['1', '<table><tr><td>x</td></tr></table>'],
    ],
    ',',
  );
});

test('a row with too many cells is named in a warning', async () => {
  const warned = async (file: string): Promise<readonly unknown[]> => {
    const { warnings } = await importSheet((await openBucket()).engine, Buffer.from(file), {
      bucket: 'b',
      contentType: 'text/csv',
      dryRun: true,
    });
    return warnings.map(({ row, code }) => [row, code]);
  };
  assert.deepEqual(await warned('item,count,price\nsaw,3,7.5\nglue, strong,14,8.1\ntape,48,6.4\n'), [
    [3, 'TOO_MANY_CELLS'],
    [3, 'LEFT_AS_TEXT'],
  ]);
  assert.deepEqual(await warned('item,count,note\nsaw,3,\nglue, strong,14,\ntape,48,\n'), [
    [3, 'TOO_MANY_CELLS'],
    [3, 'LEFT_AS_TEXT'],
  ]);
  assert.deepEqual(await warned('item,count\nsaw,3,\ntape,48,\n'), []);
});

test('the caller chooses the heading row', async () => {
  const bucket = await openBucket();
  const file = Buffer.from('Stock list,,,\nmade by,office,on,Monday\n,,,\nitem,room,count,price\nsaw,shed,2,10.5\n');
  const take = (headerRow: number) =>
    importSheet(bucket.engine, file, { bucket: 'b', contentType: 'text/csv', dryRun: false, headerRow });
  const { headerRow, leftOut } = await take(4);
  assert.deepEqual(
    [headerRow, leftOut, bucket.json('saw')],
    [4, { above: [2] }, { item: 'saw', room: 'shed', count: 2, price: 10.5 }],
  );
  await assert.rejects(take(3), { code: 'BAD_REQUEST', message: /Row 3 is empty.*next row with data is row 4/ });
});
