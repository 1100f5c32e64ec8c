import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { pages, ROOT } from './documents.ts';

const RUNNER = join(ROOT, 'test/bench/run.ts');
const bench = (...args: readonly string[]) => spawnSync(process.execPath, [RUNNER, ...args], { encoding: 'utf8' });
const captures = (text: string, pattern: RegExp): string[] => [...text.matchAll(pattern)].map(([, one = '']) => one);

test('the list has every benchmark that a script or a page names', () => {
  const listed = captures(bench('--list').stdout, /^ {2}([\w-]+) /gm);
  const named = [
    ...captures(readFileSync(join(ROOT, 'package.json'), 'utf8'), /"bench:(\w+)"/g),
    ...pages.flatMap(({ text }) => captures(text, /npm run bench -- ([a-z][a-z-]*)/g)),
  ];
  assert.ok(named.length > 20);
  assert.deepEqual(
    named.filter((name) => !listed.includes(name)),
    [],
  );
  const scripts = captures(readFileSync(RUNNER, 'utf8'), /'([\w-]+\.ts)'/g);
  assert.equal(scripts.filter((script) => existsSync(join(ROOT, 'test/bench', script))).length, listed.length);
});

test('an unknown benchmark is an error that lists the names', () => {
  const { status, stderr } = bench('speed');
  assert.equal(status, 1);
  assert.match(stderr, /no benchmark "speed"[^]*\n {2}requests /);
});
