/** The scrub checks records that are never read, here on simulated disks. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Lab } from '../world/lab.ts';

const NOTES = 'notes';
/** The scrub intervals that simulator runs use. */
const OFTEN = { scrubIntervalMs: 500, scrubPauseMs: 5_000 };

function filled(config = OFTEN): { readonly lab: Lab; readonly ids: readonly string[] } {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo'], config });
  lab.fill(NOTES, 12);
  lab.until('the third copy of the last key is written too', () => lab.difference() === undefined);
  return { lab, ids: [...lab.member('ben').disk.objects.keys()] };
}

function counts(lab: Lab, name: string) {
  return lab.member(name).node?.repair.corruptionRepair.counts;
}

test('AE-9 a damaged record is found and repaired without being read', () => {
  const { lab, ids } = filled();
  const { disk } = lab.member('ben');
  for (const id of [ids[2], ids[7]]) disk.flip(id ?? '');
  assert.equal(disk.damaged.size, 2);
  lab.until('nothing is damaged', () => disk.damaged.size === 0, 20_000);
  assert.equal(lab.difference(), undefined);
  assert.deepEqual(counts(lab, 'ben'), { found: 2, mended: 2, refused: 0 });
  lab.run(10_000);
  let isDeep = false;
  lab.onMessage = (_from, _to, { kind }) => {
    isDeep ||= kind === 'tree-leaves';
  };
  lab.ask('ada', { kind: 'repair' });
  assert.ok(!isDeep, 'the Merkle leaf must be repaired too');
});

test('AE-9 a record damaged on every disk stays unreadable and is counted once', () => {
  const { lab, ids } = filled();
  const id = ids[4] ?? '';
  for (const name of ['ada', 'ben', 'cleo']) lab.member(name).disk.flip(id);
  lab.run(60_000);
  for (const name of ['ada', 'ben', 'cleo']) {
    assert.deepEqual(counts(lab, name), { found: 1, mended: 0, refused: 1 });
    assert.ok(lab.member(name).disk.damaged.has(id), 'the damaged record must not be erased');
  }
  const read = lab.ask('ada', { kind: 'get', bucket: NOTES, key: id.slice(NOTES.length + 1) });
  assert.equal(read?.kind, 'unreachable', 'an unreadable key must not be reported as not found');
});

test('AE-9 a wrong leaf is recounted, and missing records are fetched', () => {
  const { lab, ids } = filled();
  const { disk } = lab.member('ben');
  disk.objects.delete(ids[5] ?? '');
  lab.until('the record is repaired', () => lab.difference() === undefined, 30_000);
  assert.deepEqual(counts(lab, 'ben'), { found: 0, mended: 0, refused: 0 }, 'no record was damaged');
});

test('AE-13 a leaving device hands off rows that the other disk has lost', () => {
  const lab = new Lab({ up: ['ada', 'ben'], buckets: { notes: 'all' }, config: { scrubIntervalMs: 3_600_000 } });
  lab.fill(NOTES, 12);
  lab.until('both members have all keys', () => lab.difference() === undefined);
  const { disk } = lab.member('ben');
  const [id = ''] = disk.objects.keys();
  disk.objects.delete(id);
  lab.member('ben').feed({ kind: 'rows-lost' });
  assert.equal(lab.ask('ada', { kind: 'leave', force: false })?.kind, 'departing');
  lab.until('ada has left', () => lab.core('ben').team.roster.get('ada')?.status === 'left');
  assert.ok(disk.objects.has(id));
});

test('AE-47 after a loss of rows, reads are marked until the other owners have delivered', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo'], config: { scrubIntervalMs: 3_600_000 } });
  const reconnectCleo = lab.isolate('cleo');
  assert.equal(lab.put(NOTES, 'key', 'acknowledged')?.kind, 'written');
  const reconnectAda = lab.isolate('ada');
  const ben = lab.member('ben');
  ben.disk.objects.clear();
  ben.feed({ kind: 'rows-lost' });
  lab.run(1_000);
  ben.crash();
  ben.start();
  reconnectCleo();
  lab.run(60_000);
  const read = () => {
    const outcome = lab.ask('cleo', { kind: 'get', bucket: NOTES, key: 'key' });
    return outcome?.kind === 'read' ? [outcome.siblings.length, outcome.isMaybeStale] : outcome;
  };
  assert.deepEqual(read(), [0, true]);

  reconnectAda();
  lab.until('ben has the partitions again', () => ben.node?.handoff.partitionFetcher.hasProvisional === false);
  assert.equal(ben.disk.objects.size, 1);
  lab.isolate('ada');
  assert.deepEqual(read(), [1, false]);
});

test('AE-9 a scrub continues after a restart', () => {
  const { lab } = filled({ scrubIntervalMs: 500, scrubPauseMs: 60_000 });
  const scrubOf = () => lab.member('ben').node?.repair.scrub;
  lab.until('the scrub has completed a pass', () => scrubOf()?.finishedMs !== undefined);
  const finishedMs = scrubOf()?.finishedMs;
  lab.run(1_000);
  lab.member('ben').crash();
  lab.member('ben').start();
  assert.equal(scrubOf()?.finishedMs, finishedMs);
  lab.run(20_000);
  assert.equal(scrubOf()?.records, 0, 'the scrub must pause after a pass');
  lab.run(60_000);
  assert.ok((scrubOf()?.finishedMs ?? 0) > (finishedMs ?? 0));
});
