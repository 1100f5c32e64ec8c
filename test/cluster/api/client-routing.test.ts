// @tier ci
/** The client with several members, in teams that have more members than copies. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { connect, type Address, type RingleafError, type StoreClient } from '../../../main/client/index.ts';
import type { BucketPlacement } from '../../../main/contract/index.ts';
import { partitionOfKey } from '../../../p2p/ring/position.ts';
import { PATIENCE_MS, TIMEOUT } from '../../patience.ts';
import { untilOnSocket } from '../harness/client-socket.ts';
import { removeDir, samePlace, soon, startMember, startTeam, temporaryDir, until } from '../harness/member-harness.ts';
import type { RunningMember } from '../harness/member-harness.ts';
import { allSeeAll } from '../harness/team-steps.ts';

async function setUp(t: TestContext, size: number) {
  const dir = await temporaryDir();
  const members = await startTeam(dir, size);
  t.after(async () => {
    await Promise.all(members.map((member) => member.kill()));
    await removeDir(dir);
  });
  const clientOf = async (addresses: readonly Address[]) => {
    const client = await connect({ members: addresses, retryForMs: PATIENCE_MS });
    t.after(() => client.close());
    return client;
  };
  const add = async (): Promise<void> => {
    const { invite } = (await members[0]!.ask('POST', '/v1/invites')).json();
    members.push(await startMember(join(dir, 'joiner'), 'joiner', ['--join', invite]));
    await allSeeAll(members);
  };
  return { members, clientOf, add };
}

async function placementAt(member: RunningMember, token = member.token): Promise<BucketPlacement> {
  const headers = { authorization: `Bearer ${token}` };
  return (await member.ask('GET', '/v1/buckets/b/placement', { headers })).json();
}

test('writes go to owners, also after a join and with narrower tokens', TIMEOUT, async (t) => {
  const { members, clientOf, add } = await setUp(t, 4);
  const [first, second] = members as [RunningMember, RunningMember];
  let written = 0;
  /** Writes new keys until a whole round has arrived at listed owners. */
  const untilRouted = (client: StoreClient, listed: readonly RunningMember[]) =>
    soon(async () => {
      const bucket = client.bucket<number>('b');
      const placements = await Promise.all(listed.map((member) => placementAt(member)));
      for (const key of Array.from({ length: 24 }, () => `key ${(written += 1)}`)) {
        await bucket.put(key, 1);
        const owners = listed.filter((_, at) => placements[at]!.owned.includes(partitionOfKey('b', key, 64)));
        const { writtenBy } = (await bucket.read(key)).siblings[0]!;
        assert.ok(
          owners.some(({ memberId }) => memberId === writtenBy),
          key,
        );
      }
    });
  const listed = [...members];
  const client = await clientOf(listed);
  await untilRouted(client, listed);
  const { primaries } = (await first.ask('GET', '/v1/buckets/b/keys/k/placement')).json();
  for (const member of members) {
    const isOwner = (await placementAt(member)).owned.includes(partitionOfKey('b', 'k', 64));
    assert.equal(isOwner, JSON.stringify(primaries).includes(member.memberId));
  }
  await add();
  await untilOnSocket(client);
  await untilRouted(client, listed);

  const { token } = await (await clientOf([second])).tokens.create({ name: 'reader', buckets: ['b'] });
  assert.equal((await placementAt(second, token)).routesWrites, false);
  const narrowed = await clientOf(listed.map((member) => (member === second ? { url: second.url, token } : member)));
  await untilRouted(narrowed, listed.toSpliced(1, 1));
  const headers = { authorization: `Bearer ${token}`, 'x-require': 'writable' };
  assert.ok((await second.ask('GET', '/v1/buckets/b/keys/k', { headers })).headers['x-placement']);
  assert.equal((await second.ask('GET', '/v1/buckets/other/keys/k', { headers })).headers['x-placement'], undefined);

  const before = await placementAt(second);
  await second.ask('PUT', '/v1/names', { body: JSON.stringify({ person: 'Ben' }) });
  const after = await placementAt(second);
  assert.deepEqual([before.routesWrites, after.routesWrites, after.version === before.version], [true, false, false]);
});

