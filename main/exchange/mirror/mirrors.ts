/** Starts, resumes and stops the mirrors of a member. The code that runs a mirror is loaded only if there is one. */
import { ApiError } from '../../contract/api-error.ts';
import type { Mirror, MirrorAnswer } from '../../contract/index.ts';
import { isReader } from '../../base/engine/access.ts';
import type { Ownership } from '../../base/engine/engine.ts';
import { beginBucket } from '../../data/records/everywhere.ts';
import { t } from '../../shared/messages/mirror.ts';
import { SerialQueue } from '../../shared/serial-queue.ts';
import { requireApart, resolveRoot } from './roots.ts';
import type { Runner } from './runner.ts';
import { readSettings, settingsRow, type MirrorSettings } from './settings.ts';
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
  readonly #handlers = new Set<() => void>();
  readonly #stopNotices: () => void;
  readonly #resumed: Promise<void>;
  /** Starting and stopping take turns. */
  readonly #queue = new SerialQueue();

  /** Resumes the stored mirrors in the background. */
  constructor(init: MirrorsInit) {
    this.#init = init;
    ofAllTeams.add(this);
    this.#stopNotices = init.engine.onNotice(({ kind }) => {
      if (kind === 'members') for (const runner of this.#runners.values()) runner.retryNow();
    });
    this.#resumed = this.#resume().catch((error: unknown) =>
      init.log('error', 'The mirrors could not be resumed.', { err: error }),
    );
    void this.#queue.run(() => this.#resumed);
  }

  /** Subscribes to changes of `list`. Returns a function that unsubscribes. */
  onChange(handler: () => void): () => void {
    this.#handlers.add(handler);
    return () => void this.#handlers.delete(handler);
  }

  async list(): Promise<readonly Mirror[]> {
    await this.#resumed;
    return [...this.#runners.values()].map(({ info }) => info);
  }

  /** @throws ApiError `BAD_REQUEST`. */
  async start(bucket: string, dir: string, waitMs: number | undefined): Promise<Mirror> {
    const runner = await this.#queue.run(() => this.#start(bucket, dir));
    let timer: NodeJS.Timeout | undefined;
    await new Promise<void>((resolve, reject) => {
      if (waitMs !== undefined) timer = setTimeout(resolve, waitMs);
      runner.syncNow().then(resolve, reject);
    });
    clearTimeout(timer);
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

  /** Interrupts the mirrors, which resume at the next start. */
  async stop(): Promise<void> {
    ofAllTeams.delete(this);
    this.#stopNotices();
    await this.#queue.settled();
    await Promise.all([...this.#runners.values()].map((runner) => runner.stop()));
  }

  async #resume(): Promise<void> {
    for (const settings of await readSettings(this.#init.store))
      if (settings.team === this.#init.team) await this.#run(settings);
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
    const settings = await (await import('./runner.ts')).prepare({ bucket, dir, team });
    if (!isReader(engine)) await beginBucket(engine, bucket);
    await store.commit([settingsRow(settings.id, settings)]);
    return this.#run(settings);
  }

  async #run(settings: MirrorSettings): Promise<Runner> {
    const { Runner } = await import('./runner.ts');
    const runner = new Runner(this.#init, settings, () => this.#changed());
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
    this.#changed();
  }

  #changed(): void {
    for (const handler of this.#handlers) handler();
  }

  #find(bucket: string): Runner {
    const runner = this.#runners.get(bucket);
    if (runner === undefined) throw new ApiError('NOT_FOUND', t.phrase('none', { bucket }));
    return runner;
  }
}
