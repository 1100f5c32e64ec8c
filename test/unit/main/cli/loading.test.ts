// @tier ci, portable
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { test } from 'node:test';

const COMMAND_LINE = resolve(import.meta.dirname, '../../../../main/cli/index.ts');
const MEMBER = resolve(import.meta.dirname, '../../../../main/server/member/start.ts');

/** Writes each module that is loaded to descriptor 3, one a line. */
const TELL_MODULES = `data:text/javascript,${encodeURIComponent(`
  import { registerHooks } from 'node:module';
  import { writeSync } from 'node:fs';
  registerHooks({ load(url, context, next) { writeSync(3, url + '\\n'); return next(url, context); } });
`)}`;

function modulesOf(script: string, args: readonly string[] = []): readonly string[] {
  const ended = spawnSync(process.execPath, ['--import', TELL_MODULES, script, ...args], {
    encoding: 'utf8',
    stdio: ['ignore', 'ignore', 'pipe', 'pipe'],
  });
  assert.doesNotMatch(ended.stderr, /Error:|unknown command/);
  return (ended.output[3] ?? '').split('\n').filter((url) => url.startsWith('file:'));
}

test('a command loads neither the member nor a package', () => {
  const folder = mkdtempSync(join(tmpdir(), 'ringleaf-loading-'));
  try {
    const data = ['--data-dir', folder];
    for (const args of [
      ['--help'],
      ['completion', 'bash'],
      ['put', 'notes', 'a', 'b', ...data],
      ['ls', ...data],
      ['status', ...data],
      ['doctor', ...data],
    ]) {
      const modules = modulesOf(COMMAND_LINE, args);
      assert.ok(
        modules.some((url) => url.endsWith('/main/cli/index.ts')),
        'the hook must report loaded modules',
      );
      const heavy = modules.filter((url) =>
        /\/node_modules\/|\/storage\/|\/p2p\/(?:node|index|libp2p\/host)|\/member\/(?:start|member|engine)\.ts$/.test(
          url,
        ),
      );
      // The doctor formats its findings from a message catalogue.
      const allowed = args[0] === 'doctor' ? heavy.filter((url) => url.includes('/@fluent/bundle/')) : [];
      assert.deepEqual(heavy, allowed, `ringleaf ${args[0] ?? ''}`);
    }
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
});

test('a member leaves the libraries that parse documents to its threads', () => {
  const packages = new Set(modulesOf(MEMBER).flatMap((url) => /.*\/node_modules\/([^/]+)/.exec(url)?.[1] ?? []));
  assert.ok(packages.has('classic-level'), 'the hook must report loaded packages');
  assert.deepEqual(
    ['numfmt', 'htmlparser2'].filter((name) => packages.has(name)),
    [],
  );
});
