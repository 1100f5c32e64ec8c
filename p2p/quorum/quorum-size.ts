/** How many replies a request needs (Dynamo, 2007, section 4.5). */
import type { QuorumSpec, WriteQuorumSpec } from '../types.ts';

/** @param copies min(n, machines). Larger quorums are capped to it, for small teams. */
export function quorumSize(spec: QuorumSpec | WriteQuorumSpec, copies: number): number {
  switch (spec) {
    case 'any':
    case 'one':
      return 1;
    case 'quorum':
      return Math.floor(copies / 2) + 1;
    case 'all':
      return Math.max(1, copies);
    default:
      return Math.max(1, Math.min(spec, copies));
  }
}

/**
 * The number of replies that overlaps every write quorum: R + W > N. The result exceeds a majority if W is less than a
 * majority, as in fully replicated folders.
 * @param copies min(n, machines).
 */
export function overlapSize(w: WriteQuorumSpec, copies: number): number {
  return copies - quorumSize(w, copies) + 1;
}

/** Whether one copy acknowledges a write. Choosing that accepts that reads may miss writes. */
export function isOneEnough(w: WriteQuorumSpec): boolean {
  return w === 'any' || w === 'one' || w === 1;
}

/** Whether a read asks for one reply by choice, and not because the ring has only one owner. */
export function asksOneReply(r: QuorumSpec, n: number | 'all'): boolean {
  return quorumSize(r, n === 'all' ? 2 : n) === 1;
}

/** Whether a bucket with `n` copies can ever meet this quorum. */
export function isPossible(spec: QuorumSpec | WriteQuorumSpec, n: number | 'all'): boolean {
  if (typeof spec === 'string') return true;
  return Number.isInteger(spec) && spec >= 1 && (n === 'all' || spec <= n);
}
