/** The `export` and `import` commands, for backups and spreadsheets. */
import type { IncomingMessage } from 'node:http';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { standardInput } from '../../base/device/standard-input.ts';
import type { BackupDamage, FileImportReport, ImportReport, SheetReport } from '../../contract/index.ts';
import { REPORTED_ROWS_MAX } from '../../exchange/sheets/sheet.ts';
import { inAscii } from '../output/ascii-json.ts';
import { warnOfAbsent } from '../output/absent.ts';
import { explainRefusal, reportConflicts, USE_REACHABLE, wholeBody } from './export-gaps.ts';
import { isDailyBackup, restoreParams } from './backup-commands.ts';
import { requireBackupBucket } from './backup-of.ts';
import { CliError, failureCode, type ExitCode } from '../exit-codes.ts';
import { warnOfExpiry } from '../records/expiry-command.ts';
import { openInputFile, saveTo } from '../input/files.ts';
import { exportFolder, USE_TITLES, warnOfFormulaRisks } from './folder-export.ts';
import { withProgress, warnOfStaleLinks } from '../output/follow-job.ts';
import { holdsFiles, importFiles, printReport, refuseForeignJson, undoImportCommand } from './import-files.ts';
import { refuseOptions } from '../input/unsupported-options.ts';
import type { Invocation } from '../invocation.ts';
import { SHEET_OPTIONS } from '../options.ts';
import { at, type MemberRequest, orAdvice } from '../connection/member-client.ts';
import { warnOfNoBucket } from '../output/no-bucket.ts';
import { shellWord } from '../../base/formats/shell-word.ts';
import { show as printable, showName, formatTerminalTable, summaryTable, textOfLines } from '../output/table.ts';
import { decodeText } from '../../shared/decode-text.ts';
import { charsetOf } from '../../shared/type-essence.ts';

const HALF_IMPORTED =
  'the member stopped during the import, which is incomplete. Start the member and import the same file again; this creates no duplicates';
/** With `--bucket`, any file counts as a spreadsheet unless it looks like a backup. These names always do. */
const SHEET_NAME = /\.(?:csv|tsv|tab|xlsx?|xlsm|ods)$/i;
const BACKUP_NAME = /\.(?:jsonl|ndjson|json)$/i;
/** An empty workbook has about 3 KB. */
const EMPTY_TABLE_BYTES_MAX = 4_096;
/** The name of the key field in backup lines. */
const KEY_NAME = 'key';
const UNDO_LACKS = [
  ...SHEET_OPTIONS,
  'file',
  'bucket',
  'key',
  'prefix',
  'type',
  'titles',
  'code-page',
  'dry-run',
  'bring-back',
  'salvage',
] as const;

export async function exportAll(call: Invocation): Promise<ExitCode> {
  const format = call.option('format');
  for (const option of ['view', 'base', 'no-base', 'in-conflict'] as const)
    if (call.has(option) && ((format !== 'csv' && format !== 'xlsx') || call.has('from')))
      throw new CliError(1, `--${option} requires --format csv or xlsx; nothing was done`);
  if (call.option('from') !== undefined)
    return (await import('./stored-export.ts')).exportStored(call, call.option('from') ?? '');
  if (call.has('unsynced')) throw new CliError(1, '--unsynced requires --from; nothing was done');
  const bucket = call.either(call.words[0], call.option('bucket'));
  if (format === 'files') return exportFolder(call, bucket);
  const file = call.option('file') ?? '-';
  if (format === 'zip' && file === '-' && process.stdout.isTTY)
    throw new CliError(1, "can't write a zip to the terminal; use --file FILE");
  const answer = await call.client
    .stream(exportRequest(call, bucket, format))
    .catch((error: unknown) => explainRefusal(call, error));
  const body = await wholeBody(call, answer);
  const advice = !call.has('reachable') ? `. If devices are offline, ${USE_REACHABLE}` : '';
  const brokeOff = (error: unknown): never => {
    throw error instanceof CliError
      ? error
      : new CliError(
          4,
          `the export was interrupted and is incomplete${file === '-' ? '' : `, and ${file} is unchanged`}${advice}`,
        );
  };
  const isRewritten = process.platform === 'win32' && format === undefined;
  let bytes = 0;
  if (file === '-') {
    const counted = async function* (pieces: AsyncIterable<Uint8Array | string>): AsyncGenerator<Uint8Array | string> {
      for await (const piece of pieces) {
        bytes += piece.length;
        yield piece;
      }
    };
    await pipeline(isRewritten ? inAscii(body) : body, counted, process.stdout, { end: false }).catch(brokeOff);
  } else {
    bytes = await saveTo(file, body).catch(brokeOff);
    call.print({ file, bytes }, () => `exported to ${file}: ${bytes.toLocaleString('en')} bytes\n`);
  }
  await warnOfOther(call, bucket, file, bytes);
  warnOfContents(call, answer);
  return reportConflicts(call, answer);
}

