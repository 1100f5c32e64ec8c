// @tier ci
/** Repeats the tests of purges, faults and damage with encrypted stores (`test/contract/tested-store.ts`). */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { test } from 'node:test';

/** Each pattern selects the tests of code that handles encrypted rows or files differently from plain ones. */
const SUBJECTS: Readonly<Record<string, RegExp | undefined>> = {
  'absent-keys': /new and dropped keys|a key with a/,
  'damaged-counts': undefined,
  'failing-drives': undefined,
  faults: undefined,
  'level/purge': /dropped keys and delivered hints/,
  'level/purge-keys': /leaves one state/,
  'lost-rows': /where an older state is left/,
  'overwritten-rows': /ST-124/,
  'parts/crashes': undefined,
  'parts/migration': undefined,
  'parts/part-files': /ST-15[014]/,
  'recovery/recount': /changes count once/,
  'recovery/repair': /loses only its own rows|holds only hints/,
  'refusing-disk': undefined,
  'rows/change-log': /ST-172|ST-190/,
  'rows/chunked-objects': /a damaged part|ST-132 a store/,
  scan: undefined,
  'tables/compaction-guard': /finds a wrong byte/,
  'tables/damaged': undefined,
  'tables/table-checks': undefined,
};

function runEncrypted(subject: string, ...options: string[]): void {
  const file = join(import.meta.dirname, `${subject}.test.ts`);
  const { status, stdout, stderr } = spawnSync(process.execPath, ['--test-reporter=tap', ...options, file], {
    env: { ...process.env, TEST_ENCRYPTED: '1', NODE_TEST_CONTEXT: undefined },
    encoding: 'utf8',
    timeout: 300_000,
  });
  assert.equal(status, 0, stdout + stderr);
  assert.match(stdout, /^# pass [1-9]/m);
}

for (const [subject, pattern] of Object.entries(SUBJECTS)) {
  if (pattern !== undefined)
    test(`ST-180 an encrypted store passes the selected tests of ${subject}`, () =>
      runEncrypted(subject, `--test-name-pattern=${pattern.source}`));

  // @tier full
  test(`ST-180 an encrypted store passes the tests of ${subject}`, () => runEncrypted(subject));
}
