/** Reading a key in the window when its replicas are unavailable. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Params, Status } from '../../../../main/contract/index.ts';
import { CallError, type Client } from '../../../../renderer/client/client.ts';
import { NOTHING_READ, readHistory } from '../../../../main/shared/reads.ts';
import { readNewRow, readOrBegin } from '../../../../renderer/client/reading.ts';

const NAME = { bucket: 'b', key: 'k' };
const failing = (code: 'QUORUM_UNREACHABLE' | 'QUARANTINED'): Client =>
  ({ get: () => Promise.reject(new CallError(code, 'm')) }) as unknown as Client;

test('QP-103 without a quorum, only a new key can be opened', async () => {
  assert.equal(await readOrBegin(failing('QUORUM_UNREACHABLE'), NAME, true), NOTHING_READ);
  await assert.rejects(readOrBegin(failing('QUORUM_UNREACHABLE'), NAME, false), { code: 'QUORUM_UNREACHABLE' });
  await assert.rejects(readOrBegin(failing('QUARANTINED'), NAME, true), { code: 'QUARANTINED' });
});

test('a joining device takes an unreachable row as new, unless its write would replace the row', async () => {
  const read = (resolution: string): Promise<unknown> => {
    const { get } = failing('QUORUM_UNREACHABLE');
    const client = { get, getBucket: () => Promise.resolve({ resolution }) } as unknown as Client;
    return readNewRow({ client, status: { membership: { status: 'joining' } } as Status }, NAME);
  };
  assert.equal(await read('siblings'), NOTHING_READ);
  await assert.rejects(read('lww'), { code: 'QUORUM_UNREACHABLE' });
});

test('without a quorum, a history request falls back to one replica', async () => {
  const asked: unknown[] = [];
  const versions = { context: 'c', versions: [], replies: [], partial: { silent: ['m2'], cut: false } };
  const alone = {
    history: (params: Params<'history'>) => (
      asked.push(params),
      params.r === 'one' ? Promise.resolve(versions) : Promise.reject(new CallError('QUORUM_UNREACHABLE', 'm'))
    ),
  };
  assert.equal(await readHistory(alone, NAME), versions);
  assert.deepEqual(asked, [
    { ...NAME, withOlder: true },
    { ...NAME, withOlder: true, r: 'one' },
  ]);
  await assert.rejects(readHistory({ history: () => Promise.reject(new CallError('QUARANTINED', 'm')) }, NAME), {
    code: 'QUARANTINED',
  });
});
