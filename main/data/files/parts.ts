/**
 * Stores file parts, and JSON notes about them, in the team's store. `partKey` gives the keys of parts.
 *
 * The bucket is last-write-wins, so parts are written and deleted without being read first.
 */
import { createHash, randomUUID } from 'node:crypto';
import { type ExportOutcome, type IndexEntry, type Outcome, PARTS_BUCKET } from '../../../p2p/index.ts';
import { listPages } from '../../base/engine/every-key.ts';
import { expect, unreachableFacts } from '../../base/engine/outcomes.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { KeyName, Phrase } from '../../contract/index.ts';
import { executeWithRetry, expectWithRetry } from '../../base/engine/backoff.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { hashOfBytes } from '../../base/formats/content-hash.ts';
import { type Manifest, partNameOf, type StoredPart } from '../../base/formats/manifest.ts';
import { parseJson } from '../../base/formats/parse.ts';
import { hasSameValue } from '../../base/formats/values.ts';
import { INTERNAL_BUCKETS } from '../../base/formats/internal-buckets.ts';
import type { Clock } from '../../base/runtime/clock.ts';
import type { LocalParts } from './local/local-copies.ts';
import type { TeamCopies } from './local/team-copies.ts';
import { Semaphore } from './semaphore.ts';
import { eachLimit } from '../../shared/each-limit.ts';
import { t } from '../../shared/messages/errors.ts';

export type PartsEngine = Pick<Engine, 'execute' | 'clock' | 'partitions' | 'bucketSettings' | 'nameOf'>;

export interface Writing {
  /** The required copies: a number, or `any` to accept a local-only write. Defaults to a majority of the owners. */
  readonly w?: 'any' | number;
  /** True once other parts of the file have been written. The write then retries while devices are briefly offline. */
  readonly isAwaited: boolean;
  /** Shared by the caller's own retries of the write. */
  readonly writeId?: string;
}

export interface Reach {
  /** Treats slow devices as offline where a quorum does not need them. For uploads, never for garbage collection. */
  readonly isPrompt?: boolean;
}

export const PROMPT: Reach = { isPrompt: true };

export interface Note {
  /** The parsed JSON, not yet validated. */
  readonly facts: unknown;
  /** Unix time in ms, by the writer's clock. */
  readonly writtenAt: number;
}

export interface Listing {
  readonly entries: readonly IndexEntry[];
  /** False if offline devices may have more. */
  readonly isWhole: boolean;
}

export interface KnownParts {
  readonly parts: readonly StoredPart[];
  /** The keys that have a tombstone. */
  readonly deleted: ReadonlySet<string>;
  /** False if offline devices may have more. */
  readonly isWhole: boolean;
}

/** Concurrent part writes across all files, which leaves engine capacity for interactive requests. */
const WRITES_AT_ONCE = 8;
/** Concurrent part reads across all files. Further ones wait. */
const READS_AT_ONCE = 8;
const DELETIONS_AT_ONCE = 4;
/** Long, because transferring one part can take seconds on a slow network. */
const PART_TIMEOUT_MS = 60_000;
/** After this timeout, fallbacks replace unresponsive owners. */
const OWNERS_TIMEOUT_MS = 20_000;
export const PART_TYPE = 'application/vnd.ringleaf.part';
const NOTE_TYPE = 'application/json';
/** These waits outlast a member's restart or a change of Wi-Fi network. */
const WAITS_MS: readonly number[] = [500, 1_000, 2_000, 4_000, 8_000];

const { resolution, historyVersions } = INTERNAL_BUCKETS[PARTS_BUCKET].settings;

export class Parts {
  readonly clock: Clock;
  readonly partitions: number;
  readonly #engine: PartsEngine;
  readonly #local: LocalParts | undefined;
  readonly #team: TeamCopies | undefined;
  readonly #writes = new Semaphore(WRITES_AT_ONCE);
  readonly #reads = new Semaphore(READS_AT_ONCE);

  /**
   * @param local The local copies of parts that this device does not own.
   * @param team Finds the parts that their owners cannot deliver.
   */
  constructor(engine: PartsEngine, local?: LocalParts, team?: TeamCopies) {
    this.clock = engine.clock;
    this.partitions = engine.partitions;
    this.#engine = engine;
    this.#local = local;
    this.#team = team;
  }

  /** @throws ApiError `QUORUM_UNREACHABLE`, `STORE_READ_ONLY`. */
  async write(key: string, bytes: Uint8Array, { isAwaited, ...how }: Writing): Promise<void> {
    await this.#put({ key, value: bytes, contentType: PART_TYPE, ...how }, isAwaited ? WAITS_MS : []);
  }

