/** A large store keeps no search index until somebody uses it, and nothing relies on that index before it is built. */
import assert from 'node:assert/strict';
import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import type { Parts } from '../../main/base/engine/engine.ts';
import type { CallName, Params } from '../../main/contract/index.ts';
import { COMMENTS_BUCKET } from '../../main/base/formats/internal-buckets.ts';
import { readMarkKey, setFlagKey } from '../../main/data/comments/read-marks.ts';
import { repairDeadLinks } from '../../main/data/folder-moves/dead-links.ts';
import { openKeys } from '../../main/base/engine/keys.ts';
import { UndoJournal } from '../../main/data/undo/journal.ts';
import { journalWrites } from '../../main/data/undo/journaling.ts';
import { revertJournal } from '../../main/data/undo/revert.ts';
import { PLAIN_FILES } from '../../main/base/runtime/data-files.ts';
import { SEARCH_INDEX_DIR, UNUSED_KEYS_MAX } from '../../main/data/search/index-use.ts';
import { type TeamDispatches, teamSession } from '../../main/server/api/team-dispatch.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'notes';
const MINUTE_MS = 60_000;
/** Longer than a move waits for an index that only lags. */
const LONG_MS = 70_000;
const STILL_INDEXING = { code: 'OVERLOADED', message: /still indexing/ };
const TYPES: Readonly<Record<string, string>> = { md: 'text/markdown', png: 'image/png', pdf: 'application/pdf' };
const config = { gossipIntervalMs: 10_000, suspectAfterMs: 50_000, downAfterMs: 100_000, scrubIntervalMs: 600_000 };

const at = (key: string) => ({ bucket, key });
const hasIndex = ({ dataDir }: Device): boolean => existsSync(join(dataDir, SEARCH_INDEX_DIR));
const keysOf = (rows: readonly { readonly key: string }[]) => rows.map(({ key }) => key).sort();
const keysOn = async (device: Device) => keysOf((await device.call('keys', { bucket })).keys);
const textOf = async (device: Device, key: string) => (await device.call('get', at(key))).siblings[0]?.value;

function write(device: Device, key: string, value: string, name = bucket) {
  const contentType = TYPES[key.split('.')[1] ?? ''] ?? 'application/json';
  return device.call('put', { bucket: name, key, value, encoding: 'utf8', contentType });
}

async function setUp<const Names extends readonly [string, ...string[]]>(t: TestContext, names: Names) {
  let extraKeys = 0;
  /** The devices whose index cannot read the store. */
  const stalled = new Set<string>();
  t.after(() => stalled.clear());
  const adapt = (parts: Parts, name: string): Parts => ({
    ...parts,
    async openStore(dir, key) {
      const store = await parts.openStore(dir, key);
      const { counts, leafEntries } = store;
      return Object.assign(store, {
        counts: () => ({ ...counts(), keys: counts().keys + extraKeys }),
        async leafEntries(...args: Parameters<typeof leafEntries>) {
          while (stalled.has(name)) await parts.clock.sleep(1_000);
          return leafEntries(...args);
        },
      });
    },
  });
  const formed = await formTeam(t, names, { partitions: 8, config, adapt });
  const { team } = formed;
  const first = team.devices[0]!;
  await first.call('beginBucket', { bucket });
  /** Lets the stores outgrow their indexes. */
  async function grow(): Promise<void> {
    await team.pass(11_000);
    assert.ok(team.devices.every(hasIndex));
    extraKeys = UNUSED_KEYS_MAX;
    await write(first, 'filler.md', 'filler');
    await team.pass(3_000);
  }
  async function growAndStall(...devices: Device[]): Promise<void> {
    await grow();
    assert.ok(!team.devices.some(hasIndex));
    for (const { name } of devices) stalled.add(name);
  }
  /** Checks that `work` outlasts the stall, and returns its result. */
  async function afterStall<T>(work: Promise<T>): Promise<T> {
    let hasEnded = false;
    const ended = work.finally(() => (hasEnded = true));
    await team.pass(LONG_MS);
    assert.ok(!hasEnded);
    stalled.clear();
    return team.run(ended);
  }
  const setExtraKeys = (count: number): void => void (extraKeys = count);
  return { ...formed, setExtraKeys, grow, growAndStall, afterStall, stalled };
}

