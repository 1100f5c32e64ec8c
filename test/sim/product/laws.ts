/** The laws that hold whenever all devices are connected and have stopped writing. */
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { Api } from '../../../main/contract/index.ts';
import { currentChoice } from '../../../main/shared/columns/choices.ts';
import { bodyColumn } from '../../../main/shared/columns/roles.ts';
import { BODY_FIELD } from '../../../main/shared/merge/body-field.ts';
import { readHistory } from '../../../main/shared/reads.ts';
import type { Device } from '../../members/virtual-team.ts';
import { demand } from '../checkers/violation.ts';
import { wrongAccess } from './access.ts';
import { wrongCells } from './cell-values.ts';
import { unerasedComments, wrongInboxes, wrongThreads } from './comments.ts';
import { contentOf, draftIn, kindOf, linksIn, overlaps, thingIn } from './content.ts';
import { disputedExpiries } from './expiry.ts';
import { resolveLink, wrongHits, wrongLinkingNotes } from './index-answers.ts';
import {
  areConcurrent,
  type Event,
  folderOf,
  formCycle,
  groupBy,
  latest,
  type Model,
  type Moment,
  saw,
} from './model.ts';
import { wrongPictures } from './note-pictures.ts';
import { damagedFiles } from './large-files.ts';
import { wrongPeople } from './people.ts';
import { wrongOrder } from './row-order.ts';
import {
  apiOf,
  describe,
  filesIn,
  type Item,
  itemOf,
  nameOf,
  placeOf,
  sharesPlace,
  textsOf,
  threadsOf,
  trashOf,
  type View,
  viewOf,
} from './view.ts';
import type { World } from './world.ts';
import { restoreSearch } from './search-switch.ts';

interface State {
  readonly world: World;
  readonly model: Model;
  readonly api: Api;
  readonly view: View;
  readonly trash: View;
}

/** Members look for conflicts that they have missed at this interval. */
const SCAN_MS = 10 * 60_000;

/** With more members than copies, these laws are checked at every device. */
const PER_DEVICE_LAWS = ['trash', 'labels', 'links', 'columns', 'search', 'backlinks'];

