// @tier ci
/** Calls every operation of the OpenAPI document on two members, and checks each exchange against the document. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdtemp, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import WebSocket from 'ws';
import { CALL_BYTES_MAX } from '../../../main/server/api/calls.ts';
import { issueCertificate, saveCertificate, testAuthority } from '../../certificates.ts';
import { TIMEOUT } from '../../patience.ts';
import { zipOf } from '../../unit/main/exchange/imports/archives.ts';
import { startLocalMember } from '../harness/local-members.ts';
import { removeDir, soon, temporaryDir, until, type ServingMember } from '../harness/member-harness.ts';
import type { Answer } from '../harness/member-harness.ts';
import { Conformance } from './openapi-conformance.ts';
import { allSeeAll, answered } from '../harness/team-steps.ts';

const JSON_TYPE = 'application/json';
const NOTES = '/v1/buckets/notes';
const STOCK = '/v1/buckets/stock';
const FILE = '/v1/buckets/files/keys/scan.bin';
const UNKNOWN_ID = '0123456789abcdef';
/** Pairing needs mDNS, so these operations only fail here. `door` and `neighbours` return the same types. */
const NEED_MDNS = ['askNeighbour 200', 'openDoor 200', 'answerDoor 200'];

let dir: string;
let anna: ServingMember;
let ben: ServingMember;
let conformance: Conformance;

interface Options {
  /** Sent as JSON unless it is text or bytes. */
  readonly body?: object | string;
  readonly headers?: Readonly<Record<string, string>>;
  /** Default: Anna. */
  readonly at?: ServingMember;
  /** Default: 200. */
  readonly status?: number;
}

/** @param line The method and the target. */
async function send(line: string, { body, headers = {}, at = anna, status = 200 }: Options = {}): Promise<Answer> {
  const [method = '', target = ''] = line.split(' ');
  const isJson = typeof body === 'object' && !Buffer.isBuffer(body);
  const request = {
    headers: { ...(isJson && { 'content-type': JSON_TYPE }), ...headers },
    ...(body !== undefined && { body: isJson ? JSON.stringify(body) : body }),
  };
  if (status !== 400 && status !== 428) conformance.checkRequest(method, target, request);
  const ask = (): Promise<Answer> => at.ask(method, target, request);
  const answer = await (status === 503 ? ask() : answered(ask));
  assert.equal(answer.status, status, `${line}: ${answer.text}`);
  conformance.checkResponse(method, target, headers['accept'], answer);
  return answer;
}

const json = async (line: string, options?: Options) => (await send(line, options)).json();
const contextOf = async (path: string) => ({
  'x-causal-context': String((await send(`GET ${path}`)).headers['x-causal-context']),
});
const place = (key: string) => ({ bucket: 'notes', key });

before(async () => {
  dir = await temporaryDir();
  await Promise.all([
    startLocalMember(join(dir, 'anna'), 'anna').then((member) => (anna = member)),
    startLocalMember(join(dir, 'ben'), 'ben').then((member) => (ben = member)),
  ]);
  conformance = new Conformance((await anna.ask('GET', '/v1/openapi.json')).json());
}, TIMEOUT);
after(async () => {
  await Promise.all([anna, ben].map((member) => member?.kill()));
  await removeDir(dir);
});

test('only the operations without a security requirement work without the token', TIMEOUT, async () => {
  for (const { method, path, security, operationId } of conformance.operations) {
    const target = path.replaceAll(/\{\w+\}/g, 'x');
    const answer = await anna.ask(method, target, { headers: { authorization: undefined } });
    assert.equal(answer.status === 401, security?.length !== 0, operationId);
    conformance.checkResponse(method, target, undefined, answer);
  }
});

