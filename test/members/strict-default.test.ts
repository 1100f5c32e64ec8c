/** Strict quorums are the default. Sloppy quorums and offline work are choices, in teams with more members than copies. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { describeGap, refusedGap } from '../../main/shared/read-gaps.ts';
import { hasCode, readKey } from '../../main/shared/reads.ts';
import { PARTS_BUCKET } from '../../p2p/index.ts';
import { decodeMessage } from '../../p2p/wire/codec.ts';
import { isGossip } from '../../p2p/wire/message.ts';
import { type Device, formTeam, type VirtualTeam } from './virtual-team.ts';

const bucket = 'stock';
const KEYS = Array.from({ length: 16 }, (_, index) => `key-${index}`);
const FIVE = ['ada', 'ben', 'cleo', 'dev', 'eve'] as const;
const NO_QUORUM = { code: 'QUORUM_UNREACHABLE' } as const;

const engineOf = (device: Device) => device.member.backend.activeSession.engine;
const text = (key: string, value: string) =>
  ({ bucket, key, value, encoding: 'utf8', contentType: 'text/plain' }) as const;

/** Replaces the value of each key, and returns the keys whose write was acknowledged. */
async function replaceAll(writer: Device, contexts: ReadonlyMap<string, string>): Promise<string[]> {
  const acknowledged: string[] = [];
  for (const [key, context] of contexts)
    await writer.call('put', { ...text(key, 'new'), context }).then(
      () => acknowledged.push(key),
      (error: unknown) => assert.ok(hasCode(error, NO_QUORUM.code)),
    );
  return acknowledged;
}

async function seed(team: VirtualTeam, writer: Device): Promise<Map<string, string>> {
  const contexts = new Map<string, string>();
  for (const key of KEYS) contexts.set(key, (await writer.call('put', text(key, 'old'))).context);
  await team.pass(5_000);
  return contexts;
}

/** The keys that read as old, without a mark or an error. */
async function silentMisses(reader: Device, keys: readonly string[]): Promise<string[]> {
  const missed: string[] = [];
  for (const key of keys) {
    const read = await reader.call('get', { bucket, key }).catch((error: unknown) => {
      assert.ok(hasCode(error, NO_QUORUM.code));
    });
    if (read && read.maybeStale !== true && read.siblings[0]?.value !== 'new') missed.push(key);
  }
  return missed;
}

/** Stops handoff and repair. */
function allowOnlyReads({ network }: VirtualTeam): void {
  network.loses = (frame) => {
    const message = decodeMessage(frame);
    return !isGossip(message) && !/^read(-group)?(-reply)?$/.test(message.kind);
  };
}

/** Returns the owners of a key, and the other devices. */
async function rolesOf(team: VirtualTeam, key: string): Promise<{ owners: Device[]; others: Device[] }> {
  const { primaries } = await team.devices[0]!.call('placement', { bucket, key });
  const isOwner = ({ member }: Device) => primaries.includes(member.backend.memberId);
  return { owners: team.devices.filter(isOwner), others: team.devices.filter((device) => !isOwner(device)) };
}

for (const sloppy of [undefined, true])
  test(`QP-134 two of four members write and stop: no get misses a write in silence, with sloppy=${sloppy}`, async (t) => {
    const { team, ada, ben, cleo, dev } = await formTeam(t, ['ada', 'ben', 'cleo', 'dev']);
    if (sloppy) await ada.call('setBucket', { bucket, sloppy });
    const contexts = await seed(team, ada);
    for (const device of [cleo, dev]) await device.stop();
    const acknowledged = await replaceAll(ada, contexts);
    assert.equal(acknowledged.length === KEYS.length, sloppy === true);
    assert.ok(acknowledged.length > 0);
    for (const device of [ada, ben]) await device.stop();
    for (const device of [cleo, dev]) await device.start();
    await team.pass(30_000);
    assert.deepEqual(await silentMisses(cleo, acknowledged), []);
  });

test('QP-134 a sloppy get finds a write that online fallbacks have yet to hand off', async (t) => {
  const { team, ada } = await formTeam(t, FIVE);
  await ada.call('setBucket', { bucket, sloppy: true });
  const [key = ''] = KEYS;
  const context = (await seed(team, ada)).get(key) ?? '';
  const { owners, others } = await rolesOf(team, key);
  await team.separate(owners, others);
  await others[0]!.call('put', { ...text(key, 'new'), context });
  assert.deepEqual(await silentMisses(owners[0]!, [key]), []);

  allowOnlyReads(team);
  await team.heal();
  await team.pass(5_000);
  for (const device of team.devices) {
    const { siblings, maybeStale } = await device.call('get', { bucket, key });
    assert.deepEqual([siblings.map(({ value }) => value), maybeStale], [['new'], undefined]);
  }
});

