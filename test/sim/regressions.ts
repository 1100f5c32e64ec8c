/** Seeds that once failed, with the defect that each one found. They are always run. */
import type { DrawMore } from './plans/swarm.ts';

export interface Regression {
  readonly seed: number;
  readonly more?: DrawMore;
  readonly found: string;
}

const BEFORE_LOST_BLOCKS: DrawMore = { without: ['lost-block'] };

/** These seeds predate exports, long absences, joiner crashes and crowded keys, and are replayed without them. */
const OLDER: readonly Regression[] = [
  { seed: 177, found: 'QP-12: a stand-in that did not answer was not replaced by the next one' },
  { seed: 1358, found: 'QP-8: a strict write was refused at once, as its only primary was in doubt' },
  {
    seed: 46,
    found: 'QP-11: a slow disk held a read back past its time, for the sake of the common version of its siblings',
  },
  {
    seed: 961,
    more: { faults: { backup: 4_000 } },
    found: 'no fault of the engine: the simulator wrote what waited for a disk, and put an old disk in its place',
  },
  {
    seed: 99,
    more: { faults: { backup: 4_000 } },
    found: 'no fault of the engine: the checker had forgotten what was on a disk before it was lost',
  },
  { seed: 4, more: { faults: { flip: 4_000 } }, found: 'AE-9: damage that nobody reads was not mended' },
  {
    seed: 31,
    more: { faults: { wipe: 4_000 } },
    found: 'TR-6: two members that were both joining waited for each other',
  },
  {
    seed: 81,
    more: BEFORE_LOST_BLOCKS,
    found:
      'no fault of the engine: a disk was wiped whose only other copy was on an old one, that a reaping under way put out of the way',
  },
  { seed: 700, found: 'CQ-1: a list showed a key again that a late member told of once it was settled' },
  { seed: 147, found: 'a write was asked for that nobody was told of, and that only a store to be set aside had' },
  {
    seed: 12,
    more: { faults: { clone: 4_000 } },
    found: 'a write that only a copied folder had was asked for after that folder was gone',
  },
  {
    seed: 328,
    found: 'no fault of the engine: of two folders of one member the one that the team had gone on with was taken away',
  },
  {
    seed: 81,
    more: { ...BEFORE_LOST_BLOCKS, faults: { 'read-errors': 2_000 } },
    found:
      'no fault of the engine: the simulator wiped a disk whose only copy besides was on a backup that a reaping set aside a moment later',
  },
  {
    seed: 259,
    found: 'TR-12: who became an owner between the beginning of a write and its turn was waited for, and never sent it',
  },
  {
    seed: 1191,
    more: BEFORE_LOST_BLOCKS,
    found: 'TR-12: the same, and the write was done with before it was answered',
  },
  {
    seed: 710777,
    more: BEFORE_LOST_BLOCKS,
    found:
      'no fault of the engine: a deletion was tried again after a copied folder had taken it, forgotten by all, and missed because that folder never had; cut down, it showed one (TR-8, its scenario)',
  },
  {
    seed: 714459,
    found: 'CQ-1: a member whose page came late, and ended before what was shown by then, led the list back',
  },
  {
    seed: 725866,
    found:
      'no fault of the engine: a write was missed that only a folder had that was set aside, because its copy had agreed to a reaping in its name',
  },
  { seed: 347, found: 'no fault of the engine: a forgotten deletion was held to have gone away with a copied folder' },
  {
    seed: 722198,
    found: 'no fault of the engine: a role was judged by another ring than that which its write had begun with',
  },
  {
    seed: 720075,
    more: BEFORE_LOST_BLOCKS,
    found:
      'no fault of the engine: of two folders of one member the one was taken away that alone had a write, and it was missed',
  },
  {
    seed: 721438,
    more: BEFORE_LOST_BLOCKS,
    found: 'no fault of the engine: a deletion that only a backup still had was damaged, and nobody could mend it',
  },
  { seed: 718809, found: 'CQ-5: a list took stand-ins for enough where owners were only slow, and was partial' },
  {
    seed: 736183,
    found: 'CV-3: an answer claimed what only an unseen sibling had replaced, and that sibling was lost with its disk',
  },
  {
    seed: 764610,
    found:
      'no fault of the engine: a latest write was measured against a deletion that had been forgotten before it was made',
  },
  { seed: 766918, found: 'no fault of the engine: a list was asked to be whole though a frame came 2.4 s late' },
  {
    seed: 768078,
    found:
      'no fault of the engine: a read brought back a deletion that was just being forgotten, and the checker did not wait until it was forgotten again',
  },
  {
    seed: 821272,
    found:
      'no fault of the engine: a latest write was measured against a value that had been forgotten with its deletion, before it was made',
  },
  {
    seed: 165,
    more: { faults: { 'lost-block': 1_500 } },
    found: 'AE-12: roots were compared as they had been before rows were lost',
  },
  {
    seed: 786461,
    found:
      'AE-30: a deletion was damaged as it was to be dropped, and stayed damaged at its proposer when all others had forgotten it',
  },
  {
    seed: 818716,
    found: 'AE-30 RP-4: the same at a member that was asked, and the proposer forgot the last good copy',
  },
  { seed: 827452, found: 'AE-30: the same among five, with reads that fail for a while' },
  {
    seed: 812463,
    found:
      'no fault of the engine: a record was damaged whose other copy was with an owner that gave it away when the ring had changed',
  },
  {
    seed: 798641,
    found:
      'no fault of the engine: a copied folder answered for a member that did not run, and was gone when the list came',
  },
  {
    seed: 841862,
    found:
      'RP-11: a founder lost the admission of the first joiner with its disk, reaped alone, and refused for ever what the joiner brought',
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
    found: 'QP-100: an owner that had just started said that a key was not there, and a stand-in had it for it',
  },
  { seed: 47, more: { papers: false }, found: 'TR-110: a joiner said that it had everything before its disk knew' },
  {
    seed: 193,
    more: { crowds: true, joins: false, settings: false, exports: false, papers: false, without: ['absence'] },
    found: 'CV-110: a merge of many siblings forgot what only one of them had replaced',
  },
  {
    seed: 1846,
    found:
      'no fault of the engine: a write was tried again where it was replaced, and its copies were held to have all that its writer had seen',
  },
  {
    seed: 3805,
    found: 'no fault of the engine: a text was asked for of which not even the beginning had reached a disk',
  },
  {
    seed: 4398,
    found:
      'QP-100: a member stood in for an owner whose disk had failed for a moment, and said that there was no such key',
  },
  { seed: 5766, found: 'no fault of the engine: the id of a merge began like that of an edit' },
  {
    seed: 9006,
    found:
      'I1: a read that one answer is enough for took the hidden retry beside a deletion for a value, and asked nobody else',
  },
  { seed: 9704, found: 'no fault of the engine: a read was judged that had begun while frames were lost' },
  {
    seed: 3_000_458,
    found:
      'QP-100: an owner said that a key was deleted while its disk had yet to take a later write, and a stand-in had that',
  },
  {
    seed: 80752,
    found:
      'no fault of the engine: who still fetches a partition goes by the old ring, and the checker went by the new one',
  },
];

