/** Work on a device that is receiving what the others did apart. */
import { hasCode, readKey } from '../../../main/shared/reads.ts';
import { edited, EXTENSIONS, kindOf } from './content.ts';
import { folderOf, saw } from './model.ts';
import type { Operation } from './operation.ts';
import { type Person, skip } from './person.ts';
import { type Item, nameOf } from './view.ts';

type Act = () => Promise<unknown>;

/** Each entry prepares an act on what the person saw before. Its outcome must be that of the same act made apart. */
const ACTS: Readonly<Record<string, (person: Person, item: Item) => Act | Promise<Act>>> = {
  edit: (person, item) => () => person.save(item, edited(item.texts[0]!, person.now.step)),

  rename(person, { thing, place, content }) {
    // A move names no version, so the key must not lose its thing to a deletion, or get another one.
    const isDeleted = person.model.events(thing, 'delete', 'depart').some((end) => !saw(person.now, end));
    if (isDeleted || person.model.contenders(thing).length > 0) skip();
    const to = `${folderOf(place)}N${person.now.step}${EXTENSIONS[kindOf(place)]}`;
    return async () => {
      try {
        const { moved } = await person.api.move({ from: nameOf(place), to: nameOf(to) });
        if (moved > 0) person.record(thing, { kind: 'move', from: place, place: to, before: content, after: content });
      } catch (error) {
        // Another move of the thing may have arrived first.
        const hasMoved = person.model.events(thing, 'move', 'carry').some((move) => !saw(person.now, move));
        const mayFollow = person.model.folderMoves.some((move) => !saw(person.now, move));
        if (!hasCode(error, 'NOT_FOUND') || !(hasMoved || mayFollow)) throw error;
      }
    };
  },

  async delete(person, { thing, place, content, context }) {
    const dots = (await readKey(person.api, nameOf(place), { here: true })).siblings.map(({ dot }) => dot);
    return async () => {
      await person.api.deleteRecord({ ...nameOf(place), seen: { context, dots } });
      person.record(thing, { kind: 'delete', place, before: content });
    };
  },
};

/** `catch-up t4 edit 2` connects all devices, and edits t4 as this device stores the second key that arrives. */
export const CATCH_UP: Operation = {
  weight: 4,
  draw: (choose) => [choose.thing(), choose.among(Object.keys(ACTS)), `${choose.random.between(1, 6)}`],
  async run(person, thing, name, writes) {
    const { world, device } = person;
    const act = world.isWhole ? skip() : await ACTS[name]!(person, person.open(thing));
    const arrival = world.nthWrite(device, Number(writes));
    const reunion = world.reunite();
    await Promise.all([reunion, Promise.race([arrival, reunion]).then(act)]);
    await world.settle();
  },
};
