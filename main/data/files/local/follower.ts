/**
 * Keeps the local copies of keys current. A key is read again when this device stores a change to it, or when an owner
 * reports one. `compare` finds the changes that happened while reports could not arrive.
 */
import { covers, PARTS_BUCKET, type IndexEntry, type ReadOutcome } from '../../../../p2p/index.ts';
import type { KeyName } from '../../../contract/index.ts';
import { executeWithRetry } from '../../../base/engine/backoff.ts';
import type { Ownership } from '../../../base/engine/engine.ts';
import { openKeys } from '../../../base/engine/keys.ts';
import type { KeyEngine } from '../../../base/engine/steps.ts';
import { isFileType } from '../../../base/formats/manifest.ts';
import { contextOf, dotOf, isLive } from '../../../base/formats/versions.ts';
import type { Scope } from '../../../base/runtime/scope.ts';
import { keyId } from '../../../shared/same-key.ts';
import { movedTo } from '../../moves/index.ts';
import { KeyQueue, type Progress } from './key-queue.ts';
import type { Choices } from './choices.ts';
import { keyHeadOf, indexEntryOfHead } from './key-copy.ts';
import type { LocalCopies } from './local-copies.ts';
import { type Folder, listFolderPages } from './pages.ts';

export interface FollowerInit {
  readonly engine: KeyEngine;
  readonly ownership: Ownership;
  readonly copies: LocalCopies;
  readonly choices: Choices;
  /** Called when the copy of a kept key is current. */
  readonly onKept: (name: KeyName) => void;
  /** Called when changes may have been missed, with true if they include changes in this device's store. */
  readonly onGap: (isOwnIncluded: boolean) => void;
  readonly onChange: () => void;
}

interface Refresh extends KeyName {
  /** Copy the key even if it is not kept and has no copy yet. */
  readonly isWanted?: true;
  /** The copy on disk is missing or damaged. */
  readonly isLost?: true;
  /** The list row that showed a difference. */
  readonly row?: IndexEntry;
}

/** Beyond this, changes are left to the next comparison. */
const QUEUED_MAX = 10_000;
const MOVES_MAX = 8;

export class LocalCopyFollower {
  readonly queue: KeyQueue<Refresh>;
  readonly #signal: AbortSignal;
  readonly #init: FollowerInit;
  readonly #lacking = new Set<string>();
  #followed: ReadonlySet<string> = new Set();

