// @needs git
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { findMergeBase, followRenames, git, readChangedLines, readCommits } from '../../runner/git.ts';
import { ROOT } from '../../runner/project.ts';

const dir = mkdtempSync(join(tmpdir(), 'ringleaf-git-'));

function commit(files: Record<string, string> = {}): void {
  for (const [name, text] of Object.entries(files)) writeFileSync(name, text);
  git('add', '.');
  git('-c', 'user.name=Ada', '-c', 'user.email=ada@example.com', 'commit', '--no-gpg-sign', '-m', 'Change');
}

before(() => {
  // In a git hook, these point at the project's repository.
  for (const name of git('rev-parse', '--local-env-vars').split('\n')) Reflect.deleteProperty(process.env, name);
  process.chdir(dir);
  git('init', '--quiet');
  commit({ 'a.ts': 'kept\nold\n' });
  commit({ 'a.ts': 'kept\nnew\n', 'Read me.md': '' });
  git('mv', 'a.ts', 'b.ts');
  commit();
  git('mv', 'b.ts', 'c.ts');
  commit();
});

after(() => {
  process.chdir(ROOT);
  rmSync(dir, { recursive: true });
});

test('the history lists files under their latest names', () => {
  assert.deepEqual(followRenames(readCommits('HEAD')), [['c.ts'], ['c.ts'], ['Read me.md', 'c.ts']]);
});

test('changed lines include neither headers nor context', () => {
  assert.equal(readChangedLines('HEAD~3', 'HEAD~2'), '-old\n+new');
});

test('a shallow clone has no history, and a missing base is reported with a remedy', (t) => {
  git('clone', '--quiet', '--depth=1', pathToFileURL(dir).href, 'shallow');
  process.chdir('shallow');
  t.after(() => process.chdir(dir));
  assert.deepEqual(readCommits('HEAD'), []);
  assert.throws(() => findMergeBase('HEAD~1'), /--base HEAD/);
});
