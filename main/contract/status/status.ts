/** This member's health. */
import type { TeamAccess } from '../team/access.ts';
import type { ActivityPage } from './activity.ts';
import type { Closing, Safety, UnsyncedChanges } from '../device/closing.ts';
import type { BackupSummary } from '../exchange/daily-backups.ts';
import type { Conversion } from '../device/data-encryption.ts';
import type { WindowKeys } from '../device/desktop.ts';
import type { AccessInfo } from '../device/device.ts';
import type { DoctorReport } from './doctor-report.ts';
import type { DiskEncryption } from '../device/encryption.ts';
import type { LevelInfo } from '../team/level.ts';
import type { Phrase } from '../phrase.ts';
import type { QuorumWord } from '../data/records.ts';
import type { Redundancy } from './redundancy.ts';
import type { MembershipInfo, TeamInfo } from '../team/team.ts';

export interface StatusCalls {
  status: (params: Record<string, never>) => Status;
  /** Lists what people have changed here since the start, and no other machine has. */
  unsyncedChanges: (params: Record<string, never>) => UnsyncedChanges;
  /** How a program on this device starts this installation's command line, and the data folder of this team. */
  commandLine: (params: Record<string, never>) => {
    readonly command: string;
    /** The arguments that precede a command's name. */
    readonly args: readonly string[];
    readonly dataDir: string;
  };
  /** Diagnoses sync problems. Also works without a team. */
  doctor: (params: Record<string, never>) => DoctorReport;
  /** Lists the last 300 writes and 300 other events. They survive a restart. */
  activity: (params: {
    /** The `latest` of an earlier page. Selects the entries added or updated since. */
    readonly after?: number;
    readonly limit?: number;
    /** Also lists the kinds `columns` and `access`, and any kind that a later release adds. */
    readonly all?: boolean;
  }) => ActivityPage;
  /** Runs anti-entropy with all live members, for one bucket or all. Returns when finished. */
  repair: (params: { readonly bucket?: string }) => RepairReport;
}

export interface Status {
  readonly memberId: string;
  readonly name: string;
  /** The device's user; `null` if unset. */
  readonly person: string | null;
  readonly version: string;
  readonly dataDir: string;
  readonly listen: readonly string[];
  readonly access: AccessInfo;
  /** `null` until a team was made or joined. */
  readonly team: TeamInfo | null;
  readonly membership: MembershipInfo | null;
  /** The access of this device in its team. Without a team, access is off. */
  readonly teamAccess: TeamAccess;
  /** Absent unless this device is a member. */
  readonly level?: LevelInfo;
  readonly counts: {
    readonly keys: number;
    readonly partitions: number;
    readonly siblings: number;
    readonly members: number;
    readonly alive: number;
  };
  /** Hints that this device keeps, by target member id. */
  readonly hints: Readonly<Record<string, number>>;
  /** Size of those hints in bytes, by target member id. */
  readonly hintBytes: Readonly<Record<string, number>>;
  /**
   * Above `bytesMax` this device accepts no more hints. `isFull` is true from the first refusal until a handoff frees
   * space.
   */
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
    /** The round that ended at `lastRound`. */
    readonly last?: RepairRound;
  };
  readonly transfers: {
    /** Partitions that this member owns but has not fully fetched. It serves no reads for them. */
    readonly owed: number;
    /** Keys repaired, fetched or handed over since the start. */
    readonly keysMoved: number;
    readonly underWay: readonly {
      readonly peer: string;
      readonly direction: 'in' | 'out';
      readonly partitions: number;
    }[];
    /** Ids of the offline members that this member's join or other transfers wait for. Absent if there are none. */
    readonly waitingFor?: readonly string[];
    /** With `waitingFor`: some data has arrived, and the online members have no more for this member. */
    readonly caughtUp?: boolean;
    /** The members in `waitingFor` may have the only copies of some data, so removing them may lose it. */
    readonly mayHaveOnlyCopies?: boolean;
  };
  /** Present while a member has not been seen for seven days. */
  readonly copies?: Redundancy;
  readonly reaping: Reaping;
  readonly disk: {
    readonly readOnly: string | null;
    readonly corruptRecords: number;
    readonly scrub: ScrubInfo;
    /** Absent without a team. */
    readonly encryption?: DiskEncryption;
    /** The entries of `warnings` that report a device low on disk space. Absent if there are none. */
    readonly low?: readonly string[];
  };
  readonly quorum: {
    readonly n: number | 'all';
    readonly r: number | QuorumWord;
    readonly w: number | QuorumWord | 'any';
  };
  /** Why this device is quarantined, or `null`: a clone of its data folder is running, or the folder is an old copy. */
  readonly quarantine: string | null;
  readonly closing: Closing;
  readonly safety: Safety;
  /** Present during a conversion. `closing` and `safety` are then not safe, and all else dates from its start. */
  readonly converting?: Conversion;
  /** Absent while daily backups are off. */
  readonly backup?: BackupSummary;
  readonly warnings: readonly string[];
  /** @internal `warnings` in translatable form, in the same order. Not sent over HTTP or to phones. */
  readonly warningPhrases?: readonly (Phrase | string)[];
  /** @internal Absent unless this device is or was encrypted. Not sent over HTTP or to phones. */
  readonly windowKeys?: WindowKeys;
  /** Present if there are any. */
  readonly setAside?: readonly SetAsideStore[];
  /** Present if the caller is a phone, which may make fewer calls than the desktop window. */
  readonly phone?: { readonly name: string };
}

/** An archived store on this device, whose records the team may lack. */
export interface SetAsideStore {
  /** The store's name within the data folder. */
  readonly folder: string;
  /** The name of the team it belonged to; `null` if unknown. */
  readonly team: string | null;
}

/** Findings of the scrub on this device's disk. */
export interface ScrubInfo {
  /** When the last full scrub finished (ISO 8601); `null` if none has. */
  readonly last: string | null;
  /** Records checked since startup. */
  readonly records: number;
  /** Records found damaged since the start, by the scrub or a read. */
  readonly damaged: number;
  /** Damaged records that were repaired from other devices. */
  readonly mended: number;
  /** Damaged records with no reachable copy. They are never served. */
  readonly refused: number;
}

/** One round of anti-entropy with one member. */
export interface RepairRound {
  readonly member: string;
  readonly differing: number;
  readonly repaired: number;
  /** False if either side was busy, or the member stopped answering. */
  readonly complete: boolean;
}

export interface RepairReport {
  readonly partitions: number;
  readonly exchanged: number;
  /** Keys that differed between replicas; `repaired` counts those that now match. */
  readonly differing: number;
  readonly repaired: number;
  /** Ids of live members that were not fully compared, because they were busy, delivering hints or silent. */
  readonly leftOut?: readonly string[];
}

/** The state of tombstone collection. A tombstone is removed when it is old enough and every member agrees. */
export interface Reaping {
  /** Expired tombstones that this device is responsible for, as of its last scan. */
  readonly waiting: number;
  /** Tombstones removed here since startup. */
  readonly reaped: number;
  /** Ids of the members that are offline or did not agree at the last attempt. */
  readonly blockedBy: readonly string[];
  /** All tombstones on this device as of its last scan, and the age of the oldest, or 0. Absent before the first scan. */
  readonly tombstones?: { readonly count: number; readonly oldestAgeMs: number };
  /** The devices that nobody has seen for 30 days or more, if any. Deleted data stays until they return or are removed. */
  readonly absent?: readonly { readonly member: string; readonly name: string; readonly days: number }[];
}
