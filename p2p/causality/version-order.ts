/**
 * Sorts versions newest first: each precedes everything its writer had seen, and concurrent versions are ordered by
 * wall time. Wall time alone is unreliable, since it comes from different devices. This is Kahn's algorithm
 * ("Topological Sorting of Large Networks", 1962), taking the latest timestamp first.
 */
import { covers } from './causal-context.ts';
import { compareDots } from './dot.ts';
import type { StoredSibling } from './sibling.ts';

interface Open {
  readonly version: StoredSibling;
  /** Number of unplaced versions whose writers had seen this one. */
  later: number;
}

export function newestFirst(versions: readonly StoredSibling[]): readonly StoredSibling[] {
  const open: Open[] = versions.map((version) => ({
    version,
    later: versions.filter(({ seen }) => covers(seen, version.dot)).length,
  }));
  const placed: StoredSibling[] = [];
  while (open.length > 0) {
    const next = open.reduce((best, other) => (comesBefore(other, best) ? other : best));
    open.splice(open.indexOf(next), 1);
    for (const other of open) if (covers(next.version.seen, other.version.dot)) other.later -= 1;
    placed.push(next.version);
  }
  return placed;
}

function comesBefore(a: Open, b: Open): boolean {
  if (a.later !== b.later) return a.later < b.later;
  const [at, bt] = [a.version.writtenAt, b.version.writtenAt];
  return at === bt ? compareDots(a.version.dot, b.version.dot) > 0 : at > bt;
}
