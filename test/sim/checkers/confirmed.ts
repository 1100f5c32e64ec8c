/** TS-110: what a member says of its writes becomes true: once all are back, it waits for nobody. */
import type { Simulator } from '../simulator.ts';

/** A member that still takes a write for one on too few machines, or `undefined`. */
export function findUnconfirmed(sim: Simulator): string | undefined {
  for (const { name, node } of sim.running()) {
    if (node === undefined || node.core.team.departed !== undefined) continue;
    const { underWay, unconfirmed, isWhole } = node.confirmations.snapshot();
    if (underWay > 0 || unconfirmed > 0 || !isWhole)
      return `${name} says of ${underWay + unconfirmed} of its writes that they are not on enough devices`;
  }
  return undefined;
}
