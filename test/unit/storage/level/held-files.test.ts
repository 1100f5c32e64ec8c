/** Opening LevelDB on Windows while another program, such as a virus scanner, holds one of its files. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { StoreLockedError } from '../../../../storage/base/errors.ts';
import type { Level } from '../../../../storage/level/level.ts';
import { openWhenReleased } from '../../../../storage/level/held-files.ts';

/** Opens a database whose first `failures` attempts fail, while a file is held during the first `holds`. */
async function attemptsToOpen(failures: number, holds: number, code = 'LEVEL_IO_ERROR'): Promise<number> {
  let attempts = 0;
  const cause = Object.assign(new Error('IO error: store/000007.dbtmp: Zugriff verweigert'), { code });
  const open = () => (++attempts > failures ? Promise.resolve() : Promise.reject(new Error('not open', { cause })));
  const system = { isHeld: () => attempts <= holds, pause: () => Promise.resolve() };
  await openWhenReleased('store', () => ({ open }) as Level, system);
  return attempts;
}

test('ST-193 an open waits for a held file, also if it was released just after the failure', async () => {
  assert.equal(await attemptsToOpen(5, 5), 6);
  assert.equal(await attemptsToOpen(5, 4), 6);
  assert.equal(await attemptsToOpen(1, 0), 2);
});

test('ST-193 a file that stays held counts as a lock', async () => {
  await assert.rejects(attemptsToOpen(Infinity, Infinity), StoreLockedError);
});

test('ST-193 other failures are reported as they are', async () => {
  await assert.rejects(attemptsToOpen(2, 0), { message: 'not open' });
  await assert.rejects(attemptsToOpen(1, 1, 'LEVEL_CORRUPTION'), { message: 'not open' });
});
