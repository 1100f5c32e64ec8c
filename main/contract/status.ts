/** This member's health. */
import type { ActivityPage } from './activity.ts';
import type { Closing } from './closing.ts';
import type { AccessInfo } from './device.ts';
import type { DoctorReport } from './doctor-report.ts';
import type { Phrase } from './phrase.ts';
import type { QuorumWord } from './records.ts';
import type { MembershipInfo, TeamInfo } from './team.ts';

export interface StatusCalls {
  status: (params: Record<string, never>) => Status;
  /** Why it does not sync, or that nothing is wrong. Also without a team. */
  doctor: (params: Record<string, never>) => DoctorReport;
  /** Recent events: bounded, and only since this member's start. With `after`, those that are new or have grown since. */
  activity: (params: { readonly after?: number; readonly limit?: number }) => ActivityPage;
  /** Compares everything, or one bucket, with everybody who is alive, now; answers when done. */
  repair: (params: { readonly bucket?: string }) => RepairReport;
}

export interface Status {
  readonly memberId: string;
  readonly name: string;
  /** The person at this device; `null`: nobody has said so. */
  readonly person: string | null;
  readonly version: string;
  readonly dataDir: string;
  readonly listen: readonly string[];
  readonly access: AccessInfo;
  /** `null` until a team was made or joined. */
  readonly team: TeamInfo | null;
  readonly membership: MembershipInfo | null;
  readonly counts: {
    readonly keys: number;
    readonly partitions: number;
    readonly siblings: number;
    readonly members: number;
    readonly alive: number;
  };
  /** Hints that this device keeps, by target member id. */
  readonly hints: Readonly<Record<string, number>>;
  /** Bytes of the records in them, by target member id. */
  readonly hintBytes: Readonly<Record<string, number>>;
  /** Over `bytesMax` this device stands in for nobody: `isFull` once it has refused to, until it has handed something over. */
  readonly hintRoom: {
    readonly bytes: number;
    readonly bytesMax: number;
    readonly refused: number;
    readonly isFull: boolean;
  };
  readonly antiEntropy: {
    /** ISO 8601, or `null` before the first round. */
    readonly lastRound: string | null;
    readonly differing: number;
    readonly repaired: number;
  };
  readonly transfers: {
    /** Partitions that this member owns and has not wholly fetched: it does not answer reads of them. */
    readonly owed: number;
    /** Keys repaired, fetched or handed over since the start. */
    readonly keysMoved: number;
    readonly underWay: readonly {
      readonly peer: string;
      readonly direction: 'in' | 'out';
      readonly partitions: number;
    }[];
  };
  readonly reaping: Reaping;
  readonly disk: { readonly readOnly: string | null; readonly corruptRecords: number; readonly scrub: ScrubInfo };
  readonly quorum: {
    readonly n: number | 'all';
    readonly r: number | QuorumWord;
    readonly w: number | QuorumWord | 'any';
  };
  /** Why this device takes no part in its team for now, or `null`: a copy of its folder runs elsewhere, or its folder is an old one. */
  readonly quarantine: string | null;
  readonly closing: Closing;
  readonly warnings: readonly string[];
  /** `warnings` in translatable form, in the same order. Not sent over HTTP or to phones. */
  readonly warningPhrases?: readonly (Phrase | string)[];
  /** Present if there are any. */
  readonly setAside?: readonly SetAsideStore[];
  /** Present if a phone asks: it may do less than a window of this computer. */
  readonly phone?: { readonly name: string };
}

/** Records that were set aside on this device, and that the team may lack. */
export interface SetAsideStore {
  /** Its name in the data folder. */
  readonly folder: string;
  /** Whose they were; `null`: not known. */
  readonly team: string | null;
}

/** Findings of the scrub on this device's disk. */
export interface ScrubInfo {
  /** ISO 8601: every record had been looked at. `null` = not yet. */
  readonly last: string | null;
  /** Records looked at since the start. */
  readonly records: number;
  /** Records found damaged since the start, by the scrub or a read. */
  readonly damaged: number;
  /** Records among these that were fetched from other devices and written anew. */
  readonly mended: number;
  /** Damaged still: nobody reachable has them. They are refused, never shown. */
  readonly refused: number;
}

/** The result of a repair round. */
export interface RepairReport {
  readonly partitions: number;
  readonly exchanged: number;
  /** Keys that were not the same, and those of them that are now. */
  readonly differing: number;
  readonly repaired: number;
  /** Member ids: there, and not wholly compared with, because they exchanged with others or did not answer. */
  readonly leftOut?: readonly string[];
}

/** How deletions come to be forgotten: when they are old enough, and every member has agreed. */
export interface Reaping {
  /** Deletions old enough that this device is to see to, at its last look. */
  readonly waiting: number;
  /** Forgotten here since the start. */
  readonly reaped: number;
  /** Member ids: those who did not agree at the last attempt, or are away. */
  readonly blockedBy: readonly string[];
}
