/** Everything that people and their devices do. A new feature adds an entry here, and a law if it needs one. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ColumnSpec } from '../../../main/contract/index.ts';
import { withField } from '../../../main/shared/fields/record.ts';
import { bodyFieldOf } from '../../../main/shared/merge/body-field.ts';
import { hasCode, readKey } from '../../../main/shared/reads.ts';
import { demand } from '../checkers/violation.ts';
import { ACCESS_OPERATIONS } from './access.ts';
import { COMMENT_OPERATIONS, commentsOn } from './comments.ts';
import { CONDITIONAL_EDIT } from './conditions.ts';
import { contentOf, DUE, edited, editsIn, firstText, kindOf, takenBack, thingIn } from './content.ts';
import { EXPIRY_OPERATIONS } from './expiry.ts';
import { isPartOffline } from './large-files.ts';
import { backUp, checkAtRest, demandFiles, demandSame } from './laws.ts';
import { recordMirrorSave } from './mirror-saves.ts';
import { folderOf, type Moment, saw } from './model.ts';
import { DELETE_WITH_PICTURES } from './note-pictures.ts';
import type { Operation } from './operation.ts';
import { drawCompanions, startWithOwner } from './partitioned.ts';
import { PEOPLE_OPERATIONS } from './people.ts';
import { type Person, skip } from './person.ts';
import {
  afterDeletion,
  afterRestoreToTime,
  afterUndelete,
  afterUndo,
  hasLeft,
  isAttached,
  placesAfterDeletion,
  placesAfterMove,
  placesAfterUndo,
} from './predictions.ts';
import { SHEET_ROW_OPERATIONS } from './sheet-rows.ts';
import { apiOf, filesIn, type Item, itemOf, nameOf, placeOf, textsOf, threadsOf, trashOf, viewOf } from './view.ts';

/** Covers the time for which a saved file must stay unchanged. */
const SAVE_MS = 4_000;
/** An amount has at most 15 digits. */
export const TAKINGS_MAX = 30;
/** Numbers of saves in one edit. A history keeps the newest 10 versions, and up to 13 older ones. */
const BURSTS = [3, 12, 30];

