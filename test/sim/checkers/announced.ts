/**
 * TR-110: if peers consider a member fully joined, the member must remember that after a restart. A member that forgot
 * would refuse requests for as long as the peers it fetched its data from are offline.
 */
import { OWNERSHIP_ROW } from '../../../p2p/handoff/partition-fetcher.ts';
import { decodeTransferState } from '../../../p2p/handoff/pending-transfers-codec.ts';
import { ALL_NAMES } from '../plans/options.ts';
import type { Simulator } from '../world/simulator.ts';
import { demand } from './violation.ts';

export function checkAnnounced(sim: Simulator, process: string): void {
  const member = sim.members.get(process);
  // A lost, cloned or restored disk may legitimately be behind its peers.
  if (member === undefined || !member.isOriginal || sim.hadClones) return;
  // A promoted reader joins the ring again.
  if (sim.readers.has(process)) return;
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
  // The member may have started to leave without its peers knowing yet.
  demand(
    status !== undefined && status !== 'joining',
    'I7',
    () => `${process} is ${status} after a restart, but ${hasToldOf.name} sees it as up`,
  );
  const [row] = member.disk.meta(OWNERSHIP_ROW);
  const isNew =
    row === undefined ? !isFounder(sim, process) : decodeTransferState(row.bytes, sim.options.partitions).isNew;
  demand(!isNew, 'I7', () => `${process} treats its store as new after a restart, but ${hasToldOf.name} sees it as up`);
}

/** Founders hold all their partitions from the start of the run. */
function isFounder({ options }: Simulator, process: string): boolean {
  return ALL_NAMES.slice(0, options.members).some((name) => name === process);
}
