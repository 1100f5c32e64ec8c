import type { KeyRef, MemberId } from '../../p2p/types.ts';
import type { Operation } from '../level/database.ts';
import type { Placement } from './staging.ts';
import type { RowAssembler } from './row-assembler.ts';

export type MaintenanceMutation =
  /** Replaces the object or hint under `key` by a pointer, if `row` is still its payload. */
  | {
      readonly kind: 'move';
      readonly from: { readonly ref: KeyRef };
      readonly key: Buffer;
      readonly row: Buffer;
      readonly file: Placement;
    }
  /** Frees a part file of this key, unless a row refers to it. */
  | { readonly kind: 'sweep'; readonly from: { readonly ref: KeyRef }; readonly name: string };

/** The store, as the sweep and the migration see it. */
export interface MaintainedStore {
  readonly rows: RowAssembler;
  readonly commit: (mutation: MaintenanceMutation) => Promise<void>;
  readonly commitRow: (row: Operation) => Promise<void>;
  readonly hintTargets: () => Promise<readonly MemberId[]>;
  readonly freeBytes: () => number;
  /** Verifies the tables that were not verified since the open. */
  readonly checkTables: () => Promise<void>;
  /** Tells the engine that records are lost, so that it scrubs at once. */
  readonly reportLoss: () => void;
}

/** Pauses in proportion to the work done since the last pause. Rejects when the store closes. */
export type Pause = () => Promise<void>;
