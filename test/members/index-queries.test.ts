// @tier ci
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as v from 'valibot';
import type { Asked, AskOptions, Gathered } from '../../main/data/index-queries/question.ts';
import { keyRef } from '../../p2p/index.ts';
import { INDEX_ANSWER_BYTES, INDEX_QUERY_BYTES } from '../../p2p/wire/limits.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam, type VirtualTeam } from './virtual-team.ts';

const PARTITIONS = 16;
/** Each member answers with the names of its assigned partitions. */
const SHARE = { name: 'share', params: v.pipe(v.string(), v.regex(/^x*$/)), result: v.array(v.string()) };

type Fault = (asked: Asked) => Promise<string[] | void>;

const sessionOf = (device: Device) => device.member.backend.activeSession;
const layoutOf = (device: Device, bucket: string) => sessionOf(device).membership.indexRing.layouts([bucket])[0]!;
const slotsOf = (...buckets: string[]) =>
  buckets.flatMap((bucket) => Array.from({ length: PARTITIONS }, (_, at) => `${bucket} ${at}`)).sort();
const put = (device: Device, bucket: string, key = 'k', value = 'v') =>
  device.call('put', { bucket, key, value, encoding: 'utf8', contentType: 'text/plain' });

function assertCovers({ own, others, uncovered }: Gathered<string[]>, ...buckets: string[]): void {
  assert.deepEqual({ slots: [own, ...others].flat().sort(), uncovered }, { slots: slotsOf(...buckets), uncovered: [] });
}

function register(team: VirtualTeam, device: Device, faults = new Map<Device, Fault>()) {
  const ask = sessionOf(device).indexQueries.register(SHARE, async (_, asked) => {
    const slots = [...asked.share.partitions].flatMap(([bucket, all]) => all.map((one) => `${bucket} ${one}`));
    return (await faults.get(device)?.(asked)) ?? slots;
  });
  return (options?: AskOptions, params = '') => team.run(ask(params, options));
}

function settled(team: VirtualTeam): Promise<void> {
  return team.until(() => {
    for (const device of team.devices) {
      const { engine } = sessionOf(device);
      assert.deepEqual([engine.transfers().owed, engine.overview().alive], [0, team.devices.length]);
      assert.equal(
        sessionOf(device).membership.ownership.placementId(),
        sessionOf(team.devices[0]!).membership.ownership.placementId(),
      );
    }
  });
}

