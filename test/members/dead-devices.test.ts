// @tier ci
/** Devices die, and nobody removes them. The others restore their copies, and report what is at risk. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { test, type TestContext } from 'node:test';
import { orWithoutQuorum } from '../../main/base/engine/offline-fallback.ts';
import { decodeManifest } from '../../main/base/formats/manifest.ts';
import { writeKey } from '../../main/data/files/calls.ts';
import { PARTS_BUCKET } from '../../p2p/index.ts';
import { keyRef } from '../../p2p/ring/position.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam, type VirtualTeam } from './virtual-team.ts';

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
const LAST_OWNER = { code: 'BAD_REQUEST', message: /only copies.*--force/ };
const PARTITIONS = 8;
const KEYS = Array.from({ length: 24 }, (_, index) => `k${index}`);
/** Has the default settings. */
const bucket = 'notes';
/** Keeps its history for ten years. */
const DRAFT = { bucket: 'drafts', key: 'offer' };
const FILE = { bucket, key: 'site.zip' };
/** Is on every device. */
const FOLDER = 'shared';
const HOURS_MAX = 12;

const sessionOf = (device: Device) => device.member.backend.activeSession;
const living = (team: VirtualTeam) => team.devices.filter(({ isRunning }) => isRunning);
const valuesOf = (versions: readonly { readonly value?: string | null }[]) => versions.map(({ value }) => value);
const copiesAt = async (device: Device) => (await device.call('status', {})).copies;
const findingAt = async (device: Device, id: string) =>
  (await device.call('doctor', {})).findings.find((finding) => finding.id === id);

/** Reads as the window does. */
function read(device: Device, name: typeof DRAFT) {
  return orWithoutQuorum(
    () => device.call('get', name),
    () => device.call('get', { ...name, r: 'one' }),
  );
}

/** A page may be shorter than its limit. */
async function keysAt(device: Device): Promise<string[]> {
  let page = await device.call('keys', { bucket });
  const rows = [...page.keys];
  for (let pages = 0; page.next !== undefined && pages < KEYS.length; pages += 1) {
    page = await device.call('keys', { bucket, after: page.next });
    rows.push(...page.keys);
  }
  return rows.map(({ key }) => key);
}

async function historyAt(device: Device) {
  const { versions } = await orWithoutQuorum(
    () => device.call('history', DRAFT),
    () => device.call('history', { ...DRAFT, r: 'one' }),
  );
  return valuesOf(versions);
}

async function save(device: Device, name: typeof DRAFT, value: string): Promise<void> {
  const { context } = await read(device, name);
  const write = { ...name, ...(context && { context }), value, contentType: 'text/plain' };
  await device.call('put', { ...write, encoding: 'utf8', fallback: true });
}

async function skipDays(team: VirtualTeam, days: number): Promise<void> {
  await team.pass(5_000);
  team.clock.jump(days * DAY_MS);
  await team.pass(10_000);
}

/** Like `team.until`, for work that runs every few minutes or hourly. */
async function inHours(team: VirtualTeam, check: () => Promise<void>): Promise<void> {
  for (let hour = 0; hour < HOURS_MAX; hour += 1) {
    try {
      return await check();
    } catch {
      await team.skip(HOUR_MS);
      await team.pass(10_000);
    }
  }
  await check();
}

