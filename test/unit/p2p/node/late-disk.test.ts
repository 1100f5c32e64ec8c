/** A disk that responds after the request has timed out causes no further requests or notices. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { dotName } from '../../../../p2p/causality/dot.ts';
import { decodeObject } from '../../../../p2p/causality/object-codec.ts';
import type { Command } from '../../../../p2p/kernel/commands.ts';
import type { Effect } from '../../../../p2p/kernel/events.ts';
import { testNode } from './test-node.ts';
import { outcomes, sent, START, TIMEOUT_MS, tokenOf, trio } from './trio.ts';

const PUT: Command = {
  kind: 'put',
  bucket: 'b',
  key: 'k',
  value: new Uint8Array(1),
  contentType: 't',
  w: 1,
  timeoutMs: TIMEOUT_MS,
};
const GET: Command = { kind: 'get', bucket: 'b', key: 'k', timeoutMs: TIMEOUT_MS };

function told(effects: readonly Effect[]): readonly (readonly string[])[] {
  return effects.flatMap((effect) =>
    effect.kind === 'notify' && effect.notice.kind === 'copies'
      ? [effect.notice.copies.map(({ member }) => member)]
      : [],
  );
}

test('QP-13 a write that a failing disk commits late is not replicated', () => {
  const { node, step, ask, expire } = trio();
  node.core.kernel.readOnly = 'the disk was full';
  const committing = step({ kind: 'read', token: tokenOf(ask(PUT), 'read'), object: undefined });
  assert.deepEqual(
    sent(committing, 'replicate'),
    [],
    'after a disk failure, the local commit must precede replication',
  );
  assert.deepEqual(outcomes(expire()), ['unreachable']);
  const late = step({ kind: 'committed', token: tokenOf(committing, 'commit') });
  assert.deepEqual(sent(late, 'replicate'), []);
  assert.equal(node.handoff.confirmations.snapshot().underWay, 0);
});

test('QP-13 copies are reported while the request runs, not after', () => {
  const { step, ask, answer, expire } = trio();
  const writing = step({ kind: 'read', token: tokenOf(ask(PUT), 'read'), object: undefined });
  const [ben, cleo] = sent(writing, 'replicate');
  assert.ok(ben !== undefined && cleo !== undefined);
  const reply = { kind: 'replicate-reply', durable: true, notOwner: false } as const;
  assert.deepEqual(outcomes(answer(ben.to, { ...reply, id: ben.id })), ['written']);
  assert.deepEqual(told(answer(cleo.to, { ...reply, id: cleo.id })), [['ben', 'cleo']]);
  expire();
  assert.deepEqual(told(step({ kind: 'committed', token: tokenOf(writing, 'commit') })), []);
});

test('QP-13 late copies name the write, also one replaced since', () => {
  const { step, ask, answer } = trio();
  const reply = { kind: 'replicate-reply', durable: true, notOwner: false } as const;
  /** @returns The notice for the copy acknowledged after the reply. */
  const write = (put: Partial<Extract<Command, { kind: 'put' }>>, before: Uint8Array | undefined) => {
    const writing = step({ kind: 'read', token: tokenOf(ask({ ...PUT, ...put, w: 2 }), 'read'), object: before });
    const [ben, cleo] = writing.flatMap((effect) =>
      effect.kind === 'send' && effect.message.kind === 'replicate' ? [{ to: effect.to, message: effect.message }] : [],
    );
    assert.ok(ben !== undefined && cleo !== undefined);
    // An unchanged object is not committed again.
    const committed = writing.some(({ kind }) => kind === 'commit')
      ? step({ kind: 'committed', token: tokenOf(writing, 'commit') })
      : [];
    const answered = [...committed, ...answer(ben.to, { ...reply, id: ben.message.id })];
    const outcome = answered.find((effect) => effect.kind === 'reply')?.outcome;
    const late = answer(cleo.to, { ...reply, id: cleo.message.id }).find((effect) => effect.kind === 'notify');
    assert.ok(outcome?.kind === 'written' && late?.notice.kind === 'copies');
    return { context: outcome.context, object: ben.message.object, dot: late.notice.dot };
  };
  const first = write({ writeId: 'first' }, undefined);
  const second = write({ writeId: 'second', context: first.context }, first.object);
  assert.deepEqual(
    decodeObject(second.object).siblings.map(({ dot }) => dotName(dot)),
    [second.dot],
  );
  assert.notEqual(second.dot, first.dot);
  assert.equal(write({ writeId: 'first' }, second.object).dot, first.dot, 'a retry must report the original dot');
});

