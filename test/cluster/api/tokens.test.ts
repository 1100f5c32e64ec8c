// @tier ci
/** Scoped tokens and `X-Scope` on one member. Everything about the hidden bucket has the word "zebra". */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { readFile, stat } from 'node:fs/promises';
import { get, type IncomingMessage } from 'node:http';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import WebSocket from 'ws';
import { connect } from '../../../main/client/index.ts';
import { allRoutes } from '../../../main/server/api/http/routes/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { execCommand } from '../harness/commands.ts';
import { startLocalMember } from '../harness/local-members.ts';
import {
  ask,
  removeDir,
  socketOf,
  soon,
  startMember,
  temporaryDir,
  type ServingMember,
} from '../harness/member-harness.ts';
import type { Answer } from '../harness/member-harness.ts';

type Headers = Readonly<Record<string, string>>;

const MARKER = /zebra/i;
const HIDDEN = 'm-zebra';
const OURS = ['a', 'z'];
const A = '/v1/buckets/a';
const H = `/v1/buckets/${HIDDEN}`;
const JSON_TYPE = 'application/json';
const ROUTES = allRoutes({} as never, {} as never, {} as never);

let dir: string;
let member: ServingMember;
let reader: Headers;
let writer: Headers;
let hiddenId: string;
/** The contexts of keys before they moved out of the scope. */
const stale: Record<string, Headers> = {};

/** @param line The method and the target. */
function send(line: string, headers: Headers = {}, body?: object | string): Promise<Answer> {
  const [method = '', target = ''] = line.split(' ');
  const type = typeof body === 'object' && !Buffer.isBuffer(body) ? JSON_TYPE : 'text/markdown';
  const bytes = typeof body === 'object' && !Buffer.isBuffer(body) ? JSON.stringify(body) : body;
  return member.ask(method, target, {
    headers: { 'content-type': type, ...headers },
    ...(bytes !== undefined && { body: bytes }),
  });
}

async function ok(line: string, headers?: Headers, body?: object | string): Promise<Answer> {
  const answer = await send(line, headers, body);
  assert.equal(answer.status, 200, `${line}: ${answer.text}`);
  return answer;
}

const json = async (line: string, headers?: Headers, body?: object) => (await ok(line, headers, body)).json();
const bearer = ({ token }: { token: string }): Headers => ({ authorization: `Bearer ${token}` });
const issue = (buckets: readonly string[], write = false) => json('POST /v1/tokens', {}, { name: 'T', buckets, write });
const contextOf = ({ headers }: Answer): Headers => ({ 'x-causal-context': String(headers['x-causal-context']) });
const move = (from: string, to: string, folder = false) => {
  const [source, target] = [from, to].map((name) => ({ bucket: name.split(':')[0], key: name.split(':')[1] }));
  return ok('POST /v1/move', {}, { from: source, to: target, ...(folder && { folder }) });
};
const start = () => startLocalMember(join(dir, 'm'), 'm', ['--create-team', 'Test', '--partitions', '8']);