test('responses fit the document: without a team', TIMEOUT, async () => {
  const { version } = await json('GET /v1/status');
  assert.equal((await json('GET /v1/openapi.json')).info.version, version);
  await send('GET /v1/doctor');
  await send('GET /v1/members', { status: 503 });
  await send('GET /v1/neighbours');
  await send('POST /v1/neighbours/nobody/ask', { body: {}, status: 400 });
  await send('POST /v1/neighbours/nobody/ask', { body: { confirms: true }, status: 404 });
  await send('POST /v1/neighbours/asked/confirm');
  await send('DELETE /v1/neighbours/asked');
  await send('PUT /v1/names', { body: { name: 'Desk', person: 'Anna Berg' } });
  await send('PUT /v1/machine', { body: { own: false } });
  await send('GET /v1/machine');
  await send('PUT /v1/key-protection', { body: { passphrase: null } });
  await send('GET /v1/data-encryption');
  await send('PUT /v1/data-encryption', { body: { enabled: false } });
});

test('responses fit the document: the team', TIMEOUT, async () => {
  await send('POST /v1/team', { body: { name: 'Orchard', partitions: 8 } });
  await send('POST /v1/team', { body: { name: 'Orchard' }, status: 409 });
  const { invite, inviteId } = await json('POST /v1/invites', { body: { expiresInS: 600 } });
  await send('POST /v1/invites/read', { body: { invite }, at: ben });
  await send('POST /v1/join', { body: { invite: 'nonsense' }, at: ben, status: 400 });
  await send('POST /v1/join', { body: { invite, person: null }, at: ben });
  await allSeeAll([anna, ben]);
  await send(`DELETE /v1/invites/${inviteId}`, { status: 409 });
  await send(`DELETE /v1/invites/${(await json('POST /v1/invites')).inviteId}`);
  await send(`DELETE /v1/invites/${UNKNOWN_ID}`, { status: 404 });
  await send('PUT /v1/team/title', { body: { title: 'Joinery' } });
  await send('GET /v1/team/title');
  for (const name of ['invites', 'members', 'ring', 'door', 'merging']) await send(`GET /v1/${name}`);
  await send('GET /v1/neighbours', { status: 409 });
  await send('PUT /v1/door', { body: { forS: 60 }, status: 409 });
  await send('POST /v1/door/answer', { body: { member: ben.memberId, isWelcome: true }, status: 404 });
  await send('DELETE /v1/door');
  const { listen } = await json('GET /v1/status', { at: ben });
  const { address } = await json('POST /v1/dial', { body: { address: listen[0] } });
  await send('POST /v1/dial/forget', { body: { address } });
  await send('PUT /v1/relay', { body: { enabled: false, address: 'office.example.org' } });
  await send('GET /v1/relay');
  const { phoneId } = await json('POST /v1/phones', { body: { name: 'Phone', host: '127.0.0.1' } });
  await send('GET /v1/phones');
  await send(`PUT /v1/phones/${phoneId}`, { body: { readOnly: true } });
  await send(`PUT /v1/phones/${UNKNOWN_ID}`, { body: { readOnly: true }, status: 404 });
  await send(`DELETE /v1/phones/${phoneId}`);
  const files = saveCertificate(anna.dataDir, issueCertificate(testAuthority()));
  await send('PUT /v1/phone-tls', { body: { name: 'localhost', ...files } });
  await send('GET /v1/phone-tls');
  await send('DELETE /v1/phone-tls');
  const issued = await json('POST /v1/tokens', { body: { name: 'Script', buckets: ['notes'] } });
  await send('GET /v1/tokens');
  await send('GET /v1/buckets', { headers: { 'x-scope': '{"buckets":["notes"]}' } });
  for (const status of [200, 404]) await send(`DELETE /v1/tokens/${issued.id}`, { status });
  await send('PUT /v1/access', { body: { enabled: true } });
  await send(`PUT /v1/members/${ben.memberId}/access`, { body: { access: 'admin' } });
  await send(`PUT /v1/members/${UNKNOWN_ID}/access`, { body: { access: 'admin' }, status: 404 });
  await send('PUT /v1/members/access', { body: { members: [ben.memberId], access: 'admin' } });
  await send('POST /v1/people/merge', { body: { from: 'Ana', to: 'Anna' } });
  await send('GET /v1/people');
  await send('POST /v1/people/separate', { body: { name: 'Ana' } });
  for (const name of ['access', 'kept', 'kept/export']) await send(`GET /v1/${name}`);
  await send('DELETE /v1/kept');
  await send('POST /v1/recovery/use', { body: await json('POST /v1/recovery') });
  await send('GET /v1/recovery');
});

