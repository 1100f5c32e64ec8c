/** Administrators, editors and readers, recovery words, and the changes that a demoted device keeps. */
import type { Access, MemberInfo } from './team.ts';

export interface AccessCalls {
  teamAccess: (params: Record<string, never>) => TeamAccess;
  /** Makes this device the administrator and all others editors. Idempotent, and cannot be undone. */
  enableAccess: (params: { readonly enabled: true }) => TeamAccess;
  /** Grants a member its access. `force` makes it a reader without a handover, or ends the open handover. */
  setAccess: (params: { readonly memberId: string; readonly access: Access; readonly force?: boolean }) => MemberInfo;
  /** The `members` event announces a change. */
  recovery: (params: Record<string, never>) => Recovery;
  /** Returns twelve new words, separated by spaces, and revokes earlier ones. They cannot be read again. */
  createRecovery: (params: Record<string, never>) => { readonly words: string };
  /** Makes this device an administrator. On an administrator it only checks the words. */
  useRecovery: (params: { readonly words: string }) => TeamAccess;
  /** Lists the changes that this device made before it heard of its demotion, and that the team lacks. */
  keptChanges: (params: Record<string, never>) => KeptChanges;
  /** Deletes the kept changes permanently. */
  discardKept: (params: Record<string, never>) => { readonly discarded: number };
}

/** This device's access. */
export interface TeamAccess {
  /** While false, every member is an administrator. */
  readonly enabled: boolean;
  /** `reader` also if the caller is a read-only phone. */
  readonly own: Access;
  /** This device was made a reader, and still hands its teammates' writes to the new owners. */
  readonly handingOver: boolean;
  /** False while a reader fetches its first copy of all keys. */
  readonly hasCopy: boolean;
  /** Present while a former reader is `joining`. */
  readonly promoted?: true;
  /** The number of keys with kept changes. */
  readonly kept: number;
}

/** The state of the team's recovery words. */
export interface Recovery {
  /** Whether the team has valid words. */
  readonly exists: boolean;
  /** The member that created them. There are several if administrators created words while apart. */
  readonly createdBy: readonly string[];
  /** The members that created or used them. The words are revoked when one stops being an administrator. */
  readonly seenBy: readonly string[];
}

export interface KeptChanges {
  /** The first 1,000 changes, by bucket and key. */
  readonly changes: readonly KeptChange[];
  readonly count: number;
}

export interface KeptChange {
  readonly bucket: string;
  readonly key: string;
  readonly deleted: boolean;
  /** ISO 8601. */
  readonly writtenAt: string;
}