/** Eight notes link to `target`, and only Ben has some of them. His index is dropped, and cannot be built yet. */
async function setUpStalledOwner(t: TestContext, target = 'a') {
  const made = await setUp(t, ['ada', 'ben']);
  const { team, ada, ben, growAndStall } = made;
  await ada.call('setBucket', { bucket: 'shed', n: 1, r: 1, w: 1 });
  await team.pass(5_000);
  const keys = Array.from({ length: 8 }, (_, index) => `${index}.md`);
  await write(ada, `${target}.md`, 'plan');
  for (const key of keys) await write(ada, key, `maple [[/notes/${target}]]`, 'shed');
  await ada.call('setBucket', { bucket: 'shed', merging: 'auto' });
  await growAndStall(ben);
  return { ...made, keys };
}

/** Starts the move of the folder `x/` as if the building owner had been too slow to say so. */
function startWaitingMove(t: TestContext, device: Device) {
  t.mock.method(device.member.backend.activeSession.indexQueries, 'requireOwnersBuilt', async () => undefined);
  return device.call('startMove', { items: [{ from: at('x/'), to: at('y/'), folder: true }] });
}

/** Writes a note with a link. The link's own upkeep would use the index, so the bucket is no folder meanwhile. */
async function writeLinking(device: Device, key: string, value: string): Promise<void> {
  await device.call('setBucket', { bucket, merging: 'people' });
  await write(device, key, value);
  await device.call('setBucket', { bucket, merging: 'auto' });
}

test('a store outgrows an unused index, and the first search finds every key', TIMEOUT, async (t) => {
  const { team, ada, grow } = await setUp(t, ['ada']);
  await write(ada, 'a.md', 'maple');
  await grow();
  assert.ok(!hasIndex(ada));
  await write(ada, 'b.md', 'maple');
  await assert.rejects(ada.call('search', { q: '–' }), { code: 'BAD_REQUEST' });
  assert.ok(!hasIndex(ada));
  const { hits, complete } = await ada.call('search', { q: 'maple' });
  assert.deepEqual([keysOf(hits), complete], [['a.md', 'b.md'], true]);
  await ada.stop();
  rmSync(join(ada.dataDir, SEARCH_INDEX_DIR), { recursive: true });
  await ada.start();
  await team.pass(11_000);
  assert.ok(hasIndex(ada));
});

// @tier ci
test('an index stays after a query, after a window, and after an upgrade', TIMEOUT, async (t) => {
  const { team, ada, ben, cy, dee, grow } = await setUp(t, ['ada', 'ben', 'cy', 'dee']);
  const openWindow = ({ member }: Device) => {
    const teams = { awaitDispatch: async () => member.dispatch } as unknown as TeamDispatches;
    return team.run(teamSession(teams, '').call('status', {}));
  };
  await ada.call('tags', { bucket });
  await openWindow(ben);
  await team.pass(11_000);
  const rows = await cy.store.meta('search-use/');
  await team.run(cy.store.commit(rows.map(({ name }) => ({ kind: 'meta', name, bytes: undefined }))));
  for (const device of team.devices) {
    await device.stop();
    await device.start();
  }
  await grow();
  assert.deepEqual(team.devices.map(hasIndex), [true, true, true, false]);
  await openWindow(dee);
  assert.ok(hasIndex(dee));
});

