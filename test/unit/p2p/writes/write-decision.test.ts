import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PARTS_BUCKET } from '../../../../p2p/buckets.ts';
import { quorumSize } from '../../../../p2p/quorum/quorum-size.ts';
import { Tally } from '../../../../p2p/quorum/tally.ts';
import { keyRef } from '../../../../p2p/ring/position.ts';
import type { WriteQuorumSpec } from '../../../../p2p/types.ts';
import { decideWrite, type WriteDecision } from '../../../../p2p/writes/write-decision.ts';

/** Each letter is a member. A, B and C own the key, and A coordinates. */
interface State {
  readonly acked: string;
  readonly failed?: string;
  readonly suspected?: string;
  readonly pendingRing?: string;
  readonly w?: WriteQuorumSpec;
  readonly sloppy?: boolean;
  readonly bucket?: string;
  readonly isHedged?: boolean;
}

function decide(state: State): WriteDecision {
  const {
    acked,
    failed = '',
    suspected,
    pendingRing,
    w = 2,
    sloppy = true,
    bucket = 'notes',
    isHedged = false,
  } = state;
  const tallyOf = (owners: string): Tally => {
    const tally = new Tally([], quorumSize(w, owners.length));
    for (const member of owners) tally.add({ member, role: 'primary', standsFor: undefined });
    for (const member of acked) tally.answer(member);
    for (const member of failed) tally.fail(member);
    return tally;
  };
  const put = {
    request: { ref: keyRef(bucket, 'k', 8), w, sloppy },
    primaries: ['A', 'B', 'C'],
    tally: tallyOf('ABC'),
    pendingTally: pendingRing === undefined ? undefined : tallyOf(pendingRing),
    isHedged,
  };
  return decideWrite(put, { self: 'A', liveness: (member) => (suspected?.includes(member) ? 'suspect' : 'alive') });
}

function assertTable(rows: readonly (readonly [State, WriteDecision])[]): void {
  assert.deepEqual(
    rows.map(([state]) => [state, decide(state)]),
    rows,
  );
}

test('QP-24 a put is acknowledged after W copies', () => {
  assertTable([
    [{ acked: 'A' }, 'wait'],
    [{ acked: 'A', failed: 'B' }, 'wait'],
    [{ acked: 'AB' }, 'acknowledge'],
    [{ acked: 'BC' }, 'acknowledge'],
    [{ acked: 'AB', w: 'all' }, 'wait'],
    [{ acked: 'A', w: 'one' }, 'acknowledge'],
  ]);
});

test('QP-9 a put fails only after its local commit', () => {
  assertTable([
    [{ acked: '', failed: 'BC' }, 'wait'],
    [{ acked: 'A', failed: 'BC' }, 'no-quorum'],
    [{ acked: '', failed: 'AB' }, 'no-quorum'],
  ]);
});

test('QP-24 w=any awaits further copies until the hedge delay', () => {
  assertTable([
    [{ w: 'any', acked: 'AB' }, 'wait'],
    [{ w: 'any', acked: 'A', isHedged: true }, 'acknowledge'],
    [{ w: 'any', acked: 'A', failed: 'BC' }, 'acknowledge'],
    [{ w: 'any', acked: 'A', bucket: PARTS_BUCKET }, 'wait'],
    [{ w: 'any', acked: 'BC', bucket: PARTS_BUCKET }, 'wait'],
    [{ w: 'any', acked: 'AB', bucket: PARTS_BUCKET }, 'acknowledge'],
  ]);
});

test('QP-24 a put also awaits a quorum of live pending owners', () => {
  assertTable([
    [{ pendingRing: 'ACD', acked: 'AB' }, 'wait'],
    [{ pendingRing: 'ACD', acked: 'AD' }, 'wait'],
    [{ pendingRing: 'ACD', acked: 'ABD' }, 'acknowledge'],
    [{ pendingRing: 'ACD', acked: 'AB', suspected: 'CD' }, 'acknowledge'],
    [{ pendingRing: 'ACD', acked: 'AB', isHedged: true }, 'acknowledge'],
    [{ pendingRing: 'ACD', acked: 'AB', isHedged: true, sloppy: false }, 'wait'],
  ]);
});
