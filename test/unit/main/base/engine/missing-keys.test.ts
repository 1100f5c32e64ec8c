import assert from 'node:assert/strict';
import { test } from 'node:test';
import { toHistoryResult } from '../../../../../main/base/engine/outcomes.ts';
import type { HistoryResult, ReadResult } from '../../../../../main/contract/index.ts';
import type { Dispatch } from '../../../../../main/server/api/dispatch.ts';
import type { Exchange } from '../../../../../main/server/api/http/exchange.ts';
import { keyRoutes } from '../../../../../main/server/api/http/routes/keys.ts';
import { EMPTY_CONTEXT } from '../../../../../p2p/causality/causal-context.ts';

const NAME = { bucket: 'b', key: 'k' };
const KEY = '/v1/buckets/:bucket/keys/:key';

/** Returns the headers of the error response. */
async function refusedBy(
  path: string,
  dispatch: Partial<Dispatch>,
  facts: object,
): Promise<ReadonlyMap<string, unknown>> {
  const headers = new Map<string, unknown>();
  const exchange = {
    method: 'GET',
    query: new URLSearchParams(),
    request: { headers: {} },
    response: { setHeader: (name: string, value: unknown) => headers.set(name, value) },
  };
  const route = keyRoutes(dispatch as Dispatch).find((one) => one.method === 'GET' && one.path === path);
  await assert.rejects(async () => route?.handle(exchange as unknown as Exchange, NAME), { code: 'NOT_FOUND', facts });
  return headers;
}

test('QP-105 a 404 names the devices that may have the key', async () => {
  const stale = { maybeStale: true, away: ['m2', 'm3'] } as const;
  const marks = [
    ['X-Maybe-Stale', 'true'],
    ['X-Away', 'm2, m3'],
  ];
  const history: HistoryResult = { context: '', versions: [], replies: [], ...stale };
  assert.deepEqual(
    [...(await refusedBy(`${KEY}/history`, { call: () => Promise.resolve(history) as never }, stale))],
    marks,
  );

  const deleted = {
    value: null,
    encoding: 'utf8',
    contentType: '',
    deleted: true,
    dot: 'a:1',
    writtenBy: 'm1',
    writtenByName: '',
    writtenByPerson: null,
    writtenAt: '',
  } as const;
  const read: ReadResult = { context: 'c', siblings: [deleted], replies: [], needed: 2, acks: 2, ...stale };
  const answer = { outcome: { siblings: [] }, result: () => read } as never;
  assert.deepEqual(
    [...(await refusedBy(KEY, { read: () => Promise.resolve(answer) }, { context: 'c', ...stale }))],
    [['X-Causal-Context', 'c'], ...marks],
  );
});

test('a history reports a gap that an offline member may fill', () => {
  const version = { value: Buffer.from('old'), contentType: 't/x', dot: 'a:1', writtenBy: 'm1', writtenAt: 0 };
  const isGap = (unbroken: number, silent: readonly string[]): boolean => {
    const outcome = {
      kind: 'history',
      context: 'c',
      siblings: [],
      versions: [{ ...version, writeId: '', past: EMPTY_CONTEXT }],
      unbroken,
      replies: [],
      silent,
      isWhole: true,
    } as const;
    return toHistoryResult(outcome, () => ({ name: 'Desk', person: null })).gap === true;
  };
  assert.deepEqual([isGap(0, ['m2']), isGap(1, ['m2']), isGap(0, [])], [true, false, false]);
});
