/**
 * Defines the queries for local copies on other devices. A query is JSON, and an unknown one has no answer.
 *
 *     inventory   the parts of a file that the device has, each as SHA-256 32 │ size 4
 *     part        the bytes of a part
 *     keeping     a `KeeperState` as text, if the device keeps everything
 *     key         the copy of a key: see key-copy.ts
 *     rows        a page of the copied keys in some partitions, as JSON
 */
import * as v from 'valibot';
import { MANIFEST_HASH_BYTES } from '../../../base/formats/manifest.ts';
import { integer, KEYS_LIMIT_MAX } from '../../../base/formats/schemas.ts';

export const QUERY = v.variant('kind', [
  // `key` is the key of any part of the file.
  v.object({ kind: v.literal('inventory'), key: v.string() }),
  v.object({ kind: v.literal('part'), key: v.string(), size: integer(0) }),
  v.object({ kind: v.literal('keeping') }),
  v.object({ kind: v.literal('key'), bucket: v.string(), key: v.string() }),
  v.object({
    kind: v.literal('rows'),
    bucket: v.string(),
    prefix: v.string(),
    after: v.optional(v.string()),
    limit: integer(0, KEYS_LIMIT_MAX + 1),
    // One character for each partition: `1` selects it.
    partitions: v.string(),
  }),
]);
export type Query = v.InferOutput<typeof QUERY>;
export type RowsQuery = Extract<Query, { readonly kind: 'rows' }>;

export const KEEPER_STATE = v.picklist(['complete', 'fetching', 'disk-full']);

export const ROWS = v.array(
  v.object({
    key: v.string(),
    live: integer(0),
    siblings: integer(0),
    size: integer(0),
    contentType: v.string(),
    writtenBy: v.string(),
    writtenAt: v.number(),
  }),
);

/** The sizes of parts, by their hash in hex. */
export type Inventory = ReadonlyMap<string, number>;

const ENTRY_BYTES = MANIFEST_HASH_BYTES + 4;

export function encodeInventory(inventory: Inventory): Buffer {
  const bytes = Buffer.alloc(inventory.size * ENTRY_BYTES);
  let at = 0;
  for (const [hash, size] of inventory) {
    bytes.write(hash, at, 'hex');
    at = bytes.writeUInt32BE(size, at + MANIFEST_HASH_BYTES);
  }
  return bytes;
}

export function decodeInventory(bytes: Buffer): Inventory {
  const inventory = new Map<string, number>();
  for (let at = 0; at + ENTRY_BYTES <= bytes.length; at += ENTRY_BYTES)
    inventory.set(bytes.toString('hex', at, at + MANIFEST_HASH_BYTES), bytes.readUInt32BE(at + MANIFEST_HASH_BYTES));
  return inventory;
}
