/**
 * The local copy of a key: the siblings of a read, so that the key can be read and listed while its owners are offline.
 *
 *     length of the JSON 4 │ JSON │ the siblings' values │ SHA-256 of all that
 */
import { createHash } from 'node:crypto';
import * as v from 'valibot';
import { asLastChanged } from '../../../../p2p/index.ts';
import type { CausalContext, IndexEntry, ReadOutcome, ReadSibling } from '../../../../p2p/index.ts';
import type { KeyName } from '../../../contract/index.ts';
import { MANIFEST_HASH_BYTES } from '../../../base/formats/manifest.ts';
import { parseJsonOrNull } from '../../../base/formats/parse.ts';

export interface KeyCopy extends KeyName, Pick<ReadOutcome, 'context' | 'siblings'> {
  /** The clock hash, in hex, of a list row that this copy is at least as new as. */
  readonly listed?: string;
}

/** A copy without its values. The `size` of a deletion is `null`. */
export interface KeyHead extends Omit<KeyCopy, 'siblings'> {
  readonly siblings: readonly (Omit<ReadSibling, 'value'> & { readonly size: number | null })[];
}

const FORMAT = 1;
const LENGTH_BYTES = 4;
const NO_HASH = new Uint8Array();

const past = v.pipe(
  v.object({
    upper: v.array(v.tuple([v.string(), v.number()])),
    except: v.array(v.object({ actor: v.string(), from: v.number(), to: v.number() })),
  }),
  v.transform(({ upper, except }): CausalContext => ({ upper: new Map(upper), except })),
);
const HEAD = v.object({
  format: v.literal(FORMAT),
  bucket: v.string(),
  key: v.string(),
  context: v.string(),
  listed: v.exactOptional(v.string()),
  siblings: v.array(
    v.object({
      size: v.nullable(v.number()),
      contentType: v.string(),
      dot: v.string(),
      writtenBy: v.string(),
      writtenAt: v.number(),
      writeId: v.string(),
      origin: v.exactOptional(v.picklist(['merged', 'apart', 'moved'])),
      past,
    }),
  ),
});

export function keyHeadOf({ siblings, ...facts }: KeyCopy): KeyHead {
  return { ...facts, siblings: siblings.map(({ value, ...sibling }) => ({ ...sibling, size: value?.length ?? null })) };
}

export function encodeKeyCopy(copy: KeyCopy): Buffer {
  const head = Buffer.from(
    JSON.stringify({ format: FORMAT, ...keyHeadOf(copy) }, (_, value: unknown) =>
      value instanceof Map ? [...value] : value,
    ),
  );
  const length = Buffer.alloc(LENGTH_BYTES);
  length.writeUInt32BE(head.length);
  const pieces = [length, head, ...copy.siblings.flatMap(({ value }) => (value === undefined ? [] : [value]))];
  const checksum = createHash('sha256');
  for (const piece of pieces) checksum.update(piece);
  return Buffer.concat([...pieces, checksum.digest()]);
}

/** Returns `undefined` if the bytes are damaged. */
export function decodeKeyCopy(bytes: Buffer): KeyCopy | undefined {
  const checksum = createHash('sha256').update(bytes.subarray(0, -MANIFEST_HASH_BYTES)).digest();
  const head = checksum.equals(bytes.subarray(-MANIFEST_HASH_BYTES)) ? decodeHead(bytes) : undefined;
  if (head === undefined) return undefined;
  let at = headLength(bytes);
  const siblings = head.siblings.map(({ size, ...sibling }) => ({
    ...sibling,
    value: size === null ? undefined : bytes.subarray(at, (at += size)),
  }));
  return { ...head, siblings };
}

/** The number of bytes that `decodeHead` needs, given at least the first four. */
export function headLength(start: Buffer): number {
  return LENGTH_BYTES + (start.length < LENGTH_BYTES ? 0 : start.readUInt32BE());
}

/** Does not verify the checksum. */
export function decodeHead(bytes: Buffer): KeyHead | undefined {
  return parseJsonOrNull(HEAD, bytes.toString('utf8', LENGTH_BYTES, headLength(bytes))) ?? undefined;
}

/** Builds the row that a list shows. It has no clock hash. */
export function indexEntryOfHead({ key, siblings }: KeyHead): IndexEntry {
  const live = siblings
    .filter(({ size }) => size !== null)
    .map(asLastChanged)
    .toSorted((a, b) => b.writtenAt - a.writtenAt);
  const { contentType = '', size, writtenBy = '', writtenAt = 0 } = live[0] ?? {};
  const counts = { live: live.length, siblings: siblings.length, size: size ?? 0 };
  return { key, ...counts, contentType, writtenBy, writtenAt, hash: NO_HASH };
}
