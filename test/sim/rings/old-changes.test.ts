// @tier ci
/** A removal of long ago must not combine with a later join into a ring for which only a dead device could vouch. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { EarlierRings } from '../../../p2p/handoff/earlier-rings.ts';
import { Lab } from '../world/lab.ts';

const LIVING = ['ada', 'ben', 'cleo', 'gus'];

function joinAfterRemoval(): void {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo', 'dan', 'eve'] });
  lab.member('eve').crash();
  lab.ask('ada', { kind: 'remove-member', member: 'eve' });
  lab.run(20_000);
  lab.member('dan').crash();
  // A real invite names no former member.
  lab.join('gus', 'ada', ({ status }) => status === 'up');
  lab.until('Gus has joined', () => LIVING.every((name) => lab.core(name).team.placement.get('gus')));
  lab.until('nobody is provisional', () =>
    LIVING.every((name) => !lab.member(name).node!.handoff.partitionFetcher.hasProvisional),
  );
}

test('TR-44 a join beside a dead device settles although the team once removed a device', joinAfterRemoval);

test('caught: a new store takes old departures for recent ones', (t) => {
  t.mock.method(EarlierRings.prototype, 'forget', () => undefined);
  assert.throws(joinAfterRemoval, /nobody is provisional/);
});

test('caught: a change stays recent for good', (t) => {
  t.mock.method(EarlierRings.prototype, 'confirm', () => false);
  assert.throws(joinAfterRemoval, /nobody is provisional/);
});

test('TR-44 a change stops being recent once its only uninformed member is long absent', () => {
  const lab = new Lab({
    up: ['ada', 'ben', 'cleo', 'dan'],
    partitions: 8,
    config: { dayMs: 5_000, standbyIntervalMs: 2_000 },
  });
  const { earlierRings } = lab.member('ada').node!.handoff.partitionFetcher;
  lab.member('dan').crash();
  lab.join('gus');
  lab.run(20_000);
  assert.deepEqual(earlierRings.combinations(), [['gus']]);
  lab.until('the join is no longer recent', () => earlierRings.combinations().length === 0, 200_000);
});
