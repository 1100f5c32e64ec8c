// @tier ci, portable
/**
 * Sends input at the limits of docs/limits.md through each interface that can express it. Texts are not ASCII, because
 * JSON and URLs then need several bytes for each character.
 */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { toAscii } from '../../../../../main/cli/output/ascii-json.ts';
import { connect } from '../../../../../main/client/index.ts';
import type { CallName } from '../../../../../main/contract/index.ts';
import { LIMIT_LINK } from '../../../../../main/scripts/limits.ts';
import { allRoutes } from '../../../../../main/server/api/http/routes/index.ts';
import { startInterfaces } from './interfaces.ts';

const PAGE = readFileSync(new URL('../../../../../docs/limits.md', import.meta.url), 'utf8').replaceAll('\r\n', '\n');
const UNITS: Readonly<Record<string, number>> = { KiB: 1024, MiB: 1024 ** 2, years: 365 * 86_400 };
const ROUTES = allRoutes({} as never, {} as never, {} as never);

/** Limits that do not depend on the interface, by the start of their link. */
const INDEPENDENT = {
  'a file, which is streamed, sent in parts or read from disk': [
    'main/base/formats/manifest.ts',
    'main/base/formats/zip.ts',
    'main/exchange/',
  ],
  'what the member holds, which grows by one with each request': [
    'main/data/files/local/choices.ts',
    'main/data/people/aliases.ts',
    'main/server/api/tokens/tokens.ts',
    'main/server/member/member-group.ts',
    'p2p/access/',
    'p2p/bounds.ts RESERVE_BYTES',
    'p2p/config.ts',
    'p2p/membership/',
  ],
  'the shape of a column': ['main/base/formats/registers.ts'],
};

const { dataDir, http, socket, command, tool } = await startInterfaces();
const client = await connect({ dataDir });
after(() => client.close());

/** Each limit as `FILE CONSTANT`, with its number. */
function limitsIn(text: string): Map<string, number> {
  const entries = [...text.matchAll(LIMIT_LINK)].flatMap(([link, file = '', names = '']) => {
    const [count = '', unit = ''] = link.slice(1, link.indexOf(']')).split(' ');
    const value = Number(count.replaceAll(',', '')) * (UNITS[unit] ?? 1);
    return names.split(', ').map((name) => [`${file.replace('../', '')} ${name}`, value] as const);
  });
  return new Map(entries);
}

const LIMITS = limitsIn(PAGE);
const tried = new Set<string>();

/** @param name The end of a limit's link. */
function limit(name: string): number {
  const [found, other] = [...LIMITS].filter(([link]) => link.endsWith(name.includes(' ') ? name : ` ${name}`));
  assert.ok(found !== undefined && other === undefined, `${name} must name one limit`);
  tried.add(found[0]);
  return found[1];
}

const chars = (count: number): string => '語'.repeat(count);
/** A text of exactly this many bytes. */
const bytes = (count: number, start = ''): string =>
  start + 'x'.repeat((count - start.length) % 3) + chars(Math.floor((count - start.length) / 3));
const times = <Item>(length: number, item: (at: number) => Item): Item[] => Array.from({ length }, (_, at) => item(at));

/** Makes a call over its route. The JSON is escaped to ASCII, as Python's is. */
async function overHttp(call: CallName, params: Readonly<Record<string, unknown>>): Promise<unknown> {
  const { method, path, operation } = ROUTES.find((route) => route.operation.id === call) ?? assert.fail(call);
  const rest = Object.entries(params).filter(([name]) => !path.split('/').includes(`:${name}`));
  const filled = path.replaceAll(/:(\w+)/g, (_, name: string) => encodeURIComponent(String(params[name])));
  const answer = await (operation.body === undefined
    ? http(method, `${filled}?${String(new URLSearchParams(rest.map(([name, value]) => [name, String(value)])))}`)
    : http(method, filled, toAscii(JSON.stringify(Object.fromEntries(rest)))));
  if (answer.status >= 400) throw Object.assign(new Error(answer.json().message), { code: answer.json().code });
  return answer.json();
}

async function accept(call: CallName, params: Readonly<Record<string, unknown>>): Promise<void> {
  await overHttp(call, params);
  await socket(call, params);
}

/** For a limit that is costly or hard to meet exactly: input beyond it must get as far as the limit's own check. */
async function exceed(call: CallName, params: Readonly<Record<string, unknown>>, message: RegExp): Promise<void> {
  await assert.rejects(overHttp(call, params), { code: 'BAD_REQUEST', message });
  await assert.rejects(socket(call, params), { code: 'BAD_REQUEST', message });
}

