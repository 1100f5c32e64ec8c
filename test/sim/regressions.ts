/** Seeds that once failed, with the defect that each one found. The full tier runs them. */
import type { DrawMore } from './plans/swarm.ts';

export interface Regression {
  readonly seed: number;
  readonly more?: DrawMore;
  readonly found: string;
}

const BEFORE_LOST_BLOCKS: DrawMore = { without: ['lost-block'] };

/** These seeds predate exports, long absences, joiner crashes and crowded keys, and are replayed without them. */
const OLDER: readonly Regression[] = [
  { seed: 177, found: 'QP-12: an unresponsive fallback was not replaced' },
  { seed: 1358, found: 'QP-8: a strict write was refused at once because its only primary was suspected' },
  { seed: 46, found: 'QP-11: loading the merge base from a slow disk delayed a read past its timeout' },
  {
    seed: 961,
    more: { faults: { backup: 4_000 } },
    found: 'test bug: the simulator flushed pending writes, then replaced the disk with an old image',
  },
  { seed: 99, more: { faults: { backup: 4_000 } }, found: 'test bug: the checker forgot the contents of a lost disk' },
  { seed: 4, more: { faults: { flip: 4_000 } }, found: 'AE-9: damage to unread records was not repaired' },
  {
    seed: 31,
    more: { faults: { wipe: 4_000 } },
    found: 'TR-6: two members that were both joining waited for each other',
  },
  {
    seed: 81,
    more: BEFORE_LOST_BLOCKS,
    found:
      'test bug: a disk was wiped while the only other copy was in an old store that a running collection archived',
  },
  { seed: 700, found: 'CQ-1: a late reply made a list repeat a key' },
  { seed: 147, found: 'a checker expected an unacknowledged write that only a store about to be archived had' },
  { seed: 12, more: { faults: { clone: 4_000 } }, found: 'a checker expected a write that only a deleted clone had' },
  { seed: 328, found: 'test bug: of two clones, the simulator deleted the one that the team used' },
  {
    seed: 81,
    more: { ...BEFORE_LOST_BLOCKS, faults: { 'read-errors': 2_000 } },
    found: 'test bug: a disk was wiped just before a collection archived the backup with the only other copy',
  },
  { seed: 259, found: 'TR-12: a queued write waited for a new owner to which it was never sent' },
  {
    seed: 1191,
    more: BEFORE_LOST_BLOCKS,
    found: 'TR-12: a queued write waited for a new owner, and was released before its reply',
  },
  {
    seed: 710777,
    more: BEFORE_LOST_BLOCKS,
    found:
      'test bug: a retried, collected deletion was expected because a clone still had it; shrinking found a bug in TR-8 (see its scenario)',
  },
  { seed: 714459, found: 'CQ-1: a late, short page moved the cursor backwards' },
  {
    seed: 725866,
    found:
      'test bug: a checker expected a write from a store that was archived because its clone had voted for a collection',
  },
  { seed: 347, found: 'test bug: a collected tombstone counted as lost with a clone' },
  { seed: 722198, found: 'test bug: a role was checked against a different ring than its write had started with' },
  {
    seed: 720075,
    more: BEFORE_LOST_BLOCKS,
    found: 'test bug: the simulator deleted the clone that had the only copy of a write',
  },
  { seed: 721438, more: BEFORE_LOST_BLOCKS, found: 'test bug: the only copy of a tombstone, in a backup, was damaged' },
  { seed: 718809, found: 'CQ-5: a list settled for fallbacks while the owners were only slow, and was partial' },
  {
    seed: 736183,
    found:
      'CV-3: a returned context covered a write that only an unseen sibling had replaced, and that sibling was lost',
  },
  { seed: 764610, found: 'test bug: the last write was compared with a tombstone that had been collected earlier' },
  { seed: 766918, found: 'test bug: a complete list was expected although a frame was 2.4 s late' },
  {
    seed: 768078,
    found:
      'test bug: read repair restored a tombstone during its collection, and the checker did not await the next collection',
  },
  { seed: 821272, found: 'test bug: the last write was compared with a value that had been collected earlier' },
  {
    seed: 165,
    more: { faults: { 'lost-block': 1_500 } },
    found: 'AE-12: stale Merkle roots were compared after rows were lost',
  },
  { seed: 786461, found: 'AE-30: a tombstone that was damaged just before its drop stayed damaged at the proposer' },
  {
    seed: 818716,
    found: 'AE-30 RP-4: a tombstone was damaged at a voter, and the proposer dropped the last intact copy',
  },
  {
    seed: 827452,
    found: 'AE-30: a tombstone was damaged during its collection, with five members and transient read errors',
  },
  {
    seed: 812463,
    found: 'test bug: a record was damaged while its other copy was being handed off after a ring change',
  },
  { seed: 798641, found: 'test bug: a clone answered for a stopped member, and was deleted before the list returned' },
  {
    seed: 841862,
    found:
      "RP-11: a founder lost the first admission with its disk, collected tombstones alone, and then always rejected the joiner's objects",
  },
];

