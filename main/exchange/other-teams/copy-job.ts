/**
 * One copy or move to another team. The writes are an import of the other team, which has its own plan and journal.
 *
 *     reading ─► preview ─► copying ─► removing (a move) ─► done, stopped or failed ─► undoing ─► undone
 *
 * Once it begins to write, its folder holds `copy.json`, `keys.json` and the journal of the deletions.
 */
import { mkdir, readFile, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { ApiError, errorWithPhrase, fromDiskError } from '../../contract/api-error.ts';
import type { FileImport, ImportFailure, KeyName, TeamCopy } from '../../contract/index.ts';
import { syncFolder, writeDurably } from '../../base/disk/durable.ts';
import { withinPart } from '../../base/engine/open-transfers.ts';
import type { ImportJob } from '../imports/import-job.ts';
import { isRunning as isImporting } from '../imports/report.ts';
import type { Failure } from '../imports/tally.ts';
import { t } from '../../shared/messages/teams.ts';
import type { CopyPorts, CopyTeam } from './ports.ts';
import { onlyInTarget, removeCopied, restoreRemoved, type Removal } from './removal.ts';
import { Selection, targetOf, type CopiedKey, type Selected } from './selection.ts';
import { systemClock } from '../../base/runtime/clock.ts';

export interface CopyRecord {
  readonly version: 1;
  readonly startedAt: number;
  /** The ids of both teams. A data folder may hold another team later. */
  readonly sourceTeamId: string;
  readonly targetTeamId: string;
  readonly importId: string;
  /** The keys that could not be read. */
  readonly unread: Failures;
  readonly info: TeamCopy;
}

type Failures = Pick<TeamCopy, 'failures' | 'failed'>;

interface SavedKeys {
  readonly selected: Selected;
  readonly copied: readonly CopiedKey[];
}

export const RECORD_FILE = 'copy.json';
const KEYS_FILE = 'keys.json';
const JOURNAL_FILE = 'removed.jsonl';
const FAILURES_MAX = 100;
const PROGRESS_MS = 200;
/** The abort reason of a member that shuts down. The saved state stays, so that the copy continues later. */
const SHUTDOWN = new ApiError('OVERLOADED', 'The member is stopping.');
const STOPPED = new ApiError('BAD_REQUEST', 'The copy was stopped.');

export function isRunning({ state }: TeamCopy): boolean {
  return state === 'reading' || state === 'copying' || state === 'removing' || state === 'undoing';
}

export class CopyJob {
  readonly #ports: CopyPorts;
  readonly #folder: string;
  #record: CopyRecord;
  /** Present from the end of reading until the keys are saved. */
  #keys: SavedKeys | undefined;
  #hasBegun: boolean;
  #work: Promise<void> = Promise.resolve();
  #abort = new AbortController();

  constructor(ports: CopyPorts, folder: string, record: CopyRecord) {
    [this.#ports, this.#folder, this.#record] = [ports, folder, record];
    this.#hasBegun = record.info.state !== 'reading';
  }

  get info(): TeamCopy {
    return this.#record.info;
  }

  get startedAt(): number {
    return this.#record.startedAt;
  }

  /** Whether the copy may have written anything. */
  get hasBegun(): boolean {
    return this.#hasBegun;
  }

  /** Reads the selection into a new import of the target, and writes it unless `dryRun` is set. */
  begin(source: CopyTeam, target: CopyTeam, selected: Selected, dryRun: boolean): void {
    const selection = new Selection(source, selected, this.#abort.signal);
    const job = target.imports.create({
      bucket: selected.toBucket,
      items: selection.items(),
      fallback: true,
      makesFolders: true,
    });
    this.#record = { ...this.#record, importId: job.info.id };
    this.#start('reading', async (signal) => {
      job.preview();
      const previewed = await this.#follow(job, signal);
      this.#record = { ...this.#record, unread: added({ failures: [], failed: 0 }, selection.failures) };
      this.#keys = { selected, copied: selection.copied };
      this.#set({ ...this.#tallyOf(previewed), ...(selection.isMaybeStale && { maybeStale: true }) });
      if (dryRun) this.#set({ state: 'preview' });
      else await this.#write(signal);
    });
  }

  run(): TeamCopy {
    this.#expect(this.info.state === 'preview');
    return this.#start('copying', (signal) => this.#write(signal));
  }

  undo(): TeamCopy {
    if (this.info.state === 'undoing' || this.info.state === 'undone') return this.info;
    this.#expect(this.#hasBegun && !isRunning(this.info));
    const { error: _, ...info } = this.info;
    this.#record = { ...this.#record, info };
    this.#abort = new AbortController();
    return this.#start('undoing', async (signal) => {
      await this.#save({ done: 0, total: 0 });
      await this.#revert(signal);
    });
  }

  /** Continues what a restart has interrupted. */
  resume(): void {
    const { state } = this.info;
    if (state === 'undoing') this.#start(state, (signal) => this.#revert(signal));
    else if (isRunning(this.info)) this.#start(state, (signal) => this.#finish(signal));
  }

  async progress(): Promise<TeamCopy> {
    await withinPart(systemClock, this.#work);
    return this.info;
  }

  /** An undo is not stopped. */
  async stop(): Promise<void> {
    if (this.info.state === 'undoing' || (this.#hasBegun && !isRunning(this.info))) return;
    this.#abort.abort(STOPPED);
    await this.#work;
    if (this.#hasBegun) return;
    await this.#import().then(
      ({ target, job }) => target.imports.stop(job),
      // The import has failed, or its team is gone.
      () => undefined,
    );
    if (this.info.state !== 'failed') this.#set({ state: 'stopped', written: 0 });
  }

  async close(): Promise<void> {
    this.#abort.abort(SHUTDOWN);
    await this.#work;
  }

  remove(): Promise<void> {
    return rm(this.#folder, { recursive: true, force: true }).catch((error: unknown) =>
      this.#ports.log('warn', 'The journal of a copy could not be deleted.', { err: error }),
    );
  }

  async #write(signal: AbortSignal): Promise<void> {
    const { job } = await this.#import();
    signal.throwIfAborted();
    await mkdir(this.#folder, { recursive: true, mode: 0o700 });
    await writeDurably(join(this.#folder, KEYS_FILE), JSON.stringify(this.#keys));
    await this.#save({ state: 'copying', done: 0, written: 0 });
    await syncFolder(dirname(this.#folder));
    [this.#hasBegun, this.#keys] = [true, undefined];
    job.run();
    await this.#finish(signal);
  }

  async #finish(signal: AbortSignal): Promise<void> {
    const { target, job } = await this.#import();
    const imported = await this.#follow(job, signal);
    if (this.info.move) {
      const source = await this.#source();
      const { selected, copied } = await this.#savedKeys();
      await this.#save({ state: 'removing', done: 0, total: copied.length, removed: 0, shared: 0 });
      const [failed, keys] = [new Set(imported.failures.map(({ key }) => key)), new Set(selected.keys)];
      const isSelected = ({ bucket, key }: KeyName): boolean =>
        bucket === selected.bucket && (keys.has(key) || selected.folders.some((prefix) => key.startsWith(prefix)));
      await removeCopied(
        {
          source,
          target,
          targetOf: (name) => targetOf(name, selected),
          // The import names only its first failures.
          hasFailed: ({ key }) => failed.has(key) || imported.failed > imported.failures.length,
          isSelected,
          isNamed: ({ bucket, key }) => bucket === selected.bucket && keys.has(key),
          journal: join(this.#folder, JOURNAL_FILE),
          signal,
          onResults: (results) => this.#count(results),
        },
        copied,
      );
    }
    await this.#save({ state: 'done' });
  }

  /** The source is restored first, so that a failure leaves the keys in both teams. */
  async #revert(signal: AbortSignal): Promise<void> {
    const source = await this.#source();
    const taken = await restoreRemoved(source, join(this.#folder, JOURNAL_FILE), signal);
    this.#set({ removed: 0 });
    const { target, job } = await this.#import();
    await job.stop();
    const { selected, copied } = await this.#savedKeys();
    job.undo(
      await onlyInTarget({ source, target, targetOf: (name) => targetOf(name, selected), signal }, copied, taken),
    );
    const { failures, failed, kept = 0 } = await this.#follow(job, signal);
    await this.#save({ state: failed === 0 ? 'undone' : 'failed', failures, failed, kept });
  }

  /** Mirrors the import's progress until it rests. @throws its error, or the signal's reason. */
  async #follow(job: ImportJob, signal: AbortSignal): Promise<FileImport> {
    while (isImporting(job.info) && !signal.aborted) {
      this.#set(this.#tallyOf(job.info));
      await job.changed(PROGRESS_MS);
    }
    if (signal.reason === STOPPED) await job.stop();
    const { state, error } = job.info;
    this.#set(this.#tallyOf(job.info));
    signal.throwIfAborted();
    if (error !== undefined) throw new ApiError(error.code, error.phrase ?? error.message);
    if (state === 'stopped') throw STOPPED;
    return job.info;
  }

  #tallyOf({ done, total, counts, written, unchanged, failures, failed }: FileImport): Partial<TeamCopy> {
    const { unread } = this.#record;
    const all = [...unread.failures, ...failures].slice(0, FAILURES_MAX);
    return { done, total, counts, written, unchanged, failures: all, failed: unread.failed + failed };
  }

  #count(results: readonly Removal[]): void {
    const count = (kind: Removal): number => results.filter((result) => result === kind).length;
    const { done, removed, shared } = this.info;
    const failures = results.filter((result) => typeof result === 'object');
    this.#set({
      done: done + results.length,
      removed: removed + count('removed'),
      shared: shared + count('shared'),
      ...added(this.info, failures),
    });
  }

  async #savedKeys(): Promise<SavedKeys> {
    return JSON.parse(await readFile(join(this.#folder, KEYS_FILE), 'utf8')) as SavedKeys;
  }

  async #import(): Promise<{ readonly target: CopyTeam; readonly job: ImportJob }> {
    const target = await this.#ports.team(this.info.team);
    const job = target.teamId === this.#record.targetTeamId ? target.imports.find(this.#record.importId) : undefined;
    if (job === undefined) throw new ApiError('NOT_FOUND', t.phrase('unknownCopy'));
    return { target, job };
  }

  async #source(): Promise<CopyTeam> {
    const source = await this.#ports.team(this.#ports.id);
    if (source.teamId !== this.#record.sourceTeamId) throw new ApiError('NOT_FOUND', t.phrase('unknownCopy'));
    return source;
  }

  #start(state: TeamCopy['state'], work: (signal: AbortSignal) => Promise<void>): TeamCopy {
    const { signal } = this.#abort;
    this.#set({ state });
    this.#work = work(signal).catch(async (thrown: unknown) => {
      if (signal.reason === SHUTDOWN) return;
      const error = fromDiskError(thrown);
      if (!(error instanceof ApiError)) this.#ports.log('error', 'A copy failed.', { err: error });
      const end: Partial<TeamCopy> =
        error === STOPPED ? { state: 'stopped' } : { state: 'failed', error: errorWithPhrase(error) };
      if (this.#hasBegun) await this.#save(end).catch(() => undefined);
      this.#set(end);
    });
    return this.info;
  }

  /** Clients see a final state only once it is on disk. */
  async #save(change: Partial<TeamCopy>): Promise<void> {
    const record = { ...this.#record, info: { ...this.info, ...change } };
    await writeDurably(join(this.#folder, RECORD_FILE), JSON.stringify(record));
    this.#set(change);
  }

  #set(change: Partial<TeamCopy>): void {
    this.#record = { ...this.#record, info: { ...this.info, ...change } };
  }

  #expect(isAllowed: boolean): void {
    if (!isAllowed) throw new ApiError('BAD_REQUEST', t.phrase('wrongState', { state: this.info.state }));
  }
}

function added({ failures, failed }: Failures, more: readonly Failure[]): Failures {
  const named = more.slice(0, FAILURES_MAX - failures.length).map(({ key, error }): ImportFailure => {
    const { code, message, phrase } = errorWithPhrase(error);
    return { key, code, message, ...(phrase && { phrase }) };
  });
  return { failures: [...failures, ...named], failed: failed + more.length };
}
