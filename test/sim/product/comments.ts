/** Operations and laws of comments. Step 17 writes the text `c17`. */
import type { CommentName } from '../../../main/contract/index.ts';
import { COMMENTS_BUCKET } from '../../../p2p/index.ts';
import { demand } from '../violation.ts';
import type { Choices } from './choices.ts';
import { latest, type Model, saw } from './model.ts';
import type { Operation } from './operation.ts';
import { type Person, skip } from './person.ts';
import { apiOf, nameOf, threadsOf, type View } from './view.ts';
import type { Comment, World } from './world.ts';

const anyComment = (choose: Choices): string[] => [choose.among(choose.person.world.comments.keys())];

export const COMMENT_OPERATIONS: Readonly<Record<string, Operation>> = {
  comment: { weight: 5, isBasic: true, draw: (choose) => [choose.thing()], run: add },
  'edit-comment': {
    weight: 3,
    draw: anyComment,
    async run(person, step) {
      const { name, writes } = await open(person, step);
      const text = `c${person.now.step}`;
      await person.api.editComment({ ...name, text });
      writes.push({ ...person.now, text });
    },
  },
  'delete-comment': {
    weight: 1,
    draw: anyComment,
    async run(person, step) {
      const { name, writes } = await open(person, step);
      await person.api.deleteComment(name);
      writes.push(person.now);
    },
  },
};

/** Every device shows each thing with the latest texts of its own comments. */
export async function* wrongThreads({ world, view }: { world: World; view: View }): AsyncIterable<string> {
  const { model } = world;
  for (const device of world.comments.size > 0 ? world.devices : []) {
    const shown = await threadsOf(apiOf(device), view);
    for (const [step, { id, thing, writes }] of world.comments) {
      if (model.hasTwin(thing)) continue;
      const place = view.find((item) => item.thing === thing)?.place;
      const texts = latest(writes).flatMap(({ text }) => text ?? []);
      const expected = place === undefined || texts.length === 0 ? '' : `${place} ${texts.sort().join()}`;
      const copies = shown.filter((one) => one.id === id);
      // A thing that returns after its comments were erased has those of a backup or of the other team, or none.
      const isRight =
        model.events(thing, 'purge', 'depart').length > 0
          ? copies.every((one) => one.place === place)
          : copies.map((one) => `${one.place} ${one.texts}`).join() === expected;
      if (!isRight) yield `${device.name} shows c${step} of ${thing} as ${JSON.stringify(copies)}, not [${expected}]`;
    }
  }
}

/** No device stores a comment of a thing that was emptied from the Trash, or that took it to another team. */
export async function* unerasedComments({ world }: { world: World }): AsyncIterable<string> {
  const erased = [...world.comments].filter(([, comment]) => isErased(world.model, comment));
  for (const { name, member } of erased.length > 0 ? world.devices : []) {
    const list = { kind: 'list', bucket: COMMENTS_BUCKET, prefix: '', limit: 1_000, isHere: true } as const;
    const page = await member.backend.activeSession.engine.execute(list);
    demand(page.kind === 'listed', 'erased', () => `${name} cannot list comments`);
    for (const [step, { id, thing }] of erased)
      for (const { key } of page.entries) if (key.endsWith(id)) yield `${name} keeps c${step} of ${thing} at ${key}`;
  }
}

function isErased(model: Model, { thing, writes }: Comment): boolean {
  if (model.fate(thing) !== 'gone' || !model.isSequential(thing) || model.hasTwin(thing)) return false;
  const end = model.events(thing, 'delete', 'depart').at(-1)!;
  if (end.kind === 'depart') return writes.every((write) => saw(end, write));
  // A thing whose title was reused, or whose deletion has expired, is not in the Trash.
  const isListed = !model.sharesTitle(thing) && end.step > model.expiredAt;
  return isListed && model.events(thing, 'purge').some((purge) => saw(purge, end));
}

/** Sends the request twice, as a client does that has lost the response. */
async function add(person: Person, thing: string): Promise<void> {
  const { api, world, now } = person;
  const { place } = person.open(thing);
  const text = `c${now.step}`;
  const draft = { ...nameOf(place), text, writeId: text };
  const { id } = await api.addComment(draft);
  await api.addComment(draft);
  const { length } = (await api.comments(nameOf(place))).comments.filter((one) => one.text === text);
  demand(length === 1, 'effect', () => `${thing} has ${text} ${length} times`);
  world.comments.set(now.step, { id, thing, writes: [{ ...now, text }] });
}

async function open(person: Person, step: string): Promise<Comment & { name: CommentName }> {
  const comment = person.world.comments.get(Number(step)) ?? skip();
  const { comments } = await person.api.comments(nameOf(person.open(comment.thing).place));
  const { record, id } = comments.find((one) => one.id === comment.id) ?? skip();
  return { ...comment, name: { record, id } };
}
