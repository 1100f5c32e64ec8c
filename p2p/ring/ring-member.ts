/** The fields of a member record that affect placement. */
import type { MachineId, MemberId } from '../types.ts';

export interface RingMember {
  readonly member: MemberId;
  readonly machine: MachineId;
  /** A member without a zone is a zone of its own. */
  readonly zone: string | undefined;
  /** The member's relative share of the ring. With 0 it stores nothing. */
  readonly weight: number;
  /** Selects the layout of its virtual nodes; chosen on joining (`seed-choice.ts`). Defaults to 0. */
  readonly seed?: number;
}

/** Equal for members whose copies count as one zone. */
export function zoneOf({ machine, zone }: Pick<RingMember, 'machine' | 'zone'>): string {
  return zone === undefined ? `machine ${machine}` : `zone ${zone}`;
}
