/** The job that imports a spreadsheet. It keeps the file until it is done, and reads it again after a restart. */
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import * as v from 'valibot';
import { createWriteId } from '../../../p2p/write-id.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { SheetDetails, SheetReport } from '../../contract/index.ts';
import { isMissing } from '../../base/disk/local-file.ts';
import { hasCode } from '../../shared/reads.ts';
import { optionalFlag, optional } from '../../base/formats/schemas.ts';
import { NO_PROGRESS, type JobProgress, PROGRESS, reported, withGroup } from '../../base/runtime/job-progress.ts';
import { type Job, type JobKind, STOPPED } from '../../base/runtime/job.ts';
import type { JobRunner } from '../../base/runtime/jobs.ts';
import type { RowCache } from '../../data/records/row-cache.ts';
import type { UndoPorts } from '../../data/undo/revert.ts';
import { cellToText } from '../../shared/fields/cell.ts';
import { STORED_KINDS } from '../../shared/fields/column-types.ts';
import { splitFingerprints } from '../../shared/fingerprints.ts';
import { t } from '../../shared/messages/errors.ts';
import { t as sheetText } from '../../shared/messages/sheets.ts';
import { undoImport } from '../import-bases/bases.ts';
import { CONFLICT_OPTIONS, EDITED_CELL_OPTIONS } from './changes/conflict-options.ts';
import { LAYOUT_OPTIONS } from './layout-options.ts';
import type { SheetImport } from './index.ts';
import { type RenamePorts, renameRows, undoRenames } from './row-renames.ts';
import { type TableRow } from './sheet.ts';

/** Limits memory use: an import holds the file several times, as rows, cells and records. */
export const SHEET_BYTES_MAX = 32 * 1024 * 1024;
const INPUT_FILE = 'sheet';
/** The number of example values per column. */
const EXAMPLES_MAX = 3;
const EXAMPLE_CHARS_MAX = 80;

/** Loaded on first use, so that the member starts faster. */
const sheets = () => import('./index.ts');

/** See `SheetImport`. */
const request = v.object({
  bucket: v.string(),
  contentType: v.string(),
  dryRun: v.boolean(),
  sheet: optional(v.string()),
  headerRow: optional(v.number()),
  hasHeadings: optionalFlag,
  ...LAYOUT_OPTIONS,
  ...CONFLICT_OPTIONS,
  ...EDITED_CELL_OPTIONS,
  titles: optionalFlag,
  asNew: optionalFlag,
  defaults: optional(v.object({ today: v.string(), me: v.nullable(v.string()) })),
  keyColumn: optional(v.string()),
  columns: optional(
    v.pipe(
      v.array(
        v.object({
          name: v.string(),
          kind: optional(v.picklist(STORED_KINDS)),
          folder: optional(v.string()),
          dayOrder: optional(v.picklist(['day-first', 'month-first'])),
          decimalMark: optional(v.picklist(['.', ','])),
          currency: optional(v.string()),
          ...EDITED_CELL_OPTIONS,
        }),
      ),
      v.readonly(),
    ),
  ),
  /** The saved name of `fallback`. */
  isHereEnough: optionalFlag,
  keepsLater: optionalFlag,
  findsRespelled: optionalFlag,
  readsAmounts: optionalFlag,
  keepsText: optionalFlag,
  withPhrases: optionalFlag,
});
const state = v.object({
  ...PROGRESS,
  request,
  hasWritten: v.boolean(),
  /** How the job reads its file. Its progress counts those rows, so a migrated job keeps the reading that it began with. */
  readsMarkup: v.boolean(),
  checksRange: v.boolean(),
  findsSubtotals: optionalFlag,
  details: reported<SheetDetails>({ name: v.string(), written: v.number() }),
});

export type SheetState = v.InferOutput<typeof state>;
type SheetPorts = Pick<UndoPorts, 'engine'> & { readonly rows?: RowCache };

export function sheetImportKind(ports: UndoPorts & RenamePorts & Required<SheetPorts>): JobKind<SheetState> {
  return {
    name: 'sheet-import',
    version: 7,
    schema: state,
    // The route has never refused an import because others were running.
    limits: { running: Number.POSITIVE_INFINITY },
    describe: ({
      state: {
        request: { bucket },
        details,
      },
    }) => ({ kind: 'sheet-import', items: [{ bucket, key: '', folder: true }], details }),
    run: (job) =>
      runImport(ports, job, { writer: { job: job.id }, rename: (renames) => renameRows(ports, job, renames) }),
    hasChanged: ({ hasWritten }) => hasWritten,
    async undo(job) {
      const { id, files, folder, signal, startedAt } = job;
      let progress: JobProgress = NO_PROGRESS;
      const report = (next: JobProgress): void => job.report((progress = next));
      await undoImport(
        ports,
        { id, files, folder, signal, startedAt, report },
        { fallback: job.state.request.isHereEnough === true, writeId: createWriteId('sheetUndo', id) },
      );
      const { count, failed, areLinksComplete } = await undoRenames(ports, job);
      const errors = failed.filter(({ error }) => !hasCode(error, 'CHANGED_MEANWHILE'));
      report({
        ...progress,
        ...withGroup(
          progress,
          errors.map(({ from: { key }, error }) => ({ key, error })),
          ports.log,
        ),
        total: progress.total + count,
        done: progress.done + count,
        kept: (progress.kept ?? 0) + failed.length - errors.length,
        ...(!areLinksComplete && { areLinksIncomplete: true }),
      });
    },
  };
}

