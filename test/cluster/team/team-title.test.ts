// @tier full
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { run } from '../../unit/main/cli/fake-member.ts';
import { LAUNCHER, removeDir, type RunningMember, startMember, temporaryDir } from '../harness/member-harness.ts';

const ringleaf = async ({ dataDir }: RunningMember, ...args: string[]) =>
  (await promisify(execFile)(process.execPath, [LAUNCHER, ...args, '--data-dir', dataDir])).stdout;

test('the command line renames a team, and an import warns of keys in the title’s bucket', async (t) => {
  const dir = await temporaryDir();
  const ada = await startMember(join(dir, 'ada'), 'ada', ['--create-team', 'Orchad', '--partitions', '8']);
  t.after(() => ada.kill().then(() => removeDir(dir)));
  assert.equal(await ringleaf(ada, 'teams', 'rename', 'Orchard'), 'renamed the team to Orchard\n');
  for (const command of ['teams', 'status']) assert.match(await ringleaf(ada, command, '--team', 'Orchard'), /Orchad/);

  // Up to release 0.7, this was an ordinary bucket.
  const file = join(dir, 'backup.jsonl');
  await writeFile(
    file,
    ['a', 'b'].map((key) => `${JSON.stringify({ bucket: '.ringleaf-team', key, value: '1' })}\n`),
  );
  for (const flags of [['--dry-run'], []]) {
    const { code, out, err } = await run(ada.dataDir, 'import', file, '--json', ...flags);
    assert.partialDeepStrictEqual({ code, ...JSON.parse(out) }, { code: 0, written: 0, failures: 0 });
    assert.match(err, /skipped 2 lines.*\.ringleaf-team/);
  }
});
