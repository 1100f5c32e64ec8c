/**
 * A spreadsheet on its way into a folder: looked through first, so that one sees what each column was
 * taken for, then imported. The file goes to the engine anew each time: it is small, and people think long.
 */
import { toBase64 } from '../../client/base64.ts';
import type {
  Api,
  Params,
  RestoredKey,
  SheetColumnChoice,
  SheetColumnSeen,
  SheetPart,
  SheetReport,
} from '../../../main/contract/index.ts';
import { charsetChoices, type CharsetChoice } from '../../client/charsets.ts';
import { codeTrouble, type Trouble } from '../../client/transfer-messages.ts';
import { CallError, messageOf } from '../../client/client.ts';
import { nameFault } from '../../client/key-name.ts';
import { t } from './messages.ts';

export type SheetStage = 'choose' | 'preview' | 'importing' | 'done' | 'stopped' | 'failed';

type SheetApi = Pick<Api, 'startSheet' | 'feedSheet' | 'stopSheet'>;
type Source = Pick<Params<'startSheet'>, 'sheet' | 'headerRow' | 'headings'>;

const PIECE_BYTES = 512 * 1024;
/** What a member takes. */
const TEXT_BYTES_MAX = 32 * 1024 * 1024;

/** What one import wrote, also one that was stopped or broke off. */
export interface SheetWritten {
  readonly folder: string;
  /** Of the file. */
  readonly name: string;
  /** What takes it back. */
  readonly records: readonly RestoredKey[];
  readonly isWhole: boolean;
}

export class SheetImport {
  readonly #api: SheetApi;
  #file = $state.raw<File | null>(null);
  #run = 0;
  /** The folder that is called like the file, unless a person has named one. */
  #folderOfFile = '';

  stage = $state<SheetStage>('choose');
  name = $state('');
  folder = $state('');
  /** The column that names the records; empty: what stands first in each row. */
  key = $state('');
  /** The file's values are written also where somebody changed them after it was saved. */
  overwrites = $state(false);
  /** The sheets of the workbook that have a value; empty for a text file. */
  sheets = $state.raw<readonly string[]>([]);
  /** The sheet that was read. */
  sheet = $state('');
  /** The heading row that was used, or 0 for none. */
  headerRow = $state(0);
  readonly hasHeadings = $derived(this.headerRow > 0);
  /** The user's choices; the member detects the rest. */
  #source: Source = {};
  /** A row called `7` is about the record `007`. */
  respelled = $state(true);
  /** By column: the name of a kind, or `day-first` or `month-first` for a date. */
  choices = $state.raw<ReadonlyMap<string, string>>(new Map());
  /** In which encoding a text may have been saved; empty where the file itself says it. */
  charsets = $state.raw<readonly CharsetChoice[]>([]);
  /** The one that a person named. */
  charset = $state('');
  columns = $state.raw<readonly SheetColumnSeen[]>([]);
  rows = $state(0);
  /** Rows that are looked through, or imported. */
  done = $state(0);
  /** The report of the last run, once it is over. */
  report = $state.raw<SheetReport | null>(null);
  trouble = $state.raw<Trouble | null>(null);

  readonly isChecking = $derived(this.stage === 'preview' && this.report === null && this.trouble === null);
  readonly folderFault = $derived(nameFault('bucket', this.folder));

  constructor(api: SheetApi, folder: string) {
    this.#api = api;
    this.folder = folder;
  }

  /** What is looked at; `null` before one is chosen. */
  get file(): File | null {
    return this.#file;
  }

