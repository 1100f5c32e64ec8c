/** Predicts the effects of moves, undos and going back, from the steps that the person's device has received. */
import { isDeepStrictEqual } from 'node:util';
import { kindOf, linksIn, overlaps } from './content.ts';
import { afterUndoneMove } from './expiry.ts';
import { areConcurrent, type Event, folderOf, latest, saw } from './model.ts';
import type { Allowed, Person } from './person.ts';
import { type Item, nameOf, type View } from './view.ts';

/** Whether the person's device knows that the thing has gone to another team. */
export function hasLeft({ model, now }: Person, thing: string): boolean {
  const known = model.events(thing, 'depart', 'revive', 'delete').filter((event) => saw(now, event));
  return latest(known).some(({ kind }) => kind === 'depart');
}

/** Whether the thing is a picture that one of the notes links to. */
export function isAttached({ model }: Pick<Person, 'model'>, thing: string, notes: View): boolean {
  const links = notes.flatMap(({ texts }) => texts.flatMap(linksIn));
  return kindOf(model.events(thing)[0]!.place) === 'picture' && links.some((link) => link.thing === thing);
}

/** A note may take along the pictures in or below its folder. */
export function placesAfterMove(person: Person, item: Item, from: string, to: string): string[] | undefined {
  const { thing, place } = item;
  if (person.at(from).includes(item)) return [to + place.slice(from.length)];
  // A thing that has yet to follow an earlier move or undo may reach the folder while the job runs.
  const due = [...person.model.knownAt(person.now).places(thing)].filter((one) => one.startsWith(from));
  if (from.endsWith('/') && due.length > 0) return [place, ...due.map((one) => to + one.slice(from.length))];
  if (!isAttached(person, thing, person.at(from)) || !place.startsWith(folderOf(from))) return undefined;
  return [place, folderOf(to) + place.slice(folderOf(from).length)];
}

/** The places to which the deletion of a folder may take one of its pictures: beside each note elsewhere that shows it. */
export function placesAfterDeletion(person: Person, folder: string, item: Item | undefined): string[] | undefined {
  if (item === undefined || !folder.endsWith('/') || !item.place.startsWith(folder)) return undefined;
  const notes = person.view.filter((note) => !note.place.startsWith(folder) && isAttached(person, item.thing, [note]));
  const name = item.place.slice(folderOf(item.place).length);
  const places = notes.flatMap(({ place }) => [name, name.replace('.', ' 2.')].map((one) => folderOf(place) + one));
  return places.length === 0 ? undefined : places;
}

/** The deletion of a folder keeps a picture that a note elsewhere shows, unless work done apart has broken the link. */
export function afterDeletion(person: Person, folder: string, item: Item): Allowed {
  const { model, now, world } = person;
  if (placesAfterDeletion(person, folder, item) === undefined) return [undefined];
  const moves = [...model.folderMoves, ...model.events(item.thing, 'move')];
  const isLinked = (note: Item): boolean =>
    !note.place.startsWith(folder) &&
    isAttached(person, item.thing, [note]) &&
    model.isSequential(note.thing, now) &&
    model.events(note.thing).every((one) => !moves.some((move) => areConcurrent(one, move)));
  const isCertain = world.isWhole && model.torn.size === 0 && model.isSequential(item.thing, now);
  return isCertain && person.view.some(isLinked) ? [item.content] : [item.content, undefined];
}

/** An undo takes back each thing that is still where the job put it, if its former place is free. */
export function placesAfterUndo(
  person: Person,
  step: number,
  thing: string,
  item: Item | undefined,
): string[] | undefined {
  const done = person.model.events(thing, 'move', 'carry').find((event) => event.step === step);
  if (done?.from === undefined) return undefined;
  if (item === undefined) return [done.from];
  if (item.place !== done.place || person.view.some(({ place }) => place === done.from)) return undefined;
  const hasStayed = since(person, thing, done).every(({ kind }) => !['move', 'carry', 'revive'].includes(kind));
  return hasStayed && !person.model.isTorn(thing, person.now) ? [done.from] : [done.from, item.place];
}

