/** Moving, duplicating and deleting keys and folders, and changing many records. */
import type { ExpiryWarnings } from './expiry.ts';
import type { DeletionItem, Job, MoveItem } from '../jobs.ts';
import type { Encoding, FieldPatch, FieldWarnings, KeyName, LabelOption } from './records.ts';

export interface MoveCalls {
  /** Like `startMove`, but for one item, and returns when the job has ended. */
  move: (params: MoveItem) => MoveReport;
  /**
   * Moves keys with their attachments, and rewrites the links to them. A single key that is missing, or whose new name
   * is taken, fails the call with `NOT_FOUND` or `KEY_EXISTS`. With several keys, each is one of the job's `failures`.
   */
  startMove: (params: { readonly items: readonly MoveItem[] }) => Job & ExpiryWarnings;
  /** Deletes keys and folders. A folder's file that a note or record elsewhere links to moves to that note's folder. */
  startDeletion: (params: {
    readonly items: readonly DeletionItem[];
    /** The pictures that only the deleted notes link to go to the Trash too, and return with those notes. */
    readonly withPictures?: boolean;
  }) => Job;
  /** Tells what `startDeletion` would do with the files in these folders. Changes nothing. */
  previewDeletion: (params: { readonly items: readonly DeletionItem[] }) => DeletionPreview;
  /** Changes, creates, deletes and merges records. A record that is left as it was is among the job's `failures`. */
  startTableChange: (
    params: {
      readonly bucket: string;
      /** Each key only once. */
      readonly records: readonly RecordChange[];
      /** The job stays `open`, and further calls add their records to it. The first call without `more` starts it. */
      readonly more?: boolean;
      /** The job that a call with `more` has opened. */
      readonly id?: string;
    } & LabelOption,
  ) => Job & FieldWarnings;
  /** Copies a key to an unused name beside it, such as `Plan 2.md`. */
  duplicate: (params: KeyName) => KeyName;
  /** Answers the question of `ReadResult.otherTitle` with the current key. A move answers it too. */
  keepTitle: (params: KeyName) => Record<string, never>;
}

export type RecordChange =
  /** A field whose condition fails is skipped. */
  | { readonly key: string; readonly fields: readonly FieldPatch[] }
  /** `create` is the JSON text of the record. The key must have no value. */
  | { readonly key: string; readonly create: string }
  /** With a `context`, versions that it does not cover survive. */
  | { readonly key: string; readonly delete: true; readonly context?: string }
  | RecordMerge;

/** Replaces the siblings that `context` covers. Fails with `CHANGED_MEANWHILE` if fewer than two of them are left. */
export interface RecordMerge {
  readonly key: string;
  /** Defaults to the bucket of the request. */
  readonly bucket?: string;
  readonly context: string;
  /** `null` is a deletion. */
  readonly merge: { readonly value: string; readonly encoding: Encoding; readonly contentType: string } | null;
  /** For a deletion, as in `startDeletion`. */
  readonly withPictures?: boolean;
}

export interface DeletionPreview {
  /** The files that would move instead. */
  readonly kept: readonly KeyName[];
  /** Notes that could not be checked may link to the other files. */
  readonly linksIncomplete?: true;
}

export interface MoveReport
  extends ExpiryWarnings, Pick<Job, 'relinked' | 'linksIncomplete' | 'attachmentsLeft' | 'unindexed' | 'failures'> {
  readonly moved: number;
  /** The id for `undoJob`. */
  readonly job: string;
}
