/** `import` of a folder, an archive or a document, and the undo of such an import. */
import { readFile, stat } from 'node:fs/promises';
import { resolve } from 'node:path';
import type { ConflictChoice, FileImport, FileImportReport, LeftOutReason } from '../../contract/index.ts';
import { fileImportReportOf } from '../../exchange/imports/report.ts';
import { CliError, failureCode, type ExitCode, jobError } from '../exit-codes.ts';
import { followJobInTerminal, warnOfStaleLinks } from '../output/follow-job.ts';
import type { Invocation } from '../invocation.ts';
import { show, formatTerminalTable, textOfLines } from '../output/table.ts';
import { decodeText } from '../../shared/decode-text.ts';

const JSON_BYTES_MAX = 64 * 1024 ** 2;
const REASONS: Readonly<Record<LeftOutReason, string>> = {
  system: 'a system file',
  ignored: 'excluded by .gitignore or .ringleafignore; "!PATH" in .ringleafignore includes it',
  deleted: 'deleted in its app',
  encrypted: 'encrypted',
  missing: 'missing from the export',
  damaged: 'unreadable',
  truncated: 'truncated: the file ends too early, and its last notes are missing',
  unsupported: 'not supported',
  link: 'a symbolic link',
  name: 'an unsafe or too long name',
  size: 'too large',
  placeholder: 'only in the cloud: download it first',
  view: 'a view, whose rows are in another table',
  text: 'kept as plain text',
  format: 'this format is not read, and the file is kept as it is',
  encoding: 'if characters look wrong, save the file as UTF-8 and import it again',
};
/** The reasons for which a file is imported all the same. */
const REMARKS: Readonly<Partial<Record<LeftOutReason, string>>> = {
  text: 'not converted',
  format: 'not converted',
  encoding: 'guessed the encoding',
};

/** Whether the path is a folder, or a file that is neither a spreadsheet nor a backup. */
export async function holdsFiles(path: string): Promise<boolean> {
  const found = await stat(path).catch(() => undefined);
  if (found?.isFile() !== true) return found?.isDirectory() === true;
  const { formatOfFile } = await import('../../exchange/imports/sources/recognize.ts');
  return /\.(?:docx|enex)$/i.test(path) ? true : (await formatOfFile(path).catch(() => 'other')) !== 'other';
}

/** @throws CliError (exit 1) for a JSON document with a list that names no bucket, such as a board of Trello. */
export async function refuseForeignJson(path: string): Promise<void> {
  const found = /\.json$/i.test(path) ? await stat(path).catch(() => undefined) : undefined;
  if (found?.isFile() !== true || found.size > JSON_BYTES_MAX) return;
  const document = await readFile(path)
    .then((bytes): unknown => JSON.parse(decodeText(bytes)?.value ?? ''))
    .catch(() => undefined);
  if (typeof document !== 'object' || document === null || 'bucket' in document) return;
  if (Object.values(document).some((value) => Array.isArray(value)))
    throw new CliError(1, `${show(path)} is JSON, but not a backup. Export the data as CSV and import that`);
}

export async function importFiles(call: Invocation, path: string, bucket: string): Promise<ExitCode> {
  const { dryRun } = call;
  const codePage = call.option('code-page');
  // The member checks the value.
  const onConflict = call.option('on-conflict') as ConflictChoice | undefined;
  const { id } = await call.api.startFileImport({
    bucket,
    prefix: call.option('prefix'),
    paths: [resolve(path)],
    dryRun,
    codePage: codePage === undefined ? undefined : Number(codePage),
    fallback: call.has('fallback'),
    ...(call.has('bring-back') && { bringBack: true }),
    ...(onConflict !== undefined && { onConflict }),
    ...(call.has('titles') && { titles: true }),
  });
  const { details: ended } = await followJobInTerminal<'import'>(call, id, () => call.api.stopFileImport({ id }));
  warnOfStaleLinks(call, ended);
  if (dryRun && ended.state !== 'stopped') await call.api.stopFileImport({ id: ended.id });
  if (ended.error !== undefined) {
    if (ended.written > 0 && !dryRun) call.warn(`${ended.written} keys were written: ${undoHint(ended.id)}`);
    throw jobError(ended.error);
  }
  return printReport(call, fileImportReportOf(ended, dryRun));
}

export function printReport(call: Invocation, report: FileImportReport): ExitCode {
  const { id, dryRun, counts, written, changed, unchanged, superseded = 0, failed, failures, leftOut } = report;
  const { legacyNames } = report;
  call.print(report, () => {
    const { notes, records, pictures, files } = counts;
    const head = ['notes', 'records', 'pictures', 'other files', dryRun ? 'would be written' : 'written'];
    const row = [notes, records, pictures, files, written, changed, unchanged, failed];

    const unnamed = Object.values(leftOut.counts).reduce((sum, count) => sum + count, 0) - leftOut.files.length;
    const lines = [
      ...report.tables.map((bucket) => `the bucket ${show(bucket)} has a table`),
      ...(report.otherBuckets ?? []).map((bucket) => `keys also go into the bucket ${show(bucket)}`),
      ...(superseded > 0
        ? [`${superseded} of the unchanged keys were edited since, and keep their edits (--bring-back overwrites them)`]
        : []),
      ...leftOut.files.map(
        ({ name, reason }) => `${REMARKS[reason] ?? 'left out'}: ${show(name)} (${REASONS[reason]})`,
      ),
      ...(unnamed > 0 ? [`left out: ${unnamed} more`] : []),
      ...(legacyNames
        ? [
            `names in code page ${legacyNames.codePage} (--code-page chooses another): ${show(legacyNames.examples.join(', '))}`,
          ]
        : []),
      ...failureLines(report),
      ...(id !== undefined && written > 0 ? [undoHint(id)] : []),
    ];
    return formatTerminalTable([...head, 'of them replacing', 'unchanged', 'failed'], [row]) + textOfLines(lines);
  });
  if (report.app === 'notion' && counts.records > 0 && !call.has('titles'))
    call.warn(
      "each row's text is imported as a separate note. To make it the row's body, use --titles on the first import",
    );
  if (report.stopped !== true) return failureCode(failures.map(({ code }) => code));
  call.warn('the import was stopped; run the same command to resume');
  return 1;
}

export async function undoImportCommand(call: Invocation, id: string): Promise<ExitCode> {
  await call.api.undoFileImport({ id });
  const { details: ended } = await followJobInTerminal<'import'>(call, id);
  warnOfStaleLinks(call, ended);
  const { error, done, kept = 0, failed, failures } = ended;
  if (error !== undefined) throw jobError(error);
  const counts = formatTerminalTable(
    ['reverted', 'kept, as changed since', 'failed'],
    [[done - kept - failed, kept, failed]],
  );
  call.print(ended, () => counts + textOfLines(failureLines(ended)));
  return failureCode(failures.map(({ code }) => code));
}

function failureLines({ failures }: Pick<FileImport, 'failures'>): readonly string[] {
  return failures.map(({ key, code, message }) => `${show(key)}: ${code} ${show(message)}`);
}

function undoHint(id: string): string {
  return `"ringleaf import --undo ${id}" takes it back`;
}
