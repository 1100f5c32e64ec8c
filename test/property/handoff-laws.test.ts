/** TR: checks a member's pending transfers against a model that tracks every bucket and partition. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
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
import { decodeTransferState, encodeTransferState } from '../../p2p/handoff/pending-transfers-codec.ts';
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
const snapshot: fc.Arbitrary<PlacementSnapshot> = fc.record({ current: ring, pending: ring, classes });

function ringOf(names: readonly string[]): Placement {
  return new Placement(
    names.map((member) => ({ member, machine: member, zone: undefined, weight: 1 })),
    Q,
  );
}

function classIn({ classes: known }: PlacementSnapshot, bucket: string): number {
  return known.get(bucket) ?? DEFAULT_N;
}

function isPending(
  transfers: readonly PendingTransfer[],
  at: PlacementSnapshot,
  bucket: string,
  partition: number,
): boolean {
  const n = classIn(at, bucket);
  return transfers.some(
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

function completePartition(transfers: readonly PendingTransfer[], partition: number): readonly PendingTransfer[] {
  return transfers.reduce<readonly PendingTransfer[]>((left, transfer) => {
    const same = left.find((one) => one === transfer);
    return same === undefined ? left : withoutCompleted(left, same, new Set([partition]));
  }, transfers);
}

const step = fc.oneof(
  snapshot.map((to) => ({ to, pay: undefined })),
  fc.nat(Q - 1).map((pay) => ({ to: undefined, pay })),
);

// @tier ci
test('TR-1 every missing partition is pending, and only owned ones are', async () => {
  await fc.assert(
    fc.property(snapshot, fc.array(step, { maxLength: 12 }), (first, steps) => {
      let [at, transfers] = [first, transfersOfEmptyStore(first, SELF)];
      const model = new Model();
      for (const { to, pay } of steps) {
        if (to !== undefined) {
          transfers = grow(transfers, at, to, SELF);
          model.move(to);
          at = to;
        } else {
          transfers = completePartition(transfers, pay);
          model.pay(at, pay);
        }
        for (const bucket of BUCKETS) {
          for (let partition = 0; partition < Q; partition += 1) {
            if (model.lacks(at, bucket, partition))
              assert.ok(
                isPending(transfers, at, bucket, partition),
                `${bucket}/${partition} is missing, but no transfer is pending`,
              );
          }
        }
        for (const { scope, partitions } of transfers)
          for (const partition of partitions) assert.ok(owned(at, SELF, scope.n).has(partition));
      }
    }),
    { numRuns: 300 },
  );
});

// @tier ci
test('TR-1 while bucket settings are fixed, no complete partition is pending', async () => {
  await fc.assert(
    fc.property(classes, fc.array(fc.oneof(fc.tuple(ring, ring), fc.nat(Q - 1)), { maxLength: 12 }), (fixed, steps) => {
      let at: PlacementSnapshot = { current: ringOf(NAMES), pending: ringOf(NAMES), classes: fixed };
      let transfers = transfersOfEmptyStore(at, SELF);
      const model = new Model();
      for (const one of steps) {
        if (typeof one === 'number') {
          transfers = completePartition(transfers, one);
          model.pay(at, one);
        } else {
          const to = { current: one[0], pending: one[1], classes: fixed };
          transfers = grow(transfers, at, to, SELF);
          model.move(to);
          at = to;
        }
        for (const bucket of BUCKETS) {
          for (let partition = 0; partition < Q; partition += 1)
            assert.equal(isPending(transfers, at, bucket, partition), model.lacks(at, bucket, partition));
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

test('TR-6 a completed fetch overlaps every write quorum', async () => {
  const subset = fc.subarray(NAMES);
  await fc.assert(
    fc.property(ring, fc.nat(Q - 1), subset, subset, (source, partition, complete, writers) => {
      const transfer: PendingTransfer = {
        scope: { n: 3, bucket: undefined },
        source,
        sourceClass: 3,
        partitions: new Set([partition]),
      };
      const { primaries } = source.preferenceList(partition, 3);
      const sources = sourcesOf(transfer, partition, SELF, () => true);
      const finished = {
        complete: new Set(complete.filter((member) => sources.includes(member))),
        partial: new Set<string>(),
      };
      const acked = writers.filter((member) => primaries.includes(member));
      if (!isTransferComplete(transfer, partition, sources, finished) || acked.length * 2 <= primaries.length) return;
      const isOnlyOurs = acked.every((member) => member === SELF);
      assert.ok(isOnlyOurs || acked.some((member) => finished.complete.has(member)));
    }),
  );
});

test('TR-6 incomplete sources count only when no other is left', () => {
  const source = ringOf(['ada', 'ben', 'cleo']);
  const transfer: PendingTransfer = {
    scope: { n: 3, bucket: undefined },
    source,
    sourceClass: 3,
    partitions: new Set([0]),
  };
  const none = new Set<string>();
  const all = (): boolean => true;
  const sources = sourcesOf(transfer, 0, SELF, all);
  assert.equal(sources.length, 2);
  assert.equal(isTransferComplete(transfer, 0, sources, { complete: none, partial: new Set(['ben']) }), false);
  assert.equal(isTransferComplete(transfer, 0, sources, { complete: new Set(['ben']), partial: none }), false);
  assert.equal(isTransferComplete(transfer, 0, sources, { complete: none, partial: new Set(['ben', 'cleo']) }), true);
  assert.equal(
    isTransferComplete(transfer, 0, sources, { complete: new Set(['ben']), partial: new Set(['cleo']) }),
    true,
  );
  assert.equal(
    isTransferComplete(
      transfer,
      0,
      sourcesOf(transfer, 0, SELF, () => false),
      { complete: none, partial: none },
    ),
    true,
    'a transfer without sources must be complete',
  );
});

test('TR-6 when all members are joining, each fetches from all others', () => {
  const [ring, nobody] = [ringOf(['ada', 'ben', 'cleo']), ringOf([])];
  const snapshot: PlacementSnapshot = { current: nobody, pending: ring, classes: new Map() };
  const [transfer] = transfersOfEmptyStore(snapshot, SELF);
  assert.ok(transfer !== undefined && transfer.partitions.size > 0);
  for (const partition of transfer.partitions) {
    const sources = sourcesOf(transfer, partition, SELF, () => true);
    assert.equal(sources.length, 2);
    const finished = (...partial: readonly string[]) => ({ complete: new Set<string>(), partial: new Set(partial) });
    assert.equal(isTransferComplete(transfer, partition, sources, finished()), false);
    assert.equal(isTransferComplete(transfer, partition, sources, finished(...sources.slice(1))), false);
    assert.equal(isTransferComplete(transfer, partition, sources, finished(...sources)), true);
  }
});

// @tier ci
test('TR-6 the transfer ledger round-trips, and invalid bytes are harmless', async () => {
  const ledger = fc.tuple(snapshot, snapshot, fc.boolean()).map(([before, after, isNew]) => {
    return { snapshot: after, transfers: grow(transfersOfEmptyStore(before, SELF), before, after, SELF), isNew };
  });
  const plain = ({
    snapshot: at,
    transfers,
    isNew,
  }: {
    readonly snapshot: PlacementSnapshot;
    readonly transfers: readonly PendingTransfer[];
    readonly isNew: boolean;
  }): unknown => [
    at.current.version,
    at.pending.version,
    [...at.classes],
    isNew,
    transfers.map(({ scope, source, sourceClass, partitions }) => [
      scope,
      source.version,
      sourceClass,
      [...partitions].sort((a, b) => a - b),
    ]),
  ];
  await fc.assert(
    fc.property(ledger, (one) => {
      assert.deepEqual(plain(decodeTransferState(encodeTransferState(one), Q)), plain(one));
    }),
  );
  await fc.assert(
    fc.property(mutated(ledger.map(encodeTransferState)), (bytes) => {
      try {
        decodeTransferState(bytes, Q);
      } catch (error) {
        assert.ok(error instanceof MalformedError, String(error));
      }
    }),
  );
});
