/** Starts, resumes and stops the mirrors of a member. The code that runs a mirror is loaded only if there is one. */
import { ApiError } from '../../contract/api-error.ts';
import type { Mirror, MirrorAnswer } from '../../contract/index.ts';
import { isReader } from '../../base/engine/access.ts';
import type { Ownership } from '../../base/engine/engine.ts';
import { beginBucket } from '../../data/records/everywhere.ts';
import { t } from '../../shared/messages/mirror.ts';
import { SerialQueue } from '../../shared/serial-queue.ts';
import { within } from '../../base/runtime/clock.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { requireApart, resolveRoot } from './roots.ts';
import type { Runner } from './runner.ts';
import { savedSettings, type MirrorSettings } from './settings.ts';
import type { MirrorServices } from './team.ts';

export interface MirrorsInit extends MirrorServices {
  readonly ownership: Pick<Ownership, 'ownsAll' | 'follow'>;
  readonly team: string;
  readonly dataDir: string;
}

/** The mirrors of every team in this process. A mirror that overlaps another team's would upload that team's files. */
const ofAllTeams = new Set<Mirrors>();

export class Mirrors {
  readonly #init: MirrorsInit;
  readonly #runners = new Map<string, Runner>();
  readonly #scope: Scope;
  readonly #resumed: Promise<void>;
  /** Starting and stopping take turns. */
  readonly #queue = new SerialQueue();

  /** Resumes the stored mirrors in the background. Emits `mirrors` when `list` changes. */
  constructor(scope: Scope, init: MirrorsInit) {
    this.#scope = scope;
    this.#init = init;
    ofAllTeams.add(this);
    scope.onStop(async () => {
      ofAllTeams.delete(this);
      await this.#queue.settled();
    });
    scope.onStop(
      init.engine.onNotice(({ kind }) => {
        if (kind === 'members') for (const runner of this.#runners.values()) runner.retryNow();
      }),
    );
    this.#resumed = this.#resume().catch((error: unknown) =>
      scope.log('error', 'The mirrors could not be resumed.', { err: error }),
    );
    void this.#queue.run(() => this.#resumed);
  }

  async list(): Promise<readonly Mirror[]> {
    await this.#resumed;
    return [...this.#runners.values()].map(({ info }) => info);
  }

  /** @throws ApiError `BAD_REQUEST`. */
  async start(bucket: string, dir: string, waitMs: number | undefined): Promise<Mirror> {
    const runner = await this.#queue.run(() => this.#start(bucket, dir));
    await (waitMs === undefined ? runner.syncNow() : within(this.#scope.clock, waitMs, runner.syncNow()));
    return runner.info;
  }

  /** @throws ApiError `NOT_FOUND`, or `CHANGED_MEANWHILE` if the mirror has no question. */
  async answer(bucket: string, answer: MirrorAnswer): Promise<Mirror> {
    await this.#resumed;
    const runner = this.#find(bucket);
    await runner.answer(answer);
    return runner.info;
  }

  /** @throws ApiError `NOT_FOUND`. */
  end(bucket: string): Promise<void> {
    return this.#queue.run(async () => {
      await this.#find(bucket).erase();
      this.#runners.delete(bucket);
      this.#follow();
    });
  }

  async #resume(): Promise<void> {
    for (const [id, read] of await savedSettings(this.#init.store).all())
      if ('problem' in read)
        this.#scope.log('error', 'A mirror was not resumed, because its settings are unreadable.', { id });
      else if (read.value.team === this.#init.team) await this.#run(read.value);
  }

  async #start(bucket: string, given: string): Promise<Runner> {
    const { engine, store, team, dataDir } = this.#init;
    const dir = await resolveRoot(given);
    const running = this.#runners.get(bucket);
    if (running?.settings.dir === dir) return running;
    if (running !== undefined)
      throw new ApiError('BAD_REQUEST', t.phrase('hasOther', { bucket, dir: running.settings.dir }));
    const roots = (await Promise.all([...ofAllTeams].map((mirrors) => mirrors.list()))).flat().map((one) => one.dir);
    await requireApart(dir, dataDir, roots);
    if (engine.bucketSettings(bucket).resolution === 'lww')
      throw new ApiError('BAD_REQUEST', t.phrase('lastWriterWins', { bucket }));
    const settings = await (await import('./runner.ts')).prepare(this.#scope.clock, { bucket, dir, team });
    if (!isReader(engine)) await beginBucket(engine, bucket);
    await savedSettings(store).put(settings.id, settings);
    return this.#run(settings);
  }

  async #run(settings: MirrorSettings): Promise<Runner> {
    const { Runner } = await import('./runner.ts');
    const runner = new Runner(this.#scope, this.#init, settings);
    this.#runners.set(settings.bucket, runner);
    this.#follow();
    return runner;
  }

  /** Asks the owners to report changes of the keys that this device does not store. */
  #follow(): void {
    const { ownership } = this.#init;
    ownership.follow([...this.#runners.keys()], (name) => {
      if (name !== undefined) this.#runners.get(name.bucket)?.teamChanged(name.key);
      else for (const [bucket, runner] of this.#runners) if (!ownership.ownsAll(bucket)) runner.teamChanged();
    });
    this.#scope.emit({ type: 'mirrors' });
  }

  #find(bucket: string): Runner {
    const runner = this.#runners.get(bucket);
    if (runner === undefined) throw new ApiError('NOT_FOUND', t.phrase('none', { bucket }));
    return runner;
  }
}
