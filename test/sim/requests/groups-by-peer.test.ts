/** SC-178, SC-197 to SC-201, QP-8, CV-11: batches in a team whose keys have many sets of owners. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { decodeObject } from '../../../p2p/causality/object-codec.ts';
import type { Outcome } from '../../../p2p/kernel/commands.ts';
import { KEYS_IN_GROUP, MESSAGES_IN_BATCH } from '../../../p2p/wire/limits.ts';
import { CoordinatorChoice } from '../../../p2p/writes/coordinator-choice.ts';
import { gets, keysIn, keysOf, LargeTeam, puts, type Sent, shown } from './large-team.ts';

const MIB = 1024 * 1024;

/** Shared by the tests that leave no fault behind. */
let shared: LargeTeam | undefined;
const twelve = (): LargeTeam => (shared ??= new LargeTeam(12));

const withIds = (keys: readonly string[]) => puts(keys).map((put) => ({ ...put, writeId: `id-${put.key}` }));

function messagesPerKey(sent: readonly Sent[], keys: readonly string[]): number {
  return sent.filter(({ message }) => /^(forward-put|replicate|read)/.test(message.kind)).length / keys.length;
}

function assertAtMost(count: number, most: number, what: string): string {
  const text = `${count.toFixed(2)} ${what}`;
  assert.ok(count <= most, `${text}, over the bound of ${most}`);
  return text;
}

test('SC-198 among twelve members, the keys of a large batch share their messages and commits', (t) => {
  const team = twelve();
  const keys = team.newKeys(1_000);
  const commits = [...team.members.values()].map(({ disk }) => t.mock.method(disk, 'commit').mock);
  let sent = team.record();
  team.write('ada', puts(keys));
  team.untilStored(keys);
  const commitCount = commits.reduce((sum, mock) => sum + mock.callCount(), 0);
  // Three of four puts are forwarded, which alone makes 1.5 messages a key.
  t.diagnostic(assertAtMost(messagesPerKey(sent, keys), 2.2, 'messages for a put'));
  t.diagnostic(assertAtMost(commitCount / keys.length, 0.3, 'commits for a put'));

  sent = team.record();
  assert.deepEqual(team.batch('ada', gets(keys, { bytesMax: 1_024 })).map(shown), keys);
  t.diagnostic(assertAtMost(messagesPerKey(sent, keys), 0.25, 'messages for a get with a bound'));

  sent = team.record();
  assert.deepEqual(team.batch('ada', gets(keys)).map(shown), keys);
  t.diagnostic(assertAtMost(messagesPerKey(sent, keys), 1.5, 'messages for a get without a bound'));
});

// @tier ci, portable
test('SC-199 a wave fills its groups and batch messages, and exceeds the limit of neither', () => {
  const team = twelve();
  team.write('ada', puts(team.newKeys(256)));
  const keys = team.forwardedKeys(600);
  const sent = team.record();
  let longest = 0;
  team.onFrame = (_from, _to, frame) => {
    if (frame.kind === 'batch') longest = Math.max(longest, frame.messages.length);
  };
  team.write('ada', puts(keys));
  team.untilStored(keys);
  assert.deepEqual(team.batch('ada', gets(keys, { bytesMax: 1_024 })).map(shown), keys);
  assert.equal(longest, MESSAGES_IN_BATCH);
  for (const kind of ['replicate-group', 'read-group']) {
    const sizes = sent.flatMap(({ message }) => (message.kind === kind ? keysOf(message).length : []));
    const largest = Math.max(...sizes);
    assert.ok(largest > KEYS_IN_GROUP / 2 && largest <= KEYS_IN_GROUP, `a ${kind} has ${largest} keys`);
  }
});

function checkSpread(team: LargeTeam): void {
  const sent = team.record();
  const names = [...team.members.keys()];
  const outcomes = team.batches(names.map((name) => [name, puts(team.newKeys(60))]));
  assert.deepEqual([...new Set(outcomes.map(shown))], ['written']);
  const forwarded = sent.filter(({ message }) => message.kind === 'forward-put');
  const busiest = Math.max(...names.map((name) => forwarded.filter(({ to }) => to === name).length));
  assertAtMost((busiest * names.length) / forwarded.length, 1.7, 'times the mean at the busiest coordinator');
}

// @tier ci, portable
test('QP-8 no coordinator is a hot spot when every member sends', async (t) => {
  const team = twelve();
  checkSpread(team);
  await t.test('caught: every member forwards to the lowest id', ({ mock }) => {
    mock.method(CoordinatorChoice.prototype, 'order', (_: unknown, owners: readonly string[]) => owners.toSorted());
    assert.throws(() => checkSpread(team), /busiest coordinator/);
  });
});

test("SC-200 a peer's refusal splits only the sets of owners that it is in", () => {
  const team = new LargeTeam(6);
  const keys = team.newKeys(40, (owners) => owners.includes('ada'));
  const ofBen = keys.filter((key) => team.owners(key).includes('ben'));
  assert.ok(ofBen.length > 1 && ofBen.length < keys.length - 1);
  team.member('ben').disk.isFull = true;
  const adopted: string[] = [];
  const { puts: coordinator } = team.node('ada').requests;
  const adopt = coordinator.adopt.bind(coordinator);
  coordinator.adopt = (put) => (adopted.push(put.request.ref.key), adopt(put));
  const sent = team.record();
  team.write('ada', puts(keys, { w: 'all', sloppy: true }));
  assert.deepEqual(keysIn(sent, 'replicate-group'), keys);
  assert.deepEqual(adopted.toSorted(), ofBen);
  assert.deepEqual(keysIn(sent, 'replicate'), ofBen);
  assert.deepEqual(team.batch('ada', gets(keys)).map(shown), keys);
});