test('responses fit the document: keys, siblings and events', TIMEOUT, async () => {
  const plan = `${NOTES}/keys/Plan.md`;
  await send(`PUT ${NOTES}`, { body: { n: 'all', merging: 'people' } });
  await send(`GET ${NOTES}`);
  await send(`GET ${plan}`, { status: 404 });
  await send(`GET ${plan}/history`, { status: 404 });
  await send(`GET ${plan}?r=some`, { status: 400 });

  await send('GET /v1/changes?bucket=notes&since=now&partial=true');
  await send('GET /v1/changes?since=wrong&partial=true', { status: 410 });
  const events = await fetch(`${anna.url}/v1/watch?bucket=notes`, {
    headers: { authorization: `Bearer ${anna.token}` },
  });
  conformance.checkResponse('GET', '/v1/watch', undefined, {
    status: events.status,
    headers: Object.fromEntries(events.headers),
    text: '',
  });
  await events.body?.cancel();

  const markdown = { 'content-type': 'text/markdown' };
  await send(`PUT ${plan}?w=all`, { body: 'Prune', headers: { ...markdown, 'idempotency-key': 'first' } });
  const { etag = '' } = (await send(`GET ${plan}?r=all&timeoutMs=9000`)).headers;
  await send(`GET ${plan}`, { headers: { accept: JSON_TYPE } });
  await send(`GET ${plan}`, { headers: { range: 'bytes=1-2' }, status: 206 });
  await send(`GET ${plan}`, { headers: { range: 'bytes=99-' }, status: 416 });
  await send(`GET ${plan}`, { headers: { 'if-none-match': etag }, status: 304 });
  await send(`PUT ${plan}`, { body: 'x', headers: { 'if-none-match': '*' }, status: 412 });
  await send(`PUT ${plan}?w=all`, { body: 'Prune', headers: { ...markdown, 'if-match': etag } });
  await send(`PATCH ${plan}`, { body: { set: { a: 1 } }, headers: { 'if-match': etag }, status: 412 });
  await send(`DELETE ${plan}`, { headers: { 'if-match': etag }, status: 412 });
  const seen = { ...markdown, ...(await contextOf(plan)) };
  await send(`PUT ${NOTES}/keys/other`, { body: 'x', headers: seen, status: 400 });
  await send(`PUT ${plan}`, { body: 'Prune #garden', headers: seen });
  await send(`PUT ${plan}`, { body: Buffer.of(0x53, 0xe4, 0x65, 0x6e), headers: seen, at: ben });
  const { siblings } = await json(`GET ${plan}`, { status: 300 });
  await send(`GET ${plan}?version=${siblings[0].dot}`);
  await send('GET /v1/team-id');
  await send('GET /v1/conflicts?bucket=notes');
  await send(`POST ${plan}/duplicate`, { status: 409 });
  await send(`POST ${plan}/keep-both`, { body: { dot: siblings[0].dot } });
  await send(`GET ${plan}/history?withOlder=true`);
  await send(`GET ${plan}/placement`);
  const unsaved = { over: [{ saved: UNKNOWN_ID, splices: [{ from: 0, to: 0, insert: 'a' }] }], cursor: 1 };
  await soon(async () => {
    await send(`PUT ${plan}/typing`, { body: { window: 'b', unsaved }, at: ben });
    assert.equal((await json(`PUT ${plan}/typing`, { body: { window: 'a', unsaved } })).length, 1);
  });

  await send(`DELETE ${plan}`, { status: 428 });
  await send(`DELETE ${plan}`, { headers: await contextOf(plan) });
  await send(`GET ${plan}`, { status: 404 });
  await send(`GET ${NOTES}/keys?deleted=true&limit=1`);
  await send(`POST ${plan}/undelete`);
  await send('GET /v1/buckets');
});

