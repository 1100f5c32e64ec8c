/**
 * Stores file parts in the team's store, with notes on which keys use them:
 *
 *     part/ID/00042/SHA-256   the bytes; a changed file may have several parts at one index
 *     file/ID/hash of a key   {"bucket", "key", "state"}, written before the first part
 *     file/ID/going           present while the parts are being deleted
 *
 * The bucket is last-write-wins, so parts are written and deleted without being read first.
 */
import { createHash } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import * as v from 'valibot';
import { PARTS_BUCKET, type Command, type IndexEntry, type Outcome } from '../../p2p/index.ts';
import { expect } from '../engine/outcomes.ts';
import { ApiError } from '../contract/api-error.ts';
import type { KeyName, Phrase } from '../contract/index.ts';
import { executeWithRetry } from '../engine/backoff.ts';
import type { Engine } from '../engine/engine.ts';
import { decodeManifest, type Manifest, partKey } from '../formats/manifest.ts';
import type { OpenedParts } from './opened-parts.ts';
import { Semaphore } from './semaphore.ts';
import { t } from '../shared/messages/errors.ts';

export type PartsEngine = Pick<Engine, 'execute' | 'bucketSettings' | 'nameOf'>;

/** A stored part. */
export interface KnownPart {
  readonly index: number;
  readonly size: number;
  readonly hash: Buffer;
}

export interface NewPart {
  readonly index: number;
  readonly bytes: Uint8Array;
  readonly hash: Buffer;
}

export interface Writing {
  /** The required copies: a number, or `any` to accept a local-only write. Defaults to a majority of the owners. */
  readonly w?: 'any' | number;
  /** True once other parts of the file have been written. The write then retries while devices are briefly offline. */
  readonly isAwaited: boolean;
}

/**
 * `coming`: an upload may still continue. `kept`: the file was written under the key. `unused`: the collector found no
 * version that refers to it.
 */
export type OwnerState = 'coming' | 'kept' | 'unused';

/** A key whose versions may refer to the file. */
export interface Owner extends KeyName {
  readonly state: OwnerState;
  /** For `unused`: the members that were offline at every sweep since, and may have reused the file. */
  readonly unheard?: readonly string[] | undefined;
  /** Unix time in ms, by the writer's clock. */
  readonly writtenAt: number;
}

/** Concurrent part writes across all files, which leaves engine capacity for interactive requests. */
const WRITES_AT_ONCE = 8;
const READS_AT_ONCE = 8;
/** Long, because transferring one part can take seconds on a slow network. */
const PART_TIMEOUT_MS = 60_000;
/** After this timeout, fallbacks replace unresponsive owners. */
const OWNERS_TIMEOUT_MS = 20_000;
const PAGE = 1_000;
const PART_KEY = /^part\/[\w-]{22}\/(\d{5})\/([\w-]{43})$/;
const PART_TYPE = 'application/vnd.ringleaf.part';
const OWNER_TYPE = 'application/json';
/** Deletion is abandoned if the final check for users of the file takes longer, since its result may be stale. */
const LOOK_MS_MAX = 5_000;
/** How long a file that is being deleted may still have all of its parts. */
const GOING_MS = 2 * LOOK_MS_MAX;
const GOING_AGAIN_MS = 200;
/** These waits outlast a member's restart or a change of Wi-Fi network. */
const WAITS_MS: readonly number[] = [500, 1_000, 2_000, 4_000, 8_000];

const OWNER = v.object({
  bucket: v.string(),
  key: v.string(),
  state: v.picklist(['coming', 'kept', 'unused']),
  unheard: v.optional(v.array(v.string())),
});
const SETTINGS = { resolution: 'lww', historyVersions: 0 } as const;

export class Parts {
  readonly #engine: PartsEngine;
  readonly #kept: { readonly opened: OpenedParts; readonly self: string } | undefined;
  readonly #writes = new Semaphore(WRITES_AT_ONCE);
  readonly #reads = new Semaphore(READS_AT_ONCE);