  constructor(scope: Scope, init: FollowerInit) {
    this.#signal = scope.signal;
    this.#init = init;
    this.queue = new KeyQueue(scope, (task) => this.#refresh(task, MOVES_MAX), init.onChange);
  }

  /** Whether a kept key has no copy because its owners are offline. */
  get lacksKeys(): boolean {
    return this.#lacking.size > 0;
  }

  /** Whether a key with values of these types needs a copy to be opened without other devices. */
  needsCopy({ bucket, key }: KeyName, values: readonly { readonly contentType: string }[]): boolean {
    const { ownership } = this.#init;
    const hasParts = values.some(({ contentType }) => isFileType(contentType));
    return (hasParts && !ownership.ownsAll(PARTS_BUCKET)) || !ownership.owns(bucket, key);
  }

  /** Copies a key that was added or opened. */
  track({ bucket, key }: KeyName): void {
    if (this.queue.size < QUEUED_MAX) this.queue.add({ bucket, key, isWanted: true });
  }

  /** Call when a key may have changed. Keys that are neither copied nor kept are ignored. */
  changed({ bucket, key }: KeyName): void {
    const { copies, choices, onGap } = this.#init;
    const name = { bucket, key };
    const isCopied = copies.ledger.recordOf(name) !== undefined;
    if (!isCopied && choices.keptAs(name) === null && (this.queue.size === 0 || !this.queue.has(keyId(name)))) return;
    if (this.queue.size < QUEUED_MAX) this.queue.add(name);
    else onGap(true);
  }

  /**
   * Compares the kept places and the copies with the team's state.
   * @param isOwnIncluded Includes buckets that this device stores entirely, whose changes it sees while it runs.
   * @param whole Further buckets that are kept.
   * @returns the buckets that were listed only in part, because owners are offline.
   */
  async compare(isOwnIncluded: boolean, whole: readonly string[]): Promise<ReadonlySet<string>> {
    const { copies, choices, ownership } = this.#init;
    const kept = [...choices.places, ...whole.map((bucket) => ({ bucket, prefix: '' }))];
    const buckets = new Set([...copies.ledger.buckets, ...kept.map(({ bucket }) => bucket)]);
    this.#follow(buckets);
    const current = new Set<string>();
    const partial = new Set<string>();
    for (const bucket of buckets) {
      const isOwn = ownership.ownsAll(bucket);
      if (isOwn && !isOwnIncluded) continue;
      const places = kept.filter((place) => place.bucket === bucket);
      if (!isOwn || !ownership.ownsAll(PARTS_BUCKET))
        for (const place of places)
          if ('prefix' in place && !(await this.#compareFolder(place, current))) partial.add(bucket);
      for (const name of [...places.filter((place) => 'key' in place), ...copies.ledger.recordsIn(bucket)]) {
        if (this.#signal.aborted) return buckets;
        if (current.has(keyId(name))) continue;
        this.queue.add({ bucket, key: name.key });
        await this.queue.idle();
      }
    }
    return partial;
  }

  /**
   * @param current Receives the keys that need no further check.
   * @returns whether the listing covered every partition.
   */
  async #compareFolder(folder: Folder, current: Set<string>): Promise<boolean> {
    const { engine, copies } = this.#init;
    let isListed = true;
    for await (const { entries, isWhole } of listFolderPages(engine, folder)) {
      isListed &&= isWhole;
      for (const row of entries.filter(({ live }) => live > 0)) {
        if (this.#signal.aborted) return false;
        const name = { bucket: folder.bucket, key: row.key };
        const record = copies.ledger.recordOf(name);
        if (record === undefined && row.siblings === 1 && !this.needsCopy(name, [row])) continue;
        current.add(keyId(name));
        if (record?.listed === row.hash.toHex()) continue;
        this.queue.add({ ...name, row });
        await this.queue.idle();
      }
    }
    return isListed;
  }

  #follow(buckets: Iterable<string>): void {
    const { ownership, onGap } = this.#init;
    const followed = new Set([...buckets].filter((bucket) => !ownership.ownsAll(bucket)));
    if (followed.size + this.#followed.size === 0) return;
    this.#followed = followed;
    ownership.follow([...followed], (name) => (name === undefined ? onGap(false) : this.changed(name)));
  }

  async #refresh(task: Refresh, movesLeft: number): Promise<Progress> {
    const { copies, choices, ownership } = this.#init;
    await copies.loaded;
    const name = { bucket: task.bucket, key: task.key };
    const known = copies.ledger.recordOf(name);
    this.#lacking.delete(keyId(name));
    if (known === undefined && task.isWanted !== true && choices.keptAs(name) === null) return 'done';
    // Subscribing first ensures that a write after the read is reported.
    if (!this.#followed.has(name.bucket) && !ownership.ownsAll(name.bucket))
      this.#follow([...this.#followed, name.bucket]);
    const read = await this.#read(name, known?.dots);
    if (read === undefined) {
      if (known === undefined && choices.keptAs(name) !== null) this.#lacking.add(keyId(name));
      if (choices.keptAs(name) !== null) return 'offline-devices';
      return task.isWanted === true ? 'later' : 'done';
    }
    if (read.siblings.some(isLive))
      return known !== undefined || this.needsCopy(name, read.siblings) ? this.#save(task, read) : 'done';
    // The new key of a move may not have arrived yet.
    if (read.siblings.length === 0 && movesLeft < MOVES_MAX) return 'later';
    const progress = movesLeft > 0 ? await this.#followMove(task, read, movesLeft) : 'done';
    if (progress === 'done' && known !== undefined) await copies.dropKey(name);
    return progress;
  }

  /** Returns `undefined` if the reachable devices may know less than the copy with these dots. */
  async #read(name: KeyName, dots: readonly string[] | undefined): Promise<ReadOutcome | undefined> {
    const { engine, ownership } = this.#init;
    const isLocal = dots === undefined && ownership.owns(name.bucket, name.key);
    const get = { kind: 'get', ...name, policy: isLocal ? 'local' : 'available' } as const;
    if (dots !== undefined && engine.bucketSettings(name.bucket).n === 'all') {
      // A later write will reach this device's store, so a copy that equals the stored key needs no quorum.
      const own = await executeWithRetry(engine, { ...get, policy: 'local' });
      if (own.kind === 'read' && own.siblings.map(({ dot }) => dot).join() === dots.join()) return own;
    }
    const first = await executeWithRetry(engine, get);
    const read = first.kind === 'unreachable' ? await executeWithRetry(engine, { ...get, r: 'one' }) : first;
    if (read.kind !== 'read') return undefined;
    if (read === first && !read.isMaybeStale) return read;
    const context = contextOf(read);
    return read.siblings.length > 0 && (dots ?? []).every((dot) => covers(context, dotOf(dot))) ? read : undefined;
  }

  async #save({ bucket, key, row, isLost, isWanted }: Refresh, { context, siblings }: ReadOutcome): Promise<Progress> {
    const { copies, choices, onKept } = this.#init;
    const copy = { bucket, key, context, siblings };
    const known = copies.ledger.recordOf(copy);
    const own = indexEntryOfHead(keyHeadOf(copy));
    const listed = row?.writtenAt === own.writtenAt && row.siblings === own.siblings ? row.hash.toHex() : undefined;
    const isSame = known?.dots.join() === siblings.map(({ dot }) => dot).join() && isLost !== true;
    const isCurrent = isSame && (listed === undefined || listed === known.listed);
    const isUnopened = known !== undefined && isWanted !== true && !copies.wasOpened(copy);
    const isSaved = isCurrent || (await copies.saveKey({ ...copy, ...(listed !== undefined && { listed }) }));
    if (isUnopened && !isCurrent) await copies.markUnopened(copy);
    if (!isSaved && !isSame) await copies.dropKey(copy);
    if (choices.keptAs(copy) === null) return 'done';
    if (isSaved) onKept({ bucket, key });
    return isSaved ? 'done' : 'disk-full';
  }

  /** Copies the key that a record has moved to, so that its parts stay. A kept file stays kept. */
  async #followMove({ bucket, key, isWanted }: Refresh, read: ReadOutcome, movesLeft: number): Promise<Progress> {
    const { engine, copies, choices } = this.#init;
    const from = { bucket, key };
    const to = await movedTo(openKeys(engine), from, read);
    if (to === undefined) return 'done';
    if (choices.keptAs(from) === 'file') {
      await choices.set({ bucket: to.bucket, key: to.key }, true);
      await choices.set(from, false);
      copies.ledger.reclassify();
      this.queue.add(to);
    }
    if (copies.ledger.recordOf(from) === undefined && isWanted !== true) return 'done';
    return this.#refresh({ ...to, isWanted: true }, movesLeft - 1);
  }
}
