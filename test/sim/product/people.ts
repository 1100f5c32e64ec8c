/** Operations and laws of names. Step 17 corrects the name of the user Bert to `Bert 17`. */
import { withField } from '../../../main/shared/fields/record.ts';
import type { Device } from '../../members/virtual-team.ts';
import type { Choices } from './choices.ts';
import { edited } from './content.ts';
import type { Operation } from './operation.ts';
import { type Person, skip } from './person.ts';
import { apiOf, placeOf, type View } from './view.ts';
import type { World } from './world.ts';

/** The user of each device. Dora also has those that are off in the evening. */
const USERS: Readonly<Record<string, string>> = {
  ada: 'Anna',
  ben: 'Bert',
  cleo: 'Bert',
  dan: 'Dora',
  eve: 'Anna',
  fay: 'Dora',
};

export const userOf = ({ name }: Device): string => USERS[name] ?? 'Dora';
export const anyUser = (choose: Choices): string => choose.among(choose.person.world.devices.map(userOf));

export const PEOPLE_OPERATIONS: Readonly<Record<string, Operation>> = {
  assign: {
    weight: 4,
    draw: (choose) => [choose.thing('row'), anyUser(choose)],
    async run(person, thing, user) {
      const item = person.open(thing);
      const owner = JSON.stringify(await pickName(person, user));
      await person.save(item, withField(edited(item.texts[0]!, person.now.step), 'owner', owner));
    },
  },
  /** The user corrects the name on each of their computers, which may be apart. */
  'correct-name': {
    weight: 4,
    async run({ world, device, now }) {
      const user = userOf(device);
      const own = world.devices.filter((one) => userOf(one) === user);
      if (own.some((one) => !one.isRunning || world.readers.has(one))) skip();
      await nameUsers(world);
      const person = `${user} ${now.step}`;
      for (const one of own) await apiOf(one).rename({ person, samePerson: true });
      world.names.set(user, person);
    },
  },
};

/** A name that the device's picker offers for the user. It may be outdated. */
export async function pickName({ world, api }: Person, user: string): Promise<string> {
  await nameUsers(world);
  return (await api.people({})).people.find(({ name }) => name.startsWith(user))?.name ?? user;
}

/** Every device lists each user once, and reminds only the assigned one, under the current name. */
export async function* wrongPeople({ world, view }: { world: World; view: View }): AsyncIterable<string> {
  for (const device of world.names.size > 0 ? world.devices : []) {
    const api = apiOf(device);
    const listed = (await api.people({})).people.map(({ name }) => name).join();
    if (listed !== [...world.names.values()].sort().join()) yield `${device.name} lists the people ${listed}`;
    const [all, own] = [await api.due({ for: 'all' }), await api.due({})];
    for (const { place, texts, isConflict } of view) {
      const user = /"owner":\s*"(\w+)/.exec(texts[0]!)?.[1];
      if (user === undefined || isConflict) continue;
      const reminded = all.items.find((item) => placeOf(item) === place)?.person;
      if (reminded !== world.names.get(user)) yield `${place} reminds ${reminded} on ${device.name}, not ${user}`;
      if (own.items.map(placeOf).includes(place) !== (user === userOf(device)))
        yield `${device.name} has the wrong reminders for ${place}, which is assigned to ${user}`;
    }
  }
}

/** Devices have no user until a step needs one. */
async function nameUsers(world: World): Promise<void> {
  if (world.names.size > 0) return;
  if (world.devices.some(({ isRunning }) => !isRunning)) skip();
  for (const device of world.devices) {
    await apiOf(device).rename({ person: userOf(device) });
    world.names.set(userOf(device), userOf(device));
  }
  await world.team.pass(1_000);
}
