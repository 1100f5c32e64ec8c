/** Repair and transfers end at a bounded cost with large leaves, with slow disks and under writes. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { EMPTY_CONTEXT } from '../../../p2p/causality/causal-context.ts';
import { applyWrite, EMPTY_OBJECT } from '../../../p2p/causality/key-object.ts';
import { clockHash, encodeObject } from '../../../p2p/causality/object-codec.ts';
import type { Mutation } from '../../../p2p/ports.ts';
import { summarize } from '../../../p2p/replica/object-summary.ts';
import { uncachedKeyRef } from '../../../p2p/ring/position.ts';
import type { KeyRef } from '../../../p2p/types.ts';
import { Lab } from '../world/lab.ts';

const VALUE = { value: new Uint8Array(8), contentType: 'text/plain' };
/** The scrub's reads would compete for the disk. */
const NO_SCRUB = { scrubIntervalMs: 3_600_000 };

function keysOf(lab: Lab, count: number, isChosen: (ref: KeyRef) => boolean = () => true): readonly KeyRef[] {
  const refs: KeyRef[] = [];
  for (let index = 0; refs.length < count; index += 1) {
    const ref = uncachedKeyRef('notes', `k${index}`, lab.partitions);
    if (isChosen(ref)) refs.push(ref);
  }
  return refs;
}

/** Writes the keys straight to their holders' disks, which leaves no hints, and restarts the team. */
function preload(lab: Lab, refs: readonly KeyRef[], holdersOf = (ref: KeyRef) => lab.primaries(ref)): void {
  const rows = refs.map((ref, index) => {
    const dot = { actor: 'AAAAAAAAAAA', counter: index + 1 };
    const write = { ...VALUE, dot, writtenBy: 'ada', writtenAt: 0, writeId: 'w' };
    const { object } = applyWrite(EMPTY_OBJECT, EMPTY_CONTEXT, write);
    const leafDelta = clockHash(ref, object);
    const summary = summarize(object, leafDelta);
    lab.keys.set(ref.id, ref);
    return { kind: 'object', ref, object: encodeObject(object), summary, leafDelta, keysDelta: 1 } satisfies Mutation;
  });
  for (const { name, disk } of lab.members.values())
    disk.commit(
      rows.filter(({ ref }) => holdersOf(ref).includes(name)),
      () => undefined,
    );
  for (const member of lab.members.values()) member.crash();
  for (const member of lab.members.values()) member.start();
  lab.run(5_000);
}

function held(lab: Lab, name: string): number {
  return lab.member(name).disk.objects.size;
}

/** Joins eve beside ten writes a second. Returns the keys a second, and how often each key was sent. */
function joinUnderWrites(lab: Lab): { readonly rate: number; readonly times: number } {
  let sent = 0;
  lab.onMessage = (_from, to, message) => {
    if (to === 'eve')
      sent += message.kind === 'fetch-keys-reply' ? message.objects.length : Number(message.kind === 'replicate');
  };
  const write = (index: number): void => {
    lab.member('ada').execute({ kind: 'put', bucket: 'notes', key: `new${index}`, ...VALUE }, () => undefined);
    lab.queue.after(100, () => write(index + 1));
  };
  write(0);
  lab.join('eve');
  const tookMs = lab.until('eve is up', () => lab.status('eve') === 'up', 300_000);
  return { rate: (1_000 * held(lab, 'eve')) / tookMs, times: sent / held(lab, 'eve') };
}

// @tier ci, portable
test('AE-41 repair without hints ends at 300 ms a leaf', (t) => {
  const lab = new Lab({ up: ['ada', 'ben'], partitions: 8, rowMs: 300, config: NO_SCRUB });
  // Each side has another key under each leaf, so neither can describe its leaves quickly.
  const holderOf = ({ position }: KeyRef): string => (position.at(-1)! % 2 === 0 ? 'ada' : 'ben');
  const taken = new Set<string>();
  const refs = keysOf(
    lab,
    1_024,
    (ref) => taken.size < taken.add(`${ref.partition} ${ref.leaf} ${holderOf(ref)}`).size,
  );
  preload(lab, refs, (ref) => [holderOf(ref)]);
  const isRepaired = (): boolean => held(lab, 'ada') === refs.length && held(lab, 'ben') === refs.length;
  const tookMs = lab.until('both members have all keys', isRepaired, 2 * refs.length * 300);
  t.diagnostic(`${tookMs} ms`);
});