// @tier ci
test('background work builds no index', TIMEOUT, async (t) => {
  const { team, ada, grow } = await setUp(t, ['ada']);
  await write(ada, 'erased.md', 'maple');
  await ada.call('addComment', { ...at('erased.md'), text: 'Look' });
  await write(ada, 'session', '{"rows":[[1]]}', 'sessions');
  await ada.call('setExpiry', { bucket: 'sessions', afterS: 100 });
  await team.pass(2 * MINUTE_MS);
  await grow();
  await ada.call('deleteRecord', at('erased.md'));
  await ada.call('emptyTrash', {});
  await ada.stop();
  await ada.start();
  const purge = t.mock.method(ada.member.backend.activeSession.search, 'purge');
  for (const name of ['status', 'due', 'takeReminders', 'space'] as const) await ada.call(name, {});
  await team.pass(11 * MINUTE_MS);
  await team.skip(25 * 60 * MINUTE_MS);
  assert.deepEqual((await ada.call('keys', { bucket: 'sessions' })).keys, []);
  assert.equal(purge.mock.callCount(), 1);
  assert.ok(!hasIndex(ada));
});

// @tier ci
test('queries fail until the index is built, also after a restart', TIMEOUT, async (t) => {
  const { team, ada, growAndStall, stalled } = await setUp(t, ['ada']);
  await ada.call('rename', { person: 'Ada' });
  await ada.call('setColumns', {
    bucket,
    columns: [
      { field: 'due', label: 'Due', kind: 'date', reminder: { daysBefore: 1 } },
      { field: 'until', label: 'Until', kind: 'date' },
      { field: 'room', label: 'Room', kind: 'text' },
      { field: 'see', label: 'See', kind: 'link', folder: bucket },
    ],
  });
  const set = { name: 'Week', layout: 'calendar', by: 'due', until: 'until', resource: 'room' } as const;
  await ada.call('changeSchema', { bucket, changes: [{ view: 'week', set }] });
  await write(ada, 'files/plan.png', 'image');
  await writeLinking(ada, 'a.md', 'maple #oak ![[plan.png]]');
  const { ids } = await ada.call('recordIds', { bucket, keys: ['a.md'] });
  await write(ada, 'task', JSON.stringify({ due: '2020-01-01', see: ids[0] }));
  await growAndStall(ada);

  const folder = { items: [{ ...at('files/'), folder: true }] };
  const targets = [{ kind: 'name', target: 'plan.png' }] as const;
  const call = <Name extends CallName>(name: Name, params: Params<Name>) => ada.member.dispatch.call(name, params);
  const queries = () =>
    [
      call('search', { q: 'maple' }).then(({ hits }) => keysOf(hits)),
      call('tags', {}).then(({ tags }) => tags.map(({ tag }) => tag)),
      call('tagged', { tag: 'oak' }).then(({ keys }) => keysOf(keys)),
      call('titles', { prefix: 'files/' }).then(({ keys }) => keysOf(keys)),
      call('links', at('files/plan.png')).then(({ backlinks }) => keysOf(backlinks)),
      call('resolveLinks', { note: at('a.md'), targets }).then(({ resolved }) => resolved.map((to) => to?.key)),
      call('linkingRows', { items: [at('a.md')] }).then(({ rows }) => keysOf(rows)),
      call('due', {}).then(({ items }) => keysOf(items)),
      call('takeReminders', {}).then(({ items }) => keysOf(items)),
      call('inbox', { clashes: true }).then(({ complete }) => complete),
      call('previewDeletion', folder),
    ] as const;
  const changes = () => [
    call('startDeletion', folder),
    call('move', { from: at('files/plan.png'), to: at('files/b.png') }),
  ];
  const refuseAll = () =>
    team.run(
      Promise.all([...queries(), ...changes()].map((one, index) => assert.rejects(one, STILL_INDEXING, `${index}`))),
    );
  await refuseAll();
  // A stop waits for the stalled read.
  const crash = ada.crash();
  stalled.clear();
  await crash;
  stalled.add(ada.name);
  await ada.start();
  await refuseAll();
  assert.deepEqual(await keysOn(ada), ['a.md', 'files/plan.png', 'filler.md', 'task']);

  await team.pass(MINUTE_MS);
  stalled.clear();
  assert.deepEqual(await team.run(Promise.all(queries())), [
    ['a.md'],
    ['oak'],
    ['a.md'],
    ['files/plan.png'],
    ['a.md'],
    ['files/plan.png'],
    ['task'],
    ['task'],
    ['task'],
    true,
    { kept: [at('files/plan.png')] },
  ]);
});

