/** Expiry among whole members. */
import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import type { Parts } from '../../main/base/engine/engine.ts';
import type { Clock } from '../../main/base/runtime/clock.ts';
import { partsWith } from '../../main/server/member/parts.ts';
import { DEFAULT_CONFIG } from '../../p2p/index.ts';
import { EXPIRY_BUCKET } from '../../main/base/formats/internal-buckets.ts';
import { pathKey } from '../../main/base/formats/registers.ts';
import { RULES } from '../../main/data/expiry/rules.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam, type VirtualTeam } from './virtual-team.ts';

const bucket = 'tickets';
const field = 'until';
const MINUTE_MS = 60_000;
const DAY_MS = 24 * 60 * MINUTE_MS;
const PAST = '2025-06-01T00:00:00Z';
const FUTURE = '2030-06-01T00:00:00Z';
/** Idle members cost most of a test, so they gossip and scan less often than by default. */
const config = { gossipIntervalMs: 10_000, suspectAfterMs: 50_000, downAfterMs: 100_000, scrubIntervalMs: 600_000 };

/** Forms a team whose devices' wall clocks are off by what `skews` holds for their names. */
async function form<const Names extends readonly [string, ...string[]]>(t: TestContext, names: Names) {
  const skews = new Map<string, number>();
  const adapt = (parts: Parts, name: string): Parts => {
    const clock: Clock = {
      wallMs: () => parts.clock.wallMs() + (skews.get(name) ?? 0),
      nowMs: () => parts.clock.nowMs(),
      after: (ms, run) => parts.clock.after(ms, run),
      sleep: (ms, signal) => parts.clock.sleep(ms, signal),
    };
    return { ...parts, clock, openMembership: partsWith({ ...DEFAULT_CONFIG, ...config }, clock).openMembership };
  };
  return { ...(await formTeam(t, names, { partitions: 8, config, adapt })), skews };
}

async function write(device: Device, key: string, record: object = {}, name = bucket): Promise<void> {
  const { context } = await device.call('get', { bucket: name, key, r: 'one' }).catch(() => ({ context: '' }));
  const value = { value: JSON.stringify(record), encoding: 'utf8', contentType: 'application/json' } as const;
  await device.call('put', { bucket: name, key, ...value, fallback: true, ...(context !== '' && { context }) });
}

const keysOn = async (device: Device, name = bucket) =>
  (await device.call('keys', { bucket: name })).keys.map(({ key }) => key);
const valuesOn = async (device: Device, key: string) =>
  (await device.call('get', { bucket, key, r: 'all' })).siblings.map(({ value }) => JSON.parse(value ?? 'null'));
const run = (device: Device) => device.call('runExpiry', { bucket });
const pauseOn = async (device: Device) => (await device.call('expiry', { bucket })).paused;
const inMs = (team: VirtualTeam, ms: number) => new Date(team.clock.wallMs() + ms).toISOString();
const notesOn = async (device: Device) =>
  (await device.member.backend.activeSession.expiry.store.meta('expiry/')).length;

