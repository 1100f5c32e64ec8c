// @tier full: a long simulation; the random seeds check the same invariants
/** MB-22 at several team sizes: news spreads in O(log n) rounds, with bounded traffic and no false alarms. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { measureGossip } from '../reports/gossip-scale.ts';

/**
 * Limit on gossip rounds divided by log₂ of the team size. Measured: at most 0.4, up to 10,000 members and 10 % message
 * loss.
 */
const ROUNDS_A_DOUBLING_MAX = 0.75;
const BYTES_A_SECOND_MAX = 6_000;
/** Counts both the exchanges that a member starts and those that it answers. */
const MESSAGES_A_SECOND_MAX = 9;

for (const [members, loss] of [
  [8, 0],
  [32, 0],
  [128, 0],
  [256, 0.01],
  [128, 0.1],
] as const) {
  test(`MB-22 a team of ${members} with ${loss * 100} % loss`, () => {
    const figures = measureGossip({ members, loss, seed: members });
    const roundsMax = ROUNDS_A_DOUBLING_MAX * Math.log2(members);
    assert.ok(figures.joinRounds <= roundsMax, `a join took ${figures.joinRounds} rounds`);
    assert.ok(figures.deathRounds <= roundsMax, `detecting a failure took ${figures.deathRounds} rounds`);
    assert.ok(figures.sentMessages <= MESSAGES_A_SECOND_MAX, `a member sent ${figures.sentMessages} messages a second`);
    assert.ok(
      figures.sentBytes <= BYTES_A_SECOND_MAX && figures.receivedBytesMax <= BYTES_A_SECOND_MAX,
      JSON.stringify(figures),
    );
    assert.ok(Number.isFinite(figures.restBeats), 'gossip must converge');
    assert.ok(
      figures.newsGap <= 1.05,
      `the heartbeat gap is ${figures.newsGap} times what the failure detector assumes`,
    );
    assert.equal(figures.falseAlarms, 0);
  });
}
