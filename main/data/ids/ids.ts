/** Issues and resolves permanent ids. Everything here works offline. */
import { randomBytes } from 'node:crypto';
import type { ReadSibling } from '../../../p2p/index.ts';
import type { FoundRecord, KeyName, Result } from '../../contract/index.ts';
import { hashOfKey, isLive } from '../../base/formats/versions.ts';
import { mapLimit } from '../../shared/each-limit.ts';
import { hasCode } from '../../shared/reads.ts';
import { parseRecordId, RANDOM_LETTERS, spellRecordId } from '../../shared/record-id.ts';
import { isSameKey } from '../../shared/same-key.ts';
import { hasDeparted, originsAt, locate, type Located, sightingOf, movedTo } from '../moves/index.ts';
import { type ListRead, Registry } from './registry.ts';
import { groupsOf, UNSIZED_BYTES, UNSIZED_KEYS } from '../../base/engine/groups.ts';
import { type Keys, openKeys } from '../../base/engine/keys.ts';
import type { KeyEngine } from '../../base/engine/steps.ts';

const UNKNOWN: FoundRecord = { state: 'unknown' };

/** The running requests of each member by key. Concurrent requests for one record share an id. */
const issuing = new WeakMap<KeyEngine, Map<string, Promise<string | null>>>();

export interface RecordIdentity {
  /** Records that were created apart at one key and then merged have several origins. */
  readonly origins: readonly string[];
  /** Sorted. Devices that were apart may each have issued an id. */
  readonly ids: readonly string[];
}

/** The ids of one operation. Its concurrent requests form batches. */
export class Ids {
  readonly #registry: Registry;
  /** Issuing may overlook an id, because a record can have several. */
  readonly #issuer: Registry;
  /** Unlike the registry's ports, these read from a quorum. */
  readonly #keys: Keys;
  readonly #running: Map<string, Promise<string | null>>;