test('questions cover the ring', TIMEOUT, async (t) => {
  const { team, ada, ben, cy, dan, eve } = await formTeam(t, ['ada', 'ben', 'cy', 'dan', 'eve']);
  const peers = [ben, cy, dan, eve];
  const faults = new Map<Device, Fault>();
  const asks = new Map(team.devices.map((device) => [device, register(team, device, faults)]));
  const ask = asks.get(ada)!;
  t.afterEach(() => faults.clear());
  const whileAlone = async (check: () => Promise<void>): Promise<void> => {
    await team.separate([ada]);
    await check();
    await team.heal();
    await settled(team);
  };

  await t.test('folders need no peer, even those made while the others are offline', () =>
    whileAlone(async () => {
      await ada.call('beginBucket', { bucket: 'folder' });
      await ada.call('setBucket', { bucket: 'Ringleaf: folder empty', historyDays: 1 });
      assertCovers(await ask());
      assertCovers(await ask({ mode: 'proof' }));
    }),
  );

  await t.test('every member knows a new default bucket at once', async () => {
    await put(ada, 'plain');
    for (const one of asks.values()) assertCovers(await one(), 'plain');
    assert.equal((await ask()).own.length, layoutOf(ada, 'plain').held.size);
  });

  await t.test('a proof has two of three owners, and the only one', async () => {
    await ada.call('setBucket', { bucket: 'single', n: 1 });
    await settled(team);
    assertCovers(await ask({ mode: 'proof' }), 'plain', 'plain', 'single');
  });

  await t.test('a scope limits the buckets, and reaches each peer', async () => {
    for (const peer of peers) faults.set(peer, async ({ scope }) => assert.deepEqual(scope, ['single']));
    assertCovers(await ask({ buckets: ['plain', 'single'], scope: ['single'] }), 'single');
  });

  await t.test('slow owners are awaited, and no partition counts twice', async () => {
    for (const slow of [...peers.map((peer) => [peer]), peers]) {
      for (const peer of slow) faults.set(peer, () => team.clock.sleep(1_200));
      assertCovers(await ask(), 'plain', 'single');
      faults.clear();
    }
  });

  await t.test('a failed, invalid, oversized or missing answer costs only what nobody else owns', async () => {
    const kinds: Fault[] = [
      () => Promise.reject(new Error('The index is damaged.')),
      async () => [7] as unknown as string[],
      async () => ['x'.repeat(INDEX_ANSWER_BYTES)],
      () => team.clock.sleep(6_000),
    ];
    for (const [at, fault] of kinds.entries()) {
      faults.set(peers[at]!, fault).set(peers.at(at - 1)!, fault);
      assertCovers(await ask({ buckets: ['plain'] }), 'plain');
      assert.deepEqual((await ask()).uncovered, ['single']);
      faults.clear();
    }
  });

  await t.test('invalid or oversized parameters reach no peer’s handler', async () => {
    for (const params of ['y', 'x'.repeat(INDEX_QUERY_BYTES)]) {
      const { others, uncovered } = await ask({}, params);
      assert.deepEqual([others, uncovered], [[], ['plain', 'single']]);
    }
  });

  await t.test('a peer runs eight queries of a member at a time, and drops those that have timed out', async () => {
    const stalled = Promise.withResolvers<void>();
    const handler = t.mock.fn(() => stalled.promise);
    faults.set(ben, handler);
    await Promise.all(Array.from({ length: 12 }, () => ask({ buckets: ['single'] })));
    await team.pass(1_000);
    stalled.resolve();
    await team.idle();
    assert.equal(handler.mock.callCount(), 8);
    assertCovers(await ask({ buckets: ['single'] }), 'single');
  });

  await t.test('an offline owner matters only without others, also after `n` was raised', async () => {
    await team.separate([eve]);
    assertCovers(await ask({ buckets: ['plain'], mode: 'proof' }), 'plain', 'plain');
    assert.deepEqual((await ask()).uncovered, ['single']);
    await ada.call('setBucket', { bucket: 'single', n: 'all' });
    await team.until(() => assert.equal(sessionOf(ben).engine.bucketSettings('single').n, 'all'));
    assert.equal(sessionOf(ada).engine.holdsAll('single'), false);
    assert.deepEqual((await ask()).uncovered, ['single']);
    await team.heal();
    await settled(team);
    assertCovers(await ask(), 'plain');
  });

  await t.test('a member learns the buckets that it missed, and remembers them', async () => {
    const missed = slotsOf('missed').find((bucket) => !sessionOf(ada).membership.ownership.owns(bucket, 'k'))!;
    await whileAlone(async () => void (await put(ben, missed)));
    await team.until(async () =>
      assert.match(Buffer.from((await ada.store.meta('index-queries/'))[0]!.bytes).toString(), /missed/),
    );
    await whileAlone(async () => {
      await ada.stop();
      await ada.start();
      const { own, uncovered } = await register(team, ada)();
      assert.deepEqual([own.sort(), uncovered], [slotsOf(missed, 'plain'), [missed, 'plain']]);
    });
  });

  await t.test('a joining member answers only for the partitions that it has fetched', async () => {
    const refs = slotsOf('a', 'b').map((key) => keyRef('folder', key, PARTITIONS));
    for (const { key } of refs) await put(ben, 'folder', key, 'v'.repeat(10_000));
    team.network.shape('fay', { bytesPerSecond: 100_000, delayMs: 20, queueMs: 100 });
    const fay = await team.add('fay');
    await fay.call('join', { invite: (await ada.call('invite', {})).invite });
    const askFay = register(team, fay);
    const first = await askFay();
    assert.ok(first.uncovered.length > 0 || first.others.flat().some((slot) => slot.startsWith('plain')));
    const lacking: string[] = [];
    await team.until(async () => {
      const { held, isFullyLocal } = layoutOf(fay, 'folder');
      for (const ref of refs) if (held.has(ref.partition) && !(await fay.store.read(ref))) lacking.push(ref.key);
      assert.ok(isFullyLocal);
    });
    assert.deepEqual(lacking, []);
    await settled(team);
  });

  await t.test('a reader answers from its copy, may ask, and is not asked', async () => {
    await ada.call('enableAccess', { enabled: true });
    const reader = await team.join('reader', ada, { access: 'reader' });
    const askReader = register(team, reader, faults);
    await team.until(async () => assertCovers(await askReader()));
    await team.until(async () =>
      assertCovers(await askReader({ buckets: ['plain'], mode: 'proof' }), 'plain', 'plain', 'plain'),
    );
    faults.set(reader, async () => ['from the reader']);
    assertCovers(await asks.get(ben)!({ buckets: ['plain'] }), 'plain');
  });
});
