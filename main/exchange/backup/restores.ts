/**
 * Restores backups as jobs: an export that a client uploads, a daily backup, or an archived store. An interrupted job
 * reads its source again, and skips the lines that are done.
 */
import { join } from 'node:path';
import * as v from 'valibot';
import { ApiError, errorBody } from '../../contract/api-error.ts';
import type { BackupDamage, ImportReport, OlderItems, Params } from '../../contract/index.ts';
import { syncFolder } from '../../base/disk/durable.ts';
import { openKeys } from '../../base/engine/keys.ts';
import { splitLines, unbroken } from '../../base/formats/json-lines.ts';
import { toUtf8 } from '../../base/formats/utf8-body.ts';
import { NO_PROGRESS, PROGRESS, reported } from '../../base/runtime/job-progress.ts';
import type { Job } from '../../base/runtime/job.ts';
import type { JobRunner, Jobs } from '../../base/runtime/jobs.ts';
import { savedFile, type SavedFile, savedValueOrUndefined } from '../../base/runtime/saved.ts';
import type { ExpiryPorts } from '../../data/expiry/scan.ts';
import type { Files } from '../../data/files/files.ts';
import { UndoJournal } from '../../data/undo/journal.ts';
import { revertJournal, type UndoPorts } from '../../data/undo/revert.ts';
import { t } from '../../shared/messages/errors.ts';
import { Scratch } from '../imports/scratch.ts';
import type { ArchivedStores } from './archive.ts';
import { LINE_BYTES_MAX } from './backup-line.ts';
import type { DailyBackups } from './daily/daily-backups.ts';
import { findOlderItems, hasRecord, keysOfItems, OLDER_SELECTION } from './older-items.ts';
import { repairRestoredLinks } from './restored-links.ts';
import { FOLDER_PROPERTIES } from '../../data/folder-properties/properties.ts';
import { inBytes, type StoredRecords } from './stored-records.ts';
import { type ImportChoice, importLines, noLines } from './transfer-import.ts';
import { charsetOf } from '../../shared/type-essence.ts';

export interface BackupSources {
  readonly archives: Pick<ArchivedStores, 'open' | 'settle'>;
  readonly daily: Pick<DailyBackups, 'open'>;
}

export interface BackupRestorePorts extends UndoPorts, BackupSources {
  readonly teamId: string;
  readonly expiry?: ExpiryPorts;
  readonly files: Pick<Files, 'keep' | 'unreplicated'>;
  /** The free space of the data folder's disk, without its reserve. */
  readonly roomBytes: () => Promise<number>;
}

export interface RestoreChoice extends Pick<Params<'openBackupRestore'>, 'name' | 'from' | 'unsynced' | 'backup'> {
  readonly bringBack: boolean;
  /** Uses the offline fallback. */
  readonly fallback: boolean;
  /** The content type of an upload. */
  readonly contentType?: string | undefined;
}

const STATE = v.object({
  ...PROGRESS,
  name: v.string(),
  source: v.variant('kind', [
    // `isPartial`: only the beginning is on disk, and the rest comes from the request.
    v.object({ kind: v.literal('upload'), contentType: v.optional(v.string()), isPartial: v.optional(v.boolean()) }),
    v.object({ kind: v.literal('archive'), folder: v.string(), unsynced: v.optional(v.boolean()) }),
    v.object({ kind: v.literal('daily'), file: v.string(), sha256: v.string() }),
  ]),
  bringBack: v.boolean(),
  fallback: v.boolean(),
  /** The number of the last line that `report` covers. */
  line: v.number(),
  report: reported<ImportReport>({
    ...v.entriesFromList(['lines', 'written', 'present', 'superseded', 'changed', 'failures'], v.number()),
    settings: v.object({ written: v.number(), kept: v.number() }),
    failed: v.array(v.object({ line: v.number() })),
  }),
  /** The older items that the preview has found, until the writing begins. */
  older: v.optional(reported<OlderItems>({ count: v.number() })),
  /** The older items to restore with the unsynced writes. */
  selection: v.optional(OLDER_SELECTION),
  /** The wall time at which the writing began. */
  runAt: v.number(),
  /** Whether `report` counts every write. The lines after the last checkpoint count as present after a restart. */
  isComplete: v.boolean(),
});

