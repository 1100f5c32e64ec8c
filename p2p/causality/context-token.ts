/**
 * Context tokens: causal contexts in the form that clients receive. A token is opaque base64url text, bound to one key,
 * checksummed, and authenticated ("sealed") by the team.
 *
 *     version · first 8 bytes of the key's position · context · stamp · writes · check · seal
 *
 *     check   first 4 bytes of the SHA-256 of the preceding fields; any team can detect corruption
 *     seal    first 8 bytes of an HMAC of the same fields, under a key shared by the team
 *
 * Writes covered by a context may be discarded. A forged context that covered future writes would make them vanish in a
 * merge. Only members can seal a token, and they seal only what they store, so a sealed token covers only writes that
 * exist.
 *
 * `stamp` is the latest stamp that the client saw (early development versions used 0 in sibling buckets). The
 * coordinator of the next write needs it, because it may not store what the client read, and its clock may be behind. A
 * stamp above `CLIENT_STAMP_MAX` is never encoded, and is rejected when decoding.
 *
 * `writes` lists up to eight of the newest covered writes that have ids, about eleven bytes each (see
 * `replaced-writes.ts`). The next coordinator may never have stored them, yet must recognize their retries. Tokens
 * without such writes use format version 2.
 *
 * A token depends only on the data that was read, never on a clock, because clients compare tokens.
 */
import { hmac } from '@noble/hashes/hmac.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { TOKEN_CHARS_MAX } from '../bounds.ts';
import { fromBase64url, toBase64url } from '../bytes/base64url.ts';
import { ByteReader, MalformedError } from '../bytes/byte-reader.ts';
import { ByteWriter } from '../bytes/byte-writer.ts';
import { bytesEqual } from '../bytes/bytes.ts';
import { shortHash } from '../bytes/short-hash.ts';
import { utf8Encode } from '../bytes/utf8.ts';
import type { KeyRef, Team } from '../types.ts';
import type { CausalContext } from './causal-context.ts';
import { covers } from './causal-context.ts';
import { readContext, writeContext } from './object-codec.ts';
import { REPLACED_MAX, WRITE_TAG_BYTES } from './replaced-writes.ts';
import { lowerBoundIndex, sortedActors } from './shared-vector.ts';
import type { ReplacedWrite } from './sibling.ts';
import { CLIENT_STAMP_MAX } from './stamp.ts';

const VERSION = 2;
const VERSION_WITH_WRITES = 3;
const KEY_BYTES = 8;
const CHECK_BYTES = 4;
export const SEAL_BYTES = 8;
export const CONTEXT_OFFSET = 1 + KEY_BYTES;
const PURPOSE = utf8Encode('ringleaf context');

export type TokenReading =
  /** `isSealed` is true if the token's seal matches the given team's. */
  | {
      readonly kind: 'context';
      readonly context: CausalContext;
      readonly stamp: number;
      readonly writes: readonly ReplacedWrite[];
      readonly isSealed: boolean;
    }
  | { readonly kind: 'malformed' }
  /** A valid token for a different key. */
  | { readonly kind: 'mismatch' };

/** Computes the `SEAL_BYTES` long MAC of a token's body. */
export type Seal = (body: Uint8Array) => Uint8Array;

/** Derives the MAC key from the team's nonce, which only members receive. */
export function sealOf({ nonce }: Pick<Team, 'nonce'>): Seal {
  const keyed = hmac.create(sha256, hmac(sha256, nonce, PURPOSE));
  const used = keyed.clone();
  const mac = new Uint8Array(keyed.outputLen);
  return (body) => {
    keyed._cloneInto(used).update(body).digestInto(mac);
    return mac.slice(0, SEAL_BYTES);
  };
}

export interface TokenExtras {
  readonly stamp?: number;
  /** Oldest first. Writes that the context does not cover are omitted. */
  readonly writes?: readonly ReplacedWrite[] | undefined;
}

export function contextToken(
  ref: KeyRef,
  context: CausalContext,
  seal: Seal,
  { stamp = 0, writes = [] }: TokenExtras = {},
): string {
  const covered = writes.filter(({ dot }) => covers(context, dot));
  const writer = new ByteWriter()
    .u8(covered.length === 0 ? VERSION : VERSION_WITH_WRITES)
    .raw(ref.position.slice(0, KEY_BYTES));
  writeContext(writer, context);
  writer.varint(Math.min(stamp, CLIENT_STAMP_MAX));
  if (covered.length > 0) writeWrites(writer, context, covered);
  const body = writer.finish();
  return new ByteWriter().raw(body).raw(checkOf(body)).raw(seal(body)).use(toBase64url);
}

/** Encodes each write's actor as an index into the context's actors. */
function writeWrites(writer: ByteWriter, context: CausalContext, writes: readonly ReplacedWrite[]): void {
  const actors = sortedActors(context.upper);
  writer.varint(writes.length);
  for (const { tag, dot } of writes) writer.raw(tag).varint(lowerBoundIndex(actors, dot.actor)).varint(dot.counter);
}

/** @throws MalformedError */
function readWrites(reader: ByteReader, context: CausalContext): readonly ReplacedWrite[] {
  const actors = sortedActors(context.upper);
  const writes: ReplacedWrite[] = [];
  for (let left = reader.varint(REPLACED_MAX); left > 0; left -= 1) {
    const tag = reader.raw(WRITE_TAG_BYTES).slice();
    const dot = { actor: actors[reader.varint()] ?? '', counter: reader.varint() };
    if (dot.counter === 0 || !covers(context, dot))
      throw new MalformedError('the context does not cover a listed write');
    writes.push({ tag, dot });
  }
  if (writes.length === 0) throw new MalformedError('the list must not be empty');
  return writes;
}

export function readToken(ref: KeyRef, token: string, seal: Seal): TokenReading {
  const bytes = token.length > TOKEN_CHARS_MAX ? undefined : fromBase64url(token);
  if (bytes === undefined || bytes.length < 1 + KEY_BYTES + CHECK_BYTES + SEAL_BYTES) return { kind: 'malformed' };
  const body = bytes.subarray(0, bytes.length - CHECK_BYTES - SEAL_BYTES);
  const [check, sealed] = [
    bytes.subarray(body.length, body.length + CHECK_BYTES),
    bytes.subarray(body.length + CHECK_BYTES),
  ];
  if (!bytesEqual(check, checkOf(body))) return { kind: 'malformed' };
  const reader = new ByteReader(body);
  const version = reader.u8();
  if (version !== VERSION && version !== VERSION_WITH_WRITES) return { kind: 'malformed' };
  if (!bytesEqual(reader.raw(KEY_BYTES), ref.position.subarray(0, KEY_BYTES))) return { kind: 'mismatch' };
  try {
    const context = readContext(reader);
    const stamp = reader.varint(CLIENT_STAMP_MAX);
    const writes = version === VERSION ? [] : readWrites(reader, context);
    reader.end();
    return { kind: 'context', context, stamp, writes, isSealed: bytesEqual(sealed, seal(body)) };
  } catch {
    return { kind: 'malformed' };
  }
}

function checkOf(body: Uint8Array): Uint8Array {
  return shortHash(body, CHECK_BYTES);
}
