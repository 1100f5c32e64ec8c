// @tier ci
/** Opens a data folder written by an earlier release and compares it with what that release read from it. */
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, realpathSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { relocateMirror } from '../../relocate-mirror.ts';
import { differences } from '../../replay/compare.ts';
import type { Json } from '../../replay/normalize.ts';
import { eventually } from '../../replay/polling.ts';
import { run } from '../../unit/main/cli/fake-member.ts';
import { partFilesOf } from '../../unit/storage/parts/part-samples.ts';
import { protectKey, setEncryption } from '../harness/encryption-steps.ts';
import type { ServingMember } from '../harness/member-harness.ts';
import { ReleasedFolder, type Exchange, type Expected, type MirrorStep } from './released-folder.ts';

/** The recorded exports leave out these buckets and the internal ones. Other answers cover their content. */
const FILE_BUCKETS: ReadonlySet<string> = new Set(['manuals', 'plans']);

/** The right answers to requests that a release answered wrongly, by release and path, or by path. */
const CORRECTIONS: Readonly<Record<string, Partial<Exchange>>> = {
  // The release omitted the deleted note `depot lamp.md`, because another note has its title.
  'd6e6b334 /v1/trash?bucket=site': { answer: { items: 2 } },
  // The releases took a second edit of an imported cell for a correction, although it may be another person's copy.
  '/v1/buckets/racks/import': {
    path: '/v1/buckets/racks/import?onConflict=overwrite',
    answer: { written: 1, conflicted: 1 },
  },
};

/** The commits of the releases from 0.1 on. */
const RELEASES: readonly string[] = [
  '4a5ccde',
  '8983cfe2',
  'b48c349a',
  'd6e6b334',
  'b5f3b76e',
  'fcc70895',
  'b900e349',
  '3da84f3d',
  'ef85be6e',
  'e0e8b487',
  '078ea04b',
];

/** The folders whose archive has a mirror. */
const MIRRORED: readonly string[] = ['ef85be6e', 'e0e8b487', '078ea04b'];

const sha256 = (bytes: Uint8Array): string => createHash('sha256').update(bytes).digest('hex');

for (const release of RELEASES) {
  test(`ST-129 a data folder from release ${release} opens without loss`, (t) =>
    opensWithoutLoss(t, release, ['upgrade', 'open']));

  // @tier full
  test(`a copy of the folder of release ${release} is opened, encrypted and decrypted without loss`, (t) =>
    opensWithoutLoss(t, release, ['open', 'encrypt', 'open', 'decrypt']));
}

test('the contexts, write ids and undo of 0.4 work in an encrypted folder', (t) =>
  opensWithoutLoss(t, 'd6e6b334', ['encrypt', 'open']));

test('an encrypted folder of 0.5 opens without loss by its passphrase, and by its unlock words', (t) =>
  opensWithoutLoss(t, 'b5f3b76e-encrypted', ['upgrade', 'recover']));

test('`ringleaf start` serves a copy of the latest release’s folder at its first start', async (t) => {
  const folder = await ReleasedFolder.unpack(t, RELEASES.at(-1)!);
  await folder.runProcess(async (member) => {
    await assertRecords(member, folder);
    await assertFeedOfCopy(member, folder.expected.feed ?? assert.fail('the fixture has no cursor'));
  });
});

for (const name of MIRRORED)
  test(`the mirror of the folder ${name} keeps its locks, dates and databases after an upgrade`, async (t) => {
    const folder = await ReleasedFolder.unpack(t, name);
    const { bucket, steps, ...mirror } = folder.expected.mirror ?? assert.fail('the fixture has no mirror');
    let dir = realpathSync.native(join(folder.root, mirror.dir));
    await folder.markAsOriginal();
    await relocateMirror(folder.dataDir, dir);
    writeFiles(dir, steps[0] ?? assert.fail('the mirror has no steps'), folder.wallMs());
    await folder.run(async (member) => {
      for (const [index, step] of steps.entries()) {
        if (index > 0) writeFiles(dir, step, folder.wallMs());
        if (step.again) {
          dir += '-again';
          const path = `/v1/buckets/${bucket}/mirror`;
          await assertAnswers(member, [
            { method: 'DELETE', path, status: 200 },
            { method: 'PUT', path, json: { dir }, status: 200 },
          ]);
        }
        await assertAnswers(member, step.asks);
        await eventually(async () => assertFiles(dir, step));
      }
    });
  });