/** Each law yields its violations. */
export const LAWS: Readonly<Record<string, (state: State) => Iterable<string> | AsyncIterable<string>>> = {
  async *agreement({ world, view }) {
    for (const device of world.devices.slice(1))
      yield* differences(device.name, (await viewOf(apiOf(device))).map(describe), view.map(describe));
  },

  order: wrongOrder,

  *kept({ model, view }) {
    for (const thing of model.things.keys()) {
      if (model.fate(thing) !== 'live') continue;
      const items = view.filter((item) => item.thing === thing);
      if (items.length === 0) yield `${thing} is lost`;
      for (const token of model.requiredTokens(thing))
        if (!items.some(({ content }) => content.tokens.includes(token))) yield `${thing} has lost ${token}`;
    }
  },

  *whole({ world, model, view }) {
    for (const { thing, content } of view)
      for (const token of model.typedTokens(thing)) {
        const isMissing = !content.tokens.includes(token);
        const isErased = isMissing && model.isErased(thing, token);
        world.exemptions.note('whole: tokens lost with an expired or emptied Trash', `${thing} ${token}`, isErased);
        if (isMissing && !isErased) yield `${thing} lives without ${token}`;
      }
  },

  *private({ model, view, trash }) {
    for (const item of [...view, ...trash])
      if (item.content.tokens.some((token) => model.secrets.has(token)))
        yield `the team unexpectedly has ${describe(item)}`;
  },

  *once({ view }) {
    for (const [thing, items] of groupBy(view, (item) => item.thing))
      if (items.length > 1) yield `${thing} is at ${items.map(({ place }) => place).join(' and ')}`;
  },

  *gone({ model, view }) {
    for (const { thing, place, content, texts } of view) {
      if (model.fate(thing) === 'gone') yield `${thing} was resurrected at ${place}`;
      const draft = draftIn(texts.join());
      if (draft !== undefined) yield `${thing} has the draft ${draft}, which its author replaced`;
      for (const token of content.tokens.filter((one) => texts.every((text) => contentOf([text]).tokens.includes(one))))
        if (!model.allowsToken(thing, token)) yield `${thing} has ${token}, which is replaced or foreign`;
    }
  },

  *distinct({ model, view }) {
    for (const [place, items] of groupBy(view, (item) => item.place))
      if (!items.every(({ thing }) => model.withTwins(thing).includes(items[0]!.thing)))
        yield `${items.map(({ thing }) => thing).join(' and ')} share ${place}`;
  },

  *place({ model, view }) {
    for (const { thing, place, hasOtherTitle } of view) {
      if (!model.allowsPlace(thing, place))
        yield `${thing} is at ${place}, not ${[...model.places(thing)].join(' or ')}`;
      const moves = model.events(thing, 'move');
      if (hasOtherTitle && !moves.some((a) => moves.some((b) => areConcurrent(a, b))))
        yield `${thing} has a title conflict without concurrent renames`;
    }
  },

  async *merged({ world, model, api, view }) {
    for (const item of view) {
      const { thing, isConflict } = item;
      world.exemptions.note('merged: things in conflict', thing, isConflict);
      if (
        world.exemptions.note(
          'merged, expiry: things that still share a key with a twin',
          thing,
          sharesPlace(view, item),
        ) ||
        !isConflict
      )
        continue;
      if (await hasEqualResolutions(api, item)) yield `${thing} has a conflict of equal resolutions`;
      const edits = model.events(thing, 'write', 'count', 'rewrite', 'revive');
      const wholes = model.events(thing, 'delete', 'depart', 'revive');
      // A merge needs the version that both edits have seen.
      const clash = (a: Event, b: Event): boolean => wholes.includes(b) || overlaps(a, b) || !model.isRetained(thing);
      if (!edits.some((a) => [...edits, ...wholes].some((b) => areConcurrent(a, b) && clash(a, b))))
        yield `${thing} has a conflict, although no edits clash`;
    }
  },

  *folders({ model, view }) {
    for (const things of model.neighbours()) {
      const items = view.filter(({ thing }) => things.includes(thing));
      if (new Set(items.map(({ place }) => folderOf(place))).size > 1)
        yield `a folder is split: ${items.map(describe).join(', ')}`;
    }
    const [a, b] = model.folderMoves.slice(-2);
    if (a === undefined || b === undefined || !formCycle(a, b)) return;
    const hasWon = ({ step }: Moment): boolean =>
      view.some(({ thing, place }) => {
        const last = model.events(thing).at(-1)!;
        const isCarried = last.step === step && model.isSequential(thing);
        return isCarried && last.from !== undefined && folderOf(place) !== folderOf(last.from);
      });
    if (hasWon(a) && hasWon(b)) yield `${a.from} and ${b.from} have both moved into each other`;
  },

  *counts({ model, view }) {
    for (const { thing, texts } of view) {
      const counts = texts.map((text) => contentOf([text]).count);
      const isRight =
        counts.some((count) => model.counts(thing, false).includes(count)) &&
        counts.every((count) => model.counts(thing, true).includes(count));
      if (!isRight) yield `${thing} counts ${counts.join(' and ')}, not ${model.counts(thing, false).join(' or ')}`;
    }
  },

  *trash({ world, model, view, trash }) {
    for (const thing of model.things.keys()) {
      const items = trash.filter((item) => item.thing === thing);
      if (items.length > (itemOf(view, thing) ? 0 : 1))
        yield `${thing} is also in the Trash, at ${items.at(-1)!.place}`;
      if (model.fate(thing) !== 'gone' || !model.isRetained(thing)) continue;
      const { before } = model.events(thing, 'delete', 'depart').at(-1)!;
      const isListedAsTwin =
        items.length === 0 &&
        model
          .withJoined(thing)
          .some((twin) => itemOf([...view, ...trash], twin) !== undefined || !model.isRetained(twin));
      if (world.exemptions.note('trash: deleted things that a joined twin stands for', thing, isListedAsTwin)) continue;
      if (items[0] === undefined) yield `${thing} is not in the Trash`;
      else if (model.isSequential(thing) && !isDeepStrictEqual(items[0].content, before))
        yield `the Trash has ${describe(items[0])}, which is not the deleted version`;
    }
  },

  async *emptied({ world, model, view, trash }) {
    const things = [...model.things.keys()].filter(
      (thing) =>
        model.isEmptied(thing) &&
        !world.exemptions.note(
          'emptied: things whose joined twin remains',
          thing,
          !model.withJoined(thing).every((twin) => model.isEmptied(twin)),
        ),
    );
    const places = new Set([
      ...[...view, ...trash, ...things.flatMap((thing) => model.events(thing))].map(({ place }) => place),
      ...things.flatMap((thing) => [...model.places(thing)]),
    ]);
    for (const device of things.length > 0 ? world.devices : [])
      for (const place of places) {
        const found = textsOf((await readHistory(apiOf(device), nameOf(place))).versions).map(thingIn);
        for (const thing of things)
          if (found.includes(thing)) yield `${device.name} has ${thing} in the history of ${place}`;
      }
  },

  cells: wrongCells,
  labels: wrongLabels,
  files: damagedFiles,
  expiry: disputedExpiries,
  comments: wrongThreads,
  erased: unerasedComments,
  inbox: wrongInboxes,
  pictures: wrongPictures,
  people: wrongPeople,

  async *encryption({ world }) {
    for (const device of world.devices)
      for (const { name, encryption } of await apiOf(device).members({}))
        if (
          world.devices.some((one) => one.name === name) &&
          encryption?.state !== (world.encrypted.has(name) ? 'on' : 'off')
        )
          yield `${device.name} shows the disk of ${name} as ${encryption?.state}`;
  },
  access: wrongAccess,

  async *links({ api, view }) {
    for (const note of view.filter(({ isConflict }) => !isConflict))
      for (const { thing, target } of linksIn(note.texts[0]!)) {
        const place = itemOf(view, thing)?.place;
        if (place === undefined) continue;
        const found = await resolveLink(api, note.place, target);
        if (found !== place) yield `[[${target}]] in ${note.place} leads to ${found}, not ${place}`;
      }
  },

  async *columns({ api, view }) {
    const due = (await api.due({ for: 'all' })).items.map(placeOf);
    for (const { place, texts } of view.filter((item) => kindOf(item.place) === 'row')) {
      const { columns } = await api.schema({ bucket: nameOf(place).bucket });
      for (const field of texts.join().match(/stock|price\d+/g) ?? []) {
        const kind = field === 'stock' ? 'count' : 'money';
        if (!columns.some((one) => one.field === field && one.kind === kind))
          yield `${place} lacks its column ${field}`;
      }
      if (!due.includes(place)) yield `${place} lacks its reminder`;
    }
  },

  async *choices({ model, api, view }) {
    // Tables that exchange rows may gain each other's names for one choice.
    const bucketsOf = (thing: string) => new Set(model.events(thing).map(({ place }) => nameOf(place).bucket));
    const isMixed = [...model.things.keys()].some((thing) => bucketsOf(thing).size > 1);
    for (const { place, texts } of view)
      for (const [, field, name = ''] of texts.join().matchAll(/"(state\d+)":\s*"(\w+)"/g)) {
        const { columns } = await api.schema({ bucket: nameOf(place).bucket });
        const column = columns.find((one) => one.field === field);
        const offered = column?.choices?.filter((one) => one[0] === name[0]) ?? [];
        if (!offered.includes(currentChoice(column ?? {}, name)) || (offered.length > 1 && !isMixed))
          yield `${place} has the choice ${name}, and ${field} offers [${offered.join()}]`;
      }
  },

  async *bodies({ api, view }) {
    for (const { place, texts } of view.filter((item) => item.texts.join().includes(BODY_FIELD))) {
      const { columns } = await api.schema({ bucket: nameOf(place).bucket });
      if (bodyColumn(columns)?.field !== BODY_FIELD) yield `${place} lacks the column of its body`;
      if (texts.some((text) => /(- w\d+\b).*\1\b/.test(text))) yield `${place} has a line of its body twice`;
    }
  },

  search: (state) => (state.world.isPartitioned ? wrongHits(state) : []),

  async *backlinks({ world, model, api, view }) {
    if (world.isPartitioned) yield* wrongLinkingNotes({ model, api, view });
    for (const { thing, place } of view) {
      const ids = [...world.labels].flatMap(([id, owner]) =>
        model.withJoined(owner).some((twin) => itemOf(view, twin)?.place === place) ? [id] : [],
      );
      if (ids.length === 0) continue;
      const rows = view.filter((row) => row.place !== place && ids.some((id) => row.texts.join().includes(id)));
      const found = (await api.links(nameOf(place))).backlinks.map(placeOf).filter((one) => kindOf(one) === 'row');
      yield* differences(`the list of rows that link to ${thing}`, found, [...new Set(rows.map((row) => row.place))]);
    }
  },

  async *history({ world, model, api, view }) {
    for (const { thing, place, texts } of view) {
      const versions = [...texts, ...textsOf((await readHistory(api, nameOf(place))).versions)];
      const kept = versions.filter((text) => thingIn(text) === thing).map((text) => contentOf([text]).tokens.join());
      for (const event of model.events(thing, 'create', 'write')) {
        const { step, after } = event;
        const isKept = kept.some((tokens) => tokens === after!.tokens.join() || tokens.split(',').includes(`w${step}`));
        const note = (reason: string, applies: boolean): boolean =>
          world.exemptions.note(`history: versions missing after ${reason}`, `${thing} ${step}`, !isKept && applies);
        const hasLapsed = note('expiry or emptying', model.hasLapsed(thing, event));
        const isThinned = note('many newer ones', !hasLapsed && model.isThinned(thing, event));
        if (!isKept && !hasLapsed && !isThinned) yield `${thing} at ${place} lacks the version of step ${step}`;
      }
    }
  },

  async *registers({ world }) {
    for (const [name, { read, writes }] of world.registers) {
      const values = new Set(await Promise.all(world.devices.map(read)));
      if (values.size > 1 || !latest(writes).some(({ value }) => values.has(value)))
        yield `${name} is ${[...values].join(' and ')}`;
    }
  },

  async *mirrors({ world, model, view }) {
    for (const [device, started] of world.mirrors) {
      const [mirror] = (await apiOf(device).mirrors({})).mirrors;
      // A mirror cannot follow its folder into a subfolder. It keeps its files, and reports that.
      const intoSubfolder = (bucket: string | undefined) =>
        model.folderMoves.find(({ from, to }) => from === `${bucket}/` && nameOf(to).key !== '');
      const stranding = intoSubfolder(mirror?.bucket);
      if (stranding !== undefined && mirror?.state === 'failed') continue;
      // It halts in the same way if it has followed a losing rival of that move before the winner arrived.
      if (intoSubfolder(started.bucket) !== undefined && mirror?.error?.code === 'CHANGED_MEANWHILE') continue;
      const items = view.filter(({ place }) => nameOf(place).bucket === mirror?.bucket);
      const deletions = model.folderDeletions.filter(({ folder }) => folder === `${mirror?.bucket}/`);
      const isPaused = mirror?.question?.reason === 'folder-deleted';
      // A mirror that has not followed its folder pauses at the old place if the folder is deleted at a new one.
      const isDeletedElsewhere =
        model.folderMoves.some(({ from }) => from === `${mirror?.bucket}/`) &&
        model.folderMoves.some(({ to }) => model.folderDeletions.some(({ folder }) => to.startsWith(folder)));
      if (isPaused ? (deletions.length === 0 && !isDeletedElsewhere) || items.length > 0 : mirror?.state !== 'synced')
        yield `the mirror of ${device.name} is ${mirror?.state}: ${mirror?.error?.message}`;
      const events = [...model.things.values(), model.folderMoves].flat();
      const isLast = (one: Moment) => [started, ...events].every((event) => event.step === one.step || saw(one, event));
      if (!isPaused && items.length === 0 && model.folderMoves.length === 0 && deletions.some(isLast))
        yield `the mirror of ${device.name} runs on in a deleted folder`;
      // A stranded mirror misses the deletions that are collected meanwhile. It keeps their files, and reports each.
      const hasMissed = stranding !== undefined && stranding.step < model.expiredAt;
      demandFiles('mirrors', started.dir, items, hasMissed ? mirror?.problems.map(({ name }) => name) : []);
      const [move, ...others] = model.folderMoves.filter((one) => !saw(started, one));
      const isRenamed = move?.from === `${started.bucket}/` && move.isRename && !model.undone.has(move.step);
      if (
        isRenamed &&
        others.length === 0 &&
        !areConcurrent(move, started) &&
        !model.hasRival(move) &&
        move.to !== `${mirror?.bucket}/`
      )
        yield `the mirror of ${device.name} has stayed at ${mirror?.bucket}`;
    }
  },

  *errors({ world }) {
    for (const { name, errors } of world.team.devices) for (const error of errors) yield `${name} logged: ${error}`;
  },
};

