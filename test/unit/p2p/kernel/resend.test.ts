/** Requests whose connection closes while the peer has another one. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { outcomes, sent, tokenOf, trio } from '../node/trio.ts';

test('WR-14 requests on a closed connection are resent on the other', () => {
  const { ask, step, answer } = trio();
  const reading = ask({ kind: 'put', bucket: 'b', key: 'k', value: new Uint8Array(1), contentType: 't', w: 'all' });
  const first = step({ kind: 'read', token: tokenOf(reading, 'read'), object: undefined });
  const [toBen, toCleo] = sent(first, 'replicate');
  assert.ok(toBen !== undefined && toCleo !== undefined);
  answer(toCleo.to, { kind: 'replicate-reply', id: toCleo.id, durable: true, notOwner: false });
  step({ kind: 'committed', token: tokenOf(first, 'commit') });

  assert.deepEqual(
    sent(step({ kind: 'peer', event: { kind: 'moved', member: toCleo.to, address: 'x' } }), 'replicate'),
    [],
    'an answered request must not be resent',
  );
  assert.deepEqual(
    sent(step({ kind: 'peer', event: { kind: 'moved', member: toBen.to, address: 'x' } }), 'replicate'),
    [toBen],
  );
  const reply = { kind: 'replicate-reply', id: toBen.id, durable: true, notOwner: false } as const;
  assert.deepEqual(outcomes(answer(toBen.to, reply)), ['written']);
  assert.deepEqual(outcomes(answer(toBen.to, reply)), [], 'a duplicate reply must be ignored');
});
