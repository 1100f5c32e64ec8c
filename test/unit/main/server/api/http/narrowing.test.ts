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
