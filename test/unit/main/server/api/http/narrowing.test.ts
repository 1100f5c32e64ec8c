/** Parameters that narrow a request, sent to routes that do not take them. */
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { socketGuard } from '../../../../../../main/server/api/http/guard.ts';
import { startHttp } from '../../../../../../main/server/api/http/http-server.ts';
import { ask, type Answer } from '../../../../../cluster/harness/member-harness.ts';
import { loneMember } from '../../../data/columns/lone-member.ts';

const server = await startHttp({
  dispatch: await loneMember(),
  backend: {} as never,
  serveFile: () => undefined as never,
  listen: { host: '127.0.0.1', port: 0 },
  guard: socketGuard,
  onUnexpected: (error) => assert.fail(String(error)),
});
after(() => server.stop());

const CSV = 'key,count\nnails,3\n';
const LINE = '{"bucket": "b", "key": "imported", "value": "x"}';
const MOVE = '{"from": {"bucket": "b", "key": "kept"}, "to": {"bucket": "b", "key": "moved"}}';
const LONG_AGO = 'at=2001-01-01';

function send(request: string, body = ''): Promise<Answer> {
  const [method = '', path = ''] = request.split(' ');
  return ask(server.port, method, `/v1${path}`, { body, headers: { 'content-length': String(body.length) } });
}

/** The live keys and the Trash. */
async function state(): Promise<unknown> {
  return [(await send('GET /buckets/b/keys')).json().keys, (await send('GET /trash')).json().items];
}

async function assertRefused(cases: readonly (readonly [string, string, RegExp])[]): Promise<void> {
  const before = await state();
  for (const [request, body, reason] of cases) {
    const answer = await send(request, body);
    assert.equal(answer.status, 400, `${request} ${body}`);
    assert.match(answer.json().message, reason);
  }
  assert.deepEqual(await state(), before);
}

await send('PUT /buckets/b/keys/kept', 'x');
const { context } = (await send('PUT /buckets/b/keys/deleted', 'x')).json();
await send('POST /buckets/b/batch', JSON.stringify({ deletes: [{ key: 'deleted', context }] }));

test('a dry run that a route would ignore is refused', () =>
  assertRefused([
    ['PUT /buckets/b/keys/new?dryRun=true', 'x', /^dryRun: .* does not take it here; nothing was done/],
    ['POST /move?dryRun=true', MOVE, /^dryRun: /],
    ['DELETE /trash?dryRun=1', '', /^dryRun: /],
    [`POST /buckets/b/restore?${LONG_AGO}`, '{"dryRun": true}', /^dryRun: it belongs in the query string/],
    ...['dryrun', 'DryRun', 'dry_run', 'dry-run'].map(
      (name) => [`POST /import?${name}=true`, LINE, /it is written dryRun; nothing was done/] as const,
    ),
  ]));

test('a selection of keys that a route would ignore is refused', () =>
  assertRefused([
    ['DELETE /trash?bucket=b&prefix=other', '', /^prefix: /],
    ['DELETE /trash?Bucket=other', '', /^Bucket: it is written bucket/],
    ['DELETE /trash', '{"bucket": "other"}', /^bucket: it belongs in the query string/],
    ['DELETE /trash', 'bucket=other', /^bucket: /],
    [`POST /buckets/b/restore?${LONG_AGO}&key=other`, '', /^key: /],
    ['POST /import?bucket=other', LINE, /^bucket: /],
    ['POST /buckets/b/import?prefix=in', CSV, /^prefix: /],
    ['DELETE /kept?bucket=other', '', /^bucket: /],
  ]));

// @tier ci, portable
test('harmless unknown parameters are ignored', async () => {
  for (const [request, body] of [
    ['PUT /buckets/b/keys/stray?bucket=other&prefix=p&dryRun=false&colour=red', 'x'],
    ['GET /buckets/b/keys?dryRun=true&key=k', ''],
    [`POST /buckets/b/restore?${LONG_AGO}&dryRun=true&bucket=b&key=&w=all`, '{"dryRun": true}'],
    ['POST /buckets/b/import?dryRun=true&prefix=', CSV],
    ['PUT /buckets/b/local?prefix=p', '{"prefix": "p", "isKept": false}'],
    ['POST /ids?dryRun=true', '{"ids": []}'],
    ['DELETE /trash?bucket=other&force=true', 'null'],
    ['DELETE /trash?bucket=other&dry_run=False', ''],
  ] as const) {
    const answer = await send(request, body);
    assert.equal(answer.status, 200, `${request}: ${answer.text}`);
  }
});

test('a large unused body is refused only where it could select keys', async () => {
  const body = JSON.stringify({ keys: Array.from({ length: 20_000 }, (_, index) => String(index)) });
  const before = await state();
  assert.equal((await send('DELETE /trash', body)).status, 413);
  assert.deepEqual(await state(), before);
  assert.equal((await send('POST /jobs/none/stop', body)).status, (await send('POST /jobs/none/stop')).status);
});

const warningOf = async (request: string, body = '') => (await send(request, body)).headers['x-warning'];

test('an ignored parameter is named in a header, and the body stays', async () => {
  for (const [request, body, names] of [
    ['PUT /buckets/w/keys/a?ttl=5&w=1&ttl=6&constructor', 'x', 'ttl, constructor'],
    ['PUT /buckets/w/keys/a?r=2', 'x', 'r'],
    ['GET /buckets/w/keys/absent?R=1', '', 'R'],
    ['GET /buckets/w/keys?start=a', '', 'start'],
    ['PUT /buckets/w?n=1', '{}', 'n'],
    ['POST /buckets/w/expiry/run?now', '{"trustWriteTimes": true}', 'now, trustWriteTimes'],
  ] as const)
    assert.equal(await warningOf(request, body), `Ignored parameters: ${names}`);
  assert.deepEqual((await send('GET /buckets/w/keys?ttl=5')).json(), (await send('GET /buckets/w/keys')).json());
});

test('a parameter that takes effect causes no warning', async () => {
  assert.equal(await warningOf('PUT /buckets/w/keys/b?w=1&fallback=true&widen=true&r=1', 'x'), undefined);
  assert.equal(await warningOf('GET /buckets/w/keys?after=&bucket=w'), undefined);
  assert.equal(await warningOf('PUT /buckets/w?r=1', '{"r": 1}'), undefined);
  assert.equal(await warningOf('POST /buckets/w/expiry/run?dryRun=true', '{"dryRun": true}'), undefined);
});

test('a warning is short and ASCII, whatever the names are', async () => {
  assert.equal(await warningOf('GET /buckets?a%0D%0Ab&%E2%82%AC'), 'Ignored parameters: a%0D%0Ab, %E2%82%AC');
  const names = Array.from({ length: 12 }, (_, at) => encodeURIComponent(at + '😀'.repeat(20)));
  assert.match(String(await warningOf(`GET /buckets?${names.join('&')}`)), /^[ -~]{1,1500} and 7 more$/);
});

test('the error for an unencoded slash in a key says how to encode it', async () => {
  for (const [request, status] of [
    ['PUT /buckets/b/keys/users/42', 404],
    ['GET /buckets/b/keys/a/b/c/d/e/history', 404],
    ['PUT /buckets/b/keys/users/history', 405],
  ] as const) {
    const answer = await send(request);
    assert.equal(answer.status, status);
    assert.match(answer.json().message, /encode it as %2F/);
  }
  for (const request of ['GET /buckets/b/key/a/b', 'POST /buckets/b/keys/a'])
    assert.doesNotMatch((await send(request)).json().message, /%2F/);
});
