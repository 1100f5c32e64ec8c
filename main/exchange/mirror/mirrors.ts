/** Starts, resumes and stops the mirrors of a member. The code that runs a mirror is loaded only if there is one. */
import { ApiError } from '../../contract/api-error.ts';
import type { KeyName, Mirror, MirrorAnswer } from '../../contract/index.ts';
import { isReader } from '../../base/engine/access.ts';
import type { Ownership } from '../../base/engine/engine.ts';
import type { Route } from '../../data/folder-moves/routes.ts';
import { beginBucket } from '../../data/folders/everywhere.ts';
import { t } from '../../shared/messages/mirror.ts';
import { SerialQueue } from '../../shared/serial-queue.ts';
import { within } from '../../base/runtime/clock.ts';
import { savedValueOrUndefined } from '../../base/runtime/saved.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { WorkQueue } from '../../base/runtime/work-queue.ts';
import type { UnstoredSaves } from '../../base/disk/saves.ts';
import type { Presence } from '../working-copies/presence.ts';
import { MirrorList } from './mirror-list.ts';
import { toMirrorError } from './problems.ts';
import { requireApart, resolveRoot } from './roots.ts';
import type { Runner } from './runner.ts';
import { savedSettings, type MirrorSettings } from './settings.ts';
import type { StalledFolder } from './stalled-folder.ts';
import type { MirrorServices } from './team.ts';
import { describeUnstored } from './held-saves.ts';

export interface MirrorsInit extends MirrorServices {
  readonly ownership: Pick<Ownership, 'ownsAll' | 'follow'>;
  readonly presence: Pick<Presence, 'publish'>;
  readonly team: string;
  readonly dataDir: string;
}

interface Halted {
  readonly settings: MirrorSettings;
  readonly to: KeyName;
}

/** The mirrors of every team in this process. A mirror that overlaps another team's would upload that team's files. */
const ofAllTeams = new Set<Mirrors>();

export class Mirrors {
  readonly #init: MirrorsInit;
  readonly #list: MirrorList;
  readonly #runners = new Map<string, Runner>();
  /** The mirrors whose bucket is moving, or has moved to where they cannot follow. A pass would remove their files. */
  readonly #halted = new Map<string, Halted>();
  /** The folders of the halted mirrors, by bucket. */
  readonly #stalled = new Map<string, StalledFolder>();
  readonly #moves: WorkQueue;
  readonly #scope: Scope;
  readonly #resumed: Promise<void>;
  /** Starting and stopping take turns. */
  readonly #queue = new SerialQueue();

  /** Resumes the stored mirrors in the background. Emits `mirrors` when `list` changes. */
  constructor(scope: Scope, init: MirrorsInit) {
    this.#scope = scope;
    this.#init = init;
    this.#list = new MirrorList(scope, init.dataDir, init.store);
    ofAllTeams.add(this);
    scope.onStop(async () => {
      ofAllTeams.delete(this);
      await this.#queue.settled();
    });
    scope.onStop(
      init.engine.onNotice(({ kind }) => {
        if (kind !== 'members') return;
        for (const runner of this.#runners.values()) runner.retryNow();
        this.#announce();
      }),
    );
    this.#moves = new WorkQueue(scope, {
      run: () => this.#queue.run(() => this.#followMoves()).then(() => 'done'),
      failure: 'A mirror could not follow its folder; it is tried again.',
    });
    scope.onStop(init.folderMoves.onChange(() => this.#moves.add()));
    this.#resumed = this.#resume().catch((error: unknown) =>
      scope.log('error', 'The mirrors could not be resumed.', { err: error }),
    );
    void this.#queue.run(() => this.#resumed);
  }

