/** Values that JSON would change. */
import assert from 'node:assert/strict';
import { Readable } from 'node:stream';
import { test } from 'node:test';
import { inspect } from 'node:util';
import { runInNewContext } from 'node:vm';
import { connect } from '../../../../main/client/index.ts';
import { servedMember } from './served-member.ts';

const address = await servedMember();

class Part {
  name = 'bolt';
  *[Symbol.iterator]() {
    yield this.name;
  }
}

class Hidden {
  readonly #count = 1;
  get count(): number {
    return this.#count;
  }
}

test('a value that JSON would lose is a TypeError in every write, and names its place', async () => {
  await using client = await connect(address);
  const bucket = client.bucket<unknown>('lost', { overwrite: true });
  await bucket.put('k', {});
  for (const lost of [
    new Set([1]),
    new Map(),
    runInNewContext('new Map([[1, 2]])'),
    new WeakSet(),
    Promise.resolve(1),
    NaN,
    -Infinity,
    Object(NaN),
    () => 1,
    Symbol('s'),
    /a/,
    Object.assign(new Error('lost'), { code: 1 }),
    Uint8Array.of(1),
    new ArrayBuffer(1),
    new URLSearchParams('a=1'),
    [1].values(),
    new Date(NaN),
    new Hidden(),
    { toJSON: () => new Set() },
  ]) {
    const value = { a: [0, lost] };
    const refused = { name: 'TypeError', message: /\.a\[1\]/ };
    await assert.rejects(bucket.put('k', lost), TypeError, inspect(lost));
    await assert.rejects(bucket.put('k', { lost }), TypeError, inspect(lost));
    await assert.rejects(bucket.patch('k', { set: value }), refused);
    await assert.rejects(bucket.batch({ puts: [{ key: 'k', value }] }), refused);
    await assert.rejects(
      bucket.update('k', () => value),
      refused,
    );
  }
  for (const value of [[undefined], Array.from({ length: 1 }), 1n])
    await assert.rejects(bucket.put('k', value), TypeError);
  assert.deepEqual(await bucket.get('k'), {});
});

test('dates, `toJSON`, -0, undefined fields and plain fields of instances are stored as in JSON', async () => {
  await using client = await connect(address);
  const bucket = client.bucket('kept');
  const value = {
    date: new Date(0),
    url: new URL('http://localhost/'),
    bytes: Buffer.of(1),
    tags: Object.assign(new Set([1]), { toJSON: () => [1] }),
    zero: -0,
    absent: undefined,
    part: new Part(),
    boxed: [Object(1), Object(''), Object(false)],
    empty: [{}, [], Object.create(null), runInNewContext('({})'), null],
    large: [2 ** 60, 1e21],
  };
  await bucket.put('k', value);
  assert.deepEqual(await bucket.get('k'), JSON.parse(JSON.stringify(value)));
});

test('an integer whose digits would change is a BAD_VALUE, and stays as it is', async () => {
  await using client = await connect(address);
  const [json, text] = [client.bucket<object>('ids'), client.bucket('ids', { as: 'text', overwrite: true })];
  for (const source of [
    '{"id":1234567890123456789}',
    '9007199254740993',
    '9007199254740993.0',
    '["\\\\", -9007199254740993]',
  ]) {
    await text.put('k', source);
    await assert.rejects(json.get('k'), { code: 'BAD_VALUE', message: /as: 'text'/ });
    await assert.rejects(
      json.update('k', (value) => ({ ...value })),
      { code: 'BAD_VALUE' },
    );
    assert.equal(await text.get('k'), source);
  }
  const exact = '[9007199254740992,"\\" 1234567890123456789",0.1234567890123456789,1234567890123456789e3]';
  await text.put('k', exact);
  assert.deepEqual(await json.get('k'), JSON.parse(exact));
});

test('a query fails if it would round an integer', async () => {
  await using client = await connect(address);
  await client
    .bucket('serials', { as: 'text', contentType: 'application/json' })
    .put('k', '{"id":1234567890123456789,"n":1}');
  const rows = (options = {}) => Readable.from(client.bucket('serials').query(options)).toArray();
  await assert.rejects(rows(), { code: 'PARTIAL_RESULT', message: /1234567890123456789/ });
  assert.deepEqual((await rows({ fields: ['n'] }))[0].values, { n: 1 });
});
