/** Once all members are back online, no member reports unconfirmed writes. */
import type { Simulator } from '../world/simulator.ts';

/** Describes a member that still reports an under-replicated write, or returns `undefined`. */
export function findUnconfirmed(sim: Simulator): string | undefined {
  for (const { name, node } of sim.running()) {
    if (node === undefined || node.core.team.departed !== undefined) continue;
    const { underWay, unconfirmed, isWhole } = node.confirmations.snapshot();
    if (underWay > 0 || unconfirmed > 0 || !isWhole)
      return `${name} says of ${underWay + unconfirmed} of its writes that they are not on enough devices`;
  }
  return undefined;
}
