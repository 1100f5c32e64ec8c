/**
 * Imports a backup as causal writes, never as a rollback. `key-import.ts` decides what happens to each
 * sibling. Different keys are imported in batches, and lines for the same key in order. Settings are applied before
 * later lines, because they determine placement.
 *
 *     lines ──► next batch ─┐ when the previous one is done
 *                           └─► find the new keys, read the others, then write all
 */
import { setImmediate as nextTurn } from 'node:timers/promises';
import { isInternalBucket, PARTS_BUCKET, type Outcome } from '../../../p2p/index.ts';
import { type Manifest, manifestsIn } from '../../base/formats/manifest.ts';
import type { ExpiryPorts } from '../../data/expiry/scan.ts';
import { expiryWarnings } from '../../data/expiry/warnings.ts';
import { isNewBucket } from '../../data/columns/contents.ts';
import { limitedBucket } from '../../data/files/folder-quota.ts';
import { ImportedFiles, type ImportedFilesInit } from '../../data/files/returning-files.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { expect } from '../../base/engine/outcomes.ts';
import { ApiError, errorBody } from '../../contract/api-error.ts';
import { OfflineDeviceCollector } from '../../base/engine/away.ts';
import { BackupRecords } from '../../data/moves/index.ts';
import type { ImportCommand, KeyLine, LineCommand } from './backup-line.ts';
import { importCommand, isBackedUp, LINE_BYTES_MAX } from './backup-line.ts';
import { restoreSuperseded, type RestoreSupersededInit } from './restore-superseded.ts';
import { type Defer, importKey } from './key-import.ts';
import { isOfDeparted, restoreComment, threadKindOf } from './restored-comments.ts';
import { propertyIn } from '../../data/folder-properties/properties.ts';
import { addAuthors } from '../../data/people/authors.ts';
import { noteMove } from './restored-links.ts';
import type { Files } from '../../data/files/files.ts';
import { withCounts } from '../../data/reads/get.ts';
import { eachLimit } from '../../shared/each-limit.ts';
import { overwriteFromBackup } from './overwrite.ts';
import { beginBucket } from '../../data/folders/everywhere.ts';
import type { ApiErrorBody, ImportedRecord, ImportReport } from '../../contract/index.ts';
import type { FileLine } from '../../base/formats/json-lines.ts';
import { splitLines } from '../../base/formats/json-lines.ts';
import { NewKeys } from '../../base/engine/new-keys.ts';
import { expectWithRetry } from '../../base/engine/backoff.ts';
import { importRecord } from './record-line.ts';
import { toUtf8 } from '../../base/formats/utf8-body.ts';
import { internalBucket } from '../../base/formats/internal-buckets.ts';
import { inBatches } from '../../base/engine/batches.ts';
import { STOPPED } from '../../base/runtime/job.ts';
import type { UndoJournal } from '../../data/undo/journal.ts';
import { journalWrites } from '../../data/undo/journaling.ts';
import { GROUP_BYTES, GROUP_KEYS, groupsOf, UNSIZED_BYTES, UNSIZED_KEYS } from '../../base/engine/groups.ts';
import { mergesAutomatically, openKeys, withHiddenContexts } from '../../base/engine/keys.ts';
import { keyId } from '../../shared/same-key.ts';
import { charsetOf } from '../../shared/type-essence.ts';

/** An edited line keeps its original timestamp, so it cannot win in a last-write-wins bucket. */
const CHANGED =
  'The edited value was skipped. This bucket keeps the latest write, and the line has the same timestamp as the stored value. To import it as a new write, keep only bucket, key and value.';
const FAILURES_MAX = 100;
const RECORDS_MAX = 100;
const RESERVED_BUCKETS_MAX = 10;
/** Lines finish out of order, so more failures are kept than reported. */
const FAILURES_KEPT = 2 * FAILURES_MAX;
/** How long lines wait for unresponsive devices, which may only be busy. */
const DEVICES_MS = 10_000;
/** Minimum time between such waits. All owners of some keys may be offline for hours. */
const WAIT_AGAIN_MS = 60_000;
const ASK_AGAIN_MS = 500;
const PROGRESS_MS = 500;

interface Waiting {
  readonly line: FileLine;
  readonly command: Exclude<ImportCommand, { readonly kind: 'import-bucket' }>;
}

