/** A member whose disk is full, or low on space. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { DEFAULT_CONFIG } from '../../../p2p/config.ts';
import { Lab } from '../world/lab.ts';

test('QP-10 a device started with a full disk stays readable after many failed saves', () => {
  const lab = new Lab({ up: ['ada'] });
  lab.fill('notes', 1);
  const ada = lab.member('ada');
  ada.crash();
  ada.disk.isFull = true;
  ada.start();
  const answers: string[] = [];
  for (let attempt = 0; attempt < DEFAULT_CONFIG.requestsMax; attempt += 1) {
    ada.execute(
      { kind: 'put', bucket: 'notes', key: 'new', value: new Uint8Array(1), contentType: 't', timeoutMs: 100 },
      (outcome) => answers.push(outcome?.kind ?? 'none'),
    );
    lab.run(1);
  }
  lab.until('all attempts are over', () => answers.length === DEFAULT_CONFIG.requestsMax);
  assert.deepEqual([...new Set(answers)], ['read-only']);
  assert.equal(lab.ask('ada', { kind: 'get', bucket: 'notes', key: 'k0' })?.kind, 'read');
});

const MIB = 1024 * 1024;
const LARGE = 'x'.repeat(100_000);

function setFree(lab: Lab, name: string, mebibytes: number): void {
  lab.member(name).feed({ kind: 'free-space', bytes: mebibytes * MIB });
  lab.run(100);
}

const keysAt = (lab: Lab, name: string): string[] =>
  [...lab.member(name).disk.objects.values()].map(({ ref }) => ref.key).sort();

// @tier ci, portable
test('ST-140 a low disk refuses large values, stores notes, and catches up', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo'] });
  setFree(lab, 'cleo', 200);
  assert.equal(
    lab.put('notes', 'large', LARGE, 'ada', { w: 'all' })?.kind,
    'unreachable',
    'a refused write must not count as a copy',
  );
  assert.equal(lab.put('notes', 'note', 'text', 'ada', { w: 'all' })?.kind, 'written');
  let resent = 0;
  lab.onMessage = (_from, to, _message, bytes) => void (resent += Number(to === 'cleo' && bytes > LARGE.length));
  lab.ask('ada', { kind: 'get', bucket: 'notes', key: 'large', r: 'all' });
  lab.run(60_000);
  assert.deepEqual([keysAt(lab, 'cleo'), resent], [['note'], 0]);
  assert.match(lab.member('ada').node!.local.diskReserve.warnings().join(), /^cleo is low on disk space/);
  setFree(lab, 'cleo', 1_000);
  lab.until('all copies are equal', () => lab.difference() === undefined);
  assert.deepEqual(lab.member('ada').node!.local.diskReserve.warnings(), []);
});

// @tier ci, portable
test('ST-140 a critical disk stores deletions and its own writes only', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo', 'dan'] });
  for (const name of ['ben', 'cleo', 'dan']) setFree(lab, name, 50);
  lab.fill('notes', 20);
  lab.run(30_000);
  assert.deepEqual(
    ['ben', 'cleo', 'dan'].flatMap((name) => keysAt(lab, name)),
    [],
    'no replicated, forwarded or hinted write may be stored',
  );
  const { key } = [...lab.keys.values()].find((ref) =>
    ['ben', 'cleo'].every((name) => lab.primaries(ref).includes(name)),
  )!;
  assert.equal(lab.put('notes', key, 'mine', 'ben', { w: 'any' })?.kind, 'written');
  const read = lab.ask('cleo', { kind: 'get', bucket: 'notes', key, r: 'all' });
  assert.ok(read?.kind === 'read');
  lab.ask('cleo', {
    kind: 'put',
    bucket: 'notes',
    key,
    value: undefined,
    contentType: '',
    context: read.context,
    w: 'any',
  });
  lab.until('ben has the deletion', () => lab.member('ben').disk.objects.get(`notes\0${key}`)?.summary.live === 0);
});

test('ST-141 a device does not leave while its successor refuses the last copy', () => {
  const lab = new Lab({ up: ['ada', 'ben'] });
  setFree(lab, 'ada', 200);
  lab.put('notes', 'large', LARGE, 'ben', { w: 'any' });
  lab.leave('ben');
  lab.run(60_000);
  assert.deepEqual([lab.status('ben'), keysAt(lab, 'ada')], ['leaving', []]);
  setFree(lab, 'ada', 1_000);
  lab.until('ben has left', () => lab.status('ben') === 'left');
  assert.deepEqual(keysAt(lab, 'ada'), ['large']);
});

// @tier ci, portable
test('ST-140 a write with w=any stays on its device when every owner refuses it', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo', 'dan'] });
  lab.fill('notes', 20);
  const { key } = [...lab.keys.values()].find((ref) => !lab.primaries(ref).includes('ada'))!;
  for (const name of ['ben', 'cleo', 'dan']) setFree(lab, name, 200);
  assert.equal(lab.put('notes', key, LARGE, 'ada', { w: 'any' })?.kind, 'written');
  lab.run(120_000);
  const hasLarge = (name: string): boolean =>
    (lab.member(name).disk.objects.get(`notes\0${key}`)?.summary.size ?? 0) >= LARGE.length;
  assert.deepEqual(['ada', 'ben'].map(hasLarge), [true, false]);
  for (const name of ['ben', 'cleo', 'dan']) setFree(lab, name, 1_000);
  lab.until('all owners have the key', () => ['ben', 'cleo', 'dan'].every(hasLarge));
});

test('ST-140 the level rises when a commit in flight ends', () => {
  const lab = new Lab({ up: ['ada'] });
  const { diskReserve } = lab.member('ada').node!.local;
  setFree(lab, 'ada', 400);
  const release = diskReserve.hold(80 * MIB);
  setFree(lab, 'ada', 320);
  assert.equal(diskReserve.level, 'low');
  release();
  assert.equal(diskReserve.level, 'ample');
});
