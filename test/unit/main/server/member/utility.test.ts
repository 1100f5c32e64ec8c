// @tier ci
/** The member as the desktop's utility process, with a fake of Electron's parent port. */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { removeDir, temporaryDir } from '../../../../cluster/harness/member-harness.ts';
import { PATIENCE_MS, TIMEOUT } from '../../../../patience.ts';

const UTILITY = join(import.meta.dirname, '../../../../../main/server/member/utility.ts');
/** Rejects a promise once the member reports that it is ready. */
const PARENT_PORT = `process.parentPort = { on() {}, postMessage() { Promise.reject(new Error('broken invariant')); } };`;

test('an unhandled rejection stops the member and is logged', TIMEOUT, async () => {
  const dataDir = await temporaryDir();
  // Electron 37 and later run utility processes in this mode.
  const node = ['--unhandled-rejections=warn', '--import', `data:text/javascript,${encodeURIComponent(PARENT_PORT)}`];
  const options = ['--data-dir', dataDir, '--no-mdns', '--no-dht', '--listen', '/ip4/127.0.0.1/tcp/0'];
  try {
    const run = promisify(execFile)(process.execPath, [...node, UTILITY, ...options], { timeout: PATIENCE_MS });
    await assert.rejects(run, { code: 1, stderr: /"level":50.*broken invariant/ });
  } finally {
    await removeDir(dataDir);
  }
});
