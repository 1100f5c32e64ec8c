/** Lists conflicts one bucket at a time. A cursor of the whole team's list could name a key outside the grant. */
import type { Command, ConflictsOutcome } from '../../../p2p/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import type { Grant } from '../../base/engine/grant.ts';
import { execute } from '../../base/engine/outcomes.ts';

export async function conflictsWithin(
  engine: Engine,
  { bucket: only, after, limit }: Extract<Command, { readonly kind: 'conflicts' }>,
  grant: Grant,
): Promise<ConflictsOutcome> {
  const buckets = grant.buckets.filter((bucket) => bucket === (only ?? bucket) && bucket >= (after?.bucket ?? ''));
  let all: ConflictsOutcome = { kind: 'conflicts', entries: [], next: undefined, partial: [] };
  for (const bucket of buckets) {
    const last = all.entries[limit - 1];
    if (last !== undefined) return { ...all, next: { bucket: last.bucket, key: last.entry.key } };
    const range = { bucket, limit: limit - all.entries.length, ...(after?.bucket === bucket && { after }) };
    const page = await execute(engine, { kind: 'conflicts', ...range }, 'conflicts');
    all = {
      ...page,
      entries: [...all.entries, ...page.entries],
      partial: [...new Set([...all.partial, ...page.partial])],
    };
    if (all.next !== undefined) break;
  }
  return all;
}