before(async () => {
  dir = await temporaryDir();
  member = await start();
  for (const bucket of [...OURS, HIDDEN]) await ok(`PUT /v1/buckets/${bucket}`, {}, { n: 'all', merging: 'auto' });
  await ok(`PUT ${H}/title`, {}, { title: 'Zebra Title' });
  await ok(`PUT ${A}/title`, {}, { title: 'Ours' });

  await ok(`PUT ${H}/keys/zebra.md`, {}, 'common zebrastripe [[/a/note.md]]');
  await ok(`PUT ${H}/keys/plain.md`, {}, 'zebra');
  await ok(`PUT ${A}/keys/note.md`, {}, 'common sense');
  await ok('PUT /v1/buckets/z/keys/link.md', {}, '[[/a/note.md]]');
  await ok(`PUT ${A}/keys/guess.md`, {}, '[[/Former/plain.md]]');
  for (const title of ['Former', 'Zebra Title']) await ok(`PUT ${H}/title`, {}, { title });
  for (const path of [`${A}/keys/c1`, `${A}/keys/c2`, `${H}/keys/zebra-c`, '/v1/buckets/z/keys/c3'])
    for (const fill of [0xfe, 0xff]) await ok(`PUT ${path}`, { 'content-type': 'image/png' }, Buffer.of(fill));

  await ok(`PUT ${A}/keys/row`, {}, { stock: 1 });
  const [rowId] = (await json(`POST ${A}/ids`, {}, { keys: ['row'] })).ids;
  await ok(`PUT ${H}/keys/zebra-row`, {}, { zebraField: 'zebra value', part: rowId, due: '2020-01-01' });
  [hiddenId] = (await json(`POST ${H}/ids`, {}, { keys: ['zebra-row'] })).ids;
  await ok(`PATCH ${A}/keys/row`, {}, { set: { supplier: hiddenId, due: '2020-01-02' } });
  const due = { field: 'due', kind: 'date', reminder: {} };
  await ok(`PUT ${H}/columns`, {}, { columns: [due, { field: 'part', kind: 'link', folder: 'a' }] });
  const formulas = ['[supplier].[zebraField]', `COUNT([${HIDDEN}][part])`, '[supplier]', '[stock] * 1.5'];
  const computed = formulas.map((formula, at) => ({ field: `f${at}`, kind: 'formula', formula }));
  await ok(
    `PUT ${A}/columns`,
    {},
    { columns: [due, { field: 'supplier', kind: 'link', folder: HIDDEN }, ...computed] },
  );
  const filters = [
    { field: 'supplier', kind: 'values', values: ['zebra-row'] },
    { field: 'f0', kind: 'values', values: ['zebra value'] },
    { field: 'stock', kind: 'values', values: ['1'] },
  ];
  await ok(`PUT ${A}/views`, {}, { views: [{ id: 'v', name: 'One supplier', layout: 'table', filters }] });

  const draft = await ok(`PUT ${H}/keys/zebra-draft.md`, {}, 'zebra draft');
  await ok(`PUT ${H}/keys/zebra-draft.md`, contextOf(draft), 'published');
  await ok(`POST ${H}/keys/zebra-draft.md/comments`, {}, { text: 'common zebra remark' });
  await move(`${HIDDEN}:zebra-draft.md`, 'a:arrived.md');
  for (const key of ['left', 'reused', 'onward', 'inside', 'old%2Fdeleted', 'old%2Flive'])
    stale[key] = contextOf(await ok(`PUT ${A}/keys/${key}`, {}, { key }));
  await move('a:left', `${HIDDEN}:zebra-left`);
  await move('a:reused', `${HIDDEN}:zebra-reused`);
  await ok(`PUT ${A}/keys/reused`, contextOf(await send(`GET ${A}/keys/reused`)), { isNew: true });
  await move('a:onward', 'z:onward');
  await move('z:onward', `${HIDDEN}:zebra-onward`);
  await move('a:inside', 'z:inside');
  await ok(`DELETE ${A}/keys/old%2Fdeleted`, stale['old%2Fdeleted']);
  await move('a:old/', `${HIDDEN}:zebra-folder/`, true);

  reader = bearer(await issue(OURS));
  writer = bearer(await issue(OURS, true));
  await soon(async () => assert.equal((await json('GET /v1/search?q=common')).hits.length, 3));
}, TIMEOUT);
after(async () => {
  await member?.kill();
  await removeDir(dir);
});

