import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Keepers } from '../../../../p2p/membership/keepers.ts';
import { Placement } from '../../../../p2p/ring/placement.ts';
import type { RingMember } from '../../../../p2p/ring/ring-member.ts';

const PARTITIONS = 32;

/** The keepers of each affected partition, if the first `absent` members are long absent. */
function choose(size: number, absent: number, traits: (index: number) => Partial<RingMember>): readonly RingMember[][] {
  const members = Array.from({ length: size }, (_, at) => ({
    member: `m${at}`,
    machine: `pc${at}`,
    zone: undefined,
    weight: 1,
    ...traits(at),
  }));
  const ring = new Placement(members, PARTITIONS);
  const keepers = new Keepers({
    pendingPlacement: ring,
    ownersOf: (partition, n) => ring.preferenceList(partition, n).primaries,
  });
  keepers.absent = new Set(members.slice(0, absent).map(({ member }) => member));
  const affected = Array.from({ length: PARTITIONS }, (_, at) => at).filter((partition) =>
    keepers.areNeeded(partition, 3),
  );
  assert.ok(affected.length > 0);
  assert.deepEqual(keepers.of(0, 'all'), []);
  return affected.map((partition) => keepers.of(partition, 3).map((member) => ring.get(member)!));
}

test('SB-2 keepers are in distinct zones while enough zones are left', () => {
  const zoned = (at: number): Partial<RingMember> => ({ zone: `z${Math.floor(at / 3)}` });
  for (const chosen of choose(9, 2, zoned)) assert.equal(new Set(chosen.map(({ zone }) => zone)).size, 3);
  for (const chosen of choose(9, 3, zoned)) assert.equal(chosen.length, 3);
});

test('SB-2 a member stands by for another one on its machine, and no machine counts twice', () => {
  for (const chosen of choose(6, 1, (at) => ({ machine: `pc${at % 3}` })))
    assert.deepEqual(chosen.map(({ machine }) => machine).sort(), ['pc0', 'pc1', 'pc2']);
});

test('SB-2 keepers are found beyond the end of the preference list', () => {
  for (const chosen of choose(40, 37, () => ({})))
    assert.deepEqual(chosen.map(({ member }) => member).sort(), ['m37', 'm38', 'm39']);
});
