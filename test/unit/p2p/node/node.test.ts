import assert from 'node:assert/strict';
import { test } from 'node:test';
import { EMPTY_CONTEXT } from '../../../../p2p/causality/causal-context.ts';
import { DEFAULT_CONFIG } from '../../../../p2p/config.ts';
import { EMPTY_OBJECT, applyWrite } from '../../../../p2p/causality/key-object.ts';
import { decodeObject, encodeObject } from '../../../../p2p/causality/object-codec.ts';
import { DotAllocator } from '../../../../p2p/writes/dot-allocator.ts';
import type { Effect, Event, StoreFailure } from '../../../../p2p/kernel/events.ts';
import { testNode } from './test-node.ts';

const NOW = { nowMs: 1_000, wallMs: 1_000 };
const PUT: Event = {
  kind: 'client',
  token: 7,
  command: { kind: 'put', bucket: 'b', key: 'k', value: new Uint8Array([1]), contentType: 'text/plain' },
};

function of<K extends Effect['kind']>(effects: readonly Effect[], kind: K): Extract<Effect, { kind: K }>[] {
  return effects.filter((effect): effect is Extract<Effect, { kind: K }> => effect.kind === kind);
}

test('CV-1 a context with invented counters does not swallow later writes', () => {
  const mint = new DotAllocator(testNode().core.kernel);
  const claimed = { upper: new Map([['epoch', 1_000]]), except: [] };
  assert.deepEqual(mint.mint(1, [EMPTY_CONTEXT]), { actor: 'epoch', counter: 1 });
  assert.notEqual(mint.mint(2, [claimed]).actor, 'epoch');
});

test('CV-1 dropping a key renews the actor only if it wrote the key', () => {
  const mint = new DotAllocator(testNode().core.kernel);
  mint.keyDropped({ upper: new Map([['other', 9]]), except: [] });
  assert.equal(mint.mint(1, [EMPTY_CONTEXT]).actor, 'epoch');
  mint.keyDropped({ upper: new Map([['epoch', 1]]), except: [] });
  assert.notEqual(mint.mint(2, [EMPTY_CONTEXT]).actor, 'epoch');
});

test('CV-1 a damaged record refuses the write and renews the actor', () => {
  const node = testNode();
  node.start(NOW);
  node.step({ kind: 'leased', through: 100 }, NOW);
  const [read] = of(node.step(PUT, NOW), 'read');
  assert.ok(read !== undefined);
  const refused = node.step({ kind: 'store-failed', token: read.token, failure: 'damaged', message: 'damaged' }, NOW);
  assert.equal(of(refused, 'reply')[0]?.outcome.kind, 'read-only');
  const [again] = of(node.step({ ...PUT, token: 8 }, NOW), 'read');
  assert.ok(again !== undefined);
  const commits = of(node.step({ kind: 'read', token: again.token, object: undefined }, NOW), 'commit');
  const mutation = commits.flatMap(({ batch }) => batch).find((one) => one.kind === 'object');
  assert.ok(mutation?.kind === 'object');
  assert.notEqual(decodeObject(mutation.object).siblings[0]?.dot.actor, 'epoch');
});

test('AE-8 ST-30 an unreadable record is neither overwritten nor damaged', () => {
  const node = testNode({ others: ['ben'] });
  node.start(NOW);
  node.core.team.detector.connected('ben', NOW.nowMs);
  const object = encodeObject(
    applyWrite(EMPTY_OBJECT, EMPTY_CONTEXT, {
      dot: { actor: 'other', counter: 1 },
      value: new Uint8Array(1),
      contentType: 't',
      writtenBy: 'ben',
      writtenAt: 1,
      writeId: '',
    }).object,
  );
  const replicate: Event = {
    kind: 'message',
    from: 'ben',
    message: {
      kind: 'replicate',
      id: 9,
      bucket: 'b',
      key: 'k',
      object,
      standsFor: undefined,
      asPrimary: false,
      readEpoch: 0,
    },
  };
  const failed = (failure: StoreFailure): readonly Effect[] => {
    const [read] = of(node.step(replicate, NOW), 'read');
    assert.ok(read !== undefined);
    return node.step({ kind: 'store-failed', token: read.token, failure, message: 'EMFILE' }, NOW);
  };
  const effects = failed('transient');
  assert.deepEqual(of(effects, 'commit'), []);
  const answers = of(effects, 'send').flatMap(({ message }) =>
    message.kind === 'replicate-reply' ? [message.durable] : [],
  );
  assert.deepEqual(answers, [false], 'the write must be reported as not durable');
  assert.equal(node.repair.corruptionRepair.counts.found, 0);
  const commits = of(failed('damaged'), 'commit').filter(({ batch }) => batch.some(({ kind }) => kind !== 'meta'));
  assert.equal(commits.length, 1, 'a damaged record must be overwritten');
  const [first, second] = commits[0]?.batch ?? [];
  assert.ok(first?.kind === 'recount' && second?.kind === 'object');
  assert.deepEqual(
    [first.replaced?.key, second.keysDelta],
    ['k', 1],
    'the new record must replace the damaged one in the counts',
  );
});

test('CV-1 invalid bytes on the own disk count as damage', () => {
  const node = testNode();
  node.start(NOW);
  node.step({ kind: 'leased', through: 100 }, NOW);
  const [read] = of(node.step(PUT, NOW), 'read');
  assert.ok(read !== undefined);
  const effects = node.step({ kind: 'read', token: read.token, object: new Uint8Array([9, 9]) }, NOW);
  assert.equal(of(effects, 'reply')[0]?.outcome.kind, 'read-only');
  assert.equal(of(node.step({ ...PUT, token: 8 }, NOW), 'read').length, 1, "the key's lock must be released");
});