/** @throws CliError if the options do not go together. */
function exportRequest(call: Invocation, bucket: string | undefined, format: string | undefined): MemberRequest {
  if (call.option('dir') !== undefined) throw new CliError(1, '--dir requires --format files');
  const titles = call.has('titles') && { titles: true };
  if (titles && format === undefined)
    throw new CliError(1, '--titles requires --format, because a backup always uses keys');
  if (format === undefined || format === 'zip')
    return { path: at('export'), query: { bucket, format, reachable: call.has('reachable'), ...titles } };
  if (bucket === undefined) throw new CliError(1, `a table export needs a bucket: export BUCKET --format ${format}`);
  return {
    path: at('buckets', bucket, 'export'),
    query: {
      format,
      view: call.option('view'),
      reachable: call.has('reachable'),
      ...titles,
      base: switchOf(call, 'base'),
    },
  };
}

/** The query parameter for `--NAME` and `--no-NAME`. @throws CliError if both are given. */
function switchOf(call: Invocation, name: 'base' | 'respelled'): string | undefined {
  const [isOn, isOff] = [call.has(name), call.has(`no-${name}`)];
  if (isOn && isOff) throw new CliError(1, `use either --${name} or --no-${name}; nothing was done`);
  return isOn || isOff ? String(isOn) : undefined;
}

/** Warns if the export is probably not what the user intended. */
async function warnOfOther(call: Invocation, bucket: string | undefined, file: string, bytes: number): Promise<void> {
  const format = call.option('format');
  if (bucket !== undefined && bytes <= (format === undefined ? 0 : EMPTY_TABLE_BYTES_MAX))
    await warnOfNoBucket(call, bucket);
  if (format === undefined && /\.zip$/i.test(file))
    call.warn(`${file} is a backup, not a zip. To export plain files, use --format zip`);
  if (format === undefined && SHEET_NAME.test(file))
    call.warn(
      `${file} is a backup, not a spreadsheet. To export a table, run "ringleaf export ${shellWord(bucket ?? 'BUCKET')} --format ${/\.xl\w*$/i.test(file) ? 'xlsx' : 'csv'}"`,
    );
}

/** Call this after the body is read, when the trailers are available. */
function warnOfContents(call: Invocation, answer: IncomingMessage): void {
  const leftOut = Number(answer.headers['x-left-out'] ?? 0);
  const withoutBase = Number(answer.headers['x-without-base'] ?? 0);
  if (answer.headers['x-stored-names'] === 'true') call.warn(USE_TITLES);
  if (leftOut) call.warn(`${leftOut} keys were skipped because they aren't records`);
  warnOfFormulaRisks(call, Number(answer.headers['x-formula-risks'] ?? answer.trailers['x-formula-risks'] ?? 0));
  if (withoutBase)
    call.warn(`${withoutBase} rows are too large for a base; importing edits to them needs --on-conflict`);
}

export async function importAll(call: Invocation): Promise<ExitCode> {
  const undone = call.option('undo');
  if (undone !== undefined) {
    refuseOptions(call, UNDO_LACKS, 'without --undo');
    return undoImportCommand(call, undone);
  }
  const file = call.either(call.option('file'), call.words[0]) ?? call.word(0, 'FILE (or -)');
  const bucket = call.option('bucket');
  if (bucket !== undefined) await warnOfExpiry(call, bucket);
  if (bucket === undefined && isDailyBackup(file)) {
    requireWholeBackup(call);
    refuseOptions(call, ['type'], 'to spreadsheets and exported backups');
    return showImport(call, call.api.restoreBackup(await restoreParams(call, file)));
  }
  refuseOptions(call, ['salvage'], 'to daily backups');
  if (file !== '-' && (await holdsFiles(file))) {
    refuseOptions(call, [...SHEET_OPTIONS.filter((one) => one !== 'on-conflict'), 'key', 'type'], 'to spreadsheets');
    if (bucket !== undefined) return importFiles(call, file, bucket);
    throw new CliError(1, `importing files needs a bucket: import ${shellWord(file)} --bucket BUCKET`);
  }
  await refuseForeignJson(file);
  if (SHEET_NAME.test(file) && bucket === undefined)
    throw new CliError(1, `importing a table needs a bucket: import ${file} --bucket BUCKET`);
  const body = file === '-' ? standardInput() : await openInputFile(file);
  if (bucket === undefined) return importBackup(call, body);
  const type = call.option('type');
  if (!BACKUP_NAME.test(file) && !(await beginsAsJson(body, type))) return importSheet(call, body, bucket);
  if (file === '-')
    return importBackup(
      call,
      Readable.from(requireBackupBucket(bucket, body, type, 'earlier lines may have been imported')),
    );
  for await (const piece of requireBackupBucket(bucket, body, type, 'nothing was written')) void piece;
  return importBackup(call, await openInputFile(file));
}

