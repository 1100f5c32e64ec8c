/**
 * Imports a spreadsheet into a folder, after a dry run that previews its columns. Each run sends the file again,
 * because the file is small and the user may pause for long between runs.
 */
import { toBase64 } from '../../client/base64.ts';
import type {
  Api,
  Params,
  RestoredKey,
  SchemaChange,
  SheetColumnChoice,
  SheetColumnPreview,
  SheetPart,
  SheetReport,
} from '../../../main/contract/index.ts';
import { charsetChoices, type CharsetChoice } from '../../client/charsets.ts';
import { transferErrorOf, type TransferError } from '../../client/transfer-text.ts';
import { CallError, messageOf } from '../../client/client.ts';
import { validateName } from '../../client/key-name.ts';
import { DECLARED_KINDS } from '../../../main/shared/fields/column-types.ts';
import { t } from './messages.ts';

export type SheetStage = 'choose' | 'preview' | 'importing' | 'done' | 'stopped' | 'failed';

type SheetApi = Pick<Api, 'startSheet' | 'feedSheet' | 'stopSheet'>;
type Source = Pick<Params<'startSheet'>, 'sheet' | 'headerRow' | 'headings'>;

const PIECE_BYTES = 512 * 1024;
/** The largest file that the member accepts. */
const TEXT_BYTES_MAX = 32 * 1024 * 1024;

/** The writes of one import, which may have been stopped or have failed. */
export interface SheetWritten extends Readonly<Undo> {
  readonly folder: string;
  /** The file name. */
  readonly name: string;
  readonly isWhole: boolean;
}

interface Undo {
  readonly records: RestoredKey[];
  columns: readonly SchemaChange[];
}

/** The prefix of a column's option that makes it a link. The name of the linked folder follows. */
export const LINK_OPTION = 'link:';

export class SheetImport {
  readonly #api: SheetApi;
  #file = $state.raw<File | null>(null);
  #run = 0;
  /** The folder name that was derived from the file name. */
  #folderOfFile = '';

  stage = $state<SheetStage>('choose');
  name = $state('');
  folder = $state('');
  /** The key column. If empty, each row's first cell is its key. */
  key = $state('');
  /** Also overwrites values that changed after the file was saved. */
  overwrites = $state(false);
  /** The sheets of the workbook that have a value; empty for a text file. */
  sheets = $state.raw<readonly string[]>([]);
  /** The sheet that was read. */
  sheet = $state('');
  /** The heading row that was used, or 0 for none. */
  headerRow = $state(0);
  readonly hasHeadings = $derived(this.headerRow > 0);
  /** The sheet and headings that the user chose. The member detects whatever is unset. */
  #source: Source = {};
  /** Lets a row named `7` update the record `007`. */
  respelled = $state(true);
  /** By column: the name of a kind, `day-first` or `month-first` for a date, or a `LINK_OPTION`. */
  choices = $state.raw<ReadonlyMap<string, string>>(new Map());
  /** The possible charsets of a text file. Empty if the file's charset is certain. */
  charsets = $state.raw<readonly CharsetChoice[]>([]);
  /** The charset that the user chose. */
  charset = $state('');
  columns = $state.raw<readonly SheetColumnPreview[]>([]);
  rows = $state(0);
  /** The number of rows that the current run has processed. */
  done = $state(0);
  /** The report of the latest run, or `null` until it finishes. */
  report = $state.raw<SheetReport | null>(null);
  trouble = $state.raw<TransferError | null>(null);

  readonly isChecking = $derived(this.stage === 'preview' && this.report === null && this.trouble === null);
  readonly folderError = $derived(validateName('bucket', this.folder));

  constructor(api: SheetApi, folder: string) {
    this.#api = api;
    this.folder = folder;
  }

  /** `null` until a file is chosen. */
  get file(): File | null {
    return this.#file;
  }

  async check(file: File): Promise<void> {
    this.#file = file;
    this.name = file.name;
    // Update the folder name unless the user typed it, so that a second file is not imported into the first file's
    // folder.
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

  /** Repeats the dry run with the current choices. */
  async checkAgain(): Promise<void> {
    if (this.folderError === null) await this.#send('preview');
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

  /** Changing the sheet or heading row changes the columns, so this also resets the column choices. */
  async #chooseSource(source: Source): Promise<void> {
    this.#source = source;
    this.key = '';
    this.choices = new Map();
    await this.checkAgain();
  }

  async matchNormalized(isOn: boolean): Promise<void> {
    this.respelled = isOn;
    await this.checkAgain();
  }

  async importNow(): Promise<SheetWritten> {
    // The user may choose another file before this import ends.
    const { name } = this;
    // macOS reports file names in NFD, and members store names in NFC.
    const folder = this.folder.normalize('NFC');
    const undo: Undo = { records: [], columns: [] };
    const isWhole = await this.#send('importing', undo);
    return { folder, name, ...undo, isWhole };
  }

  /** Stops the run. Records that were already written remain. */
  stop(): void {
    this.#run += 1;
    if (this.stage === 'importing') this.stage = 'stopped';
  }

  /**
   * Returns whether an import ran to completion.
   * @param written Collects the undo information.
   */
  async #send(stage: 'preview' | 'importing', written: Undo = { records: [], columns: [] }): Promise<boolean> {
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

  /** Returns `null` if the run was stopped or superseded. */
  async #feed(file: File, run: number, dryRun: boolean, written: Undo): Promise<SheetPart | null> {
    const columns = [...this.choices].map(([name, option]) => choiceOf(name, option));
    // Pins the heading row that the user saw when choosing the key column.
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
        collect(written, rest ?? {});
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
      collect(written, part);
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

/** Derives a folder name: "Inventory 2026.xlsx" becomes "Inventory 2026". */
function folderOf(fileName: string): string {
  return fileName
    .replace(/\.[^.]*$/, '')
    .replaceAll('/', ' ')
    .trim();
}

function collect(undo: Undo, { written = [], undoColumns }: Pick<SheetPart, 'written' | 'undoColumns'>): void {
  undo.records.push(...written);
  undo.columns = undoColumns ?? undo.columns;
}

function choiceOf(name: string, option: string): SheetColumnChoice {
  if (option === 'day-first' || option === 'month-first') return { name, kind: 'date', dayOrder: option };
  if (option.startsWith(LINK_OPTION)) return { name, kind: 'link', folder: option.slice(LINK_OPTION.length) };
  const kind = DECLARED_KINDS.find((one) => one.name === option)?.name;
  return kind === undefined || kind === 'formula' ? { name } : { name, kind };
}

function troubleOf(error: unknown): TransferError {
  const known = error instanceof CallError ? transferErrorOf(error.code) : null;
  return known ?? { title: t('unusable'), text: messageOf(error) };
}
