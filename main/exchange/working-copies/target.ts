/** Decides where a save is written, and which versions it replaces. */
import { createHash } from 'node:crypto';
import {
  contextOfToken,
  covers,
  EMPTY_CONTEXT,
  union,
  type CausalContext,
  type ReadSibling,
} from '../../../p2p/index.ts';
import { writeKind } from '../../../p2p/write-id.ts';
import type { Keys } from '../../base/engine/keys.ts';
import { unlessUnreachable } from '../../base/engine/outcomes.ts';
import { covering, dotOf } from '../../base/formats/versions.ts';
import { hasDeparted, locate, afterMove } from '../../data/moves/index.ts';
import type { CopyRecord } from './journal.ts';

type Origin = Pick<CopyRecord, 'name' | 'context' | 'seen' | 'base'>;

export interface Target extends Omit<Origin, 'base'> {
  /** Extends `context`. */
  readonly past: CausalContext;
}

/**
 * Follows the file's moves. The copy's context is never refreshed, because that would overwrite a teammate's save. It
 * is only extended by siblings with the very value that the copy continues, which a move or a choice has written again.
 */
export async function resolveSaveTarget(
  keys: Keys,
  { name, context, seen, base }: Origin,
): Promise<Target | 'departed'> {
  const isBase = ({ value }: ReadSibling): boolean => value !== undefined && hashOfValue(value) === base;
  const ref = { ...name, context: union(seen, contextOfToken(name.bucket, name.key, context)) };
  const here = { name, context, seen, past: seen };
  const found = await unlessUnreachable(locate(keys, ref));
  if (found === undefined || found.state === 'unknown') return here;
  if (hasDeparted(found)) return 'departed';
  const moved = await afterMove(keys, { ...ref, isBase }, found);
  if (moved === undefined) return { ...here, past: union(seen, covering(found.siblings.filter(isBase))) };
  // The last save may still be at the old key as a late edit. The next save replaces it there, and follows in its place.
  const isLate = (await keys.read(name)).siblings.some((one) => isBase(one) && covers(ref.context, dotOf(one.dot)));
  return isLate ? here : { ...moved, context: '', seen: moved.past };
}

/** Whether a record that had departed is back. Without origins, a new record at its key is `live` too. */
export async function hasReturned(keys: Keys, { name, context, seen, base }: Origin): Promise<boolean> {
  const known = union(seen, contextOfToken(name.bucket, name.key, context));
  const found = await locate(keys, { ...name, context: known });
  if (found.state !== 'live') return false;
  const { versions } = await keys.history(found.name);
  return [...found.siblings, ...versions].some(
    ({ value, dot, writeId }) =>
      !covers(known, dotOf(dot)) && (writeKind({ writeId }) === 'revive' || (value && hashOfValue(value) === base)),
  );
}

/** The context of a write that is still a sibling; empty otherwise. */
export async function contextOfWrite(keys: Keys, { name }: Origin, writeId: string): Promise<CausalContext> {
  const read = await keys.read(name).catch(() => undefined);
  return read === undefined ? EMPTY_CONTEXT : covering(read.siblings.filter((one) => one.writeId === writeId));
}

export function hashOfValue(value: Uint8Array): string {
  return createHash('sha256').update(value).digest('hex');
}
