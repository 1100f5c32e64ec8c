// @tier full: waits in real time; the simulator covers the logic
/** Tests local copies in a team that grows from three members to five, in a bucket with three copies of each key. */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { promisify } from 'node:util';
import type { LocalCopies, LocalFile } from '../../../main/contract/index.ts';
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
const [ADDER, KEEPER, WRITER] = [0, 1, 2];
const EARLY = randomBytes(8_000_000);
const FIRST = randomBytes(8_000_000);
const SECOND = Buffer.concat([FIRST.subarray(0, 4_000_000), randomBytes(1_000), FIRST.subarray(4_000_000)]);
const SMALL = randomBytes(300_000);

let dir: string;
let members: RunningMember[] = [];
/** Keys that neither the adder nor the keeper owns. */
let [large, small] = ['', ''];

before(async () => {
  dir = await temporaryDir();
  members = await startTeam(dir, 3);
});
after(async () => {
  await Promise.all(members.map((member) => member.kill()));
  await removeDir(dir);
});

function at(index: number): RunningMember {
  return members[index] ?? assert.fail('no such member');
}

const pathOf = (key: string): string => `${BUCKET}/keys/${encodeURIComponent(key)}`;
const copiesAt = async (index: number): Promise<LocalCopies> => (await at(index).ask('GET', '/v1/local')).json();
const fileAt = async (index: number, key: string): Promise<LocalFile> =>
  (await at(index).ask('GET', `${pathOf(key)}/local`)).json();

async function partsAt(index: number): Promise<readonly string[]> {
  const paths = await readdir(join(at(index).dataDir, 'local'), { recursive: true });
  return paths.filter((path) => /[0-9a-f]{64}-\d+$/.test(path));
}

async function ringleaf(index: number, ...words: readonly string[]): Promise<string> {
  const args = [LAUNCHER, ...words, '--data-dir', at(index).dataDir];
  return (await promisify(execFile)(process.execPath, args)).stdout;
}

async function contextOf(key: string): Promise<Record<string, string>> {
  const read = await answered(() => at(WRITER).ask('GET', pathOf(key), { headers: { accept: 'application/json' } }));
  return { 'x-causal-context': read.json().context };
}

async function write(index: number, key: string, body: Buffer, headers = {}): Promise<void> {
  await writeToAll(at(index), pathOf(key), { body, headers: { 'content-type': 'application/pdf', ...headers } });
}

function untilHere(index: number, key: string, { length }: Buffer, kept: LocalFile['kept']): Promise<void> {
  const expected = { key, state: 'here', kept, size: length, bytesHere: length };
  return soon(async () => assert.deepEqual(await fileAt(index, key), expected));
}

async function foreignKeys(count: number): Promise<readonly string[]> {
  const keys: string[] = [];
  for (let number = 0; keys.length < count && number < 1_000; number += 1) {
    const key = `plans/${number}.pdf`;
    const { primaries } = (await at(ADDER).ask('GET', `${pathOf(key)}/placement`)).json();
    if (![ADDER, KEEPER].some((index) => primaries.includes(at(index).memberId))) keys.push(key);
  }
  return keys;
}

async function restart(index: number): Promise<void> {
  members[index] = await startMember(at(index).dataDir, `m${index + 1}`, samePlace(at(index)));
}

/** Stops all members, and checks that one of them lists and opens the files after starting alone. */
async function opensAlone(index: number, files: Readonly<Record<string, Buffer>>): Promise<void> {
  await Promise.all(members.map((member) => member.stop()));
  await restart(index);
  const listed: { key: string; size: number }[] = (await at(index).ask('GET', `${BUCKET}/keys?here=true`)).json().keys;
  for (const [key, bytes] of Object.entries(files)) {
    assert.equal(listed.find((row) => row.key === key)?.size, bytes.length, key);
    const read = await at(index).ask('GET', `${pathOf(key)}?here=true`);
    assert.equal(read.status, 200, key);
    assert.ok(read.bytes.equals(bytes), key);
  }
  await Promise.all([...members.keys()].filter((other) => other !== index).map(restart));
  await allSeeAll(members);
}

