// @tier full: runs an earlier release, which needs the git history
// @needs history
/** Tests aged keys, a keeper and a sign-off beside release b48c349a, and aged keys through Node's `fetch`. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { agedLine } from '../../aged.ts';
import { TIMEOUT } from '../../patience.ts';
import { provideRelease } from '../../provide/release.ts';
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
const released = join(await provideRelease('b48c349a'), 'main/ringleaf.js');
const ada = await startMember(join(dir, 'ada'), 'ada', ['--create-team', 'Test', '--partitions', '8']);
const { invite } = (await ada.ask('POST', '/v1/invites', { body: '{}' })).json();
let ben = await startMember(join(dir, 'ben'), 'ben', ['--join', invite], released);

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

test('an older member and this one accept each other’s tokens of an aged key', TIMEOUT, async () => {
  const path = await importAged('List', 2_000);
  const headers = { accept: 'application/json' };
  for (const [at, [reader, writer]] of [
    [ben, ada],
    [ada, ben],
    [ben, ada],
  ].entries()) {
    const read = await reader!.ask('POST', '/v1/buckets/notes/batch', { headers, body: '{"gets":["List"]}' });
    const puts = [{ key: 'List', value: `edit ${at}`, context: read.json().gets[0].context }];
    const written = await writer!.ask('POST', path.replace('keys/List', 'batch'), { body: JSON.stringify({ puts }) });
    assert.partialDeepStrictEqual(written.json().puts, [{ status: 200, acks: 2, siblings: 1 }]);
  }
});

test('after the update, fetch reads, saves and deletes keys of any age', TIMEOUT, async () => {
  await ben.stop();
  ben = await startMember(join(dir, 'ben'), 'ben', samePlace(ben));
  await soon(async () => assert.deepEqual((await ada.ask('GET', '/v1/status')).json().level.behind, []));
  const rota = await importAged('Rota', 60_000);
  for (const path of [rota.replace('Rota', 'List'), rota]) {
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

test('a keeper fetches an older member’s file, and a backup misses only that member', TIMEOUT, async (t) => {
  const start = async (name: string, args: readonly string[], launcher?: string) => {
    const member = await startMember(join(dir, name), name, args, launcher);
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
  let old = await start('old', await joining(), released);
  let laptop = await start('laptop', await joining());
  const desk = await start('desk', await joining());
  await allSeeAll([nas, old, laptop, desk]);
  await soon(async () => assert.equal((await get('/v1/buckets/plans', old)).n, 'all'));
  const [path, body] = ['/v1/buckets/plans/keys/roof.zip', randomBytes(8_000_000)];
  await writeToAll(old, path, { body });
  await soon(async () => {
    assert.partialDeepStrictEqual(await get(`${path}/local`), { state: 'here', kept: 'folder' });
    assert.partialDeepStrictEqual((await get('/v1/keepers', desk)).keepers, [{ name: 'nas', state: 'complete' }]);
  });

  await nas.ask('PUT', '/v1/backups', { body: JSON.stringify({ dir: join(dir, 'backups') }) });
  // A busy machine may miss the deadline of a sign-off, so the shutdown is repeated.
  await soon(async () => {
    if (laptop.child.exitCode === 0) laptop = await start('laptop', samePlace(laptop));
    if (old.child.exitCode === 0) old = await start('old', samePlace(old), released);
    await allSeeAll([nas, old, laptop, desk]);
    assert.equal(await laptop.stop(), 0);
    assert.ok(body.equals((await answered(() => old.ask('GET', path))).bytes));
    assert.equal(await old.stop(), 0);
    await online(2);
    const { last, error } = (await nas.ask('POST', '/v1/backups/run')).json();
    assert.deepEqual([error, last.away, last.withoutContents], [undefined, [old.memberId], undefined]);
  });
  assert.match((await run(nas.dataDir, 'backups')).out, /^offline +1 of the devices/m);

  await desk.stop();
  await online(1);
  assert.ok(body.equals((await nas.ask('GET', `${path}?r=one`)).bytes));
});
