// @tier ci
/** Failure detection, requests and catching up at the quiet pace of gossip. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { DEFAULT_CONFIG } from '../../../p2p/config.ts';
import type { Command } from '../../../p2p/kernel/commands.ts';
import { Lab } from '../world/lab.ts';
import { SeededRandom } from '../world/random.ts';

const namesOf = (size: number): string[] => ['ada', 'ben', ...Array.from({ length: size - 2 }, (_, at) => `m${at}`)];
const isQuiet = (lab: Lab, name: string): boolean => lab.core(name).team.detector.isQuiet;

function settledTeam(size: number, { isAttended = false, seed = 1 } = {}): Lab {
  const lab = new Lab({ up: namesOf(size), config: DEFAULT_CONFIG, partitions: 8, seed });
  for (const member of lab.members.values()) member.feed({ kind: 'attended', isAttended });
  lab.fill('notes', 8);
  lab.run(55_000);
  assert.equal(isQuiet(lab, 'ada'), !isAttended);
  return lab;
}

const ENDINGS: Readonly<Record<string, (lab: Lab) => unknown>> = {
  'a window': (lab) => lab.member('ada').feed({ kind: 'attended', isAttended: true }),
  'a call': (lab) => lab.ask('ada', { kind: 'get', bucket: 'notes', key: 'k0' }),
  "a teammate's write": (lab) => lab.put('notes', 'new', 'text', 'ben'),
  'a closed connection': (lab) => lab.member('ben').stop(),
};

for (const [cause, act] of Object.entries(ENDINGS))
  test(`MB-194 ${cause} ends the quiet pace`, () => {
    const lab = settledTeam(3);
    let beats = 0;
    lab.onMessage = (from, _to, { kind }) => void (beats += Number(from === 'ada' && kind === 'gossip-beat'));
    act(lab);
    lab.run(5_500);
    assert.ok(beats >= 5, `${beats} beats`);
  });

/** Members change their pace at random, and finally a quarter of them freeze. */
function checkSuspicions(size: number): void {
  const up = namesOf(size);
  const lab = new Lab({ up, config: DEFAULT_CONFIG, partitions: 8 });
  const random = new SeededRandom(size, 'paces');
  const watch = (names: readonly string[], ms: number): void => {
    for (let atMs = 0; atMs < ms; atMs += 250) {
      lab.run(250);
      for (const by of names) {
        const [{ detector }, { nowMs }] = [lab.core(by).team, lab.member(by).now()];
        const suspected = names.find((of) => of !== by && detector.liveness(of, nowMs) !== 'alive');
        assert.equal(suspected, undefined, `${by} suspects ${suspected} at ${lab.queue.nowMs} ms`);
      }
    }
  };
  const calm = (): void => {
    for (const name of up) lab.member(name).feed({ kind: 'attended', isAttended: false });
    watch(up, 70_000);
    assert.ok(up.filter((name) => isQuiet(lab, name)).length > up.length * 0.8, 'the team is quiet');
  };
  calm();
  for (let turn = 0; turn < 30; turn += 1) {
    for (const name of up.filter(() => random.chance(0.15)))
      lab.member(name).feed({ kind: 'attended', isAttended: random.chance(0.4) });
    if (random.chance(0.2)) assert.equal(lab.put('notes', `k${turn}`, 'text', random.pick(up))?.kind, 'written');
    watch(up, random.between(250, 7_000));
  }
  calm();
  const frozen = up.slice(-Math.floor(size / 4));
  const running = up.filter((name) => !frozen.includes(name));
  for (const name of frozen) lab.member(name).freeze();
  const unnoticed = new Set(running.flatMap((by) => frozen.map((of) => [by, of] as const)));
  for (let atMs = 0; atMs < 35_000; atMs += 250) {
    watch(running, 250);
    for (const pair of unnoticed) {
      const [{ detector }, { nowMs }] = [lab.core(pair[0]).team, lab.member(pair[0]).now()];
      if (detector.liveness(pair[1], nowMs + 250) !== 'alive') unnoticed.delete(pair);
    }
  }
  assert.deepEqual([...unnoticed], []);
}

test('MB-195 among 12 with changing paces, only frozen members are suspected', () => checkSuspicions(12));

// @tier full
test('MB-195 among 50 with changing paces, only frozen members are suspected', () => checkSuspicions(50));

test('MB-195 a member that only others reach is never down', () => {
  const lab = settledTeam(3);
  lab.network.block([['ada', 'ben']]);
  for (let second = 0; second < 120; second += 1) {
    lab.run(1_000);
    assert.notEqual(lab.core('ada').team.liveness('ben'), 'down');
  }
  assert.ok(lab.core('ada').team.detector.isIndirect('ben', lab.member('ada').now().nowMs));
});

for (const size of [3, 6])
  test(`MB-196 among ${size}, a frozen member fails no first request after a quiet time`, () => {
    for (const frozenMs of [0, 4_000, 9_000, 14_000, 22_000]) {
      const lab = settledTeam(size);
      lab.member('ben').freeze();
      lab.run(frozenMs);
      const commands = [...lab.keys.values()].flatMap(({ bucket, key }): Command[] => [
        { kind: 'get', bucket, key },
        { kind: 'put', bucket, key, value: new Uint8Array(1), contentType: 'text/plain' },
      ]);
      commands.push({ kind: 'list', bucket: 'notes', prefix: '', limit: 100 });
      const outcomes: (string | undefined)[] = [];
      for (const [at, command] of commands.entries())
        lab.member('ada').execute(command, (outcome) => (outcomes[at] = outcome?.kind));
      lab.run(DEFAULT_CONFIG.requestTimeoutMs);
      assert.deepEqual(
        outcomes,
        commands.map(({ kind }) => (kind === 'get' ? 'read' : kind === 'put' ? 'written' : 'listed')),
      );
    }
  });

for (const absence of ['shutdown', 'sleep'])
  test(`MB-196 after a ${absence}, a laptop catches up with a quiet team as fast as with any other`, (t) => {
    const catchUpMs = (isAttended: boolean, seed: number): number => {
      const lab = settledTeam(5, { isAttended, seed });
      const ben = lab.member('ben');
      const reconnect = lab.isolate('ben');
      if (absence === 'sleep') ben.freeze();
      else ben.stop();
      lab.fill('notes', 40);
      lab.run(100_000);
      assert.equal(isQuiet(lab, 'ada'), !isAttended);
      if (absence === 'sleep') ben.thaw(true);
      else ben.start();
      reconnect();
      // Dialling is the transport's work, and takes a random time here.
      lab.until('ben is connected', () => lab.core('ben').team.detector.connectedMembers().size === 4);
      return lab.until('ben has caught up', () => lab.difference() === undefined);
    };
    // At either pace, about one seed in four needs a further step of the poll.
    const seeds = Array.from({ length: 12 }, (_, index) => index + 1);
    const [usual, quiet] = [true, false].map((is) => Math.max(...seeds.map((seed) => catchUpMs(is, seed))));
    t.diagnostic(`${quiet} ms, and ${usual} ms at the usual pace`);
    assert.ok(quiet! <= usual!);
  });
