// @tier ci
/** `npm run sim -- rings --trace 'HISTORY'` replays a history. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Placement } from '../../../p2p/ring/placement.ts';
import type { Tamper } from '../mutants/tamper.ts';
import { enumerate, sample } from './enumerate.ts';
import { RING_MUTANTS } from './mutants.ts';
import { play } from './play.ts';

function playAll(histories: readonly string[]): void {
  const runs = histories.map((history) => ({ history, ...play(history) }));
  const failures = runs.flatMap(({ history, violation }) => (violation ? [`'${history}' ${violation.message}`] : []));
  assert.deepEqual(failures, []);
  assert.ok(runs.some(({ counts }) => counts.writes > 0 && counts.reads > counts.marked + counts.refused));
}

/** An order of events has seven histories, or five with weights. This stride shares no factor with either. */
const STRIDE = 23;

test('TR-47 a sample of the histories of two events keeps the laws of the ring', () =>
  playAll([...enumerate(2), ...enumerate(2, 1, true)].filter((_, at) => at % STRIDE === 0)));

// @tier full: a long simulation
test('the histories of two events keep the laws of the ring', () => playAll(enumerate(2)));

// @tier full: a long simulation
test('the histories of three events keep the laws of the ring', () => playAll(enumerate(3)));

// @tier full: a long simulation
test('TR-47 the histories of two events with a change of weight keep the laws of the ring', () =>
  playAll(enumerate(2, 1, true)));

// @tier full: a long simulation
test('TR-47 the histories of three events with a change of weight keep the laws of the ring', () =>
  playAll(enumerate(3, 1, true)));

// @tier full: a long simulation
test('2,000 histories of five or six events keep the laws of the ring', () => playAll(sample(2_000)));

test('TR-40 TR-41 a displaced owner keeps its doubt, and so does the only owner', () =>
  playAll([
    '4 keys cde:Je cde bde:Le bde bde:Fe bc bcf:Jf bcf',
    '3 keys cd:Jd ad bd:Rd ac ac:La ac be:Je ce bf:Jf bf',
    '5 keys ab:Fa ce bc:Db de df:Jf df df:Rb ef cf:Rc df de:Fd ef',
  ]));

test('TR-47 a change of weight beside departures leaves no read unmarked', () =>
  playAll([
    '4 keys ade:Je ade ade:Za abd abe:Fe ab',
    '4 keys abc:Fa bc bc:Zb bd bc:Fc bd',
    '5 keys ab:Wa ad bd:Rb cd ac:Wa ae',
  ]));

test('TR-47 changes of weight settle beside a dead device, also if a member without weight leaves', () =>
  playAll([
    '4 keys ad:Da bd:Wb cd:Wc',
    '5 keys ae:Wa ae:Da be:Zb',
    '4 keys ad:Za ad:La bd:Db',
    '5 keys abcd:Da abcd be:Zb be:Lb',
  ]));

test('TR-40 a circle of provisional owners settles', () =>
  playAll(['3 keys bd:Jd ad ade:Je abe abe:De ab adf:Jf adf adfg:Jg abfg']));

test('TR-43 TR-44 TR-45 TR-46 TR-47 the histories that catch the mutants keep the laws of the ring', () =>
  playAll([...new Set(RING_MUTANTS.map(({ at }) => at))]));

// @tier full: tests the checkers
test('TR-43 TR-44 TR-45 TR-46 TR-47 each mutant fails a history that passes without it', async (t) => {
  for (const { name, caughtBy, at, tamper } of RING_MUTANTS)
    await t.test(name, () => {
      assert.equal(play(at).violation?.message, undefined);
      assert.equal(play(at, { tamper }).violation?.invariant, caughtBy);
    });
});

test('TR-47 a new owner that has fetched its keys accepts strict writes without its previous owners', () => {
  const history = '4 keys abe:Je bce abe:Ra be';
  const { violation, counts } = play(history);
  assert.equal(violation?.message, undefined);
  const acceptFetched: Tamper['node'] = ({ handoff: { partitionFetcher } }) => {
    const { confirmations } = partitionFetcher;
    const hasQuorum = confirmations.hasUninformedQuorum.bind(confirmations);
    confirmations.hasUninformedQuorum = (ref) => partitionFetcher.isKeyPending(ref) && hasQuorum(ref);
  };
  assert.equal(counts.writes, play(history, { tamper: { node: acceptFetched } }).counts.writes);
});

test('TR-41 a read doubts the ring between an unfinished join and an unfinished leave', (t) => {
  const history = '3 keys ab:La ab bd:Jd cd ad:Da bc';
  assert.equal(play(history).violation?.message, undefined);
  t.mock.method(Placement.prototype, 'differingMembers', () => []);
  assert.equal(play(history).violation?.invariant, 'found');
});
