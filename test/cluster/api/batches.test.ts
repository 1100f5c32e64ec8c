// @tier full
/** Runs batches on three real members. */
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import type { BatchParams, BatchResult } from '../../../main/contract/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { removeDir, soon, startTeam, temporaryDir, type RunningMember } from '../harness/member-harness.ts';
import { answered } from '../harness/team-steps.ts';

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

test('QP-128 batches work with all members, and with some stopped', TIMEOUT, async () => {
  running.push(...(await startTeam(dir, 3)));
  const [ada, ben, cleo] = running;
  assert.ok(ada !== undefined && ben !== undefined && cleo !== undefined);

  const first = await batch(ada, '?w=all', { puts: putsOf('first') });
  assert.ok(first.puts.every(({ acks }) => acks === 3));
  await assertValues(ben, '?r=all', 'first');

  await ben.stop();
  const second = await batch(ada, '', { puts: putsOf('second', first.puts) });
  await assertValues(ada, '', 'second');
  assert.equal((await answered(() => cleo.ask('GET', '/v1/buckets/b/keys/key-7'))).text, 'second key-7');

  await cleo.stop();
  const puts = putsOf('third', second.puts);
  const refused = await batch(ada, '?timeoutMs=500', { puts }, 503);
  assert.ok(refused.puts.every((item) => 'code' in item && item.code === 'QUORUM_UNREACHABLE'));
  await batch(ada, '?timeoutMs=500&fallback=true', { puts }, 202);
  await assertValues(ada, '?r=one', 'third');
});
