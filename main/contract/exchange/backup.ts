/** Exports and imports that a window transfers in chunks. */
import type { KeyName } from '../data/records.ts';
import type { Job } from '../jobs.ts';

export interface BackupCalls {
  /**
   * Starts an export of one bucket or of all. It expires after a minute without calls.
   * - `format`: `zip` exports plain files. The others export the bucket's records as a spreadsheet, which `keys`
   *   selects and orders.
   * - `items`: a zip holds only these keys, without tables or a manifest.
   * - `reachable` exports whatever can be read now, however few devices are online.
   * - `kept` exports only the kept changes of a demoted device, and takes no other parameter.
   */
  startExport: (params: {
    readonly bucket?: string;
    readonly format?: 'csv' | 'xlsx' | 'zip';
    readonly keys?: readonly string[];
    readonly items?: readonly KeyName[];
    readonly reachable?: boolean;
    readonly kept?: boolean;
  }) => { readonly transferId: string };
  /** Returns the next chunk after at most half a second of work. A read failure ends the export. */
  nextExport: (params: { readonly transferId: string }) => ExportPart;
  stopExport: (params: { readonly transferId: string }) => Record<string, never>;
  /**
   * Opens a job that restores a backup with the offline fallback. `name` is shown to the user.
   * - `from` restores an archived store. If the store is this team's, `unsynced` selects only the device's own writes
   *   since its last contact, and the preview lists all else that the team lacks as `older`.
   * - `backup` restores a daily backup from a folder of this device.
   * - Without either, the client sends an export with `uploadBackup`.
   */
  openBackupRestore: (params: {
    readonly name: string;
    readonly from?: string;
    readonly unsynced?: boolean;
    readonly backup?: { readonly file: string; readonly passphrase?: string; readonly salvage?: boolean };
  }) => Job;
  /** Appends the next chunk, in base64. */
  uploadBackup: (params: { readonly id: string; readonly bytes: string }) => Record<string, never>;
  /** Starts a dry run, which can be repeated. `bringBack` overwrites values that were replaced since the export. */
  previewBackupRestore: (params: { readonly id: string; readonly bringBack: boolean }) => Job;
  /** Starts writing what the last preview has counted, and the `older` items that are named. */
  runBackupRestore: (params: {
    readonly id: string;
    readonly older?: 'all' | readonly { readonly bucket: string; readonly key: string }[];
  }) => Job;
}

export interface ExportPart {
  /** The next chunk of the file. It may end in the middle of a line. */
  readonly text: string;
  /** `text` is base64, as for a workbook or a zip. */
  readonly isBase64?: true;
  /** Keys exported so far. A backup includes deleted ones. */
  readonly keys: number;
  /** For a zip: all keys. 0 until they are listed. */
  readonly total?: number;
  /** For a zip: the number of files that were left out. */
  readonly missing?: number;
  readonly isDone: boolean;
  /** Too few devices are online to be sure that the export is current. */
  readonly maybeStale?: true;
  /** Offline devices, if there are enough of them to have acknowledged newer writes among themselves. */
  readonly away?: readonly string[];
  /** The number of files that are exported without contents, because no reachable device has their parts. */
  readonly withoutContents?: number;
  /** For a spreadsheet: the number of rows without a base. */
  readonly withoutBase?: number;
  /** For a spreadsheet: the number of rows in conflict, of which it has one version each, and the first titles. */
  readonly conflicts?: { readonly count: number; readonly titles: readonly string[] };
  /** For CSV, also in a zip: the number of cells that may run as formulas if the file is opened with another separator. */
  readonly formulaRisks?: number;
}