type State = v.InferOutput<typeof STATE>;

interface SourceRecords extends Pick<StoredRecords, 'close'> {
  readonly lines: AsyncIterable<Buffer>;
  /** The older lines of an archived store, if `lines` omits any of them. */
  readonly older?: AsyncIterable<Buffer>;
  /** An archived store cannot name its losses. */
  readonly lacksSome?: () => boolean;
  readonly damage?: () => BackupDamage | undefined;
}

/** Each job may buffer a line of 136 MiB. */
const RUNNING_MAX = 8;
const NAMES_IN_MESSAGE = 3;
/** The share of the disk's room that a request's body may take. The store and the undo journal need the rest. */
const BODY_SHARE = 1 / 4;
/** The unsaved rest of a request's body. */
const rests = new WeakMap<Job<State>, AsyncIterable<Buffer>>();

export class BackupRestores {
  readonly #ports: BackupRestorePorts;
  readonly #runner: JobRunner<State>;

  private constructor(ports: BackupRestorePorts, runner: JobRunner<State>) {
    this.#ports = ports;
    this.#runner = runner;
  }

  static async open(jobs: Jobs, ports: BackupRestorePorts): Promise<BackupRestores> {
    const runner = await jobs.open<State>({
      name: 'backup-restore',
      version: 2,
      schema: STATE,
      limits: { running: RUNNING_MAX },
      describe: ({ state: { name, report, older } }) => ({
        kind: 'backup-restore',
        items: [],
        details: { name, report, ...(older && { older }) },
      }),
      hasChanged: ({ isComplete, report }) => !isComplete || report.written + (report.broughtBack ?? 0) > 0,
      run: (job) => importSource(ports, job, false),
      async undo(job) {
        const { source } = job.state;
        // The archive may again have the only copy of some records.
        if (source.kind === 'archive') await ports.archives.settle(source.folder, false).catch(() => undefined);
        await revertJournal(ports, job);
        for (const { undo } of Object.values(FOLDER_PROPERTIES)) await undo?.revert(ports.engine, new UndoJournal(job));
      },
    });
    return new BackupRestores(ports, runner);
  }

