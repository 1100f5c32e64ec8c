import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Command } from '../../../../p2p/kernel/commands.ts';
import type { Effect } from '../../../../p2p/kernel/events.ts';
import type { TraceEvent } from '../../../../p2p/kernel/trace.ts';
import { sent, TIMEOUT_MS, tokenOf, trio } from '../node/trio.ts';

const PUT: Command = {
  kind: 'put',
  bucket: 'b',
  key: 'k',
  value: new Uint8Array(1),
  contentType: 't',
  w: 'quorum',
  timeoutMs: TIMEOUT_MS,
};

const traced = (effects: readonly Effect[]): readonly TraceEvent[] =>
  effects.flatMap((effect) =>
    effect.kind === 'trace' && effect.event.kind.startsWith('write-') ? [effect.event] : [],
  );

/** Ada, who keeps the key with Ben and Cleo, has sent a write to both. */
function writing() {
  const member = trio();
  const effects = member.step({ kind: 'read', token: tokenOf(member.ask(PUT), 'read'), object: undefined });
  const idAt = new Map(sent(effects, 'replicate').map(({ to, id }) => [to, id]));
  const reply = (from: string, durable: boolean): readonly TraceEvent[] =>
    traced(member.answer(from, { kind: 'replicate-reply', id: idAt.get(from) ?? 0, durable, notOwner: false }));
  return {
    ...member,
    reply,
    commit: () => traced(member.step({ kind: 'committed', token: tokenOf(effects, 'commit') })),
  };
}

test('QP-23 an acknowledged write lists its copies and the owners without one', () => {
  const { reply, commit } = writing();
  assert.deepEqual(reply('ben', false), []);
  assert.deepEqual(commit(), []);
  const counted = [
    { member: 'ada', machine: 'm', role: 'primary' },
    { member: 'cleo', machine: 'cleo', role: 'primary' },
  ];
  const evidence = {
    bucket: 'b',
    key: 'k',
    w: 'quorum',
    needed: 2,
    acks: 2,
    counted,
    missing: [{ member: 'ben', reason: 'failed' }],
  };
  assert.deepEqual(reply('cleo', true), [{ kind: 'write-acknowledged', evidence }]);
});

test('QP-23 a refused write names the owners that did not answer', () => {
  const { commit, expire } = writing();
  commit();
  const missing = ['ben', 'cleo'].map((member) => ({ member, reason: 'no answer yet' }));
  const [event, ...more] = traced(expire());
  assert.ok(event?.kind === 'write-refused' && more.length === 0);
  assert.equal(event.refusal, 'unreachable');
  assert.deepEqual(
    [event.evidence.acks, event.evidence.missing.toSorted((a, b) => a.member.localeCompare(b.member))],
    [1, missing],
  );
});

test('QP-23 the trace of a forwarded write names the member that coordinated it', () => {
  const member = trio();
  const { buckets } = member.node.core.team;
  buckets.merge(buckets.next('b', { n: 1 }, 'ada') ?? assert.fail());
  const all = Array.from({ length: 40 }, (_, index) => member.ask({ ...PUT, key: `k${index}`, w: 1 }));
  const forwarded = all.flat().find((effect) => effect.kind === 'send' && effect.message.kind === 'forward-put');
  assert.ok(forwarded?.kind === 'send' && forwarded.message.kind === 'forward-put');
  const {
    to,
    message: { id, key },
  } = forwarded;
  const reply = {
    kind: 'forward-put-reply',
    id,
    outcome: 'written',
    context: '',
    copies: [],
    needed: 1,
    acks: 1,
    siblings: 1,
    message: '',
  } as const;
  assert.deepEqual(traced(member.answer(to, reply)), [{ kind: 'write-forwarded', to, bucket: 'b', key }]);
});
