/**
 * TR-8, TR-30: only an owner's current confirmation lets a key go. Seeded runs seldom reach these moments, so the tests
 * also run mutants, which must lose the key.
 */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { wait } from '../../../p2p/kernel/task.ts';
import type { Node } from '../../../p2p/node/node.ts';
import { keyRef } from '../../../p2p/ring/position.ts';
import { Lab } from '../world/lab.ts';

type Mutate = (node: Node) => void;

const [FIRST, SECOND] = [keyRef('notes', 'first', 1), keyRef('notes', 'second', 1)];

/** Two members and one partition, whose only owner holds `FIRST`. */
function pair(): { lab: Lab; owner: string; other: string; copyTo: (node: Node, ref: typeof FIRST) => void } {
  const lab = new Lab({
    up: ['ada', 'ben'],
    buckets: { notes: 1 },
    partitions: 1,
    config: { scrubIntervalMs: 3_600_000 },
  });
  const owner = lab.primaries(FIRST)[0]!;
  lab.put('notes', FIRST.key, 'x', owner);
  const { bytes } = lab.member(owner).disk.objects.get(FIRST.id)!;
  const copyTo = ({ local: { replica } }: Node, ref: typeof FIRST): void =>
    replica.merge(ref, bytes, { readEpoch: 0 }, () => undefined);
  return { lab, owner, other: owner === 'ada' ? 'ben' : 'ada', copyTo };
}

function survivesWipe(mutate?: Mutate): boolean {
  const { lab, owner, other, copyTo } = pair();
  const node = lab.member(other).node!;
  mutate?.(node);
  copyTo(node, FIRST);
  const sync = node.repair.exchange.sync.bind(node.repair.exchange);
  let isConfirmed = false;
  node.repair.exchange.sync = function* (request) {
    const result = yield* sync(request);
    isConfirmed ||= request.within !== undefined;
    if (request.within !== undefined) yield* wait((done) => node.core.kernel.after(5_000, done));
    return result;
  };
  lab.until('the owner has confirmed the key', () => isConfirmed);
  lab.restoreOldest(owner, false);
  lab.run(6_000);
  return lab.holders(FIRST).length > 0;
}

test('TR-8 a key stays if its owner confirms it, and reconnects with another disk', () => {
  assert.equal(survivesWipe(), true);
  assert.equal(
    survivesWipe(({ handoff: { partitionHandoff } }) => (partitionHandoff.surplus.compared.forget = () => undefined)),
    false,
  );
});

function survivesRefusal(mutate?: Mutate): boolean {
  const { lab, owner, other, copyTo } = pair();
  const node = lab.member(other).node!;
  mutate?.(node);
  lab.member(owner).disk.isFull = true;
  for (const ref of [FIRST, SECOND]) copyTo(node, ref);
  lab.run(30_000);
  assert.deepEqual(lab.holders(FIRST), [owner]);
  return lab.holders(SECOND).length > 0;
}

test('TR-8 a key that its owner cannot store stays, and the rest of its partition goes', () => {
  const ignoresDifferences: Mutate = ({ repair: { exchange } }) => {
    const sync = exchange.sync.bind(exchange);
    exchange.sync = (request) => sync({ ...request, onDiffering: () => undefined });
  };
  assert.equal(survivesRefusal(), true);
  assert.equal(survivesRefusal(ignoresDifferences), false);
});

test('TR-8 a key stays if its Merkle leaf is lost after its hash was noted', () => {
  const { lab, owner, other, copyTo } = pair();
  const member = lab.member(other);
  const node = member.node!;
  lab.member(owner).disk.isFull = true;
  copyTo(node, SECOND);
  const sync = node.repair.exchange.sync.bind(node.repair.exchange);
  let isLost = false;
  node.repair.exchange.sync = function* (request) {
    if (request.within !== undefined && !isLost) {
      isLost = true;
      const { bytes: object, summary } = member.disk.objects.get(SECOND.id)!;
      // Adding the key's hash a second time zeroes its leaf.
      member.disk.commit(
        [{ kind: 'object', ref: SECOND, object, summary, leafDelta: summary.hash, keysDelta: 0 }],
        () => member.feed({ kind: 'rows-lost' }),
      );
      yield* wait((done) => node.core.kernel.after(100, done));
    }
    return yield* sync(request);
  };
  lab.until('the leaf is lost', () => isLost);
  lab.run(5_000);
  assert.deepEqual(lab.holders(SECOND), [other]);
});

// @tier ci, portable
test('TR-16 a partition that its owner cannot store is compared less and less often', (t) => {
  const { lab, owner, other, copyTo } = pair();
  const node = lab.member(other).node!;
  const roundMs = node.core.kernel.config.exchangeIntervalMs;
  lab.member(owner).disk.isFull = true;
  copyTo(node, SECOND);
  lab.run(120 * roundMs);
  const { mock } = t.mock.method(node.repair.exchange, 'sync');
  lab.run(80 * roundMs);
  assert.ok(mock.callCount() <= 4, `expected at most 4 exchanges, got ${mock.callCount()}`);
  lab.member(owner).disk.isFull = false;
  lab.run(80 * roundMs);
  assert.deepEqual(lab.holders(SECOND), [owner]);
});

function survivesLeave(mutate?: Mutate): boolean {
  const { lab, owner, other, copyTo } = pair();
  const node = lab.member(owner).node!;
  mutate?.(node);
  const { departures } = node.membership.members;
  const close = departures.close.bind(departures);
  departures.close = () => {
    copyTo(node, SECOND);
    close();
  };
  lab.leave(owner);
  lab.until('the owner has left', () => node.core.team.departed === 'left');
  return lab.holders(SECOND).includes(other);
}

test('TR-30 the final round delivers a key that arrived after its partition was delivered', () => {
  const restsInFinalRound: Mutate = ({ handoff: { partitionHandoff } }) => {
    partitionHandoff.deliveries.clear = () => undefined;
    partitionHandoff.isBackingOff = (last) => last?.isPushed === true;
  };
  assert.equal(survivesLeave(), true);
  assert.equal(survivesLeave(restsInFinalRound), false);
});
