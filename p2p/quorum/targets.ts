/**
 * Chooses a request's targets. A sloppy quorum (Dynamo, 2007, section 4.6) uses the first N healthy members of the
 * preference list: each unhealthy primary is replaced by the next healthy fallback, which stores a hint for it.
 * Suspected primaries are contacted too, since the suspicion may be wrong and a real copy is better than a hint.
 *
 *     list   A   B   C │ D   E          B is suspect:   A primary
 *            primaries │ fallbacks                      B primary, suspect
 *                                                       C primary
 *                                                       D fallback for B
 */
import type { PreferenceList } from '../ring/placement.ts';
import type { Liveness, MemberId } from '../types.ts';

export interface Target {
  readonly member: MemberId;
  readonly role: 'primary' | 'fallback';
  /** For a fallback, the primary that it replaces. */
  readonly standsFor: MemberId | undefined;
}

export function chooseTargets(
  list: PreferenceList,
  liveness: (member: MemberId) => Liveness,
  sloppy: boolean,
): readonly Target[] {
  const primaries = list.primaries
    .filter((member) => liveness(member) !== 'down')
    .map((member): Target => ({ member, role: 'primary', standsFor: undefined }));
  if (!sloppy) return primaries;
  const unhealthy = list.primaries.filter((member) => liveness(member) !== 'alive');
  if (unhealthy.length === 0) return primaries;
  const healthyFallbacks = list.fallbacks.filter((member) => liveness(member) === 'alive');
  const fallbacks = healthyFallbacks
    .slice(0, unhealthy.length)
    .map((member, index): Target => ({ member, role: 'fallback', standsFor: unhealthy[index] }));
  return [...primaries, ...fallbacks];
}

export function isPrimary({ role }: Target): boolean {
  return role === 'primary';
}
