/** Encryption of this device's data folder. */
import type { ApiErrorBody } from '../error-code.ts';

export interface DataEncryptionCalls {
  dataEncryption: (params: Record<string, never>) => DataEncryption;
  /**
   * Starts a conversion, and returns without waiting for it. `enabled: true` without `words` changes nothing and returns
   * the unlock words, which stay the same until the member stops. On an encrypted device, `words` are only checked.
   * `enabled: false` also answers `needsChoice`, for the next attempt to create or join a team.
   */
  setDataEncryption: (params: { readonly enabled: boolean; readonly words?: string }) => DataEncryptionAnswer;
}

export interface DataEncryption {
  /** Changes when a conversion has ended. */
  readonly enabled: boolean;
  /**
   * Another team of this device is encrypted, and this member is in no team. It creates or joins one only after it is
   * encrypted too, or somebody has declined.
   */
  readonly needsChoice?: true;
  readonly converting: Conversion | null;
  /** Why the last conversion failed or is delayed. */
  readonly error: ApiErrorBody | null;
  /** Why a conversion would be refused now. */
  readonly obstacle: ConversionObstacle | null;
  /** The files on this device that encryption does not cover, as far as the member knows them. */
  readonly staysPlain: readonly PlainPlace[];
}

export interface DataEncryptionAnswer extends DataEncryption {
  /** This device's twelve unlock words, separated by spaces. */
  readonly words?: string;
}

/** While a conversion runs, most calls have no effect, and fail with `CONVERTING`, or over HTTP with `OVERLOADED`. */
export interface Conversion {
  readonly to: 'encrypted' | 'plain';
  /** From 0 to 100. */
  readonly percent: number;
}

export interface ConversionObstacle {
  /** `busy`: the device is joining or leaving a team, or its store is being replaced. */
  readonly reason: 'keyUnprotected' | 'noSpace' | 'jobRunning' | 'busy';
  /** The error with which the conversion would be refused. */
  readonly error: ApiErrorBody;
}

export interface PlainPlace {
  readonly kind: 'archive' | 'damagedTables' | 'formerKey' | 'workingCopies' | 'opened' | 'mirror' | 'backups' | 'team';
  readonly path: string;
}
