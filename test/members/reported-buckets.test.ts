/** A member tells its windows the buckets of which it stores no key. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam, type VirtualTeam } from './virtual-team.ts';

const KEYS = Array.from({ length: 64 }, (_, at) => `k${at}`);

/** Writes one key that `outsider` does not own. */
async function putElsewhere(writer: Device, outsider: Device, bucket: string): Promise<void> {
  const { memberId } = await outsider.call('status', {});
  for (const key of KEYS) {
    const { primaries } = await writer.call('placement', { bucket, key });
    if (primaries.includes(memberId)) continue;
    await writer.call('put', { bucket, key, value: 'v', encoding: 'utf8', contentType: 'text/plain' });
    return;
  }
  assert.fail('the outsider owns every key');
}

async function learns(team: VirtualTeam, outsider: Device, bucket: string): Promise<void> {
  await team.until(async () => assert.ok((await outsider.call('madeFolders', {})).reported?.includes(bucket)));
  assert.ok(!(await outsider.store.buckets()).includes(bucket));
}

test('a member without a key of a new bucket reports it, and its deletion, among four', TIMEOUT, async (t) => {
  const { team, ada, dan } = await formTeam(t, ['ada', 'ben', 'cy', 'dan']);
  await putElsewhere(ada, dan, 'plain');
  await learns(team, dan, 'plain');

  await ada.call('setBucket', { bucket: 'configured', historyDays: 1 });
  await team.until(async () => assert.equal((await dan.call('getBucket', { bucket: 'configured' })).historyDays, 1));
  assert.deepEqual((await dan.call('madeFolders', {})).reported, ['plain']);
  await putElsewhere(ada, dan, 'configured');
  await learns(team, dan, 'configured');

  for (const count of [1, 2]) {
    const { id } = await ada.call('startDeletion', { items: [{ bucket: 'plain', key: '', folder: true }] });
    await ada.call('awaitJob', { id });
    await team.until(() => {
      const deleted = dan.events.flatMap((event) => (event.type === 'folderDeleted' ? event.bucket : []));
      assert.deepEqual([...new Set(deleted)], ['plain'], `deletion ${count}`);
    });
    await team.pass(5_000);
    dan.events.length = 0;
    await ada.call('put', {
      bucket: 'plain',
      key: `again${count}`,
      value: 'v',
      encoding: 'utf8',
      contentType: 'text/plain',
    });
  }
});

test('a bucket with one copy is reported in a team of two, also after a separation', TIMEOUT, async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  for (const bucket of ['online', 'apart']) await ada.call('setBucket', { bucket, n: 1 });
  await team.until(async () => assert.equal((await ben.call('getBucket', { bucket: 'apart' })).n, 1));
  await putElsewhere(ada, ben, 'online');
  await learns(team, ben, 'online');

  await team.separate([ben]);
  await putElsewhere(ada, ben, 'apart');
  await team.heal();
  await learns(team, ben, 'apart');
});
