/** Runs a headless LibreOffice Calc with a profile of its own, and drives it through `calc.py`. */
import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { provideLibreOffice } from '../../provide/libreoffice.ts';
import { removeDir, temporaryDir } from './member-harness.ts';

/** The choices of Calc's dialog for text files. */
interface CsvOptions {
  readonly separator?: string;
  readonly detectsSpecialNumbers?: boolean;
}

type Format = 'csv' | 'xlsx' | 'ods' | 'docx' | 'txt';
type Send = <T = void>(method: string, ...args: readonly unknown[]) => Promise<T>;

export interface Calc {
  open(path: string, options?: CsvOptions): Promise<CalcDocument>;
  openBytes(bytes: Uint8Array, format: Format, options?: CsvOptions): Promise<CalcDocument>;
  stop(): Promise<void>;
}

/** One sheet of an open file, at first the first. A text document opens in Writer, and has no sheet. */
export interface CalcDocument {
  select(sheet: string): Promise<void>;
  /** The new row gets this one-based number. */
  insertRow(number: number): Promise<void>;
  /** Replaces the only match of a regular expression in a text document. */
  replace(pattern: string, text: string): Promise<void>;
  /** The paragraphs, or the rows of all sheets with `|` between their values and formulas. */
  contents(): Promise<string[]>;
  /** The formatted text of each cell. */
  read(): Promise<string[][]>;
  /** `filter` is a range such as `A1:C5`, or empty. */
  describe(): Promise<{ name: string; isHeadingBold: boolean; filter: string }>;
  /** Enters text by cell, such as `B2`. Calc reads it by its locale and the cell's format. */
  type(inputs: Readonly<Record<string, string>>): Promise<void>;
  /** Sorts a range below its heading row. `column` counts from 0 within the range. */
  sort(range: string, column: number): Promise<void>;
  save(): Promise<void>;
  /** Saves, and confirms Calc's warning if the file has changed on disk. */
  saveAnyway(): Promise<void>;
  saveAs(format: Format, options?: CsvOptions): Promise<Buffer>;
  /** Saves a picture of the sheet as `PATH.png`, and returns the text in it. */
  render(path: string): Promise<string>;
  close(): Promise<void>;
}

const FILTERS = {
  csv: 'Text - txt - csv (StarCalc)',
  xlsx: 'Calc MS Excel 2007 XML',
  ods: 'calc8',
  docx: 'MS Word 2007 XML',
  txt: 'Text',
};
const run = promisify(execFile);

export async function startCalc(locale: 'en-US' | 'de-DE'): Promise<Calc> {
  const { soffice, python } = provideLibreOffice();
  const dir = await temporaryDir();
  await mkdir(join(dir, 'user'));
  await writeFile(
    join(dir, 'user', 'registrymodifications.xcu'),
    `<oor:items xmlns:oor="http://openoffice.org/2001/registry"><item oor:path="/org.openoffice.Setup/L10N">
      <prop oor:name="ooSetupSystemLocale"><value>${locale}</value></prop>
    </item></oor:items>`,
  );
  const pipe = `ringleaf-${randomUUID()}`;
  const profile = `-env:UserInstallation=${pathToFileURL(dir).href}`;
  const office = spawn(soffice, ['--headless', '--norestore', profile, `--accept=pipe,name=${pipe};urp;`], {
    detached: true,
    stdio: 'ignore',
    env: { ...process.env, TMPDIR: dir },
  });
  const exited = once(office, 'exit');
  const driver = spawn(python, [join(import.meta.dirname, 'calc.py'), pipe], { stdio: ['pipe', 'pipe', 'inherit'] });
  const replies = createInterface(driver.stdout)[Symbol.asyncIterator]();
  const newPath = (extension: string): string => join(dir, `${randomUUID()}.${extension}`);

  const open: Calc['open'] = async (path, options) => {
    const send: Send = async (method, ...args) => {
      driver.stdin.write(`${JSON.stringify([method, path, ...args])}\n`);
      const { result, error } = JSON.parse((await replies.next()).value ?? assert.fail('calc.py has exited'));
      assert.ifError(error);
      return result;
    };
    await send('open', path, path.endsWith('.csv') ? filterOf('csv', options) : {});
    return documentOf(send, newPath);
  };
  return {
    open,
    async openBytes(bytes, format, options) {
      const path = newPath(format);
      await writeFile(path, bytes);
      return open(path, options);
    },
    async stop() {
      driver.kill();
      // `soffice` is a script that starts further processes.
      if (office.pid !== undefined && office.exitCode === null) process.kill(-office.pid, 'SIGKILL');
      await exited;
      await removeDir(dir);
    },
  };
}

function documentOf(send: Send, newPath: (extension: string) => string): CalcDocument {
  return {
    select: (sheet) => send('select', sheet),
    insertRow: (number) => send('insert_row', number),
    replace: (pattern, text) => send('replace', pattern, text),
    contents: () => send('contents'),
    read: () => send('read'),
    describe: () => send('describe'),
    type: (inputs) => send('type', inputs),
    sort: (range, column) => send('sort', range, column),
    save: () => send('save'),
    saveAnyway: () => send('save_anyway'),
    close: () => send('close'),
    async saveAs(format, options) {
      const path = newPath(format);
      await send('save_as', path, filterOf(format, options));
      return readFile(path);
    },
    async render(path) {
      const { pdftoppm, pdftotext } = provideLibreOffice();
      const pdf = newPath('pdf');
      await send('print', pdf);
      await mkdir(dirname(path), { recursive: true });
      await run(pdftoppm, ['-png', '-singlefile', '-r', '80', pdf, path]);
      return (await run(pdftotext, ['-raw', pdf, '-'])).stdout;
    },
  };
}

function filterOf(format: Format, { separator = ',', detectsSpecialNumbers = false }: CsvOptions = {}): object {
  // Double quotes, UTF-8, from line 1, the profile's locale, and quoted cells are not forced to be text.
  const FilterOptions = `${separator.charCodeAt(0)},34,76,1,,0,false,${detectsSpecialNumbers}`;
  return { FilterName: FILTERS[format], ...(format === 'csv' && { FilterOptions }) };
}
