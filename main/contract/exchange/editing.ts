/** Editing a file in place: a program changes a working copy, and the member stores each save as a new version. */
import type { ErrorCode } from '../error-code.ts';
import type { Phrase } from '../phrase.ts';
import type { KeyName } from '../data/records.ts';

export interface EditingCalls {
  /** Returns the key's working copy, after fetching the current version if necessary. */
  edit: (
    params: KeyName & {
      /** Opens this sibling of a conflict. Each save replaces only that sibling, or the copy's previous save. */
      readonly dot?: string;
      /** Returns `fetching` after this time. Repeat the call to keep waiting. */
      readonly waitMs?: number;
    },
  ) => WorkingCopy | Fetching;
  /** Lists this device's working copies, most recently used first. */
  edits: (params: Record<string, never>) => { readonly copies: readonly WorkingCopy[] };
  /**
   * Stores the last save of the copy at `path`, and leaves the copy open. `copy` is absent if it was deleted. `dot` is
   * the sibling that has the copy's stored content, if any. For the window. Not in HTTP.
   */
  flushEdit: (params: { readonly path: string }) => { readonly copy?: WorkingCopy; readonly dot?: string };
  /**
   * Stores the last save, stops announcing that the key is open, and deletes its unchanged copies. It also cancels a
   * fetch. Returns the copies that remain.
   */
  endEdit: (params: KeyName) => { readonly copies: readonly WorkingCopy[] };
  /**
   * Resolves a conflict by keeping the sibling `dot` under the key, and each of `others` under a new key. `others`
   * defaults to all other siblings. Returns the new keys, such as `Plan (Ben).md`. No file is sent again.
   */
  keepBoth: (params: KeyName & { readonly dot: string; readonly others?: readonly string[] }) => {
    readonly keys: readonly string[];
    /** The id of the finished job, whose undo restores the conflict. */
    readonly job: string;
  };
}

export interface WorkingCopy extends KeyName {
  readonly path: string;
  /** `saving`: the copy has changed and is about to be stored. `failed`: see `error`; the member keeps trying. */
  readonly state: 'stored' | 'saving' | 'failed';
  /** `yes`: the program's lock file exists. `maybe`: the program has none, and the copy was used in the last hour. */
  readonly open: 'yes' | 'maybe' | 'no';
  /** The number of saves that became versions. */
  readonly saves: number;
  readonly error?: {
    readonly code: ErrorCode;
    readonly message: string;
    /** @internal The message in translatable form. */
    readonly phrase?: Phrase;
  };
}

export interface Fetching {
  readonly state: 'fetching';
  readonly bytes: number;
}
