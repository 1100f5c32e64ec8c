/** Once all members are back online, no member reports unconfirmed writes or an unconfirmed store. */
import type { Simulator } from '../world/simulator.ts';

/** Describes a member that still reports an under-replicated write, or returns `undefined`. */
export function findUnconfirmed(sim: Simulator): string | undefined {
  for (const { name, node } of sim.running()) {
    if (node === undefined || node.core.team.departed !== undefined) continue;
    const { underWay, unconfirmed, isWhole } = node.handoff.confirmations.snapshot();
    if (underWay > 0 || unconfirmed > 0 || !isWhole)
      return `${name} reports ${underWay + unconfirmed} of its writes as under-replicated`;
    const { isChecked, hasOnlyCopy, hasUnsyncedSettings } = node.handoff.safety.snapshot();
    if ((!isChecked || hasUnsyncedSettings) && !hasOnlyCopy && !node.core.team.isCopyOnly)
      return `${name} is still not safe to close`;
  }
  return undefined;
}