// @tier ci
test('comments are neither listed nor searched before the index is built', TIMEOUT, async (t) => {
  const { team, ada, ben, growAndStall, stalled } = await setUp(t, ['ada', 'ben']);
  await ben.call('rename', { person: 'Ben' });
  await write(ada, 'a.md', 'plan');
  await team.pass(5_000);
  const { id } = await ada.call('addComment', { ...at('a.md'), text: 'maple', mentions: ['Ben'] });
  await growAndStall(ben);
  await assert.rejects(ben.call('search', { q: 'maple' }), STILL_INDEXING);
  await assert.rejects(ben.call('takeComments', {}), STILL_INDEXING);
  await assert.rejects(ben.call('markRead', { ids: [id] }), STILL_INDEXING);
  await team.pass(15_000);
  ben.events.length = 0;
  await assert.rejects(ben.call('inbox', {}), STILL_INDEXING);
  await team.until(() => assert.ok(ben.events.some(({ type }) => type === 'inbox')), 5_000);
  stalled.clear();
  assert.deepEqual(keysOf((await ben.call('search', { q: 'maple' })).hits), ['a.md']);
  assert.equal((await ben.call('takeComments', {})).count, 1);
});

// @tier ci
test('the first search waits for the texts of documents, and for no other device', TIMEOUT, async (t) => {
  const { team, ada, grow } = await setUp(t, ['ada']);
  let isReading = false;
  t.mock.method(ada.member.backend.activeSession.documents, 'obtainText', async (...args: unknown[]) => {
    while (isReading) await team.clock.sleep(1_000);
    return args[2] === Infinity ? 'maple' : undefined;
  });
  await write(ada, 'a.pdf', '%PDF-1.4');
  await grow();
  isReading = true;
  await assert.rejects(ada.call('search', { q: 'maple' }), STILL_INDEXING);
  assert.equal((await ada.call('tags', {})).complete, true);
  isReading = false;
  assert.deepEqual(keysOf((await ada.call('search', { q: 'maple' })).hits), ['a.pdf']);
});

// @tier ci
test('concurrent searches and a rename fail while an owner builds its index', TIMEOUT, async (t) => {
  const { team, ada, stalled, keys } = await setUpStalledOwner(t);
  const search = () => assert.rejects(ada.member.dispatch.call('search', { q: 'maple' }), STILL_INDEXING);
  await team.run(Promise.all(Array.from({ length: 20 }, search)));
  await assert.rejects(ada.call('links', at('a.md')), STILL_INDEXING);
  const move = () => ada.call('move', { from: at('a.md'), to: at('b.md') });
  await assert.rejects(move(), STILL_INDEXING);
  assert.deepEqual(await keysOn(ada), ['a.md', 'filler.md']);
  stalled.clear();
  const moved = await move();
  assert.deepEqual([moved.relinked, moved.linksIncomplete], [keys.length, undefined]);
  await team.pass(10_000);
  const { hits, complete, partial } = await ada.call('search', { q: 'maple' });
  assert.deepEqual([keysOf(hits), complete, partial], [keys, true, undefined]);
});

// @tier ci
test('the steps of jobs wait for the index', TIMEOUT, async (t) => {
  const { team, ada, growAndStall, afterStall } = await setUp(t, ['ada']);
  for (const key of ['kept.png', 'loose.png']) await write(ada, `files/${key}`, 'image');
  await writeLinking(ada, 'a.md', '![[kept.png]]');
  await growAndStall(ada);
  const { links, search, folderMoves, engine } = ada.member.backend.activeSession;
  const files = [at('files/kept.png'), at('files/loose.png')];
  const steps = [
    links.links(files[0]!, { mode: 'proof' }).then(({ backlinks }) => keysOf(backlinks)),
    links
      .resolve({ note: at('a.md'), targets: [{ kind: 'name', target: 'kept.png' }] })
      .then((one) => one.resolved[0]?.key),
    links.linkedAmong(files).then(keysOf),
    links.planRelink([{ from: at('c.md'), to: at('a.md') }]).then(({ complete }) => complete),
    repairDeadLinks({ ports: openKeys(engine), routes: folderMoves.routes, links, search }, [at('a.md')], []),
  ];
  await afterStall(Promise.race(steps));
  assert.deepEqual(await team.run(Promise.all(steps)), [['a.md'], 'files/kept.png', ['files/kept.png'], true, true]);
});