/**
 * @param starts What each start does before the comparison. A second start reads the tables that the first built from
 * the log, and compacts the old ones. Only the last start writes. `upgrade` opens the folder in place instead of as a
 * copy, and compares only the change feed.
 */
async function opensWithoutLoss(
  t: TestContext,
  name: string,
  starts: readonly ('upgrade' | 'open' | 'encrypt' | 'decrypt' | 'recover')[],
): Promise<void> {
  const folder = await ReleasedFolder.unpack(t, name);
  const { backup, dated, asks = [], job, feed, file, teams, mirror, encryption, ...others } = folder.expected;
  assert.deepEqual(Object.keys(others), ['export', 'history', 'base', 'context'], 'a section has no check');
  assert.equal(mirror !== undefined, MIRRORED.includes(name), 'the mirror has no check');
  const exchanges = [...(dated?.asks ?? []), ...asks, ...(job?.asks ?? [])].map((ask) => ({
    ...ask,
    ...(CORRECTIONS[`${name} ${ask.path}`] ?? CORRECTIONS[ask.path]),
  }));
  const firstWrite = exchanges.findIndex(({ method }) => method !== 'GET');
  if (backup !== undefined && !starts.includes('encrypt')) await restoresBackup(folder, backup);
  const isCopy = !starts.includes('upgrade');
  if (!isCopy) await folder.markAsOriginal();
  const memberIds = new Set<string>();
  for (const [start, step] of starts.entries()) {
    const isLast = start === starts.length - 1;
    if (step === 'recover') await folder.recover(encryption?.words);
    await folder.run(async (member) => {
      memberIds.add(member.memberId);
      if (feed !== undefined && !isCopy) await assertFeed(member, feed);
      if (step === 'upgrade') return;
      if (step === 'encrypt') await protectKey(member);
      if (step === 'encrypt' || step === 'decrypt') await setEncryption(member, step === 'encrypt');
      await assertRecords(member, folder);
      await assertFilesAreReadable(member);
      if (file !== undefined) await assertFile(member, file);
      if (teams !== undefined) await assertFurtherTeam(member, teams);
      await assertAnswers(member, isLast ? exchanges : exchanges.slice(0, firstWrite));
      if (feed !== undefined && isCopy && isLast) await assertFeedOfCopy(member, feed);
    });
  }
  assert.equal(memberIds.size, 1);
}

function restoresBackup(folder: ReleasedFolder, { file, asks }: NonNullable<Expected['backup']>): Promise<void> {
  const json = { file: join(folder.root, file) };
  const restore = { method: 'POST', path: '/v1/backups/restore', json, status: 200, answer: { failed: [] } };
  return folder.runNewTeam((member) => assertAnswers(member, [restore, ...asks]));
}

async function assertRecords(member: ServingMember, { expected, machine }: ReleasedFolder): Promise<void> {
  const recorded = JSON.stringify(expected.export);
  // Exports have origins since 0.4, and the names of authors since 0.11.
  const laterFields = ['record', 'authors'].filter((name) => !recorded.includes(`"${name}":`));
  const revive = (name: string, value: unknown): unknown => (laterFields.includes(name) ? undefined : value);
  // A fixture sorts its buckets by name, but an export lists the buckets without keys last.
  const isEmpty = (name: string): boolean => !expected.export.some((line) => line.bucket === name && 'key' in line);
  const lines = (await member.ask('GET', '/v1/export')).text.trimEnd().split('\n');
  const authors = lines.flatMap((line) => (JSON.parse(line) as { authors?: { memberId: string }[] }).authors ?? []);
  assert.ok(authors.some(({ memberId }) => memberId === member.memberId));
  assert.deepEqual(
    lines
      .map((line) => JSON.parse(line, revive) as { bucket: string })
      .filter(({ bucket }) => !bucket.startsWith('.ringleaf-') && !FILE_BUCKETS.has(bucket)),
    expected.export.toSorted((a, b) => Number(isEmpty(a.bucket)) - Number(isEmpty(b.bucket))),
  );
  for (const [key, values] of Object.entries(expected.history)) {
    const { versions } = (await member.ask('GET', `/v1/buckets/notes/keys/${key}/history`)).json() as {
      versions: { value: string }[];
    };
    assert.deepEqual(
      versions.map(({ value }) => value),
      values,
    );
  }
  const conflict = (
    await member.ask('GET', `/v1/buckets/notes/keys/${machine}-apart-3`, { headers: { accept: 'application/json' } })
  ).json() as { base: { value: string }; context: string };
  assert.deepEqual([conflict.base.value, conflict.context], [expected.base, expected.context]);
}

