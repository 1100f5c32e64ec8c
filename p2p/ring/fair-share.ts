/**
 * Computes each member's fair share: proportional to its weight, within the limits imposed by distinct machines and
 * zones.
 *
 *     copies n ──► zones ──► machines of a zone ──► members of a machine
 *              0…1 each      at most 1 each         by weight
 *
 * With fewer zones than copies, each zone gets at least one copy and may get more.
 */
import type { MemberId } from '../types.ts';
import type { RingMember } from './ring-member.ts';
import { zoneOf } from './ring-member.ts';
import { append } from '../maps.ts';

interface Bounds {
  readonly weight: number;
  readonly least: number;
  readonly most: number;
}

/** Bisection steps: more than a float has bits of precision. */
const HALVINGS = 64;

/** The share of all partitions that each member is to hold when there are `n` copies. */
export function fairShares(members: readonly RingMember[], n: number): ReadonlyMap<MemberId, number> {
  const shares = new Map<MemberId, number>();
  const zones = [...groups(members, zoneOf).values()].map((zone) => [
    ...groups(zone, ({ machine }) => machine).values(),
  ]);
  const copies = Math.min(n, new Set(members.map(({ machine }) => machine)).size);
  const ofZones = divide(
    copies,
    zones.map((machines) => ({
      weight: weightOf(machines.flat()),
      least: zones.length <= copies ? 1 : 0,
      most: Math.min(machines.length, Math.max(1, copies - zones.length + 1)),
    })),
  );
  for (const [index, machines] of zones.entries()) {
    const ofMachines = divide(
      ofZones[index] ?? 0,
      machines.map((machine) => ({ weight: weightOf(machine), least: 0, most: 1 })),
    );
    for (const [at, machine] of machines.entries()) {
      const total = weightOf(machine);
      for (const { member, weight } of machine) shares.set(member, ((ofMachines[at] ?? 0) * weight) / total);
    }
  }
  return shares;
}

/**
 * Splits `total` among the parts by weight, within each part's bounds. Bisects for the level at which the clamped
 * `level · weight` values sum to `total`.
 */
function divide(total: number, parts: readonly Bounds[]): readonly number[] {
  const at = (level: number): number[] =>
    parts.map(({ weight, least, most }) => Math.min(most, Math.max(least, level * weight)));
  let [low, high] = [0, Math.max(...parts.map(({ weight, most }) => most / weight))];
  for (let step = 0; step < HALVINGS; step += 1) {
    const middle = (low + high) / 2;
    if (at(middle).reduce((sum, share) => sum + share, 0) < total) low = middle;
    else high = middle;
  }
  return at(high);
}

function groups(members: readonly RingMember[], keyOf: (member: RingMember) => string): Map<string, RingMember[]> {
  const found = new Map<string, RingMember[]>();
  for (const member of members) {
    append(found, keyOf(member), member);
  }
  return found;
}

function weightOf(members: readonly RingMember[]): number {
  return members.reduce((sum, { weight }) => sum + weight, 0);
}
