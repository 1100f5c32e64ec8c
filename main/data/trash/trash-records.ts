/**
 * The records of the bucket `.ringleaf-trash`, which is on every device:
 *
 *     marker/ID         the versions to forget; deleted once their space is free
 *     heard/ID/MEMBER   the member has forgotten them, and has delivered its writes
 *     emptied/ID        the deletions that the Trash no longer lists; deleted after their tombstones
 */
import * as v from 'valibot';
import { TRASH_BUCKET, type IndexEntry, type Store } from '../../../p2p/index.ts';
import type { KeyEngine } from '../../base/engine/steps.ts';
import { storedRows } from '../../base/engine/every-key.ts';
import { setUp } from '../../base/engine/internal-buckets.ts';
import { readLocal, writeWithoutQuorum } from '../../base/engine/keys.ts';
import { parseJsonOrNull } from '../../base/formats/parse.ts';
import { storedContext, contextJsonReplacer } from '../../base/formats/versions.ts';

export const TRASH_MARKER_PREFIX = 'marker/';
export const HEARD = 'heard/';
export const EMPTIED = 'emptied/';
export const TRASH_RECORD_FORMAT = 1;

const name = { bucket: v.string(), key: v.string() };
const emptied = v.object({
  version: v.literal(TRASH_RECORD_FORMAT),
  /** `deletedAt` tells this deletion from a later one of the same key. It is 0 if another record had taken the key. */
  items: v.array(v.object({ ...name, deletedAt: v.number() })),
  /** The keys whose versions were forgotten. It may omit those of `items`. */
  versions: v.exactOptional(v.array(v.object(name))),
});
const marker = v.object({
  ...emptied.entries,
  /** Includes the keys that the items had before they were moved. */
  versions: v.array(v.object({ ...name, context: storedContext })),
  /** The ids of the files among the versions. */
  files: v.array(v.string()),
  bytes: v.number(),
});

export type Emptied = v.InferOutput<typeof emptied>;
export type Marker = v.InferOutput<typeof marker>;

export const MARKER_FORMAT = { schema: marker, replacer: contextJsonReplacer };

/** Both return `undefined` for a record of a later format. */
export const decodeMarker = (bytes: Uint8Array | undefined): Marker | undefined => decode(marker, bytes);
export const decodeEmptied = (bytes: Uint8Array | undefined): Emptied | undefined => decode(emptied, bytes);

export function encodeTrashRecord(record: object): Buffer {
  return Buffer.from(JSON.stringify(record, contextJsonReplacer));
}

function decode<Schema extends v.GenericSchema>(
  schema: Schema,
  bytes: Uint8Array | undefined,
): v.InferOutput<Schema> | undefined {
  return (bytes && parseJsonOrNull(schema, Buffer.from(bytes).toString())) ?? undefined;
}

/** Reads this device's copy of the bucket, and writes without waiting for other devices. */
export class TrashRecords {
  readonly #engine: KeyEngine;
  readonly #store: Pick<Store, 'list'>;

  constructor(engine: KeyEngine, store: Pick<Store, 'list'>) {
    this.#engine = engine;
    this.#store = store;
  }

  /** Call this before writing or deleting a marker. */
  async setUp(): Promise<void> {
    await setUp(this.#engine, TRASH_BUCKET);
  }

  /** Includes deleted records. */
  list(prefix: string): Promise<readonly IndexEntry[]> {
    return storedRows(this.#store, TRASH_BUCKET, prefix);
  }

  listLive(prefix: string): Promise<readonly IndexEntry[]> {
    return storedRows(this.#store, TRASH_BUCKET, prefix, { liveOnly: true });
  }

  async read(key: string): Promise<Uint8Array | undefined> {
    return (await readLocal(this.#engine, { bucket: TRASH_BUCKET, key })).siblings[0]?.value;
  }

  /** @param record `undefined` deletes the key. */
  async write(key: string, record: object | undefined): Promise<void> {
    const content = { value: record && encodeTrashRecord(record), contentType: record ? 'application/json' : '' };
    await writeWithoutQuorum(this.#engine, { bucket: TRASH_BUCKET, key, ...content });
  }
}
