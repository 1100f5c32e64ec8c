import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { test } from 'node:test';
import { shellWord } from '../../../../../main/base/formats/shell-word.ts';
import { SKIP } from '../../../../systems.ts';

test('a name is one word in a shell, whatever is in it', { skip: SKIP.withoutShell }, () => {
  const names = ['lamp.txt', 'milk 2', 'price $HOME', "Ada's `list`", 'a\\b "c"', '*', '~', '#1', 'größe', '!x', ''];
  const { stdout } = spawnSync('sh', ['-c', `printf '%s\\n' ${names.map((name) => shellWord(name)).join(' ')}`], {
    encoding: 'utf8',
  });
  assert.deepEqual(stdout.split('\n').slice(0, -1), names);
  assert.equal(shellWord('größe/lamp.txt', 'linux'), 'größe/lamp.txt');
});

test('on Windows a name is quoted for both shells', () => {
  assert.deepEqual(
    ['milk 2', "Ada's $5"].map((name) => shellWord(name, 'win32')),
    ['"milk 2"', "'Ada''s $5'"],
  );
});
