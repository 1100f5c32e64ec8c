/** Options of one run, as plain data. A run is fully determined by its options and its plan. */
import { DEFAULT_CONFIG } from '../../../p2p/config.ts';
import type { BucketSettings } from '../../../p2p/types.ts';
import type { FaultKind } from './fault-kinds.ts';

export interface SimOptions {
  readonly seed: number;
  /** Selects the team's key for sealing context tokens. Defaults to 0. */
  readonly team?: number;
  /** The number of initial members. */
  readonly members: number;
  /** The number of members that the plan may add later. */
  readonly joiners: number;
  /** True if the first two members run on the same machine. */
  readonly sharedMachine: boolean;
  readonly partitions: number;
  readonly buckets: readonly SimBucket[];
  readonly safetyMs: number;
  readonly dotLease: number;
  readonly exchangeIntervalMs: number;
  readonly latencyMs: number;
  /** Probability that a frame is lost. */
  readonly loss: number;
  readonly duplication: number;
  /** Probability that a frame may be reordered. */
  readonly reordering: number;
  readonly readMs: number;
  /** Time that a query takes for each row, in addition to `readMs`. */
  readonly rowMs: number;
  readonly syncMs: number;
  /** Maximum difference between wall clocks. */
  readonly clockSkewMs: number;
  /** The simulated length of a day, used to age tombstones. */
  readonly collectionDayMs: number;
  readonly collectionQuietMs: number;
  /** Limit on the size of the hints on each disk. */
  readonly hintBytesMax: number;
  readonly batchKeysAtOnce: number;
  readonly batchKeysMax: number;
  readonly roundWritesMax: number;
  /** The number of keys that large batches use; see `large-draws.ts`. 0 in other runs. */
  readonly largeKeys: number;
  readonly foldBytes: number;
  /** Time between the writes under which background work must end (`checkers/background.ts`). 0 omits that phase. */
  readonly steadyWriteMs: number;
  /** Unseen time after which a member is long absent. 0 disables standbys, and the deaths (`checkers/deaths.ts`). */
  readonly standbyAfterMs: number;
  /** A link, written `from to`, that loses all frames in that direction throughout the progress phase. */
  readonly lastingCut: string | undefined;
  /** Most members start unattended, and take the quiet pace after this time. With 0, all are attended. */
  readonly quietAfterMs: number;
  /** Member weights other than the default of 1. */
  readonly weights: Readonly<Record<string, number>>;
  /** The zone of each member that has one. */
  readonly zones: Readonly<Record<string, string>>;
}

export interface SimBucket {
  readonly name: string;
  readonly settings: BucketSettings;
  /** The members have no record of the bucket, so `settings` are the defaults. */
  readonly isUnset?: true;
}

/** Options for the concurrently edited texts of a run; see `papers.ts`. */
export interface Papers {
  readonly keys: number;
  readonly edits: number;
  readonly settings: BucketSettings;
}

/** Options for the batches of a run; see `batch-draws.ts`. */
export interface Batches {
  readonly count: number;
  /** The number of keys that only batches use. */
  readonly moreKeys: number;
  /** Share of groups that are sent as single requests in one turn. */
  readonly turnShare: number;
}

/** The options from which the plan is generated. */
export interface Swarm extends SimOptions {
  readonly keys: number;
  readonly clients: number;
  readonly thinkMs: number;
  /** Share of operations that go to the first key. */
  readonly heat: number;
  readonly mix: Mix;
  /** Mean time between faults of each kind. Absent kinds are disabled. */
  readonly faults: Partial<Readonly<Record<FaultKind, number>>>;
  /** The number of exports in the run. */
  readonly exports: number;
  readonly histories: number;
  /** Share of client writes that have an id and may be retried. */
  readonly idShare: number;
  /** True if all clients write one key without rereading it, and retry on any member that replies. */
  readonly isCrowded: boolean;
  /** Each joiner crashes within a second of its join. */
  readonly crashesJoiners: boolean;
  /** The number of times that a member leaves, is lost or changes weight. */
  readonly ringChanges: number;
  /** True if two isolated devices write, and then one is lost and the other is stopped. */
  readonly losesWriter: boolean;
  /** Texts for members to auto-merge. */
  readonly papers: Papers | undefined;
  readonly batches: Batches | undefined;
  /** True if the team switches access on; see `access/draws.ts`. */
  readonly hasAccess: boolean;
  /** Clients without options, and the number of ring changes in a split team; see `defaults.ts`. */
  readonly defaults?: { readonly splits: number };
}

/** Weights of operations. */
export interface Mix {
  readonly get: number;
  readonly informed: number;
  readonly blind: number;
  readonly delete: number;
  readonly merge: number;
  readonly look: number;
  readonly settings: number;
}

export const NAMES = ['ada', 'ben', 'cleo', 'dan', 'eve', 'fay', 'gus', 'hal'] as const;
/** Also names the further members of a large run. Draws over `NAMES` depend on its length, so it cannot grow. */
export const ALL_NAMES = [...NAMES, 'ida', 'jo', 'kim', 'lea', 'max', 'ned'] as const;

/** The base options of scenarios: no faults and no randomness. */
export const QUIET: SimOptions = {
  seed: 1,
  members: 3,
  joiners: 0,
  sharedMachine: false,
  partitions: 16,
  buckets: [],
  safetyMs: 0,
  dotLease: 1_000,
  exchangeIntervalMs: 15_000,
  latencyMs: 5,
  loss: 0,
  duplication: 0,
  reordering: 0,
  readMs: 1,
  rowMs: 0,
  syncMs: 2,
  clockSkewMs: 0,
  collectionDayMs: 86_400_000,
  collectionQuietMs: 3_000,
  hintBytesMax: 1_073_741_824,
  batchKeysAtOnce: DEFAULT_CONFIG.batchKeysAtOnce,
  foldBytes: DEFAULT_CONFIG.foldBytes,
  batchKeysMax: DEFAULT_CONFIG.batchKeysMax,
  roundWritesMax: DEFAULT_CONFIG.roundWritesMax,
  largeKeys: 0,
  steadyWriteMs: 0,
  standbyAfterMs: 0,
  lastingCut: undefined,
  quietAfterMs: 0,
  weights: {},
  zones: {},
};
