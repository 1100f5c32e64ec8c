/**
 * Detects when the owners that did not reply are enough to have acknowledged a write on their own. A lost store counts
 * as one more such owner until the others have synced with each other (`membership/lost-stores.ts`).
 */
import type { TeamState } from '../membership/team-state.ts';
import { classOf } from '../ring/scope.ts';
import type { BucketSettings, MemberId } from '../types.ts';
import { overlapSize, quorumSize } from './quorum-size.ts';

type Settings = Pick<BucketSettings, 'n' | 'w'>;

/** @returns The offline primaries, or an empty list if the online primaries must have every acknowledged write. */
export function absentOwners(team: TeamState, settings: Settings, primaries: readonly MemberId[]): readonly MemberId[] {
  const offline = primaries.filter((member) => team.liveness(member) !== 'alive');
  return couldFormWriteQuorum(team, settings, primaries, offline) ? offline : [];
}

/** Whether the silent primaries could have formed a write quorum on their own. */
export function couldFormWriteQuorum(
  team: TeamState,
  settings: Settings,
  primaries: readonly MemberId[],
  silent: readonly MemberId[],
): boolean {
  if (silent.length > primaries.length - overlapSize(settings.w, primaries.length)) return true;
  return countsLostStores(team, settings) && couldFormQuorumWithLostStores(team, settings, primaries, silent);
}

/**
 * Demoted members are in no ring, but keep their teammates' writes until they have handed over.
 * @returns Those members, or an empty list if they are too few to have formed a write quorum on their own.
 */
export function demotedOwners(team: TeamState, { n, w }: Settings): readonly MemberId[] {
  if (!team.access.isOn || team.departed !== undefined) return [];
  const demoted = team.roster.members().filter((member) => team.access.isHandingOver(member));
  const machines = team.placement.machineCount + demoted.length;
  return demoted.length >= quorumSize(w, n === 'all' ? machines : Math.min(n, machines)) ? demoted : [];
}

/** Losses count only for fully replicated buckets. Elsewhere, a replacement owner fetches the data before replying. */
export function countsLostStores(team: TeamState, { n }: Pick<BucketSettings, 'n'>): boolean {
  return team.lostStores.count > 0 && team.isKeptByAll({ n: classOf(n), bucket: undefined });
}

function couldFormQuorumWithLostStores(
  { self, lostStores }: TeamState,
  { n, w }: Settings,
  primaries: readonly MemberId[],
  silent: readonly MemberId[],
): boolean {
  // Data that this device has synced from an owner counts only if this device is among the repliers.
  const speaksForOthers = primaries.includes(self) && !silent.includes(self);
  const unsynced = speaksForOthers ? silent.filter((member) => lostStores.needsSync(member)).length : silent.length;
  const copies = n === 'all' ? lostStores.machines : Math.min(n, lostStores.machines);
  return unsynced > 0 && unsynced + lostStores.count >= quorumSize(w, copies);
}