test('QP-13 copies are reported only while fallbacks must keep them', () => {
  const { step, ask, answer, wait } = trio();
  const writing = step({
    kind: 'read',
    token: tokenOf(ask({ ...PUT, timeoutMs: 600_000 }), 'read'),
    object: undefined,
  });
  const [ben, cleo] = sent(writing, 'replicate');
  assert.ok(ben !== undefined && cleo !== undefined);
  const reply = { kind: 'replicate-reply', durable: true, notOwner: false } as const;
  assert.deepEqual(outcomes(answer(ben.to, { ...reply, id: ben.id })), ['written']);
  wait(59_000);
  assert.deepEqual(told(answer(cleo.to, { ...reply, id: cleo.id })), [['ben', 'cleo']]);
  wait(2_000);
  assert.deepEqual(
    told(step({ kind: 'committed', token: tokenOf(writing, 'commit') })),
    [],
    'the deadline must apply even before its timer fires',
  );
});

test('QP-13 a local read failure after the timeout triggers no requests', () => {
  const { step, ask, answer, expire } = trio();
  const reading = ask(GET);
  for (const { to, id } of sent(reading, 'read')) {
    const hash = new Uint8Array(16).fill(to.length);
    answer(to, { kind: 'read-reply', id, refused: false, hash, object: undefined, readEpoch: 0 });
  }
  assert.deepEqual(outcomes(expire()), ['unreachable']);
  const late = step({ kind: 'store-failed', token: tokenOf(reading, 'read'), failure: 'damaged', message: 'damaged' });
  assert.deepEqual(
    sent(late, 'read').map(({ to }) => to),
    ['ben', 'cleo'],
    'expected only one repair read per peer',
  );
});

test('QP-9 a write that the local disk refused survives on peers', () => {
  const { step, ask, answer } = trio();
  const writing = step({ kind: 'read', token: tokenOf(ask({ ...PUT, w: 2 }), 'read'), object: undefined });
  const [ben, cleo] = sent(writing, 'replicate');
  assert.ok(ben !== undefined && cleo !== undefined);
  const refused = step({
    kind: 'store-failed',
    token: tokenOf(writing, 'commit'),
    failure: 'read-only',
    message: 'full',
  });
  assert.deepEqual(outcomes(refused), [], "the reply must wait for the peers' acknowledgements");
  const reply = { kind: 'replicate-reply', durable: true, notOwner: false } as const;
  assert.deepEqual(outcomes(answer(ben.to, { ...reply, id: ben.id })), []);
  const done = answer(cleo.to, { ...reply, id: cleo.id }).find((effect) => effect.kind === 'reply');
  assert.ok(done?.kind === 'reply' && done.outcome.kind === 'written');
  assert.deepEqual(
    done.outcome.copies.map(({ member }) => member),
    ['ben', 'cleo'],
  );
});

test('QP-9 a failed write says how many copies it left', () => {
  const { step, ask, answer } = trio();
  const writing = step({ kind: 'read', token: tokenOf(ask({ ...PUT, w: 2 }), 'read'), object: undefined });
  const [ben, cleo] = sent(writing, 'replicate');
  assert.ok(ben !== undefined && cleo !== undefined);
  step({ kind: 'store-failed', token: tokenOf(writing, 'commit'), failure: 'read-only', message: 'full' });
  answer(ben.to, { kind: 'replicate-reply', durable: true, notOwner: false, id: ben.id });
  const failed = answer(cleo.to, { kind: 'replicate-reply', durable: false, notOwner: false, id: cleo.id }).find(
    (effect) => effect.kind === 'reply',
  );
  assert.deepEqual(failed?.kind === 'reply' && failed.outcome, { kind: 'unreachable', needed: 2, acks: 1, durable: 1 });
});

test('QP-9 a refused write that reached no peer leaves no copy', () => {
  const node = testNode();
  node.start(START);
  node.step({ kind: 'leased', through: 100 }, START);
  const writing = node.step(
    {
      kind: 'read',
      token: tokenOf(node.step({ kind: 'client', token: 7, command: PUT }, START), 'read'),
      object: undefined,
    },
    START,
  );
  const refused = node.step(
    { kind: 'store-failed', token: tokenOf(writing, 'commit'), failure: 'read-only', message: 'full' },
    START,
  );
  assert.deepEqual(outcomes(refused), ['read-only']);
});
