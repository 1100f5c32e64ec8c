// @tier full: unusual networks, load or rare administration
/** A real member loses part files while it is stopped, and gets them back from its teammate. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { readFileSync, rmSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { openStoredRecords } from '../../../main/exchange/backup/stored-records.ts';
import { readIntoBuffer } from '../../../storage/index.ts';
import { partFilesOf } from '../../unit/storage/parts/part-samples.ts';
import {
  removeDir,
  type RunningMember,
  samePlace,
  soon,
  startMember,
  startTeam,
  temporaryDir,
} from '../harness/member-harness.ts';
import { writeToAll } from '../harness/team-steps.ts';

const FILE = '/v1/buckets/manuals/keys/lift.pdf';

const contentsOf = (store: string): readonly string[] =>
  partFilesOf(store)
    .map((path) => readFileSync(path, 'base64'))
    .toSorted();

test('ST-154 missing and short part files are fetched again without being asked for', async (t) => {
  const dir = await temporaryDir();
  const members = await startTeam(dir, 2);
  t.after(async () => {
    await Promise.all(members.map((member) => member.kill()));
    await removeDir(dir);
  });
  const [one, two] = members as [RunningMember, RunningMember];
  const [intact, damaged] = [join(one.dataDir, 'store'), join(two.dataDir, 'store')];
  const hasAll = (): Promise<void> =>
    soon(async () => assert.ok(contentsOf(damaged).join() === contentsOf(intact).join(), 'the files differ'));
  await writeToAll(one, FILE, { body: randomBytes(3_000_000) });
  await hasAll();
  await two.kill();
  const [missing = assert.fail(), short = assert.fail()] = partFilesOf(damaged);
  rmSync(missing);
  truncateSync(short, 1_000);
  members[1] = await startMember(two.dataDir, 'm2', samePlace(two));
  await hasAll();

  await members[1].stop();
  for (const isReadOnly of [false, true]) {
    const records = await openStoredRecords(two.dataDir, undefined, {
      isReadOnly: () => Promise.resolve(isReadOnly),
      readAt: readIntoBuffer,
    });
    let characters = 0;
    for await (const line of records?.lines ?? []) characters += line.length;
    assert.deepEqual(
      [characters > 4_000_000, records?.lacksSome()],
      [true, false],
      'an export of the folder has the parts',
    );
    await records?.close();
  }
});
