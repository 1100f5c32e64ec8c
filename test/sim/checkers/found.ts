/**
 * I1 at every moment: a record that a member has which can be reached, and that nothing replaced, is
 * found. A read may be refused, an export may break off; neither may say that there is no such record.
 */
import { covers } from '../../../p2p/causality/causal-context.ts';
import type { KeyObject } from '../../../p2p/causality/sibling.ts';
import { dotName } from '../../../p2p/causality/dot.ts';
import type { KeyRef } from '../../../p2p/types.ts';
import { decoded } from '../decoded.ts';
import type { History } from '../history.ts';
import type { SimMember } from '../member.ts';
import type { Simulator } from '../simulator.ts';
import { demand } from '../violation.ts';

/** A copy as it was when the question was asked. */
interface Held {
  readonly holder: SimMember;
  readonly boots: number;
  readonly bytes: Uint8Array;
}

/** Judges an answer that `member` gives from now on. @returns To be told of each key that it says is not there. */
export function watchFound(
  sim: Simulator,
  history: History,
  member: SimMember,
  refs: readonly KeyRef[],
): (missing: KeyRef) => void {
  const { network } = sim;
  // A question that was asked before the network healed may have been lost.
  const { isLossless, overdueFrames } = network;
  const { boots } = member;
  const known = new Map(refs.map((ref) => [ref.id, heldNow(sim, member, ref)]));
  return (missing) => {
    if (!history.knowsAll || sim.hadClones) return;
    // Out of the team it exports what it has.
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
        () => `${member.name} says that there is no ${missing.key}, and ${holder.name}, whom it reaches, has ${write}`,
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

/** It hears the question, reads the record in time, and may answer. */
function canTell(sim: Simulator, member: SimMember, holder: SimMember, ref: KeyRef): boolean {
  const { disk, node } = holder;
  const isWell =
    holder.isRunning &&
    !holder.isFrozen &&
    disk.readErrors === 0 &&
    disk.slowness === 1 &&
    !disk.damaged.has(ref.id) &&
    disk.objects.has(ref.id);
  if (!isWell || holder === member) return isWell;
  return (
    node?.core.fencing.isQuarantined === false &&
    member.node?.core.team.liveness(holder.name) === 'alive' &&
    sim.network.isOpen(member.name, holder.name)
  );
}

/** A value that no write, finished or not, has seen, and that the disk has not lost since. */
function firstStanding(history: History, ref: KeyRef, { siblings }: KeyObject, now: KeyObject): string | undefined {
  const seen = history.seenByWrites(ref);
  return siblings
    .filter(({ value, dot }) => value !== undefined && covers(now.context, dot))
    .map(({ dot }) => history.writeOf(ref, dotName(dot)))
    .find((write) => !seen.has(write.id) && !history.isReplaceable(write))?.id;
}
