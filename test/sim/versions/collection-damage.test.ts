// @tier full: a long simulation; the random seeds check the same invariants
/**
 * Tests records that become unreadable during tombstone collection, when no other member has a copy to repair them
 * from.
 */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { LabOptions } from '../world/lab.ts';
import { ALL, CONFIG, everywhere, CollectionLab, refOf } from './collection-lab.ts';

/** Sets up a tombstone that is almost old enough to collect, and returns the member that will propose collecting it. */
function labWithDeletion(config: LabOptions['config'] = {}): {
  readonly lab: CollectionLab;
  readonly proposer: string;
  readonly others: readonly string[];
} {
  const lab = new CollectionLab({ config: { ...CONFIG, ...config } });
  lab.put('notes', 'k', 'milk');
  lab.delete('k');
  lab.days(29);
  const [proposer = '', ...others] = lab.primaries(refOf('k'));
  return { lab, proposer, others };
}

/** Calls `act` once, just before the first `drop` message arrives at `who` (default: at any member). */
function beforeDrop(lab: CollectionLab, act: () => void, who?: string): void {
  let isOver = false;
  lab.onMessage = (_, to, message) => {
    if (isOver || message.kind !== 'reap' || message.phase !== 'drop' || (who ?? to) !== to) return;
    isOver = true;
    act();
  };
}

for (const role of ['proposer', 'other'] as const) {
  test(`AE-30 a tombstone damaged after the vote is still collected, at the ${role}`, () => {
    const { lab, proposer, others } = labWithDeletion();
    const { disk } = lab.member(role === 'proposer' ? proposer : (others.at(-1) ?? ''));
    beforeDrop(lab, () => disk.flip(refOf('k').id));
    lab.days(3);
    assert.deepEqual(lab.on('k'), everywhere('nothing'));
    assert.equal(disk.damaged.size, 0);
    for (const name of ALL) {
      const { leaves } = lab.member(name).disk.image();
      assert.equal(lab.member(name).node?.repair.corruptionRepair.counts.refused, 0, name);
      const sums = [...leaves.values()].flatMap((buckets) => [...buckets.values()]);
      assert.ok(
        sums.every((sum) => sum.every((byte) => byte === 0)),
        `the Merkle leaves of ${name} must be empty`,
      );
    }
  });
}

test('AE-30 a damaged newer record is repaired, not dropped', () => {
  const {
    lab,
    others: [other = ''],
  } = labWithDeletion();
  const { disk } = lab.member(other);
  let isWritten = false;
  let dropped = 0;
  disk.onDrop = () => (dropped += 1);
  beforeDrop(
    lab,
    () => {
      lab
        .member(other)
        .execute(
          { kind: 'put', bucket: 'notes', key: 'k', value: new TextEncoder().encode('eggs'), contentType: 't' },
          () => (isWritten = true),
        );
      lab.until("the new write is on the peer's disk", () =>
        lab.on('k').some((held) => held.startsWith(other) && held.includes('eggs')),
      );
      disk.flip(refOf('k').id);
    },
    other,
  );
  lab.days(3);
  assert.deepEqual([isWritten, dropped], [true, 0]);
  assert.ok(
    lab.on('k').every((held) => held.includes('eggs')),
    lab.on('k').join(),
  );
});

test('RP-4 a tombstone that one member could not read is collected later', () => {
  const {
    lab,
    proposer,
    others: [other = ''],
  } = labWithDeletion();
  const { disk } = lab.member(other);
  let kept: readonly string[] = [];
  beforeDrop(lab, () => {
    disk.readErrors = 1;
    lab.queue.after(1_000, () => {
      disk.readErrors = 0;
      kept = lab.on('k').filter((held) => held.endsWith('(deleted)'));
    });
  });
  lab.days(3);
  assert.deepEqual([...kept].sort(), [`${other} (deleted)`, `${proposer} (deleted)`].sort());
  assert.deepEqual(lab.on('k'), everywhere('nothing'));
});

test('RP-4 a drop request is repeated if its reply is lost', () => {
  // The long interval keeps anti-entropy from restoring the deletion before the second request.
  const {
    lab,
    proposer,
    others: [other = ''],
  } = labWithDeletion({ exchangeIntervalMs: 600_000 });
  const member = lab.member(proposer);
  const receive = member.receive.bind(member);
  let drops = 0;
  let isLost = false;
  lab.onMessage = (from, to, message) => {
    if (message.kind === 'reap' && message.phase === 'drop' && to === other) drops += 1;
    const isFirst = message.kind === 'reap-reply' && from === other && drops === 1 && !isLost;
    member.receive = isFirst && to === proposer ? () => (isLost = true) : receive;
  };
  lab.days(3);
  assert.ok(isLost);
  assert.equal(drops, 2, 'the drop request must be retried exactly once');
  assert.deepEqual(lab.on('k'), everywhere('nothing'));
});
