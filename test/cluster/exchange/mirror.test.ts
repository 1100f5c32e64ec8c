// @tier full: waits in real time; the simulator covers the logic
/** A mirror on a real disk, in a team of two. The bucket has one copy of each key, so Anna lacks about half of them. */
import assert from 'node:assert/strict';
import { execFile, execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdir, readdir, readFile, rename, rm, stat, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import type { Mirror } from '../../../main/contract/index.ts';
import { TIMEOUT } from '../../patience.ts';
import type { RunningMember } from '../harness/member-harness.ts';
import {
  LAUNCHER,
  removeDir,
  samePlace,
  soon,
  startMember,
  startTeam,
  temporaryDir,
} from '../harness/member-harness.ts';
import { allSeeAll, answered, writeToAll } from '../harness/team-steps.ts';

const BUCKET = '/v1/buckets/docs';
const LARGE = randomBytes(3_000_000);
const MANY = Array.from({ length: 300 }, (_, index) => `many/${index}.txt`);

let dir: string;
let root: string;
let anna: RunningMember;
let ben: RunningMember;

before(async () => {
  dir = await temporaryDir();
  root = join(dir, 'folder');
  [anna, ben] = (await startTeam(dir, 2)) as [RunningMember, RunningMember];
  const body = JSON.stringify({ n: 1, r: 1, w: 1, merging: 'auto' });
  assert.equal((await anna.ask('PUT', BUCKET, { body, headers: { 'content-type': 'application/json' } })).status, 200);
  await soon(async () => assert.equal((await ben.ask('GET', BUCKET)).json().n, 1));
});
after(async () => {
  await Promise.all([anna.kill(), ben.kill()]);
  await removeDir(dir);
});

const pathOf = (key: string): string => `${BUCKET}/keys/${encodeURIComponent(key)}`;
const get = (key: string) => answered(() => ben.ask('GET', pathOf(key)));
const onDisk = (path: string): Promise<string> => readFile(join(root, path), 'utf8').catch(() => '(missing)');
const mirror = async (): Promise<Mirror> => (await anna.ask('GET', '/v1/mirrors')).json().mirrors[0];

function ringleaf(...words: readonly string[]): Promise<{ readonly code: unknown; readonly text: string }> {
  return new Promise((resolve) => {
    execFile(process.execPath, [LAUNCHER, 'mirror', ...words, '--data-dir', anna.dataDir], (error, out, warnings) =>
      resolve({ code: error?.code ?? 0, text: out + warnings }),
    );
  });
}

async function benWrites(key: string, body: string | Buffer): Promise<void> {
  const context = (await get(key)).headers['x-causal-context'];
  const headers = { 'content-type': 'text/markdown', 'x-causal-context': context?.toString() };
  await writeToAll(ben, pathOf(key), { body, headers });
}

test('the first pass joins both sides, with large files, and follows no link', TIMEOUT, async () => {
  await benWrites('Plan', 'one\n\ntwo\n\nthree\n');
  await benWrites('out/x.md', 'x');
  await benWrites('theirs.md', LARGE);
  await Promise.all([mkdir(root), mkdir(join(dir, 'outside'))]);
  await writeFile(join(root, 'Old.md'), 'old\n');
  await writeFile(join(root, 'mine.bin'), LARGE);
  await writeFile(join(dir, 'outside', 'secret.txt'), 'secret');
  await symlink(join(dir, 'outside'), join(root, 'out'));

  const { code, text } = await ringleaf('docs', root);
  assert.equal(code, 0, text);
  assert.match(text, /synced: 5 files[^]*out: Links/);
  assert.equal(await onDisk('Plan.md'), 'one\n\ntwo\n\nthree\n');
  assert.equal(await onDisk('out (2)/x.md'), 'x');
  assert.deepEqual(await readdir(join(dir, 'outside')), ['secret.txt']);
  assert.ok((await readFile(join(root, 'theirs.md'))).equals(LARGE));
  assert.ok((await get('mine.bin')).bytes.equals(LARGE));
  assert.equal((await get('out/secret.txt')).status, 404);
});

test('overlapping folders, the data folder and a second folder are refused', TIMEOUT, async () => {
  for (const [bucket, folder, cause] of [
    ['other', join(root, 'inner'), /overlaps/],
    ['other', join(anna.dataDir, 'inner'), /overlaps Ringleaf’s data folder/],
    ['other', dir, /overlaps Ringleaf’s data folder/],
    ['other', join(dir, 'no', 'parent'), /couldn’t be created/],
    ['docs', join(dir, 'second'), /already/],
  ] as const) {
    const { code, text } = await ringleaf(bucket, folder);
    assert.equal(code, 1);
    assert.match(text, cause);
  }
});

test('changes of keys that only another device stores arrive by notice', TIMEOUT, async () => {
  const keys = Array.from({ length: 12 }, (_, index) => `new/${index}.md`);
  for (const key of keys) await benWrites(key, key);
  await soon(async () => assert.deepEqual(await Promise.all(keys.map(onDisk)), keys));
});

test('a rename on disk moves the key, and a move renames the file', TIMEOUT, async () => {
  await rename(join(root, 'Old.md'), join(root, 'New.md'));
  await soon(async () => assert.equal((await get('Old.md')).json().movedTo?.key, 'New.md'));
  const { ino } = await stat(join(root, 'New.md'));
  const body = JSON.stringify({ from: { bucket: 'docs', key: 'New.md' }, to: { bucket: 'docs', key: 'Last.md' } });
  await soon(async () => assert.equal((await mirror()).state, 'synced'));
  await ben.ask('POST', '/v1/move', { body, headers: { 'content-type': 'application/json' } });
  await soon(async () => assert.deepEqual([await onDisk('New.md'), await onDisk('Last.md')], ['(missing)', 'old\n']));
  assert.equal((await stat(join(root, 'Last.md'))).ino, ino);
});

test('after kill -9 in the middle of a pass, every file is stored once and edits merge', TIMEOUT, async () => {
  await mkdir(join(root, 'many'));
  const { files } = await mirror();
  await Promise.all(MANY.map((path) => writeFile(join(root, path), path)));
  await soon(async () => assert.ok((await mirror()).files > files));
  await benWrites('Plan', 'one\n\ntwo\n\nthree\n');
  await anna.kill();
  await writeFile(join(root, 'Plan.md'), 'ONE\n\ntwo\n\nthree\n');
  anna = await startMember(anna.dataDir, 'm1', samePlace(anna));
  await benWrites('Plan', 'one\n\ntwo\n\nTHREE\n');
  await allSeeAll([anna, ben]);
  await soon(async () => assert.equal(await onDisk('Plan.md'), 'ONE\n\ntwo\n\nTHREE\n'));
  await soon(async () => {
    const { keys } = (await ben.ask('GET', `${BUCKET}/keys?prefix=many/&limit=1000`)).json();
    assert.deepEqual(
      keys.map(({ siblings }: { siblings: number }) => siblings),
      MANY.map(() => 1),
    );
  });
});

// @needs git
test('git neither lists nor cleans the marker folder', TIMEOUT, async () => {
  const git = (...words: readonly string[]): string => execFileSync('git', words, { cwd: root, encoding: 'utf8' });
  git('init', '--quiet');
  assert.doesNotMatch(git('status', '--short') + git('clean', '-d', '--dry-run'), /ringleaf/);
});

test('the command reports a pause and answers it, and --stop leaves the files', TIMEOUT, async () => {
  await rm(join(root, 'many'), { recursive: true });
  await soon(async () => assert.equal((await mirror()).question?.files, MANY.length));
  assert.match((await ringleaf()).text, /docs +paused[^]*--answer restore/);
  assert.equal((await ringleaf('docs', '--answer', 'restore')).code, 0);
  assert.deepEqual(await Promise.all(MANY.map(onDisk)), MANY);

  assert.equal((await ringleaf('docs', '--stop')).code, 0);
  assert.ok(!(await readdir(root)).includes('.ringleaf-mirror'));
  assert.equal((await ringleaf('docs', '--stop')).code, 2);
  // Starting again finds every file in step.
  assert.equal((await ringleaf('docs', root)).code, 0);
  assert.equal((await mirror()).conflicts, 0);
  assert.equal((await get('Plan.md')).status, 404);
});