const WITHOUT_LATER: DrawMore = { exports: false, joinerCrashes: false, crowds: false, papers: false };

/** These seeds predate weights, zones and departures. */
const BEFORE_DEVICES: readonly Regression[] = [
  ...OLDER.map(({ more = {}, ...one }) => ({
    ...one,
    more: { ...more, ...WITHOUT_LATER, without: [...(more.without ?? []), 'absence' as const] },
  })),
  {
    seed: 1423,
    more: { papers: false },
    found: 'QP-100: a restarted owner reported "not found" while a fallback held the key',
  },
  {
    seed: 47,
    more: { papers: false },
    found: 'TR-110: a joiner reported a complete transfer before persisting that state',
  },
  {
    seed: 193,
    more: { crowds: true, joins: false, settings: false, exports: false, papers: false, without: ['absence'] },
    found: 'CV-110: a merge of many siblings forgot a write that only one sibling had replaced',
  },
  {
    seed: 1846,
    found: 'test bug: the copies of a retried, already replaced write were expected to cover its whole context',
  },
  { seed: 3805, found: 'test bug: a checker expected a text whose first version had reached no disk' },
  { seed: 4398, found: 'QP-100: the fallback for an owner with a transient disk error reported "not found"' },
  { seed: 5766, found: 'test bug: the ids of merges and edits shared a prefix' },
  {
    seed: 9006,
    found: 'I1: a read with r=one treated a hidden retry beside a tombstone as a value, and queried no other owner',
  },
  { seed: 9704, found: 'test bug: a read was checked although it had started during packet loss' },
  {
    seed: 3_000_458,
    found: 'QP-100: an owner reported a key as deleted while a later write, which a fallback had, awaited its commit',
  },
  { seed: 80752, found: 'test bug: the checker used the new ring for a member that was still fetching by the old one' },
];

/** These seeds predate folders with w = 2. */
const BEFORE_FOLDERS: readonly Regression[] = [
  ...BEFORE_DEVICES.map(({ more, ...one }) => ({ ...one, more: { ...more, devices: false } })),
  {
    seed: 4_160_817,
    found: 'CQ-3: a list that could not fetch copies used the latest row, a deletion concurrent with a value',
  },
  {
    seed: 5_004_090,
    found: 'test bug: a departed device was stopped while its only peer had a full disk, and that peer lost power',
  },
  { seed: 5_004_722, found: 'test bug: a version moved between owners during a history request' },
];

