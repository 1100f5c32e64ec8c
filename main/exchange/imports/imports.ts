/** The imports of this device. Each has a folder below `imports/` in the data folder. */
import { randomBytes } from 'node:crypto';
import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { ApiError } from '../../contract/api-error.ts';
import type { FileImport } from '../../contract/index.ts';
import { t } from '../../shared/messages/imports.ts';
import { asFolder, ImportJob } from './import-job.ts';
import type { ImportTeam } from './ports.ts';
import type { Item } from './reader.ts';
import { loadRecord } from './record.ts';
import { isRunning } from './report.ts';
import { NO_TALLY } from './tally.ts';

export interface NewImport {
  readonly bucket: string;
  readonly prefix?: string;
  /** Absolute paths. Without them, the files are uploaded. */
  readonly paths?: readonly string[];
  /** Items from another team of this device, instead of files. */
  readonly items?: AsyncIterable<Item>;
  /** Uses the offline fallback. */
  readonly fallback?: boolean;
  /** Gives new buckets the settings of a folder that was made in a window. */
  readonly makesFolders?: boolean;
}

export const ID_DIGITS = 16;
/** Each import that reads has a worker. */
const RUNNING_MAX = 4;
/** The number of imports that wait for their client, and of those that can be undone. The oldest give way. */
export const KEPT_MAX = 20;
/** An unused plan is deleted after this long. */
const IDLE_MS = 3_600_000;
export const UNDO_MS = 7 * 24 * 3_600_000;
const SWEEP_MS = 10 * 60_000;

export class Imports {
  /** The folders whose record is damaged or has a later format. They are left as they are. */
  readonly unreadable: string[] = [];
  readonly #team: ImportTeam;
  readonly #root: string;
  readonly #jobs = new Map<string, ImportJob>();
  readonly #timer = setInterval(() => this.#sweep(), SWEEP_MS).unref();

  private constructor(team: ImportTeam, dataDir: string) {
    [this.#team, this.#root] = [team, join(dataDir, 'imports')];
  }

  /** Deletes what earlier imports have left behind, and continues the interrupted ones once `ready` has settled. */
  static async open(team: ImportTeam, dataDir: string, ready: Promise<unknown>): Promise<Imports> {
    const imports = new Imports(team, dataDir);
    for (const name of await readdir(imports.#root).catch(() => [])) {
      const folder = join(imports.#root, name);
      try {
        const record = await loadRecord(folder);
        if (record?.team !== team.id) await rm(folder, { recursive: true, force: true }).catch(() => undefined);
        else imports.#jobs.set(record.info.id, new ImportJob(team, folder, record));
      } catch (error) {
        team.log('warn', 'The record of an import cannot be read.', { folder, err: error });
        imports.unreadable.push(folder);
      }
    }
    for (const job of imports.#jobs.values()) job.resume(ready);
    imports.#sweep();
    return imports;
  }

  /** @throws ApiError `OVERLOADED`. */
  create({ bucket, prefix = '', paths, items, fallback = false, makesFolders = false }: NewImport): ImportJob {
    this.checkRoom();
    this.#sweep();
    const id = randomBytes(ID_DIGITS / 2).toString('hex');
    const counts = { notes: 0, records: 0, pictures: 0, files: 0, bytes: 0 };
    const found = { total: 0, counts, tables: [], leftOut: [], leftOutCounts: {} };
    const info: FileImport = { id, bucket, prefix: asFolder(prefix), state: 'open', ...found, ...NO_TALLY };
    const record = { format: 1, team: this.#team.id, startedAt: Date.now(), fallback, makesFolders, info } as const;
    const job = new ImportJob(
      this.#team,
      join(this.#root, id),
      { ...record, ...(items && { isCopy: true }) },
      paths,
      items,
    );
    this.#jobs.set(id, job);
    return job;
  }

  /** @throws ApiError `OVERLOADED` if no further import may run. */
  checkRoom(): void {
    if (this.list().filter(isRunning).length >= RUNNING_MAX)
      throw new ApiError('OVERLOADED', t.phrase('tooMany', { max: RUNNING_MAX }));
  }

  /** @throws ApiError `NOT_FOUND`. */
  get(id: string): ImportJob {
    const job = this.#jobs.get(id);
    if (job === undefined) throw new ApiError('NOT_FOUND', t.phrase('unknown'));
    return job;
  }

  find(id: string): ImportJob | undefined {
    return this.#jobs.get(id);
  }

  list(): readonly FileImport[] {
    return this.#newestFirst()
      .filter(({ isCopy }) => !isCopy)
      .map(({ info }) => info);
  }

  /** Stops an import, and forgets it if it has not begun to write. */
  async stop(job: ImportJob): Promise<FileImport> {
    await job.stop();
    if (!job.hasBegun) await this.#forget(job);
    return job.info;
  }

  /** @param hasLeft This device has left the team, whose values the journals contain. */
  async close(hasLeft: boolean): Promise<void> {
    clearInterval(this.#timer);
    for (const job of this.#newestFirst()) {
      await job.close();
      if (hasLeft || !job.hasBegun) await this.#forget(job);
    }
  }

  #newestFirst(): readonly ImportJob[] {
    return [...this.#jobs.values()].reverse().sort((a, b) => b.startedAt - a.startedAt);
  }

  #forget(job: ImportJob): Promise<void> {
    this.#jobs.delete(job.info.id);
    return job.remove();
  }

  #sweep(): void {
    const resting = this.#newestFirst().filter(({ info }) => !isRunning(info));
    const isIdle = ({ usedMs }: ImportJob): boolean => performance.now() - usedMs > IDLE_MS;
    for (const [at, job] of resting.filter(({ hasBegun }) => !hasBegun).entries())
      if (at >= KEPT_MAX || isIdle(job)) void this.stop(job);
    // Imports that wrote nothing do not displace the others.
    const begun = resting.filter(({ hasBegun }) => hasBegun);
    for (const jobs of [begun.filter(({ info }) => info.written > 0), begun.filter(({ info }) => info.written === 0)])
      for (const [at, job] of jobs.entries())
        if (at >= KEPT_MAX || Date.now() - job.startedAt > UNDO_MS) void this.#forget(job);
        else if (isIdle(job)) void job.dropScratch();
  }
}