test('a record goes to the Trash at the time in its field, and stays once it is brought back', TIMEOUT, async (t) => {
  const { team, ada } = await form(t, ['ada']);
  await ada.call('beginBucket', { bucket });
  const records = { deleted: PAST, later: FUTURE, never: 0, past: PAST, soon: inMs(team, 2 * MINUTE_MS) };
  for (const [key, until] of Object.entries(records)) await write(ada, key, { until });
  await ada.call('deleteRecord', { bucket, key: 'deleted' });
  const { preview } = await ada.call('setExpiry', { bucket, field, dryRun: true });
  assert.deepEqual(preview, { deleted: 1, waiting: 0, conflicts: 0, complete: true });
  assert.deepEqual(await ada.call('expiry', { bucket }), { bucket });
  await ada.call('setExpiry', { bucket, field });
  await team.pass(MINUTE_MS);
  assert.deepEqual(await keysOn(ada), ['later', 'never', 'soon']);
  await team.until(async () => assert.deepEqual(await keysOn(ada), ['later', 'never']));
  const { keys } = await ada.call('keys', { bucket, deleted: true });
  assert.deepEqual(
    keys.filter(({ expired }) => expired).map(({ key }) => key),
    ['past', 'soon'],
  );

  for (const key of ['deleted', 'past', 'soon']) await ada.call('undelete', { bucket, key });
  await write(ada, 'past', { until: PAST, edited: true });
  await write(ada, 'soon', { until: inMs(team, 1_000) });
  await team.pass(2_000);
  assert.equal((await run(ada)).deleted, 1);
  assert.deepEqual(await keysOn(ada), ['deleted', 'later', 'never', 'past']);
  await ada.call('removeExpiry', { bucket });
  await team.until(async () => assert.equal(await notesOn(ada), 0));
  await assert.rejects(run(ada), { code: 'NOT_FOUND' });
});

// @tier ci, portable
test('a period counts from the first sighting, and survives a restart', TIMEOUT, async (t) => {
  const { team, ada } = await form(t, ['ada']);
  for (const key of ['old', 'renewed']) await write(ada, key);
  await team.pass(200_000);
  assert.equal((await ada.call('setExpiry', { bucket, afterS: 100, dryRun: true })).preview?.waiting, 2);
  await ada.call('setExpiry', { bucket, afterS: 100 });
  await team.pass(70_000);
  assert.deepEqual(await run(ada), { dryRun: false, deleted: 0, waiting: 2, conflicts: 0, complete: true });
  await write(ada, 'renewed');
  await ada.crash();
  await ada.start();
  await team.pass(45_000);
  assert.deepEqual(await keysOn(ada), ['renewed']);
  await ada.call('undelete', { bucket, key: 'old' });
  await team.pass(90_000);
  assert.deepEqual(await keysOn(ada), ['old']);

  await ada.call('removeExpiry', { bucket });
  await team.pass(20_000);
  await write(ada, 'young');
  await ada.call('setExpiry', { bucket, afterS: 100 });
  assert.equal((await ada.call('runExpiry', { bucket, trustWriteTimes: true, dryRun: true })).deleted, 1);
  assert.deepEqual(await keysOn(ada), ['old', 'young']);
  await ada.call('runExpiry', { bucket, trustWriteTimes: true });
  assert.deepEqual(await keysOn(ada), ['young']);
});

for (const merging of ['people', 'auto'] as const)
  // @tier ci
  test(`a renewal made apart survives without a conflict, with merging ${merging}`, TIMEOUT, async (t) => {
    const { team, ada, ben, cleo } = await form(t, ['ada', 'ben', 'cleo']);
    await ada.call('setBucket', { bucket, merging });
    for (const key of ['edited', 'left', 'renewed']) await write(ada, key, { until: inMs(team, MINUTE_MS) });
    const [{ until }] = await valuesOn(ada, 'edited');
    await ada.call('setExpiry', { bucket, field });
    await team.pass(5_000);
    await team.separate([cleo]);
    await write(cleo, 'renewed', { until: FUTURE });
    await write(cleo, 'edited', { until, note: 'apart' });
    await team.until(async () => assert.deepEqual(await keysOn(ada), []));
    assert.deepEqual(await run(cleo), {
      dryRun: false,
      deleted: 0,
      waiting: 0,
      conflicts: 0,
      complete: false,
      paused: 'alone',
    });
    await team.heal();
    await team.until(async () => assert.deepEqual(await valuesOn(ada, 'renewed'), [{ until: FUTURE }]));
    for (const device of [ada, ben, cleo]) {
      await team.until(async () => assert.deepEqual(await keysOn(device), ['renewed']));
      assert.ok(!device.events.some(({ type }) => type === 'conflict'));
    }
    await write(ben, 'renewed', { until: FUTURE, again: true });
    assert.deepEqual(await valuesOn(ada, 'renewed'), [{ until: FUTURE, again: true }]);
    await ben.call('put', { bucket, key: 'left', value: '1', encoding: 'utf8', contentType: 'text/plain' });
    assert.deepEqual(await valuesOn(ada, 'left'), [1]);
  });

