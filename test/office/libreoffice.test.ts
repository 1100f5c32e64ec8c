/** `npm run test:office`: opens exported tables in a real LibreOffice and checks the files it saves from them. */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { exportTable, writeTable } from '../../main/exchange/sheets/index.ts';
import { removeDir, temporaryDir } from '../cluster/harness/member-harness.ts';
import { PATIENCE_MS, TIMEOUT } from '../patience.ts';
import { provideLibreOffice } from '../provide/libreoffice.ts';
import { changesAfterEdits, changesBy, officeBucket } from '../unit/main/exchange/sheets/office-records.ts';

/** LibreOffice CSV filter options: comma, double quote, UTF-8, start at line 1, English, and the dialog's defaults. */
const CSV = '44,34,76,1,,1033,false,false';

let dir = '';
let program = '';

before(async () => {
  program = provideLibreOffice();
  dir = await temporaryDir();
  const { rows } = await exportTable(officeBucket().engine, 'b', { base: true });
  await writeFile(join(dir, 'text.csv'), writeTable(rows, 'csv'));
  await writeFile(join(dir, 'workbook.xlsx'), writeTable(rows, 'xlsx'));
}, TIMEOUT);
after(() => removeDir(dir));

async function savedAs(format: 'csv' | 'xlsx', name: string): Promise<Buffer> {
  const out = join(dir, 'saved');
  await mkdir(out, { recursive: true });
  const target = format === 'csv' ? `csv:Text - txt - csv (StarCalc):${CSV}` : format;
  const reading = name.endsWith('.csv') ? [`--infilter=Text - txt - csv (StarCalc):${CSV}`] : [];
  const profile = `-env:UserInstallation=${pathToFileURL(join(dir, 'profile')).href}`;
  await promisify(execFile)(
    program,
    ['--headless', '--norestore', profile, ...reading, '--convert-to', target, '--outdir', out, join(dir, name)],
    { timeout: PATIENCE_MS },
  );
  return readFile(join(out, name.replace(/\.\w+$/, `.${format}`)));
}

test('LibreOffice shows every text, number and date unchanged', TIMEOUT, async () => {
  const text = String(await savedAs('csv', 'workbook.xlsx'));
  const cells = text.split(/[,\r\n]/);
  for (const cell of ['=1+1', '007', '+49 30 123', '1.10', '12345678901234567890', '12/03', '-5', '@home'])
    assert.ok(cells.includes(cell), `${cell} in ${text}`);
  assert.match(text, /2026-03-02,1249\.5,TRUE/);
});

for (const name of ['text.csv', 'workbook.xlsx']) {
  for (const format of ['csv', 'xlsx'] as const) {
    test(`reimporting ${name} after LibreOffice saves it as ${format} changes nothing`, TIMEOUT, async () => {
      const file = await savedAs(format, name);
      const { RINGLEAF_OFFICE_FILES: kept } = process.env;
      if (kept !== undefined) await writeFile(join(kept, `libreoffice-${name.replace(/\W/g, '-')}.${format}`), file);
      assert.deepEqual(await changesBy(file), []);
      assert.deepEqual(await changesAfterEdits(file), []);
    });
  }
}
