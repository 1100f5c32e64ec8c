/** One member's part of `Cluster.settle`. It runs the member's own repair and merges ahead of their schedules. */
import { isDeepStrictEqual } from 'node:util';
import type { Engine } from '../base/engine/engine.ts';
import { expect } from '../base/engine/outcomes.ts';
import type { KeyName } from '../contract/index.ts';
import type { TeamSession } from '../server/member/team-session.ts';
import type { Comparison, Peer } from './protocol.ts';

const CONFLICTS_PER_PAGE = 1_000;

export async function compareWithPeers({ engine }: TeamSession, peers: readonly Peer[]): Promise<Comparison> {
  const unfinished = findUnfinishedWork(engine, peers);
  const differences = unfinished.length > 0 ? unfinished : await repair(engine);
  const view: Record<string, string> = { 'the ring': engine.ring().version };
  for (const { bucket, settings } of engine.bucketsWithSettings()) {
    // Gossip omits the default of `merging`.
    const complete = { merging: 'people', ...settings };
    view[`the settings of "${bucket}"`] = JSON.stringify(complete, Object.keys(complete).sort());
  }
  return { differences, view };
}

/** Omits work that may have to wait for an unreachable member. */
function findUnfinishedWork(engine: Engine, peers: readonly Peer[]): readonly string[] {
  const reachable = new Set(peers.filter(({ isReachable }) => isReachable).map(({ memberId }) => memberId));
  const members = engine.members();
  const work = members
    .filter(({ record, hintsFor }) => hintsFor > 0 && reachable.has(record.member))
    .map(({ record, hintsFor }) => `has hints for ${record.name} (${hintsFor})`);
  if (reachable.size < peers.length) return work;
  for (const { record } of members) if (record.status === 'joining') work.push(`waits for ${record.name} to join`);
  if (engine.condition().awaitsFirstSync) work.push('waits for its first sync');
  const { owed, underWay } = engine.transfers();
  if (owed > 0 || underWay.length > 0) work.push('is transferring partitions');
  if (engine.doubtsRing()) work.push('waits for the others to confirm the ring');
  return work;
}

/** Compares the Merkle trees of all partitions that the member shares with a live peer. */
async function repair(engine: Engine): Promise<readonly string[]> {
  const { differing, leftOut = [] } = expect(await engine.execute({ kind: 'repair' }), 'repaired');
  const skipped = leftOut.map((member) => `could not compare its keys with ${engine.nameOf(member)}`);
  return differing === 0 ? skipped : [...skipped, `has keys that differ from their other replicas (${differing})`];
}

/** @returns the buckets whose conflicts have changed. */
export async function mergeConflicts({ engine, merging }: TeamSession): Promise<readonly string[]> {
  const changed: string[] = [];
  for (const { bucket, settings } of engine.bucketsWithSettings()) {
    if (settings.merging !== 'auto') continue;
    const before = await listConflicts(engine, bucket);
    for (const key of before.keys()) await merging.merge({ bucket, key });
    if (!isDeepStrictEqual(before, await listConflicts(engine, bucket))) changed.push(bucket);
  }
  return changed;
}

/** Maps each key in conflict to the hash of its versions. */
async function listConflicts(engine: Engine, bucket: string): Promise<ReadonlyMap<string, string>> {
  const conflicts = new Map<string, string>();
  let after: KeyName | undefined;
  do {
    const query = { bucket, limit: CONFLICTS_PER_PAGE, isHere: true, ...(after && { after }) };
    const page = expect(await engine.execute({ kind: 'conflicts', ...query }), 'conflicts');
    for (const { entry } of page.entries) conflicts.set(entry.key, Buffer.from(entry.hash).toString('hex'));
    after = page.next;
  } while (after !== undefined);
  return conflicts;
}
