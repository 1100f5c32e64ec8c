// @tier ci
/** The size, order and frequency of the rounds of tombstone collection. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { DEFAULT_CONFIG, type NodeConfig } from '../../../p2p/config.ts';
import { memberListHash } from '../../../p2p/tombstones/collection-votes.ts';
import { fillsShare, idBytes, shareOf, VOTE_BYTES_MAX } from '../../../p2p/tombstones/round-share.ts';
import type { MessageOf } from '../../../p2p/wire/message.ts';
import { ALL, CONFIG, DAY_MS, CollectionLab, refOf } from './collection-lab.ts';

/** Keeps full shares cheap. */
const SMALL_ROUNDS = { collectionKeysMax: 4_096 };
/** A member's share of such a round in a team of three. */
const SMALL_SHARE = 1_365;
const MINUTE_MS = 60_000;

/** Records the proposals and purges at ben. */
function setUp(config: Partial<NodeConfig> = {}) {
  const lab = new CollectionLab({ config: { ...CONFIG, exchangeIntervalMs: 10 * MINUTE_MS, ...config } });
  // The first scan would run while a test seeds the disks.
  lab.run(100);
  const seen = { purges: 0, proposals: [] as MessageOf<'reap'>[] };
  lab.onMessage = (_, to, message) => {
    if (to === 'ben' && message.kind === 'reap' && message.keys.length > 0) seen.proposals.push(message);
  };
  const { disk } = lab.member('ben');
  const query = disk.query.bind(disk);
  disk.query = (asked, answer) => {
    seen.purges += Number(asked.kind === 'purge');
    query(asked, answer);
  };
  const untilLeft = (count: number): number =>
    lab.until(
      `${count} tombstones are left`,
      () => ALL.every((name) => lab.member(name).disk.objects.size === count),
      5 * MINUTE_MS,
    );
  /** Gives cleo undeliverable hints, so that she refuses the keys. */
  const refuse = (keys: readonly string[]): void => {
    const { hints, objects } = lab.member('cleo').disk;
    const rows = keys.map(refOf).map((ref) => ({ target: 'nobody', ref, object: objects.get(ref.id)!.bytes }));
    hints.set('nobody', new Map(rows.map((hint) => [hint.ref.id, hint])));
  };
  return { lab, seen, untilLeft, refuse };
}

test('RP-21 a round holds, seals and drops its pages with one purge', () => {
  const { lab, seen, untilLeft } = setUp();
  lab.seedTombstones(lab.keysOf('ada', 1_500), 31);
  untilLeft(0);
  assert.deepEqual(
    seen.proposals.map(({ phase, epoch, keys }) => `${phase} ${epoch} ${keys.length}`),
    ['hold', 'seal', 'drop'].flatMap((phase) => [`${phase} 1 512`, `${phase} 2 512`, `${phase} 3 476`]),
  );
  assert.equal(seen.purges, 1);
});

test('RP-21 a page is held again if its epoch was taken', () => {
  const { lab, seen, untilLeft } = setUp();
  lab.core('cleo').fencing.epoch.raise(7, () => undefined);
  lab.seedTombstones(lab.keysOf('ada', 600), 31);
  untilLeft(0);
  assert.equal(
    seen.proposals.map(({ phase, epoch }) => `${phase} ${epoch}`).join(),
    'hold 1,hold 8,hold 9,seal 8,seal 9,drop 8,drop 9',
  );
});

test('RP-20 RP-22 a full share goes when due, the rest a day later', () => {
  const { lab, untilLeft } = setUp(SMALL_ROUNDS);
  lab.seedTombstones(lab.keysOf('ada', SMALL_SHARE + 10), 29.5);
  lab.run(MINUTE_MS);
  assert.equal(lab.progress('ada').reaped, 0);
  lab.days(1);
  assert.deepEqual(lab.progress('ada'), { waiting: 10, reaped: SMALL_SHARE, blockedBy: [] });
  lab.days(1);
  untilLeft(0);
});

test('RP-20 a share has at least a page, and fewer keys if they are long', () => {
  const keysIn = (members: number, idLength: number): number => {
    const bytes = idBytes('k'.repeat(idLength));
    let keys = 0;
    while (!fillsShare({ keys, bytes: keys * bytes }, shareOf(members, DEFAULT_CONFIG.collectionKeysMax))) keys += 1;
    return keys;
  };
  assert.deepEqual([keysIn(3, 100), keysIn(1_000, 100), keysIn(3, 1_024)], [21_845, 512, 2_730]);
});

