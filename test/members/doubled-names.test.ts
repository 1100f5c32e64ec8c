// @tier ci
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'workshop';
/** Ada and Ben each insert a line at the `@`. */
const FILES = [
  { key: 'cutter.toml', text: '[laser]\n@', lines: ['power = 40\n', 'power = 80\n'] },
  { key: 'trials.ipynb', text: '[\n@]\n', lines: ['"oak"\n', '"ash"\n'] },
  { key: 'Plan.md', text: 'Text\n\n@', lines: ['[^1]: By Ada\n', '[^1]: By Ben\n'] },
] as const;

const read = (device: Device, key: string) => device.call('get', { bucket, key, r: 'one' });

async function save(device: Device, side?: 0 | 1): Promise<void> {
  for (const { key, text, lines } of FILES) {
    const { context } = await read(device, key);
    const value = text.replace('@', side === undefined ? '' : lines[side]);
    await device.call('put', {
      bucket,
      key,
      value,
      ...(context !== '' && { context }),
      encoding: 'utf8',
      contentType: 'text/plain',
      fallback: true,
    });
  }
}

test('members ask about a doubled name or broken JSON', TIMEOUT, async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  await ada.call('beginBucket', { bucket });
  await save(ada);
  await team.pass(10_000);
  await team.separate([ada], [ben]);
  await save(ada, 0);
  await save(ben, 1);
  await team.heal();
  await team.pass(60_000);
  for (const { key } of FILES) assert.equal((await read(ada, key)).siblings.length, 2, key);
  assert.deepEqual([ada.errors, ben.errors], [[], []]);
});