test('responses fit the document: batches', TIMEOUT, async () => {
  const batch = 'POST /v1/buckets/carts/batch';
  const puts = [
    { key: 'one', value: 'milk', writeId: 'one' },
    { key: 'two', value: 'AAE=', encoding: 'base64', contentType: 'application/octet-stream' },
    { key: 'gone', value: 'tea' },
    { key: '', value: 'no key' },
  ];
  const first = await json(`${batch}?w=all`, { body: { puts } });
  const second = await json(`${batch}?w=all&r=all`, {
    body: {
      puts: [{ key: 'two', value: 'sibling' }],
      deletes: [{ key: 'gone', context: first.puts[2].context }, { key: 'one' }],
      gets: ['one', 'two', 'gone'],
    },
  });
  assert.deepEqual(
    [first.puts, second.deletes, second.gets].map((items) => items.map(({ status }: { status: number }) => status)),
    [
      [200, 200, 200, 400],
      [200, 428],
      [200, 300, 404],
    ],
  );
  await send(batch, { body: { put: [] }, status: 400 });
  await send(batch, { body: { gets: Array.from({ length: 1_001 }, String) }, status: 413 });
  const calls = Array.from({ length: 65 }, () => ({ method: 'GET', key: 'one' }));
  await send('POST /v1/buckets/carts/joined?r=all', { body: { calls: calls.slice(1) } });
  await send('POST /v1/buckets/carts/joined', { body: { calls }, status: 400 });
});

test('responses fit the document: records, columns and spreadsheets', TIMEOUT, async () => {
  const saw = `${STOCK}/keys/Saw`;
  const reminder = { daysBefore: 3, repeat: { every: 1, unit: 'year' } };
  const columns = [
    { field: 'count', kind: 'count' },
    { field: 'price', kind: 'money', currency: 'EUR' },
    { field: 'check', kind: 'date', reminder },
  ];
  const filters = [{ field: 'price', kind: 'numbers', from: 1, to: null }];
  await send(`PUT ${STOCK}/columns`, { body: { columns } });
  await send(`PUT ${STOCK}/views`, { body: { views: [{ name: 'Dear', filters, sort: { field: 'price' } }] } });
  const state = { field: 'state', kind: 'choice', choices: ['Open'] };
  await send(`PUT ${STOCK}/columns`, { body: { columns: [...columns, state] } });
  await send(`POST ${STOCK}/choice-renames`, { body: { field: 'state', renames: [{ from: 'Open', to: 'New' }] } });
  await send(`GET ${STOCK}/columns`);
  await send(`GET ${STOCK}/views`);
  await send(`PUT ${STOCK}/title`, { body: { title: 'Tools' } });
  await send(`GET ${STOCK}/title`);
  await send('PUT /v1/buckets/tickets/expiry?dryRun=true', { body: { afterS: 60 } });
  await send('POST /v1/buckets/tickets/expiry/run', { status: 404 });
  await send('PUT /v1/buckets/tickets/expiry', { body: { field: 'until' } });
  await send('GET /v1/buckets/tickets/expiry');
  await send('POST /v1/buckets/tickets/expiry/run?dryRun=true&trustWriteTimes=true');
  await send('DELETE /v1/buckets/tickets/expiry?dryRun=false');
  await send('GET /v1/folder-titles');
  await send('GET /v1/folder-titles/Tools');
  await send('PUT /v1/folder-titles/Tools');
  await send(`PATCH ${saw}`, { body: { set: { price: 12 } }, status: 404 });
  await send(`PUT ${saw}`, { body: { count: 1, check: '2020-04-03', old: true } });
  await send(`PATCH ${saw}`, { body: { set: { price: 12 }, unset: ['old'], add: { count: 2 } } });
  await send(`GET ${STOCK}/records?view=Dear&where=count&sort=-price&fields=price&limit=1`);
  await send(`PATCH ${saw}?labels=true`, { body: { unset: ['old'] } });
  await send(`POST ${saw}/resolve-fields`, { body: { fields: [{ field: 'price', to: '"dear"' }] } });
  await send(`POST ${STOCK}/row-titles`, { body: { title: 'Saw' } });
  await send(`GET ${saw}/movements?limit=5`);
  await soon(async () => assert.equal((await json('GET /v1/due?for=all&days=7')).items.length, 1));
  await send(`POST ${saw}/done`, { body: { field: 'check', date: '2020-04-03' } });
  await send(`POST ${saw}/undone`, { body: { field: 'check', date: '2020-04-03' } });

  const { ids } = await json(`POST ${STOCK}/ids`, { body: { keys: ['Saw', 'missing'] } });
  await send('POST /v1/ids', { body: { ids: [ids[0], 'unknown'] } });
  await send(`GET /v1/ids/${ids[0]}`);
  await send('GET /v1/ids/unknown');
  const comment = await json(`POST ${STOCK}/keys/Saw/comments`, {
    body: { text: 'Sharp?', mentions: ['Ben'], quote: 'Saw' },
  });
  await send(`PUT /v1/comments/${comment.record}/${comment.id}`, { body: { text: 'Blunt?' } });
  await send('POST /v1/comments/restore', { body: await json(`DELETE /v1/comments/${comment.record}/${comment.id}`) });
  await send(`POST ${STOCK}/keys/Saw/comments`, { body: { text: 'No', replyTo: comment.id } });
  await send(`POST /v1/comments/${comment.record}/${comment.id}/reopen`);
  await send(`POST /v1/comments/${comment.record}/${comment.id}/resolve`);
  await send(`GET ${STOCK}/keys/Saw/comments`);
  await send('GET /v1/inbox');
  await send('POST /v1/inbox/read', { body: { ids: [comment.id] } });

  const table = { body: 'name,price,colour\nAxe,much,red\n,3,blue\n', headers: { 'content-type': 'text/csv' } };
  const { warned, failed } = await json(`POST ${STOCK}/import?key=name`, table);
  assert.ok(warned > 0 && failed > 0);
  for (const format of ['csv', 'xlsx', 'zip']) await send(`GET ${STOCK}/export?format=${format}`);
  const exported = await json('POST /v1/exports', { body: { bucket: 'stock', dir: join(dir, 'exported') } });
  await send(`GET /v1/exports/${exported.id}`);
  await send(`POST /v1/exports/${exported.id}/stop`);
  await send('GET /v1/exports');
  const archive = {
    body: zipOf([{ name: 'a.md' }, { name: '../b.md' }]),
    headers: { 'content-type': 'application/octet-stream' },
  };
  await send(`POST /v1/imports/${(await json(`POST ${STOCK}/import?prefix=zip`, archive)).id}/undo`);
  const previewed = await json('POST /v1/imports', {
    body: { bucket: 'stock', paths: [await mkdtemp(join(dir, 'empty-'))], dryRun: true },
  });
  await until('the preview is ready', async () => (await json(`GET /v1/imports/${previewed.id}`)).state === 'preview');
  await send(`POST /v1/imports/${previewed.id}/run`);
  await send(`POST /v1/imports/${previewed.id}/stop`);
  await send('GET /v1/imports');
  const { text } = await send('GET /v1/export?bucket=stock');
  await send('POST /v1/import?dryRun=true', {
    body: `${text}{}\n`,
    headers: { 'content-type': 'application/x-ndjson' },
  });
  await send(`POST ${STOCK}/restore?at=${new Date().toISOString()}`);
  await send(`POST ${STOCK}/restore?at=2020-01-01&dryRun=true`);
});

