// @tier full: unusual networks, load or rare administration
// @needs namespaces
/** Stores and real members on a small tmpfs in a mount namespace of its own. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { rm, statfs, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { openStore } from '../../../storage/index.ts';
import { deletePart, partBytes, partFilesOf, partRef, putPart } from '../../unit/storage/parts/part-samples.ts';
import { type RunningMember, soon } from '../harness/member-harness.ts';
import { LINUX, smallDisk } from '../harness/small-disk.ts';
import { allSeeAll, answered, writeToAll } from '../harness/team-steps.ts';

const MIB = 1024 * 1024;
const DISK_BYTES = 100 * MIB;
const NOTE = '/v1/buckets/notes/keys/plan';

test('ST-142 a member does not fill a small disk, and starts on a full one', LINUX, async (t) => {
  const { dir, disk, members, start } = await smallDisk(t, DISK_BYTES);
  const large = await start(join(dir, 'large'), 'large', ['--create-team', 'Test', '--partitions', '8']);
  const small = await start(join(disk, 'd'), 'small', [
    '--join',
    (await large.ask('POST', '/v1/invites')).json().invite,
  ]);
  await allSeeAll(members);
  await soon(async () =>
    assert.match((await large.ask('GET', '/v1/status')).json().warnings.join(), /small is low on disk space/),
  );
  const findingsAt = async (member: RunningMember): Promise<string> =>
    JSON.stringify((await member.ask('GET', '/v1/doctor')).json().findings);
  assert.match(await findingsAt(large), /teammate-disk-low.*small is low on disk space/);
  assert.doesNotMatch(await findingsAt(small), /teammate-disk-low/);
  assert.equal(
    (await large.ask('PUT', '/v1/buckets/notes/keys/photo?w=all', { body: randomBytes(200_000) })).status,
    503,
  );
  await writeToAll(large, NOTE, { body: 'text' });

  await Promise.all([large.stop(), small.kill()]);
  await assert.rejects(writeFile(join(disk, 'filler'), Buffer.alloc(DISK_BYTES)), { code: 'ENOSPC' });
  const full = await start(join(disk, 'd'), 'small');
  assert.equal((await answered(() => full.ask('GET', `${NOTE}?r=one`))).text, 'text');
  assert.match((await full.ask('GET', '/v1/status')).json().disk.readOnly, /ENOSPC/);
  await assert.rejects(start(join(disk, 'd'), 'small'), /Ringleaf is already running/);
  await rm(join(disk, 'filler'));
  await soon(async () => assert.equal((await full.ask('PUT', `${NOTE}2?w=any`, { body: 'more' })).status, 202));
});

test('a full device empties the Trash, hears of an emptying, and gets its space back', LINUX, async (t) => {
  const { dir, disk, members, start } = await smallDisk(t, 320 * MIB);
  const large = await start(join(dir, 'large'), 'large', ['--create-team', 'Test', '--partitions', '8']);
  const { invite } = (await large.ask('POST', '/v1/invites')).json();
  const small = await start(join(disk, 'd'), 'small', ['--join', invite]);
  await allSeeAll(members);
  for (const member of members)
    await soon(async () => assert.equal((await member.ask('DELETE', '/v1/trash')).status, 200));
  const freeMib = async (): Promise<number> => statfs(disk).then(({ bavail, bsize }) => (bavail * bsize) / MIB);
  const contexts = new Map<RunningMember, string | undefined>();
  const fileOf = ({ memberId }: RunningMember): string => `/v1/buckets/films/keys/${memberId}`;
  for (const member of members) {
    const { headers } = await writeToAll(large, fileOf(member), { body: randomBytes(6 * MIB) });
    contexts.set(member, headers['x-causal-context']?.toString());
  }
  await writeFile(join(disk, 'filler'), Buffer.alloc(Math.floor((await freeMib()) - 40) * MIB));
  await soon(async () => assert.match((await large.ask('GET', '/v1/status')).json().disk.low.join(), /no changes/));
  // The full device refuses this write, so the other one cannot deliver it before it confirms.
  assert.equal((await large.ask('PUT', `${NOTE}?w=any`, { body: 'text' })).status, 202);

  for (const member of members) {
    const before = await freeMib();
    await writeToAll(member, fileOf(member), { headers: { 'x-causal-context': contexts.get(member) } }, 'DELETE');
    const emptied = await member.ask('DELETE', '/v1/trash');
    assert.deepEqual(emptied.json().emptied, { items: 1, bytes: 6 * MIB }, emptied.text);
    await soon(async () => assert.ok((await freeMib()) > before + 5));
    await soon(async () => assert.equal((await small.ask('GET', '/v1/trash/emptying')).json().emptying, null));
  }
});

for (const isRestarted of [false, true]) {
  test(
    `ST-163 deleting parts frees a full disk${isRestarted ? ' on which the store was opened' : ''}`,
    LINUX,
    async (t) => {
      const { disk } = await smallDisk(t, DISK_BYTES);
      const options = { dir: join(disk, 'store'), reopenIntervalMs: 0 };
      let store = await openStore(options);
      const [kept, deleted] = [0, Array.from({ length: 60 }, (_, index) => index + 1)];
      const part = partBytes('any', 512 * 1024);
      for (const number of [kept, ...deleted]) await store.commit([putPart(number, part)]);
      if (isRestarted) await store.close();
      await assert.rejects(writeFile(join(disk, 'filler'), Buffer.alloc(DISK_BYTES)), { code: 'ENOSPC' });
      if (isRestarted) store = await openStore(options);
      await assert.rejects(store.commit([putPart(kept, partBytes('other'))]), { code: 'STORE_READ_ONLY' });
      assert.deepEqual(await store.read(partRef(kept)), part);

      const refused: number[] = [];
      for (const number of deleted) await store.commit([deletePart(number)]).catch(() => refused.push(number));
      assert.ok(
        refused.length > 0 && refused.length < deleted.length,
        `expected some but not all deletions to be refused, got ${refused.length}`,
      );
      await assert.rejects(store.read(partRef(refused[0] ?? kept)), { code: 'CORRUPT_RECORD' });
      for (const number of refused) await store.commit([deletePart(number)]);
      const { readOnly, fileBytes, corrupt } = store.counts();
      assert.deepEqual([readOnly, fileBytes, corrupt, partFilesOf(options.dir).length], [undefined, part.length, 0, 1]);
      assert.deepEqual(await store.read(partRef(kept)), part);
      await store.close();
    },
  );
}
