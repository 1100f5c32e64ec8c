/**
 * Reads from the local copies of all running devices, including this one. A part may come from any device, because its
 * hash is verified here. Keys cannot be verified, so they come only from devices that may write and keep everything.
 */
import { createHash } from 'node:crypto';
import { type IndexEntry, isActive, PARTS_BUCKET } from '../../../../p2p/index.ts';
import { executeWithRetry } from '../../../base/engine/backoff.ts';
import type { Engine, MemberSnapshot } from '../../../base/engine/engine.ts';
import { partNameOf, type StoredPart } from '../../../base/formats/manifest.ts';
import { parseJsonOrNull, parseOrNull } from '../../../base/formats/parse.ts';
import { within } from '../../../base/runtime/clock.ts';
import { setNewest } from '../../../../p2p/maps.ts';
import type { Keeper, KeyName } from '../../../contract/index.ts';
import { decodeInventory, type Inventory, KEEPER_STATE, type Query, ROWS, type RowsQuery } from './copy-queries.ts';
import type { CopyServer } from './copy-server.ts';
import { decodeKeyCopy, type KeyCopy } from './key-copy.ts';

export interface TeamCopiesInit {
  readonly engine: Engine;
  readonly server: Pick<CopyServer, 'answer'>;
  readonly self: string;
}

/** Selects the peers to query. */
export type Among = (member: string) => boolean;

/** The parts of one download share an inventory, and a list of keys shares the search for keepers. */
const CACHED_MS = 5_000;
/** Enough for ten concurrent downloads among 50 devices. */
const CACHED_MAX = 512;
/** A hung peer delays the search for keepers by no more than this. */
const KEEPER_WAIT_MS = 1_000;
/** A keeper that has not sent a key or a page of rows by then is skipped. */
const ANSWER_WAIT_MS = 2_000;

export class TeamCopies {
  readonly #init: TeamCopiesInit;
  readonly #inventories = new Map<string, Promise<Inventory | undefined>>();
  readonly #keeping = new Map<string, Promise<Buffer | undefined>>();

  constructor(init: TeamCopiesInit) {
    this.#init = init;
  }

  countOwnersOnline(partKey: string): number {
    return this.#init.engine.ownersOf(PARTS_BUCKET, partKey).length;
  }

  /** Returns `undefined` unless a device sends bytes with the hash that the key names. */
  async readPart(key: string, among?: Among): Promise<Buffer | undefined> {
    const hash = partNameOf(key)?.hash;
    if (hash === undefined) return undefined;
    for await (const { member, inventory } of this.#survey({ key, hash }, among)) {
      const size = inventory.get(hash.toString('hex'));
      const bytes = size === undefined ? undefined : await this.#ask(member, { kind: 'part', key, size });
      if (bytes !== undefined && hash.equals(createHash('sha256').update(bytes).digest())) return bytes;
    }
    return undefined;
  }

  /**
   * Searches for parts of one file, without fetching them.
   * @returns the parts that no device reports, and those among them whose running owners have all answered.
   */
  async locate<Part extends StoredPart>(
    parts: readonly Part[],
    among?: Among,
  ): Promise<{ readonly unreported: readonly Part[]; readonly absent: readonly Part[] }> {
    const [first] = parts;
    const answered = new Set<string>();
    let unreported = parts;
    for await (const { member, inventory } of first === undefined ? [] : this.#survey(first, among)) {
      answered.add(member);
      unreported = unreported.filter(({ hash }) => !inventory.has(hash.toString('hex')));
      if (unreported.length === 0) break;
    }
    const absent = unreported.filter(({ key }) =>
      this.#init.engine.ownersOf(PARTS_BUCKET, key).every((owner) => answered.has(owner)),
    );
    return { unreported, absent };
  }

  /** The running devices that keep everything. */
  keepers(): Promise<readonly Keeper[]> {
    return this.#keepersAmong([this.#init.self, ...this.#peers().map(({ record }) => record.member)]);
  }

  /** Reads the copy of a key from another device that keeps everything. */
  async readKey({ bucket, key }: KeyName): Promise<KeyCopy | undefined> {
    for (const member of await this.#keySources()) {
      const bytes = await this.#askKeeper(member, { kind: 'key', bucket, key });
      const copy = bytes && decodeKeyCopy(bytes);
      if (copy?.bucket === bucket && copy.key === key) return copy;
    }
    return undefined;
  }