  /** @param engine The member's own engine, which identifies the member. */
  constructor(engine: KeyEngine) {
    this.#registry = new Registry(engine, { batched: true });
    this.#issuer = new Registry(engine, { batched: true, policy: 'local-unfetched' });
    this.#keys = openKeys(engine, { batched: true });
    this.#running = issuing.get(engine) ?? new Map<string, Promise<string | null>>();
    issuing.set(engine, this.#running);
  }

  /** Returns the key's id, and issues it if it is missing. `null` if the key has no value, or none can be issued. */
  findOrIssueId(name: KeyName): Promise<string | null> {
    const slot = hashOfKey(name);
    return this.#running.getOrInsertComputed(slot, () =>
      findOrIssueId(this.#issuer, name).finally(() => this.#running.delete(slot)),
    );
  }

  /**
   * Gives the key an id that it had in another team. An id that this team knows stays with its record.
   * @param isUndo Whether a deletion has undone an import, which frees the record's ids.
   */
  async adopt(id: string, name: KeyName, isUndo: (deletion: ReadSibling) => boolean): Promise<void> {
    const registry = this.#registry;
    const known = registry.exists ? await registry.read(id) : undefined;
    if (known !== undefined) {
      const { siblings } = await registry.ports.read(known);
      if (siblings.length === 0 || siblings.some((one) => isLive(one) || !isUndo(one))) return;
    }
    await this.assign(id, name);
  }

  /** The key from which the id's record has left the team. Once its deletion is collected, every record counts. */
  async departedFrom(id: string): Promise<KeyName | undefined> {
    const sighting = this.#registry.exists ? await this.#registry.read(id) : undefined;
    if (sighting === undefined) return undefined;
    const found = await locate(this.#keys, sighting);
    if (found.state !== 'unknown') return hasDeparted(found) ? found.name : undefined;
    const name = { bucket: sighting.bucket, key: sighting.key };
    // A device that has only a part of the bucket cannot tell a collected deletion from offline owners.
    const isKnown = this.#keys.bucketSettings(name.bucket).n === 'all' || !(await this.#keys.read(name)).away;
    return isKnown && !found.isArriving && (await this.resolve(id)) === null ? name : undefined;
  }

  /** Makes the id name the key's record, if the key has a value. */
  async assign(id: string, name: KeyName): Promise<void> {
    const registry = this.#registry;
    const read = await registry.ports.read(name);
    const live = read.siblings.find(isLive);
    if (live === undefined) return;
    await registry.create();
    await registry.write(id, sightingOf(name, read, live));
  }

  /** Finds the pinned and the listed ids of the key's record. Returns `undefined` if the key has no value. */
  async identify(name: KeyName, options?: ListRead): Promise<RecordIdentity | undefined> {
    const registry = this.#registry;
    const origins = await originsAt(registry.ports, name);
    if (origins.length === 0) return undefined;
    const lists = await Promise.all([
      registry.idsAt(name, options),
      ...origins.map((origin) => registry.pinnedTo(origin)),
    ]);
    const ids: string[] = [];
    for (const id of new Set(lists.flat())) if (await isAt(registry, id, name)) ids.push(id);
    return { origins, ids: ids.sort() };
  }

  /** Makes `identify` find this id of the key's record immediately after any move or separation. */
  async pin(id: string, name: KeyName): Promise<void> {
    for (const origin of await originsAt(this.#registry.ports, name)) await this.#registry.pin(id, origin);
  }

  /** The ids that may belong to the key's record. `resolve` decides. */
  listedAt(name: KeyName): Promise<readonly string[]> {
    return this.#registry.idsAt(name);
  }

  /** Returns the id's key. `null` if the record is deleted, or the text is no known id. */
  async resolve(id: string): Promise<KeyName | null> {
    const target = await this.resolveIdTarget(id);
    return target === 'pending' ? null : target;
  }

  /** Like `resolve`, but `pending` if the id's entry or its record's last move has not reached this device. */
  async resolveIdTarget(id: string): Promise<KeyName | null | 'pending'> {
    const record = await find(this.#registry, id);
    if (record.state === 'found') return { bucket: record.bucket, key: record.key };
    return record.state === 'deleted' || parseRecordId(id) === undefined ? null : 'pending';
  }

  /** Whether this device has the id's entry, and `listedAt` returns the id. */
  async isListed(id: string): Promise<boolean> {
    const sighting = this.#registry.exists ? await this.#registry.read(id) : undefined;
    return sighting !== undefined && (await this.listedAt(sighting)).includes(id);
  }
}

export function recordIds(
  engine: KeyEngine,
  bucket: string,
  keys: readonly string[],
): Promise<readonly (string | null)[]> {
  const ids = new Ids(engine);
  return mapLimit(keys, UNSIZED_KEYS, (key) => ids.findOrIssueId({ bucket, key }));
}

export async function resolveTargets(engine: KeyEngine, texts: readonly string[]): Promise<Result<'resolveIds'>> {
  const ids = new Ids(engine);
  const targets = await mapLimit(texts, UNSIZED_KEYS, (id) => ids.resolveIdTarget(id));
  const pending = texts.filter((_, at) => targets[at] === 'pending');
  return { records: targets.map((one) => (one === 'pending' ? null : one)), ...(pending.length > 0 && { pending }) };
}

/** Yields every id with its record's key. It skips records that are deleted, or on offline devices. */
export async function* everyId(engine: KeyEngine): AsyncGenerator<{ id: string; name: KeyName }, void> {
  const all = await Array.fromAsync(new Registry(engine).all());
  const ids = new Ids(engine);
  const resolve = async (id: string) => {
    const name = await ids.resolve(id).catch((error: unknown) => {
      if (hasCode(error, 'QUORUM_UNREACHABLE')) return null;
      throw error;
    });
    return name === null ? [] : [{ id, name }];
  };
  for (const group of groupsOf(all, () => UNSIZED_BYTES)) yield* (await Promise.all(group.map(resolve))).flat();
}

export function findRecord(engine: KeyEngine, id: string): Promise<FoundRecord> {
  return find(new Registry(engine), id);
}

/** Updates the entries of the records that have been at these keys. */
export async function updateIdsAt(engine: KeyEngine, names: readonly KeyName[]): Promise<void> {
  const registry = new Registry(engine);
  for (const name of names) for (const id of await registry.idsAt(name)) await updateId(registry, id);
}

/** Finds the record, and updates its entry if that is out of date. */
export async function updateId(registry: Registry, id: string): Promise<FoundRecord> {
  const sighting = await registry.read(id);
  if (sighting === undefined) return UNKNOWN;
  const located = await locate(registry.ports, sighting);
  const update = located.state === 'unknown' ? undefined : located.update;
  // Concurrent writes of a key's list may have lost the id.
  await (update === undefined ? registry.list(id, sighting) : registry.write(id, update));
  return toFoundRecord(sighting, located);
}

/** An id outlives the tombstone of its record, so a label without a trace reports its last key as deleted. */
function toFoundRecord({ bucket, key }: KeyName, located: Located): FoundRecord {
  if (located.state === 'unknown')
    return located.isArriving ? { state: 'arriving' } : { state: 'deleted', bucket, key };
  return { state: located.state === 'live' ? 'found' : 'deleted', ...located.name };
}

async function find(registry: Registry, text: string): Promise<FoundRecord> {
  const id = parseRecordId(text);
  const sighting = id === undefined || !registry.exists ? undefined : await registry.read(id);
  return sighting === undefined ? UNKNOWN : toFoundRecord(sighting, await locate(registry.ports, sighting));
}

async function isAt(registry: Registry, id: string, name: KeyName): Promise<boolean> {
  const record = await find(registry, id);
  return record.state === 'found' && isSameKey(record, name);
}

async function findOrIssueId(registry: Registry, name: KeyName): Promise<string | null> {
  const read = await registry.ports.read(name);
  const live = read.siblings.find(isLive);
  // A late edit is about to follow its record to another key.
  if (live === undefined || (await movedTo(registry.ports, name, read)) !== undefined) return null;
  for (const id of await registry.idsAt(name)) if (await isAt(registry, id, name)) return id;
  const id = spellRecordId(randomBytes(RANDOM_LETTERS));
  try {
    await registry.create();
    await registry.write(id, sightingOf(name, read, live));
    return id;
  } catch (error) {
    if (hasCode(error, 'FORBIDDEN')) return null;
    throw error;
  }
}
