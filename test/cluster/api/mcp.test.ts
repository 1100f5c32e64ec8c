// @tier full: unusual networks, load or rare administration
/** Uses `ringleaf mcp` with the official client, against a real member. */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { after, before, test } from 'node:test';
import { type Assistant, connectAssistant } from './assistant.ts';
import { LAUNCHER, removeDir, type RunningMember, soon, startMember, temporaryDir } from '../harness/member-harness.ts';

/** Stands in the name, keys and values of a folder that the assistant may not read. */
const MARKER = 'zebrafish';
const HIDDEN = `${MARKER}-files`;
const NOTES = 'Büro 日記';

let member: RunningMember;
let reader: Assistant;
let writer: Assistant;

const commandOf = (dataDir: string, ...args: string[]) => [LAUNCHER, 'mcp', '--data-dir', dataDir, ...args];
const pathOf = (bucket: string, ...rest: string[]) =>
  `/v1/buckets/${[bucket, ...rest].map(encodeURIComponent).join('/')}`;

async function send(method: string, path: string, body: string | Uint8Array | object): Promise<void> {
  const isRaw = typeof body === 'string' || body instanceof Uint8Array;
  const answer = await member.ask(method, path, { body: isRaw ? body : JSON.stringify(body) });
  assert.equal(answer.status, 200, answer.text);
}

const put = (bucket: string, key: string, body: string | Uint8Array | object) =>
  send('PUT', pathOf(bucket, 'keys', key), body);

async function refusalOf(assistant: Assistant, tool: string, input: Record<string, unknown>): Promise<string> {
  const { text, isError } = await assistant.attempt(tool, input);
  assert.equal(isError, true, text);
  return text;
}

before(async () => {
  member = await startMember(await temporaryDir(), 'shop', ['--create-team', 'Shop', '--partitions', '16']);
  const reminder = { field: 'check', label: 'Check', kind: 'date', reminder: {} };
  await send('PUT', pathOf('stock', 'columns'), {
    columns: [
      { field: 'stock', label: 'Stock', kind: 'count' },
      { field: 'minimum', label: 'Minimum', kind: 'number' },
      { field: 'missing', label: 'Missing', kind: 'formula', formula: '[Minimum] - [Stock]' },
      reminder,
    ],
  });
  await send('PUT', pathOf(HIDDEN, 'columns'), { columns: [reminder] });
  await put('stock', 'Bell.json', { stock: 14, minimum: 5 });
  await put('stock', 'Brake pads.json', { stock: 3, minimum: 8, check: '2020-01-01' });
  await send('PUT', pathOf('stock', 'title'), { title: 'Spare parts' });
  await put(NOTES, 'Monday.md', 'Order brake pads.');
  await put(NOTES, 'Moved.md', 'Leaves the folder.');
  await put(HIDDEN, `${MARKER}.md`, `Order ${MARKER} and see [[Monday]].`);
  await put(HIDDEN, `${MARKER}.json`, { check: '2020-01-02' });
  await send('POST', '/v1/move', { from: { bucket: NOTES, key: 'Moved.md' }, to: { bucket: HIDDEN, key: 'Moved.md' } });
  const command = [process.execPath, ...commandOf(member.dataDir, '--bucket', 'Spare parts', '--bucket', NOTES)];
  [reader, writer] = await Promise.all([connectAssistant(command), connectAssistant([...command, '--write'])]);
});

after(async () => {
  await Promise.all([reader.client.close(), writer.client.close(), member.kill()]);
  await removeDir(member.dataDir);
});

test('an assistant finds, reads and queries the listed folders', async () => {
  const [stock, notes] = (await reader.use('folders')).folders;
  assert.deepEqual([stock.bucket, stock.title, stock.columns.length, notes.title], ['stock', 'Spare parts', 4, NOTES]);
  const first = await reader.use('list', { bucket: 'stock', limit: 1 });
  const second = await reader.use('list', { bucket: 'stock', after: first.next });
  assert.deepEqual([first.keys[0].key, second.keys[0].key], ['Bell.json', 'Brake pads.json']);
  await soon(async () => assert.equal((await reader.use('search', { q: 'order' })).hits[0].key, 'Monday.md'));
  assert.equal((await reader.use('read', { bucket: NOTES, key: 'Monday.md' })).siblings[0].text, 'Order brake pads.');
  const low = await reader.use('query', { bucket: 'stock', where: '[Stock] < [Minimum]', fields: 'Missing' });
  assert.deepEqual(low.records, [{ key: 'Brake pads.json', values: { missing: 5 }, siblings: 1 }]);
  assert.match(await refusalOf(reader, 'query', { bucket: 'stock', where: '[Stok] < 1' }), /BAD_REQUEST.*Stok/);
  await soon(async () => assert.equal((await reader.use('due')).items[0].key, 'Brake pads.json'));
});

