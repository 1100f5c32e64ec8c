// @tier ci
/** A new PC has saved notes together with Ada. Only Ben and Cleo are on, and they still know the PC as joining. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { test, type TestContext } from 'node:test';
import { OfflineDeviceCollector } from '../../main/base/engine/away.ts';
import { expectWithRetry } from '../../main/base/engine/backoff.ts';
import { BucketScans } from '../../main/data/links/bucket-scans.ts';
import { LinkOwners } from '../../main/data/links/link-owners.ts';
import { exportLines } from '../../main/exchange/backup/transfer-export.ts';
import { HintedHandoff } from '../../p2p/handoff/hinted-handoff.ts';
import type { ListOutcome } from '../../p2p/index.ts';
import { Coverage, type ListRequest } from '../../p2p/listing/coverage.ts';
import { CoveragePlan } from '../../p2p/listing/coverage-plan.ts';
import { Replies } from '../../p2p/reads/replies.ts';
import { decodeMessage } from '../../p2p/wire/codec.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam, type VirtualTeam } from './virtual-team.ts';

const NOTES = Array.from({ length: 10 }, (_, index) => `note-${index}`);
const PICTURES = ['linked.png', 'loose.png'];
const WAIT_MS = 120_000;
const bucket = 'notes';

const engineOf = (device: Device) => device.member.backend.activeSession.engine;
const isRepair = (frame: Uint8Array) => decodeMessage(frame).kind.startsWith('tree');
/** Sloppy, so that any two devices can acknowledge any key. */
const write = (by: Device, into: string, key: string, contentType = 'text/markdown', value = 'content') =>
  by.call('put', { bucket: into, key, value, encoding: 'utf8', contentType, sloppy: true });

async function addPictures(by: Device): Promise<void> {
  await by.call('beginBucket', { bucket: 'Desk' });
  for (const key of PICTURES) await write(by, 'Desk', key, 'image/png');
}

/** The pictures that expiry would keep as linked; `undefined` if it lacks a proof and keeps all. */
async function linkedPictures(team: VirtualTeam, by: Device): Promise<string | undefined> {
  const { linked } = await team.run(by.member.backend.activeSession.links.linkedFiles('Desk', PICTURES, []));
  return linked && [...linked].join();
}

async function assertOnlyLooseExpires(by: Device): Promise<void> {
  await by.call('setExpiry', { bucket: 'Desk', afterS: 10 });
  await by.call('runExpiry', { bucket: 'Desk', trustWriteTimes: true });
  assert.equal((await by.call('keys', { bucket: 'Desk' })).keys.map(({ key }) => key).join(), 'linked.png');
}

/** Alters the engine's listings until the test ends. */
function mutateLists({ mock }: TestContext, mutate: (page: ListOutcome, request: ListRequest) => ListOutcome): void {
  const list: Coverage['list'] = Reflect.get(Coverage.prototype, 'list');
  mock.method(Coverage.prototype, 'list', function (this: Coverage, ...[request, respond]: Parameters<typeof list>) {
    list.call(this, request, (page) => respond(page.kind === 'listed' ? mutate(page, request) : page));
  });
}

async function savePastBen(t: TestContext, prepare?: (ada: Device) => Promise<void>) {
  const { team, ada, ben, cleo } = await formTeam(t, ['ada', 'ben', 'cleo']);
  await prepare?.(ada);
  await team.pass(5_000);
  for (const device of [ada, cleo]) await device.stop();
  const pc = await team.add('pc');
  await pc.call('join', { invite: (await ben.call('invite', {})).invite });
  await team.pass(10_000);
  for (const device of [pc, ben]) await device.stop();
  for (const device of [ada, pc]) await device.start();
  await team.until(async () => assert.equal((await pc.call('status', {})).membership?.status, 'up'), WAIT_MS);
  for (const key of NOTES) await team.until(() => write(pc, bucket, key, 'text/markdown', '![](/Desk/linked.png)'));
  for (const device of [ada, pc]) await device.stop();
  for (const device of [ben, cleo]) await device.start();
  await team.pass(20_000);
  await ben.call('setBackups', { dir: join(team.dir, 'backups') });
  const backUp = async () => {
    const last = (await ben.call('runBackup', {})).last ?? assert.fail('no backup');
    return { ...last, away: last.away?.map((member) => engineOf(ben).nameOf(member)).toSorted() };
  };
  return { team, ada, ben, pc, backUp };
}

