/** Members of different releases must agree on every owner. Release 0.6.0 computed these hashes; never update them. */
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { test } from 'node:test';
import { boundLoads } from '../../../../p2p/ring/bounded-loads.ts';
import { Placement } from '../../../../p2p/ring/placement.ts';
import type { RingMember } from '../../../../p2p/ring/ring-member.ts';

type Traits = (index: number) => Partial<RingMember>;

const equal: Traits = () => ({});
const weights: Traits = (index) => ({ weight: [1, 0.5, 4, 0, 16, 2, 0.25][index % 7]! });
const zones: Traits = (index) => ({ zone: ['a', 'a', 'b', 'c', 'a'][index % 5] });
const machines: Traits = (index) => ({ machine: `machine ${index % 9}` });
const mixed: Traits = (index) => ({
  ...weights(index),
  ...machines(index),
  ...(index % 4 > 0 && zones(index)),
  seed: index,
});

const hashOf = (value: unknown): string =>
  createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, 16);

for (const [name, traits, size, partitions, hash] of [
  ['a small team', equal, 4, 1024, '4301846e562fefcf'],
  ['more members than a walk meets', equal, 60, 256, '43c596cd9fb7cbe9'],
  ['more members than partitions', equal, 100, 32, '99258e0498be960b'],
  ['weights', weights, 15, 256, 'e6152ffe4b0246f3'],
  ['many partitions for each member', weights, 6, 1024, 'f1a3bff10c78419d'],
  ['zones', zones, 16, 256, 'b3f884070c5b8c58'],
  ['shared machines', machines, 14, 256, 'bd7e15bdbbdcd405'],
  ['weights, zones, shared machines and seeds', mixed, 24, 128, '5fa6f38c8d8f4da0'],
] as const)
  // @tier ci, portable
  test(`RG-30 placement equals that of 0.6 with ${name}`, () => {
    const members = Array.from({ length: size }, (_, index): RingMember => ({
      member: `member ${index}`,
      machine: `machine ${index}`,
      zone: undefined,
      weight: 1,
      ...traits(index),
    }));
    const placement = new Placement(members, partitions);
    const lists = ([1, 2, 3, 5, 'all'] as const).map((n) =>
      Array.from({ length: partitions }, (_, partition) => placement.preferenceList(partition, n)),
    );
    assert.equal(hashOf([placement.version, lists]), hash);
  });

test('RG-30 ties between equally cheap moves are broken as in 0.6', () => {
  const bounds = Array.from({ length: 11 }, () => ({ least: 17, most: 18 }));
  const holders = [2, 4, 11].map((zoneCount) => {
    const walks = Array.from({ length: 64 }, (_, partition) =>
      Array.from({ length: 6 }, (__, rank) => {
        const member = ((partition % 3) + rank * (1 + (partition % 4))) % bounds.length;
        return { member, distance: 0, zone: member % zoneCount };
      }),
    );
    return boundLoads(
      walks,
      walks.map(() => [0, 1, 2]),
      bounds,
    );
  });
  assert.equal(hashOf(holders), '612ee1972ab1bb89');
});
