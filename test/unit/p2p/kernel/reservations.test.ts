/** A request holds its reservation until it is answered and its disk work is done. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { DEFAULT_CONFIG } from '../../../../p2p/config.ts';
import { EMPTY_CONTEXT } from '../../../../p2p/causality/causal-context.ts';
import { EMPTY_OBJECT, applyWrite } from '../../../../p2p/causality/key-object.ts';
import { clockHash, encodeObject } from '../../../../p2p/causality/object-codec.ts';
import type { Command } from '../../../../p2p/kernel/commands.ts';
import type { Effect } from '../../../../p2p/kernel/events.ts';
import type { Message } from '../../../../p2p/wire/message.ts';
import { outcomes, sent, tokenOf, trio } from '../node/trio.ts';

type Trio = ReturnType<typeof trio>;

const ACKED = { kind: 'replicate-reply', durable: true, notOwner: false } as const;

function put(key: string, bytes = 1): Command {
  return { kind: 'put', bucket: 'b', key, value: new Uint8Array(bytes), contentType: 't' };
}

function acks({ answer }: Trio, effects: readonly Effect[]): readonly string[] {
  return sent(effects, 'replicate').flatMap(({ to, id }) => outcomes(answer(to, { ...ACKED, id })));
}

/**
 * Makes a write that the peers acknowledge while the local disk is stalled.
 * @returns The commit's token.
 */
function answered(team: Trio, command: Command): number {
  const committing = team.step({ kind: 'read', token: tokenOf(team.ask(command), 'read'), object: undefined });
  assert.deepEqual(acks(team, committing), ['written']);
  return tokenOf(committing, 'commit');
}

test('AC-20 an acknowledged write holds its reservation until the disk responds', () => {
  const team = trio({ requestsMax: 2 });
  const first = answered(team, put('k1'));
  const second = answered(team, put('k2'));
  assert.equal(team.node.load().clientRequests, 2);
  assert.deepEqual(outcomes(team.ask(put('k3'))), ['overloaded']);
  team.step({ kind: 'committed', token: first });
  assert.deepEqual(outcomes(team.ask(put('k4'))), []);
  assert.deepEqual(outcomes(team.ask(put('k5'))), ['overloaded']);
  team.step({ kind: 'store-failed', token: second, failure: 'read-only', message: 'full' });
  assert.deepEqual(outcomes(team.ask(put('k6'))), []);
});

test('AC-20 writes queued behind their key hold their reservation after a timeout', () => {
  const team = trio({ requestsMax: 2 });
  const commit = answered(team, put('k'));
  assert.deepEqual(outcomes(team.ask({ ...put('k'), timeoutMs: 200 } as Command)), []);
  assert.deepEqual(outcomes(team.expire()), ['unreachable']);
  assert.deepEqual(outcomes(team.ask(put('other'))), ['overloaded']);
  const next = team.step({ kind: 'committed', token: commit });
  assert.equal(team.node.load().clientRequests, 1, 'the reservation must be held during the disk read');
  team.step({ kind: 'read', token: tokenOf(next, 'read'), object: undefined });
  assert.equal(team.node.load().clientRequests, 0, 'the timed-out write must release its reservation');
});

