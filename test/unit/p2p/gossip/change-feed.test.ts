/** Following buckets, as the follower and as an owner. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ChangeFeed } from '../../../../p2p/gossip/change-feed.ts';
import type { Effect } from '../../../../p2p/kernel/events.ts';
import type { Message } from '../../../../p2p/wire/message.ts';
import { testNode } from '../node/test-node.ts';

const NOW = { nowMs: 0, wallMs: 0 };
const OTHERS = ['ben', 'cleo', 'dan', 'eve'];

function team() {
  const node = testNode({ others: OTHERS });
  node.start(NOW);
  const connect = (member: string) =>
    node.step({ kind: 'peer', event: { kind: 'connected', member, address: '' } }, NOW);
  connect('ben');
  return { node, connect };
}

function feedIn(effects: readonly Effect[]): readonly unknown[] {
  return effects.flatMap((effect): readonly unknown[] => {
    if (effect.kind === 'notify' && effect.notice.kind === 'elsewhere') return [effect.notice.name ?? 'gap'];
    if (effect.kind !== 'send') return [];
    const messages: readonly Message[] = effect.message.kind === 'batch' ? effect.message.messages : [effect.message];
    return messages
      .filter(({ kind }) => ['follow', 'changed'].includes(kind))
      .map((one) => ({ to: effect.to, ...one }));
  });
}

test('a follower subscribes at each peer, and reports changes and gaps', () => {
  const { node, connect } = team();
  const follow = { kind: 'follow', buckets: ['b'] } as const;
  const changed = (bucket: string) =>
    node.step({ kind: 'message', from: 'ben', message: { kind: 'changed', bucket, key: 'k' } }, NOW);
  assert.deepEqual(feedIn(connect('dan')), []);
  assert.equal(feedIn(node.step(follow, NOW)).length, 2);
  assert.deepEqual(feedIn(connect('cleo')), [{ to: 'cleo', ...follow }, 'gap']);
  assert.deepEqual(feedIn(changed('b')), [{ bucket: 'b', key: 'k' }]);
  assert.deepEqual(feedIn(changed('other')), [{ to: 'ben', ...follow }]);
});

test('an owner reports only followed keys that the follower does not own', () => {
  const { kernel, team: state } = team().node.core;
  const feed = new ChangeFeed(kernel, state);
  feed.receiveFollow('ben', { kind: 'follow', buckets: ['b'] });
  const refs = Array.from({ length: 40 }, (_, number) => state.keyRef(number % 2 === 0 ? 'b' : 'c', String(number)));
  for (const ref of refs) feed.committed(ref);
  const foreign = refs.filter(({ bucket, partition }) => bucket === 'b' && !state.isOwner('ben', partition, 3));
  assert.ok(foreign.length > 0 && foreign.length < 20);
  assert.deepEqual(
    feedIn(kernel.takeEffects()),
    foreign.map(({ bucket, key }) => ({ to: 'ben', kind: 'changed', bucket, key })),
  );
});