// @tier ci
test('files expire only by a built index, which their rule builds', TIMEOUT, async (t) => {
  const { team, ada, growAndStall, stalled } = await setUp(t, ['ada']);
  for (const key of ['kept.png', 'loose.png']) await write(ada, key, 'image', 'photos');
  await writeLinking(ada, 'a.md', '![[/photos/kept.png]]');
  await growAndStall(ada);
  const photos = async () => keysOf((await ada.call('keys', { bucket: 'photos' })).keys);
  await ada.call('setExpiry', { bucket: 'photos', afterS: 10 });
  await team.pass(LONG_MS);
  assert.ok(hasIndex(ada));
  assert.partialDeepStrictEqual(await ada.call('runExpiry', { bucket: 'photos' }), { deleted: 0, filesKept: true });
  assert.deepEqual(await photos(), ['kept.png', 'loose.png']);
  stalled.clear();
  await team.until(async () => assert.deepEqual(await photos(), ['kept.png']));
});

// @tier ci
test('a rename that waits for an owner ends with the member, and goes on at its start', TIMEOUT, async (t) => {
  const { team, ada, stalled, keys } = await setUpStalledOwner(t, 'x/a');
  const { id } = await startWaitingMove(t, ada);
  await team.pass(20_000);
  await ada.stop();
  await ada.start();
  await team.pass(20_000);
  stalled.clear();
  assert.partialDeepStrictEqual(await ada.call('awaitJob', { id }), { state: 'done', relinked: keys.length });
  assert.deepEqual(ada.errors, []);
});

// @tier ci
test('a joiner outgrows its index by the keys that it fetches', TIMEOUT, async (t) => {
  const { team, ada, setExtraKeys } = await setUp(t, ['ada']);
  await ada.call('setBucket', { bucket, merging: 'people' });
  for (let index = 0; index < 40; index += 1) await write(ada, `${index}.md`, 'maple');
  setExtraKeys(UNUSED_KEYS_MAX - 30);
  const ben = await team.join('ben', ada);
  await team.pass(15_000);
  assert.ok(!hasIndex(ben));
  assert.equal((await ben.call('search', { q: 'maple', limit: 50 })).hits.length, 40);
});

// @tier ci
test('a purge deletes what is left of an index, and fails during a build', TIMEOUT, async (t) => {
  const { team, ada, growAndStall, stalled } = await setUp(t, ['ada']);
  await growAndStall(ada);
  const { search } = ada.member.backend.activeSession;
  mkdirSync(join(ada.dataDir, SEARCH_INDEX_DIR));
  await team.run(search.purge());
  assert.ok(!hasIndex(ada));
  search.keep();
  await assert.rejects(team.run(search.purge()), /not up to date/);
  stalled.clear();
  await team.run(search.purge());
  assert.ok(hasIndex(ada));
});

