// @tier full: runs an earlier release, which needs the git history
// @needs history
import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { connect } from '../../../main/client/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { provideRelease } from '../../provide/release.ts';
import { run } from '../../unit/main/cli/fake-member.ts';
import { removeDir, startMember, temporaryDir } from '../harness/member-harness.ts';

async function start(t: TestContext, release?: string) {
  const launcher = release && join(await provideRelease(release), 'main/ringleaf.js');
  const dir = await temporaryDir();
  const member = await startMember(join(dir, 'ada'), 'ada', ['--create-team', 'Test', '--partitions', '8'], launcher);
  t.after(async () => {
    await member.kill();
    await removeDir(dir);
  });
  return member;
}

test('a read with contexts fails only if a member of 0.7 returns several siblings', TIMEOUT, async (t) => {
  for (const release of ['b900e349', undefined]) {
    const member = await start(t, release);
    await using owner = await connect({ dataDir: member.dataDir });
    // A scoped token cannot read the member's version.
    const { token } = await owner.tokens.create({ name: 'Editor', buckets: ['notes'] });
    await using scoped = await connect({ url: member.url, token });
    for (const [value, key] of ['one', 'two', 'two'].entries())
      await owner.bucket('notes').put(key, value, { context: '', keepApart: true });
    for (const client of [owner, scoped]) {
      const count = async (key: string, contexts = true) =>
        (await client.bucket('notes').read(key, { contexts })).siblings.length;
      assert.deepEqual([await count('none'), await count('one'), await count('two', false)], [0, 1, 2]);
      if (release === undefined) assert.equal(await count('two'), 2);
      else await assert.rejects(count('two'), { code: 'NEEDS_UPDATE' });
    }
    const probe = await member.ask('GET', '/v1/buckets/notes/keys/one?contexts=probe');
    assert.equal(probe.status, release === undefined ? 400 : 200, 'the client tells the releases apart by this');
  }
});

test('an import warns of keys that 0.7 stored in a bucket that is now reserved', TIMEOUT, async (t) => {
  const [old, current] = await Promise.all([start(t, 'b900e349'), start(t)]);
  await using client = await connect({ dataDir: old.dataDir });
  for (const key of ['a', 'b']) await client.bucket('.ringleaf-team').put(key, 1);
  const file = join(old.dataDir, '..', 'backup.jsonl');
  await writeFile(file, (await run(old.dataDir, 'export')).out);
  for (const flags of [['--dry-run'], []]) {
    const { code, out, err } = await run(current.dataDir, 'import', file, '--json', ...flags);
    assert.partialDeepStrictEqual({ code, ...JSON.parse(out) }, { code: 0, written: 0, failures: 0 });
    assert.match(err, /skipped 2 lines.*\.ringleaf-team/);
  }
});
