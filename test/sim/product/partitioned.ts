/**
 * The layout with more members than copies. The model records which steps a device has received, not which keys, so
 * this layout allows only the steps after which a device has all or none of a step's changes to its own keys.
 */
import type { Job } from '../../../main/contract/index.ts';
import { hasCode } from '../../../main/shared/reads.ts';
import type { Device } from '../../members/virtual-team.ts';
import type { Choices } from './choices.ts';
import type { Operation } from './operation.ts';
import { type Person, skip } from './person.ts';
import type { World } from './world.ts';

/** The first step of a run in this layout. Other buckets are on every device, unless a move gives them these settings. */
export const LIMIT_COPIES: Operation = {
  weight: 0,
  async run({ api, world }) {
    for (const bucket of ['shop', 'office']) await api.setBucket({ bucket, n: 3, merging: 'auto' });
    await world.settle();
  },
};

const RING_CHANGES = new Set(['join', 'remove-device', 'demote', 'promote', 'recover']);
/** The operations whose outcome does not depend on the things that their device cannot reach. */
const LOCAL_OPERATIONS = new Set(
  'create edit resolve take stocktake quote link attach move delete put-lww catch-up separate heal crash month-apart'.split(
    ' ',
  ),
);

/** Whether the model can predict the operation's outcome on this device. */
export function isPredictable(world: World, device: Device, operation: string): boolean {
  if (!world.isPartitioned || world.isWhole) return true;
  return !RING_CHANGES.has(operation) && (LOCAL_OPERATIONS.has(operation) || coversRing(world.reachedBy(device)));
}

/** Awaits the start of a move, which needs an owner of the new key. A refusal must change nothing, and skips the step. */
export function startWithOwner(person: Person, start: Promise<Job>): Promise<Job> {
  const { world, device } = person;
  return start.catch(async (error: unknown) => {
    if (!world.isPartitioned || coversRing(world.reachedBy(device)) || !hasCode(error, 'QUORUM_UNREACHABLE'))
      throw error;
    await person.review(() => undefined);
    return skip();
  });
}

/** Draws the devices that leave the group with the person's. It prefers one with which that device has every key. */
export function drawCompanions(choose: Choices): string[] {
  const { world, device } = choose.person;
  const others = world.reachedBy(device).filter((one) => one !== device);
  if (!device.isRunning || choose.random.chance(0.25)) return [];
  const covering = others.filter((one) => coversRing([device, one]));
  return [choose.among((covering.length > 0 ? covering : others).map(({ name }) => name))];
}

/** Whether these running devices include an owner of every partition. */
function coversRing(devices: readonly Device[]): boolean {
  const members = new Set(devices.map(({ member }) => member.backend.memberId));
  const ring = devices[0]?.member.backend.activeSession.engine.ring();
  return ring?.owners.every((owners) => owners.some((owner) => members.has(owner))) ?? false;
}
