/** Two things that come to one place apart, and the person who then resolves their conflict. */
import type { Result } from '../../../main/contract/index.ts';
import { readKey } from '../../../main/shared/reads.ts';
import { runUndo, undoOf, writeMergedContent } from '../../../renderer/workspace/conflicts/model/saving.ts';
import { demand } from '../checkers/violation.ts';
import type { Choices } from './choices.ts';
import { kindOf, thingIn } from './content.ts';
import type { Operation } from './operation.ts';
import { move } from './operations.ts';
import { type Person, skip } from './person.ts';
import { type Item, itemOf, nameOf, textsOf } from './view.ts';

export const COLLISION_OPERATIONS: Readonly<Record<string, Operation>> = {
  'create-at-same': {
    weight: 3,
    draw: (choose) => [choose.unseenPlace()],
    run: (person, place) => person.create(place),
  },
  'move-to-same': {
    weight: 3,
    isJob: true,
    draw(choose) {
      const place = choose.unseenPlace();
      return [choose.thing(kindOf(place)), place];
    },
    run: (person, thing, to) => move(person, person.find(thing).place, to),
  },
  /** The thing keeps the key, and the other one gets a key beside it. */
  'keep-both': {
    weight: 8,
    isBasic: true,
    draw: sharingThing,
    async run(person, thing) {
      const [item, other] = pairOf(person, thing);
      const { keys } = await keepBoth(person, item);
      const places = keys.map((key) => `${nameOf(item.place).bucket}/${key}`);
      const view = await person.review(() => undefined, {
        places: (one) => (one === other.thing ? places : undefined),
      });
      demand(!itemOf(view, thing)!.isConflict, 'effect', () => `${thing} still has a conflict`);
    },
  },
  /** Keeps both things and undoes that, which restores their conflict. */
  'keep-both-and-undo': {
    weight: 3,
    isBasic: true,
    draw: sharingThing,
    async run(person, thing) {
      const { api, world } = person;
      const [item] = pairOf(person, thing);
      const { job } = await keepBoth(person, item);
      await world.settle();
      const { state, kept = 0 } = await api.awaitJob({ id: (await api.undoJob({ id: job })).id });
      demand(state === 'undone' && kept === 0, 'calls', () => `the undo is ${state}, and has kept ${kept} keys`);
      await world.settle();
      const view = await person.review(() => undefined);
      demand(itemOf(view, thing)!.isConflict, 'effect', () => `${thing} has no conflict`);
    },
  },
  /** Resolves a conflict between versions of one thing and undoes that, which restores them with their authors. */
  'merge-and-undo': {
    weight: 3,
    draw: (choose) => [
      choose.among(choose.person.view.filter(({ isConflict }) => isConflict).map(({ thing }) => thing)),
    ],
    async run(person, thing) {
      const { api, world } = person;
      const { place } = person.find(thing);
      const name = nameOf(place);
      const read = await readKey(api, name);
      const [first, second] = read.siblings.filter(({ deleted }) => !deleted);
      if (!world.isWhole || person.at(place).length > 1 || first === undefined || second === undefined) return skip();
      const value = { ...first, value: first.value ?? '' };
      const { context } = await writeMergedContent(api, name, read.context, value);
      await runUndo(api, undoOf(name, read, { context, value }));
      await world.settle();
      const [before, after] = [read, await readKey(api, name)].map(({ siblings }) =>
        siblings
          .map((one) => `${one.writtenByName}: ${one.value}`)
          .toSorted()
          .join(),
      );
      demand(before === after, 'effect', () => `the undo has turned ${before} into ${after}`);
      await person.review(() => undefined);
    },
  },
  /** The thing's version replaces the other thing. */
  'keep-one': {
    weight: 4,
    isBasic: true,
    draw: sharingThing,
    async run(person, thing) {
      const [item, other] = pairOf(person, thing);
      await person.save(item, item.texts[0]!);
      await person.review((one) => (one === other.thing ? [undefined] : undefined));
    },
  },
};

async function keepBoth({ api }: Person, { thing, place }: Item): Promise<Result<'keepBoth'>> {
  const name = nameOf(place);
  const { siblings } = await readKey(api, name);
  const { dot } = siblings.find((one) => thingIn(textsOf([one]).join()) === thing)!;
  return api.keepBoth({ ...name, dot });
}

function sharingThing(choose: Choices): string[] {
  const { person } = choose;
  return [choose.among(person.view.filter(({ place }) => person.at(place).length > 1).map(({ thing }) => thing))];
}

/** The thing, and the other one at its place. Both are versions of one record, so no change of either may be on its way. */
function pairOf(person: Person, thing: string): [Item, Item] {
  const item = person.find(thing);
  const items = person.at(item.place);
  if (!person.world.isWhole || items.flatMap(({ texts }) => texts).length !== 2) skip();
  return [item, items.find((one) => one !== item) ?? skip()];
}
