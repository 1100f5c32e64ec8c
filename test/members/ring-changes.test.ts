// @tier ci
/** A team with more members than copies changes its ring and repairs under writes. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { keyRef } from '../../p2p/ring/position.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, VirtualTeam } from './virtual-team.ts';

const bucket = 'notes';
const PARTITIONS = 16;
const KEYS = Array.from({ length: 60 }, (_, index) => `k${index}`);
const [HOT, COLD] = [KEYS.slice(0, 30), KEYS.slice(30)];
const CONFIG = { requestTimeoutMaxMs: 5_000, exchangeIntervalMs: 3_000 };

const read = (device: Device, key: string) => device.store.read(keyRef(bucket, key, PARTITIONS));

async function dropHints({ store }: Device): Promise<void> {
  for (const target of await store.hintTargets()) {
    const hints = await store.hints({ target, afterId: undefined, limit: KEYS.length, bytesMax: Infinity });
    await store.commit(hints.map((hint) => ({ kind: 'hint-done', ...hint })));
  }
}

test('TR-10 a member joins, is repaired and leaves under writes', TIMEOUT, async (t) => {
  const team = new VirtualTeam(t, CONFIG);
  const ada = await team.add('ada');
  await ada.call('createTeam', { name: 'Test', partitions: PARTITIONS });
  const join = async (device: string): Promise<Device> => {
    const joiner = await team.add(device);
    await joiner.call('join', { invite: (await ada.call('invite', {})).invite });
    return joiner;
  };
  const expectMembers = async (count: number): Promise<void> => {
    const members = (await ada.call('members', {})).filter(({ status }) => status !== 'left');
    assert.deepEqual(
      members.map(({ status }) => status),
      Array<string>(count).fill('up'),
    );
  };
  const staying = [ada, await join('ben'), await join('cleo'), await join('dan')];
  await team.until(() => expectMembers(4));
  await ada.call('setBucket', { bucket, n: 3 });
  await team.pass(5_000);

  const written = new Map<string, { readonly value: string; readonly context: string }>();
  let writes = 0;
  const write = async (key: string): Promise<void> => {
    const [value, last] = [`v${(writes += 1)}`, written.get(key)];
    const params = { bucket, key, value, contentType: 'text/plain', encoding: 'utf8' as const };
    const { context } = await staying[writes % staying.length]!.call('put', {
      ...params,
      ...(last && { context: last.context }),
    });
    written.set(key, { value, context });
  };
  const writeUntil = (check: () => Promise<void>): Promise<void> =>
    team.until(async () => {
      for (let turn = 0; turn < 8; turn += 1) {
        await write(HOT[writes % HOT.length]!);
        await team.pass(250);
      }
      await check();
    }, 120_000);
  /** The owners of each key hold equal bytes, and the `tidy` devices hold no other keys. */
  const expectPlaced = async (tidy: readonly Device[]): Promise<void> => {
    const ids = new Map((await ada.call('members', {})).map((member) => [member.name, member.memberId]));
    for (const key of KEYS) {
      const { primaries } = await ada.call('placement', { bucket, key });
      const owners = team.devices.filter((device) => primaries.includes(ids.get(device.name) ?? ''));
      const copies = await Promise.all(owners.map((owner) => read(owner, key)));
      assert.deepEqual(copies, Array(3).fill(copies[0] ?? 'a copy'), `the owners of ${key} differ`);
      for (const device of tidy.filter((one) => !owners.includes(one)))
        assert.equal(await read(device, key), undefined, `${device.name} has a surplus copy of ${key}`);
    }
  };
  for (const key of KEYS) await write(key);

  const eve = await join('eve');
  await writeUntil(() => expectMembers(5));
  await writeUntil(() => expectPlaced(staying));

  await eve.stop();
  for (const key of COLD) await write(key);
  for (const device of staying) await dropHints(device);
  await eve.start();
  await writeUntil(() => expectPlaced(staying));

  const leaving = eve.member.dispatch.call('leave', {});
  await writeUntil(() => expectMembers(4));
  await team.run(leaving);
  await writeUntil(() => expectPlaced(staying));

  for (const [key, { value }] of written) {
    const { siblings } = await ada.call('get', { bucket, key, r: 'all' });
    assert.deepEqual(
      siblings.map((sibling) => sibling.value),
      [value],
    );
  }
  assert.deepEqual(
    team.devices.flatMap(({ errors }) => errors),
    [],
  );
});
