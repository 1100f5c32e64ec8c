/** History and bases over a simulated team. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Command, HistoryOutcome, Outcome } from '../../../../p2p/kernel/commands.ts';
import type { Message } from '../../../../p2p/wire/message.ts';
import { DEFAULT_SETTINGS } from '../../../../p2p/buckets.ts';
import type { SimOptions } from '../../../sim/plans/options.ts';
import { QUIET } from '../../../sim/plans/options.ts';
import { Simulator, UNWATCHED } from '../../../sim/world/simulator.ts';

/**
 * Three fully replicated members, and the messages between them.
 * @param losesVersions Drops the transfers of versions.
 */
function team(settings = DEFAULT_SETTINGS, losesVersions = false) {
  const seen: Message[] = [];
  const options: SimOptions = { ...QUIET, buckets: [{ name: 'b', settings }] };
  const sim = new Simulator(options, UNWATCHED, {
    message: (message) => {
      seen.push(message);
      return losesVersions && message.kind === 'versions' ? undefined : message;
    },
  });
  sim.startAll();
  sim.run(5_000);
  const ask = (member: string, command: Command): Outcome => {
    let answer: Outcome | undefined;
    sim.member(member).execute(command, (outcome) => (answer = outcome));
    for (let ms = 0; answer === undefined && ms < 6_000; ms += 1) sim.run(1);
    assert.ok(answer !== undefined);
    return answer;
  };
  const put = (member: string, text: string, context?: string, writeId?: string): string => {
    const value = new TextEncoder().encode(text);
    const outcome = ask(member, {
      kind: 'put',
      bucket: 'b',
      key: 'k',
      value,
      contentType: 't',
      ...(context !== undefined && { context }),
      ...(writeId !== undefined && { writeId }),
    });
    assert.ok(outcome.kind === 'written');
    return outcome.context;
  };
  return { sim, seen, ask, put };
}

const textsOf = (siblings: readonly { readonly value: Uint8Array | undefined }[]): string[] =>
  siblings.map(({ value }) => new TextDecoder().decode(value));

test('CV-15 a history is joined over replicas and names silent ones', () => {
  const { sim, ask, put } = team();
  const one = put('ada', 'one');
  put('ada', 'two', one);
  sim.run(100);
  const whole = ask('ben', { kind: 'history', bucket: 'b', key: 'k' });
  assert.ok(whole.kind === 'history');
  assert.deepEqual([textsOf(whole.versions), whole.silent, whole.isWhole], [['one'], [], true]);
  sim.member('cleo').crash();
  sim.run(40_000);
  const without = ask('ben', { kind: 'history', bucket: 'b', key: 'k' });
  assert.ok(without.kind === 'history');
  assert.deepEqual([textsOf(without.versions), without.silent], [['one'], ['cleo']]);
});

test('CV-15 a member whose history query fails is reported as silent', () => {
  const { sim, ask, put } = team();
  put('ada', 'two', put('ada', 'one'));
  sim.run(100);
  sim.member('ben').disk.readErrors = 1;
  const { versions, silent } = ask('ben', { kind: 'history', bucket: 'b', key: 'k' }) as HistoryOutcome;
  assert.deepEqual([textsOf(versions), silent], [['one'], ['ben']]);
});

// @tier ci, portable
test('saving every second does not evict older versions', () => {
  for (const merging of ['auto', 'people'] as const) {
    const { sim, ask, put } = team({ ...DEFAULT_SETTINGS, historyVersions: 3, merging });
    let context = put('ada', 'yesterday');
    sim.run(3 * 60_000);
    for (let save = 0; save < 20; save += 1) {
      context = put('ada', `save ${save}`, context);
      sim.run(1_000);
    }
    const { versions } = ask('ben', { kind: 'history', bucket: 'b', key: 'k' }) as Extract<
      Outcome,
      { kind: 'history' }
    >;
    assert.deepEqual(textsOf(versions).slice(0, 3), ['save 18', 'save 17', 'save 16']);
    assert.equal(
      textsOf(versions).includes('yesterday'),
      merging === 'auto',
      "the number of listed versions must follow the bucket's settings",
    );
    const older = ask('ben', { kind: 'history', bucket: 'b', key: 'k', withOlder: true }) as Extract<
      Outcome,
      { kind: 'history' }
    >;
    assert.ok(textsOf(older.versions).includes('yesterday'), merging);
  }
});

