import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { parseStartOptions } from '../../../../../main/base/device/options.ts';
import { startMember } from '../../../../../main/server/member/member.ts';

test('a restarted member lists the writes from before', async (t) => {
  const dir = await mkdtemp(join(tmpdir(), 'ringleaf-activity-'));
  t.after(() => rm(dir, { recursive: true }));
  const alone = ['--data-dir', dir, '--no-mdns', '--no-dht', '--listen', '/ip4/127.0.0.1/tcp/0'];
  const start = (...args: string[]) =>
    startMember(parseStartOptions([...alone, ...args], {}), () => undefined, {
      passphrase: () => Promise.reject(new Error('none is needed')),
      keychain: undefined,
    });
  const first = await start('--create-team', 'Shed', '--partitions', '8');
  await first.dispatch
    .call('put', { bucket: 'Notes', key: 'Saw', value: 'sharp', encoding: 'utf8', contentType: 'text/plain' })
    .finally(() => first.stop());
  const second = await start();
  const { entries } = await second.dispatch.call('activity', {}).finally(() => second.stop());
  assert.deepEqual(
    entries.flatMap((entry) => (entry.kind === 'put' ? [entry.key] : [])),
    ['Saw'],
  );
});
