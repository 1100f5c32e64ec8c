/**
 * Keeps the local copies that gets have read, decoded and hashed. Only groups of gets use it. Writes, repair, the scrub
 * and the checks before a copy is dropped read the disk.
 *
 * A full cache admits nothing more, so a walk over many keys displaces none and makes no long-lived garbage. The cache
 * is emptied after `LIFETIME_MS`, which lets other keys in and verifies each record's checksum again.
 *
 * Invariant: a hit returns what an intact disk would. A key bypasses the cache while it is being written, and is
 * invalidated before its lock is released.
 */
import { clockHash, decodeObject } from '../causality/object-codec.ts';
import type { Kernel, ReadFailure } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { ReplicaServer } from '../replica/replica-server.ts';
import type { Changed, Replica } from '../replica/replica.ts';
import type { BucketName, KeyRef } from '../types.ts';
import type { OutcomeMemo } from './get-request.ts';

export const CACHE_BYTES_MAX = 32 * 1024 * 1024;
export const LIFETIME_MS = 60_000;
/** Reading a larger copy costs little beside sending it. */
const COPY_BYTES_MAX = 64 * 1024;
/** The estimated memory of a decoded copy: a constant, and a multiple of its encoded clocks and metadata. */
const ENTRY_BYTES = 1_536;
const DECODED_FACTOR = 8;
const ROW_HEADER_BYTES_MAX = 64;

export interface HashedCopy extends Changed, OutcomeMemo {
  readonly hash: Uint8Array;
}

interface Entry {
  readonly ref: KeyRef;
  /** `undefined` while the disk is being read. */
  copy: HashedCopy | undefined;
  bytes: number;
}

interface CacheParts {
  readonly replica: Pick<Replica, 'isWriting'>;
  readonly replicaServer: Pick<ReplicaServer, 'readNow'>;
}

export class CopyCache {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #parts: CacheParts;
  #entries = new Map<string, Entry>();
  #bytes = 0;
  #timer: ReturnType<Kernel['after']> | undefined;

  constructor(kernel: Kernel, team: TeamState, parts: CacheParts) {
    this.#kernel = kernel;
    this.#team = team;
    this.#parts = parts;
  }

  /** Like `team.keyRef`, but does not hash a cached key again. */
  keyRef(bucket: BucketName, key: string): KeyRef {
    return this.#entries.get(`${bucket}\0${key}`)?.ref ?? this.#team.keyRef(bucket, key);
  }

  /** Calls `done` at once on a hit. */
  read(ref: KeyRef, done: (copy: HashedCopy | ReadFailure | undefined) => void): void {
    const { replica, replicaServer } = this.#parts;
    const isWriting = replica.isWriting(ref);
    const known = this.#entries.get(ref.id);
    if (!isWriting && known?.copy !== undefined) return done(known.copy);
    const entry = isWriting || known !== undefined ? undefined : this.#reserve(ref);
    replicaServer.readNow(ref, (stored) => {
      const copy = typeof stored === 'object' ? withHash(ref, stored) : stored;
      // An invalidation during the read has removed the entry, because the result may be outdated.
      if (entry !== undefined && this.#entries.get(ref.id) === entry) this.#fill(entry, copy);
      done(copy);
    });
  }

  invalidate({ id }: KeyRef): void {
    const entry = this.#entries.get(id);
    if (entry === undefined) return;
    this.#entries.delete(id);
    this.#bytes -= entry.bytes;
  }

  clear(): void {
    this.#entries = new Map();
    this.#bytes = 0;
    this.#kernel.timers.cancel(this.#timer);
    this.#timer = undefined;
  }

  #reserve(ref: KeyRef): Entry | undefined {
    // A refused commit may have reached the store's log, and then takes effect when the store reopens.
    if (!this.#hasSpace || this.#kernel.readOnly !== undefined) return undefined;
    const entry = { ref, copy: undefined, bytes: 0 };
    this.#entries.set(ref.id, entry);
    return entry;
  }

  #fill(entry: Entry, copy: HashedCopy | ReadFailure | undefined): void {
    if (typeof copy !== 'object' || !this.#hasSpace) return this.invalidate(entry.ref);
    const bytes = memoryOf(entry.ref, copy);
    if (bytes > COPY_BYTES_MAX) return this.invalidate(entry.ref);
    entry.copy = withOwnBuffer(copy);
    entry.bytes = bytes;
    this.#bytes += bytes;
    this.#timer ??= this.#kernel.timers.set(this.#kernel.now.nowMs + LIFETIME_MS, () => this.clear());
  }

  get #hasSpace(): boolean {
    return this.#bytes + COPY_BYTES_MAX <= CACHE_BYTES_MAX;
  }
}

function withHash(ref: KeyRef, { bytes, object }: Changed): HashedCopy {
  return { bytes, object, hash: clockHash(ref, object), shown: undefined };
}

/** A decrypted row is a view of a shared buffer, all of which it would keep alive. */
function withOwnBuffer(copy: HashedCopy): HashedCopy {
  if (copy.bytes.buffer.byteLength - copy.bytes.length <= ROW_HEADER_BYTES_MAX) return copy;
  const bytes = new Uint8Array(copy.bytes);
  return { ...copy, bytes, object: decodeObject(bytes) };
}

function memoryOf({ id }: KeyRef, { bytes, object }: Changed): number {
  let metadataBytes = id.length + bytes.length;
  for (const { value } of object.siblings) metadataBytes -= value?.length ?? 0;
  return ENTRY_BYTES + bytes.length + DECODED_FACTOR * metadataBytes;
}
