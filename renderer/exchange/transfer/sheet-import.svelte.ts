/**
 * Imports a spreadsheet into a folder, after a dry run that previews its columns. Each run sends the file again,
 * because the file is small and the user may pause for long between runs.
 */
import { toBase64 } from '../../client/base64.ts';
import type {
  Api,
  Job,
  Params,
  SheetColumnChoice,
  SheetColumnPreview,
  SheetReport,
} from '../../../main/contract/index.ts';
import type {
  CellConflict,
  ConflictChoice,
  SheetCell,
  PreviewedCell,
} from '../../../main/contract/exchange/sheet-report.ts';
import { charsetChoices, type CharsetChoice } from '../../client/charsets.ts';
import { errorText } from '../../client/error-text.ts';
import { transferErrorOf, type TransferError } from '../../client/transfer-text.ts';
import { CallError, displayMessageOf } from '../../client/client.ts';
import type { FollowJob } from '../../client/follow-job.ts';
import { validateName } from '../../client/key-name.ts';
import { STORED_KINDS } from '../../../main/shared/fields/column-types.ts';
import { splitFingerprints } from '../../../main/shared/fingerprints.ts';
import { t } from './messages.ts';
import { bucketOfTyped, folderName } from '../../client/folder-names.ts';
import { hasExpiry } from './has-expiry.ts';

export type SheetStage = 'preview' | 'importing' | 'done' | 'stopped' | 'failed';

type SheetApi = Pick<Api, 'openSheetImport' | 'uploadSheet' | 'stopJob' | 'findFolder' | 'claimFolder' | 'localExpiry'>;
type Source = Pick<Params<'openSheetImport'>, 'sheet' | 'headerRow' | 'headings'>;
type ColumnAnswers = Pick<SheetColumnChoice, 'decimalMark' | 'currency' | 'editedNumbers' | 'editedTexts'>;
type Answers = Pick<
  Params<'openSheetImport'>,
  'asNew' | 'overwrites' | 'onConflict' | 'exceptCells' | 'tickedCells' | 'respelled' | 'totalRow' | 'quotedRows'
>;

const PIECE_BYTES = 512 * 1024;
/** The largest file that the member accepts. */
const TEXT_BYTES_MAX = 32 * 1024 * 1024;

/** The preview shows these warnings as questions. */
const QUESTION_CODES: ReadonlySet<string> = new Set(['TOTAL_ROW', 'QUOTED_ROW']);
/** The failures of rows that may mean several records. */
const AMBIGUOUS_ROW_PHRASES: ReadonlySet<unknown> = new Set(['titleAmbiguous', 'ambiguousName']);

/** The prefix of a column's option that makes it a link. The name of the linked folder follows. */
export const LINK_OPTION = 'link:';

export class SheetImport {
  readonly #api: SheetApi;
  readonly #follow: FollowJob;
  /** The id of the latest run's job, until it ends. */
  #jobId: string | undefined;
  #file = $state.raw<File | null>(null);
  #run = 0;
  /** The folder name that was derived from the file name. */
  #folderOfFile = '';
  /** The folder that the dialog was opened for, which may have no keys yet. */
  readonly #opened: { readonly bucket: string; readonly name: string };
  /** The bucket of the latest run. */
  bucket = $state('');
  /** The bucket whose columns a preview has shown. */
  #previewed = '';
  /** The folder name of the latest run. */
  #sentFolder = '';

  stage = $state<SheetStage>('preview');
  /** True until the member has the file of the latest run. */
  isUploading = $state(false);
  name = $state('');
  folder = $state('');
  /** The key column. If empty, each row's first cell is its key. */
  key = $state('');
  /** The user's answers to the preview's questions. */
  answers = $state.raw<Answers>({});
  /** The preview's `fingerprints` when the user answered. */
  #answered = $state('');
  readonly #answeredSet = $derived(splitFingerprints(this.#answered));
  /** The sheets of the workbook that have a value; empty for a text file. */
  sheets = $state.raw<readonly string[]>([]);
  /** The sheet that was read. */
  sheet = $state('');
  /** The heading row that was used, or 0 for none. */
  headerRow = $state(0);
  readonly hasHeadings = $derived(this.headerRow > 0);
  /** The sheet and headings that the user chose. The member detects whatever is unset. */
  #source: Source = {};
  /** The separator that was used. Empty if the file has none, such as a workbook. */
  separator = $state('');
  #isSeparatorChosen = false;
  /** By column: the name of a kind, `day-first` or `month-first` for a date, or a `LINK_OPTION`. */
  choices = $state.raw<ReadonlyMap<string, string>>(new Map());
  /** The user's answers to the questions about single columns. */
  columnAnswers = $state.raw<ReadonlyMap<string, ColumnAnswers>>(new Map());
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
  /** The latest preview's report. It stays during the next run, so that a question keeps its place and the focus. */
  preview = $state.raw<SheetReport | null>(null);
  trouble = $state.raw<TransferError | null>(null);