/** Five devices with keys, a history and a large file, of which no device keeps a local copy. */
async function office(t: TestContext) {
  const { team, ada } = await formTeam(t, ['ada', 'ben', 'cleo', 'dan', 'eve'], { partitions: PARTITIONS });
  const ids = new Map(team.devices.map((device) => [device, device.member.backend.memberId]));
  for (const device of team.devices) await device.call('limitLocalCopies', { bytesMax: 0 });
  await ada.call('setBucket', { bucket: DRAFT.bucket, historyDays: 3_650 });
  await ada.call('beginBucket', { bucket: FOLDER });
  await team.pass(5_000);
  await save(ada, { bucket: FOLDER, key: 'plan' }, 'plan');
  for (const key of KEYS) await save(ada, { bucket, key }, key);
  for (const value of ['first', 'second', 'current']) await save(ada, DRAFT, value);
  const session = sessionOf(ada);
  const bytes = randomBytes(2_000_000);
  const upload = session.files.uploads.store({ ...FILE, contentType: 'application/zip' }, Readable.from([bytes]));
  const { value, contentType } = await team.run(upload);
  await team.run(writeKey({ session, engine: () => session.engine }, { ...FILE, contentType }, value));
  const manifest = decodeManifest(value, contentType)!;
  const parts = manifest.parts.map(({ key }) => ({ bucket: PARTS_BUCKET, key }));
  const names = [...KEYS.map((key) => ({ bucket, key })), DRAFT, FILE, ...parts];
  await team.pass(5_000);

  /** Keys whose value is their name. Each new device adds two. */
  const records = [...KEYS.map((key) => ({ bucket, key })), { bucket: FOLDER, key: 'plan' }];

  async function holdersOf(name: typeof DRAFT): Promise<Device[]> {
    const ref = keyRef(name.bucket, name.key, PARTITIONS);
    const rows = await Promise.all(living(team).map(({ store }) => store.read(ref)));
    return living(team).filter((_, index) => rows[index] !== undefined);
  }
  async function expectCopies(least: number, most = Infinity): Promise<void> {
    for (const name of names) {
      const { length } = await holdersOf(name);
      assert.ok(length >= least && length <= most, `${name.key} has ${length} copies`);
    }
  }
  async function expectToOpen(device: Device): Promise<void> {
    for (const name of records) assert.deepEqual(valuesOf((await read(device, name)).siblings), [name.key]);
    assert.equal((await read(device, FILE)).siblings.length, 1);
    assert.deepEqual(await keysAt(device), [...KEYS, FILE.key].sort());
    assert.deepEqual(await historyAt(device), ['second', 'first']);
    assert.ok(bytes.equals(await team.run(buffer(sessionOf(device).files.read(manifest)))));
  }
  /** The device dies, a new one joins at once, and a year passes. */
  async function replace(dead: Device): Promise<void> {
    await dead.crash();
    const { invite } = await living(team)[0]!.call('invite', {});
    const successor = await team.add(`${dead.name}2`);
    await successor.call('join', { invite });
    await successor.call('limitLocalCopies', { bytesMax: 0 });
    await team.pass(10_000);
    for (const name of [FOLDER, DRAFT.bucket].map((one) => ({ bucket: one, key: successor.name }))) {
      await successor.call('put', {
        ...name,
        value: name.key,
        encoding: 'utf8',
        contentType: 'text/plain',
        fallback: true,
      });
      records.push(name);
      if (name.bucket !== FOLDER) names.push(name);
    }
    await skipDays(team, 365);
    await inHours(team, async () => {
      await expectCopies(3);
      const copies = await copiesAt(successor);
      assert.deepEqual([copies?.absent.at(-1)?.name, copies?.partitions], [dead.name, 0]);
    });
  }
  return { team, idOf: (device: Device) => ids.get(device)!, holdersOf, expectCopies, expectToOpen, replace };
}

async function replaceAll(t: TestContext, manner: 'singly' | 'together'): Promise<void> {
  const { team, idOf, expectCopies, expectToOpen, replace } = await office(t);
  const dead = [...team.devices];
  for (const device of dead) {
    await replace(device);
    await expectToOpen(living(team).at(-1)!);
  }
  for (const device of living(team)) await expectToOpen(device);

  const admin = living(team)[0]!;
  for (const members of manner === 'singly' ? dead.map((one) => [idOf(one)]) : [dead.map(idOf)]) {
    await admin.call('removeMembers', { members, force: true });
    // A read may be refused during the transfers, but must not miss.
    for (const device of living(team))
      await expectToOpen(device).catch((error: { code?: string }) => {
        if (error.code !== 'QUORUM_UNREACHABLE') throw error;
      });
    await team.skip(HOUR_MS);
  }
  await inHours(team, () => expectCopies(3, 3));
  // The collector frees a part in its second hourly sweep.
  await team.skip(3 * HOUR_MS);
  for (const device of living(team)) {
    await expectToOpen(device);
    const { membership, copies } = await device.call('status', {});
    assert.deepEqual([membership?.status, copies, device.errors], ['up', undefined, []]);
  }
}