// @tier ci
test('a renewal with the same bytes survives, although its folder moved apart', TIMEOUT, async (t) => {
  const { team, ada, cleo } = await form(t, ['ada', 'ben', 'cleo']);
  await ada.call('beginBucket', { bucket });
  for (const key of ['open/left', 'open/renewed']) await write(ada, key);
  await ada.call('setExpiry', { bucket, afterS: 30 });
  await team.pass(5_000);
  await team.separate([cleo]);
  await write(cleo, 'open/renewed');
  await cleo.call('move', { from: { bucket, key: 'open/' }, to: { bucket, key: 'kept/' }, folder: true });
  await team.until(async () => assert.deepEqual(await keysOn(ada), []));
  await ada.call('removeExpiry', { bucket });
  await team.heal();
  await team.pass(MINUTE_MS);
  assert.deepEqual(await keysOn(ada), ['kept/renewed']);
});

// @tier ci
test('a conditional write sees an expired key as absent, and a renewal keeps its tag', TIMEOUT, async (t) => {
  const { team, ada, ben, cleo, dan, eve } = await form(t, ['ada', 'ben', 'cleo', 'dan', 'eve']);
  const put = (key: string, until: string, condition: object) => {
    const value = { value: JSON.stringify({ until }), encoding: 'utf8', contentType: 'application/json' } as const;
    return ada.call('put', { bucket, key, ...value, ...condition });
  };
  await ada.call('setBucket', { bucket, n: 'all' });
  const until = inMs(team, MINUTE_MS);
  const [left, first] = [await put('left', until, { ifAbsent: true }), await put('renewed', until, { ifAbsent: true })];
  await ada.call('setExpiry', { bucket, field });
  await team.pass(5_000);
  await team.separate([ada, ben, cleo], [dan, eve]);
  const { etag } = await put('renewed', FUTURE, { ifMatch: first.etag });
  await team.until(async () => assert.deepEqual(await keysOn(dan), []));
  await team.heal();
  await team.until(async () => assert.deepEqual(await valuesOn(dan, 'renewed'), [{ until: FUTURE }]));
  await assert.rejects(put('renewed', FUTURE, { ifAbsent: true }), { code: 'PRECONDITION_FAILED' });
  await assert.rejects(put('left', FUTURE, { ifMatch: left.etag }), { code: 'PRECONDITION_FAILED' });
  assert.equal((await put('renewed', FUTURE, { ifMatch: etag })).siblings, 1);
  assert.equal((await put('left', FUTURE, { ifAbsent: true })).siblings, 1);
});

// @tier ci
test('a scanner whose clock is 30 days ahead deletes nothing, and the others go on', TIMEOUT, async (t) => {
  const { team, skews, ada, ben, cleo } = await form(t, ['ada', 'ben', 'cleo']);
  await write(ada, 'week', { until: inMs(team, 7 * DAY_MS) });
  await write(ada, 'week', {}, 'aged');
  await ada.call('setExpiry', { bucket, field });
  await ada.call('setExpiry', { bucket: 'aged', afterS: 7 * 86_400 });
  await team.pass(5_000);
  skews.set('ada', 30 * DAY_MS);
  for (const name of [bucket, 'aged'])
    assert.partialDeepStrictEqual(await ada.call('runExpiry', { bucket: name }), { deleted: 0, paused: 'clocks' });
  for (const key of 'abcdef') await write(ben, key, { until: PAST });
  await team.until(async () => assert.deepEqual(await keysOn(ben), ['week']));
  await cleo.stop();
  await team.until(async () => assert.equal(await pauseOn(ben), 'clocks'));
  assert.deepEqual(await keysOn(ben, 'aged'), ['week']);
});

