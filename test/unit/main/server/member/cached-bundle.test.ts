import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';

const MODULE = new URL('../../../../../main/server/member/cached-bundle.ts', import.meta.url).href;

test('a bundle uses its cache, unless code, cache or V8 have changed', (context) => {
  const dir = mkdtempSync(join(tmpdir(), 'ringleaf-bundle-'));
  context.after(() => rmSync(dir, { recursive: true }));
  const cache = join(dir, 'compiled', 'cache');
  // Within one process, V8 would reuse the scripts from memory.
  const script = `
    import { CachedBundle } from ${JSON.stringify(MODULE)};
    const bundle = new CachedBundle(...process.argv.slice(1));
    console.log(bundle.load('entry.cjs').read(), bundle.isStale ? 'compiled' : 'cached');
    bundle.save();`;
  const run = (...flags: string[]): string =>
    execFileSync(process.execPath, [...flags, '--input-type=module', '-e', script, dir, cache], {
      encoding: 'utf8',
    }).trim();
  const writePart = (word: string): void =>
    writeFileSync(join(dir, 'part.cjs'), `module.exports = require('./entry.cjs').name + ' ${word}';`);
  writeFileSync(
    join(dir, 'entry.cjs'),
    `exports.name = require('node:path').basename(__filename); exports.read = () => require('./part.cjs');`,
  );
  writePart('old');
  assert.equal(run(), 'entry.cjs old compiled');
  assert.equal(run(), 'entry.cjs old cached');
  writePart('new');
  assert.equal(run(), 'entry.cjs new compiled');
  writeFileSync(cache, readFileSync(cache, 'latin1').replace(' new', ' bad'), 'latin1');
  assert.equal(run(), 'entry.cjs new compiled');
  assert.equal(run('--no-lazy'), 'entry.cjs new compiled');
});