  /** @param kept The local cache of opened files, and this member's id. */
  constructor(engine: PartsEngine, kept?: { readonly opened: OpenedParts; readonly self: string }) {
    this.#engine = engine;
    this.#kept = kept;
  }

  /** @throws ApiError `QUORUM_UNREACHABLE`, `STORE_READ_ONLY`. */
  async write(id: string, { index, bytes, hash }: NewPart, { isAwaited, ...w }: Writing): Promise<void> {
    await this.#put(
      { key: partKey({ id, place: index, hash }), value: bytes, contentType: PART_TYPE, ...w },
      isAwaited ? WAITS_MS : [],
    );
  }

  /**
   * @param isAwaited True once the reader has received other parts. The read then retries while devices are briefly
   * offline.
   * @throws ApiError `QUORUM_UNREACHABLE`, naming the devices that may have the part.
   */
  async read({ id, parts }: Manifest, index: number, isAwaited: boolean): Promise<Buffer> {
    const part = parts[index];
    if (part === undefined) throw new RangeError(`A file of ${parts.length} parts has none with the number ${index}.`);
    const { key, hash } = part;
    const isGood = (bytes: Uint8Array): boolean => hash.equals(sha256(bytes));
    const opened = await this.#kept?.opened.read(id, index);
    if (opened !== undefined && isGood(opened)) return opened;
    const command = { kind: 'get', bucket: PARTS_BUCKET, key, r: 'one', timeoutMs: PART_TIMEOUT_MS } as const;
    const ask = (isHere: boolean): Promise<Outcome> =>
      this.#again(this.#reads, { ...command, isHere }, isAwaited ? WAITS_MS : []);
    // Parts are immutable, so a local copy with the right hash needs no quorum.
    const first = await ask(true);
    const isOther = first.kind === 'read' && !first.siblings.some(({ value }) => value !== undefined && isGood(value));
    const outcome = isOther ? await ask(false) : first;
    const position = { part: String(index + 1), parts: String(parts.length) };
    if (outcome.kind === 'unreachable')
      throw new ApiError('QUORUM_UNREACHABLE', this.#whereabouts(position, outcome.silent ?? []), factsOf(outcome));
    const { siblings, replies } = expect(outcome, 'read');
    const good = siblings.find(({ value }) => value !== undefined && isGood(value))?.value;
    if (good !== undefined) {
      if (this.#kept !== undefined && !replies.some(({ member }) => member === this.#kept?.self))
        await this.#kept.opened.keep(id, index, good);
      return Buffer.from(good.buffer, good.byteOffset, good.byteLength);
    }
    throw new ApiError('QUORUM_UNREACHABLE', t.phrase('partOnNoDevice', position), { needed: 1, acks: 0, durable: 0 });
  }

  /**
   * Lists a file's stored parts in order; a changed file may have several at one index. `isWhole` is false if offline
   * devices may have more.
   */
  async known(id: string): Promise<{ readonly parts: readonly KnownPart[]; readonly isWhole: boolean }> {
    const parts: KnownPart[] = [];
    let isWhole = true;
    for await (const page of this.#pages(`part/${id}/`)) {
      isWhole &&= page.isWhole;
      parts.push(...page.entries.flatMap((entry) => knownPart(entry)));
    }
    return { parts, isWhole };
  }

  /** @throws ApiError `NOT_FOUND` if a part is definitely missing, and not merely on an offline device. */
  async mustBeThere({ id, parts: named }: Manifest): Promise<void> {
    const { parts, isWhole } = await this.known(id);
    const there = new Set(parts.map(({ index, hash }) => partKey({ id, place: index, hash })));
    const lacking = named.findIndex(({ key }) => !there.has(key));
    if (isWhole && lacking >= 0)
      throw new ApiError('NOT_FOUND', t.phrase('partGone', { part: String(lacking + 1), parts: String(named.length) }));
  }

  /** Returns the responding holders of a part, its write quorum and its number of owners. */
  async copiesOf(
    id: string,
    { index, hash }: Pick<KnownPart, 'index' | 'hash'>,
  ): Promise<{ readonly needed: number; readonly owners: number; readonly holders: readonly string[] }> {
    const placement = { kind: 'placement', bucket: PARTS_BUCKET, key: partKey({ id, place: index, hash }) } as const;
    const { primaries, holders, dots } = expect(await executeWithRetry(this.#engine, placement), 'placed');
    const current = holders.filter((holder) => holder.dots.some((dot) => dots.includes(dot)));
    return {
      needed: Math.floor(primaries.length / 2) + 1,
      owners: primaries.length,
      holders: current.map(({ member }) => member),
    };
  }

  /** Records how a key uses a file. */
  async claim(id: string, { bucket, key }: KeyName, state: OwnerState, unheard?: readonly string[]): Promise<void> {
    await this.note(ownerKey(id, { bucket, key }), { bucket, key, state, unheard });
  }

  /** Writes a JSON note. @param facts `undefined` deletes the note. */
  async note(key: string, facts: object | undefined): Promise<void> {
    await this.#setUp();
    await this.#put({ key, value: facts && Buffer.from(JSON.stringify(facts)), contentType: OWNER_TYPE, w: 'any' }, []);
  }

  /** Reads a note from the reachable devices. */
  async noted(key: string): Promise<unknown> {
    const outcome = await this.#readNote(key);
    const value = outcome.kind === 'read' ? outcome.siblings[0]?.value : undefined;
    return value && parsed(value);
  }

  /**
   * Restores a part from a backup, even if it was deleted. This is safe because parts are immutable.
   * @param alone Enables the offline fallback, and is called before a local-only write.
   */
  async restore(key: string, value: Uint8Array, contentType: string, alone?: () => Promise<void>): Promise<void> {
    await this.#setUp();
    const part = { key, value, contentType };
    const command = { kind: 'get', bucket: PARTS_BUCKET, key } as const;
    const outcome = await executeWithRetry(this.#engine, command);
    const isThere = (found: Outcome): boolean =>
      found.kind === 'read' &&
      found.siblings.some((one) => one.value !== undefined && Buffer.compare(one.value, value) === 0);
    if (alone === undefined || outcome.kind !== 'unreachable') {
      if (!isThere(expect(outcome, 'read'))) await this.#put(part, WAITS_MS);
    } else if (!isThere(await executeWithRetry(this.#engine, { ...command, r: 'one' }))) {
      await alone();
      await this.#put({ ...part, w: 'any' }, []);
    }
  }

  /** Reads the claim, the record that key `name` uses file `id`. Returns `undefined` if no reachable device has it. */
  async claimOf(id: string, name: KeyName): Promise<Owner | undefined> {
    return this.#claimUnder(ownerKey(id, name));
  }

  async #claimUnder(key: string): Promise<Owner | undefined> {
    return ownersIn(await this.#readNote(key))[0];
  }

  async #readNote(key: string): Promise<Outcome> {
    const command = { kind: 'get', bucket: PARTS_BUCKET, key } as const;
    const outcome = await executeWithRetry(this.#engine, command);
    return outcome.kind === 'unreachable' ? executeWithRetry(this.#engine, { ...command, r: 'one' }) : outcome;
  }

  /** Finds the id of the file that an upload has claimed for a key. @param start The id's prefix. */
  async inUse(name: KeyName, start: string): Promise<string | undefined> {
    for await (const { entries } of this.#pages(`file/${start}`)) {
      for (const { key } of entries) {
        const [, id = ''] = key.split('/');
        if (key !== ownerKey(id, name)) continue;
        const owner = await this.claimOf(id, name);
        if (owner !== undefined && owner.state !== 'unused') return id;
      }
    }
    return undefined;
  }

  /** True if the file definitely has no claims or other metadata, so that no collector will delete its parts. */
  async isUnknown(id: string): Promise<boolean> {
    for await (const { entries, isWhole } of this.#pages(`file/${id}/`))
      if (entries.length > 0 || !isWhole) return false;
    return true;
  }

  /** Finds the id of a file that is in use. @param start The id or its prefix. */
  async anyInUse(start: string): Promise<string | undefined> {
    for await (const { entries } of this.#pages(`file/${start}`)) {
      for (const { key } of entries) {
        const owner = await this.#claimUnder(key);
        if (owner !== undefined && owner.state !== 'unused') return key.split('/')[1];
      }
    }
    return undefined;
  }

  /** Finds the id of a key's current file. @param starts Id prefixes, in order of preference. */
  async idUnder({ bucket, key }: KeyName, starts: readonly string[]): Promise<string | undefined> {
    const outcome = await executeWithRetry(this.#engine, { kind: 'get', bucket, key, r: 'one', acceptsMiss: true });
    if (outcome.kind !== 'read') return undefined;
    const ids = outcome.siblings.flatMap(
      ({ value, contentType }) => (value && decodeManifest(value, contentType)?.id) ?? [],
    );
    return starts.flatMap((start) => ids.filter((id) => id.startsWith(start)))[0];
  }

  /** Lists the claims known to the reachable devices. @throws ApiError if one cannot be read. */
  async owners(id: string): Promise<readonly Owner[]> {
    const owners: Owner[] = [];
    for await (const { entries } of this.#pages(`file/${id}/`)) {
      for (const { key } of entries) owners.push(...(await this.#ownersUnder(key)));
    }
    return owners;
  }

  /** Yields the id of every known file once. */
  async *files(): AsyncGenerator<string, void> {
    let last = '';
    for await (const { entries } of this.#pages('file/')) {
      for (const { key } of entries) {
        const [, id = ''] = key.split('/');
        if (id !== last) yield id;
        last = id;
      }
    }
  }

  /**
   * Deletes a file's parts. A writer stores its claim on the file and then checks for the deletion marker; deletion
   * does the reverse, so at least one sees the other. Claims are deleted last, and only if still unused, so that the
   * next sweep finds an interrupted deletion.
   */
  async drop(id: string): Promise<void> {
    const beganMs = performance.now();
    await this.note(goingKey(id), { isGoing: true });
    const isUsed = (await this.owners(id)).some(({ state }) => state !== 'unused');
    if (isUsed || performance.now() - beganMs > LOOK_MS_MAX) return this.#delete(goingKey(id));
    let isWhole = true;
    for await (const page of this.#pages(`part/${id}/`)) {
      isWhole &&= page.isWhole;
      for (const { key } of page.entries) await this.#delete(key);
    }
    if (!isWhole) return;
    // Delete the deletion marker before the claims. A file without claims is never swept again, so the marker would
    // remain.
    await this.#delete(goingKey(id));
    for await (const { entries } of this.#pages(`file/${id}/`)) {
      for (const { key } of entries)
        if ((await this.#ownersUnder(key)).every(({ state }) => state === 'unused')) await this.#delete(key);
    }
  }

  /**
   * Call this after claiming a file. It waits until any deletion that missed the claim has removed a part or given up.
   */
  async awaitPendingDeletion(id: string): Promise<void> {
    const untilMs = performance.now() + GOING_MS;
    while ((await this.noted(goingKey(id))) !== undefined && performance.now() < untilMs)
      await sleep(GOING_AGAIN_MS, undefined, { ref: false });
  }

  async #delete(key: string): Promise<void> {
    await this.#put({ key, value: undefined, contentType: '' }, []);
  }

  async #setUp(): Promise<void> {
    const { resolution, historyVersions } = this.#engine.bucketSettings(PARTS_BUCKET);
    if (resolution === SETTINGS.resolution && historyVersions === SETTINGS.historyVersions) return;
    expect(
      await executeWithRetry(this.#engine, { kind: 'set-bucket', bucket: PARTS_BUCKET, settings: SETTINGS }),
      'settings',
    );
  }

  async #ownersUnder(key: string): Promise<readonly Owner[]> {
    return ownersIn(expect(await executeWithRetry(this.#engine, { kind: 'get', bucket: PARTS_BUCKET, key }), 'read'));
  }

  /** Tries a strict quorum first, because fallbacks would only have to hand the part off again. */
  async #put(
    what: {
      readonly key: string;
      readonly value: Uint8Array | undefined;
      readonly contentType: string;
      readonly w?: NonNullable<Writing['w']>;
    },
    waitsMs: readonly number[],
  ): Promise<void> {
    const command = { kind: 'put', bucket: PARTS_BUCKET, ...what } as const;
    const written = await this.#writes.take(() =>
      executeWithRetry(this.#engine, { ...command, sloppy: false, timeoutMs: OWNERS_TIMEOUT_MS }),
    );
    expect(
      written.kind === 'unreachable'
        ? await this.#again(this.#writes, { ...command, timeoutMs: PART_TIMEOUT_MS }, waitsMs)
        : written,
      'written',
    );
  }

  /** Each attempt takes its own slot, so that waiting for offline devices does not block other parts. */
  async #again(turns: Semaphore, command: Command, waitsMs: readonly number[]): Promise<Outcome> {
    const attempt = (): Promise<Outcome> => turns.take(() => executeWithRetry(this.#engine, command));
    let outcome = await attempt();
    for (const waitMs of waitsMs) {
      if (outcome.kind !== 'unreachable') return outcome;
      await sleep(waitMs, undefined, { ref: false });
      outcome = await attempt();
    }
    return outcome;
  }

  async *#pages(
    prefix: string,
  ): AsyncGenerator<{ readonly entries: readonly IndexEntry[]; readonly isWhole: boolean }, void> {
    let after: string | undefined;
    do {
      const page = {
        kind: 'list',
        bucket: PARTS_BUCKET,
        prefix,
        limit: PAGE,
        ...(after !== undefined && { after }),
      } as const;
      const {
        entries,
        next,
        partial,
        isMaybeStale = false,
      } = expect(await executeWithRetry(this.#engine, page), 'listed');
      yield { entries, isWhole: partial.length === 0 && !isMaybeStale };
      after = next;
    } while (after !== undefined);
  }

  #whereabouts(position: { readonly part: string; readonly parts: string }, silent: readonly string[]): Phrase {
    const names = silent.map((member) => this.#engine.nameOf(member) || 'a device without a name');
    if (names.length === 0) return t.phrase('partUnreachable', position);
    return t.phrase('partOnOfflineDevices', { ...position, names: names.join(', ') });
  }
}

export function sha256(bytes: Uint8Array): Buffer {
  return createHash('sha256').update(bytes).digest();
}

function ownerKey(id: string, { bucket, key }: KeyName): string {
  return `file/${id}/${sha256(Buffer.from(`${bucket}\0${key}`)).toString('base64url')}`;
}

function goingKey(id: string): string {
  return `file/${id}/going`;
}

function knownPart({ key, size }: IndexEntry): readonly KnownPart[] {
  const [, index, hash] = PART_KEY.exec(key) ?? [];
  return index === undefined || hash === undefined
    ? []
    : [{ index: Number(index), size, hash: Buffer.from(hash, 'base64url') }];
}

function ownersIn(outcome: Outcome): readonly Owner[] {
  if (outcome.kind === 'unreachable') return [];
  return expect(outcome, 'read').siblings.flatMap(({ value, writtenAt }) => {
    const checked = value === undefined ? undefined : v.safeParse(OWNER, parsed(value));
    return checked?.success === true ? [{ ...checked.output, writtenAt }] : [];
  });
}

function factsOf({
  needed,
  acks,
  durable,
  silent,
}: Extract<Outcome, { readonly kind: 'unreachable' }>): ApiError['facts'] {
  return { needed, acks, durable, ...(silent !== undefined && { silent }) };
}

function parsed(value: Uint8Array): unknown {
  try {
    return JSON.parse(Buffer.from(value).toString());
  } catch {
    return undefined;
  }
}
