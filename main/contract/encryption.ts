export type EncryptionState = 'on' | 'off' | 'unknown';

/** A device's last report of whether its system encrypts the disk of the data folder. */
export interface DiskEncryption {
  readonly state: EncryptionState;
  /** `null` for another system, and if no report has arrived. */
  readonly system: 'linux' | 'macos' | 'windows' | null;
  /** The time of the report by that device's clock (ISO 8601); `null` if none has arrived. */
  readonly at: string | null;
}
