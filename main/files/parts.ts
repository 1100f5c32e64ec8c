/**
 * Parts of files in the team's store, and for which keys they are kept:
 *
 *     part/ID/00042/SHA-256   bytes: others at the same place, of a file that has changed, are beside them
 *     file/ID/hash of a key   {"bucket", "key", "state"}: written before the first part
 *     file/ID/going           its parts are being deleted
 *
 * In this bucket the latest write counts, so a part is written again or deleted without a look at it.
 */
import { createHash } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import * as v from 'valibot';
import { PARTS_BUCKET, type Command, type IndexEntry, type Outcome } from '../../p2p/index.ts';
import { expect } from '../engine/answers.ts';
import { ApiError } from '../contract/api-error.ts';
import type { KeyName, Phrase } from '../contract/index.ts';
import { executePatiently } from '../engine/backoff.ts';
import type { Engine } from '../engine/engine.ts';
import { decodeManifest, type Manifest } from '../formats/manifest.ts';
import type { OpenedParts } from './opened-parts.ts';
import { Turns } from './turns.ts';
import { t } from '../shared/messages/errors.ts';

export type PartsEngine = Pick<Engine, 'execute' | 'bucketSettings' | 'nameOf'>;

/** A part that is there. */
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
  /** `any`: this device alone is enough, if there is no other. A number: so many have to have it; else a majority of its owners. */
  readonly w?: 'any' | number;
  /** Other parts of the file are written: devices that are away for a moment are waited for. */
  readonly isAwaited: boolean;
}

/** `coming`: an upload may still go on. `kept`: the key has had it. `unused`: no version of the key had it when somebody looked. */
export type OwnerState = 'coming' | 'kept' | 'unused';

/** A key whose versions may be this file. */
export interface Owner extends KeyName {
  readonly state: OwnerState;
  /** Of `unused`: members that were away at each look since. They may have taken the file into use again. */
  readonly unheard?: readonly string[] | undefined;
  /** Wall ms of the writer. */
  readonly writtenAt: number;
}