/** The routes that a scope opens, with requests that do not name the hidden bucket. A new route is closed. */
function openRequests(): Readonly<Record<string, readonly (string | readonly [string, object])[]>> {
  const keys = ['note.md', 'guess.md', 'arrived.md', 'row', 'left', 'onward', 'old%2Flive', 'c1'];
  const each = (method: string, suffix = '') => keys.map((key) => `${method} ${A}/keys/${key}${suffix}`);
  return {
    buckets: ['GET /v1/buckets'],
    getBucket: [`GET ${A}`],
    folderTitle: [`GET ${A}/title`],
    keys: [`GET ${A}/keys?deleted=true`],
    get: each('GET'),
    put: [[`PUT ${A}/keys/new`, {}]],
    patch: ['left', 'onward'].flatMap((key) =>
      [{ set: { n: 1 } }, { add: { n: 1 } }].map((body) => [`PATCH ${A}/keys/${key}`, body] as const),
    ),
    resolveFields: [[`POST ${A}/keys/row/resolve-fields`, { fields: [{ field: 'supplier', to: '"row"' }] }]],
    rowTitles: [[`POST ${A}/row-titles`, { keys: keys.map(decodeURIComponent) }]],
    delete: [`DELETE ${A}/keys/left`],
    uploadProgress: [`GET ${A}/keys/new/upload?upload=u`],
    batch: [[`POST ${A}/batch`, { gets: keys.map(decodeURIComponent) }]],
    joined: [[`POST ${A}/joined`, { calls: keys.map((key) => ({ method: 'GET', key: decodeURIComponent(key) })) }]],
    history: each('GET', '/history?withOlder=true'),
    columns: [`GET ${A}/columns`],
    views: [`GET ${A}/views`],
    queryRecords: ['', '?fields=supplier,f0,f1,f2', '?where=%5Bstock%5D%3D1&sort=f3'].map(
      (q) => `GET ${A}/records${q}`,
    ),
    exportSheet: [`GET ${A}/export`],
    links: each('GET', '/links'),
    search: ['common', 'zebra', hiddenId, 'stripe&loose=true', 'zebrastrype&loose=true'].map(
      (q) => `GET /v1/search?q=${q}`,
    ),
    teamId: ['GET /v1/team-id'],
    conflicts: ['GET /v1/conflicts'],
    due: ['GET /v1/due?for=all'],
    changes: ['GET /v1/changes'],
    watch: ['HEAD /v1/watch'],
  };
}

test('every route is closed to a scope, or reveals nothing of another bucket', TIMEOUT, async () => {
  const open = openRequests();
  const scoped = ROUTES.filter((route) => route.scoped).map(({ operation }) => operation.id);
  assert.deepEqual(scoped.toSorted(), Object.keys(open).toSorted());
  const scopes = [writer, { 'x-scope': JSON.stringify({ buckets: OURS, write: true }) }];
  const leaking = new Set<string>();
  for (const { method, path, operation } of ROUTES) {
    if (operation.isPublic) continue;
    const requests = open[operation.id];
    const lineFor = (bucket: string) => `${method} ${path.replace(':bucket', bucket).replaceAll(/:\w+/g, 'x')}`;
    const refused = requests === undefined ? [lineFor('a')] : [];
    for (const bucket of [HIDDEN, 'absent', '.ringleaf-titles']) {
      if (path.includes(':bucket')) refused.push(lineFor(bucket));
      if (operation.query?.['bucket']) refused.push(`${lineFor('a')}?bucket=${bucket}`);
    }
    for (const headers of scopes)
      for (const line of refused) {
        const answer = await send(line, headers);
        assert.deepEqual([answer.status, answer.json().code], [403, 'FORBIDDEN'], line);
        assert.doesNotMatch(answer.text, MARKER, line);
      }
    for (const request of requests ?? []) {
      const [line, body] = typeof request === 'string' ? [request] : request;
      for (const headers of scopes) {
        const answer = await send(line, headers, body);
        assert.ok([200, 300, 404, 428].includes(answer.status), `${line}: ${answer.text}`);
        assert.doesNotMatch(JSON.stringify(answer.headers) + answer.text, MARKER, line);
        assert.equal(answer.headers['x-scope'], headers === writer ? undefined : 'applied');
      }
      if (MARKER.test((await send(line, {}, body)).text)) leaking.add(operation.id);
    }
  }
  // Without a scope these requests do show the marker, so the sample data tests them.
  const expected =
    'batch buckets columns conflicts due exportSheet get history joined links patch queryRecords search views';
  assert.equal([...leaking].toSorted().join(' '), expected);
});