  get unstored(): UnstoredSaves {
    const all = [...this.#runners.values()].map(({ unstored }) => unstored);
    for (const [bucket, halted] of this.#halted) {
      const paths = this.#stalled.get(bucket)?.unstored;
      if (paths !== undefined) all.push(describeUnstored(describeHalted(halted), paths));
    }
    const isStoring = all.some((one) => one.isStoring);
    return { held: all.flatMap(({ held }) => held), writing: all.flatMap(({ writing }) => writing), isStoring };
  }

  async list(): Promise<readonly Mirror[]> {
    await this.#resumed;
    const halted = [...this.#halted.values()].map(describeHalted);
    return [...[...this.#runners.values()].map(({ info }) => info), ...halted];
  }

  /** @throws ApiError `BAD_REQUEST`. */
  async start(bucket: string, dir: string, waitMs: number | undefined, keepDates?: boolean): Promise<Mirror> {
    const runner = await this.#queue.run(() => this.#start(bucket, dir));
    if (keepDates !== undefined) await runner.setKeepDates(keepDates);
    await this.#queue.run(() => this.#list.update());
    const synced = runner.syncAndRelease();
    await (waitMs === undefined ? synced : within(this.#scope.clock, waitMs, synced));
    return runner.info;
  }

  /** Checks that the mirror could start, and changes nothing. */
  async preview(bucket: string, given: string): Promise<Mirror> {
    await this.#resumed;
    const dir = await resolveRoot(given);
    if (this.#bucketSettings(bucket)?.dir !== dir) await this.#requireUsable(bucket, dir);
    return { bucket, dir, state: 'paused', files: 0, conflicts: 0, problems: [], problemCount: 0 };
  }

  /** @throws ApiError `NOT_FOUND`, `BAD_REQUEST`, or `CHANGED_MEANWHILE` if the mirror has no question. */
  async answer(bucket: string, answer: MirrorAnswer): Promise<Mirror> {
    await this.#resumed;
    const runner = this.#find(bucket);
    // Another team may have taken the folder while this device was not a member of this one.
    if (runner.settings.isReset === 'paused') await this.#requireApart(bucket, runner.settings.dir);
    await runner.answer(answer);
    return runner.info;
  }

  /** @throws ApiError `NOT_FOUND`, or `CHANGED_MEANWHILE` if the file cannot be released. */
  async release(bucket: string, path: string): Promise<Mirror> {
    await this.#resumed;
    const runner = this.#find(bucket);
    if (!(await runner.release(path))) throw new ApiError('CHANGED_MEANWHILE', t.phrase('notWaiting', { path }));
    return runner.info;
  }

  /** @throws ApiError `NOT_FOUND`. */
  end(bucket: string): Promise<void> {
    return this.#queue.run(async () => {
      const halted = this.#halted.get(bucket);
      const runner = halted === undefined ? this.#find(bucket) : await this.#run(halted.settings);
      await this.#list.remove(runner.settings.id);
      await runner.erase();
      await this.#stop(runner);
      this.#moves.add();
    });
  }

  async #resume(): Promise<void> {
    for (const settings of await this.#list.update())
      if (settings.team === this.#init.team && !this.#haltIfMoved(settings)) await this.#run(settings);
    this.#moves.add();
  }

  async #followMoves(): Promise<void> {
    const { engine, store, folderMoves } = this.#init;
    for (const runner of this.#runners.values()) if (this.#haltIfMoved(runner.settings)) await this.#stop(runner);
    for (const [bucket, halted] of this.#halted) {
      // A runner saves changes to its settings.
      const settings = savedValueOrUndefined(await savedSettings(store).read(halted.settings.id)) ?? halted.settings;
      const { to, marks, rules, next } = this.#routeOf(settings);
      this.#halted.set(bucket, { settings, to: next ?? to });
      await this.#watchHalted(settings);
      const isTaken = this.#runners.has(to.bucket) || this.#halted.has(to.bucket);
      const isRefused = to.bucket !== bucket && (isTaken || engine.bucketSettings(to.bucket).resolution === 'lww');
      if (next !== undefined || to.key !== '' || isRefused) continue;
      const moved = { ...settings, bucket: to.bucket, marks };
      if (to.bucket !== bucket) moved.settledDeletion = await folderMoves.deletions.latest(to.bucket, marks);
      if (rules.length > 0) await (await import('./runner.ts')).moveLedger(this.#init, settings, moved);
      await this.#run(moved, bucket);
      await this.#list.update();
    }
  }

  async #watchHalted(settings: MirrorSettings): Promise<void> {
    if (this.#stalled.has(settings.bucket)) return;
    const { StalledFolder } = await import('./stalled-folder.ts');
    this.#stalled.set(settings.bucket, new StalledFolder(this.#scope, this.#init, settings));
  }

  #haltIfMoved(settings: MirrorSettings): boolean {
    const { to, rules, next } = this.#routeOf(settings);
    if (rules.length === 0 && next === undefined) return false;
    this.#halted.set(settings.bucket, { settings, to: next ?? to });
    return true;
  }

  #routeOf({ bucket, marks = {} }: MirrorSettings): Route {
    return this.#init.folderMoves.routes.ofPlace({ bucket, key: '' }, marks);
  }

  async #stop(runner: Runner): Promise<void> {
    this.#runners.delete(runner.settings.bucket);
    this.#follow();
    this.#announce();
    await runner.stop();
  }

  async #start(bucket: string, given: string): Promise<Runner> {
    const { engine, team } = this.#init;
    const dir = await resolveRoot(given);
    const running = this.#runners.get(bucket);
    if (running?.settings.dir === dir) return running;
    const other = this.#bucketSettings(bucket);
    if (other?.dir === dir) return this.#begin(other);
    await this.#requireUsable(bucket, dir);
    const settings = await (await import('./runner.ts')).prepareMirrorFolder(this.#scope.clock, { bucket, dir, team });
    if (!isReader(engine)) await beginBucket(engine, bucket);
    return this.#begin(settings);
  }

  #bucketSettings(bucket: string): MirrorSettings | undefined {
    return (this.#runners.get(bucket) ?? this.#halted.get(bucket))?.settings;
  }

  async #requireUsable(bucket: string, dir: string): Promise<void> {
    const { engine } = this.#init;
    const other = this.#bucketSettings(bucket);
    if (other !== undefined) throw new ApiError('BAD_REQUEST', t.phrase('hasOther', { bucket, dir: other.dir }));
    await this.#requireApart(bucket, dir);
    if (engine.bucketSettings(bucket).resolution === 'lww')
      throw new ApiError('BAD_REQUEST', t.phrase('lastWriterWins', { bucket }));
  }

  async #requireApart(bucket: string, dir: string): Promise<void> {
    const roots: string[] = [];
    for (const mirrors of ofAllTeams)
      for (const one of await mirrors.list()) if (mirrors !== this || one.bucket !== bucket) roots.push(one.dir);
    await requireApart(dir, this.#init.dataDir, roots);
  }

  /** The mirror follows none of the moves and deletions that are known now. */
  async #begin(given: MirrorSettings): Promise<Runner> {
    const { store, folderMoves } = this.#init;
    const { bucket } = given;
    const marks = folderMoves.routes.marksAt({ bucket, key: '' });
    const settings = { ...given, marks, settledDeletion: await folderMoves.deletions.latest(bucket, marks) };
    await savedSettings(store).put(settings.id, settings);
    return this.#run(settings);
  }

  async #run(settings: MirrorSettings, formerBucket = settings.bucket): Promise<Runner> {
    const { Runner } = await import('./runner.ts');
    await this.#stalled.get(formerBucket)?.stop();
    this.#stalled.delete(formerBucket);
    const runner = new Runner(this.#scope, this.#init, settings, () => this.#announce());
    this.#halted.delete(formerBucket);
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

  /** A reader's saves cause no conflict, so nobody needs to know what a reader has open. */
  #announce(): void {
    const { engine, presence } = this.#init;
    const files = [...this.#runners].flatMap(([bucket, { openKeys }]) =>
      openKeys.map((key) => ({ bucket, key, open: 'yes' as const })),
    );
    presence.publish('mirrors', isReader(engine) ? [] : files);
  }

  #find(bucket: string): Runner {
    const runner = this.#runners.get(bucket);
    if (runner === undefined) throw new ApiError('NOT_FOUND', t.phrase('none', { bucket }));
    return runner;
  }
}

function describeHalted({ settings: { bucket, dir }, to }: Halted): Mirror {
  const error = toMirrorError(
    new ApiError('CHANGED_MEANWHILE', t.phrase('bucketMoved', { to: `${to.bucket}/${to.key}` })),
  );
  return { bucket, dir, state: 'failed', files: 0, conflicts: 0, problems: [], problemCount: 0, error };
}
