/** People drag rows, also apart. The law `order` follows each dragged row through the other operations. */
import { dragRow, readOrder } from '../../members/row-order-steps.ts';
import { demand } from '../checkers/violation.ts';
import { kindOf } from './content.ts';
import { groupBy, latest, type Model, type Moment } from './model.ts';
import type { Operation } from './operation.ts';
import { skip } from './person.ts';
import { apiOf, nameOf, sharesPlace, type View } from './view.ts';
import type { World } from './world.ts';

interface Drag extends Moment {
  readonly thing: string;
  readonly bucket: string;
  readonly place: string;
}

const dragsOf = new WeakMap<World, readonly Drag[]>();

export const DRAG_ROW: Operation = {
  weight: 4,
  draw(choose) {
    const { person } = choose;
    const thing = choose.thing('row');
    const { bucket } = nameOf(person.find(thing).place);
    const others = person.at(`${bucket}/`).filter((item) => kindOf(item.place) === 'row' && item.thing !== thing);
    return [thing, choose.among(['before', 'after']), choose.among(others.map((item) => item.thing))];
  },
  async run(person, thing, side, other) {
    const { api, world, now, view } = person;
    const items = [person.find(thing), person.find(other)];
    const [row, neighbour] = items.map((item) => (sharesPlace(view, item) ? skip() : nameOf(item.place)));
    const { bucket, key } = row!;
    if (neighbour!.bucket !== bucket) skip();
    const place = (await dragRow(api, bucket, key, side === 'before' ? side : 'after', neighbour!.key)) ?? skip();
    dragsOf.set(world, [...(dragsOf.get(world) ?? []), { ...now, thing, bucket, place }]);
    const { keys } = await readOrder(api, bucket);
    const distance = keys.indexOf(key) - keys.indexOf(neighbour!.key);
    demand(distance === (side === 'before' ? -1 : 1), 'effect', () => `${key} is misplaced in ${keys.join()}`);
    await person.review(() => undefined);
  },
};

/** All devices have the same places, and a dragged row has the place of a drag that no later one had seen. */
export async function* wrongOrder({
  world,
  model,
  view,
}: {
  readonly world: World;
  readonly model: Model;
  readonly view: View;
}): AsyncIterable<string> {
  const allDrags = dragsOf.get(world) ?? [];
  for (const [bucket, drags] of groupBy(allDrags, (drag) => drag.bucket)) {
    const [first, ...others] = await Promise.all(world.devices.map((device) => readOrder(apiOf(device), bucket)));
    for (const { keys } of others)
      if (keys.join() !== first!.keys.join())
        yield `${bucket} is in the orders ${keys.join()} and ${first!.keys.join()}`;
    for (const item of view) {
      const { thing } = item;
      const last = latest(drags.filter((drag) => drag.thing === thing));
      if (last.length === 0 || nameOf(item.place).bucket !== bucket) continue;
      // Twins share one record.
      const isTwin = model.withTwins(thing).length > 1 || sharesPlace(view, item);
      if (world.exemptions.note('order: twins', thing, isTwin)) continue;
      // A move of a whole table copies its places, also back to its former bucket.
      const elsewhere = allDrags.filter((drag) => drag.thing === thing && drag.bucket !== bucket);
      const shown = first!.rows.find(({ key }) => key === nameOf(item.place).key)?.place;
      if (![...last, ...elsewhere].some(({ place }) => place === shown))
        yield `${thing} has the place ${shown}, to which nobody dragged it`;
    }
  }
}