// @tier ci, portable
test('a write whose clock was 30 days behind gets its full period', TIMEOUT, async (t) => {
  const { team, skews, ada, ben } = await form(t, ['ada', 'ben']);
  await ada.call('setExpiry', { bucket, afterS: 100 });
  await team.separate([ben]);
  skews.set('ben', -30 * DAY_MS);
  await write(ben, 'fresh');
  await team.pass(20_000);
  skews.clear();
  await team.heal();
  await team.pass(80_000);
  for (const device of [ada, ben])
    assert.deepEqual(await run(device), { dryRun: false, deleted: 0, waiting: 1, conflicts: 0, complete: true });
  await team.until(async () => assert.deepEqual(await keysOn(ada), []));
});

// @tier ci, portable
test('a team of one pauses after its clock has jumped either way', TIMEOUT, async (t) => {
  const { team, skews, ada } = await form(t, ['ada']);
  await ada.call('setExpiry', { bucket, afterS: 3_600 });
  await write(ada, 'before');
  await team.pass(7 * MINUTE_MS);
  for (const days of [30, -30]) {
    skews.set('ada', days * DAY_MS);
    await write(ada, `during ${days}`);
    await team.pass(7 * MINUTE_MS);
    assert.equal(await pauseOn(ada), 'clocks');
    skews.clear();
    await team.pass(8 * MINUTE_MS);
    assert.partialDeepStrictEqual(await run(ada), { deleted: 0, complete: true });
  }
  assert.equal((await keysOn(ada)).length, 3);
});

// @tier ci, portable
test('last-writer-wins and expiry exclude each other, also when they are set apart', TIMEOUT, async (t) => {
  const { team, ada, ben, cleo } = await form(t, ['ada', 'ben', 'cleo']);
  await ada.call('setBucket', { bucket: 'lww', resolution: 'lww' });
  await assert.rejects(ada.call('setExpiry', { bucket: 'lww', afterS: 1 }), { code: 'BAD_REQUEST', message: /lww/ });
  await write(ada, 'renewed', { until: PAST });
  await team.pass(2_000);
  await team.separate([cleo]);
  await cleo.call('setBucket', { bucket, resolution: 'lww' });
  await write(cleo, 'renewed', { until: FUTURE });
  await team.pass(2_000);
  await ada.call('setExpiry', { bucket, field });
  await team.until(async () => assert.deepEqual(await keysOn(ada), []));
  await assert.rejects(ben.call('setBucket', { bucket, resolution: 'lww' }), { code: 'BAD_REQUEST', message: /lww/ });
  await team.heal();
  await team.until(async () => assert.equal(await pauseOn(ada), 'lww'));
  assert.deepEqual(await valuesOn(ada, 'renewed'), [{ until: FUTURE }]);
});

// @tier ci, portable
test('conflicts are skipped, bad rules are refused, and only administrators decide', TIMEOUT, async (t) => {
  const { team, ada, ben } = await form(t, ['ada', 'ben']);
  const value = { bucket, key: 'twice', encoding: 'utf8', contentType: 'application/json' } as const;
  for (const by of [1, 2]) await ada.call('put', { ...value, value: JSON.stringify({ until: PAST, by }) });
  for (const rule of [{}, { field, afterS: 1 }, { field: '' }, { afterS: 0 }, { afterS: 1.5 }])
    await assert.rejects(ada.call('setExpiry', { bucket, ...rule }), { code: 'BAD_REQUEST' });
  await assert.rejects(ada.call('setExpiry', { bucket: EXPIRY_BUCKET, field }), { code: 'BAD_REQUEST' });
  await ada.call('setExpiry', { bucket, field });
  assert.deepEqual(await run(ada), { dryRun: false, deleted: 0, waiting: 0, conflicts: 1, complete: true });
  await ada.call('enableAccess', { enabled: true });
  await team.until(() => assert.rejects(run(ben), { code: 'FORBIDDEN' }));
  await assert.rejects(ben.call('setExpiry', { bucket, afterS: 1 }), { code: 'FORBIDDEN' });
  await assert.rejects(ben.call('removeExpiry', { bucket }), { code: 'FORBIDDEN' });
  assert.deepEqual(await ben.call('expiry', { bucket }), { bucket, field });
});