test('a history says what a version was merged from', () => {
  const { sim, ask, put } = team({ ...DEFAULT_SETTINGS, merging: 'auto' });
  const base = put('ada', 'base');
  sim.run(100);
  put('ada', 'one', base);
  put('ben', 'two', base);
  sim.run(1_000);
  const read = ask('cleo', { kind: 'get', bucket: 'b', key: 'k' }) as Extract<Outcome, { kind: 'read' }>;
  put('cleo', 'both', read.context, `merged-${'1'.repeat(43)}`);
  sim.run(1_000);
  const { merge } = ask('ben', { kind: 'history', bucket: 'b', key: 'k' }) as Extract<Outcome, { kind: 'history' }>;
  assert.deepEqual(merge && [textsOf(merge.versions).sort(), textsOf([merge.base])], [['one', 'two'], ['base']]);
});

test('CV-15 a base that is missing locally is fetched from peers', () => {
  const { sim, seen, ask, put } = team(DEFAULT_SETTINGS, true);
  const one = put('ada', 'one');
  sim.run(100);
  sim.member('cleo').stop();
  sim.run(40_000);
  const two = put('ada', 'two', one);
  put('ada', 'left', two);
  put('ben', 'right', two);
  sim.member('cleo').start();
  sim.run(20_000);
  seen.length = 0;
  const reading = ask('cleo', { kind: 'get', bucket: 'b', key: 'k' });
  assert.ok(reading.kind === 'read');
  assert.deepEqual(
    textsOf(reading.base === undefined ? [] : [reading.base]),
    ['two'],
    'the base must come from a peer, because cleo only has "one"',
  );
  assert.ok(seen.some(({ kind }) => kind === 'history'));
});

test('CV-15 no peer is queried for a merge base that is known or cannot exist', () => {
  const { sim, seen, ask, put } = team();
  put('ada', 'left');
  put('ben', 'right');
  sim.run(100);
  const blind = ask('ada', { kind: 'get', bucket: 'b', key: 'k' });
  assert.ok(blind.kind === 'read' && blind.base === undefined);
  const both = put('ada', 'both', blind.context);
  put('ada', 'left again', both);
  put('ada', 'right again', both);
  sim.run(100);
  const known = ask('ada', { kind: 'get', bucket: 'b', key: 'k' });
  assert.ok(known.kind === 'read' && known.base !== undefined);
  assert.deepEqual(textsOf([known.base]), ['both']);
  assert.ok(!seen.some(({ kind }) => kind === 'history'));
});

test('CV-15 fetching a merge base does not exceed the read’s timeout', () => {
  const { sim, ask, put } = team();
  const one = put('ada', 'one');
  sim.run(100);
  sim.member('cleo').stop();
  sim.run(40_000);
  const two = put('ada', 'two', one);
  put('ada', 'left', two);
  put('ben', 'right', two);
  sim.member('cleo').start();
  sim.run(20_000);
  sim.network.block([
    ['cleo', 'ada'],
    ['cleo', 'ben'],
  ]);
  const startMs = sim.queue.nowMs;
  const reading = ask('cleo', { kind: 'get', bucket: 'b', key: 'k', r: 1, timeoutMs: 300 });
  assert.ok(reading.kind === 'read');
  assert.equal(reading.siblings.length, 2);
  assert.ok(sim.queue.nowMs - startMs <= 310, `the read took ${sim.queue.nowMs - startMs} ms`);
});

test('a device alone has a history without gaps', () => {
  const { sim, ask, put } = team();
  let context = put('ada', 'one');
  for (const [member, text] of [
    ['ben', 'two'],
    ['ada', 'three'],
    ['cleo', 'four'],
  ] as const) {
    sim.run(100);
    context = put(member, text, context);
  }
  sim.run(100);
  for (const others of [[], ['ada', 'ben']]) {
    for (const other of others) sim.member(other).crash();
    sim.run(40_000);
    const history = ask('cleo', {
      kind: 'history',
      bucket: 'b',
      key: 'k',
      withOlder: true,
      ...(others.length > 0 && { r: 'one' }),
    });
    assert.ok(history.kind === 'history');
    assert.deepEqual(
      [textsOf(history.versions), history.unbroken, history.silent.length],
      [['three', 'two', 'one'], 3, others.length],
    );
  }
});
