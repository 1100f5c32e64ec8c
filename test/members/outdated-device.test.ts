/** A team in which ada's transport refuses ben's hello. Cleo still syncs with both, as a device with 0.11 does. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import type { Parts } from '../../main/base/engine/engine.ts';
import type { PeerEvent } from '../../p2p/index.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'notes';

const write = (device: Device, key: string) =>
  device.call('put', { bucket, key, value: key, encoding: 'utf8', contentType: 'text/plain', w: 'one' });
const keysOn = async (device: Device) => (await device.call('keys', { bucket, here: true })).keys.map(({ key }) => key);

async function setUp(t: TestContext) {
  const handlers = new Map<string, (event: PeerEvent) => void>();
  const adapt = (parts: Parts, name: string): Parts => ({
    ...parts,
    async startHost(init) {
      const host = await parts.startHost(init);
      const onPeer: typeof host.transport.onPeer = (handler) => {
        handlers.set(name, handler);
        host.transport.onPeer(handler);
      };
      return { ...host, transport: { ...host.transport, onPeer } };
    },
  });
  const { team, ada, ben, cleo } = await formTeam(t, ['ada', 'ben', 'cleo'], { partitions: 8, adapt });
  const { memberId } = await ben.call('status', {});
  const refuse = (): void => handlers.get('ada')?.({ kind: 'outdated', member: memberId });
  const behind = async () => (await ada.call('status', {})).level?.behind;
  async function benAtAda() {
    const { liveness, release } = (await ada.call('members', {})).find((one) => one.memberId === memberId)!;
    return { liveness, release };
  }
  team.network.bridges.add('cleo');
  await team.separate([ben]);
  refuse();
  return { team, ada, ben, cleo, memberId, refuse, behind, benAtAda };
}

test('MB-174 MB-199 MB-200 a refused device is offline and named, and syncs after its update', TIMEOUT, async (t) => {
  const { team, ada, ben, cleo, memberId, refuse, behind, benAtAda } = await setUp(t);
  const expectRefused = async (): Promise<void> => {
    await team.pass(60_000);
    assert.deepEqual(await benAtAda(), { liveness: 'down', release: null });
    assert.deepEqual(await behind(), [{ memberId, name: 'ben', understood: 4, release: null }]);
  };
  await expectRefused();
  assert.partialDeepStrictEqual((await ada.call('doctor', {})).findings, [
    { id: 'too-old', seen: ['ben runs an older version of Ringleaf. Update it to sync.'] },
  ]);

  const logged: string[] = [];
  ada.onLog = (_, message) => void logged.push(message);
  for (let dial = 0; dial < 5; dial += 1) await team.pass(1_000).then(refuse);
  assert.deepEqual(logged, []);

  await ada.stop();
  await ada.start();
  await expectRefused();

  await cleo.stop();
  await write(ada, 'of-ada');
  await write(ben, 'of-ben');
  await ben.stop();
  await team.heal();
  await ben.start();
  for (const device of [ada, ben])
    await team.until(async () => assert.deepEqual(await keysOn(device), ['of-ada', 'of-ben']));
  assert.deepEqual(await benAtAda(), { liveness: 'alive', release: (await ben.call('status', {})).version });
  assert.deepEqual([await behind(), await ada.store.meta('self/refused-release/')], [[], []]);
});

test('MB-200 the refusal of a removed device is forgotten', TIMEOUT, async (t) => {
  const { team, ada, cleo, memberId } = await setUp(t);
  const rows = async (): Promise<number> => (await team.run(ada.store.meta('self/refused-release/'))).length;
  await team.until(async () => assert.equal(await rows(), 1));
  await cleo.call('removeMember', { member: memberId });
  await team.until(async () => assert.equal(await rows(), 0));
});
