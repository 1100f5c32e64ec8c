import type { MemberId } from '../../p2p/types.ts';
import type { PreparedMutation } from '../prepared.ts';
import type { WholeRows } from './whole-rows.ts';

/** The store, as the sweep and the migration see it. */
export interface MaintainedStore {
  readonly rows: WholeRows;
  readonly commit: (mutations: readonly PreparedMutation[]) => Promise<void>;
  readonly hintTargets: () => Promise<readonly MemberId[]>;
  readonly freeBytes: () => number;
  /** Verifies all tables, unless that was done since the open. */
  readonly checkTables: () => Promise<void>;
  /** Tells the engine that records are lost, so that it scrubs at once. */
  readonly reportLoss: () => void;
}

/** Pauses in proportion to the work done since the last pause. Rejects when the store closes. */
export type Rest = () => Promise<void>;