/** The status names each job and each file of settings that the member cannot read. */
async function assertFilesAreReadable(member: ServingMember): Promise<void> {
  const { warnings } = (await member.ask('GET', '/v1/status')).json() as { warnings: string[] };
  assert.deepEqual(
    warnings.filter((warning) => warning.includes(member.dataDir)),
    [],
  );
}

async function assertFile(member: ServingMember, file: NonNullable<Expected['file']>): Promise<void> {
  for (const [dot, hash] of Object.entries(file.sha256ByVersion)) {
    const path = `/v1/buckets/${file.bucket}/keys/${file.key}?version=${encodeURIComponent(dot)}`;
    assert.equal(sha256((await member.ask('GET', path)).bytes), hash);
  }
  // The second start reads the parts from their files.
  await eventually(async () => assert.ok(partFilesOf(join(member.dataDir, 'store')).length >= 4));
}

async function assertFurtherTeam(member: ServingMember, { team, command, out }: NonNullable<Expected['teams']>) {
  for (const name of team)
    await eventually(async () => assert.equal((await run(member.dataDir, ...command, '--team', name)).out, out, name));
}

/** Files are dated by the member's clock, because a mirror releases a lock file that is older than the boot. */
function writeFiles(dir: string, { write = {}, date }: MirrorStep, wallMs: number): void {
  const time = new Date(date ?? wallMs);
  for (const [name, text] of Object.entries(write)) {
    const path = join(dir, name);
    if (text === null) rmSync(path);
    else {
      writeFileSync(path, text);
      utimesSync(path, time, time);
    }
  }
}

function assertFiles(dir: string, { files = {}, sha256: hashes = {} }: MirrorStep): void {
  for (const [name, content] of Object.entries(files))
    if (typeof content === 'string') assert.equal(readFileSync(join(dir, name), 'utf8'), content, name);
    else assert.equal(existsSync(join(dir, name)), content === true, name);
  for (const [name, hash] of Object.entries(hashes)) assert.equal(sha256(readFileSync(join(dir, name))), hash, name);
}

function assertFeed(member: ServingMember, { bucket, cursor, changes }: NonNullable<Expected['feed']>): Promise<void> {
  return assertAnswers(member, [changesAfter(bucket, cursor, 200, { changes, more: false })]);
}

/** An unpacked folder is a copy, which refuses the release's cursor and issues new ones. */
async function assertFeedOfCopy(member: ServingMember, { bucket, cursor }: NonNullable<Expected['feed']>) {
  const expired = changesAfter(bucket, cursor, 410, { code: 'CURSOR_EXPIRED' });
  await assertAnswers(member, [expired]);
  const now: string = (await member.ask('GET', `/v1/changes?bucket=${bucket}&since=now`)).json().cursor;
  await assertAnswers(member, [
    { method: 'PUT', path: `/v1/buckets/${bucket}/keys/new`, body: 'new', status: 200 },
    changesAfter(bucket, now, 200, { changes: [{ type: 'put', key: 'new' }] }),
    expired,
  ]);
}

function changesAfter(bucket: string, cursor: string, status: number, answer: Json): Exchange {
  return { method: 'GET', path: `/v1/changes?bucket=${bucket}&since=${cursor}`, status, answer };
}

async function assertAnswers(member: ServingMember, exchanges: readonly Exchange[]): Promise<void> {
  for (const { method, path, headers, json, body = JSON.stringify(json), ...expected } of exchanges) {
    const check = async (): Promise<void> => {
      const isBytes = expected.sha256 !== undefined;
      const got = await member.ask(method, path, {
        headers: {
          ...(!isBytes && { accept: 'application/json' }),
          ...(json !== undefined && { 'content-type': 'application/json' }),
          ...headers,
        },
        body,
      });
      const actual = {
        status: got.status,
        sha256: sha256(got.bytes),
        ...(expected.answer !== undefined && { answer: got.json() }),
      };
      assert.deepEqual(differences(expected, actual), [], `${method} ${path}: ${got.text.slice(0, 2_000)}`);
    };
    // The search index and the following of moves catch up in the background.
    await (method === 'GET' ? eventually(check) : check());
  }
}