/** Ends all faults, and checks the laws. */
export async function checkAtRest(world: World): Promise<void> {
  await world.reunite();
  world.team.clock.jump(SCAN_MS);
  await world.settle();
  await restoreSearch(world);
  const view = await viewOf(apiOf(world.devices[0]!));
  for (const [at, device] of (world.isPartitioned ? world.devices : world.devices.slice(0, 1)).entries()) {
    const api = apiOf(device);
    const state = { world, model: world.model, api, view, trash: await trashOf(api) };
    const names = at === 0 ? Object.keys(LAWS) : PER_DEVICE_LAWS;
    for (const name of names)
      for await (const message of LAWS[name]!(state))
        demand(false, name, () => (at === 0 ? message : `on ${device.name}, ${message}`));
  }
}

/** A new team that restores an earlier backup and then a current one has the same things, labels and comments. */
export async function checkBackup(world: World): Promise<void> {
  const { model, devices } = world;
  const view = await viewOf(apiOf(devices[0]!));
  const earlier = [...world.backups.values()].find(({ step }) => step > model.expiredAt);
  const api = apiOf(await world.otherTeam('restored'));
  for (const file of [...(earlier ? [earlier.file] : []), await backUp(world, devices[0]!, 0)]) {
    const { failed } = await api.restoreBackup({ file });
    demand(failed.length === 0, 'backup', () => `a line fails: ${failed[0]?.error.message}`);
    await world.team.pass(5_000);
  }
  demandSame('backup', 'the new team', (await viewOf(api)).map(describe), view.map(describe));
  const threads = async (of: Api) =>
    (await threadsOf(of, view)).map(
      ({ place, texts, first, isResolved }) => `${place} ${texts} ${first} ${isResolved}`,
    );
  demandSame('backup', 'the new team', await threads(api), await threads(apiOf(devices[0]!)));
  for await (const message of wrongLabels({ world, api, view })) demand(false, 'backup', () => message);
}

