/**
 * QP-13, TR-8: a fallback keeps its copy while a running request may still count it, even if the key's owners have the
 * key.
 */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { keyRef } from '../../../p2p/ring/position.ts';
import type { KeyRef } from '../../../p2p/types.ts';
import { Lab, PARTITIONS } from '../world/lab.ts';
import type { Undo } from '../world/network.ts';
import { SeededRandom } from '../world/random.ts';

const REQUEST_MAX_MS = 60_000;
const REF = keyRef('notes', 'k', PARTITIONS);

/** Sets up a team in which a fallback stored a write for an offline owner, and that owner has since caught up. */
function afterStandIn(): { readonly lab: Lab; readonly standIn: string; readonly writtenMs: number } {
  const lab = new Lab({
    up: ['ada', 'ben', 'cleo', 'dan', 'eve'],
    sloppy: true,
    config: { requestTimeoutMaxMs: REQUEST_MAX_MS },
  });
  const [coordinator = '', , away = ''] = lab.primaries(REF);
  lab.member(away).crash();
  lab.until('the member is seen as offline', () => lab.core(coordinator).team.liveness(away) !== 'alive');
  lab.put('notes', 'k', 'x', coordinator);
  lab.run(200);
  const writtenMs = lab.queue.nowMs;
  const standIn =
    lab.holders(REF).find((name) => !lab.primaries(REF).includes(name)) ?? assert.fail('expected a fallback');
  lab.member(away).start();
  lab.until('all owners have the key', () => lab.difference() === undefined);
  return { lab, standIn, writtenMs };
}

const isGone = (lab: Lab, standIn: string) => (): boolean => !lab.holders(REF).includes(standIn);

test('QP-13 a fallback keeps its copy while a request may be running', () => {
  const { lab, standIn, writtenMs } = afterStandIn();
  lab.until('the fallback has dropped its copy', isGone(lab, standIn), 2 * REQUEST_MAX_MS);
  assert.ok(
    lab.queue.nowMs - writtenMs > REQUEST_MAX_MS,
    `the copy was dropped after only ${lab.queue.nowMs - writtenMs} ms`,
  );
});

test('QP-13 a fallback keeps its copy for the full request timeout after a restart', () => {
  const { lab, standIn, writtenMs } = afterStandIn();
  lab.member(standIn).crash();
  lab.member(standIn).start();
  lab.until('the fallback has dropped its copy', isGone(lab, standIn), 3 * REQUEST_MAX_MS);
  assert.ok(
    lab.queue.nowMs - writtenMs > REQUEST_MAX_MS,
    `the copy was dropped after only ${lab.queue.nowMs - writtenMs} ms`,
  );
});

// @tier ci, portable
test('TR-8 a member stops dropping keys when it becomes their owner again', () => {
  const lab = new Lab({
    up: ['ada', 'ben', 'cleo', 'dan'],
    buckets: { notes: 2 },
    config: { requestTimeoutMs: 500, requestTimeoutMaxMs: 500 },
  });
  lab.fill('notes', 300);
  lab.join('eve');
  let first: { readonly by: string; readonly after: string[] } | undefined;
  for (const { name, disk } of lab.members.values()) {
    const before = disk.onDrop;
    disk.onDrop = (id, bytes) => {
      before(id, bytes);
      if (first?.by === name) first.after.push(id);
      if (first !== undefined) return;
      first = { by: name, after: [] };
      lab.member(name).execute({ kind: 'set-bucket', bucket: 'notes', settings: { n: 'all', r: 1 } }, () => undefined);
    };
  }
  lab.until('a former owner starts dropping keys', () => first !== undefined);
  lab.run(100);
  // Only drop requests that were already in flight may still complete. Their keys are then fetched again.
  assert.ok(
    (first?.after.length ?? 0) < 32,
    `${first?.after.length} keys were dropped after the member became their owner again`,
  );
  lab.until('all primaries have their keys', () => lab.difference() === undefined);
});

test('TR-8 a copy reported before a restart does not count after it', () => {
  const { lab, shown, lacked } = standIn();
  let unheard: Undo | undefined;
  lab.onMessage = (from, to, { kind }) => {
    if (unheard !== undefined || from !== 'ben' || to !== 'ada' || kind !== 'tree-entries-reply') return;
    // Ben stops while the partitions that he lacks are in transit, and restarts with an empty store.
    const undos = ['ben', 'cleo'].map((name) => lab.network.mute('ada', name));
    unheard = () => void undos.forEach((undo) => undo());
    lab.queue.after(0, () => {
      lab.wipe('ben');
      lab.member('ben').start();
    });
  };
  lab.until('ben has reported one of the two keys as missing', () => unheard !== undefined);
  lab.run(14_000);
  assert.deepEqual(lab.holders(shown), ['ada']);
  unheard?.();
  lab.until('ben has both keys', () => [shown, lacked].every((ref) => lab.holders(ref).includes('ben')));
});