for (const kind of ['bucket', 'folder'])
  test(`CQ-175 a ${kind} whose latest notes are in the next ring`, TIMEOUT, async (t) => {
    const { team, ada, ben, pc, backUp } = await savePastBen(t, async (by) => {
      if (kind === 'folder') await by.call('beginBucket', { bucket });
      await addPictures(by);
      await write(by, bucket, 'first');
      await write(by, 'cache', 'session', 'application/octet-stream');
    });
    const keysIn = async (name: string) => (await ben.call('keys', { bucket: name })).keys.map(({ key }) => key);
    const expire = (name: string, dryRun = false) =>
      ben.call('runExpiry', { bucket: name, trustWriteTimes: true, dryRun });
    const listMarks = async () => [
      (await ben.call('keys', { bucket })).maybeStale,
      (await ben.call('keys', { bucket, here: true })).maybeStale,
      (await ben.call('buckets', {})).maybeStale,
      (await ben.call('rows', { bucket })).maybeStale,
      (await ben.call('trashContents', { bucket })).maybeStale,
    ];

    await t.test('lists are marked', async () => {
      assert.deepEqual(await keysIn(bucket), ['first']);
      assert.deepEqual(await listMarks(), [true, true, true, true, true]);
    });

    await t.test('a history is marked whenever the get is', async () => {
      const marks = new Set<true | undefined>();
      for (const key of NOTES) {
        const { maybeStale } = await ben.call('get', { bucket, key });
        assert.equal((await ben.call('history', { bucket, key })).maybeStale, maybeStale);
        marks.add(maybeStale);
      }
      assert.ok(marks.has(true));
    });

    await t.test('a strict export is marked before its first line, and is not refused', async () => {
      const onStale = t.mock.fn();
      const lines = exportLines(engineOf(ben), bucket, { onStale });
      await team.run(lines.next());
      assert.equal(onStale.mock.callCount(), 1);
      await team.run(Readable.from(lines).toArray());
    });

    await t.test('the backup is made, and is incomplete despite earlier sign-offs', async () => {
      const { signedOff } = await team.run(expectWithRetry(engineOf(ben), { kind: 'roll-call' }, 'roll-call'));
      assert.notDeepEqual(signedOff, []);
      const { verified, complete, away, file } = await backUp();
      assert.deepEqual([verified, complete, away], [true, false, ['ada', 'pc']]);
      assert.match(readFileSync(file, 'utf8'), /"key":"first"/);
    });

    await t.test('caught: a sign-off excuses an unheard member like any offline owner', async (mutant) => {
      mutateLists(mutant, ({ unheard, ...page }) => ({ ...page, ...(unheard && { away: unheard }) }));
      mutant.mock.getter(Replies.prototype, 'unheard', () => []);
      assert.notDeepEqual((await backUp()).away, ['ada', 'pc']);
    });

    await t.test('CQ-176 files stay, but a value without an extension expires', async () => {
      for (const name of ['Desk', 'cache']) await ben.call('setExpiry', { bucket: name, afterS: 10 });
      assert.partialDeepStrictEqual(await expire('Desk'), { complete: false, filesKept: true });
      await expire('cache');
      assert.deepEqual([await keysIn('Desk'), await keysIn('cache')], [['linked.png', 'loose.png'], []]);
    });

    await t.test('caught: expiry ignores the unheard members', async ({ mock }) => {
      mock.method(CoveragePlan.prototype, 'unheard', () => []);
      mock.getter(Replies.prototype, 'unheard', () => []);
      assert.equal((await expire('Desk', true)).deleted, 2);
    });

    await t.test('caught: a walk drops the marks of its pages', async ({ mock }) => {
      mock.method(OfflineDeviceCollector.prototype, 'note', () => undefined);
      assert.ok((await listMarks()).includes(undefined));
    });

    await t.test('the settled ring marks nothing, with one device off', async () => {
      for (const device of [ada, pc]) await device.start();
      await team.pass(15_000);
      await ada.crash();
      await team.pass(10_000);
      assert.deepEqual(await keysIn(bucket), ['first', ...NOTES]);
      assert.ok(!(await listMarks()).includes(true));
      assert.equal((await backUp()).complete, true);
      await expire('Desk');
      assert.deepEqual(await keysIn('Desk'), ['linked.png']);
    });
  });