/** The state of an import at a moment when no line is in flight. */
interface Progress {
  /** The number of the last line that `report` covers. */
  readonly line: number;
  readonly report: ImportReport;
}

export interface ImportChoice extends ImportedFilesInit {
  /** Counts what would be written, without writing. */
  readonly dryRun: boolean;
  /** Also overwrites values that were replaced since the export. */
  readonly bringBack?: boolean;
  /** The sender's content type. Its charset applies if the body has no byte order mark. */
  readonly contentType?: string | undefined;
  readonly signal?: AbortSignal;
  readonly journal?: UndoJournal;
  /** Adds `expiryWarnings` to the report. */
  readonly expiry?: ExpiryPorts;
  /** Protects the parts of a file that is restored under another key than in the backup. */
  readonly files?: Pick<Files, 'keep'>;
  /** Continues an import of the same lines that began at the wall time `startedAt`. */
  readonly resumed?: Progress & { readonly startedAt: number };
  /** Called twice a second, and when the import breaks off. The import waits for it. */
  readonly onProgress?: (progress: Progress) => Promise<void>;
  /** Receives each line of a key that the team lacks wholly or in part, or that has failed. */
  readonly onLacking?: (line: KeyLine, becomes?: ImportedRecord['becomes']) => void;
}

/** @throws ApiError if the body is aborted, or the reason of the signal. */
export async function importLines(
  engine: Engine,
  body: AsyncIterable<Buffer>,
  choice: ImportChoice,
): Promise<ImportReport> {
  const { contentType, signal, resumed, onProgress } = choice;
  const { clock } = engine;
  const run = new ImportRun(inBatches(engine), choice);
  let taken = resumed?.line ?? 0;
  let reportedMs = clock.nowMs();
  const report = async (): Promise<void> => {
    const progress = { line: taken, report: await run.settled() };
    // During a shutdown the lines in flight fail, and must be repeated.
    if (signal?.aborted !== true || signal.reason === STOPPED) await onProgress?.(progress);
    reportedMs = clock.nowMs();
  };
  try {
    for await (const line of splitLines(toUtf8(body, charsetOf(contentType)), LINE_BYTES_MAX)) {
      signal?.throwIfAborted();
      await run.take(line);
      taken = Math.max(taken, line.number);
      if (onProgress !== undefined && clock.nowMs() - reportedMs >= PROGRESS_MS) await report();
    }
    const whole = await run.settled();
    if (signal?.reason !== STOPPED) signal?.throwIfAborted();
    return { ...whole, ...(choice.expiry && (await expiryWarnings(choice.expiry, run.buckets))) };
  } catch (error) {
    await report();
    throw error;
  } finally {
    await run.end();
  }
}

export function noLines(dryRun: boolean): ImportReport {
  const counts = { lines: 0, written: 0, present: 0, superseded: 0, changed: 0, failures: 0 };
  return { dryRun, ...counts, settings: { written: 0, kept: 0 }, failed: [] };
}

class ImportRun {
  /** The buckets that the lines name. */
  readonly buckets = new Set<string>();
  readonly #engine: Engine;
  readonly #fallback: boolean;
  readonly #choice: ImportChoice;
  readonly #keys: KeyPorts;
  readonly #deferred: { readonly line: FileLine; readonly work: () => Promise<void> }[] = [];
  /** Related keys are not counted in the report. */
  readonly #related = new WeakSet<ImportCommand>();
  readonly #relatedBuckets = new Set<string>();
  readonly #records: ImportedRecord[] = [];
  #recordCount = 0;
  readonly #dryRun: boolean;
  readonly #restoresSuperseded: boolean;
  readonly #resumed: ImportChoice['resumed'];
  readonly #failed: { line: number; error: ApiErrorBody }[];
  readonly #counts: Record<'lines' | 'written' | 'present' | 'superseded' | 'changed' | 'failures', number>;
  readonly #settings: { written: number; kept: number };
  readonly #away = new OfflineDeviceCollector();
  #broughtBack: number;
  #quotasSkipped: number;
  #reservedSkipped: ImportReport['reservedSkipped'];
  readonly #returning: ImportedFiles;
  /** The lines of the next batch, by bucket and key. */
  readonly #next = new Map<string, Waiting>();
  readonly #newKeys: NewKeys;
  readonly #begun = new Map<string, Promise<unknown>>();
  /** The running batch. */
  #batch: Promise<void> | undefined;
  /** The size of the lines that are waiting or running. */
  #bytes = 0;
  /** When lines started waiting for unresponsive devices. */
  #silentMs: number | undefined;

