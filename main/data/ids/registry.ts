/**
 * The registry of permanent ids, in a last-writer-wins bucket. main/data/ids/README.md explains the design.
 *
 *     id/ID           {version: 1, bucket, key, context, dot, isReplaced?}: where the record was last seen
 *     at/HASH         the ids at the key with this hash, separated by spaces
 *     of/ORIGIN/ID    empty: the id is pinned to the record with this origin
 */
import { IDS_BUCKET } from '../../../p2p/index.ts';
import type { KeyName } from '../../contract/index.ts';
import { listPages } from '../../base/engine/every-key.ts';
import { isSetUp, setUp } from '../../base/engine/internal-buckets.ts';
import { type Keys, type LocalPolicyName, openKeys, withHiddenContexts } from '../../base/engine/keys.ts';
import type { KeyEngine } from '../../base/engine/steps.ts';
import { contextJsonReplacer } from '../../base/formats/versions.ts';
import { isSameKey } from '../../shared/same-key.ts';
import type { Sighting } from '../moves/index.ts';
import { ENTRY, FORMAT, listKeyOf, parseEntry, parseIdList, PIN } from './registry-format.ts';

export interface ListRead {
  /** Treats a list that has not reached this device as empty. Most keys have no list, and a miss asks every member. */
  readonly policy?: 'local-miss';
}

interface RegistryOptions {
  /** The policy for reading entries and lists. Default: `local`. */
  readonly policy?: LocalPolicyName;
  readonly batched?: boolean;
}

export class Registry {
  /** Reads prefer this device's copy, and their `withHidden` is always the key's whole context. */
  readonly ports: Keys;
  readonly #engine: KeyEngine;
  readonly #access: Keys;
  readonly #policy: LocalPolicyName;

  constructor(engine: KeyEngine, { policy = 'local', batched = false }: RegistryOptions = {}) {
    this.#policy = policy;
    this.#engine = engine;
    this.#access = openKeys(engine, { batched: batched || undefined });
    this.ports = withHiddenContexts({
      ...this.#access,
      read: (name) =>
        this.#access.read({ ...name, policy: engine.bucketSettings(name.bucket).n === 'all' ? 'local' : 'available' }),
      history: ({ bucket, key }) => this.#access.history({ bucket, key }),
    });
  }

  /** False until the team has issued its first id. */
  get exists(): boolean {
    return isSetUp(this.#engine, IDS_BUCKET);
  }

  async create(): Promise<void> {
    await setUp(this.#engine, IDS_BUCKET);
  }

  /** Returns `undefined` if the id is unknown, or its entry has a later format. */
  async read(id: string): Promise<Sighting | undefined> {
    return parseEntry(await this.#text(ENTRY + id));
  }

  /** The key's list is written first, so that a move does not overlook the entry. */
  async write(id: string, sighting: Sighting): Promise<void> {
    await this.list(id, sighting);
    await this.#put(
      ENTRY + id,
      JSON.stringify({ version: FORMAT, ...sighting }, contextJsonReplacer),
      'application/json',
    );
  }

  /** The ids whose entries may name this key, in order. */
  idsAt(name: KeyName, options?: ListRead): Promise<readonly string[]> {
    return this.idsIn(listKeyOf(name), options);
  }

  /** Like `idsAt`, given the registry's key of the list. */
  async idsIn(listKey: string, options?: ListRead): Promise<readonly string[]> {
    return this.exists ? parseIdList(await this.#text(listKey, options)) : [];
  }

  /** Adds an id to a key's list if it is missing, and then drops the ids of records that have left the key. */
  async list(id: string, name: KeyName): Promise<void> {
    const listed = await this.idsAt(name);
    if (listed.includes(id)) return;
    const ids = [id];
    for (const other of listed) if (isSameKey((await this.read(other)) ?? name, name)) ids.push(other);
    await this.#put(listKeyOf(name), ids.sort().join(' '), 'text/plain');
  }

  /** Unlike a key's list, a pin is neither outdated by a move nor lost in a concurrent write. */
  async pin(id: string, origin: string): Promise<void> {
    if (!(await this.pinnedTo(origin)).includes(id)) await this.#put(`${PIN}${origin}/${id}`, '', 'text/plain');
  }

  pinnedTo(origin: string): Promise<readonly string[]> {
    return Array.fromAsync(this.#idsUnder(`${PIN}${origin}/`));
  }

  all(): AsyncGenerator<string, void> {
    return this.#idsUnder(ENTRY);
  }

  async *#idsUnder(prefix: string): AsyncGenerator<string, void> {
    if (!this.exists) return;
    for await (const { entries } of listPages(this.#engine, { bucket: IDS_BUCKET, prefix, isHere: true }))
      yield* entries.map(({ key }) => key.slice(prefix.length));
  }

  async #text(key: string, options?: ListRead): Promise<string> {
    const get = { bucket: IDS_BUCKET, key, policy: options?.policy ?? this.#policy };
    return Buffer.from((await this.#access.read(get)).siblings[0]?.value ?? []).toString();
  }

  async #put(key: string, text: string, contentType: string): Promise<void> {
    await this.#access.write({ bucket: IDS_BUCKET, key, value: Buffer.from(text), contentType });
  }
}