export const OPERATIONS: Readonly<Record<string, Operation>> = {
  create: {
    weight: 5,
    isBasic: true,
    draw: (choose) => [choose.newPlace()],
    run: (person, place) => person.create(place),
  },
  'reuse-title': { weight: 4, draw: (choose) => [choose.formerPlace()], run: (person, place) => person.create(place) },
  /** `edit t4 12` saves twelve times, as the window does while somebody types. */
  edit: {
    weight: 8,
    isBasic: true,
    draw: (choose) => [choose.thing(), ...(choose.random.chance(0.5) ? [choose.among(BURSTS)] : [])],
    async run(person, thing, saves = '1') {
      const item = person.open(thing);
      await person.save(item, edited(item.texts[0]!, person.now.step), Number(saves) - 1);
      // A thing may follow its folder during a burst. The later saves then follow it as late edits.
      if (saves !== '1' && itemOf(await viewOf(person.api), thing)?.place !== item.place) await person.world.settle();
    },
  },
  /** Types the former text over the newest edit that the thing shows: A, B, A. */
  'take-back': {
    weight: 4,
    isBasic: true,
    draw: (choose) => [choose.thing()],
    run(person, thing) {
      const item = person.open(thing);
      const step = Math.max(...editsIn(item.texts[0]!));
      const { before, after } = person.model.events(thing, 'write').find((one) => one.step === step) ?? skip();
      const replaced = before!.tokens.filter((token) => !after!.tokens.includes(token));
      return person.save(item, takenBack(item.texts[0]!, step, replaced));
    },
  },
  'edit-if-unchanged': CONDITIONAL_EDIT,
  resolve: {
    weight: 4,
    draw: (choose) => [choose.among(choose.person.view.filter((item) => item.isConflict).map(({ thing }) => thing))],
    run(person, thing) {
      const item = person.find(thing);
      return person.at(item.place).length > 1 ? skip() : person.save(item, edited(item.texts[0]!, person.now.step));
    },
  },
  take: {
    weight: 6,
    isBasic: true,
    draw: (choose) => [choose.thing('row')],
    async run(person, thing) {
      const { place, content } = person.open(thing);
      // The n-th taking is 3^n, so no lost, doubled or foreign taking can hide in a sum.
      const takings = [...person.model.things.values()].flat().filter(({ kind }) => kind === 'count').length;
      const amount = takings < TAKINGS_MAX ? -(3 ** takings) : skip();
      await person.api.patch({
        ...nameOf(place),
        fields: [],
        add: [{ field: 'stock', amount: `${amount}` }],
        fallback: true,
      });
      person.record(thing, {
        kind: 'count',
        place,
        before: content,
        after: { ...content, count: content.count + amount },
      });
    },
  },
  link: {
    weight: 4,
    draw: (choose) => [choose.thing('note'), choose.thing()],
    run: (person, note, thing) =>
      edit(person, note, ` to ${thing} ${link(person.open(note).place, person.open(thing).place)}`),
  },
  attach: {
    weight: 2,
    draw: (choose) => [choose.thing('note')],
    async run(person, note) {
      const { place } = person.open(note);
      const picture = `${folderOf(place)}N${person.now.step}.png`;
      await edit(person, note, ` to ${await person.create(picture)} !${link(place, picture)}`);
    },
  },
  label: { weight: 4, draw: (choose) => [choose.thing()], run: labelOf },
  'add-column': {
    weight: 3,
    draw: (choose) => [choose.thing('row')],
    async run(person, thing) {
      const item = person.open(thing);
      const column = `price${person.now.step}`;
      const changes = [{ column, set: { label: column, kind: 'money', currency: 'EUR' } }] as const;
      await person.api.changeSchema({ bucket: nameOf(item.place).bucket, changes });
      await person.save(item, edited(item.texts[0]!, person.now.step).replace(/}$/, `,"${column}":45}`));
    },
  },
  'edit-body': {
    weight: 4,
    draw: (choose) => [choose.thing('row')],
    async run(person, thing) {
      const item = person.open(thing);
      const { bucket } = nameOf(item.place);
      const column = bodyFieldOf((await person.api.schema({ bucket })).columns);
      await person.api.changeSchema({ bucket, changes: [{ column, set: { role: 'body', hidden: true } }] });
      const body = `${JSON.parse(item.texts[0]!)[column] ?? ''}- w${person.now.step}\n`;
      await person.save(item, withField(item.texts[0]!, column, JSON.stringify(body)));
    },
  },
  'link-row': {
    weight: 3,
    draw: (choose) => [choose.thing('row'), choose.thing('row')],
    async run(person, row, thing) {
      const item = person.open(row);
      const id = await labelOf(person, thing);
      const column = `link${person.now.step}`;
      const changes = [{ column, set: { kind: 'link', folder: nameOf(person.open(thing).place).bucket } }] as const;
      await person.api.changeSchema({ bucket: nameOf(item.place).bucket, changes });
      await setField(person, item, column, id);
    },
  },
  /** Every name of a choice begins with the same letter. */
  choose: {
    weight: 3,
    isBasic: true,
    draw: (choose) => [choose.thing('row'), choose.among('ab')],
    async run(person, thing, letter) {
      const item = person.open(thing);
      const { bucket } = nameOf(item.place);
      const { field = `state${person.now.step}`, choices = ['a', 'b'] } = (await choiceColumn(person, bucket)) ?? {};
      await person.api.changeSchema({ bucket, changes: [{ column: field, set: { kind: 'choice', choices } }] });
      await setField(person, item, field, choices.find((name) => name.startsWith(letter)) ?? skip());
    },
  },
  'rename-choice': {
    weight: 5,
    isJob: true,
    draw: (choose) => [choose.bucket(), choose.among('ab'), ...(choose.random.chance(0.2) ? ['undone'] : [])],
    async run(person, bucket, letter, undone) {
      const { api, world, now } = person;
      const { field, choices } = (await choiceColumn(person, bucket)) ?? skip();
      const from = choices?.find((name) => name.startsWith(letter)) ?? skip();
      const to = `${letter}${now.step}`;
      const { id } = await person.finish(await api.renameChoices({ bucket, field, renames: [{ from, to }] }));
      await person.review(() => undefined);
      if (undone !== undefined) await api.awaitJob({ id: (await api.undoJob({ id })).id });
      // A later undo may be refused, because the choice or its table has changed.
      world.jobs.delete(now.step);
      const replaced = `"${field}":"${undone === undefined ? from : to}"`;
      for (const { place, texts, isConflict } of await viewOf(api))
        if (nameOf(place).bucket === bucket && !isConflict)
          demand(!texts[0]!.includes(replaced), 'effect', () => `${place} still has ${replaced}`);
    },
  },
  'rename-column': {
    weight: 1,
    async run(person) {
      const [bucket, label] = ['registers', `w${person.now.step}`];
      await person.api.changeSchema({ bucket, changes: [{ column: 'name', set: { label, kind: 'text' } }] });
      person.wrote('the column', label, async (device) => (await apiOf(device).schema({ bucket })).columns[0]?.label);
    },
  },
  'put-lww': {
    weight: 1,
    async run(person) {
      const [name, value] = [nameOf('lww/state.md'), `w${person.now.step}`];
      await person.put(placeOf(name), value, '');
      person.wrote('the lww key', value, async (device) =>
        textsOf((await readKey(apiOf(device), name)).siblings).join(),
      );
    },
  },
  move: {
    weight: 6,
    isBasic: true,
    isJob: true,
    draw(choose) {
      const thing = choose.thing();
      return [thing, choose.destination(thing)];
    },
    run: (person, thing, to) => (person.at(to).length > 0 ? skip() : move(person, person.find(thing).place, to)),
  },
  'rename-folder': {
    weight: 2,
    draw: (choose) => [choose.bucket()],
    async run(person, bucket) {
      const title = `Title ${person.now.step}`;
      await person.api.setFolderTitle({ bucket, title }).catch(async (error: unknown) => {
        // A rename must outrank the current title, which a device that is still joining has to read at another one.
        if (hasCode(error, 'QUORUM_UNREACHABLE')) await person.skipIfUnfetched();
        throw error;
      });
      person.wrote(
        `the title of ${bucket}`,
        title,
        async (device) => (await apiOf(device).folderTitle({ bucket })).title,
      );
    },
  },
  'rename-team': {
    weight: 1,
    async run(person) {
      if ((await person.api.status({})).teamAccess.own !== 'admin') skip();
      const title = `Team ${person.now.step}`;
      await person.api.setTeamTitle({ title }).catch(async (error: unknown) => {
        if (hasCode(error, 'QUORUM_UNREACHABLE')) await person.skipIfUnfetched();
        throw error;
      });
      person.wrote('the title of the team', title, async (device) => (await apiOf(device).status({})).team?.title);
    },
  },
  /** The title may be that of a folder that was deleted, renamed or moved. */
  'new-folder': {
    weight: 1,
    draw: (choose) => [choose.anyBucket()],
    async run(person, title) {
      const { bucket, existing } = await person.api.claimFolder({ title });
      const { columns } = await person.api.schema({ bucket });
      demand(existing.length > 0 || columns.length === 0, 'effect', () => `the new folder ${bucket} has columns`);
      await person.create(`${bucket}/N${person.now.step}.json`);
    },
  },
  /** This and the next operation join two folders if the destination exists. */
  'move-bucket': {
    weight: 4,
    isJob: true,
    draw: (choose) => [`${choose.bucket()}/`, `${choose.anyBucket()}/`],
    run: move,
  },
  'move-folder': { weight: 4, isJob: true, draw: (choose) => [choose.usedFolder(), choose.subfolder()], run: move },
  delete: {
    weight: 5,
    draw: (choose) => [choose.thing()],
    run: (person, thing) => remove(person, person.find(thing).place),
  },
  'delete-with-pictures': DELETE_WITH_PICTURES,
  'delete-folder': { weight: 1, isJob: true, draw: (choose) => [choose.usedFolder()], run: remove },
  /** Deletes a thing, and starts another under its title. */
  replace: {
    weight: 2,
    draw: (choose) => [choose.thing()],
    async run(person, thing) {
      const { place } = person.find(thing);
      await remove(person, place);
      await person.create(place);
    },
  },
  undelete: {
    weight: 5,
    draw: (choose) => [choose.deletedThing()],
    async run(person, thing) {
      if (itemOf(person.view, thing) !== undefined) skip();
      const trash = await trashOf(person.api);
      const item = itemOf(trash, thing) ?? skip();
      await person.api.undelete({
        ...nameOf(item.place),
        ...(item.version !== undefined && { version: item.version }),
      });
      await person.review((other, old) => {
        if (other === thing) return afterUndelete(person, item);
        return old === undefined && isAttached(person, other, [item]) ? [itemOf(trash, other)?.content] : undefined;
      });
    },
  },
  'empty-trash': {
    weight: 1,
    async run(person) {
      await person.api.emptyTrash({});
      for (const thing of person.model.things.keys()) {
        const end = person.model.events(thing, 'delete', 'depart').findLast((event) => saw(person.now, event));
        if (end !== undefined && !itemOf(person.view, thing)) person.record(thing, { kind: 'purge', place: end.place });
      }
      demandSame(
        'trash',
        'the emptied Trash',
        (await trashOf(person.api)).map(({ place }) => place),
        [],
      );
    },
  },
  'go-back': {
    weight: 2,
    isJob: true,
    draw: (choose) => [choose.bucket(), choose.among([...choose.person.world.times.keys()].slice(-12))],
    async run(person, bucket, step) {
      const { api, world } = person;
      const { id } = await api.previewRestore({ bucket, at: world.times.get(Number(step)) ?? skip() });
      await api.awaitJob({ id });
      const job = await person.finish(await api.runRestore({ id }));
      const left = job.kind === 'restore' ? [...job.details.unknown, ...job.details.skipped] : [];
      const request = { bucket, step: Number(step), left };
      await person.review((thing, item) => afterRestoreToTime(person, request, thing, item), { isRollback: true });
    },
  },
  'back-up': {
    weight: 2,
    isBasic: true,
    async run({ world, device, now, view }) {
      world.backups.set(now.step, { ...now, view, file: await backUp(world, device, now.step) });
    },
  },
  restore: {
    weight: 2,
    isJob: true,
    draw: (choose) => [choose.among(choose.person.world.backups.keys())],
    run: (person, step) => restore(person, Number(step), false),
  },
  'bring-back': {
    weight: 3,
    isJob: true,
    draw: (choose) => [choose.among(choose.person.world.backups.keys())],
    run: (person, step) => restore(person, Number(step), true),
  },
  import: {
    weight: 3,
    isJob: true,
    draw: (choose) => [choose.random.chance(0.3) ? `${choose.bucket()}/N${choose.person.now.step}` : choose.newPlace()],
    async run(person, place) {
      await person.create(place, () => importFile(person, person.now.step, place));
      person.world.imports.set(person.now.step, place);
    },
  },
  'import-again': {
    weight: 3,
    isBasic: true,
    draw: (choose) => [choose.among(choose.person.world.imports.keys())],
    async run(person, step) {
      person.find(`t${step}`);
      await importFile(person, Number(step), person.world.imports.get(Number(step)) ?? skip());
      const view = await person.review(() => undefined);
      demandSame(
        'effect',
        'the team after the import',
        view.map(({ place }) => place),
        person.view.map(({ place }) => place),
      );
    },
  },
  export: {
    weight: 1,
    async run(person) {
      const dir = join(person.world.team.dir, `export-${person.now.step}`);
      await person.finish(await person.api.startFolderExport({ dir, reachable: true }));
      const list = join(dir, 'Not exported.txt');
      const omitted = existsSync(list) ? readFileSync(list, 'utf8') : '';
      const expected: Item[] = [];
      // An export may omit a file only if it names the file, and a part is really offline.
      for (const item of person.view)
        if (!omitted.includes(`/${nameOf(item.place).key}: `) || !(await isPartOffline(person, item)))
          expected.push(item);
      demandFiles('export', dir, expected);
    },
  },
  mirror: {
    weight: 3,
    draw: (choose) => [choose.bucket()],
    async run({ world, device, api, now, view }, bucket) {
      if (world.mirrors.has(device)) skip();
      const dir = join(world.team.dir, `mirror-${device.name}`);
      await api.startMirror({ bucket, dir });
      const files = view.filter(({ place, isConflict }) => nameOf(place).bucket === bucket && !isConflict);
      const saves = new Map(files.map(({ thing, texts }) => [thing, { ...now, text: texts[0] }]));
      world.mirrors.set(device, { ...now, dir, bucket, saves });
    },
  },
  'save-in-mirror': {
    weight: 5,
    isBasic: true,
    draw: (choose) => (choose.person.world.mirrors.has(choose.person.device) ? [choose.thing()] : skip()),
    async run(person, thing) {
      const { dir, saves, ...started } = person.world.mirrors.get(person.device) ?? skip();
      const item = person.open(thing);
      await person.world.team.pass(SAVE_MS);
      const { path } = filesIn(dir).find((file) => file.thing === thing) ?? skip();
      const [mirror] = (await person.api.mirrors({})).mirrors;
      // A mirror that could not follow its folder has stopped, and says so. A save would only change the file.
      if (mirror?.state === 'failed' && mirror.bucket !== nameOf(item.place).bucket) skip();
      const text = await saveFile(person, join(dir, path));
      await recordMirrorSave(person, item, text, saves.get(thing) ?? started);
      saves.set(thing, { ...person.now, text });
    },
  },
  'open-file': {
    weight: 2,
    draw: (choose) => [choose.thing()],
    async run(person, thing) {
      const copy = await person.api.edit(nameOf(person.open(thing).place));
      const { world, device, now } = person;
      if (copy.state === 'fetching') return;
      for (const [step, { path }] of world.workingCopies) if (path === copy.path) world.workingCopies.delete(step);
      world.workingCopies.set(now.step, { ...now, device, path: copy.path });
    },
  },
  'save-file': {
    weight: 5,
    isBasic: true,
    draw: (choose) => [choose.own(choose.person.world.workingCopies)],
    async run(person, step) {
      const { model, world, now } = person;
      const copy = world.workingCopies.get(Number(step)) ?? skip();
      const text = existsSync(copy.path) ? readFileSync(copy.path, 'utf8') : skip();
      const thing = thingIn(text)!;
      const item = itemOf(person.view, thing);
      const after = contentOf([await saveFile(person, copy.path)]);
      await world.settle();
      // A copy that was open when its device moved the thing away stays private, also if a colleague's edit survives.
      const hasSentAway = model
        .events(thing, 'depart')
        .some((one) => !copy.seen.has(one.step) && world.jobs.get(one.step)?.device === person.device);
      if ((item === undefined || hasSentAway) && hasLeft(person, thing)) return model.secrets.add(`w${now.step}`);
      // The program has seen only what it loaded and saved itself.
      const { place } = item ?? model.events(thing).at(-1)!;
      model.record(thing, { kind: 'write', step: now.step, seen: copy.seen, place, before: contentOf([text]), after });
      return world.workingCopies.set(Number(step), { ...copy, seen: new Set([...copy.seen, now.step]) });
    },
  },
  'move-to-team': {
    weight: 2,
    isJob: true,
    draw: (choose) => [choose.thing()],
    run: (person, thing) => moveToTeam(person, thing, false),
  },
  'move-and-erase': {
    weight: 1,
    isJob: true,
    draw: (choose) => [choose.thing()],
    run: (person, thing) => moveToTeam(person, thing, true),
  },
  undo: {
    weight: 4,
    isJob: true,
    draw: (choose) => [choose.own(choose.person.world.jobs)],
    async run(person, number) {
      const { api, model, world, now } = person;
      const step = Number(number);
      const { id } = world.jobs.get(step) ?? skip();
      await api.teamCopies({});
      await person.finish(await api.undoJob({ id }));
      for (const ended of [step, now.step]) world.jobs.delete(ended);
      model.undone.set(step, now);
      const isFolderMove = [...model.things.values()].flat().some((one) => one.step === step && one.kind === 'carry');
      await person.review((thing, item) => afterUndo(person, step, thing, item), {
        places: (thing, item) => placesAfterUndo(person, step, thing, item),
        move: isFolderMove ? 'carry' : 'move',
      });
    },
  },
  ...COMMENT_OPERATIONS,
  ...EXPIRY_OPERATIONS,
  ...PEOPLE_OPERATIONS,
  ...ACCESS_OPERATIONS,
  ...SHEET_ROW_OPERATIONS,
  /** The device, and perhaps a second one, lose contact with the others. */
  separate: {
    weight: 6,
    isBasic: true,
    isForAll: true,
    draw(choose) {
      const { world } = choose.person;
      if (world.isPartitioned) return drawCompanions(choose);
      return choose.random.chance(0.3) ? [choose.among(world.devices.map(({ name }) => name))] : [];
    },
    async run({ world, device }, ...others) {
      // Devices of different groups would exchange only the keys that both store.
      if (world.isPartitioned && !others.every((name) => world.reachedBy(device).some((one) => one.name === name)))
        skip();
      await world.regroup(world.devices.filter((one) => one === device || others.includes(one.name)));
      if (others.length > 0) await world.settle();
    },
  },
  heal: { weight: 2, isBasic: true, isForAll: true, run: ({ world }) => (world.isWhole ? skip() : checkAtRest(world)) },
  crash: { weight: 2, run: ({ device }) => device.crash() },
  start: {
    weight: 10,
    isBasic: true,
    isForAll: true,
    async run({ world, device }) {
      await (device.isRunning ? skip() : device.start());
      await world.settle();
    },
  },
  /** Switches the encryption of the disk on or off, which takes a restart. */
  encrypt: {
    weight: 1,
    isForAll: true,
    async run({ world, device }) {
      await (device.isRunning ? device.stop() : skip());
      if (!world.encrypted.delete(device.name)) world.encrypted.add(device.name);
      await device.start();
      await world.settle();
    },
  },
  /** A month passes with all devices on, so that history expires and tombstones are collected. */
  collect: {
    weight: 1,
    async run({ world, model, now }) {
      if (model.expiredAt > 0) skip();
      await checkAtRest(world);
      await world.passMonth(now.step);
    },
  },
};