test('QP-134 a read that fails only because its bucket is sloppy gives the step, and the step works', async (t) => {
  const { team, ada } = await formTeam(t, FIVE);
  await ada.call('setBucket', { bucket, sloppy: true });
  await seed(team, ada);
  const [key = ''] = KEYS;
  const { owners, others } = await rolesOf(team, key);
  const [reader] = owners as [Device];
  for (const device of others) await device.stop();
  const gap = refusedGap(await reader.call('get', { bucket, key }), {}) ?? assert.fail('the read is not marked');
  const message = describeGap(gap, await reader.call('members', {}), '--reachable');
  for (const part of [...others.map(({ name }) => name), 'sloppy: false']) assert.ok(message.includes(part), message);

  await reader.call('setBucket', { bucket, sloppy: false });
  assert.equal(refusedGap(await reader.call('get', { bucket, key }), {}), undefined);
});

test('QP-134 a list and a history are marked while offline fallbacks may hold a sloppy write', async (t) => {
  const { team, ada } = await formTeam(t, [...FIVE, 'fay', 'gus']);
  await seed(team, ada);
  const [key = ''] = KEYS;
  const { owners, others } = await rolesOf(team, key);
  const [reader] = owners as [Device];
  const off = others.slice(0, 2);
  const ids = off.map(({ member }) => member.backend.memberId).sort();
  for (const device of off) await device.stop();
  const { partition } = await reader.call('placement', { bucket, key });
  const unheard = async () => {
    const engine = engineOf(reader);
    const outcomes = await team.run(
      Promise.all([
        engine.execute({ kind: 'list', bucket, prefix: '', limit: 10, partition }),
        engine.execute({ kind: 'history', bucket, key }),
      ]),
    );
    return outcomes.map((outcome) => ('unheard' in outcome ? outcome.unheard?.toSorted() : outcome.kind));
  };
  assert.deepEqual(await unheard(), ['listed', 'history']);
  await reader.call('setBucket', { bucket, sloppy: true });
  assert.deepEqual(await unheard(), [ids, ids]);
});

test('QP-135 a program’s settings leave a bucket strict, a stored flag stays, and Ringleaf’s own buckets are sloppy', async (t) => {
  const { ada } = await formTeam(t, ['ada']);
  const isSloppy = (name: string) => engineOf(ada).bucketSettings(name).sloppy;
  await ada.call('setBucket', { bucket, historyDays: 5 });
  await ada.call('setBucket', { bucket: 'carts', sloppy: true });
  await ada.call('setBucket', { bucket: 'carts', historyDays: 5 });
  await ada.stop();
  await ada.start();
  assert.deepEqual(['unset', bucket, 'carts', PARTS_BUCKET].map(isSloppy), [false, false, true, true]);
});

test('QP-136 a device that does not own a key works offline, and reads its own write while the owners return', async (t) => {
  const { team, ada } = await formTeam(t, FIVE);
  const [key = ''] = KEYS;
  const context = (await seed(team, ada)).get(key) ?? '';
  const { owners, others } = await rolesOf(team, key);
  const [writer, neighbour] = others as [Device, Device];
  const shownAt = async (device: Device) => {
    const read = await readKey({ get: (params) => device.call('get', params) }, { bucket, key });
    return read.siblings.map(({ value }) => value);
  };
  for (const owner of owners) await owner.stop();

  await assert.rejects(writer.call('put', { ...text(key, 'refused'), context }), NO_QUORUM);
  const saved = await writer.call('put', { ...text(key, 'both'), context, fallback: true });
  assert.equal(saved.copies.length, 2);
  await assert.rejects(writer.call('get', { bucket, key }), NO_QUORUM);
  assert.deepEqual(await shownAt(neighbour), ['both']);

  await neighbour.stop();
  await writer.call('put', { ...text(key, 'alone'), context: saved.context, w: 'any' });
  assert.deepEqual(await shownAt(writer), ['alone']);

  allowOnlyReads(team);
  for (const owner of owners.slice(1)) {
    await owner.start();
    await team.pass(2_000);
    assert.deepEqual(await shownAt(writer), ['alone']);
  }
});