test('CQ-175 a backup and the list of buckets are marked if only the next ring knows a bucket', TIMEOUT, async (t) => {
  const { ben, backUp } = await savePastBen(t);
  assert.partialDeepStrictEqual(await backUp(), { complete: false, away: ['ada', 'pc'] });
  assert.deepEqual(await ben.call('buckets', {}), { buckets: [], maybeStale: true });
  await t.test('caught: the list of buckets ignores the unheard members', async ({ mock }) => {
    mock.method(CoveragePlan.prototype, 'unheard', () => []);
    assert.deepEqual(await ben.call('buckets', {}), { buckets: [] });
  });
});

test('CQ-176 a link counts as soon as its device returns, before any repair', TIMEOUT, async (t) => {
  const { team, ada, ben } = await savePastBen(t, async (by) => {
    await by.call('beginBucket', { bucket });
    await addPictures(by);
  });
  team.network.loses = isRepair;
  t.mock.method(HintedHandoff.prototype, 'drain', () => undefined);
  await ada.start();
  await team.pass(5_000);
  await t.test('caught: expiry trusts a local copy that differs', async (mutant) => {
    mutateLists(mutant, (page) => ({ ...page, digest: 0n }));
    assert.equal(await linkedPictures(team, ben), '');
  });
  await assertOnlyLooseExpires(ben);
});

test('CQ-176 beside a dead joiner, expiry reads the notes and takes the unlinked file', TIMEOUT, async (t) => {
  const { team, ada, ben, cleo } = await formTeam(t, ['ada', 'ben', 'cleo', 'dan']);
  await addPictures(ada);
  await write(cleo, bucket, 'note', 'text/markdown', '![](/Desk/linked.png)');
  await ada.call('beginBucket', { bucket: 'Other' });
  await write(ada, 'Other', 'first');
  await team.pass(15_000);
  const scans = t.mock.method(BucketScans.prototype, 'scan');
  assert.equal(await linkedPictures(team, ben), 'linked.png');
  assert.equal(scans.mock.calls.map(({ arguments: [one] }) => one.bucket).join(), 'Desk', 'while the ring is settled');
  team.network.loses = isRepair;
  const pc = await team.add('pc');
  await pc.call('join', { invite: (await ben.call('invite', {})).invite });
  await team.pass(3_000);
  await pc.crash();
  await team.pass(10_000);
  // Stands for owners that the note has not reached.
  t.mock.method(LinkOwners.prototype, 'entries', async () => ({ rows: [], uncovered: [] }));
  await t.test('caught: expiry trusts the indexes while owners change', async (mutant) => {
    mutateLists(mutant, (page) => ({ ...page, ownersChanging: false }));
    assert.equal(await linkedPictures(team, ben), '');
  });
  await t.test('a doubt that only the scan meets keeps the files', async (inner) => {
    mutateLists(inner, (page, request) => (request.bucket === bucket ? { ...page, unheard: ['pc'] } : page));
    assert.equal(await linkedPictures(team, ben), undefined);
  });
  await assertOnlyLooseExpires(ben);
});