/** Ada holds two keys of one partition owned by ben, who has lost one of them. */
function standIn(): { readonly lab: Lab; readonly shown: KeyRef; readonly lacked: KeyRef } {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo'], buckets: { notes: 1 } });
  const owned = Array.from({ length: 400 }, (_, index) => keyRef('notes', `k${index}`, PARTITIONS)).filter(
    (ref) => lab.primaries(ref)[0] === 'ben',
  );
  const [shown, lacked] = owned.flatMap((ref) => {
    const other = owned.find(
      ({ id, partition, leaf }) => id !== ref.id && partition === ref.partition && leaf !== ref.leaf,
    );
    return other === undefined ? [] : [ref, other];
  });
  assert.ok(shown !== undefined && lacked !== undefined);
  const isolated = lab.isolate('ben');
  lab.until('ben is seen as offline', () => lab.core('ada').team.liveness('ben') !== 'alive');
  for (const { key } of [shown, lacked]) lab.put('notes', key, 'x', 'ada', { w: 'any' });
  isolated();
  lab.until('ben has the keys that he owns', () => [shown, lacked].every((ref) => lab.holders(ref).includes('ben')));
  lab.run(4_000);
  assert.ok(
    [shown, lacked].every((ref) => lab.holders(ref).includes('ada')),
    'ada must still have her copies',
  );
  lab.member('ben').feed({ kind: 'rows-lost' });
  lab.member('ben').disk.lose(lacked.id, new SeededRandom(1, 'lost'));
  return { lab, shown, lacked };
}

test('TR-8 a key stays if its owner may have lost it', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo'], buckets: { notes: 1 } });
  const keyOf = (owner: string, from: number): KeyRef =>
    Array.from({ length: 200 }, (_, index) => keyRef('notes', `k${index}`, PARTITIONS)).find(
      (ref) => lab.primaries(ref)[0] === owner && ref.partition >= from,
    ) ?? assert.fail(`${owner} owns nothing`);
  const first = keyOf('ben', 0);
  const second = keyOf('cleo', first.partition + 1);
  const others = ['ben', 'cleo'].map((name) => lab.isolate(name));
  lab.until('both owners are seen as offline', () =>
    ['ben', 'cleo'].every((name) => lab.core('ada').team.liveness(name) !== 'alive'),
  );
  for (const { key } of [first, second]) lab.put('notes', key, 'x', 'ada', { w: 'any' });
  for (const undo of others) undo();
  lab.until('both owners have their keys', () => [first, second].every((ref) => lab.holders(ref).length === 2));
  lab.run(7_000);
  // Ada compares her fallback copies with ben, then with cleo, whose reply never arrives.
  let isSeen = false;
  lab.onMessage = (from, to, { kind }) => {
    if (isSeen || from !== 'ben' || to !== 'ada' || kind !== 'tree-roots-reply') return;
    isSeen = true;
    lab.network.mute('cleo', 'ada');
  };
  lab.until('ben has confirmed his copy', () => isSeen);
  lab.run(20);
  lab.wipe('ben');
  lab.member('ben').start();
  const unheard = ['ben', 'cleo'].map((name) => lab.network.mute('ada', name));
  lab.run(10_000);
  assert.deepEqual(lab.holders(first), ['ada']);
  for (const undo of unheard) undo();
  lab.until('ben has the key again', () => lab.holders(first).includes('ben'));
});

test('AE-31 a copy stays while its owner’s is damaged', () => {
  const lab = new Lab({
    up: ['ada', 'ben', 'cleo'],
    buckets: { notes: 1 },
    config: { requestTimeoutMs: 500, requestTimeoutMaxMs: 500, scrubIntervalMs: 3_600_000 },
  });
  const [owner = ''] = lab.primaries(REF);
  const [standIn = ''] = [...lab.members.keys()].filter((name) => name !== owner);
  lab.member(owner).crash();
  lab.until('the member is seen as offline', () => lab.core(standIn).team.liveness(owner) !== 'alive');
  lab.put('notes', 'k', 'x', standIn, { w: 'any' });
  lab.member(owner).start();
  lab.until('the owner has the key', () => lab.holders(REF).includes(owner));
  const { disk } = lab.member(owner);
  disk.flip(REF.id);
  assert.ok(lab.holders(REF).includes(standIn), 'the fallback must still have its copy');
  lab.ask(owner, { kind: 'get', bucket: 'notes', key: 'k' });
  lab.run(60_000);
  assert.equal(disk.damaged.size, 0);
  assert.deepEqual(lab.holders(REF), [owner], 'the fallback must drop its copy after the repair');
});
