/** The window's deletion of a note, which takes the pictures that nothing else links to. */
import { kindOf } from './content.ts';
import { areConcurrent, folderOf, type Model } from './model.ts';
import type { Operation } from './operation.ts';
import type { Allowed, Person } from './person.ts';
import { isAttached } from './predictions.ts';
import { type Item, itemOf, nameOf, type View } from './view.ts';

export const DELETE_WITH_PICTURES: Operation = {
  /** Only the mix `pictures` draws it, because the other jobs do not predict that pictures return with their notes. */
  weight: 0,
  draw: (choose) => [choose.thing('note')],
  async run(person, thing) {
    const note = person.open(thing);
    await person.api.deleteRecord({ ...nameOf(note.place), withPictures: true });
    await person.world.settle();
    person.model.pictureDeletions.set(person.now.step, thing);
    await person.review((other, item) => (other === thing ? [undefined] : item && afterNote(person, note, item)));
  },
};

/** A picture that went with a note is live if a live note links to it, and stays deleted if no note can have returned it. */
export function* wrongPictures(state: { model: Model; view: View; trash: View }): Iterable<string> {
  const { model, view, trash } = state;
  for (const thing of model.things.keys()) {
    const deletion = model.deletionWithNote(thing);
    if (deletion === undefined || !model.isRetained(thing)) continue;
    const linking = [...view, ...trash].filter((note) => isAttached(state, thing, [note]));
    const isLive = itemOf(view, thing) !== undefined;
    if (!isLive && linking.some((note) => view.includes(note) && isLinkIntact(model, note.thing, thing)))
      yield `${thing} has not returned, although a live note links to it`;
    const isEarlier = (note: Item): boolean =>
      model.events(note.thing).every(({ step }) => step === deletion.step || deletion.seen.has(step));
    if (isLive && linking.every((note) => trash.includes(note) && isEarlier(note)))
      yield `${thing} has returned without a note`;
  }
}

function afterNote(person: Person, note: Item, item: Item): Allowed | undefined {
  const { model, view, world } = person;
  const { thing, place, content, isConflict } = item;
  if (kindOf(place) !== 'picture' || isConflict || !isAttached(person, thing, [note])) return undefined;
  if (!place.startsWith(folderOf(note.place))) return undefined;
  const others = view.filter((one) => one !== note && isAttached(person, thing, [one]));
  if (others.some((one) => isLinkIntact(model, one.thing, thing))) return undefined;
  const hasProof = world.isWhole || !world.isPartitioned;
  return hasProof && others.length === 0 && isLinkIntact(model, note.thing, thing) ? [undefined] : [undefined, content];
}

/** A move that is made apart from a change of the note may leave its link without a target. */
function isLinkIntact(model: Model, note: string, picture: string): boolean {
  const events = [...model.events(note), ...model.events(picture)];
  const moves = [...model.folderMoves, ...events.filter(({ kind }) => kind === 'move')];
  return !moves.some((move) => events.some((one) => areConcurrent(one, move)));
}