export function edit(person: Person, thing: string, suffix?: string): Promise<void> {
  const item = person.open(thing);
  return person.save(item, edited(item.texts[0]!, person.now.step, suffix));
}

/** Returns the thing's permanent id. */
async function labelOf(person: Person, thing: string): Promise<string> {
  const { bucket, key } = nameOf(person.open(thing).place);
  const [id] = (await person.api.recordIds({ bucket, keys: [key] })).ids;
  demand(typeof id === 'string', 'labels', () => `${thing} gets no label`);
  const owner = person.world.labels.get(id) ?? thing;
  demand(person.model.withJoined(thing).includes(owner), 'labels', () => `${thing} gets the label of ${owner}`);
  person.world.labels.set(id, thing);
  return id;
}

function setField(person: Person, item: Item, field: string, value: string): Promise<void> {
  return person.save(item, withField(edited(item.texts[0]!, person.now.step), field, JSON.stringify(value)));
}

async function choiceColumn({ api }: Person, bucket: string): Promise<ColumnSpec | undefined> {
  return (await api.schema({ bucket })).columns.find(({ kind }) => kind === 'choice');
}

function link(from: string, to: string): string {
  return nameOf(from).bucket === nameOf(to).bucket ? `[[${nameOf(to).key}]]` : `[[/${to}]]`;
}

