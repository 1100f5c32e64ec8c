// @tier ci
/** Opens a data folder written by an earlier release and compares it with what that release read from it. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { differences } from '../../replay/compare.ts';
import type { Json } from '../../replay/normalize.ts';
import { partFilesOf } from '../../unit/storage/parts/part-samples.ts';
import { protectKey, setEncryption, UNLOCKING_NODE } from '../harness/encryption-steps.ts';
import { LAUNCHER, removeDir, soon, startMember, temporaryDir, type RunningMember } from '../harness/member-harness.ts';

const FIXTURES = fileURLToPath(new URL('../../fixtures', import.meta.url));

/** The recorded exports leave out these buckets and the internal ones. Other answers cover their content. */
const FILE_BUCKETS: ReadonlySet<string> = new Set(['manuals', 'plans']);

/** A request, and the part of its answer that must stay. */
interface Exchange {
  readonly method: string;
  readonly path: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
  readonly json?: Json;
  readonly status: number;
  readonly answer?: Json;
  readonly sha256?: string;
}

interface Expected {
  readonly export: readonly { readonly bucket: string }[];
  /** Past values for each key of the bucket `notes`, newest first. */
  readonly history: Readonly<Record<string, readonly string[]>>;
  /** The common ancestor reported for the conflict in `depot-apart-3`. */
  readonly base: string;
  readonly context: string;
  /** A file with two versions. */
  readonly file?: {
    readonly bucket: string;
    readonly key: string;
    readonly sha256ByVersion: Readonly<Record<string, string>>;
  };
  /** Reads, followed by writes that use the contexts and write ids of that release. */
  readonly asks?: readonly Exchange[];
  /** A daily backup in the archive, and the answers of a new team that has restored it. */
  readonly backup?: {
    /** The path that stands for the unpacked archive in `backups.json`. */
    readonly root: string;
    readonly file: string;
    readonly asks: readonly Exchange[];
  };
  /** The record of a job that has ended, and the requests that undo the job. They follow `asks`. */
  readonly job?: { readonly file: string; readonly asks: readonly Exchange[] };
}

/** The right answers to requests that a release answered wrongly, by release and path. */
const CORRECTIONS: Readonly<Record<string, Partial<Exchange>>> = {
  // The release omitted the deleted note `depot lamp.md`, because another note has its title.
  'd6e6b334 /v1/trash?bucket=site': { answer: { items: 2 } },
};

const sha256 = (bytes: Uint8Array): string => createHash('sha256').update(bytes).digest('hex');

for (const release of ['4a5ccde', '8983cfe2', 'b48c349a', 'd6e6b334']) {
  test(`ST-129 a data folder from release ${release} opens without loss`, () => opensWithoutLoss(release));

  // @tier full
  test(`a data folder from release ${release} is encrypted and decrypted without loss`, () =>
    opensWithoutLoss(release, ['encrypt', 'open', 'decrypt']));
}

test('the contexts, write ids and undo of 0.4 work in an encrypted folder', () =>
  opensWithoutLoss('d6e6b334', ['encrypt', 'open']));

/**
 * @param starts What each start does before the comparison. The second start reads the tables that the first built from
 * the log, and compacts the old ones. Only the last start writes.
 */