// @tier full
test('eight members lose and double no write under kills, a freeze and a join', { timeout: 600_000 }, async (t) => {
  const { members, clientOf, add } = await setUp(t, 8);
  const listed = [...members];
  const startingAt = (at: number) => clientOf([...listed.slice(at), ...listed.slice(0, at)]);
  const clients = await Promise.all([0, 0, 2, 5].map(startingAt));
  /** The last acknowledged value of each key. `undefined` after a deletion. */
  const acknowledged = new Map<string, number | undefined>();
  let [rounds, races, isRunning] = [0, 0, true];

  const write = async (client: StoreClient, lane: string): Promise<void> => {
    const bucket = client.session().bucket<number>('b');
    for (let count = 1; isRunning; count += 1, rounds += 1) {
      const [counter, single, ...batched] = [
        `${lane} n${count % 5}`,
        ...[...'abcd'].map((x) => `${lane} ${x}${count}`),
      ];
      assert.equal(await bucket.get(counter), acknowledged.get(counter));
      await Promise.all([bucket.put(counter, count), bucket.put(single!, count)]);
      const { puts } = await bucket.batch({ puts: batched.map((key) => ({ key, value: count })) });
      assert.deepEqual(
        puts.filter(({ ok }) => !ok),
        [],
      );
      for (const key of [counter, single!, ...batched]) acknowledged.set(key, count);
      await bucket.delete(batched[0]!);
      acknowledged.set(batched[0]!, undefined);
    }
  };
  /** Both clients use the first member, which stays up. */
  const race = async (): Promise<void> => {
    for (; isRunning; races += 1) {
      const key = `race ${races}`;
      const claims = clients.slice(0, 2).map((client, value) => client.bucket('b').put(key, value, { ifAbsent: true }));
      const results = await Promise.allSettled(claims);
      const codes = results.map((one) => (one.status === 'fulfilled' ? 'won' : (one.reason as RingleafError).code));
      assert.deepEqual(codes.toSorted(), ['PRECONDITION_FAILED', 'won']);
      acknowledged.set(key, codes.indexOf('won'));
    }
  };
  const load = Promise.all([
    race(),
    ...clients.flatMap((one, at) => [0, 1].map((lane) => write(one, `${at}.${lane}`))),
  ]);
  const progress = async (): Promise<void> => {
    const [roundsBefore, racesBefore] = [rounds, races];
    await Promise.race([
      load,
      until('the load goes on', async () => rounds > roundsBefore + 80 && races > racesBefore),
    ]);
  };
  try {
    await progress();
    for (const at of [1, 2, 6]) {
      const killed = members[at]!;
      await killed.kill();
      await progress();
      const args = [...samePlace(killed), '--http', `127.0.0.1:${killed.port}`];
      members[at] = await startMember(killed.dataDir, `m${at + 1}`, args);
      await allSeeAll(members);
    }
    for (const frozen of [members[3]!, members[5]!]) {
      frozen.child.kill('SIGSTOP');
      await progress();
      frozen.child.kill('SIGCONT');
      await allSeeAll(members);
    }
    await add();
    await progress();
  } finally {
    isRunning = false;
  }
  await load;

  const bucket = clients[0]!.bucket<number>('b', { r: 'all' });
  const check = async ([key, value]: [string, number | undefined]): Promise<void> => {
    const values = (await bucket.read(key)).siblings.map((sibling) => sibling.value);
    assert.deepEqual([key, values], [key, value === undefined ? [] : [value]]);
  };
  await Promise.all([...acknowledged].map(check));
  t.diagnostic(`${acknowledged.size} keys, ${races} races`);
});
