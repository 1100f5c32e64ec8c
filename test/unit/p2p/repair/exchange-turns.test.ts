/** Anti-entropy with full replication: each key is sent to a member about once. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ExchangeResult } from '../../../../p2p/repair/exchange.ts';
import { ExchangeTurns } from '../../../../p2p/repair/exchange-turns.ts';
import { repairNow } from '../../../../p2p/repair/repair-now.ts';
import { PARTS_BUCKET } from '../../../../p2p/buckets.ts';
import { Lab } from '../../../sim/world/lab.ts';

const TEAM = ['ada', 'ben', 'cleo', 'dan', 'eve', 'fay'];
const KEYS = 40;

/** Ada writes while all others are offline; then the named members return together. */
function returning(names: readonly string[]): { readonly lab: Lab; readonly travelled: () => number } {
  const lab = new Lab({ up: TEAM, buckets: { notes: 'all' } });
  for (const name of TEAM.slice(1)) lab.member(name).crash();
  lab.until("ada's peers are offline", () => lab.core('ada').team.alivePeers().length === 0);
  for (let index = 0; index < KEYS; index += 1) lab.put('notes', `k${index}`, 'v', 'ada', { w: 'any' });
  // Hints would deliver the keys without anti-entropy.
  lab.member('ada').disk.hints.clear();
  let count = 0;
  lab.onMessage = (_from, _to, message) => {
    if (message.kind === 'fetch-keys-reply') count += message.objects.length;
    else if (message.kind === 'replicate' && !message.asPrimary) count += 1;
  };
  for (const name of names) lab.member(name).start();
  return { lab, travelled: () => count };
}

// @tier ci, portable
test('AE-40 a returning member receives each key once, however many peers have it', () => {
  const { lab, travelled } = returning(TEAM.slice(1, 5));
  lab.until('the online members have all keys', () =>
    TEAM.slice(1, 5).every((name) => lab.member(name).disk.objects.size === KEYS),
  );
  lab.run(20_000);
  const before = travelled();
  lab.member('fay').start();
  lab.until('fay has all keys', () => lab.difference() === undefined, 10_000);
  lab.run(20_000);
  assert.ok(travelled() - before < 1.5 * KEYS, `${travelled() - before} objects were sent for ${KEYS} keys`);
});

// @tier ci
test('AE-40 members that return together all get everything', () => {
  const { lab, travelled } = returning(TEAM.slice(1));
  lab.until('all replicas have all keys', () => lab.difference() === undefined, 30_000);
  assert.ok(
    travelled() < 2 * KEYS * (TEAM.length - 1),
    `${travelled()} objects were sent for ${KEYS} keys to ${TEAM.length - 1} members`,
  );
});

// @tier ci
test('AE-7 a repair on demand waits for its turn', () => {
  const { lab } = returning(TEAM.slice(1));
  lab.until('all members are online', () => lab.core('fay').team.alivePeers().length === TEAM.length - 1);
  const repaired = lab.ask('fay', { kind: 'repair' });
  assert.ok(repaired?.kind === 'repaired' && repaired.partitions > 0);
  assert.equal(lab.member('fay').disk.objects.size, KEYS);
});

test('AE-40 a repair on demand names the peers that were busy', () => {
  const lab = new Lab({ up: TEAM, buckets: { notes: 'all' } });
  const { team } = lab.core('ada');
  const nothing: ExchangeResult = { status: 'complete', partitions: 1, differing: 0, repaired: 0 };
  const exchange = {
    round: (peer: string, _scopes: unknown, done: (result: ExchangeResult) => void) =>
      done(peer === 'dan' ? { ...nothing, status: 'partial' } : nothing),
  };
  const outcomes: unknown[] = [];
  repairNow(team, exchange, undefined, ({ leftOut }) => outcomes.push(leftOut));
  assert.deepEqual(outcomes, [['dan']]);
});

test('AE-40 a member waiting for its turn does not repeat other comparisons', (context) => {
  const lab = new Lab({ up: TEAM, buckets: { notes: 'all', stock: 3 }, config: { exchangeIntervalMs: 3_600_000 } });
  lab.member('fay').crash();
  lab.until('fay is offline', () => !lab.core('ada').team.alivePeers().includes('fay'));
  let compared = 0;
  lab.onMessage = (from, to, message) => {
    compared += Number(from === 'ada' && to === 'fay' && message.kind === 'tree-top' && message.scope.n !== 0);
  };
  context.mock.getter(ExchangeTurns.prototype, 'isBusy', () => true);
  lab.member('fay').start();
  lab.until('ada has started an exchange', () => compared > 0);
  lab.run(20_000);
  assert.equal(compared, 1);
});

test('AE-40 an expired anti-entropy turn cannot be extended', () => {
  const lab = new Lab({ up: ['ada', 'ben'] });
  const turns = new ExchangeTurns(lab.core('ada').kernel, 'ada');
  assert.ok(turns.serve('ben'));
  lab.run(3_000);
  turns.extend('ben', false);
  assert.ok(!turns.isBusy, 'a late reply must not revive an expired turn');
});

test('AE-40 new writes do not extend an anti-entropy turn', () => {
  const lab = new Lab({ up: ['ada', 'ben'], buckets: { notes: 3, [PARTS_BUCKET]: 3 } });
  const meet = lab.isolate('ben');
  lab.until('all members are isolated', () =>
    ['ada', 'ben'].every((name) => lab.core(name).team.alivePeers().length === 0),
  );
  lab.put(PARTS_BUCKET, 'part', 'without a hint', 'ada', { w: 'any' });
  // Hints go both ways, so each member takes a turn for the other.
  for (const name of ['ada', 'ben']) lab.put('notes', name, 'with a hint', name, { w: 'any' });
  meet();
  for (let second = 0; second < 20; second += 1) {
    for (const name of ['ada', 'ben']) lab.put('notes', 'busy', `${second}`, name);
    lab.run(1_000);
  }
  assert.equal(lab.difference(), undefined);
});

test('AE-40 replies to hints do not extend their sender’s anti-entropy turn', () => {
  const lab = new Lab({ up: ['ada', 'ben'] });
  const turns = new ExchangeTurns(lab.core('ada').kernel, 'ada');
  assert.ok(turns.serve('ben'));
  for (const isAnswer of [false, true]) {
    lab.run(1_500);
    turns.extend('ben', isAnswer);
  }
  lab.run(1_000);
  assert.ok(!turns.isBusy);
});
