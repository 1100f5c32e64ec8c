// @tier full: runs earlier releases, which needs the git history
// @needs history
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { provideRelease } from '../../provide/release.ts';
import { RELEASES } from '../../replay/script.ts';
import { LAUNCHER, removeDir, type RunningMember, soon, startMember, temporaryDir } from '../harness/member-harness.ts';
import { allSeeAll, answered } from '../harness/team-steps.ts';

for (const release of RELEASES)
  test(`the where command shows the version vector of a holder that runs ${release}`, async (t) => {
    const dir = await temporaryDir();
    const running: RunningMember[] = [];
    t.after(async () => {
      await Promise.all(running.map((member) => member.kill()));
      await removeDir(dir);
    });
    const released = join(await provideRelease(release), 'main/ringleaf.js');
    const old = await startMember(
      join(dir, 'old'),
      'old',
      ['--name', 'Old', '--create-team', 'Test', '--partitions', '8'],
      released,
    );
    running.push(old);
    const { invite } = (await old.ask('POST', '/v1/invites', { body: '{}' })).json();
    const ada = await startMember(join(dir, 'ada'), 'ada', ['--name', 'Ada', '--join', invite]);
    running.push(ada);
    await allSeeAll(running);
    const write = async (member: RunningMember, headers = {}) =>
      (await answered(() => member.ask('PUT', '/v1/buckets/b/keys/k?w=all', { headers, body: 'v' }))).json();
    await write(ada, { 'x-causal-context': (await write(old)).context });

    await soon(async () => {
      const { stdout } = await promisify(execFile)(process.execPath, [
        LAUNCHER,
        'where',
        'b',
        'k',
        '--data-dir',
        ada.dataDir,
      ]);
      assert.match(stdout, /^role +member +holds +durable +name +state +vector$/m);
      assert.match(stdout, / Old +current +Ada:\d+, Old:\d+$/m);
    });
  });
