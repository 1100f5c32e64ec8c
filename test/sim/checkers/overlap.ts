/**
 * I1 through joins and leaves: with R + W > N, a read has every write that W owners had acknowledged before it began,
 * or is marked as possibly stale. Those owners need not own the key any more. `denied.ts` covers runs that lose copies.
 */
import type { Command, Outcome } from '../../../p2p/kernel/commands.ts';
import { quorumSize } from '../../../p2p/quorum/quorum-size.ts';
import { keyRef } from '../../../p2p/ring/position.ts';
import type { KeyRef } from '../../../p2p/types.ts';
import type { SimMember } from '../world/member.ts';
import type { Simulator } from '../world/simulator.ts';
import { isForOne } from './denied.ts';
import type { History } from './history.ts';
import { demand } from './violation.ts';

/** Starts watching a read on `member`, and returns a callback that checks the outcome. */
export function watchOverlap(
  sim: Simulator,
  history: History,
  member: SimMember,
  { bucket, key, r }: Extract<Command, { readonly kind: 'get' }>,
): (outcome: Outcome | undefined) => void {
  const ref = keyRef(bucket, key, sim.options.partitions);
  const acknowledged = history.writesOf(ref).map((write) => ({ write, owners: write.owners }));
  return (outcome) => {
    const team = member.node?.core.team;
    if (outcome?.kind !== 'read' || outcome.isMaybeStale || team === undefined || isForOne(member, ref, r)) return;
    if (!history.knowsAll || history.settings.get(bucket)?.length !== 1 || hasLostCopies(sim, ref)) return;
    const copies = team.preferenceList(ref).primaries.length;
    const w = quorumSize(team.buckets.settings(bucket).w, copies);
    if (outcome.needed + w <= copies) return;
    const shown = new Set(outcome.siblings.map(({ dot }) => history.writeOf(ref, dot).id));
    const seen = history.seenByWrites(ref);
    for (const { write, owners } of acknowledged) {
      if (owners.length < w || write.value === undefined) continue;
      demand(
        shown.has(write.id) || seen.has(write.id) || history.isReplaceable(write),
        'I1',
        () => `${member.name} reads ${key} unmarked without ${write.id}, which ${owners.join(' and ')} acknowledged`,
      );
    }
  };
}

function hasLostCopies(sim: Simulator, { id }: KeyRef): boolean {
  const hasLost = ({ disk, team }: SimMember): boolean =>
    disk.lossesOf(id) > 0 || team?.roster.all().some(({ status }) => status === 'removed') === true;
  return sim.hadClones || sim.readers.size > 0 || [...sim.members.values()].some(hasLost);
}
