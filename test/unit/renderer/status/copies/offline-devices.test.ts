import '../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { KeyPage, MemberInfo } from '../../../../../main/contract/index.ts';
import { offlineNotice } from '../../../../../renderer/status/copies/offline-notice.ts';

const { OfflineDevices } = await import('../../../../../renderer/status/copies/offline-devices.svelte.ts');

const settled = () => new Promise((resolve) => setImmediate(resolve));

function setUp() {
  const world = { asked: [] as string[], answer: { keys: [] } as KeyPage };
  const away = new OfflineDevices({
    keys: ({ bucket }) => {
      world.asked.push(bucket);
      return Promise.resolve(world.answer);
    },
  });
  /** The named members are offline and the others online. */
  const look = async (names: string, atMs: number): Promise<readonly string[]> => {
    const members = ['me', 'ann', 'ben', 'cleo'].map((memberId) => ({
      memberId,
      self: memberId === 'me',
      status: 'up' as const,
      liveness: names.split(' ').includes(memberId) ? ('down' as const) : ('alive' as const),
    }));
    away.update(members, atMs);
    await settled();
    return away.mayHaveNewer;
  };
  return { world, away, look };
}

test('a device is named while it stays offline', async () => {
  const { world, away, look } = setUp();
  away.open('notes');
  world.answer = { keys: [], maybeStale: true, away: ['ben', 'cleo'] };
  assert.deepEqual(await look('ann ben cleo', 1_000), []);
  assert.deepEqual(world.asked, [], 'no lookup may run right after startup');
  assert.deepEqual(await look('ann ben cleo', 9_000), ['ben', 'cleo']);
  assert.deepEqual(await look('ann cleo', 10_000), ['cleo']);
  assert.deepEqual(await look('', 11_000), []);
});

test('no offline device is named while others have all saved changes', async () => {
  const { away, look } = setUp();
  away.open('notes');
  await look('ann', 0);
  assert.deepEqual(await look('ann', 9_000), []);
});

test('offline devices are looked up separately for each folder', async () => {
  const { world, away, look } = setUp();
  world.answer = { keys: [], maybeStale: true };
  await look('ann', 0);
  await look('ann', 9_000);
  away.open('notes');
  assert.deepEqual(away.mayHaveNewer, []);
  await settled();
  assert.deepEqual(away.mayHaveNewer, ['ann'], 'if no device is named, all offline devices must be listed');
  world.answer = { keys: [] };
  away.open('stock');
  await settled();
  assert.deepEqual([away.mayHaveNewer, world.asked], [[], ['notes', 'stock']]);
});

test('a removed device is not listed as offline', async () => {
  const { world, away } = setUp();
  world.answer = { keys: [], maybeStale: true };
  away.open('notes');
  const old = { memberId: 'old', self: false, status: 'removed', liveness: 'down' } satisfies Partial<MemberInfo>;
  for (const atMs of [0, 9_000]) away.update([old], atMs);
  await settled();
  assert.deepEqual(away.mayHaveNewer, []);
});

test('the line names up to three devices', () => {
  const words = (count: number) =>
    offlineNotice(['Attic', 'Barn', 'Cellar', 'Desk', 'Edge'].slice(0, count).toReversed());
  assert.deepEqual([0, 1, 2, 5].map(words), [
    '',
    'Attic isn’t connected and may have newer changes.',
    'Attic and Barn aren’t connected and may have newer changes.',
    'Attic, Barn and 3 more aren’t connected and may have newer changes.',
  ]);
});
