/**
 * Encoding of actor ids. A context has one actor for each boot in which its key was written, so actor size dominates
 * the overhead of a long-lived key. The usual id, the base64url form of 8 bytes, is stored as those bytes; any other id
 * is stored as text. Each id has exactly one encoding.
 *
 *     0 · 8 bytes          "AAECAwQFBgc"
 *     length ≥ 1 · UTF-8   any other id
 */
import { ACTOR_BYTES_MAX } from '../bounds.ts';
import { fromBase64url, toBase64url } from '../bytes/base64url.ts';
import type { ByteReader } from '../bytes/byte-reader.ts';
import { MalformedError } from '../bytes/byte-reader.ts';
import type { ByteWriter } from '../bytes/byte-writer.ts';
import { bytesEqual } from '../bytes/bytes.ts';
import { utf8Decode } from '../bytes/utf8.ts';
import type { ActorId } from '../types.ts';

export const PACKED_BYTES = 8;
const PACKED_CHARS = 11;
/** Size of the encoding cache. Objects on the hot path all use the same few actors. */
const KNOWN_MAX = 4_096;
const known = new Map<ActorId, Uint8Array>();
/** Size of the direct-mapped decoding cache. Must be a power of two. */
const CACHE_SLOTS = 1_024;
const named: { readonly packed: Uint8Array; readonly actor: ActorId }[] = [];

export function writeActor(writer: ByteWriter, actor: ActorId): void {
  const packed = actor.length === PACKED_CHARS ? packedOf(actor) : undefined;
  if (packed === undefined) writer.text(actor, ACTOR_BYTES_MAX);
  else writer.u8(0).raw(packed);
}

/** @throws MalformedError */
export function readActor(reader: ByteReader): ActorId {
  const length = reader.varint(ACTOR_BYTES_MAX);
  if (length === 0) return nameOf(reader.raw(PACKED_BYTES));
  const actor = textOf(reader.raw(length));
  if (actor.length === PACKED_CHARS && packedOf(actor) !== undefined)
    throw new MalformedError('non-canonical actor encoding');
  return actor;
}

function nameOf(packed: Uint8Array): ActorId {
  const slot = ((packed[0] ?? 0) | ((packed[1] ?? 0) << 8)) & (CACHE_SLOTS - 1);
  const before = named[slot];
  if (before !== undefined && bytesEqual(before.packed, packed)) return before.actor;
  const actor = toBase64url(packed);
  named[slot] = { packed: packed.slice(), actor };
  return actor;
}

function packedOf(actor: ActorId): Uint8Array | undefined {
  const before = known.get(actor);
  if (before !== undefined) return before;
  const bytes = fromBase64url(actor);
  if (bytes?.length !== PACKED_BYTES) return undefined;
  if (known.size >= KNOWN_MAX) known.clear();
  known.set(actor, bytes);
  return bytes;
}

function textOf(bytes: Uint8Array): string {
  try {
    return utf8Decode(bytes);
  } catch {
    throw new MalformedError('text is not UTF-8');
  }
}
