/** Predicts from liveness whether requests with three copies can meet sloppy majority quorums. It sends no message. */
import { DEFAULT_SETTINGS } from '../buckets.ts';
import type { TeamState } from '../membership/team-state.ts';
import { quorumSize } from './quorum-size.ts';
import { chooseTargets } from './targets.ts';

/** Fallbacks count, but each partition also needs a primary, because a fallback lacks the earlier writes. */
export function meetsDefaultQuorums(team: TeamState): boolean {
  const { n, r, w } = DEFAULT_SETTINGS;
  const alive = new Set([team.self, ...team.alivePeers()]);
  for (let partition = 0; partition < team.partitions; partition += 1) {
    const list = team.placement.preferenceList(partition, n);
    const targets = chooseTargets(list, (member) => (alive.has(member) ? 'alive' : 'down'), true);
    const machines = new Set(targets.map(({ member }) => team.machineOf(member)));
    const needed = Math.max(quorumSize(r, list.primaries.length), quorumSize(w, list.primaries.length));
    if (machines.size < needed || !targets.some(({ role }) => role === 'primary')) return false;
  }
  return true;
}
