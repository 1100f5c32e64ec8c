// @tier ci
/** An assistant's patch and a comment take effect once, however their first attempt ends. */
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { memberAt } from '../../../main/cli/invocation.ts';
import { bucketSchema, writingTools } from '../../../main/cli/mcp/tools.ts';
import { ConnectionLost, type MemberRequest } from '../../../main/cli/connection/member-client.ts';
import { TIMEOUT } from '../../patience.ts';
import { startLocalTeam } from '../harness/local-members.ts';
import { removeDir, temporaryDir, type ServingMember } from '../harness/member-harness.ts';
import { writeToAll } from '../harness/team-steps.ts';

const KEYS = '/v1/buckets/stock/keys';

let dir: string;
let members: ServingMember[] = [];
before(async () => {
  dir = await temporaryDir();
  members = await startLocalTeam(dir, 2);
}, TIMEOUT);
after(async () => {
  await Promise.all(members.map((member) => member.kill()));
  await removeDir(dir);
});

const ada = (): ServingMember => members[0] ?? assert.fail();
const stockOf = async (key: string) => (await ada().ask('GET', `${KEYS}/${key}?r=one`)).json().stock;

/** Creates a row, and returns a function that takes 5 with the tool `patch`. `onAnswer` runs after each request. */
async function takerOf(key: string, onAnswer?: () => void) {
  await writeToAll(ada(), `${KEYS}/${key}`, { body: '{"stock":20}' });
  const member = memberAt(ada().dataDir, { buckets: ['stock'], write: true });
  const json = <Body>(request: MemberRequest) => member.client.json<Body>(request).finally(onAnswer);
  const session = {
    ...member,
    client: { ...member.client, json },
    buckets: ['stock'],
    bucketOf: new Map(),
    team: member.api,
  };
  const tools = writingTools(bucketSchema(session));
  const { run } = tools.find(({ name }) => name === 'patch') ?? assert.fail();
  return (input = {}, { signal } = new AbortController()) =>
    run({ bucket: 'stock', key, add: { stock: -5 }, ...input }, session, signal);
}

test('requests with one Idempotency-Key make one comment', TIMEOUT, async () => {
  await writeToAll(ada(), `${KEYS}/Note.md`, { body: 'Text' });
  const path = `${KEYS}/Note.md/comments`;
  for (const id of ['first', 'first', '"any: text"', '"any: text"']) {
    const answer = await ada().ask('POST', path, { body: '{"text":"Yes"}', headers: { 'idempotency-key': id } });
    assert.equal(answer.status, 200, answer.text);
  }
  assert.equal((await ada().ask('GET', path)).json().comments.length, 2);
});

test('a patch that is repeated after a lost answer or a cancellation counts once', TIMEOUT, async () => {
  let losses = 2;
  const take = await takerOf('Bell.json', () => {
    if (losses-- > 0) throw new ConnectionLost(5, 'lost');
  });
  await assert.rejects(take());
  await assert.rejects(take());
  await take();
  assert.equal(await stockOf('Bell.json'), 15);

  const call = new AbortController();
  const cancelled = take({}, call);
  call.abort();
  await Promise.all([cancelled, take()]);
  assert.equal(await stockOf('Bell.json'), 10);
});

test('a patch that misses its quorum succeeds, counts once and says so', TIMEOUT, async () => {
  const configure = (settings: object) => ada().ask('PUT', '/v1/buckets/stock', { body: JSON.stringify(settings) });
  const take = await takerOf('Chain.json');
  await configure({ r: 1, w: 'all' });
  await members[1]?.kill();
  assert.partialDeepStrictEqual(await take(), { copies: 1, siblings: 1, belowQuorum: true });
  assert.equal(await stockOf('Chain.json'), 15);

  await configure({ r: 'quorum', w: 2, merging: 'auto' });
  await take();
  const { etag } = (await ada().ask('GET', `${KEYS}/Chain.json?r=one`)).headers;
  assert.partialDeepStrictEqual(await take({ etag }), { maybeStale: true });
  assert.equal(await stockOf('Chain.json'), 5);
});
