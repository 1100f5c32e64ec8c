/** Two things that come to one place apart, and the person who then resolves their conflict. */
import { readKey } from '../../../main/shared/reads.ts';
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
      const name = nameOf(item.place);
      const { siblings } = await readKey(person.api, name);
      const { dot } = siblings.find((one) => thingIn(textsOf([one]).join()) === thing)!;
      const { keys } = await person.api.keepBoth({ ...name, dot });
      const places = keys.map((key) => `${name.bucket}/${key}`);
      const view = await person.review(() => undefined, {
        places: (one) => (one === other.thing ? places : undefined),
      });
      demand(!itemOf(view, thing)!.isConflict, 'effect', () => `${thing} still has a conflict`);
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
