/** Reads, listings and exports while owners are offline or still fetching, in virtual time. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Command, Outcome } from '../../../../p2p/kernel/commands.ts';
import { keyRef } from '../../../../p2p/ring/position.ts';
import { DEFAULT_SETTINGS } from '../../../../p2p/buckets.ts';
import type { SimOptions } from '../../../sim/plans/options.ts';
import { QUIET } from '../../../sim/plans/options.ts';
import { Simulator, UNWATCHED } from '../../../sim/world/simulator.ts';

const KEYS = Array.from({ length: 40 }, (_, index) => `k${index}`);
const AWAY_MS = 45_000;

function teamOf(members: number, change: Partial<SimOptions> = {}): Simulator {
  const sim = new Simulator({ ...QUIET, members, ...change }, UNWATCHED);
  sim.startAll();
  sim.run(5_000);
  return sim;
}

/** Runs the commands concurrently, and returns the outcomes in order. */
function ask(sim: Simulator, member: string, commands: readonly Command[]): readonly (Outcome | undefined)[] {
  const answers = new Map<number, Outcome | undefined>();
  for (const [index, command] of commands.entries())
    sim.member(member).execute(command, (outcome) => answers.set(index, outcome));
  for (let ms = 0; answers.size < commands.length && ms < 20_000; ms += 10) sim.run(10);
  return commands.map((_, index) => answers.get(index));
}

function writeAll(sim: Simulator, member: string): void {
  const puts = KEYS.map((key): Command => ({
    kind: 'put',
    bucket: 'b',
    key,
    value: new TextEncoder().encode(key),
    contentType: 't/x',
    w: 'all',
  }));
  assert.ok(ask(sim, member, puts).every((outcome) => outcome?.kind === 'written'));
}

function ownersOf(sim: Simulator, key: string): readonly string[] {
  const core = sim.running()[0]?.node?.core;
  return core?.team.placement.preferenceList(keyRef('b', key, QUIET.partitions).partition, 3).primaries ?? [];
}

const reads = (
  keys: readonly string[],
  more: { readonly r?: 'one'; readonly sloppy?: true; readonly policy?: 'client-local' } = {},
): readonly Command[] => keys.map((key) => ({ kind: 'get', bucket: 'b', key, ...more }));
const isFound = (outcome: Outcome | undefined): boolean =>
  outcome?.kind === 'read' && outcome.siblings.some(({ value }) => value !== undefined);
const LIST = { kind: 'list', bucket: 'b', prefix: '', limit: 100 } as const;

/** The number of peers that each read queries initially. */
function askedBy(sim: Simulator, keys: readonly string[]): readonly number[] {
  const under = (): number => sim.member('ada').node?.load().requests ?? 0;
  return keys.map((key) => {
    const before = under();
    let isOver = false;
    sim.member('ada').execute({ kind: 'get', bucket: 'b', key }, () => (isOver = true));
    const asked = under() - before;
    sim.run(1_000);
    assert.ok(isOver);
    return asked;
  });
}

// @tier ci, portable
test('QP-6 a read asks as many owners as it needs', () => {
  const sim = teamOf(3);
  writeAll(sim, 'ada');
  // Once the peers accept groups and the key is cached, a get sends its requests in its first step.
  askedBy(sim, ['k0', 'k0']);
  assert.deepEqual(askedBy(sim, Array<string>(8).fill('k0')).toSorted(), [1, 1, 1, 1, 1, 1, 1, 2]);
});

// @tier ci
test("QP-100 with two of three owners offline, the third one's value is returned", () => {
  const sim = teamOf(5);
  writeAll(sim, 'ada');
  for (const name of ['ada', 'ben']) sim.member(name).crash();
  for (const awayMs of [0, AWAY_MS]) {
    sim.run(awayMs);
    for (const member of ['cleo', 'dan', 'eve']) {
      for (const how of [{ sloppy: true }, { r: 'one' }] as const) {
        const outcomes = ask(sim, member, reads(KEYS, how));
        assert.deepEqual(
          KEYS.filter((_, index) => !isFound(outcomes[index])),
          [],
          `${member} must find every key with ${JSON.stringify(how)} after ${awayMs} ms`,
        );
      }
    }
  }
});

test('QP-101 a refusal counts the copy on this device', () => {
  const sim = teamOf(3);
  writeAll(sim, 'ada');
  for (const name of ['ben', 'cleo']) sim.member(name).crash();
  sim.run(AWAY_MS);
  for (const r of [{}, { r: 2 }, { r: 'quorum' }] as const) {
    const [outcome] = ask(sim, 'ada', [{ kind: 'get', bucket: 'b', key: 'k0', ...r }]);
    assert.ok(outcome?.kind === 'unreachable');
    assert.deepEqual([outcome.needed, outcome.acks, outcome.silent?.toSorted()], [2, 1, ['ben', 'cleo']]);
  }
});