/** @throws CliError (exit 1) for an option that a backup does not take. Its lines name their own keys. */
function requireWholeBackup(call: Invocation): void {
  refuseOptions(call, ['titles', 'on-conflict'], 'to spreadsheets and files');
  refuseOptions(call, SHEET_OPTIONS, 'to spreadsheets');
  refuseOptions(call, ['code-page'], 'to archives');
  const hasKey = (call.option('key') ?? KEY_NAME) !== KEY_NAME;
  if (hasKey || call.option('prefix'))
    throw new CliError(
      1,
      `a backup names its own keys, so you can't use --${hasKey ? 'key' : 'prefix'}; nothing was written`,
    );
}

/** Detects a backup by its leading brace, without consuming the stream. */
async function beginsAsJson(body: Readable, contentType: string | undefined): Promise<boolean> {
  await new Promise((resolve) => {
    body.once('readable', resolve).once('end', resolve).once('error', resolve);
  });
  const first: unknown = body.read();
  if (!(first instanceof Uint8Array)) return false;
  body.unshift(first);
  return /^\s*\{/.test(decodeText(first, { declared: charsetOf(contentType), isPartial: true })?.value ?? '');
}

async function importBackup(call: Invocation, body: Readable): Promise<ExitCode> {
  try {
    requireWholeBackup(call);
  } catch (error) {
    body.destroy();
    throw error;
  }
  const query = { dryRun: call.dryRun, bringBack: call.has('bring-back'), fallback: call.has('fallback') };
  const headers = { 'content-type': call.option('type') };
  return showImport(call, call.client.json({ method: 'POST', path: at('import'), query, headers, body }));
}

async function showImport(call: Invocation, request: Promise<ImportReport>): Promise<ExitCode> {
  const report = await orAdvice(withProgress(call, 'backup-restore', request), call.dryRun, HALF_IMPORTED);
  if (!call.has('bucket')) for (const { message } of report.expiryWarnings ?? []) call.warn(printable(message));
  warnOfStaleLinks(call, report);
  if (report.quotasSkipped !== undefined)
    call.warn(`${report.quotasSkipped} file quotas were skipped, because only an admin can restore them`);
  if (report.reservedSkipped !== undefined) {
    const { lines, buckets } = report.reservedSkipped;
    const names = buckets.map((bucket) => showName(bucket)).join(', ');
    call.warn(
      `skipped ${lines} ${lines === 1 ? 'line' : 'lines'} with keys in buckets that Ringleaf reserves: ${names}`,
    );
  }
  call.print(report, ({ lines, written, present, superseded, broughtBack, settings, failures, changed, job }) => {
    const counts = summaryTable([
      ['lines', lines],
      [call.dryRun ? 'would be written' : 'written', written],
      ['there already', present],
      ['replaced since', superseded],
      ['settings', settings.written],
      ['failed', failures],
      ['of them changed', changed > 0 ? changed : undefined],
      [call.dryRun ? 'would be brought back' : 'brought back', broughtBack],
      ['job', job],
    ]);
    const failed = report.failed.map(({ line, error }) => `line ${line}: ${error.code} ${printable(error.message)}`);
    return counts + textOfLines(report.damage ? [...failed.slice(0, -1), ...damageLines(report.damage)] : failed);
  });
  // Scripts read the last line of stdout as the counts.
  if (report.records !== undefined && !call.has('json')) call.warn(changesOf(report.records));
  await warnOfAbsent(call, 'imported values may conflict with newer versions', report.away);
  return failureCode(report.failed.map(({ error }) => error.code));
}

function damageLines({ count, first, unverified }: BackupDamage): readonly string[] {
  const reasons = { contents: 'the backup lacks its contents', damaged: 'damaged in the backup' };
  return [
    ...first.map(({ bucket, key, reason }) => {
      const name = key === undefined ? `the settings of ${showName(bucket)}` : `${showName(bucket)}/${showName(key)}`;
      return `lost: ${name} (${reasons[reason]})`;
    }),
    ...(count > first.length ? [`lost: ${count - first.length} more`] : []),
    ...(unverified === true
      ? ['the backup is damaged and its lines cannot be checked: more may be lost, and a value may be altered']
      : []),
  ];
}

function changesOf({ count, first }: NonNullable<ImportReport['records']>): string {
  const names = first.map(({ bucket, key, becomes }) => `${showName(bucket)}/${showName(key)} (${becomes})`);
  return `would change ${names.join(', ')}${count > first.length ? ` and ${count - first.length} more` : ''}`;
}

async function importSheet(call: Invocation, body: Readable, bucket: string): Promise<ExitCode> {
  const query = {
    key: call.option('key'),
    sheet: call.option('sheet'),
    headerRow: call.option('header-row'),
    separator: call.option('separator'),
    totalRow: call.option('total-row'),
    quotedRows: call.option('quoted-rows'),
    onConflict: call.option('on-conflict'),
    editedNumbers: call.option('edited-numbers'),
    editedTexts: call.option('edited-texts'),
    ...(call.has('titles') && { titles: true }),
    ...(call.has('as-new') && { asNew: true }),
    ...(call.has('defaults') && { defaults: true }),
    dryRun: call.dryRun,
    respelled: switchOf(call, 'respelled'),
    amounts: call.has('amounts'),
    keepText: call.has('keep-text'),
    ...(call.has('bring-back') && { bringBack: true }),
    prefix: call.option('prefix'),
    codePage: call.option('code-page'),
    fallback: call.has('fallback'),
  };
  const ask: MemberRequest = {
    method: 'POST',
    path: at('buckets', bucket, 'import'),
    query,
    headers: { 'content-type': call.option('type') ?? 'text/csv' },
    body,
  };
  const request = withProgress(call, 'sheet-import', call.client.json<SheetReport | FileImportReport>(ask));
  const report = await orAdvice(request, call.dryRun, HALF_IMPORTED);
  // Standard input may have been an archive.
  if ('app' in report) return printReport(call, report);
  call.print(report, ({ columns, rows, written, unchanged, failed, failures }) => {
    const kinds = columns.map(({ name, kind, isEitherDate }) => [
      printable(name),
      isEitherDate === true ? 'text: day or month first?' : kind,
    ]);
    const head = ['rows', call.dryRun ? 'would be written' : 'written', 'unchanged', 'failed'];
    const errors = failures.map(({ row, code, message }) => `row ${row}: ${code} ${printable(message)}`);
    const tables =
      formatTerminalTable(['column', 'read as'], kinds) +
      formatTerminalTable(head, [[rows, written, unchanged, failed]]);
    return tables + textOfLines([...remarksOn(report), ...replacementsIn(report), ...errors]);
  });
  if (report.isGuess === true)
    call.warn(
      `guessed the encoding ${report.charset ?? ''}. If characters look wrong, specify the encoding, such as --type "text/csv; charset=macintosh"`,
    );
  await warnOfAbsent(call, 'imported values may conflict with newer versions', report.away);
  return failureCode(report.failures.map(({ code }) => code));
}

/** Lists the stored values that a dry run would overwrite. */
function replacementsIn({ dryRun, added = 0, changed = 0, replaced = [] }: SheetReport): readonly string[] {
  if (replaced.length === 0 || !dryRun) return [];
  return [
    `new records: ${added}, changed records: ${changed}`,
    ...replaced.flatMap(({ row, title, cells }) =>
      cells.map(({ column, before, after }) =>
        printable(`row ${row} would replace ${column} of ${title}: "${before}" -> "${after}"`),
      ),
    ),
    ...(replaced.length === REPORTED_ROWS_MAX ? [`only the first ${REPORTED_ROWS_MAX} such rows are listed`] : []),
  ];
}

/** Describes how the file was interpreted, where that may surprise the user. */
function remarksOn({
  sheet,
  headerRow,
  leftOut = {},
  subtotalRows = [],
  respelled = [],
  warnings = [],
  warned,
  later,
}: SheetReport): readonly string[] {
  const { above = [], totalRow, sheets = [], columns = [], links, comments } = leftOut;
  return [
    ...(sheet === undefined ? [] : [`sheet ${printable(sheet)} was read (--sheet chooses another)`]),
    `${headerRow === 0 ? 'no row' : `row ${headerRow}`} has the headings (--header-row chooses another)`,
    ...above.map((row) => `row ${row} stands above the names of the columns and is left out`),
    ...(totalRow === undefined ? [] : [...subtotalRows, totalRow]).map(
      (row) => `row ${row} adds up those above it and is left out`,
    ),
    ...sheets.map((name) => `sheet ${printable(name)} is left out`),
    ...columns.map((name) => `column ${printable(name)} is deleted in the bucket, and left out`),
    ...(links === undefined ? [] : [`link addresses are left out: ${printable(links.join(', '))}`]),
    ...(comments === undefined ? [] : [`comments are left out: ${printable(comments.join(', '))}`]),
    ...(later === undefined ? [] : [`records that keep later changes: ${later} (--bring-back overwrites them)`]),
    ...warnings.map(({ row, code, message }) => `row ${row}: ${code} ${printable(message)}`),
    ...(warned > warnings.length ? [`${warned - warnings.length} more warnings`] : []),
    ...respelled.map(
      ({ row, name, keys }) =>
        `row ${row}: a spreadsheet may write ${keys.map(printable).join(' or ')} as ${printable(name)}`,
    ),
  ];
}