// @tier full
test('all devices are replaced in five years, and then removed singly', TIMEOUT, (t) => replaceAll(t, 'singly'));

test('all devices are replaced in five years, and then removed together', TIMEOUT, (t) => replaceAll(t, 'together'));

test('an owner returns with an edit after the Trash was emptied', TIMEOUT, async (t) => {
  const { team, holdersOf, expectCopies } = await office(t);
  const edited = { bucket, key: KEYS[0]! };
  const [laptop, desk] = (await holdersOf(edited)) as [Device, Device];
  await team.separate([laptop]);
  await save(laptop, edited, 'edited');
  await laptop.stop();
  await team.heal();
  await skipDays(team, 8);
  await inHours(team, () => expectCopies(3));
  for (const key of KEYS.slice(1))
    await desk.call('delete', { bucket, key, context: (await desk.call('get', { bucket, key })).context });
  await desk.call('emptyTrash', {});
  await skipDays(team, 40);
  await laptop.start();
  await inHours(team, async () => {
    assert.equal((await desk.call('emptying', {})).emptying, null);
    assert.equal((await holdersOf(edited)).length, 3);
  });
  for (const device of team.devices) {
    assert.deepEqual(
      (await device.call('keys', { bucket })).keys.map(({ key }) => key),
      [edited.key, FILE.key],
    );
    assert.deepEqual(valuesOf((await device.call('get', edited)).siblings), ['edited']);
    for (const key of KEYS.slice(1))
      assert.ok(!valuesOf((await device.call('history', { bucket, key })).versions).includes(key));
  }
});

// @tier quick
test('an absence is a note after a week, and a warning after 30 days', TIMEOUT, async (t) => {
  const { team, ada, cleo } = await formTeam(t, ['ada', 'ben', 'cleo'], { partitions: PARTITIONS });
  const { memberId: member } = cleo.member.backend;
  await cleo.crash();
  await skipDays(team, 6);
  assert.equal(await copiesAt(ada), undefined);
  await skipDays(team, 2);
  const expected = { absent: [{ member, name: 'cleo', days: 8 }], partitions: PARTITIONS, fewest: 2, isUrgent: false };
  await inHours(team, async () => assert.deepEqual(await copiesAt(ada), expected));
  assert.equal((await findingAt(ada, 'long-absent'))?.severity, 'note');
  assert.doesNotMatch(JSON.stringify(await ada.call('doctor', {})), /no action is needed/);
  assert.match(await ada.member.backend.metrics.text(), /^ringleaf_under_replicated_partitions 8$/m);
  await skipDays(team, 22);
  await inHours(team, async () => assert.equal((await findingAt(ada, 'long-absent'))?.severity, 'warning'));
  assert.match(await ada.member.backend.metrics.text(), /^ringleaf_copies_at_risk 1$/m);
  assert.match(await ada.member.backend.metrics.text(), /^ringleaf_ready 1$/m);
  assert.equal((await ada.call('removeMember', { member })).warning, undefined);
  assert.equal(await copiesAt(ada), undefined);
});

// @tier full: six whole members; test/sim/standby checks the rule
test('SB-9 a holiday is a note in a team with only folders', TIMEOUT, async (t) => {
  const names = ['ada', 'ben', 'cleo', 'dan', 'eve', 'fay'] as const;
  const { team, ada } = await formTeam(t, names, { partitions: PARTITIONS });
  await ada.call('beginBucket', { bucket: FOLDER });
  await save(ada, { bucket: FOLDER, key: 'plan' }, 'plan');
  await team.pass(5_000);
  const idOf = (device: Device) => device.member.backend.memberId;
  const owners = sessionOf(ada).engine.ownersOf(bucket, 'unwritten');
  for (const device of team.devices.filter((one) => owners.includes(idOf(one)))) await device.stop();
  const [last, others] = [living(team)[0]!, living(team).slice(1)];
  await skipDays(team, 8);
  await inHours(team, async () => assert.equal((await copiesAt(last))?.absent.length, 3));
  const calm = { partitions: 0, isUrgent: false };
  assert.partialDeepStrictEqual(await copiesAt(last), calm);
  assert.equal((await findingAt(last, 'long-absent'))?.severity, 'note');
  assert.ok((await last.call('removalRisk', { members: [...owners] })).partitions > 0);

  await last.stop();
  await last.start();
  await team.until(async () => assert.ok(await copiesAt(last)));
  assert.partialDeepStrictEqual(await copiesAt(last), calm);

  for (const [index, device] of others.entries()) {
    await device.stop();
    await skipDays(team, 8);
    const expected = { fewest: 2 - index, isUrgent: index === 1 };
    await inHours(team, async () => assert.partialDeepStrictEqual(await copiesAt(last), expected));
  }
});

