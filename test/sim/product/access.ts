/** Operations and the law of access. The founder stays an administrator. */
import { hasCode } from '../../../main/shared/reads.ts';
import { demand } from '../checkers/violation.ts';
import type { Operation } from './operation.ts';
import { type Person, skip } from './person.ts';
import { apiOf } from './view.ts';
import type { World } from './world.ts';

const HANDOVER_MS = 60_000;

export const ACCESS_OPERATIONS: Readonly<Record<string, Operation>> = {
  demote: { weight: 1, run: (person) => grant(person, 'reader') },
  promote: { weight: 5, isBasic: true, isForAll: true, run: (person) => grant(person, 'editor') },
  'print-words': {
    weight: 3,
    async run({ world, now }) {
      const api = world.isWhole ? apiOf(world.devices[0]!) : skip();
      await api.enableAccess({ enabled: true });
      for (const paper of world.papers.values()) paper.isRevoked = true;
      world.papers.set(now.step, { words: (await api.createRecovery({})).words, isRevoked: false });
      await world.settle();
    },
  },
  /** An editor also recovers while the founder is off or out of reach. */
  recover: {
    weight: 4,
    isBasic: true,
    isForAll: true,
    draw: (choose) => [choose.among(choose.person.world.papers.keys())],
    async run({ world, device, api }, step) {
      const paper = world.papers.get(Number(step)) ?? skip();
      const isAdmin = device === world.devices[0] || world.recovered.has(device);
      if (!device.isRunning || isAdmin || (world.readers.has(device) && !world.isWhole)) skip();
      const isRefused = await api.useRecovery({ words: paper.words }).then(
        () => false,
        (error: unknown) => {
          if (hasCode(error, 'FORBIDDEN')) return true;
          throw error;
        },
      );
      demand(
        isRefused === paper.isRevoked,
        'access',
        () => `the recovery words of step ${step} unexpectedly ${isRefused ? 'fail' : 'work'}`,
      );
      if (isRefused) return;
      world.recovered.set(device, paper);
      if (world.readers.delete(device)) await world.team.pass(HANDOVER_MS);
      await world.settle();
    },
  },
};

/** All devices agree on each device's access, which only grants and valid words change. */
export async function* wrongAccess({ world }: { world: World }): AsyncIterable<string> {
  for (const witness of world.papers.size > 0 ? world.devices : [])
    for (const { name, access } of await apiOf(witness).members({})) {
      const device = world.devices.find((one) => one.name === name);
      if (device === undefined) continue;
      const isAdmin = device === world.devices[0] || world.recovered.has(device);
      const expected = isAdmin ? 'admin' : world.readers.has(device) ? 'reader' : 'editor';
      if (access !== expected) yield `${witness.name} lists ${name} as ${access}, not ${expected}`;
    }
}

/** The founder changes the access of the person's device. That revokes the words that the device has used. */
async function grant({ world, device }: Person, access: 'reader' | 'editor'): Promise<void> {
  const founder = world.devices[0]!;
  if (device === founder || !world.isWhole || world.readers.has(device) === (access === 'reader')) skip();
  await apiOf(founder).enableAccess({ enabled: true });
  await apiOf(founder).setAccess({ memberId: device.member.backend.memberId, access });
  world.readers[access === 'reader' ? 'add' : 'delete'](device);
  const paper = world.recovered.get(device);
  if (paper !== undefined) paper.isRevoked = true;
  world.recovered.delete(device);
  await world.team.pass(HANDOVER_MS);
  await world.settle();
}
