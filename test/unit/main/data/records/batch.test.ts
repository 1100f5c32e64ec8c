/** The batch route of a real member, compared with its single requests, and the call on a scripted engine. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { after, test } from 'node:test';
import { startHttp } from '../../../../../main/server/api/http/http-server.ts';
import { socketGuard } from '../../../../../main/server/api/http/guard.ts';
import type { Engine } from '../../../../../main/base/engine/engine.ts';
import type { WriteHost } from '../../../../../main/data/files/calls.ts';
import { runBatch } from '../../../../../main/data/records/batch.ts';
import type { Command, Outcome } from '../../../../../p2p/index.ts';
import { ask, type Answer, type AskOptions } from '../../../../cluster/harness/member-harness.ts';
import { loneMember } from '../columns/lone-member.ts';
import { systemClock } from '../../../../../main/base/runtime/clock.ts';

const MIB = 1024 * 1024;
const dispatch = await loneMember();
const server = await startHttp({
  dispatch,
  backend: {} as never,
  serveFile: () => undefined as never,
  listen: { host: '127.0.0.1', port: 0 },
  guard: socketGuard,
  onUnexpected: (error) => assert.fail(String(error)),
});
after(() => server.stop());

const send = (body: unknown, query = ''): Promise<Answer> =>
  ask(server.port, 'POST', `/v1/buckets/b/batch${query}`, { body: JSON.stringify(body) });
const single = (method: string, key: string, options?: AskOptions): Promise<Answer> =>
  ask(server.port, method, `/v1/buckets/b/keys/${encodeURIComponent(key)}`, options);
const statuses = (items: readonly { readonly status: number }[]): number[] => items.map(({ status }) => status);

async function batch(body: unknown, query = '') {
  const answer = await send(body, query);
  assert.equal(answer.status, 200, answer.text);
  return answer.json();
}

async function asItem(key: string, request: Promise<Answer>): Promise<object> {
  const answer = await request;
  return { key, status: answer.status, ...answer.json() };
}

test('QP-121 each get has the status and body of the single request', async () => {
  const keys = ['one', 'two', 'two', 'deleted', 'moved', 'binary'];
  const { puts } = await batch({
    puts: keys.map((key) => (key === 'binary' ? { key, value: '/wA=', encoding: 'base64' } : { key, value: key })),
  });
  assert.deepEqual(Object.keys(puts[0]), ['key', 'status', ...Object.keys((await single('PUT', 'alone')).json())]);
  assert.deepEqual(statuses((await batch({ deletes: [{ key: 'deleted', context: puts[3].context }] })).deletes), [200]);
  const move = { from: { bucket: 'b', key: 'moved' }, to: { bucket: 'b', key: 'arrived' } };
  await ask(server.port, 'POST', '/v1/move', { body: JSON.stringify(move) });

  const gets = ['one', 'two', 'deleted', 'moved', 'never', 'binary', 'a\nb'];
  const answer = await batch({ gets });
  assert.deepEqual(statuses(answer.gets), [200, 300, 404, 404, 404, 200, 400]);
  assert.deepEqual(answer.gets[3].movedTo, move.to);
  const headers = { accept: 'application/json' };
  const singles = await Promise.all(gets.map((key) => asItem(key, single('GET', key, { headers }))));
  assert.deepEqual(answer, { puts: [], deletes: [], gets: singles });
});

test('QP-121 the query sets the quorums of all keys, and write ids make a retry harmless', async () => {
  const puts = [{ key: 'retried', value: 'x', writeId: 'first' }];
  for (const query of ['?w=any', '?w=all']) {
    const alone = await ask(server.port, 'PUT', `/v1/buckets/b/keys/beside${query}`);
    const [{ status, siblings }] = (await batch({ puts }, query)).puts;
    assert.deepEqual([status, siblings], [alone.status, 1]);
  }
  assert.match((await send({ puts }, '?r=most')).json().message, /^r: /);
});

test('QP-122 gets see the writes of their batch, and a key that is put twice has siblings', async () => {
  const [{ context }] = (await batch({ puts: [{ key: 'old', value: '1' }] })).puts;
  const { gets } = await batch({
    gets: ['old', 'twice', 'e\u0301'],
    deletes: [{ key: 'old', context }],
    puts: ['twice', 'twice', '\u00e9'].map((key, index) => ({ key, value: String(index) })),
  });
  assert.deepEqual(statuses(gets), [404, 300, 200]);
  assert.equal(gets[2].key, 'e\u0301');
});

test('QP-123 an invalid item fails only its own key', async () => {
  const [{ context }] = (await batch({ puts: [{ key: 'other', value: '' }] })).puts;
  const wrong = [
    { key: '' },
    { context: '' },
    { context },
    { writeId: 'a b' },
    { contentType: '\n' },
    { value: '\ud800' },
    ...['a', 'QQ', 'QQ=A', 'Q Q=', '-_-_', 'QQ==QQ=='].map((value) => ({ value, encoding: 'base64' })),
  ];
  const { puts, deletes } = await batch({
    puts: [...wrong, { value: 'QR==', encoding: 'base64' }].map((item) => ({ key: 'k', value: 'v', ...item })),
    deletes: [{ key: 'other' }],
  });
  assert.deepEqual(statuses(puts), [...wrong.map(() => 400), 200]);
  assert.deepEqual(puts[2], await asItem('k', single('PUT', 'k', { headers: { 'x-causal-context': context } })));
  assert.deepEqual(deletes, [await asItem('other', single('DELETE', 'other'))]);
  assert.equal((await single('GET', 'k')).text, 'A');
});

test('QP-123 a body of the wrong shape is refused with its cause', async () => {
  const good = { key: 'unwritten', value: 'v' };
  for (const [body, message] of [
    [[], /JSON object/],
    [{ put: [] }, /^put: unknown field. Remove it; the fields are puts, deletes, gets$/],
    [{ puts: [good], w: 1 }, /^w: unknown field/],
    [{ puts: {} }, /^puts: a list/],
    [{ puts: [good, { key: 'k' }] }, /^puts.1.value is missing/],
    [{ puts: [good, { key: 'k', value: {} }] }, /^puts.1.value: a text/],
    [{ puts: [good, { ...good, encoding: 'hex' }] }, /^puts.1.encoding: one of utf8, base64/],
    [{ puts: [good, { ...good, type: 'a' }] }, /^puts.1.type: a put is an object with only key/],
    [{ puts: [good], deletes: ['k'] }, /^deletes.0: a delete is an object/],
    [{ puts: [good], gets: [1] }, /^gets.0: a text/],
  ] as const) {
    const answer = await send(body);
    assert.equal(answer.status, 400);
    assert.match(answer.json().message, message);
  }
  assert.equal((await single('GET', good.key)).status, 404);
  assert.deepEqual(await batch({}), { puts: [], deletes: [], gets: [] });
});

test('QP-124 a batch has at most 1,000 keys and 16 MiB', async () => {
  const puts = Array.from({ length: 1_000 }, (_, index) => ({ key: `many/${index}`, value: 'v' }));
  assert.equal((await send({ puts, gets: ['k'] })).status, 413);
  const large = puts.slice(0, 17).map(({ key }) => ({ key, value: 'x'.repeat(MIB) }));
  assert.equal((await send({ puts: large })).status, 413);
  await assert.rejects(dispatch.call('batch', { bucket: 'b', puts: large }), { code: 'VALUE_TOO_LARGE' });
  assert.equal((await single('GET', 'many/0')).status, 404);
  assert.deepEqual(new Set(statuses((await batch({ puts })).puts)), new Set([200]));
});

test('QP-127 values get their content type as in a PUT, and a large one becomes a file', async () => {
  const film = randomBytes(2 * MIB);
  const puts = [
    { key: 'typed.json', value: '{}' },
    { key: 'typed.md', value: 'ü' },
    { key: 'typed', value: 'x' },
    { key: 'typed.png', value: 'x', contentType: 'text/x-own' },
    { key: 'typed.mp4', value: film.toString('base64'), encoding: 'base64' },
  ];
  await batch({ puts });
  const read = await Promise.all(puts.map(({ key }) => single('GET', key)));
  assert.deepEqual(
    read.map(({ headers }) => headers['content-type']),
    ['application/json', 'text/markdown; charset=utf-8', 'application/octet-stream', 'text/x-own', 'video/mp4'],
  );
  assert.equal(read[1]?.text, 'ü');
  assert.ok(read[4]?.bytes.equals(film));
});

function scripted(answer: (command: Command) => Outcome) {
  const commands: Command[] = [];
  const execute = (command: Command): Promise<Outcome> => {
    commands.push(command);
    return Promise.resolve(answer(command));
  };
  const engine = {
    clock: systemClock,
    execute,
    bucketSettings: () => ({ n: 3 }),
    nameOf: () => '',
    personOf: () => undefined,
  } as unknown as Engine;
  return { host: { engine: () => engine, session: {} } as WriteHost, commands };
}

const OVERLOADED: Outcome = { kind: 'overloaded', message: 'too many requests' };
const PUTS = ['a', '', 'b'].map((key) => ({ key, value: 'v' }));

test('QP-126 the writes are one request of the engine, whose refusal fails the whole batch', async () => {
  const { host, commands } = scripted(() => OVERLOADED);
  const lists = { puts: PUTS, deletes: [{ key: 'c', context: 'AA' }], gets: ['a', 'b'] };
  await assert.rejects(runBatch(host, { bucket: 'b', ...lists }), { code: 'OVERLOADED' });
  await assert.rejects(runBatch(host, { bucket: 'b', gets: lists.gets }), { code: 'OVERLOADED' });
  const marks = commands.map((command) => 'batch' in command && command.batch);
  assert.deepEqual(
    commands.map(({ kind }, index) => `${kind} ${marks.indexOf(marks[index] ?? false)}`),
    ['put 0', 'put 0', 'put 0', 'get 3', 'get 3'],
  );
});

test('QP-126 a refusal after the writes fails only the gets', async () => {
  const { host } = scripted(({ kind }) => (kind === 'put' ? ({ kind: 'written' } as Outcome) : OVERLOADED));
  const { puts, gets } = await runBatch(host, { bucket: 'b', puts: PUTS, gets: ['a', 'b'] });
  assert.deepEqual(statuses([...puts, ...gets]), [200, 400, 200, 429, 429]);
});

// @tier ci, portable
test('QP-125 gets beyond the size of an answer are refused without being read', async () => {
  await batch({ puts: [{ key: 'large', value: 'x'.repeat(MIB) }] });
  const { outcome } = await dispatch.read({ bucket: 'b', key: 'large' });
  const { host, commands } = scripted(() => outcome);
  const all = Array.from({ length: 1_000 }, () => 'large');
  // The later rounds show that a finished answer releases its share of the common limit.
  for (let round = 0; round < 5; round += 1) {
    const { gets } = await runBatch(host, { bucket: 'b', gets: all });
    assert.deepEqual(
      statuses(gets),
      all.map((_, index) => (index < 32 ? 200 : 413)),
    );
  }
  assert.equal(commands.length, 5 * 64);
});

// @tier ci, portable
test('QP-125 concurrent answers share a limit', async () => {
  await batch({ puts: [{ key: 'medium', value: 'x'.repeat(400 * 1024) }] });
  const { outcome } = await dispatch.read({ bucket: 'b', key: 'medium' });
  const { host } = scripted(() => outcome);
  const gets = Array.from({ length: 65 }, () => 'medium');
  // Each batch holds 25 MiB after its first slice.
  const answers = await Promise.all(Array.from({ length: 6 }, () => runBatch(host, { bucket: 'b', gets })));
  assert.deepEqual(statuses(answers.flatMap((answer) => answer.gets.slice(-1))), [200, 200, 200, 200, 200, 429]);
});
