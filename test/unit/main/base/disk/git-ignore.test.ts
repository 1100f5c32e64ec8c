import assert from 'node:assert/strict';
import { test } from 'node:test';
import { compilePatterns, isGitIgnored, parseGitIgnore } from '../../../../../main/base/disk/git-ignore.ts';

test('the nearest file with a matching pattern decides', () => {
  const files = new Map([
    ['', compilePatterns('build/\n*.log\n/top\n')],
    ['web/', compilePatterns('!build/\n!kept.log\n/top\n')],
  ]);
  const paths = ['build/', 'build', 'a/top', 'web/top', 'web/build/', 'web/build/a', 'web/build/a.LOG', 'web/kept.log'];
  assert.deepEqual(
    paths.filter((path) => isGitIgnored(files, path.replace(/\/$/, ''), path.endsWith('/'))),
    ['build/', 'web/top', 'web/build/a.LOG'],
  );
});

test('a .gitignore holds in any encoding, and in a mix of two', () => {
  const utf16 = (text: string): Buffer => Buffer.from(text, 'utf16le');
  for (const parts of [
    [Buffer.from('\uFEFF.env\r\nkey\r\n')],
    [Buffer.from('# Schlüssel\n.env\nkey', 'latin1')],
    [utf16('\uFEFF.env\r\nkey\r\n')],
    [utf16('.env\r\nkey\r\n')],
    [Buffer.from('.env\r\n'), utf16('key\r\n')],
    [Buffer.from('\uFEFF.env\r\n'), utf16('key\r\n')],
    [Buffer.from('\uFEFF.env\r\n'), Buffer.from('# ü\nkey', 'latin1')],
    [utf16('\uFEFF.env\r\n'), Buffer.from('key\n')],
    [utf16('\uFEFF.env\r\n'), Buffer.from('key\r\n')],
  ]) {
    const match = parseGitIgnore(Buffer.concat(parts));
    assert.deepEqual([match('.env', false), match('key', false), match('a', false)], [true, true, undefined]);
  }
  assert.equal(parseGitIgnore(utf16('\uFEFFbüro'))('Bu\u0308ro', true), true);
});
