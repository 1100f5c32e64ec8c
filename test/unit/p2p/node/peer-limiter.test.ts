/** QP-14: per-peer resource limits. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { EMPTY_OBJECT } from '../../../../p2p/causality/key-object.ts';
import { encodeObject } from '../../../../p2p/causality/object-codec.ts';
import type { Effect, Event } from '../../../../p2p/kernel/events.ts';
import type { Node } from '../../../../p2p/node/node.ts';
import type { KeyMessage, Message } from '../../../../p2p/wire/message.ts';
import { testNode } from './test-node.ts';

const NOW = { nowMs: 1_000, wallMs: 1_000 };
const MAX = 4;
const TOP = {
  kind: 'tree-top',
  scope: { n: 3, bucket: undefined },
  view: new Uint8Array(8),
  top: new Uint8Array(8),
} as const;

function started(config: {
  readonly peerRequestsMax?: number;
  readonly peerBytesMax?: number;
  readonly peersBytesMax?: number;
}): Node {
  const node = testNode({ others: ['ben', 'cleo'], config });
  node.start(NOW);
  return node;
}

function ask(node: Node, from: string, message: Message): readonly Effect[] {
  return node.step({ kind: 'message', from, message }, NOW);
}

function read(id: number): KeyMessage {
  return { kind: 'read', id, bucket: 'b', key: `k${id}`, digest: false, asPrimary: false };
}

function list(id: number, limit: number): Message {
  return { kind: 'list', id, bucket: 'b', view: new Uint8Array(8), prefix: '', after: undefined, limit };
}

/** The messages sent among the effects, as recipient and kind. */
function repliesIn(effects: readonly Effect[]): readonly string[] {
  return effects.flatMap((effect) => (effect.kind === 'send' ? [`${effect.to} ${effect.message.kind}`] : []));
}

function isOverloaded(effects: readonly Effect[]): boolean {
  return repliesIn(effects).some((text) => text.endsWith('overloaded-reply'));
}

test('QP-14 only the peer over its limit is refused', () => {
  const node = started({ peerRequestsMax: MAX });
  const tokens: number[] = [];
  for (let id = 1; id <= MAX; id += 1) {
    const effects = ask(node, 'ben', read(id));
    tokens.push(...effects.flatMap((effect) => (effect.kind === 'read' ? [effect.token] : [])));
    assert.equal(isOverloaded(effects), false);
  }
  assert.deepEqual([tokens.length, node.load().peerRequests], [MAX, MAX]);
  const refused = ask(node, 'ben', read(99));
  assert.deepEqual(repliesIn(refused), ['ben overloaded-reply']);
  assert.equal(
    refused.some(({ kind }) => kind === 'read'),
    false,
    'a refused request must not read the disk',
  );
  assert.equal(isOverloaded(ask(node, 'cleo', read(1))), false, 'each peer must have its own budget');
  assert.equal(isOverloaded(ask(node, 'ben', { ...TOP, id: 5 })), false, 'repair must have a separate budget');
  assert.deepEqual(
    repliesIn(ask(node, 'ben', { kind: 'probe', id: 7 })),
    ['ben probe-reply'],
    'probes must still be answered',
  );
  const [token = 0] = tokens;
  assert.deepEqual(repliesIn(node.step({ kind: 'read', token, object: undefined }, NOW)), ['ben read-reply']);
  assert.equal(isOverloaded(ask(node, 'ben', read(100))), false, 'an answered request must release its budget');
  assert.equal(isOverloaded(ask(node, 'ben', read(101))), true);
});

test('QP-14 closing a connection does not release its reservations early', () => {
  const node = started({ peerRequestsMax: MAX });
  for (let id = 1; id <= MAX; id += 1) ask(node, 'ben', read(id));
  for (const kind of ['disconnected', 'connected'] as const)
    node.step({ kind: 'peer', event: { kind, member: 'ben', address: '' } }, NOW);
  assert.equal(isOverloaded(ask(node, 'ben', read(9))), true);
});

test('QP-14 bytes are bounded, but one request always fits', () => {
  const one = started({ peerBytesMax: 10_000 });
  assert.equal(isOverloaded(ask(one, 'ben', list(1, 1_000))), false, 'a single oversized request must be accepted');
  assert.equal(isOverloaded(ask(one, 'ben', list(2, 1))), true);
  assert.equal(isOverloaded(ask(one, 'cleo', list(1, 1))), false);
  const all = started({ peersBytesMax: 10_000 });
  assert.deepEqual(
    ['ben', 'cleo', 'ben', 'cleo'].map((from, id) => isOverloaded(ask(all, from, list(id + 1, 15)))),
    [false, false, true, true],
  );
});