test('AC-20 an answered read holds its reservation until the disk responds', () => {
  const team = trio({ requestsMax: 1 });
  const asking = team.ask({ kind: 'get', bucket: 'b', key: 'k' });
  const sibling = {
    dot: { actor: 'x', counter: 1 },
    value: new Uint8Array(1),
    contentType: 't',
    writtenBy: 'ben',
    writtenAt: 1,
    writeId: '',
  };
  const { object } = applyWrite(EMPTY_OBJECT, EMPTY_CONTEXT, sibling);
  const copy = { hash: clockHash(team.node.core.team.keyRef('b', 'k'), object), object: encodeObject(object) };
  // One peer is queried at first, and the second when the local disk is slow.
  const replyTo = (effects: readonly Effect[]): readonly string[] =>
    effects.flatMap((effect) => {
      if (effect.kind !== 'send') return outcomes([effect]);
      const { to, message } = effect;
      if (message.kind !== 'read' && message.kind !== 'read-group') return [];
      const about = { id: message.id, readEpoch: 0 };
      return replyTo(
        team.answer(
          to,
          message.kind === 'read'
            ? { kind: 'read-reply', ...about, refused: false, ...copy }
            : { kind: 'read-group-reply', ...about, copies: [{ state: 'read', ...copy }] },
        ),
      );
    });
  assert.deepEqual(replyTo(asking), []);
  const replies = [1, 2].flatMap(() => {
    team.wait(DEFAULT_CONFIG.hedgeAfterMs);
    return replyTo(team.step({ kind: 'wake' }));
  });
  assert.deepEqual([...replies, ...replyTo(asking)], ['read']);
  assert.deepEqual(outcomes(team.ask({ kind: 'get', bucket: 'b', key: 'k' })), ['overloaded']);
  team.step({ kind: 'read', token: tokenOf(asking, 'read'), object: undefined });
  assert.equal(team.node.load().clientRequests, 0);
});

test('AC-20 a write waiting for a dot holds its reservation until it times out', () => {
  const team = trio({ requestsMax: 1, dotLease: 2 });
  for (let index = 0; index < 100; index += 1)
    team.step({ kind: 'committed', token: answered(team, put(`k${index}`)) });
  assert.deepEqual(outcomes(team.ask({ ...put('late'), timeoutMs: 200 } as Command)), []);
  assert.deepEqual(outcomes(team.ask(put('k'))), ['overloaded']);
  assert.deepEqual(outcomes(team.expire()), ['unreachable']);
  assert.equal(team.node.load().clientRequests, 0, 'the timed-out write must release its reservation');
});

test('AC-21 bytes of unfinished requests are bounded, but one always fits', () => {
  const team = trio({ requestsBytesMax: 10_000 });
  const large = answered(team, put('large', 20_000));
  assert.deepEqual(outcomes(team.ask(put('small'))), ['overloaded']);
  team.step({ kind: 'committed', token: large });
  const small = answered(team, put('small', 4_000));
  assert.deepEqual(
    outcomes(team.ask(put('another', 4_000))),
    ['overloaded'],
    'queued writes must count against the limit',
  );
  assert.deepEqual(outcomes(team.ask({ kind: 'get', bucket: 'b', key: 'k' })), [], 'a read must still be admitted');
  team.step({ kind: 'committed', token: small });
  assert.deepEqual(outcomes(team.ask(put('another', 4_000))), []);
});

test('AC-22 a forwarded write holds its reservation until it is stored', () => {
  const team = trio({ peerRequestsMax: 1 });
  const forward = (id: number): Message => ({
    kind: 'forward-put',
    id,
    bucket: 'b',
    key: `k${id}`,
    value: new Uint8Array(1),
    contentType: 't',
    context: undefined,
    w: 'quorum',
    sloppy: true,
    timeoutMs: 200,
    writeId: `w${id}`,
    writtenBy: 'ben',
    imported: undefined,
  });
  const toBen = (effects: readonly Effect[]): readonly string[] =>
    effects.flatMap((effect) =>
      effect.kind === 'send' && effect.to === 'ben' && effect.message.kind.endsWith('-reply')
        ? [effect.message.kind]
        : [],
    );
  const committing = team.step({
    kind: 'read',
    token: tokenOf(team.answer('ben', forward(1)), 'read'),
    object: undefined,
  });
  const told = sent(committing, 'replicate').flatMap(({ to, id }) => toBen(team.answer(to, { ...ACKED, id })));
  assert.deepEqual(told, ['forward-put-reply']);
  assert.deepEqual(toBen(team.answer('ben', forward(2))), ['overloaded-reply']);
  team.step({ kind: 'committed', token: tokenOf(committing, 'commit') });
  assert.equal(team.node.load().peerRequests, 0);
  assert.deepEqual(toBen(team.answer('ben', forward(3))), []);
});
