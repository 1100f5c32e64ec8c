/** Opens a data folder written by an earlier release and compares it with what that release read from it. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { removeDir, startMember, temporaryDir } from './member-harness.ts';

const FIXTURES = fileURLToPath(new URL('../fixtures', import.meta.url));

interface Expected {
  readonly export: readonly object[];
  /** Past values for each key of the bucket `notes`, newest first. */
  readonly history: Readonly<Record<string, readonly string[]>>;
  /** The common ancestor reported for the conflict in `depot-apart-3`. */
  readonly base: string;
  readonly context: string;
}

test('ST-129 a data folder from an earlier release opens without loss', async () => {
  const expected = JSON.parse(readFileSync(join(FIXTURES, 'store-4a5ccde.json'), 'utf8')) as Expected;
  const dir = await temporaryDir();
  execFileSync('tar', ['-xzf', join(FIXTURES, 'store-4a5ccde.tar.gz'), '-C', dir]);
  // Start twice: the second start reads the tables that the first built from the log, and compacts the old ones.
  for (let start = 0; start < 2; start += 1) {
    const member = await startMember(join(dir, 'member'), 'depot');
    try {
      const lines = (await member.ask('GET', '/v1/export')).text.trimEnd().split('\n');
      assert.deepEqual(
        lines.map((line) => JSON.parse(line) as object),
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
    } finally {
      await member.stop();
    }
  }
  await removeDir(dir);
});