/** These seeds predate batches. */
const BEFORE_BATCHES: readonly Regression[] = [
  ...BEFORE_FOLDERS.map(({ more, ...one }) => ({ ...one, more: { ...more, folders: false } })),
  {
    seed: 9_000_083,
    more: { folders: true },
    found: 'QP-101: a timed-out read did not report the owners that it still awaited',
  },
  {
    seed: 5_020_250,
    found: 'after a key was rewritten, a device waited forever for copies of its collected tombstone',
  },
  {
    seed: 5_026_385,
    found: 'test bug: a version arrived and was replaced during a history request, which treated it as current',
  },
  {
    seed: 5_047_154,
    found:
      'CV-110: a write with several coordinators used several replaced-write slots, so another write was resurrected',
  },
  {
    seed: 6_001_952,
    found: 'CV-21: a new owner lost power before fetching earlier versions, and the former owner dropped them',
  },
  {
    seed: 6_007_835,
    found: 'CV-21: an owner mistook a peer for the first release, and did not fetch the versions that it offered',
  },
  {
    seed: 6_008_160,
    found: 'test bug: a device was lost with the only copy of a version that a fallback had replaced',
  },
  {
    seed: 6_017_019,
    found: 'CQ-3: a last-writer-wins list hid a key by the clock of an older tombstone that it could not fetch',
  },
  {
    seed: 6_073_988,
    found: 'test bug: a complete list was expected although a slow reply had made its sender suspect',
  },
];

/** These seeds predate groups and rounds. */
const BEFORE_GROUPS: readonly Regression[] = [
  ...BEFORE_BATCHES.map(({ more, ...one }) => ({ ...one, more: { ...more, batches: false } })),
  { seed: 1728, found: 'test bug: the simulator allowed one timeout for both the read and the write of an import' },
  { seed: 3, more: { access: true }, found: "AX-112: a reader's copy kept a write that no owner ever got" },
  {
    seed: 82,
    more: { access: true },
    found: "AX-105: a kept write was deleted because it had returned to the reader's copy",
  },
  { seed: 217, more: { access: true }, found: "AX-106: an owner's damaged record blocked a handover forever" },
  { seed: 235, more: { access: true }, found: 'AX-112: a reader began to read its own copy only after the timeout' },
  { seed: 300, more: { access: true }, found: 'AX-112: a promoted reader kept a damaged record of a collected key' },
  {
    seed: 532,
    more: { access: true },
    found: "AX-106: a confirmation ignored its signer's earlier one, and was refused",
  },
  {
    seed: 630,
    more: { access: true },
    found: 'AX-108: a member acted as an administrator on a statement that all peers rejected',
  },
  {
    seed: 756,
    more: { access: true },
    found: 'AX-110: a reader whose epoch was ahead of the team missed a collection',
  },
  {
    seed: 771,
    more: { access: true },
    found: "AX-106: a device that was promoted during its handover kept others' writes",
  },
  {
    seed: 1650,
    more: { access: true },
    found: 'AX-106: a device left after a forced demotion without keeping its writes',
  },
  { seed: 1161, more: { access: true }, found: 'AX-107: an administrator stepped down for a device that had left' },
  { seed: 1922, more: { access: true }, found: "AX-112: a reader's copy lacked a sibling that its context covered" },
];

export const REGRESSIONS: readonly Regression[] = [
  ...BEFORE_GROUPS.map(({ more, ...one }) => ({
    ...one,
    more: { ...more, slowLinks: false, deaths: false, quietPace: false },
  })),
  { seed: 748, more: { quietPace: false }, found: 'AE-40: comparisons of equal trees kept a turn for ever' },
  {
    seed: 750,
    more: { quietPace: false },
    found: 'a fallback reported a key as missing before it had read its own copy',
  },
  { seed: 1804, found: 'test bug: I5 missed a write that reached its first disk in one commit with its replacement' },
  { seed: 1115, found: 'AE-47: two owners that had lost a row formed an unmarked read quorum' },
  { seed: 440, found: 'B4: a joiner counted copies in a ring that still lacked the absent member' },
  { seed: 2075, more: { large: true }, found: 'test bug: I8 allowed a large batch requests for only three copies' },
];