test('responses fit the document: several teams', TIMEOUT, async () => {
  const { id: team } = await json('POST /v1/teams', { body: { name: 'Only me' } });
  await send('GET /v1/teams');
  await send(`POST /v1/teams/${team}/open`, { body: {} });
  await send(`DELETE /v1/teams/${team}`, { status: 409 });
  await send(`DELETE /v1/teams/${(await json('POST /v1/teams', { body: {} })).id}`);
  const { id } = await json('POST /v1/team-copies', { body: { team, bucket: 'stock', keys: ['Saw'], dryRun: true } });
  await until('the preview is ready', async () => (await json(`GET /v1/team-copies/${id}`)).state === 'preview');
  await send(`POST /v1/team-copies/${id}/run`);
  await until('the copy is done', async () => (await json(`GET /v1/team-copies/${id}`)).state === 'done');
  for (const action of ['stop', 'undo']) await send(`POST /v1/team-copies/${id}/${action}`);
  await send('GET /v1/team-copies');
});

test('responses fit the document: daily backups', TIMEOUT, async () => {
  await send('GET /v1/backups');
  await send('PUT /v1/backups', { body: { dir, keep: 2 } });
  const { last } = await json('POST /v1/backups/run');
  await send('GET /v1/backups/list');
  await send('GET /v1/status');
  await send('POST /v1/backups/restore', { body: { file: last.file, dryRun: true } });
  await send('PUT /v1/backups', { body: { passphrase: 'quince and medlar' } });
  await send('POST /v1/backups/run');
  await send('POST /v1/backups/plain', { body: { action: 'delete' } });
  await send('DELETE /v1/backups');
});