  /**
   * @param isAwaited True once the reader has received other parts. The read then retries while devices are briefly
   * offline.
   * @throws ApiError `QUORUM_UNREACHABLE`, naming the devices that may have the part.
   */
  async read({ id, parts }: Manifest, index: number, isAwaited: boolean): Promise<Buffer> {
    const part = parts[index];
    if (part === undefined) throw new RangeError(`A file of ${parts.length} parts has none with the number ${index}.`);
    const copy = await this.#local?.readPart(id, part);
    if (copy !== undefined) return copy;
    const outcome = await this.#again(this.#reads, isAwaited ? WAITS_MS : [], () => this.#fetch(part));
    if (Buffer.isBuffer(outcome)) {
      await this.#local?.keepPart(id, part, outcome, 'read');
      return outcome;
    }
    const position = { part: String(index + 1), parts: String(parts.length) };
    if (outcome.kind === 'unreachable')
      throw new ApiError(
        'QUORUM_UNREACHABLE',
        this.#whereabouts(position, outcome.silent ?? []),
        unreachableFacts(outcome),
      );
    expect(outcome, 'read');
    throw new ApiError('QUORUM_UNREACHABLE', t.phrase('partOnNoDevice', position), { needed: 1, acks: 0, durable: 0 });
  }

  /**
   * Checks that running devices have the parts with the indexes from `first` to before `last`.
   * @throws ApiError `QUORUM_UNREACHABLE`, as `read` does.
   */
  async mustBeReachable(manifest: Manifest, first = 0, last = manifest.parts.length): Promise<void> {
    // The read of a single part is its own check.
    if (this.#team === undefined || last - first < 2) return;
    const { absent } = await this.#team.locate(manifest.parts.slice(first, last));
    // A read has the last word, because a fallback may hold the part and inventories are cached.
    for (const part of absent) await this.read(manifest, manifest.parts.indexOf(part), false);
  }

  /** Lists a file's stored parts in the order of their keys. */
  async known(id: string, format: Manifest['format']): Promise<KnownParts> {
    const { entries, isWhole } = await this.list(`${format === 1 ? 'part' : 'chunk'}/${id}/`, { withDeleted: true });
    const deleted = new Set(entries.flatMap(({ key, live }) => (live === 0 ? key : [])));
    const parts = entries.flatMap(({ key, size }) => {
      const hash = partNameOf(key)?.hash;
      return hash === undefined || deleted.has(key) ? [] : [{ key, size, hash }];
    });
    return { parts, deleted, isWhole };
  }

  /** @throws ApiError `NOT_FOUND` if a part is definitely missing, and not merely on an offline device. */
  async mustBeThere(manifest: Manifest): Promise<void> {
    const { parts, deleted, isWhole } = await this.known(manifest.id, manifest.format);
    const sizes = new Map(parts.map(({ key, size }) => [key, size]));
    const lacking = manifest.parts.findIndex(
      ({ key, size }) => (sizes.get(key) ?? (isWhole || deleted.has(key) ? 0 : size)) !== size,
    );
    if (lacking >= 0) throw partGone(manifest, lacking);
  }

  /** Returns the responding holders of a part, its write quorum and its number of owners. */
  async findPartHolders(
    key: string,
  ): Promise<{ readonly needed: number; readonly owners: number; readonly holders: readonly string[] }> {
    const placement = { kind: 'placement', bucket: PARTS_BUCKET, key } as const;
    const { primaries, holders, dots } = await expectWithRetry(this.#engine, placement, 'placed');
    const current = holders.filter((holder) => holder.dots.some((dot) => dots.includes(dot)));
    return {
      needed: Math.floor(primaries.length / 2) + 1,
      owners: primaries.length,
      holders: current.map(({ member }) => member),
    };
  }

  /** Whether each of these parts is on a majority of its owners. */
  async haveCopies(parts: readonly StoredPart[]): Promise<boolean> {
    for (const { key } of parts) {
      const { needed, holders } = await this.findPartHolders(key);
      if (holders.length < needed) return false;
    }
    return true;
  }

  /**
   * Writes a JSON note.
   * @param facts `undefined` deletes the note.
   * @param w By default the write succeeds on a device that is alone.
   */
  async note(key: string, facts: object | undefined, w: 'any' | 'quorum' = 'any'): Promise<void> {
    await this.#setUp();
    const value = facts && Buffer.from(JSON.stringify(facts));
    await this.#put({ key, value, contentType: NOTE_TYPE, ...(w === 'any' && { w }) }, []);
  }

  /** Reads a note from the reachable devices. */
  async reachableNote(key: string, { isPrompt = false }: Reach = {}): Promise<Note | undefined> {
    const command = {
      kind: 'get',
      bucket: PARTS_BUCKET,
      key,
      policy: isPrompt ? 'default-prompt' : 'default',
    } as const;
    const first = await executeWithRetry(this.#engine, command);
    const outcome =
      first.kind === 'unreachable' ? await executeWithRetry(this.#engine, { ...command, r: 'one' }) : first;
    return outcome.kind === 'unreachable' ? undefined : noteIn(outcome);
  }

  /** @throws ApiError `QUORUM_UNREACHABLE`. */
  async quorumNote(key: string): Promise<Note | undefined> {
    return noteIn(await executeWithRetry(this.#engine, { kind: 'get', bucket: PARTS_BUCKET, key }));
  }

  /** Deletes parts or notes. @throws ApiError `QUORUM_UNREACHABLE`. */
  async remove(keys: readonly string[]): Promise<void> {
    await eachLimit(keys, DELETIONS_AT_ONCE, (key) => this.#put({ key, value: undefined, contentType: '' }, []));
  }

  /** Lists the keys with a prefix that selects one file or upload. */
  async list(
    prefix: string,
    how: { readonly partition?: number; readonly withDeleted?: boolean } = {},
  ): Promise<Listing> {
    const pages = await Array.fromAsync(listPages(this.#engine, { bucket: PARTS_BUCKET, prefix, ...how }));
    const isWhole = pages.every(({ partial, isMaybeStale }) => partial.length === 0 && isMaybeStale !== true);
    return { entries: pages.flatMap(({ entries }) => entries), isWhole };
  }

  /** Yields once each `ID` of the keys `prefix` + `ID/…`. */
  async *idsBelow(prefix: string): AsyncGenerator<string, void> {
    let last = '';
    for await (const { entries } of listPages(this.#engine, { bucket: PARTS_BUCKET, prefix })) {
      for (const { key } of entries) {
        const [, id = ''] = key.split('/');
        if (id !== last) yield id;
        last = id;
      }
    }
  }

  /**
   * Restores a part from a backup, even if it was deleted. This is safe because parts are immutable.
   * @param fallback Enables the offline fallback, and is called before a local-only write.
   */
  async restore(key: string, value: Uint8Array, contentType: string, fallback?: () => Promise<void>): Promise<void> {
    await this.#setUp();
    const part = { key, value, contentType };
    const command = { kind: 'get', bucket: PARTS_BUCKET, key } as const;
    const outcome = await executeWithRetry(this.#engine, command);
    const isThere = (found: Outcome): boolean =>
      found.kind === 'read' && found.siblings.some((one) => hasSameValue(one, part));
    if (fallback === undefined || outcome.kind !== 'unreachable') {
      if (!isThere(expect(outcome, 'read'))) await this.#put(part, WAITS_MS);
    } else if (!isThere(await executeWithRetry(this.#engine, { ...command, r: 'one' }))) {
      await fallback();
      await this.#put({ ...part, w: 'any' }, []);
    }
  }

  /** Returns the part's bytes, or else the answer of its owners. */
  async #fetch(part: StoredPart): Promise<Buffer | Outcome> {
    const team = this.#team;
    if (team?.countOwnersOnline(part.key) === 0) return (await team.readPart(part.key)) ?? this.#fromOwners(part);
    const found = await this.#fromOwners(part);
    return Buffer.isBuffer(found) ? found : ((await team?.readPart(part.key)) ?? found);
  }

  async #fromOwners({ key, hash }: StoredPart): Promise<Buffer | Outcome> {
    const command = { kind: 'get', bucket: PARTS_BUCKET, key, r: 'one', timeoutMs: PART_TIMEOUT_MS } as const;
    const ask = async (how: { readonly policy?: 'local'; readonly r?: 'quorum' }): Promise<Buffer | Outcome> => {
      const read = await executeWithRetry(this.#engine, { ...command, ...how });
      if (read.kind !== 'read') return read;
      const good = read.siblings.find(({ value }) => value && hash.equals(sha256(value)))?.value;
      return good === undefined ? read : Buffer.from(good.buffer, good.byteOffset, good.byteLength);
    };
    // Parts are immutable, so a local copy with the right hash needs no quorum.
    const first = await ask({ policy: 'local' });
    if (Buffer.isBuffer(first) || first.kind !== 'read') return first;
    const second = await ask({});
    if (Buffer.isBuffer(second) || second.kind !== 'read') return second;
    // On a slow link, the other owners' replies wait behind parts, and a read with R = 1 settles for this device's miss.
    return second.siblings.length === 0 && second.away !== undefined ? ask({ r: 'quorum' }) : second;
  }

  async #setUp(): Promise<void> {
    const isSetUp = (): boolean => {
      const settings = this.#engine.bucketSettings(PARTS_BUCKET);
      return settings.resolution === resolution && settings.historyVersions === historyVersions;
    };
    if (isSetUp()) return;
    const command = { kind: 'set-bucket', bucket: PARTS_BUCKET, settings: { resolution, historyVersions } } as const;
    const outcome = await executeWithRetry(this.#engine, command);
    // An editor may only give a bucket its first settings, so the engine refuses the second of two concurrent calls.
    if (!isSetUp()) expect(outcome, 'settings');
  }

  /**
   * Tries a strict quorum first, because fallbacks would only have to hand the part off again. All attempts have one
   * write id: owners with different versions of a part would fetch it from each other to compare them.
   */
  async #put(
    what: {
      readonly key: string;
      readonly value: Uint8Array | undefined;
      readonly contentType: string;
      readonly w?: NonNullable<Writing['w']>;
      readonly writeId?: string;
    },
    waitsMs: readonly number[],
  ): Promise<void> {
    const command = { kind: 'put', bucket: PARTS_BUCKET, writeId: randomUUID(), ...what } as const;
    // With `w: 'any'`, the first attempt succeeds on one disk. Without two owners, the second copy needs a fallback.
    const sloppy = what.w === 'any' && this.#team !== undefined && this.#team.countOwnersOnline(what.key) < 2;
    const written = await this.#writes.take(() =>
      executeWithRetry(this.#engine, { ...command, sloppy, timeoutMs: OWNERS_TIMEOUT_MS }),
    );
    expect(
      written.kind === 'unreachable'
        ? await this.#again(this.#writes, waitsMs, () =>
            executeWithRetry(this.#engine, { ...command, timeoutMs: PART_TIMEOUT_MS }),
          )
        : written,
      'written',
    );
  }

  /** Each attempt takes its own slot, so that waiting for offline devices does not block other parts. */
  async #again<T extends Buffer | Outcome>(
    turns: Semaphore,
    waitsMs: readonly number[],
    work: () => Promise<T>,
  ): Promise<T> {
    const attempt = (): Promise<T> => turns.take(work);
    let outcome = await attempt();
    for (const waitMs of waitsMs) {
      if (Buffer.isBuffer(outcome) || outcome.kind !== 'unreachable') return outcome;
      await this.clock.sleep(waitMs);
      outcome = await attempt();
    }
    return outcome;
  }

  #whereabouts(position: { readonly part: string; readonly parts: string }, silent: readonly string[]): Phrase {
    const names = silent.map((member) => this.#engine.nameOf(member) || 'an unnamed device');
    if (names.length === 0) return t.phrase('partUnreachable', position);
    return t.phrase('partOnOfflineDevices', { ...position, names: names.join(', ') });
  }
}

/** The export of a part whose version is unknown. An import takes only the value and the type from it. */
export function exportedPart(value: Uint8Array | undefined): ExportOutcome {
  const sibling = { value, contentType: PART_TYPE, dot: '', writtenBy: 'backup', writtenAt: 0, writeId: '', seen: '' };
  return { kind: 'exported', context: '', siblings: [sibling] };
}

export function sha256(bytes: Uint8Array): Buffer {
  return createHash('sha256').update(bytes).digest();
}

export function hashOfName({ bucket, key }: KeyName): string {
  return hashOfBytes(Buffer.from(`${bucket}\0${key}`));
}

export function partGone({ parts }: Manifest, index: number): ApiError {
  return new ApiError('NOT_FOUND', t.phrase('partGone', { part: String(index + 1), parts: String(parts.length) }));
}

/** A device returns siblings until the bucket's settings reach it. It must still act on the latest version. */
function noteIn(outcome: Outcome): Note | undefined {
  const oldestFirst = expect(outcome, 'read').siblings.toSorted((a, b) => a.writtenAt - b.writtenAt);
  const { value, writtenAt = 0 } = oldestFirst.at(-1) ?? {};
  return value && { facts: parseJson(Buffer.from(value).toString()), writtenAt };
}