/** Returns a job that waits for its file. */
export function openImport(
  runner: JobRunner<SheetState>,
  name: string,
  options: SheetState['request'],
): Job<SheetState> {
  return runner.create({
    ...NO_PROGRESS,
    request: options,
    hasWritten: false,
    readsMarkup: true,
    checksRange: true,
    findsSubtotals: true,
    details: { name, written: 0 },
  });
}

/** Appends to the job's file. The last piece starts the import. @throws ApiError `VALUE_TOO_LARGE`. */
export async function appendSheetUpload(
  ports: SheetPorts,
  job: Job<SheetState>,
  bytes: Uint8Array,
  isLast: boolean,
): Promise<void> {
  if (job.status !== 'open') throw new ApiError('BAD_REQUEST', 'id: this job already has a file');
  const path = join(job.scratch, INPUT_FILE);
  try {
    await mkdir(job.scratch, { recursive: true, mode: 0o700 });
    await job.files.append(path, bytes, { sync: isLast && !job.state.request.dryRun });
    if ((await job.files.size(path)) > SHEET_BYTES_MAX)
      throw new ApiError('VALUE_TOO_LARGE', sheetText.phrase('fileTooLarge', { bytes: String(SHEET_BYTES_MAX) }));
  } catch (error) {
    await job.forget();
    throw error;
  }
  // The import itself saves its `basis` in the same folder before it writes, which also makes the file's name durable.
  if (isLast && job.state.request.dryRun) job.preview(() => runImport(ports, job));
  else if (isLast) await job.begin();
}

/** Imports a whole file, and waits for the report. A dry run needs no job. */
export async function importNow(
  { engine, rows, runner }: SheetPorts & { readonly runner: JobRunner<SheetState> },
  bytes: Uint8Array,
  name: string,
  options: SheetState['request'],
): Promise<SheetReport> {
  if (options.dryRun) return (await sheets()).importSheet(engine, bytes, { ...importOf(options), rows });
  const job = openImport(runner, name, options);
  await appendSheetUpload({ engine }, job, bytes, true);
  const { state: ended, error, status } = await job.ended();
  const { report } = ended.details;
  if (report !== undefined) return { ...report, job: job.id };
  if (!ended.hasWritten && status === 'failed') await job.forget();
  if (error === undefined) throw STOPPED;
  const { code, message, phrase: _, ...facts } = error;
  throw new ApiError(code, message, facts);
}

async function runImport(
  { engine, rows: cache }: SheetPorts,
  job: Job<SheetState>,
  writing?: Pick<SheetImport, 'writer' | 'rename'>,
): Promise<void> {
  const { importSheet } = await sheets();
  const options = job.state.request;
  const bytes = await job.files.read(join(job.scratch, INPUT_FILE)).catch((error: unknown) => {
    throw isMissing(error) ? new ApiError('NOT_FOUND', t.phrase('jobInputLost')) : error;
  });
  const withDetails = (change: Partial<SheetDetails>): Pick<SheetState, 'details'> => ({
    details: { ...job.state.details, ...change },
  });
  const report = await importSheet(engine, bytes, {
    ...importOf(options),
    ignoresMarkup: !job.state.readsMarkup,
    trustsRange: !job.state.checksRange,
    ignoresSubtotals: job.state.findsSubtotals !== true,
    rows: cache,
    signal: job.signal,
    ...(!options.dryRun && { job, ...writing }),
    onTable({ columns: found, rows }, source) {
      job.report({ total: rows.length });
      if (!options.dryRun) return;
      const previews = found.map(({ name, kind, isEitherDate, spec, index }) => ({
        name,
        kind,
        ...(isEitherDate && { isEitherDate }),
        ...(spec && { spec }),
        examples: examplesIn(rows, index),
      }));
      job.report(withDetails({ preview: { ...source, columns: previews } }));
    },
    onTally: ({ done, written, failed, failures }) =>
      job.report({
        done,
        failed,
        failures: failures.map(({ row: _, ...failure }) => failure),
        ...withDetails({ written }),
      }),
  });
  job.report(withDetails({ report }));
}

function importOf({ isHereEnough = false, columns = [], answered, ...options }: SheetState['request']): SheetImport {
  return {
    ...options,
    fallback: isHereEnough,
    choices: new Map(columns.map(({ name, ...choice }) => [name, choice])),
    answered: answered === undefined ? undefined : splitFingerprints(answered),
  };
}

function examplesIn(rows: readonly TableRow[], index: number): readonly string[] {
  const examples: string[] = [];
  for (const { cells } of rows) {
    const text = cellToText(cells[index]).trim();
    if (text !== '' && !examples.includes(text)) examples.push(text.slice(0, EXAMPLE_CHARS_MAX));
    if (examples.length === EXAMPLES_MAX) break;
  }
  return examples;
}
