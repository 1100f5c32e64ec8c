/** TR: checks a member's pending transfers against a model that tracks every bucket and partition. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import fc from 'fast-check';
import { MalformedError } from '../../p2p/bytes/byte-reader.ts';
import { classOf } from '../../p2p/ring/scope.ts';
import type { PendingTransfer, PlacementSnapshot } from '../../p2p/handoff/pending-transfers.ts';
import {
  transfersOfEmptyStore,
  grow,
  isTransferComplete,
  owned,
  withoutCompleted,
  sourcesOf,
} from '../../p2p/handoff/pending-transfers.ts';
import { decodeLedger, encodeLedger } from '../../p2p/handoff/pending-transfers-codec.ts';
import { Placement } from '../../p2p/ring/placement.ts';
import { mutated } from './arbitraries.ts';

const Q = 8;
const SELF = 'ada';
const NAMES = [SELF, 'ben', 'cleo', 'dan', 'eve', 'fay'];
const BUCKETS = ['a', 'b', 'c'];
const DEFAULT_N = 3;

const ring = fc.subarray(NAMES, { minLength: 1 }).map(ringOf);
const classes = fc
  .dictionary(fc.constantFrom(...BUCKETS), fc.constantFrom(1, 2, 3, 'all' as const))
  .map((of) => new Map(Object.entries(of).map(([bucket, n]) => [bucket, classOf(n)])));
const stand: fc.Arbitrary<PlacementSnapshot> = fc.record({ current: ring, pending: ring, classes });

function ringOf(names: readonly string[]): Placement {
  return new Placement(
    names.map((member) => ({ member, machine: member, zone: undefined, weight: 1 })),
    Q,
  );
}

function classIn({ classes: known }: PlacementSnapshot, bucket: string): number {
  return known.get(bucket) ?? DEFAULT_N;
}

function owes(debts: readonly PendingTransfer[], at: PlacementSnapshot, bucket: string, partition: number): boolean {
  const n = classIn(at, bucket);
  return debts.some(
    ({ scope, partitions }) =>
      scope.n === n && (scope.bucket === undefined || scope.bucket === bucket) && partitions.has(partition),
  );
}

/** Tracks the partitions that the member really has: complete from their fetch until the member stops owning them. */
class Model {
  readonly #complete = new Set<string>();

  pay(at: PlacementSnapshot, partition: number): void {
    for (const bucket of BUCKETS)
      if (owned(at, SELF, classIn(at, bucket)).has(partition)) this.#complete.add(`${bucket} ${partition}`);
  }

  move(after: PlacementSnapshot): void {
    for (const bucket of BUCKETS) {
      const mine = owned(after, SELF, classIn(after, bucket));
      for (let partition = 0; partition < Q; partition += 1)
        if (!mine.has(partition)) this.#complete.delete(`${bucket} ${partition}`);
    }
  }

  lacks(at: PlacementSnapshot, bucket: string, partition: number): boolean {
    return owned(at, SELF, classIn(at, bucket)).has(partition) && !this.#complete.has(`${bucket} ${partition}`);
  }
}

function payPartition(debts: readonly PendingTransfer[], partition: number): readonly PendingTransfer[] {
  return debts.reduce<readonly PendingTransfer[]>((left, debt) => {
    const same = left.find((one) => one === debt);
    return same === undefined ? left : withoutCompleted(left, same, new Set([partition]));
  }, debts);
}

const step = fc.oneof(
  stand.map((to) => ({ to, pay: undefined })),
  fc.nat(Q - 1).map((pay) => ({ to: undefined, pay })),
);

// @tier ci
test('TR-1 every missing partition is pending, and only owned ones are', () => {
  fc.assert(
    fc.property(stand, fc.array(step, { maxLength: 12 }), (first, steps) => {
      let [at, debts] = [first, transfersOfEmptyStore(first, SELF)];
      const model = new Model();
      for (const { to, pay } of steps) {
        if (to !== undefined) {
          debts = grow(debts, at, to, SELF);
          model.move(to);
          at = to;
        } else {
          debts = payPartition(debts, pay);
          model.pay(at, pay);
        }
        for (const bucket of BUCKETS) {
          for (let partition = 0; partition < Q; partition += 1) {
            if (model.lacks(at, bucket, partition))
              assert.ok(owes(debts, at, bucket, partition), `${bucket}/${partition} is lacking and not owed`);
          }
        }
        for (const { scope, partitions } of debts)
          for (const partition of partitions) assert.ok(owned(at, SELF, scope.n).has(partition));
      }
    }),
    { numRuns: 300 },
  );
});

// @tier ci
test('TR-1 while bucket settings are fixed, no complete partition is pending', () => {
  fc.assert(
    fc.property(classes, fc.array(fc.oneof(fc.tuple(ring, ring), fc.nat(Q - 1)), { maxLength: 12 }), (fixed, steps) => {
      let at: PlacementSnapshot = { current: ringOf(NAMES), pending: ringOf(NAMES), classes: fixed };
      let debts = transfersOfEmptyStore(at, SELF);
      const model = new Model();
      for (const one of steps) {
        if (typeof one === 'number') {
          debts = payPartition(debts, one);
          model.pay(at, one);
        } else {
          const to = { current: one[0], pending: one[1], classes: fixed };
          debts = grow(debts, at, to, SELF);
          model.move(to);
          at = to;
        }
        for (const bucket of BUCKETS) {
          for (let partition = 0; partition < Q; partition += 1)
            assert.equal(owes(debts, at, bucket, partition), model.lacks(at, bucket, partition));
        }
      }
    }),
  );
});

