export type EncryptionState = 'on' | 'off' | 'unknown';

/** A device's last report of what encrypts its data. */
export interface DiskEncryption {
  /** Whether the system encrypts the disk of the data folder. */
  readonly state: EncryptionState;
  /** Whether Ringleaf encrypts the data folder; `unknown` if no report has arrived. */
  readonly dataFolder?: EncryptionState;
  /** `null` for another system, and if no report has arrived. */
  readonly system: 'linux' | 'macos' | 'windows' | null;
  /** The time of the report by that device's clock (ISO 8601); `null` if none has arrived. */
  readonly at: string | null;
}
