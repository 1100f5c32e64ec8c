/** The timed steps of a run: client operations, faults, ring changes and changes of access. */
import type { Access, BucketSettings, QuorumSpec, WriteQuorumSpec } from '../../../p2p/types.ts';
import type { FaultKind } from './fault-kinds.ts';
import type { SimOptions } from './options.ts';

export interface FaultStep {
  readonly type: 'fault';
  readonly atMs: number;
  readonly kind: FaultKind;
  /** Members, with `/` between groups. */
  readonly who: readonly string[];
  /** The fault's duration; `undefined` means until the end of the fault phase. */
  readonly forMs: number | undefined;
  /** A rate, factor, period, age or clock jump, depending on the kind. */
  readonly amount: number | undefined;
}

export type Verb =
  | 'put'
  | 'delete'
  | 'merge'
  | 'edit'
  | 'get'
  | 'list'
  | 'conflicts'
  | 'buckets'
  | 'where'
  | 'set-bucket'
  | 'export'
  | 'import'
  | 'history';

export const GROUP_KINDS = ['batch', 'turn'] as const;

/**
 * The commands that a group's operations issue at one instant are sent together: as one `batch` command, or as single
 * requests that arrive in the same `turn` of the event loop.
 */
export interface Group {
  readonly kind: (typeof GROUP_KINDS)[number];
  readonly name: string;
}

export interface Operation {
  readonly type: 'operation';
  readonly atMs: number;
  readonly verb: Verb;
  readonly member: string;
  readonly bucket: string;
  readonly key: string;
  /** The value of a write, which is also its id. */
  readonly value: string;
  /** The name under which the returned context is saved. */
  readonly as: string | undefined;
  /** The name of the saved context to send with the write. */
  readonly seen: string | undefined;
  readonly w: WriteQuorumSpec | undefined;
  readonly r: QuorumSpec | undefined;
  readonly timeoutMs: number | undefined;
  readonly sloppy: boolean | undefined;
  /** How often an unacknowledged write is retried with the same id. */
  readonly retries: number;
  /**
   * True if the client supplies a write id. Without one, only the coordinator can identify the write, and the client
   * never retries.
   */
  readonly hasId: boolean;
  readonly settings: Partial<BucketSettings> | undefined;
  readonly group?: Group;
  /** A get's bound. The engine may then refuse the get as `too-large`. */
  readonly bytesMax?: number;
}

/**
 * The kinds of ring change. To add one, extend this list and `churn.ts`; printing, parsing and shrinking need no
 * change.
 */
export const CHURN_KINDS = ['join', 'leave', 'return', 'lose', 'weigh', 'zone'] as const;
export type ChurnKind = (typeof CHURN_KINDS)[number];

export interface ChurnStep {
  readonly type: 'churn';
  readonly atMs: number;
  readonly kind: ChurnKind;
  readonly member: string;
  /** The new weight, or the number of the new zone. */
  readonly amount: number | undefined;
}

/** See `access/grants.ts`. After `forge`, the member attacks every peer that knows it as a reader. */
export const ACCESS_KINDS = ['enable', 'grant', 'invite', 'forge'] as const;

export interface AccessStep {
  readonly type: 'access';
  readonly atMs: number;
  readonly kind: (typeof ACCESS_KINDS)[number];
  readonly member: string;
  /** The member that is asked first for a grant. If it is no administrator, the next administrator is asked. */
  readonly by: string | undefined;
  readonly access: Access | undefined;
  readonly force: boolean;
}

export type Step = FaultStep | Operation | ChurnStep | AccessStep;

/** The steps of a run, in order of time. */
export interface Plan {
  readonly options: SimOptions;
  readonly steps: readonly Step[];
}