test('QP-14 a malformed or unanswerable request releases its reservation', () => {
  const node = started({ peerRequestsMax: 1 });
  const object = new Uint8Array([255, 255, 255]);
  ask(node, 'ben', {
    kind: 'replicate',
    id: 1,
    bucket: 'b',
    key: 'k',
    object,
    standsFor: undefined,
    asPrimary: true,
    readEpoch: 0,
  });
  const effects = ask(node, 'ben', list(2, 5));
  assert.equal(node.load().peerRequests, 1);
  const query = effects.find((effect) => effect.kind === 'query');
  assert.ok(query?.kind === 'query');
  node.step({ kind: 'store-failed', token: query.token, failure: 'transient', message: 'gone' }, NOW);
  assert.equal(node.load().peerRequests, 0);
});

test('QP-19 a peer that reconnects often triggers only one anti-entropy exchange', () => {
  const node = started({});
  for (let times = 0; times < 100; times += 1)
    node.step({ kind: 'peer', event: { kind: 'connected', member: 'ben', address: '' } }, NOW);
  let rounds = 0;
  const count = (nowMs: number, event: Event): void => {
    const now = { nowMs, wallMs: nowMs };
    for (const effect of node.step(event, now)) {
      if (effect.kind === 'trace' && effect.event.kind === 'exchange') rounds += 1;
      if (effect.kind === 'send' && effect.message.kind === 'tree-top')
        count(nowMs, {
          kind: 'message',
          from: 'ben',
          message: { kind: 'tree-top-reply', id: effect.message.id, verdict: 'same', groups: new Uint8Array() },
        });
      if (effect.kind === 'query' && effect.query.kind === 'leaves')
        count(nowMs, { kind: 'answered', token: effect.token, answer: { kind: 'leaves', leaves: [] } });
    }
  };
  for (let nowMs = 2_000; nowMs < 5_000; nowMs += 500) count(nowMs, { kind: 'wake' });
  assert.equal(rounds, 1);
});

test('QP-20 only scans are delayed during foreground activity', () => {
  const node = started({});
  /** Sends a peer's tree request, and answers all store queries immediately. */
  const look = (id: number, nowMs: number): readonly string[] => {
    const now = { nowMs, wallMs: nowMs };
    const told: string[] = [];
    const answerAll = (effects: readonly Effect[]): void => {
      told.push(...repliesIn(effects).filter((text) => text.endsWith('tree-leaves-reply')));
      for (const effect of effects) {
        if (effect.kind === 'query')
          answerAll(node.step({ kind: 'answered', token: effect.token, answer: { kind: 'leaves', leaves: [] } }, now));
      }
    };
    answerAll(
      node.step(
        {
          kind: 'message',
          from: 'ben',
          message: { kind: 'tree-leaves', id, scope: { n: 3, bucket: undefined }, partitions: [0, 1] },
        },
        now,
      ),
    );
    return told;
  };
  const wake = (nowMs: number): readonly string[] =>
    repliesIn(node.step({ kind: 'wake' }, { nowMs, wallMs: nowMs })).filter((text) =>
      text.endsWith('tree-leaves-reply'),
    );
  assert.equal(look(1, 1_010).length, 1, 'a scan must not be delayed before any client request');
  node.step(
    { kind: 'client', token: 1, command: { kind: 'get', bucket: 'b', key: 'k' } },
    { nowMs: 1_020, wallMs: 1_020 },
  );
  assert.deepEqual([look(2, 1_030).length, wake(1_040).length, wake(1_056).length], [0, 0, 1]);
  const [read] = ask(node, 'cleo', {
    kind: 'read',
    id: 9,
    bucket: 'b',
    key: 'k9',
    digest: true,
    asPrimary: false,
  }).filter((effect) => effect.kind === 'read');
  assert.ok(read?.kind === 'read');
  assert.deepEqual(
    repliesIn(node.step({ kind: 'read', token: read.token, object: undefined }, { nowMs: 1_060, wallMs: 1_060 })),
    ['cleo read-reply'],
  );
  assert.equal(look(3, 1_300).length, 1, 'a scan must not be delayed after client requests end');
});

test('AC-25 the writes in a batch message do not wait with its reads for the response budget', () => {
  const node = started({ peerBytesMax: 1024 * 1024 });
  const keysRead = (effects: readonly Effect[]): readonly string[] =>
    effects.flatMap((effect) => (effect.kind === 'read' ? effect.ref.key : []));
  assert.deepEqual(keysRead(ask(node, 'ben', { kind: 'batch', messages: [read(1), read(2)] })), ['k1', 'k2']);
  const write = { id: 4, bucket: 'b', key: 'written', standsFor: undefined, asPrimary: true, readEpoch: 0 };
  const messages: readonly KeyMessage[] = [
    read(3),
    { kind: 'replicate', ...write, object: encodeObject(EMPTY_OBJECT) },
  ];
  assert.deepEqual(keysRead(ask(node, 'ben', { kind: 'batch', messages })), ['written']);
});