  /** Returns one page of copied keys from this device, and one from each device that keeps everything. */
  async rows(query: RowsQuery): Promise<readonly (readonly IndexEntry[])[]> {
    return Promise.all(
      [this.#init.self, ...(await this.#keySources())].map(async (member) => {
        const rows = parseJsonOrNull(ROWS, (await this.#askKeeper(member, query))?.toString() ?? '') ?? [];
        return rows.map((row) => ({ ...row, hash: new Uint8Array() }));
      }),
    );
  }

  #askKeeper(member: string, query: Query): Promise<Buffer | undefined> {
    const { engine, self } = this.#init;
    const answer = this.#ask(member, query);
    return member === self ? answer : within(engine.clock, ANSWER_WAIT_MS, answer);
  }

  async #keySources(): Promise<readonly string[]> {
    const writers = this.#peers().flatMap(({ record, access }) => (access === 'reader' ? [] : record.member));
    return (await this.#keepersAmong(writers)).map(({ memberId }) => memberId);
  }

  async #keepersAmong(members: readonly string[]): Promise<readonly Keeper[]> {
    const { engine, self } = this.#init;
    const keepers = members.map(async (memberId) => {
      const ask = () => within(engine.clock, KEEPER_WAIT_MS, this.#ask(memberId, { kind: 'keeping' }));
      const answer = await (memberId === self ? ask() : this.#cached(this.#keeping, memberId, ask));
      const state = parseOrNull(KEEPER_STATE, answer?.toString());
      return state === null ? [] : { memberId, name: engine.nameOf(memberId), state };
    });
    return (await Promise.all(keepers)).flat();
  }

  /** Yields the inventories of a part's file: first this device's, then those of its peers as they arrive. */
  async *#survey(
    { key, hash }: Pick<StoredPart, 'key' | 'hash'>,
    among: Among = () => true,
  ): AsyncGenerator<{ readonly member: string; readonly inventory: Inventory }, void> {
    const file = key.split('/', 2).join('/');
    const ask = async (member: string) => ({
      member,
      inventory: await this.#cached(this.#inventories, `${member} ${file}`, async () => {
        const bytes = await this.#ask(member, { kind: 'inventory', key });
        return bytes && decodeInventory(bytes);
      }),
    });
    const peers = this.#peers()
      .map(({ record }) => record.member)
      .filter(among);
    // The parts of a file start at different peers, which spreads the load.
    peers.push(...peers.splice(0, hash.readUInt8() % Math.max(1, peers.length)));
    for (const group of [[this.#init.self], peers]) {
      const pending = new Map(group.map((member) => [member, ask(member)]));
      while (pending.size > 0) {
        const { member, inventory } = await Promise.race(pending.values());
        pending.delete(member);
        if (inventory !== undefined) yield { member, inventory };
      }
    }
  }

  #peers(): readonly MemberSnapshot[] {
    const { engine, self } = this.#init;
    return engine
      .members()
      .filter(({ record, liveness }) => record.member !== self && isActive(record.status) && liveness === 'alive');
  }

  #cached<T>(cache: Map<string, Promise<T>>, name: string, ask: () => Promise<T>): Promise<T> {
    const { clock } = this.#init.engine;
    const known = cache.get(name);
    if (known !== undefined) return known;
    const answer = ask().finally(() => clock.after(CACHED_MS, () => cache.delete(name)));
    setNewest(cache, name, answer, CACHED_MAX);
    return answer;
  }

  async #ask(member: string, query: Query): Promise<Buffer | undefined> {
    const { engine, server, self } = this.#init;
    // The store reports a failing disk, and other devices may still answer.
    if (member === self) return asBuffer(await server.answer(query).catch(() => undefined));
    const outcome = await executeWithRetry(engine, {
      kind: 'local-copies',
      member,
      query: Buffer.from(JSON.stringify(query)),
      isPart: query.kind === 'part',
    });
    return outcome.kind === 'local-copies' ? asBuffer(outcome.answer) : undefined;
  }
}

function asBuffer(bytes: Uint8Array | undefined): Buffer | undefined {
  return bytes && Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}
