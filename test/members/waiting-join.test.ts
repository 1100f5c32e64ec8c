// @tier ci
/** A join waits for offline devices. The new device is usable meanwhile, and says what ends the wait. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { decodeMessage } from '../../p2p/wire/codec.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam, type VirtualTeam } from './virtual-team.ts';

const bucket = 'Stock';
const ROW = { bucket, key: 'Bell' };
const CONTENT = { value: '{"price":1}', encoding: 'utf8', contentType: 'application/json' } as const;
const PLAIN_REFUSAL = {
  code: 'QUORUM_UNREACHABLE',
  message: /\(copies saved: 1\)\. Bring more devices online, or use fallback=true to write to the reachable ones\.$/,
};

const transfersAt = async (device: Device) => (await device.call('status', {})).transfers;
const put = (device: Device) => device.call('put', { bucket, key: device.name, ...CONTENT });
const adviceAt = async (device: Device) =>
  (await device.call('doctor', {})).findings.find(({ id }) => id === 'first-sync')!.todo.join();
const untilCaughtUp = (team: VirtualTeam, device: Device) =>
  team.until(async () => assert.equal((await transfersAt(device)).caughtUp, true), 60_000);

async function startJoin(team: VirtualTeam, inviter: Device): Promise<Device> {
  const joiner = await team.add('eve');
  await joiner.call('join', { invite: (await inviter.call('invite', {})).invite });
  return joiner;
}

test('a joiner with all that is online can work, also alone after a restart', TIMEOUT, async (t) => {
  const { team, ada, ben, cleo, dan } = await formTeam(t, ['ada', 'ben', 'cleo', 'dan']);
  await ada.call('beginBucket', { bucket });
  await ada.call('put', { ...ROW, ...CONTENT });
  await team.pass(5_000);
  for (const device of [ben, cleo, dan]) await device.stop();
  let fetches = 0;
  team.network.loses = (frame) => decodeMessage(frame).kind === 'fetch-keys' && (fetches += 1) > 0;
  const eve = await startJoin(team, ada);
  await team.until(() => assert.ok(fetches > 0));
  assert.equal((await transfersAt(eve)).caughtUp, undefined);
  team.network.loses = () => false;
  await untilCaughtUp(team, eve);

  const work = async (price: string): Promise<void> => {
    assert.equal((await eve.call('status', {})).membership?.status, 'joining');
    await eve.call('patch', { ...ROW, fields: [{ field: 'price', to: price }], fallback: true });
    const { siblings } = await eve.call('get', { ...ROW, here: true });
    assert.deepEqual(
      siblings.map(({ value }) => value),
      [`{"price":${price}}`],
    );
    for (const folder of [bucket, `Folder ${price}`]) {
      await eve.call('beginBucket', { bucket: folder });
      await eve.call('put', { bucket: folder, key: price, ...CONTENT, fallback: true });
      assert.ok((await eve.call('keys', { bucket: folder, here: true })).keys.some(({ key }) => key === price));
    }
  };
  await work('2');
  for (const device of [ada, eve]) await device.stop();
  await eve.start();
  assert.equal((await transfersAt(eve)).caughtUp, true);
  await work('3');
});

test('a team of two that replaces a dead device is told to remove it', TIMEOUT, async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  const member = ben.member.backend.memberId;
  await ben.crash();
  await assert.rejects(put(ada), PLAIN_REFUSAL);
  const eve = await startJoin(team, ada);
  await untilCaughtUp(team, eve);
  assert.match(await adviceAt(eve), /ben is offline.*remove it in Team if/);
  for (const device of [ada, eve])
    await assert.rejects(put(device), {
      code: 'QUORUM_UNREACHABLE',
      facts: { needed: 2, acks: 1, durable: 1 },
      message: /^Not enough devices responded \(1 of 2 needed\).* ben is offline.*If ben is lost or broken, remove it/,
    });

  await eve.call('removeMember', { member });
  await team.until(async () => {
    assert.equal((await eve.call('status', {})).membership?.status, 'up');
    for (const device of [ada, eve]) assert.equal((await put(device)).acks, 2);
  });
  assert.equal((await transfersAt(eve)).caughtUp, undefined);
});

test('nothing advises removing a device that may have the only copy', TIMEOUT, async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  await ada.call('setBucket', { bucket: 'scratch', n: 1 });
  await ben.crash();
  const eve = await startJoin(team, ada);
  await untilCaughtUp(team, eve);
  assert.equal((await transfersAt(eve)).mayHaveOnlyCopies, true);
  assert.equal(await adviceAt(eve), 'Syncing is waiting for ben. Start Ringleaf on that device.');
  for (const device of [ada, eve]) await assert.rejects(put(device), PLAIN_REFUSAL);
});

test('a condition that was compared without the next owners is marked, and keeps its quorum', TIMEOUT, async (t) => {
  const { team, ada, ben, cleo } = await formTeam(t, ['ada', 'ben', 'cleo']);
  for (const device of [ben, cleo]) await device.stop();
  const eve = await startJoin(team, ada);
  await untilCaughtUp(team, eve);
  await eve.stop();
  await ben.start();
  await team.pass(40_000);
  let marked = 0;
  for (let index = 0; index < 30; index += 1) {
    const name = { bucket, key: `k${index}` };
    await assert.rejects(ada.call('patch', { ...name, fields: [], add: [{ field: 'n', amount: '1' }] }), {
      code: 'NOT_FOUND',
    });
    await assert.rejects(ada.call('patch', { ...name, fields: [{ field: 'n', to: '1' }] }), { code: 'NOT_FOUND' });
    const written = await ada.call('put', { ...name, ...CONTENT, ifAbsent: true });
    const { maybeStale } = await ada.call('get', name);
    assert.deepEqual([written.maybeStale, written.needed], [maybeStale, 2]);
    if (maybeStale) marked += 1;
  }
  assert.ok(marked > 0);
});
