/** The launcher's check of Node and its compile cache, in a small copy of the checkout. */
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, readdirSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { PATIENCE_MS } from '../../patience.ts';

const COPIED = ['main/ringleaf.js', 'main/cli/input/command-first.js'];
const env = { ...process.env, NODE_COMPILE_CACHE: undefined, NODE_V8_COVERAGE: '' };

function makeCheckout(t: TestContext) {
  const root = mkdtempSync(join(tmpdir(), 'ringleaf launcher-'));
  t.after(() => rmSync(root, { recursive: true, force: true }));
  for (const path of COPIED) cpSync(join(import.meta.dirname, '../../..', path), join(root, path));
  writeFileSync(join(root, 'package.json'), '{"type":"module"}');
  const setOutput = (output: string): void => {
    const source = join(root, 'main/cli/index.ts');
    writeFileSync(source, `process.stdout.write('${output}' as string);`);
    utimesSync(source, 1, 1);
  };
  setOutput('old');
  const run = (...args: string[]): string =>
    execFileSync(process.execPath, [join(root, 'main/ringleaf.js'), ...args], {
      env,
      encoding: 'utf8',
      timeout: PATIENCE_MS,
    });
  return { cache: join(root, '.cache'), setOutput, run };
}

// @tier ci, portable
test('every command but start fills the cache, which hides no edit', (t) => {
  const { cache, setOutput, run } = makeCheckout(t);
  run('start');
  run('--data-dir', 'get', 'start');
  assert.equal(existsSync(cache), false);
  assert.equal(run('--team', 'start', 'get', 'notes', 'start'), 'old');
  assert.ok(readdirSync(cache, { recursive: true, withFileTypes: true }).some((entry) => entry.isFile()));
  setOutput('new');
  assert.equal(run('get'), 'new');
});

test('a command runs if the cache cannot be written', (t) => {
  const { cache, run } = makeCheckout(t);
  // Unlike permissions, a file in the folder's place also stops root.
  writeFileSync(cache, '');
  assert.equal(run('get'), 'old');
});

test('an old Node gets an error that says what to install', () => {
  const older = '--import=data:text/javascript,Object.defineProperty(process.versions,"node",{value:"24.2.0"})';
  const launcher = join(import.meta.dirname, '../../../main/ringleaf.js');
  const { status, stderr } = spawnSync(process.execPath, [older, launcher, '--help'], { env, timeout: PATIENCE_MS });
  assert.equal(status, 5);
  assert.match(String(stderr), /^ringleaf: Node 24\.2\.0 is too old\. Install Node 26 or newer/);
});