test('QP-101 a read with too few owners is marked stale or refused', () => {
  const sim = teamOf(5);
  writeAll(sim, 'ada');
  for (const name of ['ada', 'ben']) sim.member(name).crash();
  sim.run(AWAY_MS);
  const alive = (key: string): number => ownersOf(sim, key).filter((name) => !['ada', 'ben'].includes(name)).length;
  const outcomes = ask(sim, 'dan', reads(KEYS));
  for (const [index, key] of KEYS.entries()) {
    const outcome = outcomes[index];
    const isAlone = alive(key) < 2 && ownersOf(sim, key).includes('dan');
    assert.equal(outcome?.kind, isAlone ? 'unreachable' : 'read', key);
    if (outcome?.kind === 'read') assert.equal(outcome.isMaybeStale, alive(key) < 2, key);
  }
  // Ada and ben alone could have acknowledged a sloppy write of any key.
  for (const outcome of ask(sim, 'dan', reads(KEYS, { sloppy: true })))
    assert.ok(outcome?.kind === 'read' && outcome.isMaybeStale);
  const unwritten = KEYS.map((key) => `no ${key}`);
  for (const [index, outcome] of ask(sim, 'dan', reads(unwritten)).entries()) {
    const key = unwritten[index] ?? '';
    assert.equal(outcome?.kind, alive(key) < 2 ? 'unreachable' : 'read', key);
    if (outcome?.kind === 'unreachable') assert.deepEqual([...(outcome.silent ?? [])].sort(), ['ada', 'ben']);
  }
});

// @tier ci
test('QP-102 a device restored from a copy serves its records as possibly stale', () => {
  const sim = teamOf(3);
  writeAll(sim, 'ada');
  const image = sim.member('cleo').disk.image();
  sim.run(5_000);
  for (const name of ['ada', 'ben']) sim.member(name).crash();
  sim.member('cleo').restore(image);
  sim.member('cleo').start();
  for (const awayMs of [1_000, AWAY_MS]) {
    sim.run(awayMs);
    const outcomes = ask(sim, 'cleo', [
      ...reads(KEYS),
      ...reads(KEYS, { r: 'one' }),
      ...reads(KEYS, { r: 'one', policy: 'client-local' }),
    ]);
    assert.deepEqual(
      outcomes.filter((outcome) => !(isFound(outcome) && outcome?.kind === 'read' && outcome.isMaybeStale)),
      [],
    );
    const [here, list, buckets, ...exported] = ask(sim, 'cleo', [
      { ...LIST, isHere: true },
      LIST,
      { kind: 'buckets' },
      ...KEYS.map((key): Command => ({ kind: 'export', bucket: 'b', key, acceptsStale: true })),
    ]);
    for (const one of [here, list])
      assert.ok(one?.kind === 'listed' && one.entries.length === KEYS.length && one.isMaybeStale === true);
    assert.ok(buckets?.kind === 'buckets' && buckets.isMaybeStale === true);
    assert.ok(exported.every((outcome) => outcome?.kind === 'exported' && outcome.siblings.length === 1));
  }
});

// @tier ci
test('CQ-100 a thorough listing is complete, or marked as incomplete', () => {
  const sim = teamOf(5);
  const image = sim.member('cleo').disk.image();
  writeAll(sim, 'ada');
  sim.member('cleo').crash();
  sim.member('cleo').restore(image);
  sim.member('ben').crash();
  sim.member('cleo').start();
  for (let turn = 0; turn < 20; turn += 1) {
    for (const member of ['ada', 'dan', 'eve']) {
      const [list] = ask(sim, member, [{ ...LIST, isThorough: true }]);
      assert.ok(list?.kind === 'listed');
      const isWhole = list.entries.length === KEYS.length;
      assert.ok(
        isWhole || list.isMaybeStale === true || list.partial.length > 0,
        `${member} lists only ${list.entries.length} keys without marking the list`,
      );
    }
    sim.run(500);
  }
});

/**
 * A fully replicated folder in which only Ada and Ben have one record and the latest text of another. Both are offline.
 */
