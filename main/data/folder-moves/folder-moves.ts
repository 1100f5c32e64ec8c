/** The moves of prefixes that this device knows, and the records that a job writes about its own. */
import { type CausalContext, EMPTY_CONTEXT, union } from '../../../p2p/index.ts';
import { readKeysInGroups } from '../../base/engine/every-key.ts';
import { unlessRefused } from '../../base/engine/outcomes.ts';
import { mergesAutomatically, openKeys } from '../../base/engine/keys.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { WorkQueue } from '../../base/runtime/work-queue.ts';
import type { KeyName, MoveItem } from '../../contract/index.ts';
import { FOLDER_MOVES_BUCKET } from '../../base/formats/internal-buckets.ts';
import { folderOf } from '../../shared/links/resolve.ts';
import { isSameKey } from '../../shared/same-key.ts';
import { hasNoLiveKeys, isKnownEmpty } from '../columns/contents.ts';
import { covering, hashOfParts, isLive } from '../../base/formats/versions.ts';
import { numberedMark } from '../moves/record/marks.ts';
import { FolderDeletions } from './deletions.ts';
import { Entries, type EntriesInit, type FolderMove } from './entries.ts';
import { asContext, CARRIED, decodeFolderMoveMarks } from './marks.ts';
import { FolderRemovals } from './removals.ts';
import { folderContainsKey, Routes } from './routes.ts';

export type KnownMoves = Pick<FolderMoves, 'routes' | 'onChange'>;

type Steps = readonly { readonly from: KeyName }[];

/** Keeps a record below the size of a value. A move that leaves more keys behind forwards nothing. */
const STAYED_MAX = 400;

export class FolderMoves {
  readonly removals: FolderRemovals;
  readonly deletions: FolderDeletions;
  readonly #init: EntriesInit;
  readonly #entries: Entries;
  readonly #handlers = new Set<() => void>();
  /** The jobs that this device has run since it started. */
  readonly #ownJobs = new Set<string>();
  #routes: Routes | undefined;