test('TR-1 a pending transfer keeps its original source ring', () => {
  const [r0, r1, r2] = [
    ringOf(['ben', 'cleo', 'dan']),
    ringOf(['ada', 'ben', 'cleo', 'dan']),
    ringOf(['ada', 'ben', 'cleo', 'dan', 'eve']),
  ];
  const at = (current: Placement, pending: Placement): PlacementSnapshot => ({ current, pending, classes: new Map() });
  const joining = grow([], at(r0, r0), at(r0, r1), SELF);
  assert.deepEqual(
    joining.map(({ source }) => source),
    [r0],
  );
  const later = grow(joining, at(r0, r1), at(r1, r2), SELF);
  assert.ok(later.every(({ source }) => source === r0 || source === r1));
  assert.ok(later.some(({ source }) => source === r0));
});

test('TR-6 a completed fetch overlaps every write quorum', () => {
  const subset = fc.subarray(NAMES);
  fc.assert(
    fc.property(ring, fc.nat(Q - 1), subset, subset, (source, partition, whole, writers) => {
      const debt: PendingTransfer = {
        scope: { n: 3, bucket: undefined },
        source,
        sourceClass: 3,
        partitions: new Set([partition]),
      };
      const { primaries } = source.preferenceList(partition, 3);
      const sources = sourcesOf(debt, partition, SELF, () => true);
      const heard = { whole: new Set(whole.filter((member) => sources.includes(member))), partial: new Set<string>() };
      const acked = writers.filter((member) => primaries.includes(member));
      if (!isTransferComplete(debt, partition, sources, heard) || acked.length * 2 <= primaries.length) return;
      const isOnlyOurs = acked.every((member) => member === SELF);
      assert.ok(isOnlyOurs || acked.some((member) => heard.whole.has(member)));
    }),
  );
});

test('TR-6 incomplete sources count only when no other is left', () => {
  const source = ringOf(['ada', 'ben', 'cleo']);
  const debt: PendingTransfer = {
    scope: { n: 3, bucket: undefined },
    source,
    sourceClass: 3,
    partitions: new Set([0]),
  };
  const none = new Set<string>();
  const all = (): boolean => true;
  const sources = sourcesOf(debt, 0, SELF, all);
  assert.equal(sources.length, 2);
  assert.equal(isTransferComplete(debt, 0, sources, { whole: none, partial: new Set(['ben']) }), false);
  assert.equal(isTransferComplete(debt, 0, sources, { whole: new Set(['ben']), partial: none }), false);
  assert.equal(isTransferComplete(debt, 0, sources, { whole: none, partial: new Set(['ben', 'cleo']) }), true);
  assert.equal(isTransferComplete(debt, 0, sources, { whole: new Set(['ben']), partial: new Set(['cleo']) }), true);
  assert.equal(
    isTransferComplete(
      debt,
      0,
      sourcesOf(debt, 0, SELF, () => false),
      { whole: none, partial: none },
    ),
    true,
    'nobody left to ask',
  );
});

test('TR-6 when all members are joining, each fetches from all others', () => {
  const [ring, nobody] = [ringOf(['ada', 'ben', 'cleo']), ringOf([])];
  const stand: PlacementSnapshot = { current: nobody, pending: ring, classes: new Map() };
  const [debt] = transfersOfEmptyStore(stand, SELF);
  assert.ok(debt !== undefined && debt.partitions.size > 0);
  for (const partition of debt.partitions) {
    const sources = sourcesOf(debt, partition, SELF, () => true);
    assert.equal(sources.length, 2);
    const heard = (...partial: readonly string[]) => ({ whole: new Set<string>(), partial: new Set(partial) });
    assert.equal(isTransferComplete(debt, partition, sources, heard()), false);
    assert.equal(isTransferComplete(debt, partition, sources, heard(...sources.slice(1))), false);
    assert.equal(isTransferComplete(debt, partition, sources, heard(...sources)), true);
  }
});

// @tier ci
test('TR-6 the transfer ledger round-trips, and invalid bytes are harmless', () => {
  const ledger = fc.tuple(stand, stand, fc.boolean()).map(([before, after, isNew]) => {
    return { stand: after, debts: grow(transfersOfEmptyStore(before, SELF), before, after, SELF), isNew };
  });
  const plain = ({
    stand: at,
    debts,
    isNew,
  }: {
    readonly stand: PlacementSnapshot;
    readonly debts: readonly PendingTransfer[];
    readonly isNew: boolean;
  }): unknown => [
    at.current.version,
    at.pending.version,
    [...at.classes],
    isNew,
    debts.map(({ scope, source, sourceClass, partitions }) => [
      scope,
      source.version,
      sourceClass,
      [...partitions].sort((a, b) => a - b),
    ]),
  ];
  fc.assert(
    fc.property(ledger, (one) => {
      assert.deepEqual(plain(decodeLedger(encodeLedger(one), Q)), plain(one));
    }),
  );
  fc.assert(
    fc.property(mutated(ledger.map(encodeLedger)), (bytes) => {
      try {
        decodeLedger(bytes, Q);
      } catch (error) {
        assert.ok(error instanceof MalformedError, String(error));
      }
    }),
  );
});
