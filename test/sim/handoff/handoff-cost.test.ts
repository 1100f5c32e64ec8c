// @tier ci, portable
/** TR-16 to TR-18: a handoff costs what the member holds, and ends while writes go on. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { EMPTY_CONTEXT } from '../../../p2p/causality/causal-context.ts';
import { applyWrite, EMPTY_OBJECT } from '../../../p2p/causality/key-object.ts';
import { clockHash, encodeObject } from '../../../p2p/causality/object-codec.ts';
import { DEFAULT_CONFIG } from '../../../p2p/config.ts';
import { summarize } from '../../../p2p/replica/object-summary.ts';
import { uncachedKeyRef } from '../../../p2p/ring/position.ts';
import type { KeyRef } from '../../../p2p/types.ts';
import { Lab, type LabOptions } from '../world/lab.ts';
import { SeededRandom } from '../world/random.ts';

const MINUTE_MS = 60_000;
const FOUR = ['ada', 'ben', 'cleo', 'dan'];
const CONTENT = { contentType: 'text/plain', value: new Uint8Array(8) };

/** A team with the product's intervals and LevelDB's speed. */
function labOf(options: LabOptions): Lab {
  return new Lab({ config: { ...DEFAULT_CONFIG, scrubIntervalMs: 60 * MINUTE_MS }, rowMs: 0.016, ...options });
}

function keysOf(lab: Lab, count: number, isWanted = (_: KeyRef) => true): readonly KeyRef[] {
  const refs: KeyRef[] = [];
  for (let index = 0; refs.length < count && index < 1_000 * count; index += 1) {
    const ref = uncachedKeyRef('notes', `k${index}`, lab.partitions);
    if (isWanted(ref)) refs.push(ref);
  }
  return refs;
}

/** Writes the keys straight to the disks, and restarts the members. */
function preload(lab: Lab, refs: readonly KeyRef[], holdersOf = (ref: KeyRef) => lab.primaries(ref)): void {
  const write = { ...CONTENT, writtenBy: 'ada', writtenAt: 0, writeId: 'w', dot: { actor: 'AAAAAAAAAAA', counter: 1 } };
  const { object } = applyWrite(EMPTY_OBJECT, EMPTY_CONTEXT, write);
  const bytes = encodeObject(object);
  const rows = refs.map((ref) => {
    const leafDelta = clockHash(ref, object);
    lab.keys.set(ref.id, ref);
    return {
      kind: 'object' as const,
      ref,
      object: bytes,
      summary: summarize(object, leafDelta),
      leafDelta,
      keysDelta: 1,
    };
  });
  for (const member of lab.members.values()) {
    member.disk.commit(
      rows.filter(({ ref }) => holdersOf(ref).includes(member.name)),
      () => undefined,
    );
    member.stop();
    member.start();
  }
  lab.run(5_000);
}

/** Writes to random keys at ada from now on. Each write replaces the previous one to its key. */
function keepWriting(lab: Lab, refs: readonly KeyRef[], perSecond: number): void {
  const random = new SeededRandom(1, 'writes');
  const contexts = new Map<string, { readonly context: string }>();
  const next = (): void => {
    const { bucket, key } = random.pick(refs);
    lab.member('ada').execute({ kind: 'put', bucket, key, ...CONTENT, ...contexts.get(key) }, (outcome) => {
      if (outcome?.kind === 'written') contexts.set(key, { context: outcome.context });
    });
    lab.queue.after(1_000 / perSecond, next);
  };
  next();
}

const copiesIn = (lab: Lab): number => [...lab.members.values()].reduce((sum, { disk }) => sum + disk.objects.size, 0);

test('TR-17 surplus copies go after a join, beside 2 overwrites a second', (t) => {
  const lab = labOf({ up: FOUR });
  const refs = keysOf(lab, 1_000);
  preload(lab, refs);
  keepWriting(lab, refs, 2);
  lab.join('eve');
  lab.until('eve is up', () => lab.status('eve') === 'up');
  assert.notEqual(lab.stray(), undefined);
  const tookMs = lab.until('every key has 3 copies', () => copiesIn(lab) === 3 * refs.length, 2 * MINUTE_MS);
  assert.equal(lab.stray(), undefined);
  t.diagnostic(`${tookMs} ms`);
});

// @tier ci
test('TR-17 partitions of 1,000 keys go beside 200 overwrites a second', (t) => {
  const lab = labOf({ up: FOUR, partitions: 8 });
  const refs = keysOf(lab, 8_000);
  preload(lab, refs, () => FOUR);
  lab.run(65_000);
  assert.equal(copiesIn(lab), 4 * refs.length);
  keepWriting(lab, refs, 200);
  t.diagnostic(`${lab.until('every key has 3 copies', () => copiesIn(lab) === 3 * refs.length)} ms`);
});

test('TR-16 an idle team with 10,000 keys and one member off scans no keys', () => {
  const lab = labOf({ up: [...FOUR, 'eve'], sloppy: true });
  preload(lab, keysOf(lab, 10_000));
  lab.member('eve').stop();
  lab.fill('notes', 50);
  lab.run(MINUTE_MS);
  assert.notEqual(lab.stray(), undefined, 'fallbacks must hold copies');
  const rows = lab.rowsRead('leaf-entries');
  assert.ok(rows < 2_000, `delivering 50 keys read ${rows} rows`);
  lab.run(11 * MINUTE_MS);
  assert.equal(lab.rowsRead('leaf-entries'), rows);
});

test('TR-30 a leave with 4,000 keys takes 10 s at most, and refuses writes for less than 1 s', (t) => {
  const lab = labOf({ up: [...FOUR, 'eve'], partitions: 1_024 });
  const refs = keysOf(lab, 4_000);
  preload(lab, refs);
  keepWriting(lab, refs, 10);
  const { departures } = lab.member('eve').node!.membership.members;
  lab.ask('eve', { kind: 'leave', force: false });
  const openMs = lab.until('eve refuses writes', () => departures.isClosed);
  const closedMs = lab.until('eve has left', () => lab.status('eve') === 'left');
  t.diagnostic(`${openMs} ms open, ${closedMs} ms closed`);
  assert.ok(
    openMs + closedMs <= 10_000 && closedMs < 1_000,
    `the leave accepted writes for ${openMs} ms, and refused them for ${closedMs} ms`,
  );
});

// @tier ci
test('TR-18 leaves of 8,000 keys are read once, and dropped one window at a time', (t) => {
  const lab = labOf({ up: ['ada', 'ben'], buckets: { notes: 1 }, partitions: 1 });
  const refs = keysOf(lab, 32_000, ({ leaf }) => leaf < 4);
  preload(lab, refs, () => ['ada', 'ben']);
  const { disk } = lab.member(lab.primaries(refs[0]!).includes('ada') ? 'ben' : 'ada');
  lab.run(MINUTE_MS);
  const before = disk.rowsRead('leaf-entries');
  const rowsRead = (): number => disk.rowsRead('leaf-entries') - before;
  let notedMax = 0;
  disk.onDropping = () => (notedMax = Math.max(notedMax, rowsRead() - (refs.length - disk.objects.size)));
  lab.until('the surplus copies are dropped', () => disk.objects.size === 0);
  t.diagnostic(`${notedMax} hashes noted at once`);
  assert.ok(notedMax < 9_000, `${notedMax} hashes were held in memory at once`);
  assert.equal(rowsRead(), refs.length);
});