/** An undelete returns the version that the Trash shows, with the edits of the other versions that were deleted. */
export function afterUndelete({ model, now, world }: Person, { thing, content }: Item): Allowed {
  const known = model.knownAt(now);
  if (known.isSequential(thing)) return [content];
  const deleted = latest(known.events(thing, 'delete', 'depart')).map(({ before }) => before);
  const edits = known.events(thing, 'write', 'revive');
  const isResolved = (a: Event, b: Event): boolean =>
    known.events(thing, 'write').some((one) => saw(one, a) && saw(one, b) && one.fields === undefined);
  const mayClash = edits.some((a) => edits.some((b) => areConcurrent(a, b) && overlaps(a, b) && !isResolved(a, b)));
  const tokens = [...new Set([content, ...deleted].flatMap((one) => one?.tokens ?? []))].sort();
  const merged = { ...content, tokens: tokens.filter((token) => known.allowsToken(thing, token)) };
  const name = 'effect: undeletes of versions that clash, or may lack their base';
  return world.exemptions.note(name, `${now.step}`, mayClash || !known.isRetained(thing))
    ? [{ of: [content, ...deleted] }]
    : [merged];
}

/** An undo reverts each thing that still holds what the job left. */
export function afterUndo(person: Person, step: number, thing: string, item: Item | undefined): Allowed | undefined {
  const done = person.model.events(thing).findLast((event) => event.step === step && event.kind !== 'purge');
  if (done === undefined) return undefined;
  if (isMove(done)) return item === undefined ? afterUndoneMove(person, thing, done) : undefined;
  const later = since(person, thing, done).filter((event) => !isMove(event));
  if (!isDeepStrictEqual(item?.content, done.after))
    return item === undefined || item.isConflict ? [done.before, item?.content] : undefined;
  const mayStay = item?.isConflict === true || (done.before === undefined && isAttached(person, thing, person.view));
  if (later.length === 0 && !mayStay && !person.model.isTorn(thing, person.now)) return [done.before];
  if (item !== undefined) return [done.before, item.content];
  // The Trash may hold a merge of late edits.
  if (later.some((event) => event.after !== undefined && !saw(event, done)))
    return [undefined, { of: [done.before, ...later.flatMap(({ before, after }) => [before, after])] }];
  return [undefined, done.before, ...later.map(({ before }) => before)];
}

/** @param left The keys that the job reports as not restored. The model must know a reason for each. */
export function afterRestoreToTime(
  person: Person,
  { bucket, step, left }: { readonly bucket: string; readonly step: number; readonly left: readonly string[] },
  thing: string,
  item: Item | undefined,
): Allowed | undefined {
  const { model, now, world, crash } = person;
  if (item === undefined ? hasLeft(person, thing) : nameOf(item.place).bucket !== bucket) return undefined;
  const known = model.knownAt(now);
  const events = known.events(thing);
  const state = events.findLast((event) => event.step <= step);
  // While people worked apart, the thing had no single state.
  if (model.isTorn(thing, now) || events.some((event) => state !== undefined && areConcurrent(state, event)))
    return [
      item?.content,
      undefined,
      { of: model.events(thing).map((one) => (one.step <= step ? one.after : undefined)) },
    ];
  if (events.length === 0 || known.isEmptied(thing)) return undefined;
  const then = state?.after;
  if (!known.isRetained(thing)) return [then, item?.content, undefined];
  const last = nameOf(item?.place ?? events.at(-1)!.place);
  const mayBeLeft =
    step < model.expiredAt ||
    // A history keeps no deletion that has been replaced.
    (state !== undefined && then === undefined) ||
    !world.isWhole ||
    !known.isSequential(thing) ||
    crash !== undefined ||
    known.isThinned(thing) ||
    known.contenders(thing).length > 0;
  const isDue =
    last.bucket === bucket &&
    (item !== undefined || known.places(thing).size === 1) &&
    !(mayBeLeft && left.includes(last.key));
  return isDue ? [then] : [then, item?.content];
}

function isMove({ kind }: Event): boolean {
  return kind === 'move' || kind === 'carry';
}

/** The changes that the device has received since it made `done`. */
function since({ model, now }: Person, thing: string, done: Event): Event[] {
  return model.events(thing).filter((event) => event.step !== done.step && saw(now, event) && !saw(done, event));
}