  async check(file: File): Promise<void> {
    this.#file = file;
    this.name = file.name;
    // Rows of another file would go into the records of the first one.
    if (this.folder === '' || this.folder === this.#folderOfFile)
      this.folder = this.#folderOfFile = folderOf(file.name);
    [this.key, this.choices, this.columns, this.rows, this.charset, this.charsets, this.overwrites, this.respelled] = [
      '',
      new Map(),
      [],
      0,
      '',
      [],
      false,
      true,
    ];
    this.#source = {};
    this.sheets = [];
    const choices = charsetChoices(new Uint8Array(await file.slice(0, TEXT_BYTES_MAX).arrayBuffer()));
    if (this.#file !== file) return;
    this.charsets = choices;
    await this.checkAgain();
  }

  /** After a choice: what it leads to is looked up at once. */
  async checkAgain(): Promise<void> {
    if (this.folderFault === null) await this.#send('preview');
  }

  async choose(column: string, option: string): Promise<void> {
    this.choices = new Map([...this.choices, [column, option]]);
    await this.checkAgain();
  }

  async chooseCharset(charset: string): Promise<void> {
    [this.charset, this.key, this.choices] = [charset, '', new Map()];
    await this.checkAgain();
  }

  async overwrite(isOn: boolean): Promise<void> {
    this.overwrites = isOn;
    await this.checkAgain();
  }

  async chooseSheet(sheet: string): Promise<void> {
    this.sheet = sheet;
    await this.#chooseSource({ sheet });
  }

  async chooseHeaderRow(headerRow: number): Promise<void> {
    this.headerRow = headerRow;
    await this.#chooseSource({ ...(this.sheet !== '' && { sheet: this.sheet }), headerRow });
  }

  async setHeadings(headings: boolean): Promise<void> {
    this.headerRow = Number(headings);
    await this.#chooseSource({ ...(this.sheet !== '' && { sheet: this.sheet }), headings });
  }

  /** The columns change with the source, so choices about them are reset. */
  async #chooseSource(source: Source): Promise<void> {
    this.#source = source;
    this.key = '';
    this.choices = new Map();
    await this.checkAgain();
  }

  async findRespelled(isOn: boolean): Promise<void> {
    this.respelled = isOn;
    await this.checkAgain();
  }

  async importNow(): Promise<SheetWritten> {
    // Another file may be looked at before this one has stopped.
    const { name } = this;
    // macOS gives the names of files in another spelling than members keep.
    const folder = this.folder.normalize('NFC');
    const records: RestoredKey[] = [];
    const isWhole = await this.#send('importing', records);
    return { folder, name, records, isWhole };
  }

  /** Stops the writing. Records that were written stay so. */
  stop(): void {
    this.#run += 1;
    if (this.stage === 'importing') this.stage = 'stopped';
  }

  /** @param written Takes what is written. @returns true when an import came to its end. */
  async #send(stage: 'preview' | 'importing', written: RestoredKey[] = []): Promise<boolean> {
    const file = this.#file;
    if (file === null) return false;
    const run = ++this.#run;
    [this.stage, this.done, this.report, this.trouble] = [stage, 0, null, null];
    try {
      const part = await this.#feed(file, run, stage === 'preview', written);
      if (run !== this.#run || part === null) return false;
      this.report = part.report ?? null;
      if (stage === 'importing') this.stage = 'done';
      return stage === 'importing';
    } catch (error) {
      if (run !== this.#run) return false;
      this.trouble = troubleOf(error);
      if (stage === 'importing' || this.columns.length === 0) this.stage = 'failed';
      return false;
    }
  }

  /** `null`: another run has begun, or somebody stopped it. */
  async #feed(file: File, run: number, dryRun: boolean, written: RestoredKey[]): Promise<SheetPart | null> {
    const columns = [...this.choices].map(([name, option]) => choiceOf(name, option));
    // Whoever has chosen a column has seen whether headings name it.
    const key = this.key === '' ? {} : { key: this.key, headerRow: this.headerRow };
    const contentType = this.charset === '' ? file.type : `text/csv; charset=${this.charset}`;
    const { transferId } = await this.#api.startSheet({
      bucket: this.folder,
      dryRun,
      columns,
      overwrites: this.overwrites,
      respelled: this.respelled,
      ...this.#source,
      ...key,
      ...(contentType !== '' && { contentType }),
    });
    for (let sent = 0, isLast = false; ;) {
      if (run !== this.#run) {
        const rest = await this.#api.stopSheet({ transferId }).catch(() => undefined);
        written.push(...(rest?.written ?? []));
        return null;
      }
      let piece = {};
      if (!isLast) {
        const bytes = new Uint8Array(await file.slice(sent, sent + PIECE_BYTES).arrayBuffer());
        sent += bytes.length;
        isLast = sent >= file.size;
        piece = { bytes: toBase64(bytes), isLast };
      }
      const part = await this.#api.feedSheet({ transferId, ...piece });
      written.push(...(part.written ?? []));
      if (run === this.#run && part.columns.length > 0) this.#show(part);
      if (part.isDone) return part;
    }
  }

  #show({ columns, sheet = '', sheets = [], headerRow, rows, done }: SheetPart): void {
    this.columns = columns;
    this.sheet = sheet;
    this.sheets = sheets;
    this.headerRow = headerRow;
    this.rows = rows;
    this.done = done;
  }
}

/** "Inventory 2026.xlsx" goes into the folder "Inventory 2026". */
function folderOf(fileName: string): string {
  return fileName
    .replace(/\.[^.]*$/, '')
    .replaceAll('/', ' ')
    .trim();
}

function choiceOf(name: string, option: string): SheetColumnChoice {
  return option === 'day-first' || option === 'month-first'
    ? { name, kind: 'date', dayOrder: option }
    : { name, kind: option };
}

function troubleOf(error: unknown): Trouble {
  const known = error instanceof CallError ? codeTrouble(error.code) : null;
  return known ?? { title: t('unusable'), text: messageOf(error) };
}
