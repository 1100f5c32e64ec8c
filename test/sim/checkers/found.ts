/**
 * I1 at all times: a record that a reachable member holds, and that nothing replaced, is found. A read may be refused
 * and an export may abort, but neither may report the record as absent.
 */
import { covers } from '../../../p2p/causality/causal-context.ts';
import type { KeyObject } from '../../../p2p/causality/sibling.ts';
import { dotName } from '../../../p2p/causality/dot.ts';
import type { KeyRef } from '../../../p2p/types.ts';
import { decoded } from './decoded.ts';
import type { History } from './history.ts';
import type { SimMember } from '../world/member.ts';
import type { Simulator } from '../world/simulator.ts';
import { demand } from './violation.ts';

/** A replica as it was when the request started. */
interface Held {
  readonly holder: SimMember;
  readonly boots: number;
  readonly bytes: Uint8Array;
}

/** Starts watching a request to `member`. @returns A callback for each key that the reply reports as absent. */
export function watchFound(
  sim: Simulator,
  history: History,
  member: SimMember,
  refs: readonly KeyRef[],
): (missing: KeyRef) => void {
  const { network } = sim;
  // A request sent before the network healed may have been lost.
  const { isLossless, overdueFrames } = network;
  const { boots } = member;
  const known = new Map(refs.map((ref) => [ref.id, heldNow(sim, member, ref)]));
  return (missing) => {
    if (!history.knowsAll || sim.hadClones) return;
    // A member that has left the team exports only its local data.
    if (member.node?.core.team.departed !== undefined) return;
    if (!isLossless || network.overdueFrames !== overdueFrames || member.boots !== boots) return;
    for (const { holder, boots: before, bytes } of known.get(missing.id) ?? []) {
      if (holder.boots !== before || !canTell(sim, member, holder, missing)) continue;
      const write = firstStanding(
        history,
        missing,
        decoded(bytes),
        decoded(holder.disk.objects.get(missing.id)?.bytes ?? bytes),
      );
      demand(
        write === undefined,
        'I1',
        () =>
          `${member.name} reports ${missing.key} as not found, but the reachable member ${holder.name} has ${write}`,
      );
    }
  };
}

function heldNow(sim: Simulator, member: SimMember, ref: KeyRef): readonly Held[] {
  return sim.running().flatMap((holder) => {
    const bytes = holder.disk.objects.get(ref.id)?.bytes;
    return bytes === undefined || !canTell(sim, member, holder, ref) ? [] : [{ holder, boots: holder.boots, bytes }];
  });
}

/** True if `holder` can receive the request, can read the record in time and is allowed to reply. */
function canTell(sim: Simulator, member: SimMember, holder: SimMember, ref: KeyRef): boolean {
  const { disk, node } = holder;
  const isWell =
    holder.isRunning &&
    !holder.isFrozen &&
    disk.readErrors === 0 &&
    disk.slowness === 1 &&
    !disk.damaged.has(ref.id) &&
    disk.objects.has(ref.id);
  if (sim.isReader(holder.name) || holder.team?.isCopyOnly === true) return false;
  if (!isWell || holder === member) return isWell;
  return (
    node?.core.fencing.isQuarantined === false &&
    member.node?.core.team.liveness(holder.name) === 'alive' &&
    sim.network.isOpen(member.name, holder.name)
  );
}

/** Returns the id of a write that must survive: still on disk, and not replaceable by any write, even a pending one. */
function firstStanding(history: History, ref: KeyRef, { siblings }: KeyObject, now: KeyObject): string | undefined {
  const seen = history.seenByWrites(ref);
  return siblings
    .filter(({ value, dot }) => value !== undefined && covers(now.context, dot))
    .map(({ dot }) => history.writeOf(ref, dotName(dot)))
    .find((write) => !seen.has(write.id) && !history.isReplaceable(write))?.id;
}