export async function move(person: Person, from: string, to: string): Promise<void> {
  const { api, model, now } = person;
  const folder = from.endsWith('/');
  const items = person.at(from);
  const moved = (place: string): string => to + place.slice(from.length);
  const isTaken = (place: string): boolean => person.at(moved(place)).length > 0;
  if (items.length === 0 || to.startsWith(from) || items.some(({ place }) => isTaken(place))) skip();
  const isRename =
    nameOf(to).key === '' && ![...model.things.values()].flat().some(({ place }) => place.startsWith(to));
  const start = api.startMove({ items: [{ from: nameOf(from), to: nameOf(to), folder }] });
  await person.finish(await (folder ? person.startOnFolder(start) : startWithOwner(person, start)));
  const view = await person.review(() => undefined, {
    places: (_, item) => item && placesAfterMove(person, item, from, to),
    move: folder ? 'carry' : 'move',
  });
  if (!folder) return;
  model.folderMoves.push({ ...now, from, to, isRename });
  person.world.spread(person.device, [-now.step]);
  // The Trash moves with its folder.
  for (const [thing, events] of model.things) {
    const { place } = events.at(-1)!;
    if (
      !itemOf(view, thing) &&
      model.isSequential(thing, now) &&
      place.startsWith(from) &&
      model.places(thing).size <= 2
    )
      person.record(thing, { kind: 'carry', place: moved(place) });
  }
}

