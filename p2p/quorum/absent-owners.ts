/**
 * Owners that do not answer, where they are so many that a write may have been acknowledged by them alone. A lost store
 * is one more of them as long as somebody may have what it had: see `membership/lost-stores.ts`.
 */
import type { TeamState } from '../membership/team-state.ts';
import { classOf } from '../ring/scope.ts';
import type { BucketSettings, MemberId } from '../types.ts';
import { overlapSize, quorumSize } from './quorum-size.ts';

type Settings = Pick<BucketSettings, 'n' | 'w'>;

/** @returns none while fewer are away: others have each acknowledged write too. */
export function absentOwners(team: TeamState, settings: Settings, primaries: readonly MemberId[]): readonly MemberId[] {
  const away = primaries.filter((member) => team.liveness(member) !== 'alive');
  return mayHaveAlone(team, settings, primaries, away) ? away : [];
}

/** May these alone have acknowledged a write? @param silent Those of the primaries that did not answer. */
export function mayHaveAlone(
  team: TeamState,
  settings: Settings,
  primaries: readonly MemberId[],
  silent: readonly MemberId[],
): boolean {
  if (silent.length > primaries.length - overlapSize(settings.w, primaries.length)) return true;
  return countsLostStores(team, settings) && mayHaveWithLost(team, settings, primaries, silent);
}

/** Where others took the place of a lost store, they answer only once they have what it had. */
export function countsLostStores(team: TeamState, { n }: Pick<BucketSettings, 'n'>): boolean {
  return team.lostStores.count > 0 && team.isKeptByAll({ n: classOf(n), bucket: undefined });
}

function mayHaveWithLost(
  { self, lostStores }: TeamState,
  { n, w }: Settings,
  primaries: readonly MemberId[],
  silent: readonly MemberId[],
): boolean {
  // What this device has taken from an owner since counts only where it answers for itself.
  const speaksForOthers = primaries.includes(self) && !silent.includes(self);
  const unheard = speaksForOthers ? silent.filter((member) => lostStores.isUnheard(member)).length : silent.length;
  const copies = n === 'all' ? lostStores.machines : Math.min(n, lostStores.machines);
  return unheard > 0 && unheard + lostStores.count >= quorumSize(w, copies);
}
