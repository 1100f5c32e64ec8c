// @tier ci
/** The size of the files that the window loads before its first paint, and the client's build. */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { before, test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { build, PROJECT_ROOT } from '../../../main/scripts/build.ts';
import { TIMEOUT } from '../../patience.ts';

const DIST = join(PROJECT_ROOT, 'dist/renderer');
const FIRST_BYTES_MAX = 400_000;

before(async () => {
  await build({ only: ['renderer', 'client'] });
});

/** The files that index.html references, and their static imports. */
function firstFiles(): Set<string> {
  const named = (text: string, pattern: RegExp): string[] => [...text.matchAll(pattern)].map((match) => match[1] ?? '');
  const files = new Set(named(readFileSync(join(DIST, 'index.html'), 'utf8'), /(?:src|href)="\.\/(assets\/[^"]+)"/g));
  for (const file of files) {
    if (!file.endsWith('.js')) continue;
    for (const other of named(readFileSync(join(DIST, file), 'utf8'), /(?:from|import)\s*["']\.\/([^"']+\.js)["']/g))
      files.add(`assets/${other}`);
  }
  return files;
}

test('the first bundle is below 400 kB; screens load later', () => {
  const files = firstFiles();
  assert.ok(
    [...files].some((file) => file.endsWith('.js')),
    'the page names a script',
  );
  const bytes = [...files].reduce((sum, file) => sum + gzipSync(readFileSync(join(DIST, file))).length, 0);
  assert.ok(bytes < FIRST_BYTES_MAX, `the first bundle has ${bytes} bytes gzipped`);
  const later = readdirSync(join(DIST, 'assets')).filter((file) => !files.has(`assets/${file}`));
  for (const chunk of [
    'codemirror',
    'WelcomeView',
    'ConflictScreen',
    'InboxView',
    'RingView',
    'SettingsView',
    'HomeView',
    'form-chunk',
    'HistoryDrawer',
    'TrashView',
    'QrCode',
    'read-picture',
    'ExportDialog',
    'ImportDialog',
    'german',
  ]) {
    assert.ok(
      later.some((file) => file.startsWith(`${chunk}-`) && file.endsWith('.js')),
      `${chunk} is a chunk of its own`,
    );
  }
});

test('the client loads no file but its WebSocket', () => {
  // A dynamic import would break programs that Rollup bundles into one file.
  for (const [file, imports] of Object.entries({ 'index.js': ['from "./websocket.js'], 'websocket.js': null })) {
    const source = readFileSync(join(PROJECT_ROOT, 'dist/client', file), 'utf8');
    assert.deepEqual(source.match(/(from|import)[ (]*["'`]\.[^"'`]*/g), imports, `${file} must load no further file`);
  }
});

const node = (...args: string[]) =>
  spawnSync(process.execPath, args, { cwd: PROJECT_ROOT, encoding: 'utf8', ...TIMEOUT });

test('an uncaught error of the client quotes a short line of source', () => {
  const { stderr } = node('-e', `import('ringleaf').then(({ connect }) => connect({ dataDir: 'absent' }))`);
  assert.match(stderr, /NO_CONNECTION/);
  const longest = Math.max(...stderr.split('\n').map((line) => line.length));
  assert.ok(longest < 500, `a line has ${longest} characters`);
});

test('require gets the ES module where it can, and CommonJS elsewhere', () => {
  const same = `import('ringleaf').then(({ connect }) => assert.equal(connect, require('ringleaf').connect))`;
  assert.equal(node('-e', same).stderr, '');
  const all = `for (const path of ['', '/member', '/testing']) require('ringleaf' + path)`;
  assert.equal(node('--no-experimental-require-module', '-e', all).stderr, '');
});
