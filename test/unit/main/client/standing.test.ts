/** The client's choice among members that answer but cannot write, against the member's routes. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { connect, type Address } from '../../../../main/client/index.ts';
import { ApiError } from '../../../../main/contract/api-error.ts';
import { startHttp } from '../../../../main/server/api/http/http-server.ts';
import { TIMEOUT } from '../../../patience.ts';

/** Every key has the member's name as its value. A full disk is noticed at the first write. */
async function serve(t: TestContext, name: string) {
  const state = { status: 'up', isFull: false, readOnly: undefined as string | undefined, willHang: false };
  let diskState: 'hung' | undefined;
  const written: string[] = [];
  const write = async ({ key, failover = 0 }: { key: string; failover?: number | undefined }) => {
    if (state.isFull) throw new ApiError('STORE_READ_ONLY', (state.readOnly = 'The disk is full.'));
    if (state.willHang) await new Promise(() => (diskState = 'hung'));
    written.push(`${key} ${failover}`);
    return { context: 'c' };
  };
  const batch = async ({ puts, failover }: { puts: { key: string }[]; failover?: number }) => {
    const put = ({ key }: { key: string }) =>
      write({ key, failover }).then(
        (result) => ({ key, status: 200, ...result }),
        ({ code }: ApiError) => ({ key, status: 503, code }),
      );
    return { puts: await Promise.all(puts.map(put)), deletes: [], gets: [] };
  };
  const found = { context: 'c', siblings: [{ value: name, encoding: 'utf8' }] };
  const server = await startHttp({
    dispatch: {
      read: async () => ({ outcome: { siblings: [] }, result: async () => found }),
      write,
      call: async (call: string, params: never) => (call === 'batch' ? batch(params) : { teamId: 'ours' }),
      require: () => undefined,
      onEvent: () => () => undefined,
    } as never,
    backend: {
      get diskState() {
        return diskState;
      },
      counts: () => state,
      engine: () => ({ standing: () => state, condition: () => ({}) }),
    } as never,
    serveFile: () => undefined as never,
    listen: { host: '127.0.0.1', port: 0 },
    guard: () => ({ checkSource: () => undefined, checkToken: () => undefined }) as never,
    onUnexpected: assert.ifError,
  });
  t.after(() => server.stop());
  return { url: server.address, token: 'token', state, written };
}

async function bucketAt(t: TestContext, ...members: Address[]) {
  const client = await connect({ members });
  t.after(() => client.close());
  return client.session().bucket('b', { as: 'text' });
}

test('single, joined and batched writes that meet a full disk are retried at the next member', TIMEOUT, async (t) => {
  for (const keys of [['single'], ['joined', 'too'], ['batch']]) {
    const [a, b] = [await serve(t, 'a'), await serve(t, 'b')];
    const bucket = await bucketAt(t, a, b);
    a.state.isFull = true;
    if (keys[0] === 'batch') await bucket.batch({ puts: [{ key: 'batch', value: '' }] });
    else await Promise.all(keys.map((key) => bucket.put(key, '')));
    assert.deepEqual(
      b.written.toSorted(),
      keys.map((key) => `${key} 1`),
    );
  }
});

// @tier ci: waits for the client's check
test('a write that waits for a hung disk is retried at the next member', TIMEOUT, async (t) => {
  const [a, b] = [await serve(t, 'a'), await serve(t, 'b')];
  const bucket = await bucketAt(t, a, b);
  a.state.willHang = true;
  // Without the check, only the request's own timeout of 40 s would end the wait.
  await bucket.put('k', '', { signal: AbortSignal.timeout(30_000) });
  assert.deepEqual(b.written, ['k 1']);
});

test('a leaving or read-only member is the last resort, and a removed one is never used', TIMEOUT, async (t) => {
  const [a, b] = [await serve(t, 'a'), await serve(t, 'b')];
  const bucket = await bucketAt(t, a, b);
  const read = () => bucket.get('k', { retryForMs: 0 });
  a.state.status = 'leaving';
  assert.equal(await read(), 'b');
  a.state.status = 'removed';
  b.state.isFull = true;
  await assert.rejects(bucket.put('k', ''), { code: 'STORE_READ_ONLY', status: 503 });
  assert.equal(await read(), 'b');
  b.state.status = 'removed';
  await assert.rejects(read(), { code: 'NO_TEAM' });
});