test('a scope keeps what is its own, and counts nothing else', TIMEOUT, async () => {
  assert.deepEqual(await json('GET /v1/buckets', reader), { buckets: OURS, titles: { a: 'Ours' } });
  assert.deepEqual((await send(`GET ${A}/keys/inside`, reader)).json().movedTo, { bucket: 'z', key: 'inside' });
  assert.deepEqual((await json(`GET ${A}/keys/note.md/links`, reader)).backlinks, [{ bucket: 'z', key: 'link.md' }]);
  const { columns } = await json(`GET ${A}/columns`, reader);
  assert.deepEqual(
    columns.flatMap(({ formula }: { formula?: string }) => formula ?? []),
    ['[supplier]', '[stock] * 1.5'],
  );
  const filterValues = async (headers: Headers) =>
    (await json(`GET ${A}/views`, headers)).views[0].filters.map(({ values }: { values: string[] }) => values);
  assert.deepEqual(await filterValues(reader), [[], [], ['1']]);
  assert.deepEqual(await filterValues(bearer(await issue(['a', HIDDEN]))), [['zebra-row'], [], ['1']]);
  const due = await json('GET /v1/due?for=all&limit=1', reader);
  assert.deepEqual([due.items[0].key, due.total, due.reminding], ['row', 1, 1]);
  const { hits, ...rest } = await json('GET /v1/search?q=common&limit=1', reader);
  assert.deepEqual([hits[0].key, rest], ['note.md', { complete: true }]);
  assert.equal((await json('GET /v1/search?q=ommo&loose=true', reader)).hits.length, 1);

  const { versions } = await json(`GET ${A}/keys/arrived.md/history`);
  for (const { dot } of versions) {
    await ok(`GET ${A}/keys/arrived.md?version=${dot}`);
    assert.equal((await send(`GET ${A}/keys/arrived.md?version=${dot}`, reader)).status, 404);
  }
  assert.equal(versions.length, 2);

  for (const limit of [1, 2, 3]) {
    const found: string[] = [];
    for (let next: string | undefined = ''; next !== undefined && found.length < 9;) {
      const page = await json(`GET /v1/conflicts?limit=${limit}&after=${next}`, reader);
      assert.ok(page.conflicts.length <= limit);
      found.push(...page.conflicts.map(({ key }: { key: string }) => key));
      ({ next } = page);
      assert.doesNotMatch(Buffer.from(next ?? '', 'base64url').toString(), MARKER);
    }
    assert.deepEqual(
      found.filter((key) => key !== 'new'),
      ['c1', 'c2', 'c3'],
    );
  }
});

test('a query neither filters nor sorts by another bucket', TIMEOUT, async () => {
  const filters = ['[supplier].[zebraField] = "zebra value"', 'IFERROR([f0], "") <> ""', '[f1] > 0'];
  const queries = [...filters.map((where) => `where=${encodeURIComponent(where)}`), 'sort=f0', 'sort=supplier'];
  for (const query of queries) {
    assert.ok((await json(`GET ${A}/records?${query}`)).records.length > 0, query);
    const answer = await send(`GET ${A}/records?${query}`, reader);
    assert.equal(answer.status, 403, query);
    assert.doesNotMatch(answer.text, MARKER, query);
  }
  const { records, warnings } = await json(
    `GET ${A}/records?fields=f0,f3&where=IFERROR(%5Bstock%5D%3D1,FALSE)`,
    reader,
  );
  assert.deepEqual(records[0].values, { f3: 1.5 });
  assert.deepEqual(
    warnings.map(({ code }: { code: string }) => code),
    ['CELLS_LEFT_OUT'],
  );
  assert.equal((await send(`GET ${A}/export?format=zip`, reader)).status, 403);
});

test('the words of another bucket do not cut a loose search', TIMEOUT, async () => {
  const words = Array.from({ length: 300 }, (_, at) => `x${at}needle`);
  await ok(`PUT ${H}/keys/many.md`, {}, words.join(' '));
  await ok(`PUT ${A}/keys/one.md`, {}, 'pineneedle');
  const search = 'GET /v1/search?q=needle&loose=true';
  await soon(async () => assert.equal((await json(search)).cut, true));
  const { hits, ...rest } = await json(search, reader);
  assert.deepEqual([hits.map(({ key }: { key: string }) => key), rest], [['one.md'], { complete: true }]);
});

