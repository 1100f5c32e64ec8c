/** A malformed reply fails its peer immediately, without waiting for the timeout. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Command } from '../../../../p2p/kernel/commands.ts';
import type { Effect, Now } from '../../../../p2p/kernel/events.ts';
import type { Message } from '../../../../p2p/wire/message.ts';
import { testNode } from './test-node.ts';

const NOW: Now = { nowMs: 1_000, wallMs: 1_000 };
const GARBAGE = new Uint8Array([9, 9]);

function asked(command: Command) {
  const node = testNode({ others: ['ben', 'cleo'] });
  node.start(NOW);
  for (const member of ['ben', 'cleo']) node.core.team.detector.connected(member, NOW.nowMs);
  const begun = node.step({ kind: 'client', token: 7, command }, NOW);
  const reads = begun.flatMap((effect) => (effect.kind === 'read' ? [effect.token] : []));
  const effects = [...begun, ...reads.flatMap((token) => node.step({ kind: 'read', token, object: undefined }, NOW))];
  const answer = (from: string): readonly Effect[] => {
    const [read] = effects.flatMap((effect) =>
      effect.kind === 'send' && effect.to === from && effect.message.kind.startsWith('read') ? [effect.message] : [],
    );
    assert.ok(read?.kind === 'read' || read?.kind === 'read-group');
    const [about, copy] = [
      { id: read.id, readEpoch: 0 },
      { hash: undefined, object: GARBAGE },
    ];
    const message: Message =
      read.kind === 'read'
        ? { kind: 'read-reply', ...about, refused: false, ...copy }
        : { kind: 'read-group-reply', ...about, copies: [{ state: 'read', ...copy }] };
    const replied = node.step({ kind: 'message', from, message }, NOW);
    effects.unshift(...replied);
    return replied;
  };
  return { node, answer };
}

const repliesOf = (effects: readonly Effect[]) =>
  effects.flatMap((effect) => (effect.kind === 'reply' ? [effect.outcome] : []));

test('QP-12 a read does not wait after an invalid answer', () => {
  const { node, answer } = asked({ kind: 'get', bucket: 'b', key: 'k', r: 2, timeoutMs: 200 });
  const effects = answer('ben');
  assert.ok(
    effects.some(
      (effect) => effect.kind === 'trace' && effect.event.kind === 'rejected' && effect.event.from === 'ben',
    ),
  );
  assert.deepEqual(repliesOf(effects), [], 'the read must still wait for cleo');
  assert.deepEqual(
    repliesOf(answer('cleo')).map(({ kind }) => kind),
    ['unreachable'],
  );
  assert.equal(node.core.team.liveness('ben'), 'alive', 'a peer that replies must stay alive');
});
