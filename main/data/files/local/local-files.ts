/** Assembles the local copies of files, and runs their background work. docs/design/local-copies.md has the design. */
import { PARTS_BUCKET, type Store } from '../../../../p2p/index.ts';
import { ApiError } from '../../../contract/api-error.ts';
import type { KeptPlace, KeyName, LocalCopies as Report, LocalFile, MoveItem } from '../../../contract/index.ts';
import type { Engine, Ownership } from '../../../base/engine/engine.ts';
import type { Scope } from '../../../base/runtime/scope.ts';
import type { KnownMoves } from '../../folder-moves/folder-moves.ts';
import { Parts } from '../parts.ts';
import { keyId } from '../../../shared/same-key.ts';
import { OBSTACLES, UPDATE_FAILED } from './key-queue.ts';
import { Choices } from './choices.ts';
import { CopyFolder } from './copy-folder.ts';
import { Fetcher } from './fetcher.ts';
import { Follower } from './follower.ts';
import { LocalCopies } from './local-copies.ts';
import { withLocalCopies } from './offline-engine.ts';
import { OwnStore } from '../../../base/engine/own-store.ts';
import { presenceOf } from './presence.ts';

export interface LocalFilesInit {
  readonly engine: Engine;
  readonly folderMoves: KnownMoves;
  readonly ownership: Ownership;
  readonly store: Pick<Store, 'read' | 'list' | 'meta' | 'commit'>;
  readonly dataDir: string;
  readonly team: { readonly id: string; readonly partitions: number };
  readonly self: string;
  /** Returns the disk space above the store's reserve. */
  readonly roomBytes: () => Promise<number>;
}

const TICK_MS = 1_000;
const EVENT_MS = 500;
/** Owners that run an earlier release report no changes. */
const COMPARE_EVERY_MS = 3_600_000;
/** A comparison is followed by a rest of this many times its duration, unless the user asks for something new. */
const REST_FACTOR = 10;

export class LocalFiles {
  readonly copies: LocalCopies;
  /** The engine for clients: see offline-engine.ts. */
  readonly engine: Engine;
  readonly #scope: Scope;
  readonly #init: LocalFilesInit;
  readonly #choices: Choices;
  readonly #folder: CopyFolder;
  readonly #own: OwnStore;
  readonly #follower: Follower;
  readonly #fetcher: Fetcher;
  #isEventDue = false;
  #maintaining: Promise<void> | undefined;
  #comparing: Promise<void> | undefined;
  /** The next comparison: of everything, of the buckets that other devices store, or none. */
  #due: 'all' | 'elsewhere' | undefined;
  #comparedMs = 0;
  #restedMs = 0;
  #placement: string | undefined;

