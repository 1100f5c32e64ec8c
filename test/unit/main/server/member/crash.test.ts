// @tier ci
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { removeDir, temporaryDir } from '../../../../cluster/harness/member-harness.ts';
import { PATIENCE_MS, TIMEOUT } from '../../../../patience.ts';

const MAIN = join(import.meta.dirname, '../../../../../main');

/** @param fault A module that breaks the running member. */
async function assertCrashes(command: readonly string[], fault: string): Promise<void> {
  const dataDir = await temporaryDir();
  const node = ['--import', `data:text/javascript,${encodeURIComponent(fault)}`];
  const options = ['--data-dir', dataDir, '--no-mdns', '--no-dht', '--listen', '/ip4/127.0.0.1/tcp/0'];
  try {
    const run = promisify(execFile)(process.execPath, [...node, ...command, ...options], { timeout: PATIENCE_MS });
    await assert.rejects(run, { code: 70, stderr: /"level":50.*broken invariant/ });
  } finally {
    await removeDir(dataDir);
  }
}

test('a service logs an uncaught error, and exits with the code of a crash', TIMEOUT, () =>
  assertCrashes(
    [join(MAIN, 'cli/index.ts'), 'start'],
    `process.stdout.write = () => setImmediate(() => { throw new Error('broken invariant'); });`,
  ),
);

test('an unhandled rejection stops the desktop’s member and is logged', TIMEOUT, () =>
  assertCrashes(
    // Electron 37 and later run utility processes in this mode.
    [
      '--unhandled-rejections=warn',
      '-e',
      'require(process.argv[1]).runUtility()',
      join(MAIN, 'server/member/utility.ts'),
    ],
    `process.parentPort = { on() {}, postMessage() { Promise.reject(new Error('broken invariant')); } };`,
  ),
);