test('AE-41 a slow disk answers a fetch in parts, each within the timeout', () => {
  const lab = new Lab({ up: ['ada'], partitions: 1, config: NO_SCRUB });
  preload(
    lab,
    keysOf(lab, 64, ({ leaf }) => leaf === 7),
  );
  const sizes: number[] = [];
  lab.onMessage = (_from, _to, message) => {
    if (message.kind === 'fetch-keys') lab.member('ada').disk.slowness = 1_000;
    if (message.kind === 'fetch-keys-reply') sizes.push(message.objects.length);
  };
  lab.join('eve');
  lab.until('eve has every key', () => held(lab, 'eve') === 64);
  assert.ok(sizes.length > 1, `the replies had ${sizes.join(', ')} objects`);
  assert.equal(
    sizes.reduce((sum, size) => sum + size),
    64,
  );
});

// @tier ci, portable
test('AE-42 a join, a refill and a leave scan at most two rows a key, at 3,800 keys a leaf', (t) => {
  const lab = new Lab({ up: ['ada', 'ben'], partitions: 1, rowMs: 0.016, config: NO_SCRUB });
  const refs = keysOf(lab, 3_800, ({ leaf }) => leaf === 7);
  preload(lab, refs);
  const measure = (what: string, start: () => void, isDone: () => boolean): void => {
    // Each change starts with empty caches.
    lab.run(60_000);
    const before = lab.rowsRead('leaf-entries');
    start();
    lab.until(`the ${what} ends`, () => isDone() && lab.difference() === undefined);
    const rows = (lab.rowsRead('leaf-entries') - before) / refs.length;
    t.diagnostic(`${what}: ${rows} rows a key`);
    assert.ok(rows >= 1 && rows <= 2, `the ${what} scanned ${rows} rows a key`);
  };
  measure(
    'join',
    () => lab.join('cleo'),
    () => lab.status('cleo') === 'up',
  );
  lab.wipe('cleo');
  measure(
    'refill',
    () => lab.member('cleo').start(),
    () => lab.core('cleo').team.roster.get('cleo')?.status === 'up',
  );
  lab.join('dan');
  lab.until('dan is up, and surplus copies are gone', () => lab.status('dan') === 'up' && lab.stray() === undefined);
  const leaver = lab.primaries(refs[0]!).find((name) => name !== 'ada')!;
  measure(
    'leave',
    () => lab.leave(leaver),
    () => lab.status(leaver) === 'left',
  );
});

// @tier ci, portable
test('AE-43 a join beside ten writes a second moves 300 keys a second, each about once', (t) => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo'], rowMs: 0.016 });
  preload(lab, keysOf(lab, 4_000));
  const { rate, times } = joinUnderWrites(lab);
  t.diagnostic(`${rate} keys a second, each sent ${times} times`);
  assert.ok(rate >= 300, `the join moved only ${rate} keys a second`);
  assert.ok(times <= 1.1, `each key was sent ${times} times`);
});

// @tier ci, portable
test('TR-13 a transfer that moves keys is not stalled, however long its partition takes', () => {
  const lab = new Lab({ up: ['ada', 'ben'], partitions: 1, rowMs: 50, config: NO_SCRUB });
  preload(lab, keysOf(lab, 800));
  lab.join('eve');
  lab.run(30_000);
  assert.ok(held(lab, 'eve') < 800, 'the transfer is still running');
  assert.equal(lab.member('eve').node?.handoff.partitionFetcher.isFetching, true);
});

// @tier ci, portable
test('AE-44 every interval compares with a peer that shares a partition', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo', 'dan', 'eve', 'fay', 'gus', 'hal'], partitions: 1 });
  let comparisons = 0;
  lab.onMessage = (_from, _to, message) =>
    void (comparisons += Number(message.kind === 'tree-top' && message.scope.n === 3));
  lab.run(10 * lab.core('ada').kernel.config.exchangeIntervalMs);
  assert.equal(comparisons, 3 * 10);
});

test('AE-45 a source that returns empty between two windows does not complete a transfer', () => {
  const lab = new Lab({ up: ['ada', 'ben'], partitions: 1, rowMs: 50, config: NO_SCRUB });
  preload(lab, keysOf(lab, 200));
  let source = '';
  lab.onMessage = (from, to, { kind }) => {
    if (to !== 'eve' || kind !== 'fetch-keys-reply' || source !== '') return;
    source = from;
    // Holds eve in the merge of her first window.
    lab.member('eve').disk.slowness = 5_000;
  };
  lab.join('eve');
  lab.until('the first window arrives', () => source !== '');
  lab.wipe(source);
  lab.member(source).start();
  lab.member('eve').disk.slowness = 1;
  const requests: string[] = [];
  lab.onMessage = (from, to, { kind }) => {
    if (from === 'eve' && to === source && (kind === 'tree-roots' || kind === 'tree-entries')) requests.push(kind);
  };
  lab.until('eve is up', () => lab.status('eve') === 'up', 300_000);
  assert.equal(requests[0], 'tree-roots', 'eve starts over, and learns that the source is incomplete');
  assert.equal(held(lab, 'eve'), 200);
});