async function remove(person: Person, place: string): Promise<void> {
  const items = person.at(place);
  if (items.length === 0) skip();
  if (place.endsWith('/')) {
    const start = person.api.startDeletion({ items: [{ ...nameOf(place), folder: true }] });
    await person.finish(await person.startOnFolder(start));
    person.model.folderDeletions.push({ ...person.now, folder: place });
  } else await person.api.deleteRecord(nameOf(place));
  person.view = await person.review(
    (thing, item) => (item && itemOf(items, thing) ? afterDeletion(person, place, item) : undefined),
    { places: (_, item) => placesAfterDeletion(person, place, item) },
  );
}

async function restore(person: Person, step: number, bringBack: boolean): Promise<void> {
  const { api, model, world, now } = person;
  const backup = world.backups.get(step) ?? skip();
  const delivered = [...backup.seen].filter((one) => one > 0);
  const bringsNews = delivered.some((one) => !now.seen.has(one));
  if (bringsNews && bringBack) skip();
  const { id } = await api.openBackupRestore({ name: 'backup', backup: { file: backup.file } });
  await api.previewBackupRestore({ id, bringBack });
  await api.awaitJob({ id });
  await person.finish(await api.runBackupRestore({ id }));
  if (bringsNews) {
    // The backup delivers the writes of an unreachable device, as the network would.
    world.spread(person.device, delivered);
    world.jobs.delete(now.step);
    return world.settle();
  }
  if (bringBack) recordLwwRestore(person, backup);
  await person.review(
    (thing, item) => {
      const saved = itemOf(backup.view, thing);
      if (saved === undefined) return undefined;
      // Without its tombstone, a deleted thing is merely missing.
      if (item === undefined && step < model.expiredAt) return [saved.content, undefined];
      if (!bringBack || (item === undefined && hasLeft(person, thing))) return undefined;
      return saved.isConflict ? [item?.content, { of: [saved.content, item?.content] }] : [saved.content];
    },
    {
      isRollback: bringBack,
      // The team may have forgotten where an erased thing was last.
      places: (thing, item) =>
        item === undefined && !model.isRetained(thing)
          ? backup.view.filter((one) => one.thing === thing).map(({ place }) => place)
          : undefined,
    },
  );
}

