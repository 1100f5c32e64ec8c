/** How hints are stored, readdressed and delivered. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { BucketSettings } from '../../../../p2p/types.ts';
import { PARTS_BUCKET } from '../../../../p2p/buckets.ts';
import type { Mutation } from '../../../../p2p/ports.ts';
import { keyRef } from '../../../../p2p/ring/position.ts';
import { Lab, PARTITIONS } from '../../../sim/world/lab.ts';

const TEAM = ['ada', 'ben', 'cleo'];
const KEYS = 70;

/** Changes every key while Cleo is offline. `moved` counts the messages that carry or request keys after her return. */
function returning(
  n: BucketSettings['n'],
  writers: readonly string[],
): { readonly lab: Lab; readonly hints: () => number; readonly moved: () => number } {
  const lab = new Lab({ up: TEAM, buckets: { notes: n }, config: { exchangeIntervalMs: 15_000 } });
  lab.fill('notes', KEYS);
  lab.member('cleo').crash();
  lab.until('cleo is offline', () => writers.every((name) => !lab.core(name).team.alivePeers().includes('cleo')));
  for (let index = 0; index < KEYS; index += 1)
    lab.put('notes', `k${index}`, 'changed', writers[index % writers.length]);
  const hints = (): number =>
    writers.reduce((sum, name) => sum + (lab.member(name).disk.hints.get('cleo')?.size ?? 0), 0);
  lab.until('all writes have hints', () => hints() >= KEYS);
  let moved = 0;
  lab.onMessage = (_from, _to, message) => {
    if (message.kind === 'fetch-keys-reply') moved += message.objects.length;
    else if (message.kind === 'replicate' || message.kind === 'read') moved += 1;
  };
  lab.member('cleo').start();
  return { lab, hints, moved: () => moved };
}

for (const n of ['all', 3] as const) {
  // @tier ci, portable
  test(`HH-31 each hinted change crosses once, with n=${n}`, () => {
    for (const writers of [['ada'], ['ada', 'ben']]) {
      const { lab, hints, moved } = returning(n, writers);
      lab.until('cleo has all keys', () => lab.difference() === undefined && hints() === 0, 10_000);
      lab.run(20_000);
      assert.ok(moved() < 1.1 * KEYS, `${moved()} objects were sent for ${KEYS} changes by ${writers.join(' and ')}`);
    }
  });
}

test('HH-31 changes without a hint are repaired after the handoff', () => {
  const { lab, hints } = returning('all', ['ada', 'ben']);
  lab.member('ben').disk.hints.clear();
  lab.until('cleo has all keys', () => lab.difference() === undefined && hints() === 0, 10_000);
});

test('HH-31 an endless stream of hints does not postpone anti-entropy forever', () => {
  const lab = new Lab({ up: ['ada', 'ben'], buckets: { notes: 2, [PARTS_BUCKET]: 2 } });
  const meet = lab.isolate('ben');
  lab.until("ada's peers are offline", () => lab.core('ada').team.alivePeers().length === 0);
  lab.put(PARTS_BUCKET, 'part', 'without a hint', 'ada', { w: 'any' });
  lab.put('notes', 'k', 'with a hint', 'ada', { w: 'any' });
  // Ben acknowledges every write too late, so new hints keep arriving.
  lab.member('ben').disk.slowness = 200;
  meet();
  const isThere = (): boolean => [...lab.member('ben').disk.objects.keys()].some((id) => id.startsWith(PARTS_BUCKET));
  for (let index = 0; index < 300 && !isThere(); index += 1) {
    lab
      .member('ada')
      .execute(
        {
          kind: 'put',
          bucket: 'notes',
          key: `log ${1_000 + index}`,
          value: new Uint8Array(9),
          contentType: 'text/plain',
          w: 'any',
          timeoutMs: 300,
        },
        () => undefined,
      );
    lab.run(100);
  }
  assert.ok(isThere());
});

const REF = keyRef('notes', 'k', PARTITIONS);

/** Writes a key while one of its primaries is offline, and records the commits of the fallback. */
function writeToFallback() {
  const team = [...TEAM, 'dan'];
  const lab = new Lab({ up: team, buckets: { notes: 3 }, sloppy: true });
  const primaries = lab.primaries(REF);
  const offline = primaries.find((name) => name !== 'ada')!;
  const { disk } = lab.member(team.find((name) => !primaries.includes(name))!);
  const commits: (readonly Mutation[])[] = [];
  const commit = disk.commit.bind(disk);
  disk.commit = (batch, answer) => {
    commits.push(batch);
    commit(batch, answer);
  };
  lab.member(offline).crash();
  lab.until('the primary is offline', () => !lab.core('ada').team.alivePeers().includes(offline));
  lab.put(REF.bucket, REF.key, 'v');
  lab.until('the fallback has a hint', () => disk.hints.get(offline)?.size === 1);
  return { lab, offline, disk, commits, others: primaries.filter((name) => name !== offline) };
}

test('HH-1 a fallback commits its copy and an equal hint together', () => {
  const batch = writeToFallback().commits.find((one) => one.some(({ kind }) => kind === 'hint'))!;
  assert.deepEqual(
    batch.find((one) => one.kind === 'object')?.object,
    batch.find((one) => one.kind === 'hint')!.object,
  );
});

test('HH-5 a hint for a removed member is readdressed before it is deleted', () => {
  const { lab, offline, disk, commits, others } = writeToFallback();
  lab.ask('ada', { kind: 'remove-member', member: offline });
  lab.until('the hint is deleted', () => !disk.hints.get(offline)?.has(REF.id));
  const mutations = commits.flat();
  const deletion = mutations.findIndex((one) => one.kind === 'hint-done' && one.target === offline);
  const targets = mutations.slice(0, deletion).flatMap((one) => (one.kind === 'hint' ? [one.target] : []));
  assert.deepEqual(new Set(targets), new Set([offline, ...others]));
});
