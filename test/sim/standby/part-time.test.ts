// @tier ci, portable
/** A device that is seldom on has a date that lags by months, and is a standby nevertheless. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { DEFAULT_CONFIG } from '../../../p2p/config.ts';
import { DAY_MS, FIVE, Office, ROUND_MS } from './office.ts';

const FOUR = FIVE.slice(0, 4);
/** Stands for the hour that a device must be online. */
const ONLINE_MS = 10 * ROUND_MS;

/** All dates lag by twelve weeks, and dan has just died. */
function lagging(): Office {
  const { dateFollowsBy } = DEFAULT_CONFIG;
  const office = new Office({ up: FOUR, config: { dateFollowsBy, standbyOnlineMs: ONLINE_MS } });
  // The calendar is saved every five minutes.
  office.run(300_000);
  office.pass(84);
  office.kill('dan');
  return office;
}

test('SB-11 a lagging standby pulls after an hour, and raises no alarm', () => {
  const office = lagging();
  office.pass(6);
  office.run(2 * ONLINE_MS);
  assert.deepEqual(office.counts(), [2, 3]);
  // The jump is a sleep, after which the hour begins again.
  office.pass(30);
  assert.deepEqual(office.counts(), [2, 3]);
  office.until('the copies are restored', () => office.counts().join() === '3', 2 * ONLINE_MS);
  for (const name of office.living)
    assert.deepEqual([office.absent(name), office.member(name).node?.membership.absences.long], [[], []]);
  office.member('dan').start();
  office.until('the surplus copies are gone', () => office.stray() === undefined);
  office.pass(0);
  assert.equal(office.stray(), undefined);
});

test('SB-11 a lagging standby remembers its pulls after a restart', () => {
  const office = lagging();
  office.pass(8);
  const { partition } = [...office.keys.values()].find((ref) => !office.primaries(ref).includes('ben'))!;
  const isPulled = () => office.member('ben').node!.handoff.standby.copies.isComplete('ben', partition, 3) === true;
  office.until('ben has pulled', isPulled, 2 * ONLINE_MS);
  office.run(ROUND_MS);
  office.kill('ben');
  office.member('ben').start();
  office.pass(0);
  assert.ok(isPulled());
});

// @tier full: simulates hours with the default intervals
test('SB-11 a weekly laptop restores the copies on its first use after day 7', () => {
  const office = new Office({ up: FOUR, config: DEFAULT_CONFIG });
  office.run(300_000);
  office.pass(84);
  office.kill('dan', 'ben');
  office.pass(8);
  office.member('ben').start();
  office.until('the copies are restored', () => office.counts().join() === '3', DAY_MS / 8);
});
