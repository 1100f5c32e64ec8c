// @tier full
/** Tests aged keys through Node's `fetch`, and a keeper whose teammates sign off or are killed. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { agedLine } from '../../aged.ts';
import { TIMEOUT } from '../../patience.ts';
import { run } from '../../unit/main/cli/fake-member.ts';
import {
  removeDir,
  type RunningMember,
  samePlace,
  soon,
  startMember,
  temporaryDir,
} from '../harness/member-harness.ts';
import { allSeeAll, answered, writeToAll } from '../harness/team-steps.ts';

const dir = await temporaryDir();
const ada = await startMember(join(dir, 'ada'), 'ada', ['--create-team', 'Test', '--partitions', '8']);
const { invite } = (await ada.ask('POST', '/v1/invites', { body: '{}' })).json();
const ben = await startMember(join(dir, 'ben'), 'ben', ['--join', invite]);

after(async () => {
  await Promise.all([ada.kill(), ben.kill()]);
  await removeDir(dir);
});

/** Returns the key's path. */
async function importAged(key: string, boots: number): Promise<string> {
  await allSeeAll([ada, ben]);
  const body = agedLine('notes', key, 'old', 'text/plain', boots);
  await soon(async () => assert.equal((await ada.ask('POST', '/v1/import', { body })).json().failures, 0));
  return `/v1/buckets/notes/keys/${key}?timeoutMs=60000`;
}

test('fetch reads, saves and deletes keys of any age', TIMEOUT, async () => {
  for (const path of [await importAged('List', 2_000), await importAged('Rota', 60_000)]) {
    let context = '';
    const send = async ({ url, token }: RunningMember, method: string, body?: string) => {
      const headers = { authorization: `Bearer ${token}`, ...(method !== 'GET' && { 'x-causal-context': context }) };
      const answer = await fetch(new URL(path, url), { method, headers, ...(body && { body }) });
      context = answer.headers.get('x-causal-context') ?? '';
      assert.ok(context.length < 4_000);
      return [answer.status, await answer.text()];
    };
    await send(ada, 'GET');
    await send(ben, 'PUT', 'new');
    assert.deepEqual(await send(ada, 'GET'), [200, 'new']);
    await send(ada, 'DELETE');
    assert.equal((await send(ben, 'GET'))[0], 404);
    await send(ben, 'PUT', 'again');
    assert.deepEqual(await send(ada, 'GET'), [200, 'again']);
  }
});

test('a keeper fetches a teammate’s file, and a backup misses only a killed member', TIMEOUT, async (t) => {
  const start = async (name: string, args: readonly string[]) => {
    const member = await startMember(join(dir, name), name, args);
    t.after(() => member.kill());
    return member;
  };
  const nas = await start('nas', ['--create-team', 'Mixed', '--partitions', '16', '--keep-everything']);
  const joining = async () => ['--join', (await nas.ask('POST', '/v1/invites')).json().invite];
  const get = async (path: string, member = nas) => (await member.ask('GET', path)).json();
  const online = (count: number) => soon(async () => assert.equal((await get('/v1/status')).counts.alive, count));
  // Without an allowance, only keeping makes copies.
  await nas.ask('PUT', '/v1/local', { body: '{"bytesMax":0}' });
  await nas.ask('PUT', '/v1/buckets/plans', { body: '{"n":"all","w":2}' });
  let tablet = await start('tablet', await joining());
  let laptop = await start('laptop', await joining());
  const desk = await start('desk', await joining());
  await allSeeAll([nas, tablet, laptop, desk]);
  await soon(async () => assert.equal((await get('/v1/buckets/plans', tablet)).n, 'all'));
  const [path, body] = ['/v1/buckets/plans/keys/roof.zip', randomBytes(8_000_000)];
  await writeToAll(tablet, path, { body });
  await soon(async () => {
    assert.partialDeepStrictEqual(await get(`${path}/local`), { state: 'here', kept: 'folder' });
    assert.partialDeepStrictEqual((await get('/v1/keepers', desk)).keepers, [{ name: 'nas', state: 'complete' }]);
  });

  await nas.ask('PUT', '/v1/backups', { body: JSON.stringify({ dir: join(dir, 'backups') }) });
  // A busy machine may miss the deadline of a sign-off, so the shutdown is repeated.
  await soon(async () => {
    if (laptop.child.exitCode === 0) laptop = await start('laptop', samePlace(laptop));
    if (tablet.child.killed) tablet = await start('tablet', samePlace(tablet));
    await allSeeAll([nas, tablet, laptop, desk]);
    assert.equal(await laptop.stop(), 0);
    assert.ok(body.equals((await answered(() => tablet.ask('GET', path))).bytes));
    await tablet.kill();
    await online(2);
    const { last, error } = (await nas.ask('POST', '/v1/backups/run')).json();
    assert.deepEqual([error, last.away, last.withoutContents], [undefined, [tablet.memberId], undefined]);
  });
  assert.match((await run(nas.dataDir, 'backups')).out, /^offline +1 of the devices/m);

  await desk.stop();
  await online(1);
  assert.ok(body.equals((await nas.ask('GET', `${path}?r=one`)).bytes));
});
