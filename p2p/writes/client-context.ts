/**
 * Parses and validates contexts from clients and backup files.
 *
 * A client's token must be sealed by this team. A backup may come from another team, so its contexts may be unsealed,
 * whether honest or forged. Their actors are then renamed deterministically, so that they cannot cover any of this
 * team's writes.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { toBase64url } from '../bytes/base64url.ts';
import { utf8Encode } from '../bytes/utf8.ts';
import type { CausalContext } from '../causality/causal-context.ts';
import { compareRanges, EMPTY_CONTEXT, union } from '../causality/causal-context.ts';
import type { Seal } from '../causality/context-token.ts';
import { contextToken, readToken } from '../causality/context-token.ts';
import { dotName } from '../causality/dot.ts';
import { writesWithId } from '../causality/replaced-writes.ts';
import type { ReplacedWrite } from '../causality/sibling.ts';
import { badRequest, type Refusal } from '../kernel/commands.ts';
import { keyRef } from '../ring/position.ts';
import type { ActorId, BucketName, Dot, KeyRef } from '../types.ts';
import type { DotAllocator } from './dot-allocator.ts';

/** Equals the length of a real actor id. */
const ACTOR_BYTES = 8;
const PURPOSE = 'ringleaf foreign actor';

export interface Seen {
  readonly seen: CausalContext;
  /** The latest stamp that the client saw, or 0. */
  readonly seenStamp: number;
  /** The newest writes with ids that `seen` covers, as listed in the client's token. */
  readonly seenWrites: readonly ReplacedWrite[];
}

export interface SeenInFile extends Seen {
  /** Maps a dot from the file to its local name. */
  readonly known: (dot: Dot) => Dot;
  readonly isForeign?: true;
}

interface Reader {
  readonly seal: Seal;
  readonly dotAllocator: DotAllocator;
}

const NOTHING: Seen = { seen: EMPTY_CONTEXT, seenStamp: 0, seenWrites: [] };

/** The context of a client's token, or why it cannot be used. Without a token it is empty. */
export function parseContext(reader: Reader, ref: KeyRef, token: string | undefined): Seen | Refusal {
  if (token === undefined || token === '') return NOTHING;
  const reading = sealedOrNot(reader, ref, token);
  if ('kind' in reading) return reading;
  return reading.isSealed ? reading : badRequest('the context was not given out by a member of this team');
}

/** A token that also covers `past`. An invalid token is returned unchanged, for `parseContext` to refuse. */
export function extendToken(
  reader: Reader,
  ref: KeyRef,
  token: string | undefined,
  past: CausalContext,
): string | undefined {
  const parsed = parseContext(reader, ref, token);
  if (isRefused(parsed)) return token;
  return contextToken(ref, union(parsed.seen, past), reader.seal, {
    stamp: parsed.seenStamp,
    writes: parsed.seenWrites,
  });
}

/** Like `parseContext`, for a token from a backup file. */
export function parseBackupContext(reader: Reader, ref: KeyRef, token: string): SeenInFile | Refusal {
  const reading = token === '' ? { ...NOTHING, isSealed: true } : sealedOrNot(reader, ref, token);
  if ('kind' in reading) return reading;
  const { seen, seenStamp, seenWrites, isSealed } = reading;
  if (isSealed) return { seen, seenStamp, seenWrites, known: (dot) => dot };
  return {
    seen: foreignContext(seen),
    seenStamp,
    seenWrites: [],
    isForeign: true,
    known: ({ actor, counter }) => ({ actor: foreignActor(actor), counter }),
  };
}

/** The context in the token of one of this member's own reads. The seal is not checked. */
export function contextOfToken(bucket: BucketName, key: string, token: string): CausalContext {
  const reading = readToken(keyRef(bucket, key, 1), token, () => new Uint8Array());
  return reading.kind === 'context' ? reading.context : EMPTY_CONTEXT;
}

/** The dot of the write with this id, if the token of one of this member's own reads or writes lists it. */
export function dotInToken(bucket: BucketName, key: string, token: string, writeId: string): string | undefined {
  const reading = readToken(keyRef(bucket, key, 1), token, () => new Uint8Array());
  const write = reading.kind === 'context' ? writesWithId(reading.writes, writeId).at(-1) : undefined;
  return write && dotName(write.dot);
}

export function isRefused(seen: Seen | Refusal): seen is Refusal {
  return 'kind' in seen;
}

function sealedOrNot(
  { seal, dotAllocator }: Reader,
  ref: KeyRef,
  token: string,
): (Seen & { readonly isSealed: boolean }) | Refusal {
  const reading = readToken(ref, token, seal);
  if (reading.kind === 'mismatch') {
    return { kind: 'bad-request', code: 'CONTEXT_MISMATCH', message: 'the context belongs to another key' };
  }
  if (reading.kind === 'malformed') return badRequest('the context is damaged');
  const { context, stamp, writes, isSealed } = reading;
  if (isSealed && !dotAllocator.isPlausible(context.upper))
    return badRequest('the context speaks of writes that were never made');
  return { seen: context, seenStamp: stamp, seenWrites: writes, isSealed };
}

export function foreignContext(seen: CausalContext): CausalContext {
  const upper = new Map([...seen.upper].map(([actor, counter]) => [foreignActor(actor), counter]));
  const except = seen.except.map((range) => ({ ...range, actor: foreignActor(range.actor) })).sort(compareRanges);
  return { upper, except };
}

/** The name that an actor has after a backup was imported into another team. */
export function foreignActor(actor: ActorId): ActorId {
  return toBase64url(sha256(utf8Encode(`${PURPOSE}\0${actor}`)).subarray(0, ACTOR_BYTES));
}