test('MB-10 a long sleep is forgiven once, not at every event', () => {
  const node = testNode();
  node.start(NOW);
  const { detector } = node.core.team;
  detector.connected('ben', NOW.nowMs);
  const awake = { nowMs: NOW.nowMs + 60_000, wallMs: NOW.wallMs + 60_000 };
  for (let times = 0; times < 5; times += 1) node.step({ kind: 'leased', through: 1 }, awake);
  assert.ok((detector.lastContactMs('ben') ?? 0) <= awake.nowMs, 'the last contact must not be in the future');
  assert.equal(detector.liveness('ben', awake.nowMs), 'alive');
  assert.equal(detector.liveness('ben', awake.nowMs + 40_000), 'down');
});

test('QP-10 a request over the limit is refused, and accepted once a slot is free', () => {
  const node = testNode();
  node.start(NOW);
  node.step({ kind: 'leased', through: 10_000 }, NOW);
  const get = (token: number): readonly Effect[] =>
    node.step({ kind: 'client', token, command: { kind: 'get', bucket: 'b', key: `k${token}` } }, NOW);
  const reads = Array.from({ length: DEFAULT_CONFIG.requestsMax }, (_, token) => of(get(token), 'read')[0]);
  const refused = get(9_999);
  assert.equal(of(refused, 'reply')[0]?.outcome.kind, 'overloaded');
  assert.equal(of(refused, 'read').length, 0, 'a refused request must not read the disk');
  const token = reads[0]?.token ?? 0;
  assert.equal(of(node.step({ kind: 'read', token, object: undefined }, NOW), 'reply').length, 1);
  assert.equal(of(get(10_000), 'read').length, 1);
});

/** A node that is connected to Ben and awaits a reply from him. */
function nodeThatAsks(): ReturnType<typeof testNode> {
  const node = testNode();
  node.start(NOW);
  node.core.team.detector.connected('ben', NOW.nowMs);
  node.core.team.detector.asked('ben', NOW.nowMs);
  return node;
}

test('MB-10 wall time that ran ahead counts as a sleep', () => {
  const node = nodeThatAsks();
  const { detector } = node.core.team;
  // Awake for 9 s, in which Ben sends but does not reply; then asleep for an hour.
  for (let second = 1; second <= 9; second += 1) {
    node.step({ kind: 'wake' }, { nowMs: NOW.nowMs + second * 1_000, wallMs: NOW.wallMs + second * 1_000 });
    detector.recordDirectContact('ben', node.core.kernel.now.nowMs);
  }
  const awake = { nowMs: NOW.nowMs + 9_500, wallMs: NOW.wallMs + 3_609_500 };
  node.step({ kind: 'wake' }, awake);
  detector.recordDirectContact('ben', awake.nowMs + 2_000);
  assert.equal(detector.liveness('ben', awake.nowMs + 2_000), 'alive');
  assert.equal(detector.liveness('ben', awake.nowMs + 10_001), 'suspect');
});

test('MB-10 setting the wall clock back does not excuse a peer’s silence', () => {
  const node = nodeThatAsks();
  const { detector } = node.core.team;
  for (let second = 1; second <= 6; second += 1) {
    node.step({ kind: 'wake' }, { nowMs: NOW.nowMs + second * 1_000, wallMs: NOW.wallMs - second * 86_400_000 });
  }
  assert.equal(detector.liveness('ben', NOW.nowMs + 6_000), 'suspect');
});

test('MB-10 a clock that keeps jumping ahead does not excuse silence', () => {
  const node = nodeThatAsks();
  for (let second = 1; second <= 40; second += 1) {
    node.step({ kind: 'wake' }, { nowMs: NOW.nowMs + second * 1_000, wallMs: NOW.wallMs + second * 60_000 });
  }
  assert.equal(node.core.team.liveness('ben'), 'down');
});

test('MB-10 repeated short sleeps are forgiven for their own length', () => {
  const node = nodeThatAsks();
  const { detector } = node.core.team;
  let nowMs = NOW.nowMs;
  const expected: string[] = [];
  for (let sleep = 1; sleep <= 12; sleep += 1) {
    // Asleep for 10 s and awake for 1 s, in which Ben is silent.
    nowMs += 10_000;
    for (let beat = 0; beat < 10; beat += 1) {
      node.step({ kind: 'wake' }, { nowMs, wallMs: nowMs });
      nowMs += 100;
    }
    expected.push(detector.liveness('ben', nowMs));
  }
  assert.deepEqual(expected.slice(0, 3), ['alive', 'alive', 'alive']);
  assert.notEqual(expected.at(-1), 'alive', '12 s of silence while awake must raise suspicion');
});

test('MB-9 concurrent probes are merged, and a timeout makes the peer suspect', () => {
  const node = testNode();
  node.start(NOW);
  node.core.team.detector.connected('ben', NOW.nowMs);
  node.core.kernel.takeEffects();
  node.core.team.prober.probe('ben');
  node.core.team.prober.probe('ben');
  const probes = of(node.core.kernel.takeEffects(), 'send');
  assert.deepEqual(
    probes.map(({ message }) => message.kind),
    ['probe'],
  );
  node.step({ kind: 'wake' }, { nowMs: NOW.nowMs + 1_000, wallMs: NOW.wallMs + 1_000 });
  assert.equal(node.core.team.liveness('ben'), 'suspect');
});
