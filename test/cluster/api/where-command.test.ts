// @tier full
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { LAUNCHER, removeDir, type RunningMember, soon, startMember, temporaryDir } from '../harness/member-harness.ts';
import { allSeeAll, answered } from '../harness/team-steps.ts';

test('the where command shows the version vector of each holder', async (t) => {
  const dir = await temporaryDir();
  const running: RunningMember[] = [];
  t.after(async () => {
    await Promise.all(running.map((member) => member.kill()));
    await removeDir(dir);
  });
  const ben = await startMember(join(dir, 'ben'), 'ben', [
    '--name',
    'Ben',
    '--create-team',
    'Test',
    '--partitions',
    '8',
  ]);
  running.push(ben);
  const { invite } = (await ben.ask('POST', '/v1/invites', { body: '{}' })).json();
  const ada = await startMember(join(dir, 'ada'), 'ada', ['--name', 'Ada', '--join', invite]);
  running.push(ada);
  await allSeeAll(running);
  const write = async (member: RunningMember, headers = {}) =>
    (await answered(() => member.ask('PUT', '/v1/buckets/b/keys/k?w=all', { headers, body: 'v' }))).json();
  await write(ada, { 'x-causal-context': (await write(ben)).context });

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
    assert.match(stdout, / Ben +current +Ada:\d+, Ben:\d+$/m);
  });
});