function teamWithAbsentWriters(): Simulator {
  const sim = teamOf(5, { buckets: [EVERYWHERE] });
  const put = (key: string, value: string): Command => ({
    kind: 'put',
    bucket: EVERYWHERE.name,
    key,
    value: new TextEncoder().encode(value),
    contentType: 't/x',
  });
  ask(sim, 'ada', [put('old', 'first')]);
  const others = ['cleo', 'dan', 'eve'];
  sim.run(1_000);
  for (const name of others) sim.member(name).crash();
  sim.run(AWAY_MS);
  for (const outcome of ask(sim, 'ada', [put('new', 'one'), put('old', 'second')]))
    assert.ok(outcome?.kind === 'written' && outcome.acks === 2);
  for (const name of ['ada', 'ben']) sim.member(name).crash();
  for (const name of others) sim.member(name).start();
  sim.run(AWAY_MS);
  return sim;
}

const EVERYWHERE: SimOptions['buckets'][number] = { name: 'e', settings: { ...DEFAULT_SETTINGS, n: 'all', w: 2 } };

// @tier ci
test('QP-104 a write that only offline devices may have is not reported missing', () => {
  const sim = teamWithAbsentWriters();
  const bucket = EVERYWHERE.name;
  const get = { kind: 'get', bucket, key: 'new' } as const;
  const away = ['ada', 'ben'];
  const sorted = (members: readonly string[] | undefined): readonly string[] => (members ?? []).toSorted();
  const [missing, old, asFarAsSeen, history, list, exported, imported] = ask(sim, 'cleo', [
    get,
    { ...get, key: 'old' },
    { ...get, r: 'one' },
    { kind: 'history', bucket, key: 'new' },
    { ...LIST, bucket },
    { kind: 'export', bucket, key: 'old' },
    { kind: 'import', bucket, key: 'new', context: '', siblings: [], dryRun: true },
  ]);
  for (const refused of [missing, history])
    assert.deepEqual(refused?.kind === 'unreachable' && [refused.needed, refused.acks, sorted(refused.silent)], [
      4,
      3,
      away,
    ]);
  assert.deepEqual(old?.kind === 'read' && [old.siblings.length, old.isMaybeStale, sorted(old.away)], [1, true, away]);
  assert.deepEqual(
    asFarAsSeen?.kind === 'read' && [asFarAsSeen.siblings.length, asFarAsSeen.isMaybeStale, sorted(asFarAsSeen.away)],
    [0, true, away],
  );
  assert.deepEqual(list?.kind === 'listed' && [list.entries.map(({ key }) => key), sorted(list.away)], [['old'], away]);
  assert.deepEqual(exported?.kind === 'exported' && sorted(exported.away), away);
  assert.deepEqual(imported?.kind === 'imported' && sorted(imported.away), away);

  sim.member('ben').start();
  sim.run(3_000);
  const [found, whole] = ask(sim, 'dan', [get, { ...LIST, bucket }]);
  assert.ok(isFound(found) && found?.kind === 'read' && !found.isMaybeStale);
  assert.ok(whole?.kind === 'listed' && whole.entries.length === 2 && whole.away === undefined);
});

test('QP-101 a read waits for online devices before it is refused', () => {
  const sim = teamOf(4, { buckets: [EVERYWHERE] });
  const bucket = EVERYWHERE.name;
  ask(sim, 'ada', [{ kind: 'put', bucket, key: 'old', value: new Uint8Array(1), contentType: 't/x' }]);
  sim.run(1_000);
  for (const name of ['ada', 'ben']) sim.member(name).crash();
  sim.run(AWAY_MS);
  const get = { kind: 'get', bucket, key: 'old' } as const;
  const [old, asked, missing] = ask(sim, 'dan', [get, { ...get, r: 'quorum' }, { ...get, key: 'none' }]);
  assert.deepEqual(old?.kind === 'read' && [old.siblings.length, old.isMaybeStale, old.away?.toSorted()], [
    1,
    true,
    ['ada', 'ben'],
  ]);
  for (const refused of [asked, missing])
    assert.deepEqual(refused?.kind === 'unreachable' && [refused.needed, refused.acks, refused.silent?.toSorted()], [
      3,
      2,
      ['ada', 'ben'],
    ]);
});

/** Three of eight devices are on, and all have the key `old`. */
function mostlyOffline(): Simulator {
  const sim = teamOf(8, { buckets: [EVERYWHERE] });
  ask(sim, 'ada', [{ kind: 'put', bucket: 'e', key: 'old', value: new Uint8Array(1), contentType: 't/x' }]);
  sim.run(1_000);
  for (const member of sim.running().slice(3)) member.crash();
  sim.run(AWAY_MS);
  return sim;
}

const countsOf = (outcome: Outcome | undefined): unknown =>
  outcome?.kind === 'unreachable' ? [outcome.needed, outcome.acks] : outcome?.kind;