test('a failed condition does not say where a record has gone', TIMEOUT, async () => {
  const attempts = (headers: Headers) => [
    send(`PUT ${A}/keys/left`, { ...headers, 'if-match': '*' }, {}),
    send(`PUT ${A}/keys/left`, { ...headers, 'if-match': '*' }, randomBytes(1024 * 1024 + 1)),
    send(`PATCH ${A}/keys/left`, { ...headers, 'if-match': '*' }, { set: { n: 1 } }),
    send(`DELETE ${A}/keys/left`, { ...headers, 'if-match': '*' }),
    send(`POST ${A}/batch`, headers, { puts: [{ key: 'left', value: '{}', ifMatch: '*' }] }),
    send(`POST ${A}/joined`, headers, { calls: [{ method: 'PUT', key: 'left', value: '', ifMatch: '*' }] }),
  ];
  for (const headers of [{}, writer])
    for (const { text } of await Promise.all(attempts(headers))) {
      assert.match(text, /PRECONDITION_FAILED/);
      assert.equal(MARKER.test(text), headers !== writer, text);
    }
});

test('a write that would follow its record out of the scope is refused', TIMEOUT, async () => {
  for (const key of ['left', 'reused', 'onward', 'old%2Flive', 'old%2Fdeleted']) {
    const headers = { ...writer, ...stale[key] };
    const item = { key: decodeURIComponent(key), context: headers['x-causal-context'] };
    for (const answer of [
      await send(`PUT ${A}/keys/${key}`, headers, { late: true }),
      await send(`DELETE ${A}/keys/${key}`, headers),
      await send(`POST ${A}/batch`, writer, { puts: [{ ...item, value: '{}' }] }),
      await send(`POST ${A}/batch`, writer, { deletes: [item] }),
    ]) {
      assert.equal(answer.status, 403, key);
      assert.doesNotMatch(answer.text, MARKER);
    }
  }
  for (const key of ['left', 'old%2Fdeleted', 'old%2Fnew']) {
    const { context } = (await send(`GET ${A}/keys/${key}`, writer)).json();
    const headers = { ...writer, ...(context && { 'x-causal-context': context }) };
    await ok(`PUT ${A}/keys/${key}`, { ...headers, ...contextOf(await ok(`PUT ${A}/keys/${key}`, headers, {})) }, {});
  }
  await ok(`PUT ${A}/keys/inside`, { ...writer, ...stale['inside'] }, { key: 'inside', late: true });
  await soon(async () => assert.equal((await json('GET /v1/buckets/z/keys/inside', writer)).late, true));
});

test('a scope is read-only unless it says otherwise, and X-Scope only narrows', TIMEOUT, async () => {
  const scope = (buckets: readonly string[], write?: boolean) => ({ 'x-scope': JSON.stringify({ buckets, write }) });
  for (const headers of [reader, scope(OURS), { ...reader, ...scope(OURS, true) }, { ...writer, ...scope(OURS) }]) {
    for (const method of ['PUT', 'PATCH', 'DELETE'])
      assert.equal((await send(`${method} ${A}/keys/row`, headers)).status, 403);
    assert.equal((await send(`POST ${A}/batch`, headers, { puts: [{ key: 'k', value: '' }] })).status, 403);
    await ok(`POST ${A}/batch`, headers, { gets: ['row'] });
  }
  assert.deepEqual((await json('GET /v1/buckets', { ...writer, ...scope(['a', HIDDEN]) })).buckets, ['a']);
  assert.equal((await send('GET /v1/search?q=common', { ...writer, ...scope([HIDDEN]) })).status, 403);
  for (const text of ['', 'a', '{"buckets":[]}', '{"buckets":["a"],"wirte":true}', '{"buckets":[".ringleaf-ids"]}']) {
    const answer = await send('GET /v1/buckets', { 'x-scope': text });
    assert.deepEqual([answer.status, answer.json().message.startsWith('X-Scope')], [400, true], text);
  }
  const overSocket = (headers: Headers) => ask(socketOf(member.dataDir), 'GET', `${H}/keys`, { headers });
  assert.deepEqual(
    [await overSocket({}), await overSocket(scope(OURS)), await overSocket(reader)].map(({ status }) => status),
    [200, 403, 403],
  );
  const file = randomBytes(1024 * 1024 + 1);
  await ok(`PUT ${A}/keys/file.bin`, { ...writer, 'content-type': 'image/png' }, file);
  assert.ok((await ok(`GET ${A}/keys/file.bin`, reader)).bytes.equals(file));
});

