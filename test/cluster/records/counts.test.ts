/** Tests counts on two real members, over HTTP and from the command line. */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { test } from 'node:test';
import type { MovementInfo, ReadResult } from '../../../main/contract/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { LAUNCHER, samePlace, soon, startMember, type Answer, type RunningMember } from '../harness/member-harness.ts';
import { useSharedTeam } from '../harness/shared-team.ts';
import { answered, writeToAll } from '../harness/team-steps.ts';

const members = useSharedTeam(async () => {
  const settings = JSON.stringify({ n: 'all', merging: 'auto' });
  assert.equal((await ada().ask('PUT', '/v1/buckets/stock', { body: settings })).status, 200);
  await soon(async () => assert.equal((await ben().ask('GET', '/v1/buckets/stock')).json().merging, 'auto'));
});

const ada = (): RunningMember => members[0] ?? assert.fail();
const ben = (): RunningMember => members[1] ?? assert.fail();
const path = (key: string): string => `/v1/buckets/stock/keys/${key}`;
const read = (key: string, by = ada()): Promise<Answer> => answered(() => by.ask('GET', path(key)));
const create = (key: string, body: string): Promise<unknown> =>
  writeToAll(ada(), path(key), { headers: { 'content-type': 'application/json' }, body });
const patch = (by: RunningMember, key: string, body: object, id?: string): Promise<Answer> =>
  by.ask('PATCH', `${path(key)}?fallback=true`, { body: JSON.stringify(body), headers: { 'idempotency-key': id } });
const movementsOf = async (key: string): Promise<readonly MovementInfo[]> =>
  (await ada().ask('GET', `${path(key)}/movements`)).json().movements;

/** Lets each member work while the other is stopped, and then starts both. */
async function apart(work: (member: RunningMember, index: number) => Promise<void>): Promise<void> {
  const start = async (index: number): Promise<RunningMember> => {
    const old = members[index] ?? assert.fail();
    return (members[index] = await startMember(old.dataDir, `m${index + 1}`, samePlace(old)));
  };
  await ben().stop();
  await work(ada(), 0);
  await ada().stop();
  await work(await start(1), 1);
  await start(0);
}

test('additions at both members at once all count, and every read is plain', TIMEOUT, async () => {
  await create('screws', '{"name": "M6", "count": 100, "price": 0.10}');
  await Promise.all(
    members.map(async (member) => {
      for (let turn = 0; turn < 15; turn += 1) {
        const answer = await patch(member, 'screws', { add: { count: -1, kg: 0.1 } });
        assert.equal(answer.status, 200, answer.text);
        assert.equal((await read('screws', member)).status, 200);
      }
    }),
  );
  assert.equal((await read('screws')).text, '{"name": "M6", "count": 70, "price": 0.10, "kg": 3}');
});

// @tier full
test('takings, retries and stocktakings made apart add up', TIMEOUT, async () => {
  for (const key of ['taken', 'retried', 'counted', 'twice']) await create(key, '{"count":10}');
  const backup = (await ada().ask('GET', '/v1/export?bucket=stock')).text;
  await apart(async (member, index) => {
    const answers = [
      await patch(member, 'taken', { add: { count: -1 } }),
      await patch(member, 'retried', { add: { count: -1 } }, 'order-1'),
      await patch(member, 'counted', index === 0 ? { set: { count: 20 } } : { add: { count: -3 } }),
      await patch(member, 'twice', { set: { count: 20 + index } }),
      await patch(member, 'twice', { add: { count: -5 * index } }),
    ];
    for (const { status, text } of answers) assert.equal(status, 202, text);
  });
  const counts = (): Promise<readonly unknown[]> =>
    Promise.all(['taken', 'retried', 'counted'].map(async (key) => (await read(key)).json().count));
  await soon(async () => {
    assert.deepEqual(await counts(), [8, 9, 17]);
    const { siblings } = (await read('twice')).json() as ReadResult;
    assert.deepEqual(siblings?.map(({ value }) => value).toSorted(), ['{"count":15}', '{"count":16}']);
    assert.deepEqual(
      new Set((await movementsOf('taken')).map(({ by }) => by)),
      new Set(members.map(({ memberId }) => memberId)),
    );
    assert.equal((await movementsOf('retried')).length, 1);
  });
  assert.equal((await ada().ask('POST', '/v1/import', { body: backup })).status, 200);
  assert.deepEqual(await counts(), [8, 9, 17]);
});