test('RP-20 a voter evicts its oldest votes when their ids take too much memory', () => {
  const lab = new CollectionLab({ up: ['ada'] });
  const { votes } = lab.member('ada').node!.repair;
  const { core } = lab.member('ada').node!;
  const keyOf = (index: number): string => String(index).padStart(1_000, 'k');
  const vote = (phase: 'hold' | 'seal', epoch: number): number | undefined => {
    const hash = memberListHash(core.team);
    const keys = Array.from({ length: 512 }, (_, at) => ({
      bucket: 'notes',
      key: keyOf(epoch * 512 + at),
      hash,
      stamp: 0,
    }));
    const { readEpoch, minEpoch } = core.fencing.epoch;
    let agreed: number | undefined;
    votes.answer('ada', { phase, epoch, keys, readEpoch, minEpoch, team: hash }, ({ length }) => (agreed = length));
    lab.until('ada has voted', () => agreed !== undefined);
    return agreed;
  };
  const kept = Math.floor(VOTE_BYTES_MAX / idBytes(refOf(keyOf(0)).id));
  for (let epoch = 1; epoch <= Math.ceil(kept / 512); epoch += 1) assert.equal(vote('hold', epoch), 512);
  lab.run(CONFIG.collectionQuietMs);
  assert.deepEqual([vote('seal', 1), vote('seal', 2)], [kept % 512, 512]);
});

for (const isRefused of [false, true]) {
  test(`RP-22 a trickle purges once a day${isRefused ? ', also beside a refused key' : ''}`, () => {
    const { lab, seen, refuse } = setUp();
    const keys = lab.keysOf('ada', 20);
    for (const [index, key] of keys.entries()) lab.seedTombstones([key], 30 - index / 4);
    if (isRefused) refuse(keys.slice(0, 1));
    for (let quarter = 0; quarter < 16; quarter += 1) {
      for (const member of lab.members.values()) member.jump(DAY_MS / 4);
      lab.run(45_000);
    }
    assert.deepEqual([seen.purges, lab.progress('ben').reaped], [3, isRefused ? 14 : 15]);
  });
}

test('RP-23 a full share of refused keys starves no others, and is retried less often', () => {
  const { lab, seen, untilLeft, refuse } = setUp(SMALL_ROUNDS);
  const keys = lab.keysOf('ada', SMALL_SHARE + 10);
  lab.seedTombstones(keys, 31);
  refuse(keys.slice(0, SMALL_SHARE));
  untilLeft(SMALL_SHARE);
  seen.proposals.length = 0;
  lab.run(2 * MINUTE_MS);
  assert.equal(seen.proposals.flatMap((proposal) => proposal.keys).length, 2 * SMALL_SHARE);
});

test('RP-10 RP-23 held pages are repeated until a slow purge has ended', () => {
  const { lab, seen, untilLeft } = setUp(SMALL_ROUNDS);
  lab.member('ben').disk.purgeMs = 1.5 * CONFIG.collectionQuietMs;
  lab.seedTombstones(lab.keysOf('ada', SMALL_SHARE + 10), 31);
  untilLeft(10);
  assert.equal(seen.proposals.map(({ phase }) => phase[0]).join(''), 'hhhssshhhsssddd');
  assert.equal(new Set(seen.proposals.flatMap(({ keys }) => keys.map(({ key }) => key))).size, SMALL_SHARE);
  assert.equal(seen.purges, 1);
});

test('RP-2 RP-23 a repeated key is spared if its history period has grown', () => {
  const { lab, seen } = setUp();
  lab.member('ben').disk.purgeMs = 1.5 * CONFIG.collectionQuietMs;
  lab.seedTombstones(lab.keysOf('ada', 1), 31);
  lab.seedTombstones(lab.keysOf('ada', 1, 'old'), 70);
  lab.until('the keys are held', () => seen.proposals.length > 0);
  lab.ask('ada', { kind: 'set-bucket', bucket: 'notes', settings: { historyDays: 60 } });
  lab.run(MINUTE_MS);
  assert.equal(lab.progress('ada').reaped, 1);
});

test('RP-9 RP-24 scans are daily while a member is offline, and resume when it returns', () => {
  const { lab, untilLeft } = setUp();
  lab.seedTombstones(lab.keysOf('ada', 300), 29);
  lab.member('cleo').crash();
  lab.run(MINUTE_MS);
  const before = lab.rowsRead('deletions');
  lab.days(3);
  assert.equal(lab.rowsRead('deletions') - before, 2 * 3 * 300);
  assert.deepEqual(lab.progress('ada'), { waiting: 300, reaped: 0, blockedBy: ['cleo'] });
  const { count, oldestAgeMs } = lab.snapshot('ben').tombstones!;
  assert.deepEqual([count, Math.floor(oldestAgeMs / DAY_MS)], [300, 32]);
  lab.member('cleo').start();
  untilLeft(0);
  lab.run(2 * CONFIG.collectionIntervalMs);
  assert.deepEqual(lab.snapshot('ben').tombstones, { count: 0, oldestAgeMs: 0 });
});
