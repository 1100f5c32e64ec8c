/** QP-40, QP-41: the writes listed in a token. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { test } from 'node:test';
import { sha256 } from '@noble/hashes/sha2.js';
import { PARTS_BUCKET } from '../../../../p2p/buckets.ts';
import { fromBase64url, toBase64url } from '../../../../p2p/bytes/base64url.ts';
import type { CausalContext } from '../../../../p2p/causality/causal-context.ts';
import { contextToken, readToken, sealOf } from '../../../../p2p/causality/context-token.ts';
import type { ReplacedWrite } from '../../../../p2p/causality/sibling.ts';
import { REPLACED_MAX } from '../../../../p2p/causality/replaced-writes.ts';
import { keyRef } from '../../../../p2p/ring/position.ts';
import { dotInToken } from '../../../../p2p/writes/client-context.ts';
import { Lab } from '../../../sim/world/lab.ts';

const REF = keyRef('b', 'k', 8);
const SEAL = sealOf({ nonce: new Uint8Array(16) });
const ACTOR = randomBytes(8).toString('base64url');
const CONTEXT: CausalContext = {
  upper: new Map([
    ['a', 3],
    [ACTOR, 900],
  ]),
  except: [{ actor: ACTOR, from: 5, to: 5 }],
};
const write = (actor: string, counter: number): ReplacedWrite => ({
  tag: randomBytes(8).subarray(),
  dot: { actor, counter },
});

const checkOf = (body: Uint8Array): Uint8Array => sha256(body).subarray(0, 4);

function written(writes: readonly ReplacedWrite[], context = CONTEXT): string {
  return contextToken(REF, context, SEAL, { stamp: 7, writes });
}

test('QP-40 a token names the covered writes that it was given', () => {
  const [one, two] = [write(ACTOR, 900), write('a', 1)];
  const reading = readToken(REF, written([one, write(ACTOR, 5), write(ACTOR, 901), write('b', 1), two]), SEAL);
  assert.ok(reading.kind === 'context');
  assert.deepEqual(
    reading.writes.map(({ tag, dot }) => [[...tag], dot]),
    [one, two].map(({ tag, dot }) => [[...tag], dot]),
  );
  assert.deepEqual([reading.stamp, reading.isSealed, reading.context.upper.get('a')], [7, true, 3]);
});

test('QP-41 each write costs 11 bytes; tokens without any stay readable', () => {
  const none = written([]);
  const all = written(Array.from({ length: REPLACED_MAX }, (_, index) => write(ACTOR, 100 + index)));
  const bytes = (token: string): number => fromBase64url(token)?.length ?? 0;
  assert.ok(bytes(all) - bytes(none) <= 1 + 11 * REPLACED_MAX, `the writes added ${bytes(all) - bytes(none)} bytes`);
  assert.equal(fromBase64url(none)?.[0], 2);
  const reading = readToken(REF, none, SEAL);
  assert.ok(reading.kind === 'context' && reading.writes.length === 0);
});

test('QP-41 a token of an aged key lists its writes', () => {
  const upper = new Map(Array.from({ length: 5_000 }, () => [randomBytes(8).toString('base64url'), 1_000]));
  const [actor = ''] = upper.keys();
  const token = written(
    Array.from({ length: REPLACED_MAX }, () => write(actor, 1)),
    { upper, except: [] },
  );
  const reading = readToken(REF, token, SEAL);
  assert.ok(reading.kind === 'context' && reading.writes.length === REPLACED_MAX);
});

test('QP-41 invented writes, too many and empty lists are malformed', () => {
  const token = fromBase64url(written([write('a', 1)])) ?? assert.fail();
  // Fields from the end: seal, check, counter, actor index, tag, count.
  const at = { counter: token.length - 13, actor: token.length - 14, count: token.length - 23 };
  const body = (index: number, value: number): string => {
    const changed = token.with(index, value).subarray(0, token.length - 12);
    return toBase64url(Uint8Array.from([...changed, ...checkOf(changed), ...SEAL(changed)]));
  };
  assert.equal(readToken(REF, body(at.counter, 1), SEAL).kind, 'context');
  for (const [index, value] of [
    [at.counter, 4],
    [at.counter, 0],
    [at.actor, 2],
    [at.count, 0],
    [at.count, 2],
    [at.count, REPLACED_MAX + 1],
  ] as const) {
    assert.deepEqual(
      readToken(REF, body(index, value), SEAL),
      { kind: 'malformed' },
      `${index - token.length} ${value}`,
    );
  }
});

test('QP-40 a file part’s tokens list no writes, and its late retry is still recognized', () => {
  const lab = new Lab({ up: ['ada', 'ben'], buckets: { notes: 2, [PARTS_BUCKET]: 2 } });
  lab.run(5_000);
  for (const bucket of ['notes', PARTS_BUCKET]) {
    const put = (text: string, context = '') => lab.put(bucket, 'k', text, 'ada', { writeId: text, context });
    const get = () => lab.ask('ben', { kind: 'get', bucket, key: 'k' });
    const [first, read] = [put('first'), get()];
    assert.ok(first?.kind === 'written' && read?.kind === 'read');
    for (const { context } of [first, read])
      assert.equal(dotInToken(bucket, 'k', context, 'first') === undefined, bucket === PARTS_BUCKET);
    assert.deepEqual([put('second', read.context)?.kind, put('first')?.kind], ['written', 'written']);
    const last = get();
    assert.deepEqual(last?.kind === 'read' && last.siblings.map(({ writeId }) => writeId), ['second']);
  }
});