// @tier full
test('a conflict keeps its movements when it is exported, kept twice or undeleted', TIMEOUT, async () => {
  const keys = ['both', 'deleted'];
  for (const key of keys) {
    await create(key, '{"count":10,"t":"a"}');
    const context = String((await read(key)).headers['x-causal-context']);
    await patch(ada(), key, { set: { t: 'b' }, add: { count: -3 } });
    const headers = { 'content-type': 'application/json', 'x-causal-context': context };
    await writeToAll(ada(), path(key), { headers, body: '{"count":10,"t":"c"}' });
  }
  assert.match((await ada().ask('GET', '/v1/buckets/stock/export?format=csv')).text, /^both,7,/m);
  const conflict = async (key: string): Promise<ReadResult> => (await read(key)).json();
  const dot = (await conflict('both')).siblings.find(({ value }) => value?.includes('"c"'))?.dot;
  assert.equal((await ada().ask('POST', `${path('both')}/keep-both`, { body: JSON.stringify({ dot }) })).status, 200);
  await ada().ask('DELETE', path('deleted'), { headers: { 'x-causal-context': (await conflict('deleted')).context } });
  await ada().ask('POST', `${path('deleted')}/undelete`);
  const { siblings, context } = await conflict('deleted');
  assert.deepEqual(siblings.map(({ value }) => value).toSorted(), ['{"count":7,"t":"b"}', '{"count":7,"t":"c"}']);
  const headers = { 'content-type': 'application/json', 'x-causal-context': context };
  await writeToAll(ada(), path('deleted'), { headers, body: '{"count":7,"t":"c"}' });
  for (const key of keys) assert.equal((await read(key)).json().count, 7, key);
});

// @tier full
test('a retry is not cancelled in a bucket that people merge', TIMEOUT, async () => {
  const key = '/v1/buckets/manual/keys/bolt';
  await writeToAll(ada(), key, { headers: { 'content-type': 'application/json' }, body: '{"count":10}' });
  const take = (member: RunningMember): Promise<Answer> =>
    member.ask('PATCH', `${key}?fallback=true`, {
      body: '{"add":{"count":-1}}',
      headers: { 'idempotency-key': 'once' },
    });
  await apart(async (member) => assert.equal((await take(member)).status, 202));
  await soon(async () => assert.equal((await ada().ask('GET', key)).status, 300));
  const { context } = (await ada().ask('GET', key)).json();
  await writeToAll(ada(), key, {
    headers: { 'content-type': 'application/json', 'x-causal-context': context },
    body: '{"count":9}',
  });
  assert.equal((await take(ada())).status, 200);
  assert.equal((await ada().ask('GET', key)).text, '{"count":9}');
});

// @tier full
test('the command line adds, and lists the movements after a move', TIMEOUT, async () => {
  await create('belt', '{"count":4}');
  const cli = (...words: readonly string[]) =>
    spawnSync(process.execPath, [LAUNCHER, '--data-dir', ada().dataDir, ...words], { encoding: 'utf8' });
  assert.equal((await patch(ben(), 'belt', { add: { count: -1 } }, 'before')).status, 200);
  assert.equal(cli('mv', 'stock', 'belt', 'stock', 'v-belt').status, 0);
  assert.equal((await patch(ada(), 'belt', { add: { count: -1 } }, 'before')).json().movedTo.key, 'v-belt');
  assert.equal((await patch(ada(), 'v-belt', { add: { count: -1 } }, 'before')).status, 200);
  assert.equal(cli('patch', 'stock', 'v-belt', '--add', 'count=+2.5').status, 0);
  assert.equal((await read('v-belt')).text, '{"count":5.5}');
  assert.match(cli('movements', 'stock', 'v-belt').stdout, /count +\+2\.5 .*\n.*count +-1 /);
  assert.deepEqual((await ada().ask('GET', '/v1/buckets')).json().buckets, ['manual', 'stock']);
});

// @tier full
test('a context does not grow with the number of changes', TIMEOUT, async () => {
  await create('nuts', '{"count":0}');
  const lengthAfter = async (changes: number): Promise<number> => {
    for (let turn = 0; turn < changes; turn += 1)
      await patch(ada(), 'nuts', { add: { count: turn % 2 === 0 ? 2 : -1 } });
    return String((await read('nuts')).headers['x-causal-context']).length;
  };
  const length = await lengthAfter(20);
  assert.ok((await lengthAfter(100)) <= length + 24);
  assert.equal((await read('nuts')).text, '{"count":60}');
});

// @tier full
test('an impossible addition names its cause and changes nothing', TIMEOUT, async () => {
  await create('oil', '{"name":"oil","count":1}');
  assert.equal((await patch(ada(), 'oil', { add: { count: 1 } }, 'once')).status, 200);
  const refusals: readonly (readonly [object, RegExp, string?])[] = [
    [{ add: { count: 1, name: 1 } }, /"name" because it isn’t a number/],
    [{ add: { count: '1' } }, /amount for "count"/],
    [{ add: { count: 1e-12 } }, /9 decimal places/],
    [{ set: { count: 5 }, add: { count: 1 } }, /only once/],
    [{ add: { count: 2 } }, /another write/, 'once'],
  ];
  for (const [body, cause, id] of refusals) {
    const answer = await patch(ada(), 'oil', body, id);
    assert.deepEqual([answer.status, cause.test(answer.json().message)], [400, true], answer.text);
  }
  assert.equal((await patch(ada(), 'none', { add: { count: 1 } })).status, 404);
  assert.equal((await read('oil')).text, '{"name":"oil","count":2}');
});
