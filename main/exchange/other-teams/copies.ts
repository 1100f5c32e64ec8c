/** The copies out of one team. The member loads this module on first use, or if its data folder has journals. */
import { randomBytes } from 'node:crypto';
import { readdir, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import * as v from 'valibot';
import { ApiError } from '../../contract/api-error.ts';
import type { Params, TeamCopy } from '../../contract/index.ts';
import { codeOf } from '../../base/disk/local-file.ts';
import { KEPT_MAX, UNDO_MS } from '../imports/imports.ts';
import { t } from '../../shared/messages/teams.ts';
import { CopyJob, isRunning, RECORD_FILE, type CopyRecord } from './copy-job.ts';
import { COPIES_DIR, type CopyPorts } from './ports.ts';

const RUNNING_MAX = 4;
/** The fields that decide whether a copy is resumed or deleted. */
const HEAD = v.object({
  version: v.literal(1),
  startedAt: v.number(),
  info: v.object({ id: v.string(), state: v.string() }),
});

export class Copies {
  /** The folders whose record is damaged or has a later format. They are left as they are. */
  readonly unreadable: string[] = [];
  readonly #ports: CopyPorts;
  readonly #root: string;
  readonly #jobs = new Map<string, CopyJob>();

  private constructor(ports: CopyPorts) {
    [this.#ports, this.#root] = [ports, join(ports.dataDir, COPIES_DIR)];
  }

  /** Continues the interrupted copies. */
  static async open(ports: CopyPorts): Promise<Copies> {
    const copies = new Copies(ports);
    for (const name of await readdir(copies.#root).catch(() => [])) {
      const folder = join(copies.#root, name);
      try {
        const record: unknown = JSON.parse(await readFile(join(folder, RECORD_FILE), 'utf8'));
        v.assert(HEAD, record);
        copies.#jobs.set(name, new CopyJob(ports, folder, record as CopyRecord));
      } catch (error) {
        // Without its record, a copy has written nothing.
        if (['ENOENT', 'ENOTDIR'].includes(codeOf(error)))
          await rm(folder, { recursive: true, force: true }).catch(() => undefined);
        else {
          ports.log('warn', 'The journal of a copy cannot be read.', { folder, err: error });
          copies.unreadable.push(folder);
        }
      }
    }
    for (const job of copies.#jobs.values()) job.resume();
    copies.#sweep();
    return copies;
  }

  /** @throws ApiError `NOT_FOUND`, `TEAM_UNAVAILABLE`, `NO_TEAM`, `FORBIDDEN`, `OVERLOADED`. */
  async start(params: Params<'startTeamCopy'>): Promise<TeamCopy> {
    const { bucket, toBucket = bucket, keys = [], folders = [], move = false, dryRun = false } = params;
    const team = this.#ports.idOf(params.team);
    const [source, target] = [await this.#ports.team(this.#ports.id), await this.#ports.team(team)];
    // Two members of one team would compare each key with itself, and a move would delete the only one.
    if (source.teamId === target.teamId) throw new ApiError('BAD_REQUEST', t.phrase('sameTeam'));
    const readOnly = (move ? [target, source] : [target]).find(({ isReader }) => isReader);
    if (readOnly !== undefined) throw new ApiError('FORBIDDEN', t.phrase('readOnly', { team: readOnly.name }));
    if (this.list().filter(isRunning).length >= RUNNING_MAX)
      throw new ApiError('OVERLOADED', t.phrase('tooManyCopies', { max: RUNNING_MAX }));
    this.#sweep();
    const id = randomBytes(8).toString('hex');
    const counts = { notes: 0, records: 0, pictures: 0, files: 0, bytes: 0 };
    const unread = { failures: [], failed: 0 };
    const tally = { done: 0, total: 0, counts, written: 0, unchanged: 0, removed: 0, shared: 0, kept: 0, ...unread };
    const job = new CopyJob(this.#ports, join(this.#root, id), {
      version: 1,
      startedAt: Date.now(),
      sourceTeamId: source.teamId,
      targetTeamId: target.teamId,
      importId: '',
      unread,
      info: { id, team, teamName: target.name, bucket, toBucket, move, state: 'reading', ...tally },
    });
    job.begin(source, target, { bucket, toBucket, keys, folders }, dryRun);
    this.#jobs.set(id, job);
    return job.info;
  }

  /** @throws ApiError `NOT_FOUND`. */
  get(id: string): CopyJob {
    const job = this.#jobs.get(id);
    if (job === undefined) throw new ApiError('NOT_FOUND', t.phrase('unknownCopy'));
    return job;
  }

  list(): readonly TeamCopy[] {
    return this.#newestFirst().map(({ info }) => info);
  }

  /** Stops a copy, and forgets it if it has not begun to write. */
  async stop(id: string): Promise<TeamCopy> {
    const job = this.get(id);
    await job.stop();
    if (!job.hasBegun) this.#jobs.delete(id);
    return job.info;
  }

  async close(): Promise<void> {
    await Promise.all([...this.#jobs.values()].map((job) => job.close()));
  }

  #newestFirst(): readonly CopyJob[] {
    return [...this.#jobs.values()].reverse().sort((a, b) => b.startedAt - a.startedAt);
  }

  /** A copy can be undone for as long as its import. */
  #sweep(): void {
    const resting = this.#newestFirst().filter(({ info }) => !isRunning(info));
    for (const [at, job] of resting.entries()) {
      if (at < KEPT_MAX && Date.now() - job.startedAt <= UNDO_MS) continue;
      this.#jobs.delete(job.info.id);
      void job.stop().then(() => job.remove());
    }
  }
}
