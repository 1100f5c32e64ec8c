/** The operation and the law of expiry. A rule lasts for one step, so that the model knows what its deletions had seen. */
import { kindOf, linksIn } from './content.ts';
import { areConcurrent, type Event, type Model } from './model.ts';
import type { Operation } from './operation.ts';
import { type Allowed, type Person, skip } from './person.ts';
import { nameOf, sharesPlace, type Item, type View } from './view.ts';
import type { World } from './world.ts';

/** Long enough for every owner to see the keys, and for the first one to delete them. */
const RULE_MS = 3_000;

export const EXPIRY_OPERATIONS: Readonly<Record<string, Operation>> = {
  expire: {
    weight: 3,
    draw: (choose) => [choose.bucket(), ...(choose.person.now.step % 2 === 0 ? ['siblings'] : [])],
    async run(person, bucket, option) {
      const { api, world, device, now, model } = person;
      if (
        person.at(`${bucket}/`).length === 0 ||
        device.member.backend.activeSession.engine.standing().access !== 'admin'
      )
        skip();
      const siblings = option === 'siblings';
      const { paused } = await api.setExpiry({ bucket, afterS: 1, ...(siblings && { siblings }) });
      await world.team.pass(RULE_MS);
      const { complete } = await api.runExpiry({ bucket });
      await api.removeExpiry({ bucket });
      world.expiries.add(now.step);
      const isDue = (item: Item): boolean =>
        paused === undefined && (siblings || !item.isConflict) && nameOf(item.place).bucket === bucket;
      const staying = person.view.filter((item) => !isDue(item));
      const isSettled = ({ thing }: Item): boolean => model.isSequential(thing, now);
      await person.review((thing, item) => {
        if (item === undefined || !isDue(item)) return undefined;
        const notes = staying.filter(({ texts }) => texts.flatMap(linksIn).some((link) => link.thing === thing));
        if (kindOf(item.place) !== 'picture') return [undefined];
        // Too few owners may have answered to prove that no note shows the picture.
        const mayStay = !complete && world.isPartitioned && !world.isWhole;
        if (notes.length === 0) return mayStay ? [item.content, undefined] : [undefined];
        // A picture stays with a note that stays, unless a move made apart has broken the link.
        const moves = [...model.folderMoves, ...model.events(thing, 'move')];
        const isLinked = (note: Item): boolean =>
          isSettled(note) && model.events(note.thing).every((one) => !moves.some((move) => areConcurrent(one, move)));
        const isCertain = model.torn.size === 0 && isSettled(item) && notes.some(isLinked);
        return isCertain ? [item.content] : [item.content, undefined];
      });
    },
  },
};

/** The undo of a move between buckets brings back what has expired at the destination, if the Trash still has it. */
export function afterUndoneMove({ model, world, now, view }: Person, thing: string, move: Event): Allowed | undefined {
  const events = model.events(thing);
  const isExpiry = ({ kind, step }: Event): boolean => kind === 'delete' && world.expiries.has(step);
  if (!model.isSequential(thing, now))
    return events.some(isExpiry) ? [undefined, { of: events.map(({ after }) => after) }] : undefined;
  const [source = move, last = move] = [events.findLast(({ step }) => step < move.step), events.at(-1)];
  // A thing follows a folder's move that was made apart without an event of its own.
  const mayHaveFollowed = model.folderMoves.some(({ step }) => step < move.step);
  const hasEntered = mayHaveFollowed || nameOf(source.place).bucket !== nameOf(move.place).bucket;
  if (!hasEntered || !isExpiry(last) || last.place !== move.place) return undefined;
  const hasStayed = model.events(thing, 'move', 'carry', 'revive').at(-1) === move;
  const isFree = view.every(({ place }) => place !== move.place && place !== move.from);
  const isCertain = hasStayed && !mayHaveFollowed && model.isRetained(thing) && isFree;
  return isCertain ? [last.before] : [last.before, undefined];
}

/** An edit that an expiry had not seen survives without a conflict. */
export function* disputedExpiries({
  world,
  model,
  view,
}: {
  world: World;
  model: Model;
  view: View;
}): Iterable<string> {
  for (const item of view) {
    const { thing, place, texts, isConflict } = item;
    const ends = model.events(thing, 'delete', 'depart');
    const hasOnlyExpired = ends.length > 0 && ends.every(({ step }) => world.expiries.has(step));
    if (hasOnlyExpired && isConflict && texts.length === 1 && !sharesPlace(view, item))
      yield `${thing} at ${place} conflicts with its expiry`;
  }
}