// @tier ci
test('a rule stays with its bucket, and is paused in a team that restores it', TIMEOUT, async (t) => {
  const { team, ada } = await form(t, ['ada']);
  await ada.call('beginBucket', { bucket });
  await write(ada, 'kept', { until: inMs(team, 2 * MINUTE_MS) });
  await write(ada, 'gone', { until: PAST });
  await ada.call('setExpiry', { bucket, field });
  await run(ada);
  await ada.call('setBackups', { dir: join(team.dir, 'backups') });
  const { file } = (await ada.call('runBackup', {})).last!;
  await ada.call('setFolderTitle', { bucket, title: 'Passes' });
  await team.until(async () => assert.deepEqual(await keysOn(ada), []));
  await ada.call('restoreBackup', { file, bringBack: true });
  assert.equal((await run(ada)).deleted, 0);
  assert.deepEqual(await keysOn(ada), ['kept']);
  await ada.call('move', { from: { bucket, key: '' }, to: { bucket: 'archive', key: '' }, folder: true });
  assert.deepEqual(await ada.call('expiry', { bucket: 'archive' }), { bucket: 'archive' });
  await ada.call('removeExpiry', { bucket });
  await ada.call('restoreBackup', { file, bringBack: true });
  assert.deepEqual(await ada.call('expiry', { bucket }), { bucket });

  const eve = await team.add('eve');
  await eve.call('createTeam', { name: 'Other', partitions: 8 });
  await eve.call('restoreBackup', { file });
  assert.partialDeepStrictEqual(await run(eve), { deleted: 0, paused: 'imported' });
  assert.equal((await eve.call('keys', { bucket, deleted: true })).keys[0]?.expired, true);
  await eve.call('setExpiry', { bucket, field });
  await team.until(async () => assert.deepEqual(await keysOn(eve), []));
});

const move = (device: Device, from: string, to: string, source = bucket) =>
  device.call('move', { from: { bucket: source, key: from }, to: { bucket, key: to }, folder: from.endsWith('/') });

async function undo(team: VirtualTeam, device: Device, job: string): Promise<void> {
  const { id } = await device.call('undoJob', { id: job });
  await team.until(async () => assert.match((await device.call('job', { id })).state, /done/));
}

