/** TR-34: checks the copies of each key at the moment when its holder decides to leave. */
import { covers } from '../../../p2p/causality/causal-context.ts';
import type { TeamState } from '../../../p2p/membership/team-state.ts';
import { quorumSize } from '../../../p2p/quorum/quorum-size.ts';
import type { KeyRef } from '../../../p2p/types.ts';
import type { Simulator } from '../world/simulator.ts';
import { decoded } from './decoded.ts';
import type { History } from './history.ts';
import { demand } from './violation.ts';

/** Call after each start. */
export function watchDeparture(sim: Simulator, history: History, process: string): void {
  const member = sim.process(process);
  if (member?.node === undefined) return;
  const { team } = member.node.core;
  const { departures } = member.node.membership.members;
  const [close, handedOver] = [departures.close.bind(departures), departures.handedOver.bind(departures)];
  /** The rows at the start of the final round. Rows that repair fetches later have other holders. */
  let rows = new Map(member.disk.objects);
  departures.close = () => {
    rows = new Map(member.disk.objects);
    close();
  };
  const check = (): void => {
    for (const { ref, bytes } of rows.values()) {
      if (member.disk.damaged.has(ref.id) || member.disk.lossesOf(ref.id) > 0) continue;
      const { owners, needed } = successorsNeeded(team, ref);
      for (const { dot } of decoded(bytes).siblings) {
        const holders = owners.filter((owner) => covers(history.everSeenBy(owner, ref.id), dot));
        demand(
          holders.length >= needed || sim.isForgotten(ref.id, dot),
          'I5',
          () => `${process} leaves while ${holders.length} of ${needed} successors have ${ref.key}`,
        );
      }
    }
  };
  departures.handedOver = () => {
    // A reader hands over by rules of its own, and a clone may confirm in its original's name.
    if (departures.isLeaving && departures.hasSuccessors && !team.isCopyOnly && !sim.hadClones) check();
    handedOver();
  };
}

/** A key's future owners, and how many of them must have it before its holder leaves. */
export function successorsNeeded(team: TeamState, ref: KeyRef): { owners: readonly string[]; needed: number } {
  const { n, w } = team.buckets.settings(ref.bucket);
  const owners = team.pendingPlacement.preferenceList(ref.partition, n).primaries;
  const majority = n === 'all' ? 0 : Math.floor(owners.length / 2) + 1;
  return { owners, needed: Math.min(owners.length, Math.max(2, majority, quorumSize(w, owners.length))) };
}
