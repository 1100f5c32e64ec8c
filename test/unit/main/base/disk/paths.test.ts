import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { isLitter } from '../../../../../main/shared/litter.ts';
import { keyOfPath, pathOfKey, UniquePaths } from '../../../../../main/base/disk/paths.ts';

const PIECES = [
  ...['/', '/', '.', '..', ' ', 'a', 'A', 'ü', '😀', '<', ':', '"', '\\', '|', '?', '*', '~', '~$', '#', '？'],
  ...['꞉', '‛', '␀', '․', 'con', 'NUL', '.git', '.DS_Store', '.ringleaf-mirror', 'logseq', 'bak', '.md', ' (2)'],
];
const keys = fc.array(fc.constantFrom(...PIECES), { minLength: 1, maxLength: 8 }).map((pieces) => pieces.join(''));

test('every key has a portable path that leads back to it', async () => {
  await fc.assert(
    fc.property(keys, (key) => {
      const path = pathOfKey(key, 'text/plain');
      for (const name of path.split('/')) assert.doesNotMatch(name, /^$|[<>:"\\|?*]|[. ]$|^(?:con|nul) *(?:\.|$)/i);
      assert.equal(isLitter(path), false);
      assert.equal(keyOfPath(path), key);
    }),
    { numRuns: 2_000 },
  );
});

test('long names are shortened, stay distinct and keep their extension', () => {
  const paths = ['1', '2'].map((last) => pathOfKey(`${'😀'.repeat(200)}${last}.pdf`, 'application/pdf'));
  assert.notEqual(paths[0], paths[1]);
  for (const path of paths) assert.match(path, /^(?:😀){51} [\da-f]{8}\.pdf$/u);
});

test('ordinary keys are their own paths, and a missing extension is added', () => {
  for (const [key, type, path] of [
    ['Shed/Plan für 2027.md', 'text/markdown; charset=utf-8', 'Shed/Plan für 2027.md'],
    ['なぜ？.md', 'text/markdown', 'なぜ？.md'],
    ['Plan v1.b', 'text/markdown', 'Plan v1.b.md'],
    ['Hammer', 'application/json', 'Hammer.json'],
    ['run.py', 'text/plain', 'run.py'],
    ['LICENSE', 'text/plain', 'LICENSE'],
  ] as const)
    assert.equal(pathOfKey(key, type), path);
});

test('claimed paths differ in more than case, and no file is also a folder', () => {
  const paths = new UniquePaths();
  const claimed = ['a.md', 'A.md', 'x', 'x/1', 'x/2', 'Y/1', 'y/1', 'y'].map((path) => paths.claim(path));
  assert.deepEqual(claimed, ['a.md', 'A (2).md', 'x', 'x (2)/1', 'x (2)/2', 'Y/1', 'y (2)/1', 'y (3)']);
});
