import type { DiskEncryption, EncryptionState } from '../../../main/contract/index.ts';

/** Combines a device's report into one state: `data` if Ringleaf encrypts its data folder, or else that of its disk. */
export function indicatorOf(report: DiskEncryption | undefined): 'data' | EncryptionState {
  return report?.dataFolder === 'on' ? 'data' : (report?.state ?? 'unknown');
}
