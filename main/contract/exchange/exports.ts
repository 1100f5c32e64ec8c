/** Exporting a bucket or the whole team as plain files into a directory of this device. */
import type { ApiErrorBody } from '../error-code.ts';

export interface FolderExportCalls {
  /**
   * Starts an export, which continues in the member.
   * - `bucket`: without it, each bucket becomes a directory.
   * - `dir`: an absolute path that is missing or empty.
   * - `subfolder`: exports into a new directory of this name in `dir`, which must exist. A taken name gets a number.
   * - `reachable`: exports what can be read now, and lists the rest.
   * - `titles`: names files and linked rows by their current titles, and writes the bodies of rows as Markdown files.
   */
  startFolderExport: (params: {
    readonly bucket?: string;
    readonly dir: string;
    readonly subfolder?: string;
    readonly reachable?: boolean;
    readonly titles?: boolean;
  }) => FolderExport;
  /** Returns when the export ends, or with its progress after half a second. */
  awaitFolderExport: (params: { readonly id: string }) => FolderExport;
  /** The running exports and the last finished ones, oldest first. */
  folderExports: (params: Record<string, never>) => { readonly exports: readonly FolderExport[] };
  /** Stops a running export, and removes the files that it has written. */
  stopFolderExport: (params: { readonly id: string }) => FolderExport;
}

export interface FolderExport extends ExportReport {
  readonly id: string;
  /** Absent for the whole team. */
  readonly bucket?: string;
  /** The directory that receives the files. */
  readonly dir: string;
  /** A stopped or failed export leaves no files. */
  readonly state: 'running' | 'done' | 'stopped' | 'failed';
  readonly error?: ApiErrorBody;
}

export interface ExportReport {
  /** Keys exported so far. */
  readonly keys: number;
  /** All keys. 0 until they are listed. */
  readonly total: number;
  /** Files written so far, including copies, tables and the manifest. */
  readonly files: number;
  readonly bytes: number;
  /** Keys with several siblings. */
  readonly inConflict: number;
  /** Links that were rewritten. */
  readonly relinked: number;
  /** The number of files that were left out. `Not exported.txt` in the export lists them. */
  readonly missing: number;
  /** The number of CSV cells that may run as formulas if their file is opened with another separator. Absent if 0. */
  readonly formulaRisks?: number;
  /** Without `titles`: that option would give files other names, or add the bodies of rows. */
  readonly storedNames?: true;
  /** Too few devices are online to be sure that the export is complete and current. */
  readonly maybeStale?: true;
  /** Offline devices, if there are enough of them to have acknowledged newer writes among themselves. */
  readonly away?: readonly string[];
}
