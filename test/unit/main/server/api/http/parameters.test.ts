/** Parameters that a route does not take, or that stand in the wrong place. */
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
const ENEX = '<?xml version="1.0"?><en-export><note><title>Plan</title><content></content></note></en-export>';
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

test('an unknown parameter is refused with its name and the step to take', () =>
  assertRefused([
    [
      'PUT /buckets/b/keys/new?ttl=5',
      'x',
      /^ttl: unknown parameter. Remove it; this request takes w, .* Nothing was done.$/,
    ],
    ['PUT /buckets/b/keys/new?constructor', 'x', /^constructor: unknown parameter/],
    ['POST /move?dryRun=true', MOVE, /^dryRun: unknown parameter. Remove it; this request takes from, to, folder/],
    ['DELETE /trash?bucket=b&prefix=other', '', /^prefix: /],
    ['DELETE /kept?bucket=other', '', /^bucket: unknown parameter. Remove it; this request takes none/],
    ['POST /import?bucket=other', LINE, /^bucket: /],
    [`GET /buckets?${encodeURIComponent(`x${'😀'.repeat(500)}`)}`, '', /^.{1,64}: unknown parameter/],
    ...['dryrun', 'DryRun', 'dry_run', 'dry-run'].map(
      (name) => [`POST /import?${name}=true`, LINE, /unknown parameter. Use dryRun/] as const,
    ),
  ]));

test('a parameter in the wrong place is refused', () =>
  assertRefused([
    [`POST /buckets/b/restore?${LONG_AGO}`, '{"dryRun": true}', /^dryRun: move this parameter to the query string/],
    ['DELETE /trash', '{"bucket": "other"}', /^bucket: move this parameter to the query string/],
    ['DELETE /trash', 'bucket=other', /^bucket: /],
    ['DELETE /trash', '["kept"]', /takes no body/],
    ['GET /buckets/b/records', '{"where": "FALSE"}', /^where: move this parameter to the query string/],
    ['PUT /buckets/b?r=1', '{}', /^r: move this parameter to the JSON body/],
    ['PUT /buckets/b', '{"bucket": "other", "n": 1}', /^bucket: the URL and the body have different values/],
    ['PUT /buckets/b/expiry?dryRun=false', '{"afterS": 1, "dryRun": true}', /^dryRun: the URL and the body/],
  ]));

test('a parameter for another format is refused', () =>
  assertRefused([
    ['POST /buckets/b/import?prefix=in', CSV, /^prefix: /],
    ['POST /buckets/b/import?codePage=850', CSV, /^codePage: only for archives/],
    ['POST /buckets/b/import?sheet=One', ENEX, /^sheet: only for spreadsheets/],
    ['GET /export?titles=true', '', /^titles: /],
  ]));

test('an export refuses a format that its route does not make', () =>
  assertRefused([
    ...['xlsx', 'csv', 'files', 'ZIP', ''].map(
      (format) => [`GET /export?format=${format}`, '', /^format: jsonl or zip/] as const,
    ),
    ['GET /buckets/b/export?format=jsonl', '', /^format: csv, xlsx or zip/],
  ]));

test('requests share the options of quorum and time, and may have a body without fields', async () => {
  const shared = 'r=1&w=all&sloppy=false&fallback=true&timeoutMs=9000';
  for (const [request, body] of [
    [`PUT /buckets/w/keys/a?${shared}`, 'x'],
    [`GET /buckets/w/keys/a?${shared}`, ''],
    [`GET /buckets/w/keys?${shared}`, ''],
    ['PUT /buckets/w', '{"bucket": "w", "r": 1}'],
    ['DELETE /trash?bucket=other', 'null'],
    ['DELETE /trash?bucket=other', '{ }'],
    // The client joins reads that have `ownCopy: false`.
    ['POST /buckets/w/joined?ownCopy=false', '{"calls": [{"method": "GET", "key": "a"}]}'],
  ] as const) {
    const answer = await send(request, body);
    assert.equal(answer.status, 200, `${request}: ${answer.text}`);
  }
});

test('a large body is refused by a route that takes none', async () => {
  const body = JSON.stringify({ keys: Array.from({ length: 20_000 }, (_, index) => String(index)) });
  const before = await state();
  assert.equal((await send('DELETE /trash', body)).status, 413);
  assert.deepEqual(await state(), before);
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

test('a route without a token refuses a body before it arrives', async () => {
  const { status } = await ask(server.port, 'GET', '/healthz', { headers: { 'content-length': '100' } });
  assert.equal(status, 400);
});
