/**
 * TR-110: a member that others took for one that has everything knows that itself when it is started
 * again. Otherwise it refuses to answer as long as those are away whom it fetched everything from.
 */
import { OWNERSHIP_ROW } from '../../../p2p/handoff/partition-fetcher.ts';
import { decodeLedger } from '../../../p2p/handoff/pending-transfers-codec.ts';
import { NAMES } from '../options.ts';
import type { Simulator } from '../simulator.ts';
import { demand } from '../violation.ts';

export function checkAnnounced(sim: Simulator, process: string): void {
  const member = sim.members.get(process);
  // A disk that was lost, copied or put back may know less than others do, and then says so.
  if (member === undefined || !member.isOriginal || sim.hadClones) return;
  const hasToldOf = sim
    .running()
    .find(
      (other) =>
        other !== member &&
        other.isOriginal &&
        other.node?.core.team.departed === undefined &&
        other.node?.core.team.roster.get(process)?.status === 'up',
    );
  if (hasToldOf === undefined) return;
  const status = member.node?.core.team.roster.get(process)?.status;
  // It may have begun to leave, which they have not heard.
  demand(
    status !== undefined && status !== 'joining',
    'I7',
    () => `${process} is ${status} after a start, and ${hasToldOf.name} takes it for up`,
  );
  const [row] = member.disk.meta(OWNERSHIP_ROW);
  const isNew = row === undefined ? !isFounder(sim, process) : decodeLedger(row.bytes, sim.options.partitions).isNew;
  demand(!isNew, 'I7', () => `${process} takes its store for new after a start, and ${hasToldOf.name} takes it for up`);
}

/** Founders have had everything since before the run. */
function isFounder({ options }: Simulator, process: string): boolean {
  return NAMES.slice(0, options.members).some((name) => name === process);
}
