/**
 * Decides whether a write with `widen` is offered a wider context, so that concurrent overwrites at one member replace
 * each other. The client must send that context itself. A request can be delayed until its client has given up or
 * retried, and would then replace later writes.
 */
import { contextOfToken, contextsEqual, union, type ReadOutcome } from '../../../../p2p/index.ts';
import type { Params } from '../../../contract/index.ts';
import { optional, optionalFlag, quorum } from '../../../base/formats/schemas.ts';
import { isConditional } from './conditions.ts';

export const widening = { widen: optionalFlag, r: optional(quorum) };

/** A condition names the versions itself, and a wider context for a retry could cover later writes. */
export function isOverwrite(params: Params<'delete'>): boolean {
  return params.widen === true && !isConditional(params) && params.failover === undefined;
}

/** Whether the read has all that the write's context covers, and more. */
export function isWider(stored: ReadOutcome, { bucket, key, context = '' }: Params<'delete'>): boolean {
  if (stored.context === '' || stored.context === context) return false;
  if (context === '') return true;
  const [current, seen] = [contextOfToken(bucket, key, stored.context), contextOfToken(bucket, key, context)];
  // An invalid token reads as empty, and is left for the engine to refuse. A stale read must not narrow a valid token.
  return seen.upper.size > 0 && !contextsEqual(current, seen) && contextsEqual(union(current, seen), current);
}