test('a scope does not open the WebSocket', TIMEOUT, async () => {
  const { token } = await issue(OURS, true);
  for (const [given, headers] of [
    [token, {}],
    [member.token, { 'x-scope': '{"buckets":["a"]}' }],
  ] as const) {
    const [error] = await once(
      new WebSocket(`ws://127.0.0.1:${member.port}/v1/socket?token=${given}`, { headers }),
      'error',
    );
    assert.match(String(error), /403/);
  }
});

test('a watch shows only the scope, and ends with its token', TIMEOUT, async () => {
  const issued = await issue(OURS);
  const [stream] = (await once(get(`${member.url}/v1/watch`, { headers: bearer(issued) }), 'response')) as [
    IncomingMessage,
  ];
  let text = '';
  stream.on('data', (chunk) => (text += chunk));
  const ended = once(stream, 'error');
  await ok(`PUT ${H}/keys/zebra-watched`, {}, 'x');
  await ok(`PUT ${A}/keys/watched`, {}, 'x');
  await soon(async () => assert.match(text, /"watched"/));
  assert.doesNotMatch(text, MARKER);
  await ok(`DELETE /v1/tokens/${issued.id}`);
  await ended;
  assert.equal((await send('GET /v1/buckets', bearer(issued))).status, 401);
  assert.equal((await send(`DELETE /v1/tokens/${issued.id}`)).status, 404);
});

test('the client and the command line manage tokens, and the client connects with one', TIMEOUT, async (t) => {
  const cli = async (...words: string[]) => (await execCommand(member.dataDir, ['tokens', ...words])).stdout;
  const owner = await connect({ dataDir: member.dataDir });
  t.after(() => owner.close());
  const script = await connect({ url: member.url, token: await cli('create', 'Scanner', 'Ours', '--write') });
  t.after(() => script.close());
  await script.bucket('a').put('scanned', 1);
  await assert.rejects(script.tokens.list(), { code: 'FORBIDDEN' });
  const { id, createdAt: _, ...listed } = (await owner.tokens.list()).at(-1)!;
  assert.deepEqual(listed, { name: 'Scanner', buckets: ['a'], write: true });
  await cli('revoke', id);
  await assert.rejects(script.bucket('a').get('scanned'), { code: 'UNAUTHORIZED' });

  const issued = await owner.tokens.create({ name: 'Report', buckets: ['z'] });
  assert.match(await cli(), new RegExp(`${issued.id} +Report +read `));
  await owner.tokens.revoke(issued.id);
  await assert.rejects(connect({ url: member.url, token: issued.token }), { code: 'UNAUTHORIZED' });
  await assert.rejects(owner.tokens.create({ name: 'Ids', buckets: ['.ringleaf-ids'] }), { code: 'BAD_REQUEST' });
});

test('only a hash is stored, and it outlives a crash', TIMEOUT, async () => {
  await member.stop();
  const crashing = await startMember(member.dataDir, 'm');
  member = crashing;
  const { token } = await issue(OURS);
  const file = join(member.dataDir, 'tokens.json');
  await ok('GET /v1/buckets', bearer({ token }));
  assert.ok(!((await readFile(file, 'utf8')) + crashing.log()).includes(token.slice(-32)));
  if (process.platform !== 'win32') assert.equal((await stat(file)).mode & 0o777, 0o600);
  await member.kill();
  member = await start();
  await ok('GET /v1/buckets', bearer({ token }));
});