// @tier ci
test('read marks are cleaned up only by a built index', TIMEOUT, async (t) => {
  const { team, ada, ben, growAndStall, stalled } = await setUp(t, ['ada', 'ben']);
  await ben.call('rename', { person: 'Ben' });
  await write(ada, 'a.md', 'plan');
  await team.pass(5_000);
  const comment = () => ada.call('addComment', { ...at('a.md'), text: 'maple', mentions: ['Ben'] });
  const [kept, deleted] = [await comment(), await comment()];
  const marks = [kept, deleted].map(({ id }) => readMarkKey({ person: 'ben', id }));
  // The inbox would use the index.
  for (const key of marks) await team.run(setFlagKey(ben.member.backend.engine()!, key, true));
  await growAndStall(ben);
  await ada.call('deleteComment', { record: deleted.record, id: deleted.id });
  const areSet = async () => {
    const reads = marks.map((key) => ben.call('get', { bucket: COMMENTS_BUCKET, key }));
    return (await Promise.all(reads)).map(({ siblings }) => siblings.some((one) => !one.deleted));
  };
  await team.pass(2 * MINUTE_MS);
  assert.ok(!hasIndex(ben));
  ben.member.backend.activeSession.search.keep();
  await team.pass(2 * MINUTE_MS);
  assert.deepEqual(await areSet(), [true, true]);
  stalled.clear();
  await team.until(async () => assert.deepEqual(await areSet(), [true, false]));
});

// @tier ci
test('a link that is written during a build follows a rename that has missed it', TIMEOUT, async (t) => {
  const { team, ada, ben, growAndStall, stalled } = await setUp(t, ['ada', 'ben']);
  await write(ada, 'a.md', 'plan');
  await growAndStall(ben);
  await team.separate([ada], [ben]);
  const note = { ...at('note.md'), encoding: 'utf8', contentType: 'text/markdown', fallback: true } as const;
  await ben.call('put', { ...note, value: '[[a]]' });
  await team.pass(LONG_MS);
  stalled.clear();
  await team.pass(15_000);
  await ada.call('move', { from: at('a.md'), to: at('b.md') });
  await team.heal();
  await team.until(async () => assert.equal(await textOf(ben, 'note.md'), '[[b]]'));
});

// @tier ci
test('a rename in a mirrored folder waits for the index', TIMEOUT, async (t) => {
  const { team, ada, growAndStall, stalled } = await setUp(t, ['ada']);
  await write(ada, 'a.md', 'plan');
  await writeLinking(ada, 'note.md', '[[a]]');
  const dir = join(team.dir, 'disk');
  await ada.call('startMirror', { bucket, dir });
  await team.until(() => assert.ok(existsSync(join(dir, 'a.md'))));
  await growAndStall(ada);
  renameSync(join(dir, 'a.md'), join(dir, 'b.md'));
  const synced = ada.member.dispatch.call('startMirror', { bucket, dir });
  await team.pass(LONG_MS);
  assert.deepEqual(await keysOn(ada), ['a.md', 'filler.md', 'note.md']);
  stalled.clear();
  await team.run(synced);
  await team.until(async () => assert.equal(await textOf(ada, 'note.md'), '[[b]]'));
  assert.deepEqual(await keysOn(ada), ['b.md', 'filler.md', 'note.md']);
});

// @tier ci
test('a job that waits for a build can be stopped', TIMEOUT, async (t) => {
  const { team, ada } = await setUpStalledOwner(t, 'x/a');
  const { id } = await startWaitingMove(t, ada);
  await team.pass(20_000);
  assert.partialDeepStrictEqual(await ada.call('stopJob', { id }), { done: 1, linksIncomplete: true, canUndo: true });
  assert.deepEqual(ada.errors, []);
});

// @tier ci
test('a silent or offline owner does not keep a rename from starting', TIMEOUT, async (t) => {
  const { team, ada, ben, stalled } = await setUpStalledOwner(t);
  stalled.clear();
  const { links } = ada.member.backend.activeSession;
  await ada.call('tags', { bucket });
  const resume = team.network.stall(ben.name);
  await team.run(links.requireIndex(), 1_000);
  resume();
  await ben.stop();
  await team.run(links.requireIndex(), 100);
});

