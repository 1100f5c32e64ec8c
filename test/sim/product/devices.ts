/** Operations that add and remove devices, or let time pass between them. */
import { demandSame } from './laws.ts';
import type { Operation } from './operation.ts';
import { userOf } from './people.ts';
import { type Person, skip } from './person.ts';
import { apiOf, describe, viewOf } from './view.ts';
import { NAMES } from './world.ts';

const HANDOVER_MS = 60_000;

export const DEVICE_OPERATIONS: Readonly<Record<string, Operation>> = {
  /** The founder invites a device, which then has all that the founder has. */
  join: { weight: 2, run: join },
  /** Encrypts or decrypts the data folder, which changes nothing that people see. */
  convert: {
    weight: 1,
    isForAll: true,
    async run({ world, device }) {
      if (!device.isRunning) skip();
      const { enabled, obstacle } = await device.call('dataEncryption', {});
      await (obstacle === null ? device.setEncryption(!enabled) : skip());
      await world.settle();
    },
  },
  /** The device is lost for good, after the founder has received its work. Other devices may be apart. */
  'remove-device': {
    weight: 1,
    async run({ world, device }) {
      const founder = world.devices[0]!;
      const others = world.devices.filter((one) => one !== device && !world.readers.has(one));
      const isNeeded = device === founder || others.length < 2 || world.recovered.has(device);
      const isUsersLast = world.names.size > 0 && !others.some((one) => userOf(one) === userOf(device));
      if (isNeeded || isUsersLast || !world.reachedBy(device).includes(founder)) skip();
      await world.settle();
      const member = device.member.backend.memberId;
      await device.crash();
      await apiOf(founder).removeMember({ member, force: true });
      world.remove(device);
      await world.team.pass(HANDOVER_MS);
      await world.settle();
    },
  },
  /** History expires while devices are apart or off. Their work must survive, and bring back nothing deleted. */
  'month-apart': {
    weight: 1,
    run: ({ world, model, now }) => (world.isWhole || model.expiredAt > 0 ? skip() : world.passMonth(now.step)),
  },
};

async function join({ world }: Person): Promise<void> {
  const names = world.isPartitioned ? [...NAMES, 'fay'] : NAMES;
  const name = names.find((one) => world.team.devices.every((device) => device.name !== one)) ?? skip();
  const founder = world.devices[0]!;
  if (!founder.isRunning) skip();
  const device = await world.add(name);
  const { invite } = await apiOf(founder).invite({});
  await apiOf(device).join({ invite });
  if (world.names.size > 0) {
    const person = world.names.get(userOf(device)) ?? userOf(device);
    await apiOf(device).rename({ person });
    world.names.set(userOf(device), person);
  }
  await world.team.pass(HANDOVER_MS);
  await world.settle();
  const [shown, expected] = [await viewOf(apiOf(device)), await viewOf(apiOf(founder))];
  demandSame('effect', name, shown.map(describe), expected.map(describe));
}