async function run(...line: Parameters<typeof command>): Promise<void> {
  assert.equal(await command(...line), 0);
}

async function fileWith(json: unknown): Promise<string> {
  const path = join(dataDir, 'input.json');
  await writeFile(path, JSON.stringify(json));
  return path;
}

test('the longest key in the longest bucket', async () => {
  const bucket = bytes(limit('BUCKET_BYTES_MAX'));
  const keyOf = (start: string): string => `${bytes(limit('KEY_BYTES_MAX') - 3, start)}.md`;
  const path = `/v1/buckets/${encodeURIComponent(bucket)}/keys/${encodeURIComponent(keyOf('a'))}`;
  assert.equal((await http('PUT', path, 'v')).status, 200);
  await socket('put', { bucket, key: keyOf('b'), value: 'v', encoding: 'utf8', contentType: 'text/plain' });
  await run('put', bucket, keyOf('c'), 'v');
  await client.bucket(bucket).put(keyOf('d'), 1);
  await tool(bucket, 'create', { bucket, key: keyOf('e'), text: 'v' });
  await accept('keys', { bucket, prefix: keyOf('b'), after: keyOf('a') });
});

test('the longest names', async () => {
  const [name, person] = [bytes(limit('MEMBER_NAME_BYTES_MAX')), bytes(limit('PERSON_BYTES_MAX'))];
  const title = bytes(limit('TEAM_NAME_BYTES_MAX'));
  await accept('rename', { name, person });
  await run('names', '--name', name, '--person', person);
  await accept('setTeamTitle', { title });
  await run('teams', 'rename', title);
});

test('the longest lists of moves, deletions and changes', async () => {
  const count = limit('bulk/calls.ts ITEMS_MAX') + 1;
  const place = (at: number) => ({ bucket: 'items', key: `${at}`.padEnd(120, 'x') });
  const message = /too long: at most 100,000/;
  await exceed('startDeletion', { items: times(count, place) }, message);
  await exceed('startMove', { items: times(count, (at) => ({ from: place(at), to: place(-at - 1) })) }, message);
  await exceed(
    'startTableChange',
    { bucket: 'items', records: times(count, (at) => ({ key: place(at).key, delete: true })) },
    message,
  );
});

test('2,000 deletions over HTTP delete their keys', async () => {
  const items = times(2_000, (at) => ({ bucket: 'deleted', key: `Minutes of meeting ${at}.md` }));
  await client.bucket('deleted').batch({ puts: items.map(({ key }) => ({ key, value: 1 })) });
  const { id } = (await overHttp('startDeletion', { items })) as { id: string };
  await run('jobs', 'wait', id);
  assert.deepEqual((await http('GET', '/v1/buckets/deleted/keys')).json().keys, []);
});

test('the largest comment', async () => {
  await client.bucket('comments').put('k', {});
  const [text, quote] = [chars(limit('COMMENT_CHARS_MAX')), chars(limit('QUOTE_CHARS_MAX'))];
  const mentions = times(limit('MENTIONS_MAX'), (at) => bytes(limit('PERSON_BYTES_MAX'), `${at}`));
  const side = chars(limit('QUOTE_CONTEXT_CHARS_MAX'));
  await accept('addComment', {
    bucket: 'comments',
    key: 'k',
    text,
    quote,
    quotePrefix: side,
    quoteSuffix: side,
    mentions,
  });
  const quoted = ['--quote', quote, '--quote-prefix', side, '--quote-suffix', side];
  await run('comment', 'comments', 'k', text, ...quoted, ...mentions.map((name) => `--mention=${name}`));
});

test('the most columns, choices and views', async () => {
  const choices = times(limit('CHOICES_MAX'), (at) => `Choice number ${at}`);
  const lists = [
    times(limit('validation.ts COLUMNS_MAX'), (at) => ({ field: `f${at}`, label: `${chars(10)}${at}` })),
    times(4, (at) => ({ field: `f${at}`, kind: 'choice', choices })),
    [{ field: chars(limit('NAME_CHARS_MAX')), kind: 'formula', formula: `"${chars(limit('FORMULA_CHARS_MAX') - 2)}"` }],
  ];
  for (const [at, columns] of lists.entries()) {
    await accept('setColumns', { bucket: `columns${at}`, columns });
    await run('columns', `columns${at}`, await fileWith(columns));
  }
  const views = times(limit('VIEWS_MAX'), (at) => ({ id: `v${at}`, name: `${chars(200)}${at}` }));
  await accept('setViews', { bucket: 'views', views });
  await run('views', 'views', await fileWith(views));
  const wide = times(Math.ceil(limit('columns/schemas.ts BYTES_MAX') / 3_000), (at) => ({
    field: `f${at}`,
    label: chars(1_000),
  }));
  await exceed('setColumns', { bucket: 'wide', columns: wide }, /512/);
});