/** Parts of all files of the team that are written at once: people's requests need the rest of the engine. */
const WRITES_AT_ONCE = 8;
const READS_AT_ONCE = 8;
/** A part takes seconds on a slow network. */
const PART_TIMEOUT_MS = 60_000;
/** Then others stand in for owners that are silent. */
const OWNERS_TIMEOUT_MS = 20_000;
const PAGE = 1_000;
const INDEX_DIGITS = 5;
const PART_KEY = /^part\/[\w-]{22}\/(\d{5})\/([\w-]{43})$/;
const PART_TYPE = 'application/vnd.ringleaf.part';
const OWNER_TYPE = 'application/json';
/** Before the first part is deleted, somebody has looked once more who has the file. If that took longer, it may be out of date. */
const LOOK_MS_MAX = 5_000;
/** For so long a file that is being deleted may still have all of its parts. */
const GOING_MS = 2 * LOOK_MS_MAX;
const GOING_AGAIN_MS = 200;
/** A member that restarts, or a Wi-Fi that changes, is back within that time. */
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
  readonly #writes = new Turns(WRITES_AT_ONCE);
  readonly #reads = new Turns(READS_AT_ONCE);

  /** @param kept For a device that opens files: what it has opened, and its own id. */
  constructor(engine: PartsEngine, kept?: { readonly opened: OpenedParts; readonly self: string }) {
    this.#engine = engine;
    this.#kept = kept;
  }

  /** @throws ApiError `QUORUM_UNREACHABLE`, `STORE_READ_ONLY`. */
  async write(id: string, { index, bytes, hash }: NewPart, { isAwaited, ...w }: Writing): Promise<void> {
    await this.#put(
      { key: partKey(id, index, hash), value: bytes, contentType: PART_TYPE, ...w },
      isAwaited ? WAITS_MS : [],
    );
  }

  /**
   * @param isAwaited Its reader has had other parts already: a device that is away for a moment is waited for.
   * @throws ApiError `QUORUM_UNREACHABLE`, saying which devices may have it.
   */
  async read({ id, hashes }: Manifest, index: number, isAwaited: boolean): Promise<Buffer> {
    const hash = hashes[index];
    if (hash === undefined) throw new RangeError(`A file of ${hashes.length} parts has none with the number ${index}.`);
    const isGood = (bytes: Uint8Array): boolean => hash.equals(sha256(bytes));
    const opened = await this.#kept?.opened.read(id, index);
    if (opened !== undefined && isGood(opened)) return opened;
    const command = {
      kind: 'get',
      bucket: PARTS_BUCKET,
      key: partKey(id, index, hash),
      r: 'one',
      timeoutMs: PART_TIMEOUT_MS,
    } as const;
    const ask = (isHere: boolean): Promise<Outcome> =>
      this.#again(this.#reads, { ...command, isHere }, isAwaited ? WAITS_MS : []);
    // A part never changes: where this device has it, its hash says enough, and nobody else is asked.
    const first = await ask(true);
    const isOther = first.kind === 'read' && !first.siblings.some(({ value }) => value !== undefined && isGood(value));
    const outcome = isOther ? await ask(false) : first;
    const position = { part: String(index + 1), parts: String(hashes.length) };
    if (outcome.kind === 'unreachable')
      throw new ApiError('QUORUM_UNREACHABLE', this.#whereabouts(position, outcome.silent ?? []), factsOf(outcome));
    const { siblings, replies } = expect(outcome, 'read');
    const good = siblings.find(({ value }) => value !== undefined && isGood(value))?.value;
    if (good !== undefined) {
      if (this.#kept !== undefined && !replies.some(({ member }) => member === this.#kept?.self))
        await this.#kept.opened.keep(id, index, good);
      return Buffer.from(good.buffer, good.byteOffset, good.byteLength);
    }
    throw new ApiError('QUORUM_UNREACHABLE', t.phrase('partOnNoDevice', position), {
      needed: 1,
      acks: 0,
      durable: 0,
    });
  }

  /** The parts of a file that are there, in order; several at one place if it has changed. `isWhole`: nobody who may have more was away. */
  async known(id: string): Promise<{ readonly parts: readonly KnownPart[]; readonly isWhole: boolean }> {
    const parts: KnownPart[] = [];
    let isWhole = true;
    for await (const page of this.#pages(`part/${id}/`)) {
      isWhole &&= page.isWhole;
      parts.push(...page.entries.flatMap((entry) => knownPart(entry)));
    }
    return { parts, isWhole };
  }

  /** @throws ApiError `NOT_FOUND` where parts of a file are gone. What a device that is away may have is not. */
  async mustBeThere({ id, hashes }: Manifest): Promise<void> {
    const { parts, isWhole } = await this.known(id);
    const there = new Set(parts.map(({ index, hash }) => partKey(id, index, hash)));
    const lacking = hashes.findIndex((hash, index) => !there.has(partKey(id, index, hash)));
    if (isWhole && lacking >= 0)
      throw new ApiError('NOT_FOUND', t.phrase('partGone', { part: String(lacking + 1), parts: String(hashes.length) }));
  }

  /** Devices that have a part, of those that answer, how many of them a write of it asks for, and how many are to keep it. */
  async copiesOf(
    id: string,
    { index, hash }: Pick<KnownPart, 'index' | 'hash'>,
  ): Promise<{ readonly needed: number; readonly owners: number; readonly holders: readonly string[] }> {
    const placement = { kind: 'placement', bucket: PARTS_BUCKET, key: partKey(id, index, hash) } as const;
    const { primaries, holders, dots } = expect(await executePatiently(this.#engine, placement), 'placed');
    const current = holders.filter((holder) => holder.dots.some((dot) => dots.includes(dot)));
    return {
      needed: Math.floor(primaries.length / 2) + 1,
      owners: primaries.length,
      holders: current.map(({ member }) => member),
    };
  }

  /** Says what a key has to do with this file. */
  async claim(id: string, { bucket, key }: KeyName, state: OwnerState, unheard?: readonly string[]): Promise<void> {
    await this.note(ownerKey(id, { bucket, key }), { bucket, key, state, unheard });
  }

  /** @param facts `undefined`: there is nothing to say any more. */
  async note(key: string, facts: object | undefined): Promise<void> {
    await this.#setUp();
    await this.#put({ key, value: facts && Buffer.from(JSON.stringify(facts)), contentType: OWNER_TYPE, w: 'any' }, []);
  }

  /** As far as the devices know that are there. */
  async noted(key: string): Promise<unknown> {
    const outcome = await this.#readNote(key);
    const value = outcome.kind === 'read' ? outcome.siblings[0]?.value : undefined;
    return value && parsed(value);
  }

  /**
   * A part out of a backup, also where it was deleted meanwhile: its bytes never change.
   * @param alone While others are away, this device is enough. It is told before it gets such a part.
   */
  async restore(key: string, value: Uint8Array, contentType: string, alone?: () => Promise<void>): Promise<void> {
    await this.#setUp();
    const part = { key, value, contentType };
    const command = { kind: 'get', bucket: PARTS_BUCKET, key } as const;
    const outcome = await executePatiently(this.#engine, command);
    const isThere = (found: Outcome): boolean =>
      found.kind === 'read' &&
      found.siblings.some((one) => one.value !== undefined && Buffer.compare(one.value, value) === 0);
    if (alone === undefined || outcome.kind !== 'unreachable') {
      if (!isThere(expect(outcome, 'read'))) await this.#put(part, WAITS_MS);
    } else if (!isThere(await executePatiently(this.#engine, { ...command, r: 'one' }))) {
      await alone();
      await this.#put({ ...part, w: 'any' }, []);
    }
  }

  /** `undefined`: not among them, as far as the devices know that are there. */
  async claimOf(id: string, name: KeyName): Promise<Owner | undefined> {
    return this.#claimUnder(ownerKey(id, name));
  }

  async #claimUnder(key: string): Promise<Owner | undefined> {
    return ownersIn(await this.#readNote(key))[0];
  }

  async #readNote(key: string): Promise<Outcome> {
    const command = { kind: 'get', bucket: PARTS_BUCKET, key } as const;
    const outcome = await executePatiently(this.#engine, command);
    return outcome.kind === 'unreachable' ? executePatiently(this.#engine, { ...command, r: 'one' }) : outcome;
  }

  /** The file that an upload brings, or has brought, under a key, if its parts are kept for that. @param start Of its id. */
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

  /** Whether enough devices are there to know that nobody has noted anything of a file: then nobody deletes its parts. */
  async isUnknown(id: string): Promise<boolean> {
    for await (const { entries, isWhole } of this.#pages(`file/${id}/`))
      if (entries.length > 0 || !isWhole) return false;
    return true;
  }

  /** A file that is in use. @param start Of its id, or all of it. */
  async anyInUse(start: string): Promise<string | undefined> {
    for await (const { entries } of this.#pages(`file/${start}`)) {
      for (const { key } of entries) {
        const owner = await this.#claimUnder(key);
        if (owner !== undefined && owner.state !== 'unused') return key.split('/')[1];
      }
    }
    return undefined;
  }

  /** The file that a key has now. @param starts Of its id: the first that fits counts. */
  async idUnder({ bucket, key }: KeyName, starts: readonly string[]): Promise<string | undefined> {
    const outcome = await executePatiently(this.#engine, { kind: 'get', bucket, key, r: 'one', acceptsMiss: true });
    if (outcome.kind !== 'read') return undefined;
    const ids = outcome.siblings.flatMap(
      ({ value, contentType }) => (value && decodeManifest(value, contentType)?.id) ?? [],
    );
    return starts.flatMap((start) => ids.filter((id) => id.startsWith(start)))[0];
  }

  /** Those that are known to the devices that are there. @throws ApiError when one of them cannot be read now. */
  async owners(id: string): Promise<readonly Owner[]> {
    const owners: Owner[] = [];
    for await (const { entries } of this.#pages(`file/${id}/`)) {
      for (const { key } of entries) owners.push(...(await this.#ownersUnder(key)));
    }
    return owners;
  }

  /** Ids of all files that are known here, each once. */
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
   * Whoever takes a file into use notes that first and looks for the note of a deletion then, and a deletion does the
   * reverse: so one of the two sees the other. What it is kept for goes last, and only where it is still unused: by that a
   * deletion that broke off is found again.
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
    // First: a file that is kept for nothing any more is never looked at again, and this note would stay.
    await this.#delete(goingKey(id));
    for await (const { entries } of this.#pages(`file/${id}/`)) {
      for (const { key } of entries)
        if ((await this.#ownersUnder(key)).every(({ state }) => state === 'unused')) await this.#delete(key);
    }
  }

  /** After a file was taken into use: a deletion that has not seen that has begun by then. */
  async notGoing(id: string): Promise<void> {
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
      await executePatiently(this.#engine, { kind: 'set-bucket', bucket: PARTS_BUCKET, settings: SETTINGS }),
      'settings',
    );
  }

  async #ownersUnder(key: string): Promise<readonly Owner[]> {
    return ownersIn(expect(await executePatiently(this.#engine, { kind: 'get', bucket: PARTS_BUCKET, key }), 'read'));
  }

  /** By its owners alone, if enough of them are there: others would only have to hand it on. */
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
      executePatiently(this.#engine, { ...command, sloppy: false, timeoutMs: OWNERS_TIMEOUT_MS }),
    );
    expect(
      written.kind === 'unreachable'
        ? await this.#again(this.#writes, { ...command, timeoutMs: PART_TIMEOUT_MS }, waitsMs)
        : written,
      'written',
    );
  }

  /** A turn is for one attempt: while devices are waited for, others have theirs. */
  async #again(turns: Turns, command: Command, waitsMs: readonly number[]): Promise<Outcome> {
    const attempt = (): Promise<Outcome> => turns.take(() => executePatiently(this.#engine, command));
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
      } = expect(await executePatiently(this.#engine, page), 'listed');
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

export function partKey(id: string, index: number, hash: Buffer): string {
  return `part/${id}/${String(index).padStart(INDEX_DIGITS, '0')}/${hash.toString('base64url')}`;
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