  /**
   * Resolves when the job has ended. If the disk has room for `body`, nothing is written until all of it is saved.
   * Otherwise the job cannot continue after a restart.
   * @throws ApiError if the backup cannot be read.
   */
  async restore(choice: RestoreChoice, dryRun: boolean, body?: AsyncIterable<Buffer>): Promise<ImportReport> {
    const { engine } = this.#ports;
    if (dryRun && body !== undefined)
      return importLines(engine, body, { ...importChoice(this.#ports, choice, true), contentType: choice.contentType });
    const job = this.#runner.get(await this.create(choice));
    try {
      if (body !== undefined) await this.#receive(job, unbroken(body), choice.contentType);
      if (dryRun) this.preview(job.id, choice.bringBack);
      else this.run(job.id);
      return { ...(await job.result()).report, ...(!dryRun && { job: job.id }) };
    } finally {
      if (!job.isSaved) await job.stop();
    }
  }

  /**
   * Creates a job that waits for `upload`, `preview` or `run`, and returns its id.
   * @throws ApiError `NOT_FOUND`, or `BAD_REQUEST` for a wrong passphrase or a damaged backup.
   */
  async create({ name, from, unsynced, backup, contentType, bringBack, fallback }: RestoreChoice): Promise<string> {
    const daily = backup && (await (await import('./daily/restore.ts')).unlockBackup(backup));
    let source: State['source'] = { kind: 'upload', contentType };
    if (daily !== undefined) source = { kind: 'daily', file: daily.file, sha256: daily.sha256 };
    else if (from !== undefined) source = { kind: 'archive', folder: from, unsynced };
    const report = noLines(true);
    const job = this.#runner.create({
      ...NO_PROGRESS,
      name,
      source,
      bringBack,
      fallback,
      line: 0,
      runAt: 0,
      report,
      isComplete: false,
    });
    await new Scratch(job.files, job.scratch).create();
    if (daily?.identity !== undefined) await identityFile(job).write(daily.identity);
    return job.id;
  }

  /** Appends to the job's input. @throws ApiError `VALUE_TOO_LARGE` if that would use the disk's reserve. */
  async upload(id: string, chunks: Iterable<Uint8Array> | AsyncIterable<Uint8Array>): Promise<void> {
    const job = this.#waiting(id);
    const used = async function* (): AsyncGenerator<Uint8Array, void> {
      for await (const chunk of chunks) {
        // A job without reports expires.
        job.report({});
        yield chunk;
      }
    };
    await new Scratch(job.files, job.scratch).append(uploadPath(job), used());
  }

  /** Starts a dry run. It can be repeated. */
  preview(id: string, bringBack: boolean): void {
    const job = this.#waiting(id);
    job.report({ bringBack, done: 0, line: 0, report: noLines(true), older: undefined });
    job.preview(() => importSource(this.#ports, job, true));
  }

  run(id: string, selection?: State['selection']): void {
    const job = this.#waiting(id);
    job.report({
      selection,
      older: undefined,
      done: 0,
      line: 0,
      report: noLines(false),
      runAt: this.#ports.engine.clock.wallMs(),
      isComplete: false,
    });
    job.run(async () => {
      const { source, total } = job.state;
      if (source.kind !== 'upload') return;
      await job.files.sync(uploadPath(job));
      await syncFolder(job.scratch);
      if (total > 0 || source.isPartial === true) return;
      let lines = 0;
      for await (const _ of splitLines(
        toUtf8(job.files.stream(uploadPath(job)), charsetOf(source.contentType)),
        LINE_BYTES_MAX,
      ))
        lines += 1;
      job.report({ total: lines });
    });
  }

  async #receive(job: Job<State>, body: AsyncIterator<Buffer>, contentType: string | undefined): Promise<void> {
    let roomBytes = (await this.#ports.roomBytes()) * BODY_SHARE;
    let next = await body.next();
    const take = async function* (fits: (chunk: Buffer) => boolean): AsyncGenerator<Buffer, void> {
      for (; next.done !== true && fits(next.value); next = await body.next()) yield next.value;
    };
    await this.upload(
      job.id,
      take(({ length }) => (roomBytes -= length) >= 0),
    );
    if (next.done === true) return;
    rests.set(
      job,
      take(() => true),
    );
    job.report({ source: { kind: 'upload', contentType, isPartial: true } });
  }

  #waiting(id: string): Job<State> {
    const job = this.#runner.find(id);
    if (job?.status !== 'open' && job?.status !== 'preview')
      throw new ApiError('NOT_FOUND', t.phrase('previewExpired'));
    return job;
  }
}

async function importSource(ports: BackupRestorePorts, job: Job<State>, dryRun: boolean): Promise<void> {
  const { source } = job.state;
  const records = await openRestoreSource(ports, job);
  const journal = dryRun ? undefined : new UndoJournal(job);
  const { report, older } = await importRecords(ports, job, records, journal).finally(() => records.close());
  const whole = withLosses(report, records);
  const progress = { done: whole.lines, total: whole.lines, isComplete: !job.isResumed };
  job.report({ report: whole, ...progress, ...(dryRun && { older }) });
  if (journal !== undefined && !(await repairRestoredLinks(ports, journal)))
    job.report({ areLinksIncomplete: true, report: { ...whole, linksIncomplete: true } });
  const hasAll = whole.failures === 0 && (!dryRun || whole.written === 0) && (older?.count ?? 0) === 0;
  // A damaged disk may yield other lines each time, so only an uninterrupted job shows that the team has every record.
  if (source.kind === 'archive' && !job.isResumed && hasAll)
    await ports.archives.settle(source.folder).catch(() => undefined);
}

/** Imports the lines, and then finds the older items that the team still lacks. A dry run has no `journal`. */
async function importRecords(
  ports: BackupRestorePorts,
  job: Job<State>,
  { lines, older }: SourceRecords,
  journal: UndoJournal | undefined,
): Promise<{ readonly report: ImportReport; readonly older: OlderItems | undefined }> {
  const { source, bringBack, fallback, line, report: soFar } = job.state;
  const dryRun = journal === undefined;
  const choice = {
    // After a restart, the other devices may not have connected yet.
    ...importChoice(ports, { bringBack, fallback: fallback || job.isResumed }, dryRun),
    signal: job.signal,
  };
  const report = await importLines(ports.engine, lines, {
    ...choice,
    contentType: source.kind === 'upload' ? source.contentType : undefined,
    ...(journal && { journal }),
    ...(job.isResumed && { resumed: { line, report: soFar, startedAt: job.state.runAt } }),
    async onProgress(progress) {
      const change = { ...progress, done: progress.report.lines };
      if (dryRun) job.report(change);
      else await job.checkpoint(change);
    },
  });
  if (older === undefined) return { report, older };
  // The job may be stopped during the comparison.
  job.report({ report });
  return { report, older: await findOlderItems(ports.engine, older, choice) };
}

async function openRestoreSource(
  { archives, daily, engine, teamId }: BackupRestorePorts,
  job: Job<State>,
): Promise<SourceRecords> {
  const { source, selection = [] } = job.state;
  if (source.kind === 'upload') {
    if (source.isPartial === true && job.isResumed) throw new ApiError('NOT_FOUND', t.phrase('backupNotSaved'));
    return { lines: streamUploadedBackup(job), close: () => Promise.resolve() };
  }
  if (source.kind === 'daily') {
    const backup = await daily.open({ ...source, identity: savedValueOrUndefined(await identityFile(job).read()) });
    return { ...backup, lines: inBytes(backup.lines) };
  }
  const records = await archives.open(source.folder);
  // Another team cannot have deleted any of these records.
  if (source.unsynced !== true || records.teamId !== teamId || selection === 'all')
    return { ...records, lines: inBytes(records.lines) };
  const keys = openKeys(engine, { fallback: true });
  const { unsynced, older } = records.divide(keysOfItems(selection), (record) => hasRecord(keys, record));
  return { ...records, lines: inBytes(unsynced), older: inBytes(older) };
}

function importChoice(
  { files, expiry }: BackupRestorePorts,
  { bringBack, fallback }: Pick<State, 'bringBack' | 'fallback'>,
  dryRun: boolean,
): ImportChoice {
  return {
    ...(expiry && { expiry }),
    dryRun,
    bringBack,
    files,
    ...(fallback && { fallback: files.unreplicated ?? { note: () => Promise.resolve() } }),
  };
}

function withLosses(report: ImportReport, source: SourceRecords): ImportReport {
  if (source.lacksSome?.() === true)
    return withFailure(report, 'Some records are damaged on this disk and can’t be read.');
  const damage = source.damage?.();
  if (damage === undefined) return report;
  const names = damage.first.slice(0, NAMES_IN_MESSAGE).map(({ bucket, key = '' }) => `${bucket}/${key}`);
  if (damage.count > names.length) names.push(`and ${damage.count - names.length} more`);
  const message = `The backup is damaged.${names.length > 0 ? ` Lost: ${names.join(', ')}.` : ''}`;
  return { ...withFailure(withoutLostFiles(report, damage), message), damage };
}

/** A dry run stores no parts, and would otherwise promise a new file whose parts are lost. */
function withoutLostFiles({ records, ...report }: ImportReport, damage: BackupDamage): ImportReport {
  if (records === undefined) return report;
  const first = records.first.filter(
    ({ bucket, key, becomes }) =>
      becomes !== 'added' || !damage.first.some((lost) => lost.bucket === bucket && lost.key === key),
  );
  const count = records.count - (records.first.length - first.length);
  return { ...report, ...(count > 0 && { records: { count, first } }) };
}

/** Adds one failed line, by which programs recognize an incomplete restore. */
function withFailure(report: ImportReport, message: string): ImportReport {
  const line = report.lines + 1;
  const error = errorBody(new ApiError('INTERNAL', message));
  return { ...report, lines: line, failures: report.failures + 1, failed: [...report.failed, { line, error }] };
}

async function* streamUploadedBackup(job: Job<State>): AsyncGenerator<Buffer, void> {
  yield* job.files.stream(uploadPath(job));
  yield* rests.get(job) ?? [];
}

function uploadPath({ scratch }: Job<State>): string {
  return join(scratch, 'backup.jsonl');
}

/** The age identity lets a job continue without the passphrase. It is deleted with the job's other scratch files. */
function identityFile({ files, scratch }: Job<State>): SavedFile<string> {
  return savedFile(files, join(scratch, 'identity.json'), { schema: v.string() }, { mode: 0o600 });
}