/** Returns the backup's file. */
export async function backUp(world: World, device: Device, step: number): Promise<string> {
  const api = apiOf(device);
  await api.setBackups({ dir: join(world.team.dir, `backup-${step}`), passphrase: null });
  const { last, error } = await api.runBackup({});
  await api.stopBackups({});
  demand(last !== null && (last.complete || !world.isWhole), 'backup', () => error?.message ?? 'it is incomplete');
  return last.file;
}

/** Demands one file for each version of each thing. Equal versions may share a file. */
export function demandFiles(law: string, dir: string, view: View, leftovers: readonly string[] = []): void {
  const files = filesIn(dir).filter(({ path }) => !leftovers.some((one) => join(one) === path));
  const spell = (text: string): string => [thingIn(text), ...Object.values(contentOf([text])).flat()].join(' ');
  // A device shows a thing at two places while a move is interrupted.
  const versionsOf = (thing: string) => view.flatMap((item) => (item.thing === thing ? item.texts : []));
  for (const [thing, { length }] of groupBy(files, (file) => file.thing))
    demand(length <= versionsOf(thing).length, law, () => `the disk has ${length} files of ${thing}`);
  demandSame(
    law,
    'the disk',
    [...new Set(files.map(({ text }) => spell(text)))],
    [...new Set(view.flatMap(({ texts }) => texts.map(spell)))],
  );
}

