/** The teams of this device, each with its own member and data folder, and copying between them. */
import type { Closing, Safety } from '../device/closing.ts';
import type { ApiErrorBody } from '../error-code.ts';
import type { ExpiryWarnings } from '../data/expiry.ts';
import type { ImportCounts, ImportFailure } from '../exchange/imports.ts';
import type { NewReminders } from '../collaboration/reminders.ts';
import type { MembershipInfo } from './team.ts';

export interface TeamsCalls {
  /** Lists this device's teams in the order in which they were added. */
  teams: (params: Record<string, never>) => TeamList;
  /**
   * Adds a member with its own data folder. With `name` it creates a team, and with `invite` it joins one. With neither,
   * it is in no team yet, and the next call uses it. With `encrypt`, that member must be encrypted already. It defaults
   * to true if any team of this device is encrypted.
   */
  addTeam: (params: { readonly name?: string; readonly invite?: string; readonly encrypt?: boolean }) => LocalTeam;
  /**
   * Starts a team that is locked or has failed. `team` is an id or a name. With the unlock `words` of an encrypted data
   * folder, `passphrase` is the new passphrase.
   */
  openTeam: (params: { readonly team: string; readonly passphrase?: string; readonly words?: string }) => LocalTeam;
  /** Takes a team off the list, unless this device is still its member. Its data folder stays on disk. */
  removeTeam: (params: { readonly team: string }) => {
    /** `null` if the folder never held a team, and was deleted. */
    readonly keptAt: string | null;
  };
  /** Like `takeReminders`, for a team that a browser's window does not show. */
  takeTeamReminders: (params: { readonly team: string }) => NewReminders;
  /**
   * Starts copying keys of one bucket to another team of this device, with the files that they link to. Keys keep their
   * names. `folders` are prefixes, and `""` is the whole bucket. With `move`, each key is deleted here once the other
   * team has the same content. With `dryRun`, the copy ends in the state `preview`.
   */
  startTeamCopy: (params: {
    readonly team: string;
    readonly bucket: string;
    readonly keys?: readonly string[];
    readonly folders?: readonly string[];
    readonly toBucket?: string;
    /** Names the target folder by its title instead. A folder is created if none has it. */
    readonly toTitle?: string;
    readonly move?: boolean;
    /**
     * Required with `move`. `true` erases the moved records from this team's Trash, so their history is gone from both
     * teams. `false` leaves them there, where every member can read them.
     */
    readonly erase?: boolean;
    readonly dryRun?: boolean;
  }) => StartedTeamCopy;
  /** Writes a previewed copy. It goes on without its client, and after a restart. */
  runTeamCopy: (params: { readonly id: string }) => TeamCopy;
  /** Returns when the copy has stopped running, or with its progress after half a second. */
  awaitTeamCopy: (params: { readonly id: string }) => TeamCopy;
  /** Lists the copies out of this team, newest first. */
  teamCopies: (params: Record<string, never>) => { readonly copies: readonly TeamCopy[] };
  /** Stops a copy and keeps what it has done. A preview is discarded. */
  stopTeamCopy: (params: { readonly id: string }) => TeamCopy;
  /**
   * Starts restoring what a move has deleted here, and then reverting the writes in the other team. An erased record is
   * copied back as it was moved. If the other team no longer has that version, the undo fails and changes nothing.
   */
  undoTeamCopy: (params: { readonly id: string }) => TeamCopy;
}

export interface TeamList {
  readonly teams: readonly LocalTeam[];
  /** Whether every running team is safe to close. */
  readonly isSafe: boolean;
  /** Why the list of further teams cannot be read. */
  readonly error?: ApiErrorBody;
}

export interface LocalTeam {
  /** `first`, or eight hexadecimal digits. It is valid only on this device. */
  readonly id: string;
  /** The team's last known name; `null` if the member has never been in a team. */
  readonly name: string | null;
  /** The last known title, if the team was renamed. */
  readonly title?: string;
  /** True for the team that answers this call. */
  readonly current: boolean;
  /** A `locked` team waits for the passphrase of its key. */
  readonly state: 'starting' | 'running' | 'locked' | 'failed';
  /** Present while an encrypted data folder is not unlocked. `openTeam` then takes the unlock words. */
  readonly isEncrypted?: boolean;
  /** Whether the data folder is encrypted, in any state. */
  readonly hasEncryptedData: boolean;
  readonly dataDir: string;
  /** The member's own HTTP address, if it has one. */
  readonly http: string | null;
  /** `null` unless the member is running and in a team. */
  readonly teamId: string | null;
  readonly membership: MembershipInfo['status'] | null;
  /** The keys that wait to be merged, counted up to 200. */
  readonly conflicts: number;
  /** `null` unless the member is running. */
  readonly closing: Closing | null;
  /** `null` whenever `closing` is. */
  readonly safety: Safety | null;
  /** The cause of the state `failed`. */
  readonly error?: string;
}

export interface TeamCopy {
  readonly id: string;
  /** The id of the receiving team in `teams`. */
  readonly team: string;
  readonly teamName: string;
  readonly bucket: string;
  readonly toBucket: string;
  /** Present if the request named the target folder by its title. */
  readonly toTitle?: string;
  readonly move: boolean;
  /** Whether the move erases what it deletes. Absent for a copy, and for a move that 0.10 has begun. */
  readonly erase?: boolean;
  /** A move is `removing` while it deletes and erases the copied keys here. */
  readonly state: 'reading' | 'preview' | 'copying' | 'removing' | 'done' | 'stopped' | 'undoing' | 'undone' | 'failed';
  /** The keys that this state has processed. */
  readonly done: number;
  /** The keys that this state has to process; 0 while that number is unknown. */
  readonly total: number;
  /** Everything that was read, including attachments. */
  readonly counts: ImportCounts;
  /** The keys that were written in the other team, or that would be in a preview. */
  readonly written: number;
  /** The keys that the other team has already, with the same content. */
  readonly unchanged: number;
  /** The keys that a move has deleted here. */
  readonly removed: number;
  /** Those of `removed` that the move has erased. The others are in the Trash. Absent if `erase` is. */
  readonly erased?: number;
  /** The files that a move has copied and left here, because other keys may link to them. */
  readonly shared: number;
  /** After an undo: the keys that stay in the other team, because they changed there or this team lacks them. */
  readonly kept: number;
  /** The first 100 keys that were not copied, or not deleted. `failed` counts all of them. */
  readonly failures: readonly ImportFailure[];
  readonly failed: number;
  /** Devices are offline that may have further keys, or newer versions. */
  readonly maybeStale?: true;
  /** The cause of the state `failed`. */
  readonly error?: ApiErrorBody;
  /** Some links may still name former keys, because some notes could not be searched or written. */
  readonly linksIncomplete?: true;
}

export interface StartedTeamCopy extends TeamCopy, ExpiryWarnings {
  /** Present if the receiving team's data folder is not encrypted, and that of another team of this device is. */
  readonly encryptionWarning?: string;
}