  readonly isChecking = $derived(this.stage === 'preview' && this.report === null && this.trouble === null);
  /**
   * The warnings about single rows. The preview shows the others at their columns or as questions. The result repeats
   * those about dropped units and zeros, which the table does not reveal.
   */
  readonly rowWarnings = $derived.by(() => {
    const { warnings = [], warned = 0 } = (this.stage === 'preview' ? this.preview : this.report) ?? {};
    const first = warnings.filter(({ column, code }) =>
      column === undefined ? !QUESTION_CODES.has(code) : code === 'READ_AS_NUMBER' && this.stage !== 'preview',
    );
    return { first, count: warned - warnings.length + first.length };
  });
  /** Some rows fail unless they are added as new rows. */
  readonly hasAmbiguousRows = $derived(
    this.preview?.failures.some(({ phrase }) => AMBIGUOUS_ROW_PHRASES.has(phrase?.id)) === true,
  );
  /** Some conflicts have appeared or changed since the user answered. */
  readonly hasNewConflicts = $derived(
    [...splitFingerprints(this.preview?.fingerprints ?? '')].some((one) => !this.#answeredSet.has(one)),
  );
  /** The import waits until the user has decided the cells that are ambiguous or conflict with the table. */
  readonly hasOpenQuestions = $derived.by(() => {
    const { respelled, ambiguous = [] } = this.preview ?? {};
    if (this.hasNewConflicts || (respelled !== undefined && this.answers.respelled === undefined)) return true;
    if (this.preview?.warnings.some(({ code }) => code === 'AMBIGUOUS_CURRENCY') === true) return true;
    return ambiguous.some(
      ({ column, kind }) =>
        this.columnAnswers.get(column)?.[kind === 'number' ? 'editedNumbers' : 'editedTexts'] === undefined,
    );
  });
  readonly folderError = $derived(validateName('bucket', this.folder));

  constructor(api: SheetApi, follow: FollowJob, bucket: string) {
    this.#api = api;
    this.#follow = follow;
    this.folder = folderName(bucket);
    this.#opened = { bucket, name: folderName(bucket) };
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
    this.#supersede();
    this.key = this.charset = this.separator = '';
    this.report = this.preview = null;
    this.choices = new Map();
    this.columnAnswers = new Map();
    this.columns = [];
    this.rows = 0;
    this.charsets = [];
    this.answers = {};
    this.#answered = '';
    this.#isSeparatorChosen = false;
    this.#source = {};
    this.sheets = [];
    const start = new Uint8Array(await file.slice(0, TEXT_BYTES_MAX).arrayBuffer());
    const choices = charsetChoices(start, start.length < file.size);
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

  async answerForColumn(column: string, answers: ColumnAnswers): Promise<void> {
    this.columnAnswers = new Map(this.columnAnswers).set(column, { ...this.columnAnswers.get(column), ...answers });
    await this.checkAgain();
  }

  async chooseCharset(charset: string): Promise<void> {
    this.charset = charset;
    await this.#chooseSource(this.#source);
  }

  async answer(answers: Answers): Promise<void> {
    this.answers = { ...this.answers, ...answers };
    await this.checkAgain();
  }

  /** Decides the conflicts of the current preview, and no others. */
  async answerConflicts(onConflict: ConflictChoice, exceptCells: readonly SheetCell[] = []): Promise<void> {
    this.#answered = this.preview?.fingerprints ?? '';
    await this.answer({ onConflict, exceptCells });
  }

  isAnswered({ fingerprint = '' }: CellConflict): boolean {
    return this.#answeredSet.has(fingerprint);
  }

  async tick(cell: CellConflict, isTicked: boolean): Promise<void> {
    const others = this.answers.tickedCells?.filter((one) => !isSameShown(one, cell)) ?? [];
    await this.answer({ tickedCells: isTicked ? [...others, toPreviewedCell(cell)] : others });
  }

  isTicked(cell: CellConflict): boolean {
    return this.answers.tickedCells?.some((one) => isSameShown(one, cell)) === true;
  }

  async chooseSeparator(separator: string): Promise<void> {
    this.separator = separator;
    this.#isSeparatorChosen = true;
    await this.#chooseSource(this.#source);
  }

  async chooseSheet(sheet: string): Promise<void> {
    this.sheet = sheet;
    this.answers = {};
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

  /** Changing how the file is read changes its columns, so this also resets the choices of columns and cells. */
  async #chooseSource(source: Source): Promise<void> {
    this.#source = source;
    this.answers = { ...this.answers, exceptCells: [], tickedCells: [] };
    this.#answered = '';
    this.key = '';
    this.choices = new Map();
    this.columnAnswers = new Map();
    await this.checkAgain();
  }

  /** Returns `null` unless the import ran to completion. */
  async importNow(): Promise<{ readonly folder: string; readonly job: Job } | null> {
    const isPreviewed = this.report !== null && this.folder === this.#sentFolder;
    if (!(await (isPreviewed ? this.#isPreviewCurrent() : this.#onlyAdds())) || this.hasOpenQuestions) return null;
    const job = await this.#send('importing');
    return job && { folder: this.bucket, job };
  }

  /** Repeats a preview that involves existing values, since teammates may have changed them. That can reset a tick. */
  async #isPreviewCurrent(): Promise<boolean> {
    if (this.report?.changed === 0 && this.report.conflicts === undefined) return true;
    const ticks = this.answers.tickedCells?.length;
    return (await this.#send('preview')) !== null && this.answers.tickedCells?.length === ticks;
  }

  #showPreview(report: SheetReport | null): void {
    this.preview = report;
    if (report === null || this.answers.tickedCells === undefined) return;
    const tickedCells = report.keptCells?.filter((cell) => this.isTicked(cell)).map(toPreviewedCell) ?? [];
    this.answers = { ...this.answers, tickedCells };
  }

  /** Runs a preview. Returns false if the user must read it, because rows are ambiguous, or would change or expire. */
  async #onlyAdds(): Promise<boolean> {
    if ((await this.#send('preview')) === null || this.report?.changed !== 0 || this.hasAmbiguousRows) return false;
    const run = this.#run;
    return !(await hasExpiry(this.#api, this.bucket)) && run === this.#run;
  }

  /** Stops the run. Records that were already written remain, and can be undone. */
  stop(): void {
    this.#supersede();
    if (this.stage === 'importing') this.stage = 'stopped';
  }

  #supersede(): number {
    if (this.#jobId !== undefined) this.#api.stopJob({ id: this.#jobId }).catch(() => undefined);
    this.#jobId = undefined;
    return (this.#run += 1);
  }

  /** Returns the job if it ran to completion. */
  async #send(stage: 'preview' | 'importing'): Promise<Job | null> {
    const file = this.#file;
    if (file === null) return null;
    const run = this.#supersede();
    this.#sentFolder = this.folder;
    this.stage = stage;
    this.isUploading = true;
    this.done = 0;
    this.report = null;
    this.trouble = null;
    try {
      const started = await this.#upload(file, run, stage === 'preview');
      if (run === this.#run) this.isUploading = false;
      const job = started && (await this.#follow(started, (changed) => run === this.#run && this.#show(changed)));
      if (run !== this.#run || job?.kind !== 'sheet-import') return null;
      this.#show(job);
      // A finished preview is stopped later, which frees its file.
      if (stage === 'importing') this.#jobId = undefined;
      if (job.error !== undefined) throw new CallError(job.error.code, errorText(job.error));
      this.report = job.details.report ?? null;
      if (stage === 'importing') this.stage = job.state === 'done' ? 'done' : 'stopped';
      else this.#showPreview(this.report);
      return job.state === 'done' || job.state === 'preview' ? job : null;
    } catch (error) {
      if (run !== this.#run) return null;
      this.trouble = troubleOf(error);
      this.preview = null;
      // Another encoding may make the file readable, so the preview stays with its picker.
      if (stage === 'importing' || this.columns.length + this.charsets.length === 0) this.stage = 'failed';
      return null;
    }
  }

  /** Returns `null` if the run was stopped or superseded. */
  async #upload(file: File, run: number, dryRun: boolean): Promise<Job | null> {
    const ask = dryRun ? this.#api.findFolder : this.#api.claimFolder;
    const bucket = this.folder === this.#opened.name ? this.#opened.bucket : await bucketOfTyped(this.folder, ask);
    const needsPreview = !dryRun && bucket !== this.#previewed && (await hasExpiry(this.#api, bucket));
    if (run !== this.#run) return null;
    if (needsPreview) return this.checkAgain().then(() => null);
    this.bucket = bucket;
    const columns = [...new Set([...this.choices.keys(), ...this.columnAnswers.keys()])].map((name) => ({
      ...choiceOf(name, this.choices.get(name) ?? ''),
      ...this.columnAnswers.get(name),
    }));
    // Pins the heading row that the user saw when choosing the key column.
    const key = this.key === '' ? {} : { key: this.key, headerRow: this.headerRow };
    const contentType = this.charset === '' ? file.type : `text/csv; charset=${this.charset}`;
    const { id } = await this.#api.openSheetImport({
      name: file.name,
      bucket,
      dryRun,
      columns,
      // Until the user has answered, the preview counts only the values without a conflict.
      ...(dryRun && { onConflict: 'keep', respelled: true }),
      ...this.answers,
      ...(!dryRun && { answered: this.#answered }),
      ...(this.#isSeparatorChosen && { separator: this.separator }),
      ...this.#source,
      ...key,
      ...(contentType !== '' && { contentType }),
    });
    for (let sent = 0; run === this.#run; sent += PIECE_BYTES) {
      this.#jobId = id;
      const bytes = toBase64(new Uint8Array(await file.slice(sent, sent + PIECE_BYTES).arrayBuffer()));
      const isLast = sent + PIECE_BYTES >= file.size;
      const job = await this.#api.uploadSheet({ id, bytes, isLast });
      if (isLast && run === this.#run) return job;
    }
    await this.#api.stopJob({ id });
    return null;
  }

  #show(job: Job): void {
    if (job.kind !== 'sheet-import' || (job.total + job.done === 0 && job.details.preview === undefined)) return;
    this.#previewed = this.bucket;
    this.rows = job.total;
    this.done = job.done;
    if (job.details.preview === undefined) return;
    const { columns, sheet = '', sheets = [], headerRow, separator = '' } = job.details.preview;
    if (!this.#isSeparatorChosen) this.separator = separator;
    this.columns = columns;
    this.sheet = sheet;
    this.sheets = sheets;
    this.headerRow = headerRow;
  }
}

function toPreviewedCell({ row, column, fingerprint = '' }: CellConflict): PreviewedCell {
  return { row, column, fingerprint };
}

function isSameShown(shown: PreviewedCell, { row, column, fingerprint }: CellConflict): boolean {
  return shown.row === row && shown.column === column && shown.fingerprint === fingerprint;
}

/** Derives a folder name: "Inventory 2026.xlsx" becomes "Inventory 2026". */
function folderOf(fileName: string): string {
  return fileName
    .replace(/\.[^.]*$/, '')
    .replaceAll('/', ' ')
    .trim();
}

function choiceOf(name: string, option: string): SheetColumnChoice {
  if (option === 'day-first' || option === 'month-first') return { name, kind: 'date', dayOrder: option };
  if (option.startsWith(LINK_OPTION)) return { name, kind: 'link', folder: option.slice(LINK_OPTION.length) };
  const kind = STORED_KINDS.find((one) => one === option);
  return kind === undefined ? { name } : { name, kind };
}

function troubleOf(error: unknown): TransferError {
  const known = error instanceof CallError ? transferErrorOf(error.code) : null;
  return known ?? { title: t('unusable'), text: displayMessageOf(error) };
}