test('a query by the longest names', async () => {
  const [bucket, name] = ['queried', chars(limit('NAME_CHARS_MAX'))];
  await socket('setColumns', { bucket, columns: [{ field: name }] });
  await socket('setViews', { bucket, views: [{ id: 'v', name }] });
  await client.bucket(bucket).put('k', { [name]: 'v' });
  const where = `[${name}] = "v"`;
  const query = { bucket, view: name, where, sort: name, fields: name };
  await accept('queryRecords', query);
  await run('query', bucket, '--view', name, '--where', where, '--sort', name, '--fields', name);
  await tool(bucket, 'query', query);
  const records = client.bucket(bucket).query({ view: name, where, sort: [name], fields: [name] });
  assert.equal((await records.next()).value?.key, 'k');
});

test('the longest search', async () => {
  const q = chars(limit('QUERY_CHARS_MAX'));
  await accept('search', { q });
  await command('search', q, '--reachable');
  await tool('queried', 'search', { q, allowPartial: true });
});

test('the bounds of an expiry rule', async () => {
  const bucket = 'expiring';
  const field = chars(limit('FIELD_CHARS_MAX'));
  for (const rule of [{ field }, { afterS: limit('AFTER_S_MIN') }, { afterS: limit('AFTER_S_MAX') }]) {
    await accept('setExpiry', { bucket, ...rule });
    await run('expiry', bucket, 'field' in rule ? `--field=${rule.field}` : `--after-s=${rule.afterS}`);
    await client.bucket(bucket).expiry.set(rule);
  }
});

test('the largest batch', async () => {
  const count = limit('BATCH_KEYS_MAX');
  // The rest of each item's share is for its key and the names of its fields.
  const value = 'x'.repeat(Math.floor(limit('BATCH_BYTES_MAX') / count) - 30);
  const puts = times(count, (at) => ({ key: `${at}`, value }));
  await overHttp('batch', { bucket: 'batch1', puts });
  await socket('batch', { bucket: 'batch2', puts });
  await run('batch', 'batch3', await fileWith({ puts }));
  await client.bucket('batch4', { as: 'text' }).batch({ puts });
});

test('a token for the most buckets, and the longest list of members', async () => {
  const buckets = times(limit('tokens/calls.ts BUCKETS_MAX'), (at) => bytes(limit('BUCKET_BYTES_MAX'), `${at}`));
  await overHttp('createToken', { name: 'HTTP', buckets });
  await socket('createToken', { name: 'Socket', buckets });
  await run('tokens', 'create', 'Command', ...buckets);
  await client.tokens.create({ name: 'Client', buckets });
  const members = times(limit('CHANGED_MEMBERS_MAX') + 1, (at) => `${at}`.padEnd(52, 'x'));
  await exceed('removeMembers', { members }, /too long: at most 100/);
  await assert.rejects(command('people', 'remove', ...members), /too long: at most 100/);
});

test('the largest request, URL, headers and condition', async () => {
  const padding = 'x'.repeat(limit('CALL_BYTES_MAX') - '{"padding":""}'.length);
  await exceed('setTeamTitle', { padding }, /^padding: unknown field/);
  const url = '/v1/buckets?r='.padEnd(limit('URL_CHARS_MAX'), '1');
  assert.equal((await http('GET', url)).status, 200);
  const headers = { 'x-padding': 'x'.repeat(limit('HEADER_BYTES_MAX') - 1_024) };
  assert.equal((await http('GET', '/v1/buckets', '', headers)).status, 200);
  const tags = `"${'x'.repeat(limit('LIST_CHARS_MAX') - 2)}"`;
  assert.equal((await http('PUT', '/v1/buckets/tags/keys/k', 'v', { 'if-none-match': tags })).status, 200);
  await assert.rejects(command('put', 'tags', 'k', 'v', '--if-match', tags), { exitCode: 6 });
  await assert.rejects(client.bucket('tags').put('k', 1, { ifMatch: tags }), { code: 'PRECONDITION_FAILED' });
});

test('the tests above try every limit that refuses input', () => {
  // A paragraph that ends in a colon states the refusal for the list that follows it.
  const refusing = PAGE.match(/^.*\b(?:400|413)\b.*(?:(?<=:)\n\n(?:- .*\n)+)?/gm) ?? [];
  const independent = Object.values(INDEPENDENT).flat();
  const untried = [...limitsIn(refusing.join('\n')).keys()].filter(
    (link) => !tried.has(link) && !independent.some((start) => link.startsWith(start)),
  );
  assert.deepEqual(untried, []);
});
