/** `ringleaf start` as a process of its own. */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { startMember } from '../../../../../main/server/member/member.ts';
import { parseStartOptions } from '../../../../../main/base/device/options.ts';
import { realParts } from '../../../../../main/server/member/parts.ts';

/** The only pending work is a timeout that does not keep the process alive. */
const WAITS = `
  import { start } from ${JSON.stringify(new URL('../../../../../main/server/member/start.ts', import.meta.url).href)};
  import { realParts } from ${JSON.stringify(new URL('../../../../../main/server/member/parts.ts', import.meta.url).href)};
  const openKey = () => new Promise((_, reject) => AbortSignal.timeout(50).addEventListener('abort', () => reject(new Error('nobody answered'))));
  process.exitCode = await start(['--data-dir', process.argv[1]], process.env, { ...realParts, openKey });
`;

// @tier ci, portable
test('a start that waits on a timeout still reports its result', () => {
  const dir = mkdtempSync(join(tmpdir(), 'ringleaf-start-'));
  try {
    const { status, stderr } = spawnSync(
      process.execPath,
      ['--input-type=module', '--eval', WAITS, join(dir, 'data')],
      { encoding: 'utf8' },
    );
    assert.deepEqual([status, stderr.includes('ringleaf: nobody answered')], [5, true], stderr);
  } finally {
    rmSync(dir, { recursive: true, force: true });
  }
});

test('a failed start reports the disk error and a remedy', async () => {
  const dir = mkdtempSync(join(tmpdir(), 'ringleaf-start-'));
  const start = (folder: string) => {
    const full = new Error('Database failed to open', { cause: new Error('No space left on device') });
    const asking = { passphrase: () => Promise.reject(new Error('none is needed')), keychain: undefined };
    return startMember(parseStartOptions(['--data-dir', folder], {}), () => undefined, asking, {
      ...realParts,
      openStore: () => Promise.reject(full),
    });
  };
  try {
    await assert.rejects(start(join(dir, 'data')), /cannot be opened: No space left on device\./);
    writeFileSync(join(dir, 'file'), '');
    await assert.rejects(start(join(dir, 'file')), /cannot be used: EEXIST.* Move the file/);
  } finally {
    rmSync(dir, { recursive: true, force: true });
  }
});