for (const merging of ['people', 'auto'] as const) {
  // @tier ci, portable
  test(`what was brought back stays through renames and edits, with merging ${merging}`, TIMEOUT, async (t) => {
    const { team, ada } = await form(t, ['ada']);
    await ada.call('setBucket', { bucket, merging });
    for (const key of ['a/deleted', 'a/expired', 'a/restored']) await write(ada, key, { until: PAST });
    await team.pass(MINUTE_MS);
    const at = inMs(team, -1_000);
    await write(ada, 'a/restored', { until: inMs(team, -DAY_MS) });
    await ada.call('deleteRecord', { bucket, key: 'a/deleted' });
    await ada.call('setExpiry', { bucket, field });
    await team.until(async () => assert.deepEqual(await keysOn(ada), []));
    for (const key of ['a/deleted', 'a/expired']) await ada.call('undelete', { bucket, key });
    await ada.call('restoreBucket', { bucket, at });
    for (const key of await keysOn(ada)) await write(ada, key, { until: PAST, edited: true });
    await run(ada);
    assert.deepEqual(await keysOn(ada), ['a/deleted', 'a/expired', 'a/restored']);
    await move(ada, 'a/expired', 'a/renamed');
    await move(ada, 'a/', 'b/');
    await run(ada);
    assert.deepEqual(await keysOn(ada), ['b/deleted', 'b/renamed', 'b/restored']);
    await write(ada, 'b/renamed', { until: '2025-05-01' });
    await run(ada);
    assert.deepEqual(await keysOn(ada), ['b/deleted', 'b/restored']);
  });

  // @tier ci
  test(`a late save keeps an edit that has moved and expired, with merging ${merging}`, TIMEOUT, async (t) => {
    const { team, ada } = await form(t, ['ada']);
    await ada.call('setBucket', { bucket, merging });
    await write(ada, 'old/a.json', { edited: 'no', saved: 'no' });
    const copy = await ada.call('edit', { bucket, key: 'old/a.json' });
    assert.ok(copy.state !== 'fetching');
    const edit = { edited: 'yes', saved: 'no' };
    const save = { edited: 'no', saved: 'yes' };
    await write(ada, 'old/a.json', edit);
    await move(ada, 'old/', 'new/');
    await ada.call('setExpiry', { bucket, afterS: 1 });
    await team.until(async () => assert.deepEqual(await keysOn(ada), []));
    await ada.call('removeExpiry', { bucket });
    await writeFile(copy.path, JSON.stringify(save));
    const expected = new Set(merging === 'auto' ? [{ edited: 'yes', saved: 'yes' }] : [edit, save]);
    await team.until(async () => assert.deepEqual(new Set(await valuesOn(ada, 'new/a.json')), expected));
  });

  // @tier ci
  test(`an undo brings back what its job has exposed to the rule, with merging ${merging}`, TIMEOUT, async (t) => {
    const { team, ada } = await form(t, ['ada']);
    for (const name of [bucket, 'archive']) await ada.call('setBucket', { bucket: name, merging });
    await ada.call('setExpiry', { bucket, field });
    for (const key of ['old/a', 'single']) await write(ada, key, { until: PAST }, 'archive');
    await write(ada, 'old/deleted', { until: FUTURE }, 'archive');
    await write(ada, 'changed', { until: FUTURE });
    const moves = [await move(ada, 'old/', 'old/', 'archive'), await move(ada, 'single', 'single', 'archive')];
    const records = [{ key: 'changed', fields: [{ field, to: JSON.stringify(PAST) }] }];
    const change = await ada.call('startTableChange', { bucket, records });
    await ada.call('deleteRecord', { bucket, key: 'old/deleted' });
    await team.until(async () => assert.deepEqual(await keysOn(ada), []));
    for (const job of [change.id, ...moves.map((one) => one.job)]) await undo(team, ada, job);
    await team.pass(2 * MINUTE_MS);
    assert.deepEqual([await keysOn(ada, 'archive'), await keysOn(ada)], [['old/a', 'single'], ['changed']]);
    assert.deepEqual(await valuesOn(ada, 'changed'), [{ until: FUTURE }]);
  });
}

// @tier ci, portable
test('a move into a bucket, a restore and a mirror warn of its rule', TIMEOUT, async (t) => {
  const { team, ada } = await form(t, ['ada']);
  await write(ada, 'a', {}, 'archive');
  await ada.call('setExpiry', { bucket, afterS: 3_600 });
  const warned = { expiryWarnings: [{ bucket, afterS: 3_600 }] };
  assert.partialDeepStrictEqual(await move(ada, 'a', 'a', 'archive'), warned);
  assert.equal((await move(ada, 'a', 'b')).expiryWarnings, undefined);
  await ada.call('setBackups', { dir: join(team.dir, 'backups') });
  const { file } = (await ada.call('runBackup', {})).last!;
  assert.partialDeepStrictEqual(await ada.call('restoreBackup', { file, dryRun: true }), warned);
  const dir = join(team.dir, 'mirrored');
  const { expiryWarnings } = await ada.call('startMirror', { bucket, dir, dryRun: true });
  assert.match(expiryWarnings?.[0]?.message ?? '', /3600 s.*from the disk/);
});