/** Bringing back overwrites the lww key if it has changed since the backup. */
function recordLwwRestore(person: Person, backup: Moment): void {
  const register = person.world.registers.get('the lww key');
  const [saved, shown] = [backup, person.now].map((at) => register?.writes.findLast((one) => saw(at, one))?.value);
  if (register !== undefined && saved !== undefined && saved !== shown)
    person.wrote('the lww key', saved, register.read);
}

/** Imports the file that `step` has made. A place without an extension is a row of a spreadsheet. */
async function importFile(person: Person, step: number, place: string): Promise<unknown> {
  const { api, world } = person;
  const { bucket, key } = nameOf(place);
  if (!key.includes('.')) {
    const { id } = await api.openSheetImport({ name: `${key}.csv`, bucket, key: 'title', dryRun: false });
    const bytes = btoa(`title,thing,stock,due\n${key},t${step},0,${DUE}\n`);
    const job = await person.finish(await api.uploadSheet({ id, bytes, isLast: true }));
    // A row may change an existing record, so it is refused if its key cannot be read.
    if (job.failures[0]?.code === 'QUORUM_UNREACHABLE')
      await readKey(api, { bucket, key }).catch(() => person.skipIfUnfetched());
    return job;
  }
  const dir = join(world.team.dir, `import-${step}`);
  mkdirSync(join(dir, folderOf(key)), { recursive: true });
  writeFileSync(join(dir, key), firstText(kindOf(place), `t${step}`));
  return person.finish(await api.startFileImport({ bucket, paths: [dir], fallback: true }));
}

