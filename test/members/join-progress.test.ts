// @tier ci
/** Tests that a join can be followed on every device, with more members than copies. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { TIMEOUT } from '../patience.ts';
import { bytesOf } from './slow-laptop.ts';
import { type Device, formTeam } from './virtual-team.ts';

const KEYS = 1_000;

async function slowJoin(t: TestContext) {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben', 'cleo', 'dan'], { partitions: 256 });
  const puts = Array.from({ length: KEYS }, (_, index) => ({
    key: `k${index}`,
    value: Buffer.from(bytesOf(`${index}`, 600)).toString('base64'),
  }));
  await ada.call('batch', { bucket: 'stock', puts });
  await ada.call('beginBucket', { bucket: 'notes' });
  const van = await team.add('van');
  team.network.shape('van', { bytesPerSecond: 30_000, delayMs: 50, queueMs: 600 });
  await van.call('join', { invite: (await ada.call('invite', {})).invite });

  /** The distinct counts that each device shows until the join ends. */
  const follow = async (devices: readonly Device[]) => {
    const counts = devices.map((): number[] => []);
    await team.until(async () => {
      await team.pass(750);
      const rows = [];
      for (const device of devices) rows.push((await device.call('members', {})).find(({ name }) => name === 'van'));
      for (const [index, row] of rows.entries()) {
        const { received = 0, total = 0 } = row?.joinProgress ?? {};
        if (received < total && counts[index]?.at(-1) !== received) counts[index]?.push(received);
        assert.ok(received <= total && total <= 256);
      }
      assert.ok(rows.every((row) => row?.status === 'up' && row.joinProgress === undefined));
    });
    return counts;
  };
  return { team, ben, van, follow };
}

function assertRises(counts: readonly number[], steps: number): void {
  assert.ok(counts.length >= steps, `the device showed only ${counts.join(', ')}`);
  assert.deepEqual(
    counts,
    counts.toSorted((a, b) => a - b),
  );
}

test('the joiner and its teammate show a rising count, which ends with the join', TIMEOUT, async (t) => {
  const { team, ben, van, follow } = await slowJoin(t);
  for (const counts of await follow([van, ben])) assertRises(counts, 4);
  const { reports } = ben.member.backend.activeSession;
  await team.until(async () => assert.equal(reports.of(van.member.backend.memberId).join, undefined));
});