async function opensWithoutLoss(
  release: string,
  starts: readonly ('open' | 'encrypt' | 'decrypt')[] = ['open', 'open'],
): Promise<void> {
  const expected = JSON.parse(readFileSync(join(FIXTURES, `store-${release}.json`), 'utf8')) as Expected;
  const dir = await temporaryDir();
  execFileSync('tar', ['-xzf', join(FIXTURES, `store-${release}.tar.gz`), '-C', dir]);
  const { backup, job } = expected;
  const asks = (expected.asks ?? []).map((ask) => ({ ...ask, ...CORRECTIONS[`${release} ${ask.path}`] }));
  if (job !== undefined) {
    // A member forgets a job seven days after its end.
    const record = JSON.parse(readFileSync(join(dir, job.file), 'utf8')) as object;
    writeFileSync(join(dir, job.file), JSON.stringify({ ...record, endedAt: Date.now() }));
  }
  // Releases before 0.4.0 did not export origins.
  const hasOrigins = JSON.stringify(expected.export).includes('"record":');
  if (backup !== undefined) {
    const settings = join(dir, 'member', 'backups.json');
    writeFileSync(settings, readFileSync(settings, 'utf8').replaceAll(backup.root, JSON.stringify(dir).slice(1, -1)));
    if (!starts.includes('encrypt')) await restoresBackup(dir, backup);
  }
  for (const [start, step] of starts.entries()) {
    const member = await startMember(join(dir, 'member'), 'depot', [], LAUNCHER, UNLOCKING_NODE);
    try {
      if (step === 'encrypt') await protectKey(member);
      if (step !== 'open') await setEncryption(member, step === 'encrypt');
      const lines = (await member.ask('GET', '/v1/export')).text.trimEnd().split('\n');
      assert.deepEqual(
        lines
          .map(
            (line) =>
              JSON.parse(line, (name, value: unknown) => (name === 'record' && !hasOrigins ? undefined : value)) as {
                bucket: string;
              },
          )
          .filter(({ bucket }) => !bucket.startsWith('.ringleaf-') && !FILE_BUCKETS.has(bucket)),
        expected.export,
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
        await member.ask('GET', '/v1/buckets/notes/keys/depot-apart-3', { headers: { accept: 'application/json' } })
      ).json() as { base: { value: string }; context: string };
      assert.deepEqual([conflict.base.value, conflict.context], [expected.base, expected.context]);
      const { file } = expected;
      if (file === undefined) continue;
      for (const [dot, hash] of Object.entries(file.sha256ByVersion)) {
        const path: string = `/v1/buckets/${file.bucket}/keys/${file.key}?version=${encodeURIComponent(dot)}`;
        assert.equal(sha256((await member.ask('GET', path)).bytes), hash);
      }
      // The second start reads the parts from their files.
      await soon(async () => assert.ok(partFilesOf(join(dir, 'member', 'store')).length >= 4));
      const firstWrite = asks.findIndex(({ method }) => method !== 'GET');
      await assertAnswers(
        member,
        start < starts.length - 1 ? asks.slice(0, firstWrite) : [...asks, ...(job?.asks ?? [])],
      );
    } finally {
      await member.stop();
    }
  }
  await removeDir(dir);
}

async function restoresBackup(dir: string, { file, asks }: NonNullable<Expected['backup']>): Promise<void> {
  const member = await startMember(join(dir, 'new'), 'new', ['--create-team', 'New', '--partitions', '16']);
  try {
    const restored = await member.ask('POST', '/v1/backups/restore', {
      body: JSON.stringify({ file: join(dir, file) }),
    });
    assert.deepEqual([restored.status, restored.json().failed], [200, []]);
    await assertAnswers(member, asks);
  } finally {
    await member.stop();
  }
}

async function assertAnswers(member: RunningMember, exchanges: readonly Exchange[]): Promise<void> {
  for (const { method, path, headers, json, body = JSON.stringify(json), ...expected } of exchanges) {
    const check = async (): Promise<void> => {
      const isBytes = expected.sha256 !== undefined;
      const got = await member.ask(method, path, {
        headers: { ...(!isBytes && { accept: 'application/json' }), ...headers },
        body,
      });
      const actual = { status: got.status, ...(isBytes ? { sha256: sha256(got.bytes) } : { answer: got.json() }) };
      assert.deepEqual(differences(expected, actual), [], `${method} ${path}: ${got.text.slice(0, 2_000)}`);
    };
    // The search index and the following of moves catch up in the background.
    await (method === 'GET' ? soon(check) : check());
  }
}
