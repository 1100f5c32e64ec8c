import type { KeyName } from '../data/records.ts';
import type { Access, MemberStatus } from '../team/team.ts';

/** An event as this device observed it. */
export type ActivityFact =
  /** `by` wrote the newest sibling at `writtenAt` (ISO 8601, by its clock). `byItself` marks an automatic merge. */
  | {
      readonly kind: 'put' | 'delete' | 'conflict' | 'resolved';
      readonly bucket: string;
      readonly key: string;
      readonly by: string;
      readonly writtenAt: string;
      readonly byItself?: true;
      /** A `resolved` key has no value left. */
      readonly deleted?: true;
      /** A rule of expiry deleted the key. `by` is only the device that applied it. */
      readonly expired?: true;
      /**
       * A move wrote this: `put` at the new key, `delete` or `resolved` at the old one. With a `count` above 1, the entry
       * stands for that many keys, and `key` is the first. In a burst of moves, 8 keys have entries of their own.
       */
      readonly moved?: true;
      /** Added to the entry of the old key shortly after it appears. */
      readonly move?: KeyMove;
    }
  /** A member went offline or came back. */
  | { readonly kind: 'away' | 'back'; readonly member: string }
  /** A member's membership status changed. */
  | { readonly kind: 'status'; readonly member: string; readonly status: MemberStatus }
  /** A member changed the columns or views of the bucket `folder`. Listed only with `all`. */
  | { readonly kind: 'columns'; readonly folder: string; readonly member: string; readonly writtenAt: string }
  /** A member's access changed. Listed only with `all`. */
  | { readonly kind: 'access'; readonly member: string; readonly access: Access }
  /** Keys exchanged with a member by hinted handoff, repair or partition transfer. */
  | { readonly kind: 'hints' | 'repair' | 'transfer'; readonly member: string; readonly keys: number }
  /** Keys dropped after a transfer, found corrupt, repaired after corruption, or collected as tombstones. */
  | { readonly kind: 'dropped' | 'damaged' | 'mended' | 'reaped'; readonly keys: number }
  /** The disk rejected a write. */
  | { readonly kind: 'trouble'; readonly message: string };

export interface KeyMove {
  readonly to: KeyName;
  /** ISO 8601, by the mover's clock. */
  readonly at: string;
  /** The mover's member id, if it is known. */
  readonly by?: string;
  /** Two people moved one note to the entry's key and to `to`. It is now at `to`, and has `otherTitle`. */
  readonly joins?: true;
}

export type ActivityEntry = ActivityFact & {
  readonly id: number;
  /** Increases whenever an entry is added or updated. */
  readonly revision: number;
  /** First and last time, ISO 8601, by this device's clock. */
  readonly since: string;
  readonly at: string;
  /** The number of similar, consecutive events grouped in this entry. */
  readonly count: number;
};

export interface ActivityPage {
  /** When the member started (ISO 8601). Entries may be older. Revisions are comparable only while this is equal. */
  readonly since: string;
  /** Pass as `after` to get only newer entries. */
  readonly latest: number;
  /** Latest first. */
  readonly entries: readonly ActivityEntry[];
}