test('SC-201 CV-11 forwarded puts form a group, and keep their write ids', () => {
  const team = twelve();
  const keys = team.forwardedKeys(20);
  const sent = team.record();
  team.write('ada', withIds(keys));
  team.untilStored(keys);
  const fromBen = sent.filter(({ from }) => from === 'ben');
  assert.deepEqual([keysIn(fromBen, 'replicate-group'), keysIn(sent, 'replicate')], [keys, []]);
  for (const name of ['ada', 'fay', 'lea']) team.write(name, withIds(keys));
  for (const key of keys) {
    const { siblings } = decodeObject(team.member('ben').disk.objects.get(team.ref(key).id)!.bytes);
    assert.deepEqual(
      siblings.map(({ writeId }) => writeId),
      [`id-${key}`],
    );
  }
});

test('CV-11 two coordinators that race on one write id make one version', () => {
  const team = twelve();
  const keys = team.newKeys(
    20,
    (owners) => owners.includes('ben') && !owners.includes('ada') && !owners.includes('cleo'),
  );
  const sent = team.record();
  const outcomes = team.batches([
    ['ada', withIds(keys)],
    ['cleo', withIds(keys)],
  ]);
  assert.deepEqual([...new Set(outcomes.map(shown))], ['written']);
  const byBen = sent.filter(({ from }) => from === 'ben');
  const byOthers = sent.filter(({ from }) => from !== 'ben');
  assert.deepEqual(
    [keysIn(byBen, 'replicate-group', 'replicate'), keysIn(byOthers, 'replicate-group', 'replicate')],
    [keys, keys],
  );
  assert.ok(keysIn(byOthers, 'replicate-group').length > 0);
  const readAll = (): readonly string[] => team.batch('dan', gets(keys, { r: 'all' })).map(shown);
  assert.deepEqual(readAll(), keys);
  // The context of either attempt replaces both.
  overwrite(team, keys, outcomes, 'later');
  assert.deepEqual([...new Set(readAll())], ['later']);
});

function overwrite(team: LargeTeam, keys: readonly string[], earlier: readonly Outcome[], text: string) {
  const commands = puts(keys, { value: new TextEncoder().encode(text) }).map((put, index) => {
    const outcome = earlier[index];
    return outcome?.kind === 'written' ? { ...put, context: outcome.context } : assert.fail(put.key);
  });
  return team.write('ada', commands);
}

function checkReserve(team: LargeTeam): void {
  const keys = team.forwardedKeys(8);
  team.node('ben').local.diskReserve.measured(10 * MIB);
  const sent = team.record();
  team.write('ada', puts(keys));
  const toBen = sent.filter(({ to }) => to === 'ben');
  assert.deepEqual(keysIn(toBen, 'forward-put'), keys);
  const stored = keys.filter((key) => team.holders(team.ref(key)).includes('ben'));
  assert.deepEqual(stored, [], 'the puts used the reserve');
}

test('SC-201 forwarded puts leave the disk reserve of their coordinator alone', async (t) => {
  const team = new LargeTeam(5);
  checkReserve(team);
  await t.test('caught: a put forgets in its group that it was forwarded', () => {
    const { putGroups } = team.node('ben').requests;
    const add = putGroups.add.bind(putGroups);
    putGroups.add = ({ isForwarded: _, ...request }) => add(request);
    assert.throws(() => checkReserve(team), /used the reserve/);
  });
});

function checkLateForwards(team: LargeTeam): void {
  const keys = team.forwardedKeys(4);
  team.member('ben').freeze();
  let written = team.write('ada', puts(keys));
  team.until('ben is seen as offline', () => team.core('ada').team.liveness('ben') !== 'alive');
  // An object remembers fewer write ids than this.
  for (let edit = 1; edit <= 12; edit += 1) written = overwrite(team, keys, written, `edit ${edit}`);
  team.member('ben').thaw(false);
  team.until('ben is seen as online', () => team.core('ada').team.liveness('ben') === 'alive');
  const values = team.batch('ada', gets(keys, { r: 'all', sloppy: false })).map(shown);
  assert.deepEqual([...new Set(values)], ['edit 12'], 'an abandoned put was applied');
}

// @tier ci, portable
test('SC-201 CV-11 a waking coordinator discards the puts that were forwarded together', async (t) => {
  checkLateForwards(new LargeTeam(5));
  await t.test('caught: a coordinator takes no forwarded put for late', () => {
    const team = new LargeTeam(5);
    team.core('ben').team.detector.mayBeLate = () => false;
    assert.throws(() => checkLateForwards(team), /abandoned put/);
  });
});

/** `rings/` plays the histories that lead to an uninformed quorum. Here, every member takes each quorum for one. */
function checkUninformed(team: LargeTeam, keys: readonly string[]): void {
  for (const name of team.members.keys())
    team.node(name).handoff.partitionFetcher.confirmations.hasUninformedQuorum = () => true;
  const outcomes = team.batch('ada', puts(keys, { sloppy: false }));
  assert.deepEqual([...new Set(outcomes.map(shown))], ['unreachable'], 'an uninformed quorum accepted a strict put');
  assert.deepEqual(
    keys.flatMap((key) => team.holders(team.ref(key))),
    [],
    'an uninformed quorum stored a strict put',
  );
  team.write('ada', puts(keys, { sloppy: true }));
}

test('SC-201 TR-47 an uninformed quorum refuses strict puts that were forwarded together', async (t) => {
  const team = new LargeTeam(5);
  checkUninformed(team, team.forwardedKeys(8));
  await t.test('caught: every forwarded put joins a group', () => {
    team.node('ben').requests.puts.mayBeOverlooked = () => false;
    assert.throws(() => checkUninformed(team, team.forwardedKeys(8)), /uninformed quorum/);
  });
});
