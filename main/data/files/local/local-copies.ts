/**
 * Stores the parts and keys that this device has added, opened or fetched, but does not own. Copies that are not kept
 * stay within a limit, and the least recently used are evicted first. Parts that no current version uses are pruned.
 */
import { createHash } from 'node:crypto';
import { type CausalContext, covers, PARTS_BUCKET } from '../../../../p2p/index.ts';
import type { KeyName } from '../../../contract/index.ts';
import type { Ownership } from '../../../base/engine/engine.ts';
import { type StoredPart, manifestsIn } from '../../../base/formats/manifest.ts';
import { eachLimit } from '../../../shared/each-limit.ts';
import { dotOf } from '../../../base/formats/versions.ts';
import { Semaphore } from '../semaphore.ts';
import type { Clock } from '../../../base/runtime/clock.ts';
import {
  type LocalCopyFolder,
  fileItemName,
  isKeyItem,
  keyItem,
  partName,
  sizeOfPart,
  UPLOAD_MARK,
} from './copy-folder.ts';
import { encodeKeyCopy, keyHeadOf, type KeyCopy } from './key-copy.ts';
import { LocalCopyIndex } from './ledger.ts';
import type { OwnStore } from '../../../base/engine/own-store.ts';

export interface CopiesInit {
  readonly folder: LocalCopyFolder;
  readonly own: Pick<OwnStore, 'listStoredPartKeys'>;
  readonly ownership: Pick<Ownership, 'owns'>;
  readonly self: string;
  readonly isKept: (name: KeyName) => boolean;
  readonly bytesMax: () => number;
  /** Returns the disk space above the store's reserve. */
  readonly roomBytes: () => Promise<number>;
  readonly clock: Pick<Clock, 'wallMs'>;
  readonly onChange: () => void;
}

/** The calls that reading and writing a file make. */
export type LocalParts = Pick<LocalCopies, 'readPart' | 'keepPart' | 'touch'>;

/** Copies leave this much above the reserve, so that they do not make the store refuse the team's data. */
export const MARGIN_BYTES = 128 * 1024 * 1024;
/** Parts outlive their key for this long, since the file may be about to appear under another key. */
const RELEASED_MS = 5_000;
/** Parts of an earlier version stay for this long after they were read. */
const READ_MS = 30_000;
/** Parts of an upload wait this long for their manifest. */
const UPLOAD_MS = 3_600_000;
/** After a ring change, the store needs some time to fetch its new parts. */
const HANDOFF_MS = 600_000;
/** Copies that nobody has asked for leave this much above the reserve. */
const SPARE_MARGIN_BYTES = 1024 ** 3;
/** The time of last use of an item that nobody has opened. Every file system can store it. */
const UNOPENED_MS = Date.UTC(1990, 0);
const LOADED_AT_ONCE = 4;

export class LocalCopies {
  readonly ledger: LocalCopyIndex;
  /** Resolves when the ledger describes the folder. Reads do not wait for it. */
  readonly loaded: Promise<void>;
  readonly #init: CopiesInit;
  /** Serializes all changes to the folder and the ledger. */
  readonly #lock = new Semaphore(1);
  /** The time at which each folder of parts is pruned next. */
  readonly #pruneAt = new Map<string, number>();
  /** The time until which each folder of parts may belong to an unfinished upload. */
  readonly #uploadingUntil = new Map<string, number>();
  #nextPruneMs = Infinity;

  constructor(init: CopiesInit) {
    this.#init = init;
    this.ledger = new LocalCopyIndex(init.isKept);
    this.loaded = this.#lock.take(() => this.#load());
  }

  /** Returns `undefined` unless there is an intact copy. A damaged copy is deleted. */
  async readPart(id: string, part: StoredPart): Promise<Buffer | undefined> {
    const { folder, ownership } = this.#init;
    const item = fileItemName(id);
    const name = partName(part);
    if (this.ledger.sizeOf(item) === undefined && ownership.owns(PARTS_BUCKET, part.key)) return undefined;
    const bytes = await folder.read(item, name);
    if (bytes === undefined || part.hash.equals(createHash('sha256').update(bytes).digest())) return bytes;
    await this.#lock.take(() => this.#retain(item, (one) => one !== name)).catch(() => undefined);
    return undefined;
  }

