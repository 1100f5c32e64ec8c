// @tier full
// @needs libreoffice
/** A real LibreOffice Calc opens, edits, sorts and saves exports, which are then imported. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { after, test, type TestContext } from 'node:test';
import type { Params, SheetReport } from '../../main/contract/index.ts';
import { countFormulaRisks, exportTable, writeTable } from '../../main/exchange/sheets/index.ts';
import { importNow } from '../../main/exchange/sheets/sheet-job.ts';
import { startCalc } from '../cluster/harness/calc.ts';
import { TIMEOUT } from '../patience.ts';
import { changesAfterEdits, changesBy, officeBucket } from '../unit/main/exchange/sheets/office-records.ts';
import { serveHttp } from './virtual-http.ts';
import { formTeam } from './virtual-team.ts';

const PICTURES = join(import.meta.dirname, '../../.cache/screens');
const bucket = 'customers';
/** Columns B to J of an export. A has the keys, and K the bases. */
const COLUMNS = [
  { field: 'name', label: 'Customer', kind: 'text', role: 'title' },
  { field: 'city', label: 'City', kind: 'text' },
  { field: 'zip', label: 'Postcode', kind: 'text' },
  { field: 'rate', label: 'Rate', kind: 'number' },
  { field: 'pipe', label: 'Pipe', kind: 'text' },
  { field: 'since', label: 'Since', kind: 'date' },
  { field: 'visit', label: 'Visit', kind: 'date' },
  { field: 'sales', label: 'Sales', kind: 'money', currency: 'EUR' },
  { field: 'note', label: 'Note', kind: 'text' },
] as const;
const NOTE = 'Deliveries go to the second gate behind the workshop, and only on weekdays before noon.';
const CUSTOMERS = {
  a: { name: 'Adler Maschinenbau GmbH & Co. KG', city: 'Weimar', rate: 2.5, pipe: '3/4', since: '2026-03-02' },
  b: { name: 'Bäckerei Brandt', city: 'Mönchengladbach', rate: 2.25, visit: '2026-12-28T14:30', note: NOTE },
  c: { name: 'Conrad', city: 'Dresden', rate: 3.5, sales: -1_234_567_890.5, note: 'Elm Street 5\nSecond floor' },
  d: { name: 'Dorn', city: 'Aachen', rate: 4, since: '1999-12-31', sales: 12 },
};

const CALCS = { English: await startCalc('en-US'), German: await startCalc('de-DE') };
after(() => Promise.all(Object.values(CALCS).map((calc) => calc.stop())));

const codesOf = ({ warnings }: SheetReport) => warnings.map(({ code }) => code);

async function setUp(t: TestContext) {
  const { team, ada } = await formTeam(t, ['ada']);
  await ada.call('beginBucket', { bucket });
  await ada.call('setFolderTitle', { bucket, title: "Ada's customers" });
  await ada.call('setColumns', { bucket, columns: COLUMNS });
  for (const [key, record] of Object.entries(CUSTOMERS))
    await ada.call('put', {
      bucket,
      key,
      value: JSON.stringify(record),
      encoding: 'utf8',
      contentType: 'application/json',
    });
  const window = {
    async export(format: 'csv' | 'xlsx') {
      const { transferId } = await ada.call('startExport', { bucket, format });
      const chunks: Buffer[] = [];
      await team.until(async () => {
        const { text, isDone } = await ada.call('nextExport', { transferId });
        chunks.push(Buffer.from(text, 'base64'));
        assert.ok(isDone);
      });
      return Buffer.concat(chunks);
    },
    async import(file: Buffer, options: Partial<Params<'openSheetImport'>> = {}) {
      const { id } = await ada.call('openSheetImport', { name: 'Customers', bucket, dryRun: false, ...options });
      await ada.call('uploadSheet', { id, bytes: file.toString('base64'), isLast: true });
      const job = await ada.call('awaitJob', { id });
      assert.ok(job.kind === 'sheet-import' && job.details.report !== undefined, job.error?.message);
      return job.details.report;
    },
  };
  const ports = { engine: ada.member.dispatch.engine(), runner: ada.member.dispatch.session().sheets };
  const send = serveHttp(ada);
  const program = {
    export: (format: string) => team.run(send(`/v1/buckets/${bucket}/export?base=true&format=${format}`).then(buffer)),
    preview: (file: Buffer) => team.run(importNow(ports, file, '', { bucket, contentType: '', dryRun: true })),
  };
  const records = async (): Promise<Record<string, unknown>> =>
    Object.fromEntries((await ada.call('rows', { bucket })).rows.map(({ key, text = '' }) => [key, JSON.parse(text)]));
  return { window, program, records };
}

