// @tier full: waits in real time; the simulator covers the logic
/** Exports plain files from real members, on the command line and over HTTP. */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { unzipSync } from 'fflate';
import { TIMEOUT } from '../../patience.ts';
import type { RunningMember } from '../harness/member-harness.ts';
import { LAUNCHER, removeDir, soon, startMember, startTeam, temporaryDir } from '../harness/member-harness.ts';
import { answered } from '../harness/team-steps.ts';

const MANIFEST = '.ringleaf-export.json';
const FILM = randomBytes(5_000_000);
const COLUMNS = [{ field: 'price', label: 'Price', kind: 'money', currency: 'EUR' }];

let dir: string;
let first: RunningMember;
let others: RunningMember[] = [];

before(async () => {
  dir = await temporaryDir();
  [first, ...others] = (await startTeam(dir, 4)) as [RunningMember, ...RunningMember[]];
  await put('notes/keys/Home', 'text/markdown', 'See [[/stock/Saw]].');
  for (const text of ['older', 'newer']) await put('notes/keys/Plan.md', 'text/markdown', text);
  await put('stock/keys/Saw', 'application/json', '{"price":12.5}');
  await put('films/keys/a.mp4', 'video/mp4', FILM);
  const columns = { headers: { 'content-type': 'application/json' }, body: JSON.stringify({ columns: COLUMNS }) };
  await answered(() => first.ask('PUT', '/v1/buckets/stock/columns', columns));
}, TIMEOUT);
after(async () => {
  await Promise.all([first, ...others].map((member) => member.kill()));
  await removeDir(dir);
});

/** Writes through another member, because the one that adds a file keeps all its parts. */
function put(name: string, type: string, body: string | Buffer): Promise<unknown> {
  return answered(() => others[0]!.ask('PUT', `/v1/buckets/${name}`, { headers: { 'content-type': type }, body }));
}

function ringleaf(...words: readonly string[]) {
  return spawnSync(process.execPath, [LAUNCHER, ...words, '--data-dir', first.dataDir], { encoding: 'utf8' });
}

function filesIn(root: string): Readonly<Record<string, Buffer>> {
  const paths = readdirSync(root, { recursive: true, encoding: 'utf8' }).sort();
  return Object.fromEntries(
    paths.flatMap((path) => (statSync(join(root, path)).isFile() ? [[path, readFileSync(join(root, path))]] : [])),
  );
}

test('the team goes out as the same files into a directory and a zip', TIMEOUT, async () => {
  const out = join(dir, 'team');
  const { status, stderr } = ringleaf('export', '--format', 'files', '--dir', out);
  assert.equal(status, 0, stderr);
  const files = filesIn(out);
  const notes = ['Home.md', 'Plan (conflict).md', 'Plan.md'].map((name) => `notes/${name}`);
  assert.deepEqual(Object.keys(files), [MANIFEST, 'films/a.mp4', ...notes, 'stock/Saw.json', 'stock/stock.csv']);
  assert.ok(files['films/a.mp4']?.equals(FILM));
  assert.equal(String(files['notes/Home.md']), 'See [[Saw.json]].');
  assert.equal(String(files['notes/Plan.md']), 'newer');
  assert.match(String(files['stock/stock.csv']), /Price.*\r\nSaw,12\.50\r\n$/);
  assert.match(ringleaf('export', '--format', 'files', '--dir', out).stderr, /isn’t empty/);

  assert.equal(ringleaf('export', '--format', 'zip', '--file', `${out}.zip`).status, 0);
  const zipped = unzipSync(readFileSync(`${out}.zip`));
  assert.deepEqual(Object.keys(zipped).sort(), Object.keys(files));
  for (const [path, bytes] of Object.entries(zipped)) assert.ok(files[path]?.equals(bytes), path);
  const { headers } = await first.ask('GET', '/v1/buckets/notes/export?format=zip');
  assert.equal(headers['content-type'], 'application/zip');
  assert.equal((await first.ask('GET', '/v1/buckets/.ringleaf-columns/export?format=zip')).status, 400);
});

test('the zip writes nothing in its own team, and restores a new one', TIMEOUT, async () => {
  const json = { 'content-type': 'application/json' };
  const issue = { headers: json, body: '{"keys":["Saw"]}' };
  const { ids } = (await first.ask('POST', '/v1/buckets/stock/ids', issue)).json();
  const zip = join(dir, 'again.zip');
  assert.equal(ringleaf('export', '--format', 'zip', '--file', zip).status, 0);
  const request = { headers: { 'content-type': 'application/zip' }, body: readFileSync(zip) };
  const { written, unchanged } = (await first.ask('POST', '/v1/buckets/other/import', request)).json();
  assert.deepEqual([written, unchanged], [0, 5]);

  const fresh = await startMember(join(dir, 'fresh'), 'fresh', ['--create-team', 'New', '--partitions', '8']);
  try {
    assert.equal((await fresh.ask('POST', '/v1/buckets/other/import', request)).json().written, 5);
    assert.equal((await fresh.ask('GET', '/v1/buckets/notes/keys/Home')).text, 'See [[/stock/Saw]].');
    assert.equal((await fresh.ask('GET', '/v1/buckets/notes/keys/Plan.md')).json().siblings.length, 2);
    assert.deepEqual((await fresh.ask('GET', '/v1/buckets/stock/columns')).json(), { columns: COLUMNS });
    assert.equal((await fresh.ask('GET', `/v1/ids/${ids[0]}`)).json().key, 'Saw');
  } finally {
    await fresh.kill();
  }
});

test('a stopped export leaves no files', TIMEOUT, async () => {
  const out = join(dir, 'stopped');
  const request = { headers: { 'content-type': 'application/json' }, body: JSON.stringify({ dir: out }) };
  const { id } = (await first.ask('POST', '/v1/exports', request)).json();
  assert.equal((await first.ask('POST', `/v1/exports/${id}/stop`)).json().state, 'stopped');
  assert.equal(existsSync(out), false);
});

test('without the other devices an export fails, or says what it lacks', TIMEOUT, async () => {
  for (const name of ['b', 'c', 'd', 'e', 'f']) await put(`films/keys/${name}.mp4`, 'video/mp4', FILM);
  await Promise.all(others.map((member) => member.kill()));
  await soon(async () => {
    const members: { liveness: string }[] = (await first.ask('GET', '/v1/members')).json();
    assert.equal(members.filter(({ liveness }) => liveness === 'alive').length, 1);
  });
  const out = join(dir, 'alone');
  const refused = ringleaf('export', '--format', 'files', '--dir', out);
  assert.deepEqual([refused.status, existsSync(out)], [4, false]);
  assert.match(refused.stderr, /--reachable/);
  assert.equal((await first.ask('GET', '/v1/export?format=zip')).status, 503);

  const { status, stderr } = ringleaf('export', '--format', 'zip', '--file', `${out}.zip`, '--reachable');
  assert.equal(status, 0, stderr);
  const zipped = unzipSync(readFileSync(`${out}.zip`));
  const gaps = Buffer.from(zipped['Not exported.txt'] ?? []).toString();
  assert.match(gaps, /^Some devices were offline[^]*films\/\w\.mp4: stored on devices/);
  assert.match(stderr, /may be out of date[^]*files couldn't be exported/);
  for (const [path, bytes] of Object.entries(zipped)) if (path.endsWith('.mp4')) assert.ok(FILM.equals(bytes));
});