// @tier ci
test('a note with links is neither undeleted nor restored before the index is built', TIMEOUT, async (t) => {
  const { ada, growAndStall, stalled } = await setUp(t, ['ada']);
  const value = '![[gone.png]]';
  await write(ada, 'files/gone.png', 'image');
  await writeLinking(ada, 'b.md', value);
  const [{ dot } = assert.fail()] = (await ada.call('get', at('b.md'))).siblings;
  for (const key of ['b.md', 'files/gone.png']) await ada.call('deleteRecord', at(key));
  await growAndStall(ada);
  await assert.rejects(ada.call('undelete', at('b.md')), STILL_INDEXING);
  await assert.rejects(ada.call('undelete', { ...at('b.md'), version: dot }), STILL_INDEXING);
  const version = { ...at('b.md'), value, encoding: 'utf8', contentType: 'text/markdown' } as const;
  await assert.rejects(ada.call('restoreVersion', version), STILL_INDEXING);
  assert.deepEqual(await keysOn(ada), ['filler.md']);
  stalled.clear();
  assert.deepEqual(keysOf((await ada.call('undelete', at('b.md'))).undeleted), ['b.md', 'files/gone.png']);
});

// @tier ci
test('values without links and the move of a missing key build no index', TIMEOUT, async (t) => {
  const { team, ada, grow } = await setUp(t, ['ada']);
  await grow();
  await write(ada, 'rows', '{"rows":[[1]]}');
  await ada.call('deleteRecord', at('rows'));
  await ada.call('undelete', at('rows'));
  for (const key of ['b.md', 'x/b.md'])
    await assert.rejects(ada.call('move', { from: at('none.md'), to: at(key) }), { code: 'NOT_FOUND' });
  await team.pass(15_000);
  assert.ok(!hasIndex(ada));
});

// @tier ci
test('the expiry of plain bytes builds the index, and keeps those with a link', TIMEOUT, async (t) => {
  const { team, ada, grow } = await setUp(t, ['ada']);
  const bytes = { bucket: 'sessions', value: 'x', encoding: 'utf8', contentType: 'application/octet-stream' } as const;
  for (const key of ['kept', 'loose']) await ada.call('put', { ...bytes, key });
  await writeLinking(ada, 'a.md', '[session](/sessions/kept)');
  await grow();
  await ada.call('setExpiry', { bucket: 'sessions', afterS: 10 });
  await team.until(async () =>
    assert.deepEqual(keysOf((await ada.call('keys', { bucket: 'sessions' })).keys), ['kept']),
  );
  assert.ok(hasIndex(ada));
});

// @tier ci
test('the end of a build is recorded without a query', TIMEOUT, async (t) => {
  const { team, ada, growAndStall, stalled } = await setUp(t, ['ada']);
  await growAndStall(ada);
  ada.member.backend.activeSession.search.keep();
  const state = async () =>
    (await ada.store.meta('search-use/')).map((row) => Buffer.from(row.bytes).toString()).join();
  await team.pass(5_000);
  assert.match(await state(), /building/);
  stalled.clear();
  await team.until(async () => assert.match(await state(), /used/));
});

// @tier ci
test('an undo and a forward wait for the index before they take a turn', TIMEOUT, async (t) => {
  const { team, ada, ben, growAndStall, afterStall } = await setUp(t, ['ada', 'ben']);
  await write(ada, 'x/a.md', 'plan');
  await growAndStall(ben);
  await ada.call('move', { from: at('x/'), to: at('y/'), folder: true });
  const { engine, files, links, forwarder } = ben.member.backend.activeSession;
  const { signal } = new AbortController();
  const job = { id: '0123456789abcdef', startedAt: 0, files: PLAIN_FILES, folder: team.dir, signal, report() {} };
  const keys = openKeys(engine, { journal: journalWrites(new UndoJournal(job)) });
  await team.run(keys.write({ ...at('a.png'), value: Buffer.from('image'), contentType: 'image/png', context: '' }));
  const waiting = [revertJournal({ engine, files, links, log: assert.fail }, job), forwarder.follow([at('x/late.md')])];
  await team.pass(5_000);
  await team.run(
    Promise.all([keys.inTurn(at('a.png'), async () => undefined), forwarder.follow([at('filler.md')])]),
    1_000,
  );
  await afterStall(Promise.race(waiting));
  await team.run(Promise.all(waiting));
  assert.deepEqual(await keysOn(ben), ['filler.md', 'y/a.md']);
});
