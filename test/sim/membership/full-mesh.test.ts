// @tier ci, portable
/** Failure and clone detection in a full mesh, where few heartbeats are relayed and none is broadcast. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { HEARTBEATS_PER_BOOT } from '../../../p2p/bounds.ts';
import { Lab } from '../world/lab.ts';

function teamOf(size: number): Lab {
  const up = ['ada', 'ben', ...Array.from({ length: size - 2 }, (_, index) => `m${index}`)];
  return new Lab({ up, buckets: {}, partitions: 4 });
}

function throughout(lab: Lab, ms: number, check: () => void): void {
  for (let atMs = 0; atMs < ms; atMs += 100) {
    lab.run(100);
    check();
  }
}

test('MB-22 an idle exchange relays at most three heartbeats', () => {
  const lab = teamOf(12);
  const most = new Map<string, number>();
  lab.onMessage = (_from, _to, message) => {
    assert.notEqual(message.kind, 'heartbeat');
    if ('news' in message) most.set(message.kind, Math.max(most.get(message.kind) ?? 0, message.news.length));
  };
  lab.run(10_000);
  assert.deepEqual(Object.fromEntries(most), { 'gossip-beat': 2, 'gossip-beat-reply': 1 });
});

for (const size of [3, 4, 12]) {
  // @tier ci
  test(`MB-23 among ${size}, only the hung members are suspected`, () => {
    const lab = teamOf(size);
    const running = [...lab.members.keys()];
    const hung = running.splice(0, Math.floor(size / 3));
    const suspected = new Set<string>();
    const contactedMs = new Map<string, number>();
    lab.onMessage = (from, to, { kind }) => {
      if (kind !== 'gossip-beat' || hung.includes(to)) return;
      const { nowMs } = lab.queue;
      assert.ok(nowMs - (contactedMs.get(`${from} ${to}`) ?? nowMs) < 4_500, `${from} has not contacted ${to} in time`);
      contactedMs.set(`${from} ${to}`, nowMs);
    };
    lab.run(3_000);
    for (const name of hung) lab.member(name).freeze();
    throughout(lab, 9_000, () => {
      for (const by of running)
        for (const of of lab.members.keys())
          if (lab.core(by).team.liveness(of) !== 'alive') suspected.add(`${by} ${of}`);
    });
    assert.deepEqual(suspected, new Set(running.flatMap((by) => hung.map((of) => `${by} ${of}`))));
  });

  // @tier ci
  test(`MB-9 among ${size}, a member that only others reach is never down`, () => {
    const lab = teamOf(size);
    lab.network.block([['ada', 'ben']]);
    throughout(lab, 40_000, () => assert.notEqual(lab.core('ada').team.liveness('ben'), 'down'));
    assert.equal(lab.core('ada').team.liveness('ben'), 'suspect');
  });

  test(`MB-26 among ${size}, a later boot is relayed to its member`, () => {
    const lab = teamOf(size);
    lab.network.block([['ada', 'ben']]);
    const { heartbeats } = lab.core('ada').team;
    const later = heartbeats.of('ada') + HEARTBEATS_PER_BOOT;
    lab.core('ben').team.heartbeats.merge('ada', later, 'clone');
    lab.until('ada overtakes the other boot', () => heartbeats.of('ada') > later, 10_000);
  });
}
