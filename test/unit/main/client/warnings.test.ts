/** Options that the client does not know. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, test } from 'node:test';
import { connect } from '../../../../main/client/index.ts';
import { socketGuard } from '../../../../main/server/api/http/guard.ts';
import { startHttp } from '../../../../main/server/api/http/http-server.ts';
import { loneMember } from '../data/columns/lone-member.ts';

const server = await startHttp({
  dispatch: await loneMember(),
  backend: {} as never,
  serveFile: () => undefined as never,
  listen: { host: '127.0.0.1', port: 0 },
  guard: socketGuard,
  onUnexpected: (error) => assert.fail(String(error)),
});
after(() => server.stop());

const address = { url: server.address, token: 't' };
const MISTYPED: object = { ifabsent: true, unset: undefined };
const WARNING = { code: 'UNKNOWN_OPTION', message: 'The unknown option "ifabsent" is ignored.' };

test('every call reports an unknown option once, and goes on', async () => {
  const warnings: unknown[] = [];
  await using client = await connect({ ...address, ...MISTYPED, onWarning: (one) => warnings.push(one) });
  assert.deepEqual(warnings.splice(0), [WARNING]);
  const bucket = client.session().bucket('b');
  for (const call of [
    () => client.bucket('b', MISTYPED).get('a'),
    () => client.conflicts(MISTYPED),
    () => bucket.put('a', {}, MISTYPED),
    () => bucket.update('a', () => ({}), MISTYPED),
    () => bucket.get('a', MISTYPED),
    () => bucket.delete('a', MISTYPED),
    () => bucket.batch({ puts: [{ key: 'b', value: 1, ...MISTYPED }], deletes: ['a'] }),
    () => bucket.batch(MISTYPED),
    () => bucket.list(MISTYPED),
    () => bucket.entries(MISTYPED),
    () => bucket.conflicts(MISTYPED),
    () => bucket.query(MISTYPED),
    () => bucket.watch(MISTYPED),
    () => bucket.settings.get(MISTYPED),
  ]) {
    await call();
    assert.deepEqual(warnings.splice(0), [WARNING], String(call));
  }
});

test('the nearest handler gets the warning, and without one nothing is printed', async (t) => {
  const { mock } = t.mock.method(process, 'emitWarning');
  const heard: string[] = [];
  await using client = await connect(address);
  await client.bucket('b').get('a', MISTYPED);
  const bucket = client.bucket('b', { onWarning: () => heard.push('bucket') });
  await bucket.get('a', MISTYPED);
  await bucket.get('a', { ...MISTYPED, onWarning: () => heard.push('call') });
  assert.deepEqual([heard, mock.callCount()], [['bucket', 'call'], 0]);
});

test('a list, query or watch with its own handler reports an unknown option to no handler', async () => {
  await using client = await connect({ ...address, onWarning: () => assert.fail('the client’s handler') });
  const bucket = client.bucket('strict', { onWarning: () => assert.fail('the bucket’s handler') });
  const options = { ...MISTYPED, onWarning: () => assert.fail('the call’s handler') };
  for (const call of [
    () => client.conflicts(options),
    () => bucket.conflicts(options),
    () => bucket.list(options),
    () => bucket.entries(options),
    () => bucket.query(options),
    () => bucket.watch(options),
    () => bucket.watch({ ...options, since: 'now' }),
  ])
    assert.doesNotThrow(call, String(call));
});

test('no option in the client’s types causes a warning', async () => {
  const source = readFileSync(new URL('../../../../main/client/types.ts', import.meta.url), 'utf8');
  const types = source.match(
    /interface (\w+Options|Address|OwnCopy|SiblingContexts|KeepApart|WriteIdentity|Conditions)\b.*?}|options\??: [^\n]*/gs,
  );
  const names =
    String(types)
      .replaceAll(/\): [^,]*/g, '')
      .match(/(?<=readonly )\w+(?=\??:)/g) ?? [];
  assert.ok(names.length > 40);
  await using client = await connect({ ...address, onWarning: ({ message }) => assert.fail(message) });
  client.bucket('b').list(Object.fromEntries(names.map((name) => [name, null])));
});