test('a team of three makes no local copies', async () => {
  assert.match(await ringleaf(KEEPER, 'keep', 'docs', 'plans/', '--folder'), /folder +docs +plans\//);
  await write(ADDER, 'plans/early.pdf', EARLY);
  await untilHere(KEEPER, 'plans/early.pdf', EARLY, 'folder');
  for (const { dataDir } of members) assert.equal(existsSync(join(dataDir, 'local')), false);
});

test('a kept file stays complete when the ring changes', async () => {
  for (const name of ['m4', 'm5']) {
    const { invite } = (await at(ADDER).ask('POST', '/v1/invites')).json();
    members.push(await startMember(join(dir, name), name, ['--join', invite]));
  }
  await allSeeAll(members);
  await soon(async () => {
    const { keptBytes, waiting } = await copiesAt(KEEPER);
    assert.ok(
      keptBytes > 300_000 && keptBytes < EARLY.length && waiting === 0,
      `expected only part of the file as a local copy, got ${keptBytes} bytes`,
    );
  });
  await untilHere(KEEPER, 'plans/early.pdf', EARLY, 'folder');
});

test('the device that added a file opens it alone', async () => {
  [large = '', small = ''] = await foreignKeys(2);
  await write(ADDER, large, FIRST);
  await write(ADDER, small, SMALL);
  await untilHere(ADDER, large, FIRST, null);
  await untilHere(ADDER, small, SMALL, null);
  await opensAlone(ADDER, { [large]: FIRST, [small]: SMALL });
});

test('`local` lists which keys are on this device', async () => {
  assert.match(await ringleaf(ADDER, 'local', 'docs', large), /\.pdf +here +8000000 +8000000\n/);
  assert.match(await ringleaf(ADDER, 'local', '--bytes-max', '900000000'), /of at most 900000000 other bytes/);
  assert.equal((await fileAt(WRITER, large)).state, 'elsewhere');
});

test('a device that keeps a folder opens a later version alone', async () => {
  await untilHere(KEEPER, large, FIRST, 'folder');
  const before = await partsAt(KEEPER);
  await write(WRITER, large, SECOND, await contextOf(large));
  await untilHere(KEEPER, large, SECOND, 'folder');
  const fetched = (await partsAt(KEEPER)).filter((path) => !before.includes(path));
  assert.ok(fetched.length <= 3, `${fetched.length} parts were fetched for one insertion`);
  await opensAlone(KEEPER, { [large]: SECOND, [small]: SMALL, 'plans/early.pdf': EARLY });
});

test('a kept file is edited while all its owners are off', async () => {
  const [, , key = ''] = await foreignKeys(3);
  await write(WRITER, key, FIRST);
  await untilHere(KEEPER, key, FIRST, 'folder');
  const others = [...members.keys()].filter((index) => index !== KEEPER);
  await Promise.all(others.map((index) => at(index).stop()));
  await soon(async () => assert.equal((await at(KEEPER).ask('GET', '/v1/status')).json().counts.alive, 1));
  const opened = await at(KEEPER).ask('POST', `${pathOf(key)}/edit`);
  assert.equal(opened.status, 200, opened.text);
  await writeFile(opened.json().path, SECOND);
  await soon(async () => assert.match(await ringleaf(KEEPER, 'edits', '--json'), /"saves":1/));
  await Promise.all(others.map(restart));
  await soon(async () => assert.ok((await at(WRITER).ask('GET', pathOf(key))).bytes.equals(SECOND)));
  await allSeeAll(members);
});

test('a device that was off catches up on a kept folder', async () => {
  await at(KEEPER).stop();
  await write(WRITER, small, EARLY.subarray(0, 1_000), await contextOf(small));
  await restart(KEEPER);
  await untilHere(KEEPER, small, EARLY.subarray(0, 1_000), 'folder');
  await allSeeAll(members);
});

test('a kept folder follows its rename', async () => {
  await ringleaf(WRITER, 'mv', 'docs', 'plans/', 'docs', 'drafts/', '--folder');
  await soon(async () => assert.deepEqual((await copiesAt(KEEPER)).kept, [{ bucket: 'docs', prefix: 'drafts/' }]));
  await untilHere(KEEPER, large.replace('plans', 'drafts'), SECOND, 'folder');
});

test('a kept file follows its move', async () => {
  await ringleaf(ADDER, 'keep', 'docs', 'drafts/early.pdf');
  await ringleaf(WRITER, 'mv', 'docs', 'drafts/early.pdf', 'docs', 'drafts/late.pdf');
  await untilHere(ADDER, 'drafts/late.pdf', EARLY, 'file');
});

test('the copies of deleted files are freed', async () => {
  await ringleaf(WRITER, 'del-all', 'docs', 'drafts/');
  await soon(async () => assert.deepEqual([(await copiesAt(KEEPER)).bytes, (await copiesAt(ADDER)).bytes], [0, 0]));
});

test('a device started with --keep-everything serves a teammate while the others are off', async () => {
  await assert.rejects(ringleaf(ADDER, 'keep-everything', 'on', '--bucket', 'plans'), /--bucket/);
  assert.match(
    await ringleaf(ADDER, 'keep-everything'),
    /^No running device keeps .*\nRun "ringleaf keep-everything on"/,
  );
  await write(WRITER, large, FIRST, await contextOf(large));
  await at(KEEPER).stop();
  members[KEEPER] = await startMember(at(KEEPER).dataDir, 'm2', [...samePlace(at(KEEPER)), '--keep-everything']);
  await untilHere(KEEPER, large, FIRST, 'folder');
  await soon(async () =>
    assert.equal((await at(ADDER).ask('GET', '/v1/keepers')).json().keepers[0]?.state, 'complete'),
  );
  assert.match(await ringleaf(ADDER, 'keep-everything'), /m2 +complete/);
  await Promise.all(members.slice(WRITER).map((member) => member.stop()));
  await soon(async () => assert.equal((await at(ADDER).ask('GET', '/v1/status')).json().counts.alive, 2));
  assert.ok((await at(ADDER).ask('GET', `${pathOf(large)}?r=one`)).bytes.equals(FIRST));
  assert.match(await ringleaf(KEEPER, 'keep-everything', 'off'), /^0 bytes kept/);
});
