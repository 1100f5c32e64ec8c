/** The client's choice of a member, against HTTPS servers with fixed answers. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { test, type TestContext } from 'node:test';
import { connect, type Address } from '../../../../main/client/index.ts';
import { issueCertificate, testAuthority } from '../../../certificates.ts';
import { TIMEOUT } from '../../../patience.ts';

const root = testAuthority();

/** A member lists one key, its token, on each of two pages. Its stream has one cursor, its token. */
async function serve(t: TestContext, token: string, teamId = 'ours') {
  const server = createServer(issueCertificate(root), (request, response) => {
    const { pathname, searchParams } = new URL(request.url ?? '', member.url);
    const send = (status: number, body: object) => response.writeHead(status).end(JSON.stringify(body));
    const since = searchParams.get('since');
    if (member.isDown) send(502, {});
    else if (request.headers.authorization !== `Bearer ${token}`) send(401, { code: 'UNAUTHORIZED' });
    else if (pathname === '/v1/status')
      if (member.isScoped) send(403, { code: 'FORBIDDEN' });
      else send(200, { version: member.isOld ? '0.10.0' : '0.11.0' });
    else if (pathname === '/v1/backups/plain')
      if (member.isOld) send(404, { code: 'NOT_FOUND' });
      else send(405, { code: 'METHOD_NOT_ALLOWED' });
    else if (![null, 'now', token].includes(since)) send(410, { code: 'CURSOR_EXPIRED' });
    else if (pathname === '/v1/watch')
      response.write(
        since === null ? ': watching\n\n' : `event: cursor\ndata: {"cursor":"${token}"}\nid: ${token}\n\n`,
      );
    else send(200, { teamId, keys: [{ key: token }], ...(!searchParams.has('after') && { next: token }) });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.after(() => server.close().closeAllConnections());
  const url = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const member = { url, token, isDown: false, isOld: false, isScoped: false };
  return member;
}

async function bucketAt(t: TestContext, ...members: Address[]) {
  const client = await connect({ members, ca: root.cert });
  t.after(() => client.close());
  return client.bucket('b');
}

test('https needs a trusted root', TIMEOUT, async (t) => {
  const { url, token } = await serve(t, 'a');
  (await connect({ url, token, ca: root.cert })).close();
  await assert.rejects(connect({ url, token }), { code: 'NO_CONNECTION', message: /certificate/ });
});

test('connect refuses a wrong token or team among the members', TIMEOUT, async (t) => {
  const [a, b] = [await serve(t, 'a'), await serve(t, 'b')];
  await assert.rejects(bucketAt(t), TypeError);
  await assert.rejects(bucketAt(t, a, { ...b, token: 'a' }), { code: 'UNAUTHORIZED' });
  await assert.rejects(bucketAt(t, a, await serve(t, 'c', 'theirs')), { code: 'OTHER_TEAM' });
});

test('connect refuses a member before 0.11, also with a scoped token', TIMEOUT, async (t) => {
  const [a, b] = [await serve(t, 'a'), await serve(t, 'b')];
  const refusal = { code: 'NEEDS_UPDATE', message: new RegExp(`${b.url} is older than 0.11. Update`) };
  for (const isScoped of [false, true])
    for (const members of [[b], [a, b]]) {
      Object.assign(b, { isScoped, isOld: true });
      await assert.rejects(bucketAt(t, ...members), refusal);
      b.isOld = false;
      assert.equal((await (await bucketAt(t, ...members)).list().next()).done, false);
    }
});

test('a switch skips a member before 0.11 that was down at connect', TIMEOUT, async (t) => {
  const [a, old, c] = [await serve(t, 'a'), await serve(t, 'b'), await serve(t, 'c')];
  Object.assign(old, { isDown: true, isOld: true });
  const bucket = await bucketAt(t, a, old, c);
  [a.isDown, old.isDown] = [true, false];
  assert.equal((await bucket.list().next()).value?.key, 'c');
});

test('a switch skips another team, continues a list, and shows the gap to watches', TIMEOUT, async (t) => {
  const [a, foreign, c] = [await serve(t, 'a'), await serve(t, 'b', 'theirs'), await serve(t, 'c')];
  foreign.isDown = true;
  const bucket = await bucketAt(t, a, foreign, c);
  const [list, watch, feed] = [bucket.list(), bucket.watch(), bucket.watch({ since: 'now' })];
  assert.equal((await list.next()).value?.key, 'a');
  assert.deepEqual((await watch.next()).value, { type: 'ready' });
  assert.deepEqual((await feed.next()).value, { type: 'cursor', cursor: 'a' });
  [a.isDown, foreign.isDown] = [true, false];
  assert.equal((await list.next()).value?.key, 'c');
  assert.equal((await list.next()).done, true);
  assert.deepEqual((await watch.next()).value, { type: 'missed' });
  await assert.rejects(feed.next(), { code: 'CURSOR_EXPIRED' });
});