  constructor(engine: Engine, choice: ImportChoice) {
    const { dryRun, bringBack: restoresSuperseded = false, fallback, resumed } = choice;
    const { dryRun: _, failed, settings, broughtBack = 0, away, ...counts } = resumed?.report ?? noLines(dryRun);
    this.#resumed = resumed;
    this.#failed = [...failed];
    this.#counts = counts;
    this.#settings = { ...settings };
    this.#broughtBack = broughtBack;
    this.#quotasSkipped = counts.quotasSkipped ?? 0;
    this.#reservedSkipped = counts.reservedSkipped;
    this.#away.note({ away });
    this.#engine = engine;
    this.#fallback = fallback !== undefined;
    this.#choice = choice;
    this.#keys = keyPorts(engine, choice);
    this.#returning = new ImportedFiles(engine, choice);
    this.#newKeys = new NewKeys(engine, (page) => this.#away.note(page));
    this.#dryRun = dryRun;
    this.#restoresSuperseded = restoresSuperseded;
  }

  /** Resolves when there is room for the next line. */
  async take(line: FileLine): Promise<void> {
    const isDone = this.#isDone(line);
    if (!isDone) this.#counts.lines += 1;
    let parsed: LineCommand;
    try {
      parsed = importCommand(line, this.#dryRun);
    } catch (error) {
      this.#fail(line, error);
      return;
    }
    const { schema = [], related = [], authors = [], ...own } = parsed;
    this.buckets.add(own.bucket);
    for (const command of [...related, own]) if (command.kind === 'import') this.#keys.records.note(command);
    // The manifest of a file may come much later than its parts, and `ImportedFiles` must have seen them.
    if (isDone && (parsed.kind !== 'import' || parsed.bucket !== PARTS_BUCKET)) return;
    if (!this.#dryRun) await addAuthors(this.#engine, authors).catch((error: unknown) => this.#fail(line, error));
    for (const command of related) await this.#takeRelated(line, command);
    for (const command of [...schema, own]) await this.#takeCommand(line, command);
  }

  async #takeRelated(line: FileLine, command: KeyLine): Promise<void> {
    const { bucket, dryRun } = command;
    const internal = internalBucket(bucket);
    // A later release may add the keys of other buckets.
    if (internal?.inBucketBackup !== true || dryRun) return;
    const { settings } = internal;
    const setUp = this.#relatedBuckets.has(bucket)
      ? []
      : [{ kind: 'import-bucket', bucket, settings, dryRun } as const];
    this.#relatedBuckets.add(bucket);
    for (const one of [...setUp, command]) {
      this.#related.add(one);
      await this.#takeCommand(line, one);
    }
  }

  #isDone({ number }: FileLine): boolean {
    return number <= (this.#resumed?.line ?? 0);
  }

  #skipReserved({ kind, bucket }: ImportCommand): void {
    // Older releases export markers like any other settings, so only keys are reported.
    if (kind === 'import-bucket') return;
    const { lines = 0, buckets = [] } = this.#reservedSkipped ?? {};
    this.#reservedSkipped = {
      lines: lines + 1,
      buckets: [...new Set([...buckets, bucket])].slice(0, RESERVED_BUCKETS_MAX),
    };
  }

  async #takeCommand(line: FileLine, command: ImportCommand): Promise<void> {
    if (!isBackedUp(command.bucket)) return this.#skipReserved(command);
    if (command.kind === 'import-bucket') {
      await this.#idle();
      await this.#importLine(line, command);
      return;
    }
    // Finish writing a file's parts before its manifest.
    if (filesIn(command).length > 0) await this.#idle();
    const id = keyId(command);
    while (this.#next.has(id)) await this.#batch;
    this.#bytes += line.bytes?.length ?? 0;
    this.#next.set(id, { line, command });
    // Start after this event loop turn, so that lines that arrived together share a batch.
    this.#batch ??= nextTurn().then(() => this.#runBatch());
    while (this.#next.size >= GROUP_KEYS || (this.#bytes > GROUP_BYTES && this.#next.size > 0)) await this.#batch;
  }

  async settled(): Promise<ImportReport> {
    await this.#idle();
    await eachLimit(this.#deferred.splice(0), UNSIZED_KEYS, ({ line, work }) =>
      work().catch((error: unknown) => this.#fail(line, error)),
    );
    return this.#soFar();
  }

  /** Called after the last line. If the body was aborted, some lines may still be in flight. */
  async end(): Promise<void> {
    await this.#idle();
    await this.#returning.release();
  }

  #soFar(): ImportReport {
    const failed = this.#failed.toSorted((a, b) => a.line - b.line).slice(0, FAILURES_MAX);
    return {
      dryRun: this.#dryRun,
      ...this.#counts,
      settings: { ...this.#settings },
      failed,
      ...(this.#restoresSuperseded && { broughtBack: this.#broughtBack }),
      ...(this.#quotasSkipped > 0 && { quotasSkipped: this.#quotasSkipped }),
      ...(this.#reservedSkipped && { reservedSkipped: this.#reservedSkipped }),
      ...(this.#recordCount > 0 && {
        records: { count: this.#recordCount, first: this.#records.toSorted((a, b) => (keyId(a) < keyId(b) ? -1 : 1)) },
      }),
      ...this.#away.field,
    };
  }

  async #idle(): Promise<void> {
    while (this.#batch !== undefined) await this.#batch;
  }

  async #runBatch(): Promise<void> {
    const lines = [...this.#next.values()];
    this.#next.clear();
    const newKeys = await this.#newKeys.among(lines.map(({ command }) => command));
    for (const group of groupsOf(lines, ({ command }) => (newKeys.has(command) ? 0 : UNSIZED_BYTES)))
      await Promise.all(
        group.map(async ({ line, command }) => {
          await this.#importLine(line, command, newKeys.has(command));
          this.#bytes -= line.bytes?.length ?? 0;
        }),
      );
    this.#batch = this.#next.size > 0 ? this.#runBatch() : undefined;
  }

  /** Never rejects. An error is recorded as the line's failure. */
  async #importLine(line: FileLine, asked: ImportCommand, isNew = false, hasWaited = false): Promise<void> {
    try {
      const { journal } = this.#choice;
      const write = (): Promise<void> => this.#write(line, asked, isNew);
      const undo = propertyIn(asked.bucket)?.undo;
      await (asked.kind === 'import' && undo && journal
        ? undo.record(this.#engine, journal, asked.key, write)
        : write());
      // Reset the outage timer only if this line had to wait. Other lines may have different owners, so their success
      // does not prove that the offline devices are back.
      if (hasWaited) this.#silentMs = undefined;
    } catch (error) {
      if (
        error instanceof ApiError &&
        error.code === 'QUORUM_UNREACHABLE' &&
        !this.#areAway(error.facts.silent) &&
        (await this.#mayBeBack(hasWaited))
      )
        await this.#importLine(line, asked, false, true);
      else {
        if (asked.kind === 'import') this.#choice.onLacking?.(asked);
        this.#fail(line, error);
      }
    }
  }

  async #write(line: FileLine, asked: ImportCommand, isNew: boolean): Promise<void> {
    if (asked.kind === 'import' && asked.bucket === PARTS_BUCKET) {
      await this.#restorePartOrQuota(asked);
      return;
    }
    if (asked.kind === 'import' && threadKindOf(asked) !== undefined && !(await this.#admitComment(line, asked)))
      return;
    if (asked.kind === 'record') await this.#begin(asked.bucket);
    const command = await this.#renamed(asked);
    if (command.kind !== 'import-bucket' && !this.#dryRun) await this.#claimFiles(command);
    // The siblings of a line are one change.
    const changes = new Map<string, ImportedRecord>();
    const keys = { ...this.#keys, onChange: (change: ImportedRecord) => void changes.set(keyId(change), change) };
    const works: (() => Promise<void>)[] = [];
    const imported = await importOne(this.#engine, keys, command, { isNew, defer: (work) => void works.push(work) });
    if (works.length > 0) this.#deferred.push({ line, work: () => eachLimit(works, 1, (work) => work()) });
    if (this.#related.has(asked)) return;
    this.#count(line, command, await this.#restoreSkipped(keys, command, imported));
    const { onLacking } = this.#choice;
    if (
      onLacking &&
      command.kind === 'import' &&
      (changes.size > 0 || (await this.#isLacking(command, expect(imported, 'imported'))))
    )
      onLacking(command, [...changes.values()][0]?.becomes);
    if (!this.#dryRun) return;
    this.#recordCount += changes.size;
    this.#records.push(...[...changes.values()].slice(0, RECORDS_MAX - this.#records.length));
  }

  /** A manifest may have more copies than its parts, and so outlive them. */
  async #isLacking(
    command: KeyLine,
    { written, present }: Pick<ImportReport, 'written' | 'present'>,
  ): Promise<boolean> {
    return written > 0 || (present > 0 && (await this.#returning.mayLackParts(filesIn(command))));
  }

  /** The comment of a departed record is superseded, even if its own tombstone was collected. */
  async #admitComment(line: FileLine, command: KeyLine): Promise<boolean> {
    if (await isOfDeparted(this.#engine, command)) {
      if (!this.#related.has(command)) this.#counts.superseded += command.siblings.length;
      return false;
    }
    if (this.#restoresSuperseded && !this.#dryRun)
      this.#deferred.push({ line, work: () => restoreComment(this.#engine, command) });
    return true;
  }

  /** A folder created from a window is replicated to every device. Backups carry their own settings instead. */
  async #begin(bucket: string): Promise<void> {
    if (!this.#fallback || this.#dryRun) return;
    const begun = this.#begun.getOrInsertComputed(bucket, () => beginBucket(this.#engine, bucket));
    // Let a later line retry.
    begun.catch(() => this.#begun.delete(bucket));
    await begun;
  }

  /** An import from a window does not wait for devices that are known to be offline. */
  #areAway(silent: readonly string[] = []): boolean {
    if (!this.#fallback || silent.length === 0) return false;
    const alive = new Set(
      this.#engine
        .members()
        .filter(({ liveness }) => liveness === 'alive')
        .map(({ record }) => record.member),
    );
    return silent.every((member) => !alive.has(member));
  }

  /** After a quorum failure, waits briefly and returns whether to retry. */
  async #mayBeBack(hasWaited: boolean): Promise<boolean> {
    const { clock } = this.#engine;
    const nowMs = clock.nowMs();
    if (this.#silentMs === undefined || (!hasWaited && nowMs - this.#silentMs >= WAIT_AGAIN_MS)) this.#silentMs = nowMs;
    if (nowMs - this.#silentMs >= DEVICES_MS) return false;
    await clock.sleep(ASK_AGAIN_MS);
    return true;
  }

  /**
   * With `bringBack`, writes the values that the import skipped as superseded or changed. Internal buckets only merge,
   * because other keys rely on their later entries.
   */
  async #restoreSkipped(keys: RestoreSupersededInit, command: ImportCommand, outcome: Outcome): Promise<Outcome> {
    if (
      !this.#restoresSuperseded ||
      command.kind === 'import-bucket' ||
      isInternalBucket(command.bucket) ||
      outcome.kind !== 'imported' ||
      outcome.superseded + outcome.changed === 0
    )
      return outcome;
    const { bucket, key } = command;
    const brought = await (command.kind === 'record'
      ? keys.ports.inTurn({ bucket, key }, () => overwriteFromBackup(keys.reach, { bucket, key }, [command], keys))
      : restoreSuperseded(keys, command, outcome.isForeign === true));
    if (brought === 0) return outcome;
    if (command.kind === 'record') keys.onChange({ bucket, key, becomes: 'earlier' });
    this.#broughtBack += Math.max(0, brought - outcome.written);
    return { ...outcome, superseded: 0, changed: 0 };
  }

  /** @throws ApiError if the line has only files with missing parts, which could never be opened. */
  async #claimFiles(command: Exclude<ImportCommand, { readonly kind: 'import-bucket' }>): Promise<void> {
    const files = filesIn(command);
    if (files.length === 0) return;
    const claims = await Promise.allSettled(files.map((file) => this.#returning.claim(command, file)));
    const errors = claims.flatMap((claim): unknown[] => (claim.status === 'rejected' ? [claim.reason] : []));
    const failure = errors.find((error) => !(error instanceof ApiError && error.code === 'NOT_FOUND'));
    if (failure !== undefined || errors.length === valuesIn(command).length) throw failure ?? errors[0];
  }

  /** Rewrites manifests to the part keys chosen by `returning-files.ts`. */
  async #renamed(command: ImportCommand): Promise<ImportCommand> {
    if (filesIn(command).length === 0 || command.kind === 'import-bucket') return command;
    if (command.kind === 'record') return this.#returning.renamed(command, command);
    return {
      ...command,
      siblings: await Promise.all(command.siblings.map((sibling) => this.#returning.renamed(command, sibling))),
    };
  }

  async #restorePartOrQuota(line: KeyLine): Promise<void> {
    const live = line.siblings.find(({ value }) => value !== undefined);
    if (live?.value === undefined) return;
    const limited = limitedBucket(line.key, live.value);
    if (limited === undefined) await this.#returning.restorePart(line.key, live.value, live.contentType);
    // A quota needs the same permission as bucket settings. It keeps its timestamp, so a later change wins.
    else if (this.#engine.standing().access === 'admin' || (await isNewBucket(this.#engine, limited)))
      await this.#keys.execute(line);
    else if ((await this.#keys.execute({ ...line, dryRun: true })).written > 0) this.#quotasSkipped += 1;
  }

  #count(line: FileLine, { kind }: ImportCommand, outcome: Outcome): void {
    if (kind === 'import-bucket') {
      this.#settings[expect(outcome, 'bucket-imported').isTaken ? 'written' : 'kept'] += 1;
      return;
    }
    const imported = expect(outcome, 'imported');
    const { written, present, superseded, changed } = imported;
    this.#away.note(imported);
    this.#counts.written += written;
    this.#counts.present += present;
    this.#counts.superseded += superseded;
    this.#counts.changed += changed;
    if (changed > 0) this.#fail(line, new ApiError('NOT_LATER', CHANGED));
  }

  #fail(line: FileLine, error: unknown): void {
    if (this.#isDone(line)) return;
    this.#counts.failures += 1;
    if (this.#failed.length < FAILURES_KEPT) this.#failed.push({ line: line.number, error: errorBody(error) });
  }
}

type KeyPorts = Omit<RestoreSupersededInit, 'onChange'>;

function keyPorts(engine: Engine, choice: ImportChoice): KeyPorts {
  const { dryRun, journal, files, resumed } = choice;
  const fallback = choice.fallback !== undefined;
  const [reader, writer] = [openKeys(engine), openKeys(engine, { files, fallback })];
  const ports = { ...withHiddenContexts(reader), put: writer.put, write: writer.write };
  return {
    ports,
    journal,
    dryRun,
    restoresSuperseded: choice.bringBack === true,
    keepsAfter: resumed?.startedAt ?? Infinity,
    records: new BackupRecords(ports),
    reach: journal === undefined ? writer : openKeys(engine, { files, fallback, journal: journalWrites(journal) }),
    execute: (line) => expectWithRetry(engine, { ...line, ...(fallback && { acceptsStale: true }) }, 'imported'),
    readCounted: async (name) => withCounts(engine, name, await ports.read(name)),
    hasOrigins: (bucket) => !isInternalBucket(bucket) && mergesAutomatically(ports, bucket),
    onMoved: (from, to) => noteMove(journal, from, to),
  };
}

async function importOne(
  engine: Engine,
  keys: RestoreSupersededInit,
  command: ImportCommand,
  { isNew, defer }: { readonly isNew: boolean; readonly defer: Defer },
): Promise<Outcome> {
  if (command.kind === 'import-bucket') return expectWithRetry(engine, command, 'bucket-imported');
  if (command.kind === 'import') return importKey(keys, { ...command, ...(isNew && { isNew }) }, defer);
  const outcome = await importRecord(keys.reach, command, isNew);
  if (outcome.written > 0) keys.onChange({ bucket: command.bucket, key: command.key, becomes: 'added' });
  return outcome;
}

/** The file manifests among a line's values. */
function filesIn(command: ImportCommand): readonly Manifest[] {
  return manifestsIn(valuesIn(command));
}

/** A line's values, excluding deletions. */
function valuesIn(
  command: ImportCommand,
): readonly { readonly value: Uint8Array | undefined; readonly contentType: string }[] {
  if (command.kind === 'import-bucket') return [];
  return (command.kind === 'record' ? [command] : command.siblings).filter(({ value }) => value !== undefined);
}