for (const n of ['all', 1] as const)
  // @tier ci
  test(`an attachment stays as long as its note, with n = ${n}`, TIMEOUT, async (t) => {
    const { team, ada } = await form(t, ['ada', 'ben']);
    await ada.call('setBucket', { bucket, n, r: 1, w: 1 });
    const put = (key: string, contentType: string, value: string) =>
      ada.call('put', { bucket, key, value, encoding: 'utf8', contentType });
    const pictures = ['a.png', 'b.png', 'c.png', 'd.png'];
    for (const key of [...pictures, 'loose.png', 'sheet.png']) await put(key, 'image/png', key);
    await ada.call('setExpiry', { bucket, afterS: 100 });
    await team.pass(80_000);
    await put('note.md', 'text/markdown', pictures.map((key) => `![](${key})`).join());
    await write(ada, 'row', { file: '[sheet](sheet.png)' });
    await team.pass(70_000);
    await run(ada);
    assert.deepEqual(await keysOn(ada), [...pictures, 'note.md', 'row', 'sheet.png']);
    await team.until(async () => assert.deepEqual(await keysOn(ada), []));
    await ada.call('undelete', { bucket, key: 'note.md' });
    assert.deepEqual(await keysOn(ada), [...pictures, 'note.md']);
  });

test('the activity tells an expiry from a deletion, also after a restart', TIMEOUT, async (t) => {
  const { team, ada } = await form(t, ['ada']);
  await write(ada, 'a', { until: PAST });
  await ada.call('setExpiry', { bucket, field });
  await team.until(async () => assert.deepEqual(await keysOn(ada), []));
  await ada.call('undelete', { bucket, key: 'a' });
  await ada.call('deleteRecord', { bucket, key: 'a' });
  await ada.stop();
  await ada.start();
  const { entries } = await ada.call('activity', {});
  assert.deepEqual(
    entries.flatMap((entry) => (entry.kind === 'delete' ? [entry.expired] : [])),
    [undefined, true],
  );
});

test('a rule that finds no times is accepted with a warning', TIMEOUT, async (t) => {
  const { ada } = await form(t, ['ada']);
  await ada.call('setColumns', { bucket, columns: [{ field, label: 'Valid until', kind: 'date' }] });
  await write(ada, 'a', { until: FUTURE, local: '01.06.2025', unset: 0 });
  const codes = { local: 'NO_TIME', untill: 'NO_FIELD' };
  for (const [name, code] of Object.entries({ ...codes, until: undefined, unset: undefined }))
    for (const { warnings } of [
      await ada.call('setExpiry', { bucket, field: name, dryRun: true }),
      await ada.call('setExpiry', { bucket, field: name }),
      await ada.call('expiry', { bucket }),
      await run(ada),
    ])
      assert.equal(warnings?.map((one) => one.code).join(), code, name);
  assert.deepEqual(await keysOn(ada), ['a']);
});

test('a rule on a label is refused, unless records have such a field', TIMEOUT, async (t) => {
  const { ada } = await form(t, ['ada']);
  const rule = { bucket, field: 'Valid until' };
  await ada.call('setColumns', { bucket, columns: [{ field, label: rule.field, kind: 'date' }] });
  for (const dryRun of [true, false])
    await assert.rejects(ada.call('setExpiry', { ...rule, dryRun }), { code: 'BAD_REQUEST', message: /"until"/ });
  assert.deepEqual(await ada.call('expiry', { bucket }), { bucket });
  await write(ada, 'b', { [rule.field]: FUTURE });
  await ada.call('setExpiry', rule);
  assert.equal((await ada.call('localExpiry', { bucket })).warnings, undefined);
  await write(ada, 'b', { until: PAST });
  assert.partialDeepStrictEqual(await run(ada), { deleted: 0, warnings: [{ code: 'LABEL' }] });
});

