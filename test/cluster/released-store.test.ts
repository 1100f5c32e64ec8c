/** Opens a data folder written by an earlier release and compares it with what that release read from it. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { PARTS_BUCKET } from '../../p2p/ports.ts';
import { partFilesOf } from '../unit/storage/parts/part-samples.ts';
import { removeDir, soon, startMember, temporaryDir } from './member-harness.ts';

const FIXTURES = fileURLToPath(new URL('../fixtures', import.meta.url));

interface Expected {
  readonly export: readonly object[];
  /** Past values for each key of the bucket `notes`, newest first. */
  readonly history: Readonly<Record<string, readonly string[]>>;
  /** The common ancestor reported for the conflict in `depot-apart-3`. */
  readonly base: string;
  readonly context: string;
  /** A file with two versions. The export leaves out its bucket. */
  readonly file?: {
    readonly bucket: string;
    readonly key: string;
    readonly sha256ByVersion: Readonly<Record<string, string>>;
  };
}

const sha256 = (bytes: Uint8Array): string => createHash('sha256').update(bytes).digest('hex');

for (const release of ['4a5ccde', '8983cfe2'])
  test(`ST-129 a data folder from release ${release} opens without loss`, () => opensWithoutLoss(release));

async function opensWithoutLoss(release: string): Promise<void> {
  const expected = JSON.parse(readFileSync(join(FIXTURES, `store-${release}.json`), 'utf8')) as Expected;
  const dir = await temporaryDir();
  execFileSync('tar', ['-xzf', join(FIXTURES, `store-${release}.tar.gz`), '-C', dir]);
  // Start twice: the second start reads the tables that the first built from the log, and compacts the old ones.
  for (let start = 0; start < 2; start += 1) {
    const member = await startMember(join(dir, 'member'), 'depot');
    try {
      const lines = (await member.ask('GET', '/v1/export')).text.trimEnd().split('\n');
      assert.deepEqual(
        lines
          .map((line) => JSON.parse(line) as { bucket: string })
          .filter(({ bucket }) => bucket !== PARTS_BUCKET && bucket !== expected.file?.bucket),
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
    } finally {
      await member.stop();
    }
  }
  await removeDir(dir);
}
