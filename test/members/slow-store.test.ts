// @tier ci
/** Lists on a store that answers late, as an encrypted one does while it loads a bucket's keys. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { TIMEOUT } from '../patience.ts';
import { formTeam } from './virtual-team.ts';

const bucket = 'orders';

/** Ada's store lists nothing before the delay that `stall` sets has passed. The one key is a conflict. */
async function slowTeam(t: TestContext, others: readonly string[], r: number) {
  let ready = Promise.resolve();
  const formed = await formTeam(t, ['ada', ...others], {
    adapt: (parts, device) => ({
      ...parts,
      async openStore(dir) {
        const store = await parts.openStore(dir);
        if (device !== 'ada') return store;
        return {
          ...store,
          list: (query) => ready.then(() => store.list(query)),
          conflicts: (query) => ready.then(() => store.conflicts(query)),
          buckets: () => ready.then(() => store.buckets()),
        };
      },
    }),
  });
  const [{ team }, ada] = [formed, formed.team.devices[0]!];
  await ada.call('setBucket', { bucket, r });
  for (const value of ['a', 'b'])
    await ada.call('put', { bucket, key: 'k', value, encoding: 'utf8', contentType: 'text/plain' });
  const stall = (ms: number): void => void (ready = team.clock.sleep(ms));
  return { team, ada, stall };
}

test('CQ-171 a list waits for its own store', TIMEOUT, async (t) => {
  const { ada, stall } = await slowTeam(t, [], 1);
  for (const here of [false, true]) {
    stall(13_000);
    const { keys, ...marks } = await ada.call('keys', { bucket, here });
    assert.deepEqual([keys.map(({ key }) => key), marks], [['k'], {}]);
  }
  stall(13_000);
  const { conflicts, ...marks } = await ada.call('conflicts', {});
  assert.deepEqual([conflicts.length, marks], [1, {}]);
  stall(13_000);
  assert.deepEqual(await ada.call('buckets', {}), { buckets: [bucket] });
});

test('CQ-171 a list is partial once its own store has hung for 30 s', TIMEOUT, async (t) => {
  const { team, ada, stall } = await slowTeam(t, [], 1);
  const startMs = team.clock.nowMs();
  stall(40_000);
  assert.equal((await ada.call('keys', { bucket })).partial?.length, 16);
  assert.equal(team.clock.nowMs() - startMs, 30_000);
  await team.pass(10_000);
});

test('CQ-171 a list does not wait for a store that peers can replace', TIMEOUT, async (t) => {
  const { team, ada, stall } = await slowTeam(t, ['ben', 'cy'], 2);
  const startMs = team.clock.nowMs();
  stall(13_000);
  assert.equal((await ada.call('keys', { bucket, here: true })).keys.length, 1);
  assert.ok(team.clock.nowMs() - startMs < 2_500);
  await team.pass(13_000);
});

test('CQ-171 a reader whose team is offline waits for its copy', TIMEOUT, async (t) => {
  const { team, ada, stall } = await slowTeam(t, ['ben'], 1);
  const ben = team.devices[1]!;
  const memberId = (await ada.call('members', {})).find(({ self }) => self)!.memberId;
  await ben.call('enableAccess', { enabled: true });
  await ben.call('setAccess', { memberId, access: 'reader' });
  await team.until(() => assert.ok(ada.member.backend.activeSession.engine.standing().hasCopy));
  await ben.stop();
  stall(13_000);
  assert.equal((await ada.call('keys', { bucket })).keys.length, 1);
  stall(13_000);
  assert.deepEqual((await ada.call('buckets', {})).buckets, [bucket]);
});
