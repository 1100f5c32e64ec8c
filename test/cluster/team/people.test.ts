// @tier ci
/** People on the command line, and across starts with `--person`. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { TIMEOUT } from '../../patience.ts';
import { pairPhone } from '../../phone-client.ts';
import { execCommand } from '../harness/commands.ts';
import { startLocalMember } from '../harness/local-members.ts';
import { removeDir, soon, temporaryDir } from '../harness/member-harness.ts';

test('the command line changes names, members and phones', TIMEOUT, async (t) => {
  const dir = await temporaryDir();
  let member = await startLocalMember(dir, 'desk', [
    '--create-team',
    'Orchard',
    '--partitions',
    '8',
    '--person',
    'Ana',
  ]);
  t.after(async () => {
    await member.kill();
    await removeDir(dir);
  });
  const run = async (...args: string[]) => (await execCommand(dir, args)).stdout;
  await member.kill();
  member = await startLocalMember(dir, 'desk', ['--person', 'Anna']);
  assert.match(await run('people', 'merge', 'AB', 'anna'), /Anna\W+AB, Ana\W+desk/);
  assert.match(await run('people', 'separate', 'AB'), /Anna\W+Ana\W+desk/);
  await run('names', '--person', 'Ben', '--same-person', 'false');
  assert.match(await run('people'), /Ben\W+desk/);
  await run('access', 'on');
  assert.match(await run('people', 'access', 'admin', member.memberId), /desk\W+Ben\W+up\W+admin/);
  await assert.rejects(run('people', 'remove', member.memberId), /can’t remove itself/);

  const { phoneId, url } = (await member.ask('POST', '/v1/phones', { body: '{"name":"Mobile"}' })).json();
  await pairPhone(url);
  await soon(async () => assert.match(await run('people'), new RegExp(`Mobile\\W+phone\\W+editor\\W+${phoneId}`)));
  assert.match(await run('people', 'access', 'reader', phoneId), /Mobile\W+phone\W+reader/);
  assert.doesNotMatch(await run('people', 'remove', phoneId), /Mobile/);
  await assert.rejects(run('people', 'remove', phoneId), { code: 2 });
});
