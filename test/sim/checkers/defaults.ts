/**
 * D1: in a bucket without settings, a get without options returns every acknowledged put without options that was not
 * replaced, or is marked or fails. The law holds across joins, departures and changes of weight or zone, whichever ring
 * the two coordinators have. It judges only what clients see.
 */
import type { Command, Outcome } from '../../../p2p/kernel/commands.ts';
import { keyRef } from '../../../p2p/ring/position.ts';
import type { SimMember } from '../world/member.ts';
import type { Simulator } from '../world/simulator.ts';
import type { History } from './history.ts';
import { demand } from './violation.ts';

/** Whether the command is a get or a put without options, in a bucket without settings. */
export function usesDefaults(sim: Simulator, command: Command): boolean {
  if (command.kind !== 'get' && command.kind !== 'put') return false;
  if (['r', 'w', 'sloppy', 'timeoutMs', 'bytesMax'].some((option) => option in command)) return false;
  return sim.options.buckets.some(({ name, isUnset }) => name === command.bucket && isUnset === true);
}

/** Starts watching a request to `member`, and returns a callback that checks the outcome. */
export function watchDefaults(
  sim: Simulator,
  history: History,
  member: SimMember,
  command: Command,
): (outcome: Outcome | undefined) => void {
  if (command.kind !== 'get' || !usesDefaults(sim, command)) return () => undefined;
  const ref = keyRef(command.bucket, command.key, sim.options.partitions);
  const acknowledged = history.writesOf(ref).filter((write) => write.isAcknowledgedByDefault === true);
  return (outcome) => {
    if (outcome?.kind !== 'read' || outcome.isMaybeStale) return;
    const shown = history.closure(outcome.siblings.map(({ dot }) => history.writeOf(ref, dot)));
    const missed = acknowledged.find(({ id }) => !shown.has(id));
    demand(
      missed === undefined,
      'D1',
      () =>
        `${member.name} reads ${ref.key} unmarked without ${missed?.id}, which ${missed?.owners.join(' and ') || 'no owner'} acknowledged`,
    );
  };
}