test('responses fit the document: search, links and moves', TIMEOUT, async () => {
  const note = { body: 'See [[Plan]] and [[Nothing]] #harvest', headers: { 'content-type': 'text/markdown' } };
  await send(`PUT ${NOTES}/keys/Index.md?w=all`, note);
  await soon(async () => assert.equal((await json('GET /v1/search?q=harvest')).hits.length, 1));
  assert.equal((await json('GET /v1/search?q=harvset&loose=true')).hits.length, 1);
  for (const name of ['tags', 'tags/harvest', 'titles?limit=1']) await send(`GET /v1/${name}`);
  for (const key of ['Index.md', 'Plan.md']) await send(`GET ${NOTES}/keys/${key}/links`);

  await send(`POST ${NOTES}/duplicate?title=notes`, { status: 409 });
  await send('PUT /v1/buckets/blank/columns', { body: { columns: [{ field: 'n', kind: 'number' }] } });
  await send('POST /v1/buckets/blank/duplicate');
  const copy = await json(`POST ${NOTES}/keys/Index.md/duplicate`);
  await send('POST /v1/move', { body: { from: copy, to: place('Plan.md') }, status: 409 });
  const { job } = await json('POST /v1/move', { body: { from: place('Plan.md'), to: place('Goal.md') } });
  assert.deepEqual((await json(`GET ${NOTES}/keys/Plan.md`, { status: 404 })).movedTo, place('Goal.md'));
  await send(`GET ${NOTES}/keys/Goal.md/history`);
  await send(`POST ${NOTES}/keys/Goal.md/keep-title`);
  await send(`GET /v1/jobs/${(await json(`POST /v1/jobs/${job}/undo`)).id}/result`);
  const items = [copy, place('missing')].map((from) => ({ from, to: place(`old/${from.key}`) }));
  const { id } = await json('POST /v1/moves', { body: { items } });
  assert.equal((await json(`GET /v1/jobs/${id}/result`)).failures.length, 1);
  await send(`POST /v1/jobs/${id}/stop`);
  await send(`POST /v1/jobs/${UNKNOWN_ID}/stop`, { status: 404 });
  const deletion = await json('POST /v1/deletions', { body: { items: [{ ...place('old/'), folder: true }] } });
  await send(`GET /v1/jobs/${deletion.id}/result`);
  await send('POST /v1/buckets/changed/changes', { body: { records: [{ key: 'a', create: '{}' }] } });
  await send(`GET /v1/jobs/${deletion.id}`);
  await send('GET /v1/jobs');
  await send('POST /v1/move', { body: { from: place('x'.repeat(CALL_BYTES_MAX)), to: place('y') }, status: 413 });
});

test('responses fit the document: mirrors', TIMEOUT, async () => {
  const [path, folder] = ['/v1/buckets/mirrored/mirror', join(dir, 'mirrored')];
  await send(`PUT ${path}`, { body: { dir: folder } });
  await removeDir(folder);
  await until('the mirror pauses', async () => (await json('GET /v1/mirrors')).mirrors[0].state === 'paused');
  await send(`POST ${path}/answer`, { body: { answer: 'restore' } });
  for (const name of ['.a.txt.swp', 'a.txt']) await writeFile(join(folder, name), 'first');
  const key = '/v1/buckets/mirrored/keys/a.txt';
  await until('the file is stored', async () => (await anna.ask('GET', key)).text === 'first');
  await send(`PUT ${key}`, { body: 'second', headers: { 'content-type': 'text/plain', ...(await contextOf(key)) } });
  await soon(async () => assert.ok((await json('GET /v1/mirrors')).mirrors[0].problems[0]?.releasable));
  await send(`POST ${path}/release`, { body: { path: 'a.txt' } });
  assert.equal(await readFile(join(folder, 'a.txt'), 'utf8'), 'second');
  await send(`DELETE ${path}`);
});

