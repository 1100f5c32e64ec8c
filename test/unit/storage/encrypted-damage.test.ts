// @tier ci
/** Repeats the tests of purges, faults and damage with encrypted stores (`test/contract/tested-store.ts`). */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { test } from 'node:test';

const SUBJECTS = [
  'absent-keys',
  'damaged-counts',
  'failing-drives',
  'faults',
  'level/purge',
  'level/purge-keys',
  'lost-rows',
  'overwritten-rows',
  'parts/crashes',
  'parts/migration',
  'parts/part-files',
  'recovery/recount',
  'recovery/repair',
  'refusing-disk',
  'rows/change-log',
  'rows/chunked-objects',
  'scan',
  'tables/compaction-guard',
  'tables/damaged',
  'tables/table-checks',
];

for (const subject of SUBJECTS)
  test(`ST-180 an encrypted store passes the tests of ${subject}`, () => {
    const file = join(import.meta.dirname, `${subject}.test.ts`);
    const { status, stdout, stderr } = spawnSync(process.execPath, ['--test-reporter=tap', file], {
      env: { ...process.env, TEST_ENCRYPTED: '1', NODE_TEST_CONTEXT: undefined },
      encoding: 'utf8',
      timeout: 300_000,
    });
    assert.equal(status, 0, stdout + stderr);
    assert.match(stdout, /^# pass [1-9]/m);
  });