  /** Copies a part unless this device owns it or has no room. Never fails, since the part can be fetched again. */
  async keepPart(id: string, part: StoredPart, bytes: Uint8Array, source: 'upload' | 'read'): Promise<void> {
    const { folder, ownership, clock } = this.#init;
    if (ownership.owns(PARTS_BUCKET, part.key)) return;
    const item = fileItemName(id);
    const name = partName(part);
    if (source === 'upload') this.#uploadingUntil.set(item, clock.wallMs() + UPLOAD_MS);
    this.#pruneIn(item, READ_MS);
    if ((await folder.stat(item, name)) !== undefined) return;
    await this.#write(item, bytes, {
      isKept: () => this.ledger.isKept(item),
      install: async (prepared) => {
        if ((await folder.stat(item, name)) !== undefined) return;
        await folder.install(prepared, item, name);
        this.ledger.setSize(item, (this.ledger.sizeOf(item) ?? 0) + bytes.length);
        if (source === 'upload') await folder.markUpload(item);
      },
    });
  }

  /** Marks a file as recently used. */
  touch(id: string): Promise<void> {
    const item = fileItemName(id);
    if (this.#pruneAt.has(item)) this.#pruneIn(item, READ_MS);
    return this.use(item);
  }

  async use(item: string): Promise<void> {
    if (this.ledger.sizeOf(item) === undefined) return;
    await Promise.all(this.ledger.use(item).map((one) => this.#init.folder.touch(one, this.#init.clock.wallMs())));
  }

  readKey(name: KeyName): Promise<KeyCopy | undefined> {
    return this.#init.folder.readKey(keyItem(name));
  }

  /** The names of a file's copied parts, as `partName` builds them. */
  async listCopiedParts(id: string): Promise<ReadonlySet<string>> {
    return new Set(await this.#init.folder.list(fileItemName(id)));
  }

  /** Stores or replaces the copy of a key. Returns false if there is no room. */
  saveKey(copy: KeyCopy): Promise<boolean> {
    const item = keyItem(copy);
    const bytes = encodeKeyCopy(copy);
    return this.#write(item, bytes, {
      isKept: () => this.#init.isKept(copy),
      install: async (prepared) => {
        await this.#init.folder.install(prepared, item);
        const known = this.ledger.recordOf(copy)?.dots ?? [];
        const added = copy.siblings.filter(
          ({ dot, writtenBy }) => writtenBy === this.#init.self && !known.includes(dot),
        );
        for (const file of this.ledger.setKey(keyHeadOf(copy))) this.#pruneIn(file, RELEASED_MS);
        this.ledger.setSize(item, bytes.length);
        for (const { id } of manifestsIn(added)) {
          if (this.#uploadingUntil.delete(fileItemName(id))) this.#pruneIn(fileItemName(id), RELEASED_MS);
          await this.#init.folder.remove(fileItemName(id), UPLOAD_MARK);
        }
      },
    });
  }

  async dropKey(name: KeyName): Promise<void> {
    await this.#lock.take(() => this.#remove(keyItem(name)));
  }

  /**
   * Removes the versions that a context covers from the copy of a key. Their parts are pruned shortly afterwards.
   * @returns whether the copy had such a version.
   */
  async forget(name: KeyName, context: CausalContext): Promise<boolean> {
    const isCovered = (dot: string): boolean => covers(context, dotOf(dot));
    const removed = await this.#lock.take(async () => {
      if (this.ledger.recordOf(name)?.dots.some(isCovered) !== true) return undefined;
      const copy = await this.readKey(name);
      // Unlike rewriting, removing works on a full disk.
      await this.#remove(keyItem(name));
      return { copy };
    });
    const siblings = removed?.copy?.siblings.filter(({ dot }) => !isCovered(dot)) ?? [];
    if (removed?.copy !== undefined && siblings.some(({ value }) => value !== undefined))
      await this.saveKey({ ...removed.copy, siblings });
    return removed !== undefined;
  }

  /** Whether the disk has room for a kept part. Evicts other copies if necessary. */
  hasRoomFor(bytes: number): Promise<boolean> {
    return this.#lock.take(() => this.#freeDisk(bytes, undefined));
  }

  /** Whether so many bytes fit into the limit and onto the disk without an eviction. */
  async hasSpare(bytes: number): Promise<boolean> {
    await this.loaded;
    const { bytesMax, roomBytes } = this.#init;
    return this.ledger.evictableBytes + bytes <= bytesMax() && bytes + SPARE_MARGIN_BYTES <= (await roomBytes());
  }

  /** Whether the key has a copy that does more than fill the allowance. */
  wasOpened(name: KeyName): boolean {
    return this.ledger.recordOf(name) !== undefined && !this.ledger.isUnopened(keyItem(name));
  }

  /** Lets a file be evicted before all that were added or opened, until it is opened itself. */
  async markUnopened(name: KeyName): Promise<void> {
    await Promise.all(this.ledger.markUnopened(keyItem(name)).map((one) => this.#init.folder.touch(one, UNOPENED_MS)));
  }

  /** Evicts copies that exceed the limit, or that a full disk needs. */
  async shrink(): Promise<void> {
    await this.#lock.take(async () => {
      await this.#freeLimit(0, undefined);
      if (this.ledger.evictableBytes > 0) await this.#freeDisk(0, undefined);
    });
  }

  /** Schedules the deletion of copies of parts that this device has come to own. */
  ringChanged(): void {
    for (const file of this.ledger.files) if (!this.#pruneAt.has(file)) this.#pruneIn(file, HANDOFF_MS);
  }

  /** The time until `prune` has work, or `Infinity`. */
  get pruneInMs(): number {
    return this.#nextPruneMs - this.#init.clock.wallMs();
  }

  /** Prunes the folders of parts that are due. */
  async prune(): Promise<void> {
    const { clock } = this.#init;
    if (clock.wallMs() < this.#nextPruneMs) return;
    this.#nextPruneMs = Infinity;
    for (const item of [...this.#pruneAt.keys()]) {
      if (this.#dueMs(item) <= clock.wallMs()) await this.#lock.take(() => this.#pruneIfDue(item));
      this.#nextPruneMs = Math.min(this.#nextPruneMs, this.#dueMs(item));
    }
  }

  /** A failure leaves the folder to be pruned again later. */
  async #pruneIfDue(item: string): Promise<void> {
    if (this.#dueMs(item) > this.#init.clock.wallMs()) return;
    this.#pruneAt.delete(item);
    this.#uploadingUntil.delete(item);
    try {
      const needed = await this.#collectNeededParts(item);
      await this.#retain(item, (name) => needed.has(name));
    } catch {
      this.#pruneIn(item, READ_MS);
    }
  }

  #dueMs(item: string): number {
    return Math.max(this.#pruneAt.get(item) ?? Infinity, this.#uploadingUntil.get(item) ?? 0);
  }

  #pruneIn(item: string, delayMs: number): void {
    const atMs = this.#init.clock.wallMs() + delayMs;
    this.#pruneAt.set(item, atMs);
    this.#nextPruneMs = Math.min(this.#nextPruneMs, atMs);
  }

  /** The parts that a current version uses, except those that this device owns and stores. */
  async #collectNeededParts(item: string): Promise<ReadonlySet<string>> {
    const { own, ownership } = this.#init;
    const needed = new Set<string>();
    for (const user of this.ledger.usersOf(item)) {
      for (const manifest of manifestsIn((await this.readKey(user))?.siblings ?? [])) {
        const stored = await own.listStoredPartKeys(manifest);
        for (const part of manifest.parts)
          if (!stored.has(part.key) || !ownership.owns(PARTS_BUCKET, part.key)) needed.add(partName(part));
      }
    }
    return needed;
  }

  async #retain(item: string, isNeeded: (name: string) => boolean): Promise<void> {
    const names = await this.#init.folder.list(item);
    const needed = names.filter(isNeeded);
    if (needed.length === 0) return this.#remove(item);
    for (const name of names) if (!isNeeded(name)) await this.#init.folder.remove(item, name);
    this.ledger.setSize(item, bytesOf(needed));
    this.#init.onChange();
  }

  /** Syncs outside the lock, so that several parts are written at once. Returns false if nothing was written. */
  async #write(
    item: string,
    bytes: Uint8Array,
    { isKept, install }: { readonly isKept: () => boolean; readonly install: (prepared: string) => Promise<void> },
  ): Promise<boolean> {
    const { folder } = this.#init;
    const fits = async (): Promise<boolean> => isKept() || this.#freeLimit(bytes.length, item);
    try {
      if (!(await this.#lock.take(async () => (await fits()) && this.#freeDisk(bytes.length, item)))) return false;
      const prepared = await folder.prepare(bytes);
      return await this.#lock
        .take(async () => {
          if (!(await fits())) return false;
          await install(prepared);
          this.ledger.use(item);
          this.#init.onChange();
          return true;
        })
        .finally(() => folder.remove(prepared));
    } catch {
      // The store reports a failing disk.
      return false;
    }
  }

  #freeLimit(bytes: number, spared: string | undefined): Promise<boolean> {
    const bytesMax = this.#init.bytesMax();
    if (bytes > bytesMax) return Promise.resolve(false);
    return this.#evict(this.ledger.evictableBytes + bytes - bytesMax, spared);
  }

  async #freeDisk(bytes: number, spared: string | undefined): Promise<boolean> {
    return this.#evict(bytes + MARGIN_BYTES - (await this.#init.roomBytes()), spared);
  }

  /** Returns false if fewer than `bytes` could be freed. */
  async #evict(bytes: number, spared: string | undefined): Promise<boolean> {
    for (let left = bytes; left > 0;) {
      const victim = this.ledger.victim(spared);
      if (victim === undefined) return false;
      left -= this.ledger.sizeOf(victim) ?? 0;
      await this.#remove(victim);
    }
    return true;
  }

  async #remove(item: string): Promise<void> {
    await this.#init.folder.remove(item);
    for (const file of this.ledger.delete(item)) this.#pruneIn(file, RELEASED_MS);
    this.#init.onChange();
  }

  async #load(): Promise<void> {
    const { folder, clock } = this.#init;
    await folder.removeObsolete();
    const found: { readonly item: string; readonly bytes: number; readonly usedMs: number }[] = [];
    await eachLimit(await folder.list(), LOADED_AT_ONCE, async (item) => {
      const { size = 0, mtimeMs: usedMs = 0 } = (await folder.stat(item)) ?? {};
      const head = isKeyItem(item) ? await folder.readHead(item) : undefined;
      if (head !== undefined && keyItem(head) === item) {
        this.ledger.setKey(head);
        found.push({ item, bytes: size, usedMs });
        return;
      }
      const names = await folder.list(item);
      const bytes = bytesOf(names);
      if (bytes === 0) return folder.remove(item).catch(() => undefined);
      found.push({ item, bytes, usedMs });
      if (names.includes(UPLOAD_MARK)) this.#uploadingUntil.set(item, Math.min(usedMs, clock.wallMs()) + UPLOAD_MS);
    });
    for (const { item, bytes } of found.toSorted((a, b) => a.usedMs - b.usedMs)) this.ledger.setSize(item, bytes);
    for (const { item, usedMs } of found) if (usedMs === UNOPENED_MS) this.ledger.markUnopened(item);
    // The previous run may have stopped before pruning. Files in use can wait, so that the start stays cheap.
    for (const file of this.ledger.files)
      this.#pruneIn(file, this.ledger.usersOf(file).length === 0 ? RELEASED_MS : HANDOFF_MS);
  }
}

function bytesOf(partNames: readonly string[]): number {
  return partNames.reduce((sum, name) => sum + sizeOfPart(name), 0);
}
