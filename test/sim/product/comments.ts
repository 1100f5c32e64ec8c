/** Operations and laws of comments. Step 17 writes the text `c17`. */
import type { CommentName, ThreadComment } from '../../../main/contract/index.ts';
import { COMMENTS_BUCKET } from '../../../main/base/formats/internal-buckets.ts';
import { hasCode, readKey } from '../../../main/shared/reads.ts';
import { demand } from '../checkers/violation.ts';
import type { Choices } from './choices.ts';
import { latest, type Model, saw } from './model.ts';
import type { Operation } from './operation.ts';
import { anyUser, pickName, userOf } from './people.ts';
import { type Person, skip } from './person.ts';
import { apiOf, type Item, nameOf, placeOf, threadsOf, type View } from './view.ts';
import type { Comment, World } from './world.ts';

const anyComment = (choose: Choices): string[] => [choose.among(choose.person.world.comments.keys())];

export const COMMENT_OPERATIONS: Readonly<Record<string, Operation>> = {
  comment: { weight: 3, draw: (choose) => [choose.thing()], run: (person, thing) => add(person, thing) },
  mention: {
    weight: 4,
    isBasic: true,
    draw: (choose) => [choose.thing(), anyUser(choose)],
    run: (person, thing, user) => add(person, thing, user),
  },
  reply: {
    weight: 3,
    draw: anyComment,
    async run(person, step) {
      const comment = await open(person, step);
      await add(person, comment.thing, undefined, comment);
    },
  },
  'resolve-thread': {
    weight: 3,
    draw: anyComment,
    async run(person, step) {
      const { name, thread, listed } = await open(person, step);
      const shown = listed.filter(({ id, replyTo = id }) => replyTo === thread.id);
      const { resolved } = await person.api.resolveComment(name);
      demand(resolved !== undefined, 'effect', () => `the thread of c${step} stays open`);
      if (shown.some((comment) => comment.resolved === undefined))
        thread.states.push({ ...person.now, shown: shown.map(({ id }) => id) });
    },
  },
  'reopen-thread': {
    weight: 1,
    draw: anyComment,
    async run(person, step) {
      const { name, thread } = await open(person, step);
      await person.api.reopenComment(name);
      thread.states.push(person.now);
    },
  },
  read: {
    weight: 4,
    isBasic: true,
    draw: anyComment,
    async run({ api, world, device }, step) {
      const { id, readBy } = world.comments.get(Number(step)) ?? skip();
      if (!(await api.inbox({ unread: true })).items.some((item) => item.id === id)) skip();
      await api.markRead({ ids: [id] });
      readBy.add(userOf(device));
    },
  },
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

/** Every device shows each thing with the latest texts of its own comments, each in its thread. */
export async function* wrongThreads({ world, view }: { world: World; view: View }): AsyncIterable<string> {
  const { model } = world;
  for (const device of world.comments.size > 0 ? world.devices : []) {
    const shown = await threadsOf(apiOf(device), view);
    for (const [step, { id, thing, writes, thread }] of world.comments) {
      const twins = model.withJoined(thing);
      world.exemptions.note('comments, erased: comments that may pass to a joined twin', id, model.isJoined(thing));
      const places = twins.map((twin) => view.find((item) => item.thing === twin)?.place);
      const texts = latest(writes).flatMap(({ text }) => text ?? []);
      const expected = places.map((place) =>
        place === undefined || texts.length === 0 ? '' : `${place} ${texts.sort().join()}`,
      );
      const copies = shown.filter((one) => one.id === id);
      // A thing that returns after its comments were erased has those of a backup or of the other team, or none.
      const mayHaveReturned = twins.some((twin) => model.events(twin, 'purge', 'depart').length > 0);
      const isRight = mayHaveReturned
        ? copies.every((one) => places.includes(one.place))
        : expected.includes(copies.map((one) => `${one.place} ${one.texts}`).join());
      if (!isRight)
        yield `${device.name} shows c${step} of ${thing} as ${JSON.stringify(copies)}, not [${expected.join(' or ')}]`;
      if (copies.some(({ first }) => first !== thread.id)) yield `${device.name} shows c${step} in another thread`;
      const inThread = shown.filter(({ first }) => first === thread.id).map((comment) => comment.id);
      const isResolved = isResolvedWith(thread, inThread);
      if (!mayHaveReturned && copies.some((copy) => copy.isResolved !== isResolved))
        yield `${device.name} shows c${step} as ${isResolved ? 'open' : 'resolved'}`;
    }
  }
}

/** A reopening beats a concurrent resolution, and so does a reply that no resolver was shown. */
function isResolvedWith({ id: first, states }: Comment['thread'], comments: readonly string[]): boolean {
  const last = latest(states);
  return (
    last.length > 0 &&
    last.every(({ shown }) => shown !== undefined) &&
    comments.every((id) => id === first || last.some(({ shown }) => shown?.includes(id)))
  );
}

/** An Inbox has the mentions of its user and the replies to them, and knows what they have read on any device. */
export async function* wrongInboxes({ world, view }: { world: World; view: View }): AsyncIterable<string> {
  const byId = new Map([...world.comments.values()].map((one) => [one.id, one]));
  for (const device of world.names.size > 0 ? world.devices : []) {
    const user = userOf(device);
    const shown = await threadsOf(apiOf(device), view);
    const { items, notices = [] } = await apiOf(device).inbox({ notices: true });
    for (const notice of notices) {
      const { bucket, key, version } = notice;
      if (version === undefined) continue;
      const { siblings } = await readKey(apiOf(device), { bucket, key });
      if (siblings.some(({ dot }) => dot === version))
        yield `${device.name} reports the current version of ${placeOf(notice)} as overruled`;
    }
    for (const [step, { id, thing, author, mentioned, readBy, writes }] of world.comments) {
      const at = shown.findIndex((one) => one.id === id);
      const place = shown[at]?.place;
      const earlier = shown.slice(0, at).map((one) => byId.get(one.id));
      const isReply = earlier.some((one) => one?.thing === thing && one.author === user);
      const expected = author !== user && (mentioned === user || isReply) ? (place ?? '') : '';
      const listed = items.filter((item) => item.id === id);
      const found = listed.map(placeOf).join();
      if (found !== expected) yield `${device.name} has c${step} of ${thing} at [${found}], not [${expected}]`;
      // Read marks are erased with their comment, which may return.
      const wasErased =
        writes.some(({ text }) => text === undefined) || world.model.events(thing, 'purge', 'depart').length > 0;
      if (!wasErased && listed.some(({ isRead }) => isRead !== readBy.has(user)))
        yield `${device.name} has c${step} of ${thing} as ${readBy.has(user) ? 'unread' : 'read'}`;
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
      for (const { key } of page.entries) if (key.includes(id)) yield `${name} keeps c${step} of ${thing} at ${key}`;
  }
}

function isErased(model: Model, { thing, writes }: Comment): boolean {
  if (model.fate(thing) !== 'gone') return false;
  const end = model.events(thing, 'delete', 'depart').at(-1)!;
  if (end.kind === 'depart' && model.isSequential(thing) && writes.every((write) => saw(end, write))) return true;
  // A thing whose deletion has expired is not in the Trash.
  return end.step > model.expiredAt && model.withJoined(thing).every((twin) => model.isEmptied(twin));
}

/** The texts of each comment that the person's device has received. The device is asked only if some may be erased. */
export async function commentsOn({ api, world, model, now }: Person, item: Item): Promise<string[]> {
  if (model.events(item.thing, 'purge', 'depart').length > 0 || model.isJoined(item.thing))
    return (await threadsOf(api, [item])).map(({ texts }) => texts);
  return [...world.comments.values()]
    .filter(({ thing }) => thing === item.thing)
    .map(({ writes }) => latest(writes.filter((write) => saw(now, write))).flatMap(({ text }) => text ?? []))
    .flatMap((texts) => (texts.length > 0 ? [texts.sort().join()] : []));
}

/** Sends the request twice, as a client does that has lost the response. */
async function add(person: Person, thing: string, mentioned?: string, question?: Comment): Promise<void> {
  const { api, world, now } = person;
  const { place } = person.open(thing);
  const text = `c${now.step}`;
  const mentions = mentioned === undefined ? [] : [await pickName(person, mentioned)];
  const draft = { ...nameOf(place), text, mentions, writeId: text, ...(question && { replyTo: question.id }) };
  const { id } = await api.addComment(draft).catch(async (error: unknown) => {
    // A comment needs its record's id, which a device that is still joining has to look up at another one.
    if (hasCode(error, 'QUORUM_UNREACHABLE')) await person.skipIfUnfetched();
    throw error;
  });
  await api.addComment(draft);
  const { length } = (await api.comments(nameOf(place))).comments.filter((one) => one.text === text);
  demand(length === 1, 'effect', () => `${thing} has ${text} ${length} times`);
  const author = world.names.size > 0 ? userOf(person.device) : undefined;
  const thread = question?.thread ?? { id, states: [] };
  world.comments.set(now.step, { id, thing, author, mentioned, readBy: new Set(), writes: [{ ...now, text }], thread });
}

async function open(
  person: Person,
  step: string,
): Promise<Comment & { name: CommentName; listed: readonly ThreadComment[] }> {
  const comment = person.world.comments.get(Number(step)) ?? skip();
  const { comments } = await person.api.comments(nameOf(person.open(comment.thing).place));
  const { record, id } = comments.find((one) => one.id === comment.id) ?? skip();
  return { ...comment, name: { record, id }, listed: comments };
}