  private constructor(init: EntriesInit) {
    this.#init = init;
    this.removals = new FolderRemovals(init);
    this.deletions = new FolderDeletions(init);
    this.#entries = new Entries(init, () => {
      this.#routes = undefined;
      for (const handler of this.#handlers) handler();
    });
  }

  /** Resolves when the stored entries are known, because every creation depends on them. */
  static async open(scope: Scope, init: EntriesInit): Promise<FolderMoves> {
    const moves = new FolderMoves(init);
    const loads = new WorkQueue(scope, {
      run: () => moves.#entries.load().then(() => 'done'),
      failure: 'The moves of folders could not be read.',
    });
    scope.onStop(init.engine.onKeyChange(FOLDER_MOVES_BUCKET, () => loads.add()));
    loads.add();
    await loads.idle();
    return moves;
  }

  get routes(): Routes {
    return (this.#routes ??= new Routes(this.#entries.all));
  }

  /** Calls the handler whenever `routes` has changed. */
  onChange(handler: () => void): () => void {
    this.#handlers.add(handler);
    return () => void this.#handlers.delete(handler);
  }

  /** Describes the folders among a job's items. */
  async plan(items: readonly MoveItem[], steps: Steps, undoes?: string): Promise<readonly FolderMove[]> {
    const { engine } = this.#init;
    const folders = items.filter(({ folder }) => folder === true);
    if (folders.length === 0) return [];
    const seen = this.routes.latest(await this.#runningRivals(steps, undoes));
    const moves: FolderMove[] = [];
    for (const { from, to } of folders) {
      const forwards = mergesAutomatically(engine, from.bucket);
      moves.push({
        from,
        to,
        seen,
        isRename: await isKnownEmpty(engine, to.bucket, to.key),
        forwards,
        settings: this.#settingsHash(from.bucket),
        ...(undoes !== undefined && { undoes }),
        ...(forwards && { yields: true }),
      });
    }
    return moves;
  }

  /**
   * The unfinished jobs of other devices that have yet to take one of these keys. A new job must not count them as seen,
   * or each key would choose between the two destinations by itself.
   */
  async #runningRivals(steps: Steps, undoes: string | undefined): Promise<ReadonlySet<string>> {
    const { routes } = this;
    const rivals = new Set<string>();
    for (const entry of routes.entries) {
      const { job, done, isEnded, yields } = entry;
      if (done !== undefined || isEnded || yields !== true || job === undoes || this.#ownJobs.has(job)) continue;
      for (const place of routes.placesOf(entry)) if (await this.#hasKeyFor(job, place, steps)) rivals.add(job);
    }
    return rivals;
  }

  /** Whether the steps take a live key from the place that does not name the job. */
  async #hasKeyFor(job: string, place: KeyName, steps: Steps): Promise<boolean> {
    const access = openKeys(this.#init.engine);
    const keys = steps.filter(({ from }) => folderContainsKey(place, from)).map(({ from }) => from.key);
    // The new job reports the keys that cannot be read.
    for await (const { found } of readKeysInGroups(keys, (key) => unlessRefused(access.read({ ...place, key }))))
      if (
        found?.siblings.some(isLive) === true &&
        !this.routes.names(decodeFolderMoveMarks(covering(found.siblings)), job)
      )
        return true;
    return false;
  }

  /** The marks that a key keeps when a job carries it with its folder. */
  joinMarks(from: KeyName, source: CausalContext): CausalContext {
    return asContext(this.routes.joinsOf(from, decodeFolderMoveMarks(source)));
  }

  /** A rename chooses no folder, so the record keeps the marks by which it follows its neighbours. */
  renameMarks(from: KeyName, to: KeyName, source: CausalContext): CausalContext {
    if (from.bucket !== to.bucket || folderOf(from.key) !== folderOf(to.key)) return EMPTY_CONTEXT;
    const marks = decodeFolderMoveMarks(source);
    const route = this.routes.ofKey(from, marks);
    if (isSameKey(route.to, from) && route.next === undefined)
      return asContext({ ...this.routes.marksAt(to), ...marks });
    // Like a numbered key, the copy must not count as created here on purpose.
    return union(asContext(marks), numberedMark());
  }

  async begin(job: string, moves: readonly FolderMove[]): Promise<void> {
    if (moves.length > 0) this.#ownJobs.add(job);
    for (const [at, move] of moves.entries()) await this.#entries.begin(`${job}/${at}`, move);
  }

  /** @param failed The keys that stay under their old prefix. */
  async finish(job: string, failed: readonly KeyName[]): Promise<void> {
    for (const { id, from, undoes } of this.routes.entries.filter((entry) => entry.job === job)) {
      const stayed = failed.filter((name) => folderContainsKey(from, name)).map(({ key }) => key);
      if (undoes !== undefined) await this.end(undoes);
      if (stayed.length > STAYED_MAX) await this.#entries.end(id);
      else await this.#entries.finish(id, { stayed, at: this.#init.engine.clock.wallMs() });
    }
  }

  async end(job: string): Promise<void> {
    for (const entry of this.routes.entries) if (entry.job === job) await this.#entries.end(entry.id);
  }

  /** Ends the moves that lead into folders that were deleted. A bucket that has moved there counts as deleted too. */
  async endInto(folders: readonly KeyName[]): Promise<void> {
    const { routes } = this;
    for (const { id, job, from, to, isEnded } of folders.length === 0 ? [] : routes.entries) {
      const now = routes.ofPlace(to, { [job]: CARRIED }).to;
      if (isEnded || !folders.some((folder) => folderContainsKey(folder, now))) continue;
      // A mirror that has not followed the move stays at its source, and must pause there.
      if (from.key === '' && (await hasNoLiveKeys(this.#init.engine, from.bucket)))
        await this.deletions.recordAfterMove(from.bucket, job);
      await this.#entries.end(id);
    }
  }

  /** Whether all keys of the bucket were moved away once, and nobody has changed its settings since. */
  hasLeftoverSettings(bucket: string): boolean {
    const last = this.routes.entries.findLast(({ from }) => from.bucket === bucket && from.key === '');
    return last?.settings === this.#settingsHash(bucket);
  }

  /** The empty buckets that have moved into this one. Their deleted records belong to its Trash. */
  async formerBuckets(bucket: string): Promise<readonly string[]> {
    const former: string[] = [];
    for (const one of this.sourcesOf(bucket))
      if (one.key === '' && one.bucket !== bucket && (await hasNoLiveKeys(this.#init.engine, one.bucket)))
        former.push(one.bucket);
    return former;
  }

  /** The prefixes that forward keys into a bucket. None contains another. */
  sourcesOf(bucket: string): readonly KeyName[] {
    const { routes } = this;
    const sources: KeyName[] = [];
    for (const { from, to, job, forwards } of routes.rules.toSorted((a, b) => a.from.key.length - b.from.key.length)) {
      if (!forwards || sources.some((one) => folderContainsKey(one, from))) continue;
      if (routes.ofKey(to, { [job]: CARRIED }).to.bucket === bucket) sources.push(from);
    }
    return sources;
  }

  #settingsHash(bucket: string): string {
    return hashOfParts(...Object.entries(this.#init.engine.bucketSettings(bucket)).map(String).toSorted());
  }
}