  private constructor(scope: Scope, init: LocalFilesInit, choices: Choices) {
    const { engine, ownership, store, team, self, roomBytes } = init;
    this.#scope = scope;
    this.#init = init;
    this.#choices = choices;
    this.#folder = new CopyFolder(init.dataDir, team.id);
    const own = new OwnStore({ store, partitions: team.partitions, engine });
    const onChange = (): void => this.#changed();
    const copies = new LocalCopies({
      folder: this.#folder,
      own,
      ownership,
      self,
      roomBytes,
      onChange,
      isKept: (name) => choices.keptAs(name) !== null || choices.isArriving(name),
      bytesMax: () => choices.bytesMax,
      clock: scope.clock,
    });
    // A device that has left its team deletes its copies.
    scope.onStop(async () => {
      await copies.loaded;
      if (engine.standing().status === 'left') await this.#folder.remove().catch(() => undefined);
    });
    const shared = { copies, ownership, onChange };
    this.#fetcher = new Fetcher(scope, {
      ...shared,
      own,
      parts: new Parts(engine, copies),
      isKept: (name) => choices.keptAs(name) !== null,
      onLost: (name) => this.#follower.queue.add({ ...name, isLost: true }),
    });
    this.#follower = new Follower(scope, {
      ...shared,
      engine,
      choices,
      onKept: (name) => this.#fetcher.queue.add(name),
      onGap: () => void (this.#due ??= 'elsewhere'),
    });
    this.copies = copies;
    this.#own = own;
    this.engine = withLocalCopies({ engine, copies, follower: this.#follower, partitions: team.partitions });
    scope.onStop(
      engine.onNotice((notice) => {
        if (notice.kind === 'members') this.#retry();
        else if ('writtenAt' in notice) this.#follower.changed(notice);
      }),
    );
    scope.every(TICK_MS, () => this.#tick());
  }

  /** The folder of copies is read in the background. */
  static async open(scope: Scope, init: LocalFilesInit): Promise<LocalFiles> {
    return new LocalFiles(scope, init, await Choices.open(init.store, init.folderMoves));
  }

  /** Takes constant time, apart from listing the kept places. */
  async report(): Promise<Report> {
    await this.copies.loaded;
    const { bytes, evictableBytes } = this.copies.ledger;
    const queues = [this.#follower.queue, this.#fetcher.queue];
    return {
      bytes,
      keptBytes: bytes - evictableBytes,
      bytesMax: this.#choices.bytesMax,
      kept: this.#choices.places,
      waiting: queues.reduce((sum, { size }) => sum + size, 0),
      blockedBy: OBSTACLES.find((one) => queues.some((queue) => queue.isBlockedBy(one))) ?? null,
      storesAllParts: this.#init.ownership.ownsAll(PARTS_BUCKET),
    };
  }

  async presence(name: KeyName): Promise<LocalFile> {
    const file = await presenceOf({ copies: this.copies, own: this.#own }, name, this.#choices.keptAs(name));
    // A copy that was complete has been damaged or deleted on disk.
    const isLost = file.state === 'fetching' && this.copies.ledger.recordOf(name) !== undefined;
    if (isLost && !this.#fetcher.queue.has(keyId(name)) && !this.#follower.queue.has(keyId(name)))
      this.#follower.queue.add({ ...name, isLost: true });
    return file;
  }

  /** @throws ApiError `BAD_REQUEST`, `STORE_READ_ONLY`. */
  async keep(place: KeptPlace, isKept: boolean): Promise<void> {
    await this.#choices.set(place, isKept);
    await this.copies.loaded;
    this.#choicesChanged();
    if (isKept && 'key' in place) this.#follower.queue.add(place);
    else if (isKept) this.#compareNow();
    else await this.copies.shrink();
  }

  /** @throws ApiError `STORE_READ_ONLY`. */
  async limit(bytesMax: number): Promise<void> {
    await this.#choices.limit(bytesMax);
    await this.copies.shrink();
    this.#changed();
  }

  /** Lets the kept folders follow a move that has no entry. */
  async folderMoved(folder: MoveItem): Promise<void> {
    if (await this.#choices.follow(folder)) this.#placesMoved();
  }

  #tick(): void {
    const placement = this.#init.ownership.placementId();
    if (placement !== this.#placement) {
      this.#placement = placement;
      this.#due = 'all';
      this.#restedMs = 0;
      this.copies.ringChanged();
    }
    const nowMs = this.#scope.clock.nowMs();
    if (nowMs - this.#comparedMs > COMPARE_EVERY_MS) this.#due ??= 'elsewhere';
    if (this.#due !== undefined && nowMs >= this.#restedMs)
      this.#comparing ??= this.#compare().finally(() => (this.#comparing = undefined));
    this.#maintaining ??= this.#maintain()
      .catch((error: unknown) => this.#failed(error))
      .finally(() => (this.#maintaining = undefined));
  }

  async #maintain(): Promise<void> {
    if (await this.#choices.followMoves()) this.#placesMoved();
    await this.copies.prune();
    await this.copies.shrink();
  }

  #placesMoved(): void {
    this.#choicesChanged();
    this.#compareNow();
  }

  async #compare(): Promise<void> {
    const due = this.#due;
    this.#due = undefined;
    this.#comparedMs = this.#scope.clock.nowMs();
    try {
      await this.copies.loaded;
      if (due === 'all') this.#checkKeptFiles();
      await this.#follower.compare(due === 'all');
    } catch (error) {
      this.#due = due === 'all' ? due : (this.#due ?? due);
      this.#failed(error);
    }
    const nowMs = this.#scope.clock.nowMs();
    if (this.#due !== 'all') this.#restedMs = nowMs + REST_FACTOR * (nowMs - this.#comparedMs);
  }

  #compareNow(): void {
    this.#due = 'all';
    this.#restedMs = 0;
    this.#tick();
  }

  #checkKeptFiles(): void {
    const { ledger } = this.copies;
    for (const { bucket, key, files } of ledger.buckets.flatMap((one) => ledger.recordsIn(one)))
      if (files.length > 0 && this.#choices.keptAs({ bucket, key }) !== null) this.#fetcher.queue.add({ bucket, key });
  }

  #retry(): void {
    this.#follower.queue.retryNow();
    this.#fetcher.queue.retryNow();
  }

  #choicesChanged(): void {
    this.copies.ledger.reclassify();
    this.#retry();
    this.#changed();
  }

  #changed(): void {
    if (this.#isEventDue) return;
    this.#isEventDue = true;
    this.#scope.after(EVENT_MS, () => {
      this.#isEventDue = false;
      this.#scope.emit({ type: 'local' });
    });
  }

  /** Refusals of the engine are expected, and are retried. */
  #failed(error: unknown): void {
    if (!this.#scope.signal.aborted && !(error instanceof ApiError))
      this.#scope.log('warn', UPDATE_FAILED, { err: error });
  }
}