export function demandSame(law: string, subject: string, actual: readonly string[], expected: readonly string[]): void {
  for (const message of differences(subject, actual, expected)) demand(false, law, () => message);
}

function* differences(subject: string, actual: readonly string[], expected: readonly string[]): Iterable<string> {
  const missing = [...expected];
  const extra = actual.filter((one) => !missing.includes(one) || missing.splice(missing.indexOf(one), 1).length === 0);
  if (missing.length + extra.length > 0)
    yield `${subject} has [${extra.join(', ')}] instead of [${missing.join(', ')}]`;
}

async function* wrongLabels({ world, api, view }: Pick<State, 'world' | 'api' | 'view'>): AsyncIterable<string> {
  for (const [id, thing] of world.labels) {
    const record = await api.findRecord({ id });
    const found = record.state === 'found' ? placeOf(record) : record.state;
    world.exemptions.note('labels: labels that may open a joined twin', id, world.model.isJoined(thing));
    const expected = world.model.withJoined(thing).map((twin) => itemOf(view, twin)?.place ?? 'deleted');
    if (!expected.includes(found)) yield `the label of ${thing} says ${found}, not ${expected.join(' or ')}`;
  }
}

async function hasEqualResolutions(api: Api, { place, texts }: Item): Promise<boolean> {
  if (kindOf(place) === 'row' || texts.length < 2 || new Set(texts).size > 1) return false;
  const { siblings, hasResolutions = false } = await api.get(nameOf(place));
  return hasResolutions && siblings.every(({ deleted, origin }) => !deleted && origin !== 'apart');
}