/** These seeds predate folders with w = 2. */
const BEFORE_FOLDERS: readonly Regression[] = [
  ...BEFORE_DEVICES.map(({ more, ...one }) => ({ ...one, more: { ...more, devices: false } })),
  {
    seed: 4_160_817,
    found: 'CQ-3: a list went by the latest row where copies could not be had, and that was a deletion beside a value',
  },
  {
    seed: 5_004_090,
    found:
      'no fault of the engine: a device was switched off that had left while the disk of the only other one was full, and that one lost its power',
  },
  {
    seed: 5_004_722,
    found: 'no fault of the engine: while a history was asked for, one owner dropped a version and another one got it',
  },
];

/** These seeds predate batches. */
const BEFORE_BATCHES: readonly Regression[] = [
  ...BEFORE_FOLDERS.map(({ more, ...one }) => ({ ...one, more: { ...more, folders: false } })),
  {
    seed: 9_000_083,
    more: { folders: true },
    found:
      'QP-101: a read whose time was over took owners that it still awaited for ones that answer, and did not name them',
  },
  {
    seed: 5_020_250,
    found:
      'a device waited for ever for copies of a deletion that all had agreed to forget, once the key was written again',
  },
  {
    seed: 5_026_385,
    found:
      'no fault of the engine: a history took a version for current that reached its device and was replaced there while it was asked for',
  },
  {
    seed: 5_047_154,
    found:
      'CV-110: a write that several devices had made took several places among the replaced ones, and another one was forgotten and came back',
  },
  {
    seed: 6_001_952,
    found:
      'CV-21: an owner lost its power before it had asked for earlier versions, and whoever gave the key up took them along',
  },
  {
    seed: 6_007_835,
    found:
      'CV-21: an owner took the device that offered versions for one of the first release, and did not ask for them',
  },
  {
    seed: 6_008_160,
    found:
      'no fault of the engine: a device was lost with the only copy of a text that a stand-in had replaced meanwhile',
  },
  {
    seed: 6_017_019,
    found:
      'CQ-3: where only the latest counts, a list hid a key by the clock of an older deletion, of which the copy could not be had',
  },
  {
    seed: 6_073_988,
    found:
      'no fault of the engine: an answer took a second without a fault, its sender was in doubt, and a list was asked to be whole',
  },
];

/** These seeds predate groups of gets. */
const BEFORE_GET_GROUPS: readonly Regression[] = [
  ...BEFORE_BATCHES.map(({ more, ...one }) => ({ ...one, more: { ...more, batches: false } })),
  {
    seed: 1728,
    found: 'no fault of the engine: the simulator allowed one timeout for the read and the write of an import',
  },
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
    found: 'AX-108: a member took itself for an administrator by a statement that all refused',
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
  ...BEFORE_GET_GROUPS.map(({ more, ...one }) => ({
    ...one,
    more: { ...more, getGroups: false, slowLinks: false, deaths: false },
  })),
  { seed: 748, more: {}, found: 'AE-40: comparisons of equal trees kept a turn for ever' },
  { seed: 750, more: {}, found: 'a fallback reported a key as missing before it had read its own copy' },
];
