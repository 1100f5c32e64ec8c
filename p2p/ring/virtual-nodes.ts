/** The positions of a member's virtual nodes: a pure function of its id and seed. */
import type { VirtualNode } from './hash-ring.ts';
import { hashPosition, positionToBigint } from './position.ts';
import type { RingMember } from './ring-member.ts';

/** Virtual nodes per unit of weight. More give more even arcs, but cost memory and setup time. */
export const TOKENS_PER_WEIGHT = 32;

export function tokenCount(weight: number): number {
  return Math.max(1, Math.round(weight * TOKENS_PER_WEIGHT));
}

export function virtualNodes({ member, weight, seed = 0 }: RingMember): readonly VirtualNode[] {
  const layout = seed === 0 ? member : `${member}\0${seed}`;
  return Array.from({ length: tokenCount(weight) }, (_, index) => ({
    token: positionToBigint(hashPosition(`${layout}\0${index}`)),
    member,
  }));
}