// @tier ci
test('QP-107 a refusal names the replies that this read needs', () => {
  const get = { kind: 'get', bucket: 'e', key: 'old' } as const;
  const outcomes = ask(mostlyOffline(), 'ada', [
    { ...get, r: 'quorum' },
    { ...get, r: 4 },
    { ...get, key: 'none' },
    { kind: 'history', bucket: 'e', key: 'none', r: 'one' },
  ]);
  assert.deepEqual(outcomes.map(countsOf), [
    [5, 3],
    [4, 3],
    [7, 3],
    [7, 3],
  ]);
});

// @tier ci
test('QP-107 a read that cannot meet its quorum waits for slow owners', () => {
  const sim = mostlyOffline();
  const get = { kind: 'get', bucket: 'e', key: 'old' } as const;
  const outcomes = new Map<Command, Outcome | undefined>();
  const commands = [get, { ...get, key: 'none' }];
  for (const name of ['ben', 'cleo']) sim.member(name).freeze();
  for (const command of commands) {
    sim.member('ada').execute(command, (outcome) => outcomes.set(command, outcome));
  }
  sim.run(900);
  for (const name of ['ben', 'cleo']) sim.member(name).thaw(false);
  sim.run(2_000);
  assert.deepEqual(
    commands.map((command) => countsOf(outcomes.get(command))),
    ['read', [7, 3]],
  );
});

test('QP-101 a read that times out names the members that did not reply', () => {
  const sim = teamOf(5, { buckets: [EVERYWHERE] });
  const bucket = EVERYWHERE.name;
  ask(sim, 'ada', [{ kind: 'put', bucket, key: 'old', value: new Uint8Array(1), contentType: 't/x' }]);
  sim.run(1_000);
  for (const name of ['ada', 'ben']) sim.member(name).freeze();
  const [old] = ask(sim, 'dan', [{ kind: 'get', bucket, key: 'old', timeoutMs: 200 }]);
  assert.deepEqual(old?.kind === 'read' && [old.siblings.length, old.isMaybeStale, old.away?.toSorted()], [
    1,
    true,
    ['ada', 'ben'],
  ]);
});

test('QP-104 with one device offline, no read is marked stale or refused', () => {
  const sim = teamOf(5, { buckets: [EVERYWHERE] });
  const bucket = EVERYWHERE.name;
  sim.member('ben').crash();
  sim.run(AWAY_MS);
  const [missing, list] = ask(sim, 'cleo', [
    { kind: 'get', bucket, key: 'none' },
    { ...LIST, bucket },
  ]);
  assert.deepEqual(missing?.kind === 'read' && [missing.siblings.length, missing.isMaybeStale], [0, false]);
  assert.ok(list?.kind === 'listed' && list.away === undefined);
});

test('QP-105 with w = 1, a missing key is reported as missing, not refused', () => {
  const buckets = (['one', 'any', 1] as const).map((w) => ({ name: `w-${w}`, settings: { ...DEFAULT_SETTINGS, w } }));
  const sim = teamOf(3, { buckets });
  for (const { name: bucket } of buckets) {
    const deletion = { kind: 'put', bucket, key: 'gone', value: undefined, contentType: '' } as const;
    const [written] = ask(sim, 'ada', [{ ...deletion, value: new Uint8Array(1) }]);
    assert.ok(written?.kind === 'written');
    ask(sim, 'ada', [{ ...deletion, context: written.context }]);
  }
  sim.member('ben').crash();
  sim.run(AWAY_MS);
  const away = ['ben'];
  for (const { name: bucket } of buckets) {
    const get = { kind: 'get', bucket, key: 'none' } as const;
    const [missing, deleted, history, strict] = ask(sim, 'cleo', [
      get,
      { ...get, key: 'gone' },
      { kind: 'history', bucket, key: 'none' },
      { ...get, policy: 'strict' },
    ]);
    assert.deepEqual(
      missing?.kind === 'read' && [missing.siblings.length, missing.context, missing.isMaybeStale, missing.away],
      [0, '', true, away],
    );
    assert.ok(deleted?.kind === 'read' && deleted.siblings[0]?.value === undefined && deleted.context !== '');
    assert.deepEqual([deleted.siblings.length, deleted.away], [1, away]);
    assert.deepEqual(history?.kind === 'history' && [history.versions, history.silent, history.away], [[], away, away]);
    assert.equal(strict?.kind, 'unreachable');
  }
  sim.member('ada').crash();
  sim.run(AWAY_MS);
  assert.deepEqual(
    ask(
      sim,
      'cleo',
      buckets.map(({ name: bucket }): Command => ({ kind: 'get', bucket, key: 'none' })),
    ).map((outcome) => outcome?.kind),
    buckets.map(() => 'unreachable'),
  );
});
