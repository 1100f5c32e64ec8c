/** SC-205 to SC-207: a batch that fills its member's link waits for the link, and silent owners are still replaced. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { DEFAULT_CONFIG } from '../../../p2p/config.ts';
import type { Outcome } from '../../../p2p/kernel/commands.ts';
import { keysOf, LargeTeam, type Put, puts, shown } from './large-team.ts';

const KEYS = 1_000;
/** A lab's default cuts off every write at 5 s. */
const { requestTimeoutMaxMs } = DEFAULT_CONFIG;
const OPTIONS = { config: { exchangeIntervalMs: 3_600_000, requestTimeoutMaxMs } };
const CARRIERS = new Set(['forward-put', 'replicate', 'replicate-group']);

interface Situation {
  readonly valueBytes: number;
  readonly megabits: number;
  readonly isAfterFastWave?: true;
}

const SITUATIONS: Readonly<Record<string, Situation>> = {
  '1 kB at 2 Mbit/s': { valueBytes: 1_000, megabits: 2 },
  '16 kB at 20 Mbit/s': { valueBytes: 16_000, megabits: 20 },
  '1 kB at 2 Mbit/s after a fast wave': { valueBytes: 1_000, megabits: 2, isAfterFastWave: true },
};

function slowDown(team: LargeTeam, megabits: number): void {
  team.network.shape('ada', { bytesPerSecond: megabits * 125_000, delayMs: 10, queueMs: 200 });
}

/** Counts how often each key's value leaves ada. */
function countCrossings(team: LargeTeam): ReadonlyMap<string, number> {
  const crossings = new Map<string, number>();
  team.onMessage = (from, _to, message) => {
    if (from !== 'ada' || !CARRIERS.has(message.kind)) return;
    for (const key of keysOf(message)) crossings.set(key, (crossings.get(key) ?? 0) + 1);
  };
  return crossings;
}

/** Ada's writes get no reply, as if the peers' disks hung, until the returned function is called. Probes still do. */
function loseWrites(team: LargeTeam): () => void {
  const { kernel } = team.core('ada');
  const send = kernel.send.bind(kernel);
  kernel.send = (to, lane, message) => (CARRIERS.has(message.kind) ? undefined : send(to, lane, message));
  return () => void (kernel.send = send);
}

/** Saves single keys of both kinds while the batch runs: those that ada coordinates, and those that she forwards. */
function saveBeside(team: LargeTeam, how: Partial<Put>): readonly (Outcome | undefined)[] {
  const outcomes: (Outcome | undefined)[] = [];
  const keys = [...team.newKeys(2, (owners) => owners.includes('ada')), ...team.newKeys(6)];
  puts(keys, how).forEach((put, index) => {
    outcomes.push(undefined);
    team.queue.after(50 + 500 * index, () => team.member('ada').execute(put, (one) => void (outcomes[index] = one)));
  });
  return outcomes;
}

function checkBatch(size: number, { valueBytes, megabits, isAfterFastWave }: Situation, sloppy: boolean): void {
  const team = new LargeTeam(size, OPTIONS);
  const how = { value: new Uint8Array(valueBytes), sloppy };
  if (isAfterFastWave) {
    const earlier = team.newKeys(DEFAULT_CONFIG.batchKeysAtOnce);
    team.write('ada', puts(earlier, how));
    team.untilStored(earlier);
  }
  slowDown(team, megabits);
  const crossings = countCrossings(team);
  const keys = team.newKeys(KEYS);
  const saves = saveBeside(team, how);
  const failed = team.batch('ada', puts(keys, how)).filter(({ kind }) => kind !== 'written');
  assert.equal(failed.length, 0, `${failed.length} puts failed`);
  team.untilStored(keys);
  // Hints would be sent by now.
  team.run(2 * DEFAULT_CONFIG.requestTimeoutMs);
  assert.deepEqual(new Set(saves.map((one) => one && shown(one))), new Set(['written']));
  const resent = [...crossings].filter(([key, count]) => count > (team.owners(key).includes('ada') ? 2 : 1));
  assert.equal(resent.length, 0, `${resent.length} values were sent again`);
}