test('responses fit the document: files', TIMEOUT, async () => {
  const file = { body: randomBytes(1_200_000), headers: { 'content-type': 'application/octet-stream' } };
  await send(`PUT ${FILE}?upload=one`, file);
  await send(`GET ${FILE}/upload?upload=one`);
  const { siblings } = await json(`GET ${FILE}`, { headers: { accept: JSON_TYPE } });
  await send('GET /v1/buckets/files/keys');
  await send('PUT /v1/buckets/files/files', { body: { bytesMax: 1 } });
  await send('GET /v1/buckets/files/files');
  await send(`PUT ${FILE}2`, { ...file, status: 413 });
  await send('PUT /v1/buckets/files/local', { body: { key: 'scan.bin', isKept: true } });
  await send('PUT /v1/local/everything', { body: { enabled: true } });
  await send('GET /v1/keepers');
  await send('PUT /v1/local/everything', { body: { enabled: false } });
  await send('PUT /v1/local', { body: { bytesMax: 1e9 } });
  for (const path of [`${FILE}/local`, '/v1/buckets/files/local?limit=5', '/v1/local']) await send(`GET ${path}`);
  await send(`POST ${FILE}/edit`);
  await send('GET /v1/edits');
  await send(`DELETE ${FILE}/edit`);

  const socket = new WebSocket(`ws://127.0.0.1:${anna.port}/v1/socket?token=${anna.token}`);
  let link = '';
  socket.on('message', (frame: Buffer) => (link ||= JSON.parse(String(frame)).result?.path ?? ''));
  await once(socket, 'open');
  const params = { bucket: 'files', key: 'scan.bin', dot: siblings[0].dot };
  socket.send(JSON.stringify({ id: 1, call: 'linkFile', params }));
  await until('the member issues a link', () => Promise.resolve(link !== ''));
  socket.close();
  await send(`GET /${link}`);
});

test('responses fit the document: the Trash and the member’s state', TIMEOUT, async () => {
  await send('GET /v1/buckets/notes/trash');
  const { token } = await json('GET /v1/trash?bucket=notes');
  await send('GET /v1/space');
  await send('DELETE /v1/trash?bucket=notes&ifUnchanged=other', { status: 409 });
  await send(`DELETE /v1/trash?bucket=notes&ifUnchanged=${token}`);
  await send('GET /v1/trash/emptying');
  await send('POST /v1/repair?bucket=notes');
  for (const name of ['v1/status', 'v1/doctor', 'v1/activity', 'metrics', 'healthz', 'readyz'])
    await send(`GET /${name}`);
});

test('responses fit the document: without a quorum', TIMEOUT, async () => {
  const saw = `${STOCK}/keys/Saw`;
  await ben.kill();
  await send(`GET ${saw}?r=all&timeoutMs=300`, { status: 503 });
  await send(`PUT ${STOCK}/keys/Rake?w=all&timeoutMs=300`, { body: {}, status: 503 });
  await send(`PUT ${STOCK}/keys/Spade?w=any&timeoutMs=300`, { body: {}, status: 202 });
  await send(`PATCH ${STOCK}/keys/Spade?fallback=true&timeoutMs=300`, { body: { set: { price: 9 } }, status: 202 });
  await send(`POST ${STOCK}/batch?w=any&r=all&timeoutMs=300`, {
    body: { puts: [{ key: 'Hoe', value: '{}' }], gets: ['Saw'] },
  });
  await send(`GET ${saw}?r=one`, { headers: { accept: JSON_TYPE } });
  await send(`GET ${saw}?r=one`);
  for (const name of ['status', 'doctor', 'members']) await send(`GET /v1/${name}`);
  await send(`POST /v1/members/${ben.memberId}/remove`);
  await send('POST /v1/members/remove', { body: { members: [ben.memberId] } });
  await send('GET /v1/activity');
  await send('POST /v1/leave', { body: { force: true } });
});

test('the tests above have called every operation', () => {
  assert.deepEqual(conformance.unseen((status) => status === 200).toSorted(), NEED_MDNS.toSorted());
});