test('a time in milliseconds expires once, when it has passed', TIMEOUT, async (t) => {
  const { team, ada } = await form(t, ['ada']);
  await write(ada, 'past', { until: Date.parse(PAST) });
  await write(ada, 'soon', { until: team.clock.wallMs() + 3 * MINUTE_MS });
  await write(ada, 'never', { until: Number.MAX_SAFE_INTEGER });
  assert.equal((await ada.call('setExpiry', { bucket, field })).warnings, undefined);
  await team.until(async () => assert.deepEqual(await keysOn(ada), ['never', 'soon']));
  await ada.call('undelete', { bucket, key: 'past' });
  await team.pass(5 * MINUTE_MS);
  assert.deepEqual(await keysOn(ada), ['never', 'past']);
});

test('a rule of release 0.10 reads only seconds, until it is removed', TIMEOUT, async (t) => {
  const { team, ada } = await form(t, ['ada']);
  const { engine, team: teamId } = ada.member.backend.activeSession.expiry;
  await ada.call('setExpiry', { bucket, field });
  // That release keeps the registers that it does not know.
  const path = ['rule'];
  await team.run(
    RULES.update(engine, bucket, (registers, stampAfter) => {
      const stamp = stampAfter(registers.get(pathKey(path))?.stamp);
      return new Map(registers).set(pathKey(path), { path, stamp, value: { field, team: teamId } });
    }),
  );
  await write(ada, 'ms', { until: Date.parse(PAST) });
  await write(ada, 's', { until: Date.parse(PAST) / 1_000 });
  await team.pass(2 * MINUTE_MS);
  assert.deepEqual(await keysOn(ada), ['ms']);
  // A program may set its rule at each start.
  await ada.call('setExpiry', { bucket, field, siblings: true });
  assert.partialDeepStrictEqual(await run(ada), { deleted: 0, warnings: [{ code: 'MILLISECONDS' }] });
  await ada.call('removeExpiry', { bucket });
  await ada.call('setExpiry', { bucket, field });
  await team.until(async () => assert.deepEqual(await keysOn(ada), []));
});

// @tier ci, portable
test('a rule stops while its column is deleted or holds no dates', TIMEOUT, async (t) => {
  const { team, ada } = await form(t, ['ada']);
  const date = { field, label: 'Until', kind: 'date' } as const;
  const text = { ...date, kind: 'text' } as const;
  for (const columns of [[{ ...date, deleted: true }], [], [text]]) {
    await ada.call('setColumns', { bucket, columns: [date] });
    await ada.call('setExpiry', { bucket, field });
    await team.until(async () => assert.deepEqual(await keysOn(ada), []));
    await ada.call('setColumns', { bucket, columns });
    await write(ada, 'a', { until: inMs(team, -DAY_MS) });
    await team.pass(2 * MINUTE_MS);
    assert.partialDeepStrictEqual(await run(ada), { deleted: 0, paused: 'column' });
    assert.deepEqual([await keysOn(ada), await pauseOn(ada)], [['a'], 'column']);
  }
  await ada.call('setExpiry', { bucket, field });
  await team.until(async () => assert.deepEqual(await keysOn(ada), []));
});

test('a file does not expire while the search index is being rebuilt', TIMEOUT, async (t) => {
  const { team, ada } = await form(t, ['ada']);
  const index = ada.member.backend.activeSession.search.linkIndex();
  const rebuilding = t.mock.method(index, 'catchUp', () => Promise.resolve(false));
  await ada.call('put', { bucket, key: 'plan.png', value: 'AAEC', encoding: 'base64', contentType: 'image/png' });
  await ada.call('setExpiry', { bucket, afterS: 100 });
  await team.pass(3 * MINUTE_MS);
  assert.deepEqual(await keysOn(ada), ['plan.png']);
  assert.equal((await run(ada)).complete, false);
  rebuilding.mock.restore();
  await team.until(async () => assert.deepEqual(await keysOn(ada), []));
});