async function saveFile({ world, now }: Person, path: string): Promise<string> {
  const text = edited(readFileSync(path, 'utf8'), now.step);
  writeFileSync(path, text);
  await world.team.pass(SAVE_MS);
  return text;
}

async function moveToTeam(person: Person, thing: string, erase: boolean): Promise<void> {
  const item = person.open(thing);
  const { bucket, key } = nameOf(item.place);
  const comments = await commentsOn(person, item);
  const other = await person.world.otherTeam('private');
  const copy = { team: other.name, bucket, keys: [key], toBucket: `from-${person.now.step}`, move: true, erase };
  const job = await person.finish(await person.api.startTeamCopy(copy));
  if (job.failures[0]?.code === 'QUORUM_UNREACHABLE' && (await isPartOffline(person, item))) {
    await person.review(() => undefined);
    return;
  }
  const view = await person.review(
    (one, old) =>
      one === thing ? [undefined] : isAttached(person, one, [item]) ? [old?.content, undefined] : undefined,
    { end: 'depart' },
  );
  const copies = (await viewOf(apiOf(other))).filter((one) => {
    // An attachment from another bucket arrives in a bucket of the same name.
    const source = nameOf((itemOf(person.view, one.thing) ?? item).place).bucket;
    return nameOf(one.place).bucket === (source === bucket ? copy.toBucket : source);
  });
  for (const left of person.view.filter((one) => !itemOf(view, one.thing)))
    demandSame(
      'arrived',
      `the copy of ${left.thing}`,
      [JSON.stringify(itemOf(copies, left.thing)?.content)],
      [JSON.stringify(left.content)],
    );
  const arrived = itemOf(copies, thing)!;
  demandSame('arrived', 'the other team', [arrived.place], [`${copy.toBucket}/${key}`]);
  const threads = await threadsOf(apiOf(other), [arrived]);
  demandSame(
    'arrived',
    `the copy of ${thing}`,
    threads.map(({ texts }) => texts),
    comments,
  );
  if (!erase) return;
  // The job erases after its own deletions.
  const { step, seen } = person.now;
  const left = person.view.filter((one) => !itemOf(view, one.thing));
  const trash = await trashOf(person.api);
  for (const one of left) {
    demand(itemOf(trash, one.thing) === undefined, 'emptied', () => `${one.thing} is in the Trash`);
    person.model.record(one.thing, { kind: 'purge', place: one.place, step, seen: new Set([...seen, step]) });
  }
}