test('the last of three devices reports that one copy is left', TIMEOUT, async (t) => {
  const { team, ada, ben, cleo } = await formTeam(t, ['ada', 'ben', 'cleo'], { partitions: PARTITIONS });
  await cleo.crash();
  await skipDays(team, 8);
  await inHours(team, async () => assert.equal((await copiesAt(ada))?.fewest, 2));
  await ben.crash();
  await skipDays(team, 8);
  await inHours(team, async () => assert.partialDeepStrictEqual(await copiesAt(ada), { fewest: 1, isUrgent: true }));
});

// @tier ci, portable
test('a join names the devices that it waits for', TIMEOUT, async (t) => {
  const { team, ada, ben, cleo } = await formTeam(t, ['ada', 'ben', 'cleo'], { partitions: PARTITIONS });
  for (const device of [ben, cleo]) await device.crash();
  const dan = await team.add('dan');
  await dan.call('join', { invite: (await ada.call('invite', {})).invite });
  await team.until(async () => assert.match((await findingAt(dan, 'first-sync'))!.todo.join(), /ben and cleo/));
  const admitters = (await dan.call('members', {})).map(({ name, admittedBy }) => [name, admittedBy]);
  const { memberId } = ada.member.backend;
  assert.deepEqual(Object.fromEntries(admitters), { ada: undefined, ben: memberId, cleo: memberId, dan: memberId });
  await ben.start();
  await team.until(async () => assert.equal((await dan.call('status', {})).transfers.waitingFor, undefined));
});

test('the removal of a last owner needs force', TIMEOUT, async (t) => {
  const { team, idOf, holdersOf } = await office(t);
  const owners = await holdersOf(DRAFT);
  for (const owner of owners) await owner.crash();
  const [admin, members] = [living(team)[0]!, owners.map(idOf)];
  assert.equal((await admin.call('removalRisk', { members: members.slice(1) })).partitions, 0);
  assert.ok((await admin.call('removalRisk', { members })).partitions > 0);
  await skipDays(team, 8);
  await inHours(team, async () => assert.partialDeepStrictEqual(await copiesAt(admin), { fewest: 0, isUrgent: true }));
  const advice = (await findingAt(admin, 'long-absent'))!.todo.join();
  assert.match(advice, /Turn on/);
  assert.doesNotMatch(advice, /remove/i);
  // The ring names new owners after each removal, but they have nobody to fetch from.
  for (const member of members) {
    await assert.rejects(admin.call('removeMember', { member }), LAST_OWNER);
    assert.equal((await admin.call('members', {})).find(({ memberId }) => memberId === member)?.status, 'up');
    const { status, warning = '' } = await admin.call('removeMember', { member, force: true });
    assert.equal(status, 'removed');
    assert.match(warning, /only copies/);
    assert.equal((await admin.call('removeMember', { member })).status, 'removed');
  }
});

test('the owners of a partition are not all removed without force, together or one by one', TIMEOUT, async (t) => {
  const { team, idOf, holdersOf } = await office(t);
  const owners = await holdersOf(DRAFT);
  for (const owner of owners) await owner.crash();
  const [admin, members] = [living(team)[0]!, owners.map(idOf)];
  await assert.rejects(admin.call('removeMembers', { members }), LAST_OWNER);
  for (const member of members.slice(1)) await admin.call('removeMember', { member });
  await assert.rejects(admin.call('removeMembers', { members }), LAST_OWNER);
  const removed = await admin.call('removeMembers', { members, force: true });
  assert.ok(removed.every(({ status }) => status === 'removed'));
});
