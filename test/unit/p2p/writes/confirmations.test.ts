/** How a member tracks confirmation of its own writes, in a simulated team of three. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { only, withWrite } from '../../../../p2p/causality/causal-context.ts';
import type { Outcome } from '../../../../p2p/kernel/commands.ts';
import type { BucketSettings, WriteQuorumSpec } from '../../../../p2p/types.ts';
import {
  COLUMNS_BUCKET,
  COUNTS_BUCKET,
  DEFAULT_SETTINGS,
  IDS_BUCKET,
  MOVES_BUCKET,
  PARTS_BUCKET,
  TRASH_BUCKET,
} from '../../../../p2p/buckets.ts';
import { UNCONFIRMED_MAX } from '../../../../p2p/writes/confirmations.ts';
import { INTERNAL_BUCKETS } from '../../../../main/base/formats/internal-buckets.ts';
import { hintBytesOf } from '../../../sim/disk/disk-answers.ts';
import { Lab } from '../../../sim/world/lab.ts';
import type { SimOptions } from '../../../sim/plans/options.ts';
import { QUIET } from '../../../sim/plans/options.ts';
import { Simulator, UNWATCHED } from '../../../sim/world/simulator.ts';

const WRITTEN = { value: new Uint8Array(), contentType: '', writeId: '' };

const OPTIONS: SimOptions = {
  ...QUIET,
  buckets: [
    { name: 'b', settings: DEFAULT_SETTINGS },
    { name: 'one', settings: { ...DEFAULT_SETTINGS, w: 1 } },
  ],
};

function team() {
  const sim = new Simulator(OPTIONS, UNWATCHED);
  sim.startAll();
  sim.run(5_000);
  const ada = sim.member('ada');
  const put = (key: string, { bucket = 'b', w }: { bucket?: string; w?: WriteQuorumSpec } = {}): Outcome => {
    let answer: Outcome | undefined;
    const value = new TextEncoder().encode('v');
    ada.execute(
      { kind: 'put', bucket, key, value, contentType: 't', ...(w !== undefined && { w }) },
      (outcome) => (answer = outcome),
    );
    for (let ms = 0; answer === undefined && ms < 6_000; ms += 1) sim.run(1);
    assert.ok(answer !== undefined);
    return answer;
  };
  const writes = () => ada.node?.handoff.confirmations.snapshot() ?? assert.fail();
  const counts = (): readonly number[] => [writes().underWay, writes().unconfirmed, writes().hereOnly];
  const crash = (...names: string[]): void => {
    for (const name of names) sim.member(name).crash();
    sim.run(40_000);
  };
  const back = (name: string): void => {
    sim.member(name).start();
    sim.run(30_000);
  };
  return { sim, ada, put, counts, writes, crash, back };
}

test('a write is under way until enough machines have it', () => {
  const { sim, ada, counts } = team();
  ada.execute({ kind: 'put', bucket: 'b', key: 'k', value: new Uint8Array(1), contentType: 't' }, () => undefined);
  let most = 0;
  for (let ms = 0; ms < 200; ms += 1) {
    sim.run(1);
    most = Math.max(most, counts()[0] ?? 0);
  }
  assert.equal(most, 1);
  assert.deepEqual(counts(), [0, 0, 0]);
});

test('delivered hints confirm a local write machine by machine', () => {
  const { put, counts, crash, back } = team();
  crash('ben', 'cleo');
  assert.equal(put('k', { w: 'any' }).kind, 'written');
  assert.deepEqual(counts(), [0, 1, 1]);
  put('k', { w: 'any' });
  assert.deepEqual(counts(), [0, 1, 1], 'a key counts once');
  back('ben');
  assert.deepEqual(counts(), [0, 1, 0]);
  back('cleo');
  assert.deepEqual(counts(), [0, 0, 0]);
});

test('a write made while cut off becomes safe later', () => {
  for (const openMs of [100, 1_000, 4_000]) {
    const lab = new Lab({ up: ['ada', 'ben', 'cleo'] });
    const writes = () => lab.member('ada').node?.handoff.confirmations.snapshot() ?? assert.fail();
    const back = lab.isolate('ada');
    lab.until("ada's peers are offline", () => lab.core('ada').team.alivePeers().length === 0);
    assert.equal(lab.put('notes', 'k', 'v', 'ada', { w: 'any' })?.kind, 'written');
    assert.equal(writes().underWay + writes().hereOnly, 1);
    lab.run(openMs);
    back();
    lab.until('all replicas have the write', () => lab.difference() === undefined);
    lab.until('all writes are confirmed', () => writes().underWay + writes().unconfirmed === 0, 3_000);
  }
});

// @tier ci
test('writes to keys that are not stored here stop being tracked', () => {
  const { sim, ada, writes } = team();
  const { core, handoff } = ada.node ?? assert.fail();
  const { confirmations } = handoff;
  for (let number = 1; number <= UNCONFIRMED_MAX + 1; number += 1) {
    confirmations.finish(
      confirmations.begin(core.team.keyRef('b', `k${number}`), { actor: 'a', counter: number }),
      true,
      WRITTEN,
    );
  }
  assert.equal(writes().isWhole, false);
  sim.run(60_000);
  assert.deepEqual(writes(), { underWay: 0, unconfirmed: 0, hereOnly: 0, isWhole: true });
});

test('a collected write is not tracked beside a later one', () => {
  const { sim, ada, put, counts } = team();
  const { core, handoff } = ada.node ?? assert.fail();
  const { confirmations } = handoff;
  put('k', { w: 'all' });
  confirmations.finish(confirmations.begin(core.team.keyRef('b', 'k'), { actor: 'a', counter: 1 }), true, WRITTEN);
  assert.deepEqual(counts(), [0, 1, 1]);
  sim.run(5_000);
  assert.deepEqual(counts(), [0, 0, 0]);
});

test('confirming an earlier write does not confirm a later one', () => {
  const { ada, counts } = team();
  const { core, handoff } = ada.node ?? assert.fail();
  const { confirmations } = handoff;
  const write = (counter: number) => confirmations.begin(core.team.keyRef('b', 'k'), { actor: 'a', counter });
  const [earlier, later] = [write(1), write(2)];
  confirmations.finish(later, true, WRITTEN);
  for (const member of ['ben', 'cleo']) confirmations.confirm(earlier, member);
  assert.deepEqual(counts(), [0, 1, 1]);
});

test('the bucket’s w, not the request’s, decides when a write is confirmed', () => {
  const { sim, put, counts, crash } = team();
  crash('cleo');
  put('k', { bucket: 'one' });
  sim.run(100);
  assert.deepEqual(counts(), [0, 0, 0], "Ben's copy must satisfy w=one");
  put('k', { w: 'one' });
  sim.run(100);
  assert.deepEqual(counts(), [0, 1, 0], "the write must stay unconfirmed below the bucket's w");
});

test('a later write on enough machines confirms the earlier one', () => {
  const { ada, counts } = team();
  const { core, handoff } = ada.node ?? assert.fail();
  const { confirmations } = handoff;
  const write = (counter: number) => confirmations.begin(core.team.keyRef('b', 'k'), { actor: 'a', counter });
  confirmations.finish(write(1), true, WRITTEN);
  assert.deepEqual(counts(), [0, 1, 1]);
  const later = write(2);
  confirmations.confirm(later, 'ben');
  confirmations.confirm(later, 'ada');
  assert.deepEqual(counts(), [1, 1, 1], 'the local copy must not count as a remote one');
  confirmations.confirm(later, 'cleo');
  assert.deepEqual(counts(), [0, 0, 0]);
});

test('confirming the latest write does not confirm its sibling', () => {
  const { ada, counts } = team();
  const { core, handoff } = ada.node ?? assert.fail();
  const { confirmations } = handoff;
  const ref = core.team.keyRef('b', 'k');
  const [first, second] = [
    { actor: 'a', counter: 1 },
    { actor: 'a', counter: 2 },
  ];
  for (const dot of [first, second]) confirmations.finish(confirmations.begin(ref, dot, only(dot)), true, WRITTEN);
  for (const member of ['ben', 'cleo']) confirmations.held(ref, member, only(second));
  assert.deepEqual(counts(), [0, 1, 1]);
  for (const member of ['ben', 'cleo']) confirmations.held(ref, member, withWrite(only(first), second));
  assert.deepEqual(counts(), [0, 0, 0]);
});

test('a write stays under way while the local commit is pending', () => {
  const { sim, ada, counts, crash } = team();
  crash('ben', 'cleo');
  ada.disk.slowness = 120;
  let answer: Outcome | undefined;
  ada.execute(
    { kind: 'put', bucket: 'b', key: 'k', value: new Uint8Array(1), contentType: 't', w: 'any', timeoutMs: 200 },
    (outcome) => (answer = outcome),
  );
  for (let ms = 0; answer === undefined && ms < 1_000; ms += 1) sim.run(1);
  assert.equal(answer?.kind, 'unreachable');
  assert.deepEqual(counts(), [1, 0, 0]);
  for (let ms = 0; counts()[0] === 1 && ms < 20_000; ms += 100) sim.run(100);
  assert.deepEqual(counts(), [0, 1, 1], 'the write must count as local-only');
});

test('removing a member lowers the number of required copies', () => {
  const { sim, ada, put, counts, crash } = team();
  crash('cleo');
  put('k');
  assert.deepEqual(counts(), [0, 1, 0]);
  ada.execute({ kind: 'remove-member', member: 'cleo' }, () => undefined);
  sim.run(1_000);
  assert.deepEqual(counts(), [0, 0, 0]);
});

test('the record of writes is bounded, and says when exceeded', () => {
  const { ada, writes } = team();
  const { core, handoff } = ada.node ?? assert.fail();
  const { confirmations } = handoff;
  for (let number = 1; number <= UNCONFIRMED_MAX + 1; number += 1) {
    confirmations.finish(
      confirmations.begin(core.team.keyRef('b', `k${number}`), { actor: 'a', counter: number }),
      true,
      WRITTEN,
    );
  }
  assert.deepEqual([writes().unconfirmed, writes().isWhole], [UNCONFIRMED_MAX, false]);
});

test('a write that the local disk refused is not tracked', () => {
  const { ada, counts } = team();
  const { core, handoff } = ada.node ?? assert.fail();
  const { confirmations } = handoff;
  confirmations.finish(confirmations.begin(core.team.keyRef('b', 'k'), { actor: 'a', counter: 1 }), false, WRITTEN);
  assert.deepEqual(counts(), [0, 0, 0]);
});

test('a placement lookup names the members that did not reply', () => {
  const { sim, ada, put } = team();
  put('k', { w: 'all' });
  sim.member('cleo').crash();
  sim.run(100);
  let placed: Outcome | undefined;
  ada.execute({ kind: 'placement', bucket: 'b', key: 'k' }, (outcome) => (placed = outcome));
  sim.run(4_000);
  assert.ok(placed?.kind === 'placed');
  assert.deepEqual(placed.silent, ['cleo']);
  assert.deepEqual(placed.holders.map(({ member }) => member).sort(), ['ada', 'ben']);
});

test('a placement leaves out copies known to be replaced', () => {
  const { sim, ada, put } = team();
  put('k', { w: 'all' });
  sim.member('cleo').crash();
  sim.run(100);
  const context = contextOf('k');
  const value = new TextEncoder().encode('new');
  ada.execute({ kind: 'put', bucket: 'b', key: 'k', value, contentType: 't', context }, () => undefined);
  sim.run(4_000);
  // Ada has the hint for Cleo.
  ada.crash();
  sim.member('cleo').start();
  const ben = sim.member('ben');
  const seen: Extract<Outcome, { readonly kind: 'placed' }>[] = [];
  for (let tries = 0; tries < 400 && !seen.some(({ holders }) => holders.length === 2); tries += 1) {
    ben.execute({ kind: 'placement', bucket: 'b', key: 'k' }, (outcome) => {
      if (outcome?.kind === 'placed') seen.push(outcome);
    });
    sim.run(20);
  }
  const first = seen.find(({ holders }) => holders.length === 2) ?? assert.fail();
  const dotsOf = (name: string): readonly string[] => first.holders.find(({ member }) => member === name)?.dots ?? [];
  assert.notDeepEqual(dotsOf('cleo'), dotsOf('ben'), "cleo's reply must predate the new write");
  assert.deepEqual(first.dots, dotsOf('ben'));

  function contextOf(key: string): string {
    let read: Outcome | undefined;
    ada.execute({ kind: 'get', bucket: 'b', key }, (outcome) => (read = outcome));
    sim.run(1_000);
    assert.ok(read?.kind === 'read');
    return read.context;
  }
});

test("a file's unconfirmed parts count once, and get no hints", () => {
  const { ada, put, counts, crash, back } = team();
  crash('ben', 'cleo');
  for (const part of ['00000', '00001', '00002'])
    assert.equal(put(`part/film/${part}/hash`, { bucket: PARTS_BUCKET, w: 'any' }).kind, 'written');
  assert.deepEqual(counts(), [0, 1, 1]);
  assert.equal(hintBytesOf(ada.disk.hints), 0);
  back('ben');
  back('cleo');
  assert.deepEqual(counts(), [0, 0, 0]);
});

const INTERNAL_SETTINGS: Readonly<Record<string, BucketSettings>> = {
  [COLUMNS_BUCKET]: INTERNAL_BUCKETS[COLUMNS_BUCKET].settings,
  [COUNTS_BUCKET]: INTERNAL_BUCKETS[COUNTS_BUCKET].settings,
  [IDS_BUCKET]: INTERNAL_BUCKETS[IDS_BUCKET].settings,
  [MOVES_BUCKET]: INTERNAL_BUCKETS[MOVES_BUCKET].settings,
  [TRASH_BUCKET]: INTERNAL_BUCKETS[TRASH_BUCKET].settings,
};

test('new internal buckets need two copies, which earlier releases read from their settings', () => {
  for (const [bucket, { w }] of Object.entries(INTERNAL_SETTINGS)) assert.equal(w, 2, bucket);
});

for (const [online, size] of [
  [3, 5],
  [4, 12],
] as const)
  // @tier ci
  test(`with ${online} of ${size} devices on, internal buckets of release 0.3 confirm their writes`, () => {
    const up = ['ada', ...Array.from({ length: size - 1 }, (_, at) => `m${at}`)];
    const lab = new Lab({ up, partitions: 8 });
    const released: Readonly<Record<string, BucketSettings>> = {
      ...INTERNAL_SETTINGS,
      [COLUMNS_BUCKET]: { ...INTERNAL_BUCKETS[COLUMNS_BUCKET].settings, w: 'quorum' },
      [COUNTS_BUCKET]: { ...INTERNAL_BUCKETS[COUNTS_BUCKET].settings, w: 'quorum' },
    };
    for (const [bucket, settings] of Object.entries(released))
      lab.ask('m0', { kind: 'import-bucket', bucket, settings, dryRun: false });
    lab.run(5_000);
    for (const name of up.slice(online)) lab.member(name).crash();
    lab.run(20_000);
    const writes = () => lab.member('ada').node?.handoff.confirmations.snapshot();
    for (const bucket of [...Object.keys(released), PARTS_BUCKET]) {
      assert.equal(lab.put(bucket, 'k', 'v', 'ada', { w: 'any' })?.kind, 'written');
      lab.run(1_000);
      assert.deepEqual(writes(), { underWay: 0, unconfirmed: 0, hereOnly: 0, isWhole: true }, bucket);
    }
  });