for (const [name, situation] of Object.entries(SITUATIONS))
  for (const size of [3, 5, 8])
    // @tier ci, portable
    test(`SC-205 ${size} members write a batch once: ${name}`, () => checkBatch(size, situation, size === 5));

// @tier ci, portable
test('SC-206 waves shrink to what a slow link carries, so that a read beside them succeeds', () => {
  const team = new LargeTeam(3, OPTIONS);
  slowDown(team, 2);
  const value = new Uint8Array(16_000);
  team.write('ada', puts(team.newKeys(16), { value }));
  const keys = team.newKeys(100);
  team.member('ada').execute({ kind: 'batch', commands: puts(keys, { value }) }, () => undefined);
  team.run(100);
  assert.equal(team.ask('ada', { kind: 'get', bucket: 'notes', key: 'other', r: 'all' })?.kind, 'read');
});

// @tier ci, portable
test('SC-207 a batch on a fast link replaces a frozen owner after the hedge delay', () => {
  const team = new LargeTeam(5, OPTIONS);
  team.member('ben').freeze();
  const keys = team.newKeys(200, (owners) => owners.includes('ada') && owners.includes('ben'));
  const startedMs = team.queue.nowMs;
  team.write('ada', puts(keys, { value: new Uint8Array(1_000), w: 'all', sloppy: true }));
  assert.ok(team.queue.nowMs - startedMs < 1.5 * DEFAULT_CONFIG.hedgeAfterMs);
});

// @tier ci, portable
test('SC-207 a batch that no peer answers fails at its usual timeout', () => {
  const team = new LargeTeam(3, OPTIONS);
  for (const name of ['ben', 'cleo']) team.member(name).freeze();
  const startedMs = team.queue.nowMs;
  const outcomes = team.batch('ada', puts(team.newKeys(200), { value: new Uint8Array(4_000) }));
  assert.deepEqual(new Set(outcomes.map(shown)), new Set(['unreachable']));
  assert.ok(team.queue.nowMs - startedMs < DEFAULT_CONFIG.requestTimeoutMs + DEFAULT_CONFIG.hedgeAfterMs);
});

// @tier ci, portable
test('SC-207 a batch that no peer has answered delays no suspicion once the peers are back', () => {
  const team = new LargeTeam(3, OPTIONS);
  const heal = loseWrites(team);
  for (const name of ['ben', 'cleo']) team.member(name).freeze();
  team.batch('ada', puts(team.newKeys(200), { value: new Uint8Array(4_000) }));
  for (const name of ['ben', 'cleo']) team.member(name).thaw(false);
  heal();
  const liveness = (): string => team.core('ada').team.liveness('ben');
  team.until('ben is alive', () => liveness() === 'alive');
  team.member('ben').freeze();
  team.until('ben is suspected', () => liveness() === 'suspect', DEFAULT_CONFIG.suspectAfterMs + 2_000);
});

// @tier ci, portable
test('SC-205 writes that are never answered leave no backlog beyond the longest timeout', () => {
  const team = new LargeTeam(3, OPTIONS);
  loseWrites(team);
  team.batch('ada', puts(team.newKeys(32), { value: new Uint8Array(120_000), timeoutMs: 1_000 }));
  team.run(requestTimeoutMaxMs);
  const { kernel, team: state } = team.core('ada');
  assert.equal(state.backlog.waitMs(kernel.now.nowMs), 0);
});

// @tier ci, portable
test('SC-205 a write that is forwarded and then coordinated here waits for the backlog only once', () => {
  const team = new LargeTeam(5, OPTIONS);
  loseWrites(team);
  const value = new Uint8Array(120_000);
  const commands = puts(
    team.newKeys(32, (owners) => owners.includes('ada')),
    { value },
  );
  team.member('ada').execute({ kind: 'batch', commands }, () => undefined);
  team.run(100);
  const startedMs = team.queue.nowMs;
  const [put] = puts(team.forwardedKeys(1), { sloppy: true });
  assert.equal(team.ask('ada', put ?? assert.fail())?.kind, 'unreachable');
  assert.ok(team.queue.nowMs - startedMs <= 30_000 + DEFAULT_CONFIG.requestTimeoutMs);
});
