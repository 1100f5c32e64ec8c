import assert from 'node:assert/strict';
import { test } from 'node:test';
import { DELIVERIES_ROW } from '../../../p2p/handoff/partition-fetcher.ts';
import { SeededRandom } from '../world/random.ts';
import { assertCaught, Displacement } from './displacement.ts';

test('TR-42 a join that meets its sources on different days ends, and leaves no row', () => {
  const lab = new Displacement();
  assert.equal(lab.isUp, false);
  lab.only();
  lab.only('ben', 'eve');
  assert.equal(lab.isUp, true);
  lab.only('ada', 'eve');
  assert.deepEqual(lab.member('eve').disk.meta(DELIVERIES_ROW), []);
});

const LOSSES: Readonly<Record<string, (lab: Displacement) => void>> = {
  'a loss of rows': (lab) => lab.member('eve').feed({ kind: 'rows-lost' }),
  'a loss of rows that the next start finds': (lab) => {
    lab.only();
    lab.member('eve').disk.lose(lab.ref.id, new SeededRandom(1, 'loss'));
  },
  'a restore of the folder': (lab) => {
    const { disk } = lab.member('eve');
    lab.only();
    disk.restore(disk.image());
  },
};

function joinAfter(lose: (lab: Displacement) => void, lab: Displacement): void {
  lab.only('eve');
  lose(lab);
  lab.only('eve');
  lab.only();
  lab.only('ben', 'eve');
  assert.equal(lab.isUp, false);
  lab.only('ada', 'ben', 'eve');
  assert.equal(lab.isUp, true);
}

for (const [name, lose] of Object.entries(LOSSES))
  // @tier ci, portable
  test(`TR-42 a source delivers again after ${name}`, () => joinAfter(lose, new Displacement()));

test('caught: deliveries outlive a loss of rows', () =>
  assertCaught(
    (lab) => joinAfter(LOSSES['a loss of rows']!, lab),
    ({ handoff }) => (handoff.partitionFetcher.rowsLost = () => undefined),
  ));
