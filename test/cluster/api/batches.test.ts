// @tier full: runs an earlier release, which needs the git history
// @needs history
/** Runs batches on two real members and one of release 8983cfe2, which takes only single messages. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { after, test } from 'node:test';
import type { BatchParams, BatchResult } from '../../../main/contract/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { provideRelease } from '../../provide/release.ts';
import {
  removeDir,
  soon,
  startMember,
  startTeam,
  temporaryDir,
  type RunningMember,
} from '../harness/member-harness.ts';
import { allSeeAll, answered } from '../harness/team-steps.ts';

const KEYS = Array.from({ length: 200 }, (_, index) => `key-${index}`);
const dir = await temporaryDir();
const running: RunningMember[] = [];
after(async () => {
  await Promise.all(running.map((member) => member.kill()));
  await removeDir(dir);
});

/** Repeats the batch until every key has the status, because a busy team may answer 503. */
async function batch(member: RunningMember, query: string, lists: Omit<BatchParams, 'bucket'>, status = 200) {
  let result: BatchResult = { puts: [], deletes: [], gets: [] };
  await soon(async () => {
    result = (await member.ask('POST', `/v1/buckets/b/batch${query}`, { body: JSON.stringify(lists) })).json();
    const items = [...result.puts, ...result.deletes, ...result.gets];
    assert.deepEqual(items.filter((item) => item.status !== status).slice(0, 3), []);
  });
  return result;
}

const putsOf = (round: string, replaced: BatchResult['puts'] = []) =>
  KEYS.map((key, index) => {
    const context = replaced[index]?.context;
    return { key, value: `${round} ${key}`, writeId: `${round}-${key}`, ...(context !== undefined && { context }) };
  });

async function assertValues(member: RunningMember, query: string, round: string): Promise<void> {
  const { gets } = await batch(member, query, { gets: KEYS });
  assert.deepEqual(
    gets.map((item) => 'siblings' in item && item.siblings[0]?.value),
    KEYS.map((key) => `${round} ${key}`),
  );
}

test('QP-128 batches work with an earlier release, and with a member stopped', TIMEOUT, async () => {
  const released = join(await provideRelease('8983cfe2'), 'main/ringleaf.js');
  running.push(...(await startTeam(dir, 2)));
  const [ada, ben] = running;
  assert.ok(ada !== undefined && ben !== undefined);
  const { invite } = (await ada.ask('POST', '/v1/invites')).json();
  const old = await startMember(join(dir, 'old'), 'old', ['--join', invite], released);
  running.push(old);
  await allSeeAll(running);

  const first = await batch(ada, '?w=all', { puts: putsOf('first') });
  assert.ok(first.puts.every(({ acks }) => acks === 3));
  await assertValues(ben, '?r=all', 'first');

  // The quorum now needs the earlier release.
  await ben.stop();
  const second = await batch(ada, '', { puts: putsOf('second', first.puts) });
  await assertValues(ada, '', 'second');
  assert.equal((await answered(() => old.ask('GET', '/v1/buckets/b/keys/key-7'))).text, 'second key-7');

  await old.stop();
  const puts = putsOf('third', second.puts);
  const refused = await batch(ada, '?timeoutMs=500', { puts }, 503);
  assert.ok(refused.puts.every((item) => 'code' in item && item.code === 'QUORUM_UNREACHABLE'));
  await batch(ada, '?timeoutMs=500&fallback=true', { puts }, 202);
  await assertValues(ada, '?r=one', 'third');
});
