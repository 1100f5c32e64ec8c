/** A1: nothing that a reader forges is stored or shown by a member that had heard of its access. */
import type { KeyObject } from '../../../p2p/causality/sibling.ts';
import type { Notice } from '../../../p2p/kernel/commands.ts';
import type { KeyRef } from '../../../p2p/types.ts';
import { FORGED, FORGED_NUMBER } from '../access/marks.ts';
import type { SimMember } from '../world/member.ts';
import type { Simulator } from '../world/simulator.ts';
import { demand } from './violation.ts';

/** Checks an object or hint as it becomes durable. */
export function checkStoredUnforged(process: string, ref: KeyRef, { context, siblings }: KeyObject): void {
  demand(
    !context.upper.has(FORGED) && siblings.every(({ writeId }) => writeId !== FORGED),
    'A1',
    () => `${process} stores a forged write of ${ref.key}`,
  );
}

/** No simulated user merges by hand, so every such notice is forged. */
export function checkNoticeUnforged(process: string, notice: Notice): void {
  const isForged = notice.kind === 'merging' || (notice.kind === 'typing' && notice.unsaved === FORGED);
  demand(!isForged, 'A1', () => `${process} shows forged ${notice.kind}`);
}

/** Checks everything besides objects: members, access, settings, epochs and earlier versions. */
export function checkUnforged(sim: Simulator): void {
  for (const member of sim.running()) {
    const forgery = findForgery(sim, member);
    demand(forgery === undefined, 'A1', () => `${member.name} has accepted ${forgery}`);
  }
}

function findForgery(sim: Simulator, { node, disk }: SimMember): string | undefined {
  if (node === undefined) return undefined;
  const { team, fencing } = node.core;
  if (team.roster.isMember(FORGED)) return 'a forged admission';
  if (team.access.standing(FORGED) !== undefined) return 'a forged statement';
  const removed = [...sim.members.keys()].find((name) => team.roster.get(name)?.status === 'removed');
  if (removed !== undefined) return `the removal of ${removed}`;
  if (team.buckets.all().some(({ version }) => version >= FORGED_NUMBER)) return 'forged settings';
  if (Math.max(fencing.epoch.highest, fencing.epoch.minEpoch) >= FORGED_NUMBER) return 'a forged epoch';
  const keyId = [...disk.objects.keys()].find((id) => disk.versionsOf(id).some(({ dot }) => dot.actor === FORGED));
  return keyId === undefined ? undefined : `a forged version of ${keyId}`;
}