for (const [language, calc] of Object.entries(CALCS)) {
  const isGerman = calc === CALCS.German;

  test(`${language}: a workbook shows its dates, amounts and texts whole`, TIMEOUT, async (t) => {
    const { window, program } = await setUp(t);
    const amount = isGerman ? '1.234.567.890,50' : '1,234,567,890.50';
    for (const [name, client] of Object.entries({ window, program })) {
      const document = await calc.openBytes(await client.export('xlsx'), 'xlsx');
      const shown = (await document.render(join(PICTURES, `workbook-${name}-${language}`))).replaceAll(/\s+/g, ' ');
      assert.doesNotMatch(shown, /###|base1:/);
      for (const text of ['2026-03-02', '2026-12-28 14:30', amount, CUSTOMERS.a.name, CUSTOMERS.b.city, NOTE])
        assert.ok(shown.includes(text), `${text} is missing from ${shown}`);
      assert.deepEqual(
        await document.describe(),
        client === window
          ? { name: "Ada's customers", isHeadingBold: true, filter: 'A1:K5' }
          : { name: 'Sheet1', isHeadingBold: false, filter: '' },
      );
    }
  });

  test(`${language}: typed values keep their kinds, and the filter sorts whole rows`, TIMEOUT, async (t) => {
    const { window, records } = await setUp(t);
    const document = await calc.openBytes(await window.export('xlsx'), 'xlsx');
    await document.type({ D2: '01069', F3: '1/2', B6: 'Ebert', D6: '04109' });
    await document.type(isGerman ? { E2: '1,125', G3: '3.4.2026' } : { E2: '1.125', G3: '4/3/2026' });
    await document.sort((await document.describe()).filter, 2);
    assert.equal((await document.read())[1]?.[1], 'Dorn');
    assert.partialDeepStrictEqual(await window.import(await document.saveAs('xlsx')), { failed: 0, warned: 0 });
    const { a, b, c, d, ...added } = await records();
    assert.deepEqual(a, { ...CUSTOMERS.a, zip: '01069', rate: 1.125 });
    assert.deepEqual([b, c, d], [{ ...CUSTOMERS.b, pipe: '1/2', since: '2026-04-03' }, CUSTOMERS.c, CUSTOMERS.d]);
    assert.partialDeepStrictEqual(Object.values(added), [{ name: 'Ebert', zip: '04109' }]);
  });

  test(`${language}: rows that were sorted without their keys are refused`, TIMEOUT, async (t) => {
    const { window, program, records } = await setUp(t);
    for (const format of ['csv', 'xlsx'] as const)
      for (const range of ['B1:J5', 'B1:K5']) {
        const document = await calc.openBytes(await window.export(format), format);
        await document.sort(range, 1);
        const file = await document.saveAs(format);
        for (const { failures } of [await program.preview(file), await window.import(file)])
          assert.equal(failures.filter(({ message }) => message.includes('sorted')).length, 4, `${format} ${range}`);
        assert.deepEqual(await records(), CUSTOMERS);
      }
  });

  test(`${language}: an export that is only opened and saved changes nothing`, TIMEOUT, async () => {
    const { rows } = await exportTable((await officeBucket()).engine, 'b', { base: true });
    for (const from of ['csv', 'xlsx'] as const) {
      const document = await calc.openBytes(await buffer(writeTable(rows, from)), from);
      for (const to of ['csv', 'xlsx', 'ods'] as const) {
        const file = await document.saveAs(to);
        assert.deepEqual(await changesBy(file, 'keep'), [], `saving ${from} as ${to} must change nothing`);
        // A German Calc reads 123456789.123 as a whole number, about which the import asks.
        const questions = isGerman && from === 'csv' ? ['row 3 Price: 123456789123'] : [];
        assert.deepEqual(await changesAfterEdits(file), questions);
      }
    }
  });

  test(`${language}: another separator runs a formula only where quotes cannot help`, TIMEOUT, async () => {
    for (const [text, last, isEvaluated] of [
      ['x;=5+5;y', 1, false],
      ['x";=5+5;y', 'Meier, Anna', false],
      ['x\t=5+5\ty', 1, false],
      ['x;=5+5;y', null, true],
      [';=5+5;y', 1, true],
      ['x\n=5+5\ny', 1, true],
    ] as const) {
      const rows = [
        ['key', 'Text', 'Last'],
        ['a', text, last],
      ];
      assert.equal(await countFormulaRisks(rows), 1);
      const file = await buffer(writeTable(rows, 'csv'));
      const document = await calc.openBytes(file, 'csv', { separator: text.includes('\t') ? '\t' : ';' });
      assert.equal((await document.read()).flat().includes('10'), isEvaluated, String(file));
    }
  });
}

test('a workbook shows texts that resemble formulas and numbers unchanged', TIMEOUT, async () => {
  const { rows } = await exportTable((await officeBucket()).engine, 'b');
  const document = await CALCS.English.openBytes(await buffer(writeTable(rows, 'xlsx')), 'xlsx');
  const cells = (await document.read()).flat();
  for (const cell of ['=1+1', '007', '+49 30 123', '1.10', '12345678901234567890', '12/03', '-5', '@home'])
    assert.ok(cells.includes(cell), `${cell} is missing from ${cells.join()}`);
  assert.match(String(await document.saveAs('csv')), /2026-03-02,1249\.5,TRUE/);
});

test('a decimal comma that is typed among decimal points is a question', TIMEOUT, async (t) => {
  const { window, program, records } = await setUp(t);
  const document = await CALCS.German.openBytes(await window.export('csv'), 'csv');
  await document.type({ E2: '1,125' });
  const file = await document.saveAs('csv');
  assert.partialDeepStrictEqual(codesOf(await program.preview(file)), ['AMBIGUOUS_NUMBER']);
  assert.partialDeepStrictEqual(await window.import(file), { written: 0, ambiguous: [{ column: 'Rate', count: 1 }] });
  await window.import(file, { columns: [{ name: 'Rate', editedNumbers: 'comma' }] });
  assert.deepEqual(await records(), { ...CUSTOMERS, a: { ...CUSTOMERS.a, rate: 1.125 } });
});

test('a text that Calc has turned into a date is a question', TIMEOUT, async (t) => {
  const { window, program, records } = await setUp(t);
  const document = await CALCS.English.openBytes(await window.export('csv'), 'csv', { detectsSpecialNumbers: true });
  const file = await document.saveAs('csv');
  assert.match(String(file), /,03\/04\/\d\d,/);
  assert.partialDeepStrictEqual(codesOf(await program.preview(file)), ['AMBIGUOUS_TEXT']);
  assert.partialDeepStrictEqual(await window.import(file), { ambiguous: [{ column: 'Pipe', count: 1 }] });
  assert.deepEqual(await records(), CUSTOMERS);
});
