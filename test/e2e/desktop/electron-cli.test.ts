// @tier ci
// @needs electron
/** Tests the CLI inside Electron, as the installed app runs it. */
import assert from 'node:assert/strict';
import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { after, before, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { CLI_SWITCH, HEADLESS_SWITCHES, SWAPPED_SWITCH } from '../../../main/desktop/cli-mode.ts';
import { removeDir, type RunningMember, startMember, temporaryDir } from '../../cluster/harness/member-harness.ts';
import { TIMEOUT } from '../../patience.ts';
import { provideDesktopBuild, provideElectron } from '../../provide/index.ts';

/** Several times larger than a pipe buffer. */
const VALUE = 'x'.repeat(900_000);
const READ_PAUSE_MS = 100;

let dir: string;
let member: RunningMember;
let electron: string;
let appDir: string;

before(async () => {
  appDir = join(await provideDesktopBuild(), 'dist/main');
  electron = (await provideElectron()).executablePath;
  dir = await temporaryDir();
  member = await startMember(join(dir, 'member'), 'desk', ['--create-team', 'Lab', '--partitions', '8']);
  for (const [key, body] of [
    ['one', VALUE],
    ['two', VALUE],
    ['two', 'sibling'],
  ] as const) {
    assert.equal(
      (await member.ask('PUT', `/v1/buckets/notes/keys/${key}`, { headers: { 'content-type': 'text/plain' }, body }))
        .status,
      200,
    );
  }
});
after(async () => {
  await member.stop();
  await removeDir(dir);
});

test('a slow reader gets all output and the exit code', TIMEOUT, async () => {
  const [value, siblings, backup, misuse] = await Promise.all([
    readSlowly(ringleaf('get', 'notes', 'one')),
    readSlowly(ringleaf('get', 'notes', 'two', '--json')),
    readSlowly(ringleaf('export')),
    readSlowly(ringleaf('get', 'notes', 'one', '\u0001'.repeat(100_000))),
  ]);
  assert.deepEqual([value.code, value.stdout.length, value.stderr], [0, VALUE.length, '']);
  assert.deepEqual([siblings.code, (JSON.parse(siblings.stdout) as { siblings: unknown[] }).siblings.length], [3, 2]);
  assert.deepEqual([backup.code, backup.stdout.length], [0, (await member.ask('GET', '/v1/export')).text.length]);
  assert.equal(misuse.code, 1);
  assert.match(misuse.stderr.slice(100_000), /is an unexpected argument[^]*for details\.\n$/);
});

test('a reader closing the pipe early is not an error', TIMEOUT, async () => {
  for (const command of [['get', 'notes', 'one'], ['export']]) {
    const child = ringleaf(...command);
    child.stdout.once('data', () => child.stdout.destroy());
    assert.deepEqual(await Promise.all([once(child, 'exit'), slowText(child.stderr)]), [[0, null], '']);
  }
});

test('output to a full disk is an error', TIMEOUT, async () => {
  const child = spawn('sh', ['-c', 'exec "$@" > /dev/full', 'sh', electron, ...argsOf(['get', 'notes', 'one'])], {
    env: environment(),
  });
  const { code, stderr } = await readSlowly(child);
  assert.equal(code, 1);
  assert.match(stderr, /couldn't write all output: ENOSPC/);
});

test('values and errors follow the swapped descriptors of the Windows command', TIMEOUT, async () => {
  const swapped = (...command: string[]) =>
    readSlowly(spawn(electron, [SWAPPED_SWITCH, ...argsOf(command)], { env: environment() }));
  const [value, misuse] = await Promise.all([swapped('get', 'notes', 'one'), swapped('get', 'notes', 'one', 'more')]);
  assert.deepEqual([value.code, value.stderr.length, value.stdout], [0, VALUE.length, '']);
  assert.deepEqual([misuse.code, misuse.stderr], [1, '']);
  assert.match(misuse.stdout, /is an unexpected argument/);
});

test('a command killed by a signal does not report success', TIMEOUT, async () => {
  const child = ringleaf('watch', 'notes');
  await once(child.stdout, 'data');
  child.kill('SIGTERM');
  assert.deepEqual(await once(child, 'exit'), [null, 'SIGTERM']);
});

test('without a member, the advice is to open the app', TIMEOUT, async () => {
  const { code, stderr } = await readSlowly(ringleaf('status', '--data-dir', join(dir, 'closed')));
  assert.equal(code, 5);
  assert.match(stderr, /no member is running on .*closed\. Open the Ringleaf app/);
});

function ringleaf(...args: string[]): ChildProcessWithoutNullStreams {
  return spawn(electron, argsOf(args), { env: environment() });
}

function argsOf(command: readonly string[]): readonly string[] {
  return [...HEADLESS_SWITCHES, appDir, CLI_SWITCH, '--', ...command];
}

function environment(): NodeJS.ProcessEnv {
  return { ...process.env, ELECTRON_RUN_AS_NODE: undefined, RINGLEAF_DATA_DIR: member.dataDir, TMPDIR: dir };
}

async function readSlowly(
  child: ChildProcessWithoutNullStreams,
): Promise<{ code: number | null; stdout: string; stderr: string }> {
  const [stdout, stderr] = await Promise.all([slowText(child.stdout), slowText(child.stderr), once(child, 'exit')]);
  return { code: child.exitCode, stdout, stderr };
}

async function slowText(stream: Readable): Promise<string> {
  let text = '';
  for await (const chunk of stream) {
    text += String(chunk);
    await sleep(READ_PAUSE_MS);
  }
  return text;
}