test('a word from an unlisted folder appears in no answer', async () => {
  await soon(async () => {
    assert.equal((await member.ask('GET', '/v1/search?q=order')).json().hits.length, 2);
    assert.equal((await member.ask('GET', '/v1/due')).json().total, 2);
  });
  const answers = [
    await reader.attempt('folders', {}),
    await reader.attempt('search', { q: 'order' }),
    await reader.attempt('search', { q: 'zebrafisk' }),
    await reader.attempt('due', { for: 'all' }),
    await reader.attempt('read', { bucket: NOTES, key: 'Moved.md' }),
    await writer.attempt('patch', { bucket: NOTES, key: 'Moved.md', set: { a: 1 } }),
  ];
  for (const { text } of answers) assert.doesNotMatch(text, new RegExp(MARKER, 'i'));
  assert.equal((await reader.use('due', { for: 'all' })).total, 1);
  assert.doesNotMatch(await refusalOf(reader, 'read', { bucket: HIDDEN, key: `${MARKER}.md` }), /Order/);
  await refusalOf(writer, 'create', { bucket: HIDDEN, key: 'New.md', text: 'new' });
});

test('tools that write exist only with --write', async () => {
  const namesOf = async ({ client }: Assistant) => (await client.listTools()).tools.map(({ name }) => name);
  const reading = ['folders', 'list', 'search', 'read', 'query', 'due'];
  assert.deepEqual(await namesOf(reader), reading);
  assert.deepEqual(await namesOf(writer), [...reading, 'create', 'replace', 'patch']);
  await assert.rejects(reader.use('create', { bucket: NOTES, key: 'New.md', text: 'new' }));
});

test('a write never replaces what the assistant has not read', async () => {
  const name = { bucket: NOTES, key: 'Plan.md' };
  await writer.use('create', { ...name, text: 'one' });
  assert.match(await refusalOf(writer, 'create', { ...name, text: 'again' }), /PRECONDITION_FAILED/);
  const { etag } = await writer.use('read', name);
  await writer.use('replace', { ...name, text: 'twö', etag });
  assert.match(await refusalOf(writer, 'replace', { ...name, text: 'three', etag }), /PRECONDITION_FAILED/);
  assert.match(await refusalOf(writer, 'replace', { ...name, text: 'unread', etag: '*' }), /etag/);
  const stored = await member.ask('GET', pathOf(NOTES, 'keys', 'Plan.md'));
  assert.deepEqual([stored.text, stored.headers['content-type']], ['twö', 'text/markdown; charset=utf-8']);
});

test('rows are created and patched, and broken JSON is refused', async () => {
  const name = { bucket: 'stock', key: 'Chain.json' };
  assert.match(await refusalOf(writer, 'create', { ...name, text: '{"stock":' }), /JSON/);
  assert.match(await refusalOf(writer, 'create', { ...name, key: 'Chain', text: '{}' }), /\.md or \.json/);
  await writer.use('create', { ...name, text: '{"stock":20,"minimum":1}' });
  await writer.use('patch', { ...name, add: { stock: -2 }, set: { minimum: 4 } });
  assert.deepEqual((await member.ask('GET', pathOf('stock', 'keys', 'Chain.json'))).json(), { stock: 18, minimum: 4 });
});

test('conflicts, files and long texts are reported as such', async () => {
  for (const text of ['mine', 'yours']) await put(NOTES, 'Conflict.md', text);
  const conflict = await reader.use('read', { bucket: NOTES, key: 'Conflict.md' });
  assert.deepEqual([conflict.siblings.length, conflict.etag], [2, undefined]);

  await put(NOTES, 'Photo.png', Uint8Array.of(0x89, 0xff, 0));
  const photo = await reader.use('read', { bucket: NOTES, key: 'Photo.png' });
  assert.deepEqual([photo.siblings[0].contentType, photo.siblings[0].text], ['image/png', undefined]);
  const replacing = { bucket: NOTES, key: 'Photo.png', text: 'x', etag: photo.etag };
  assert.match(await refusalOf(writer, 'replace', replacing), /no text/);

  const long = 'word '.repeat(10_000);
  await put(NOTES, 'Long.md', long);
  const start = await reader.use('read', { bucket: NOTES, key: 'Long.md' });
  const rest = await reader.use('read', { bucket: NOTES, key: 'Long.md', offset: start.nextOffset });
  assert.equal(start.siblings[0].text + rest.siblings[0].text, long);
  assert.deepEqual([start.etag, rest.etag, rest.nextOffset], [undefined, undefined, undefined]);

  await put('stock', 'Wide.json', { text: 'x'.repeat(100_000) });
  assert.match(await refusalOf(reader, 'query', { bucket: 'stock' }), /limit is 100000/);
});

test('the command needs a bucket, and ends with its input', () => {
  const run = (...args: string[]) => spawnSync(process.execPath, commandOf(member.dataDir, ...args), { input: '' });
  const refused = run();
  assert.equal(refused.status, 1);
  assert.match(String(refused.stderr), /--bucket is missing/);
  const ended = run('--bucket', 'stok');
  assert.deepEqual([ended.status, String(ended.stdout)], [0, '']);
  assert.match(String(ended.stderr), /bucket "stok" not found/);
});
