/** Exports and imports that a window transfers in chunks. */
import type { ApiErrorBody } from './error-code.ts';

export interface BackupCalls {
  /** Begins an export of a bucket, or of all; it is forgotten when nothing is asked of it for a minute. With `format`, the records of the bucket as a spreadsheet, or with `keys` these alone, in this order. With `reachable`, a backup has what can be read now, however few devices are there. */
  startExport: (params: {
    readonly bucket?: string;
    readonly format?: 'csv' | 'xlsx';
    readonly keys?: readonly string[];
    readonly reachable?: boolean;
  }) => { readonly transferId: string };
  /** The next piece of the file, of half a second's work at most. What cannot be read ends the export. */
  nextExport: (params: { readonly transferId: string }) => ExportPart;
  stopExport: (params: { readonly transferId: string }) => Record<string, never>;
  /** With `bringBack`, what was replaced since the export is written again, over what is there now. With `from`, the records of a store that was set aside: no bytes are handed on. */
  startImport: (params: { readonly dryRun: boolean; readonly bringBack?: boolean; readonly from?: string }) => {
    readonly transferId: string;
  };
  /** Hands on the next bytes of the file, in base64, or none; answers within a second, how far it is. */
  feedImport: (params: {
    readonly transferId: string;
    readonly bytes?: string;
    readonly isLast?: boolean;
  }) => ImportPart;
  /** Takes no more lines. What is written stays, and is counted. */
  stopImport: (params: { readonly transferId: string }) => ImportReport;
}

export interface ImportReport {
  readonly dryRun: boolean;
  readonly lines: number;
  /** Siblings written (with `dryRun`: that would be). */
  readonly written: number;
  /** Siblings that the team has already. */
  readonly present: number;
  /** Siblings that were replaced since the export: left out. */
  readonly superseded: number;
  /** Siblings that were replaced since the export and written again (with `dryRun`: that would be). Present where that was asked for. */
  readonly broughtBack?: number;
  /** Siblings whose value was changed in the file, of a bucket where the latest write counts: not written, and told in `failed`. */
  readonly changed: number;
  /** Buckets whose settings were taken; buckets that have settings of their own and keep them. */
  readonly settings: { readonly written: number; readonly kept: number };
  /** Lines that were not, or not wholly, imported; the first 100 of them. */
  readonly failed: readonly { readonly line: number; readonly error: ApiErrorBody }[];
  readonly failures: number;
  /** Devices that are away, and so many that they may have acknowledged writes among themselves. */
  readonly away?: readonly string[];
}

export interface ExportPart {
  /** A piece of the file, cut anywhere. */
  readonly text: string;
  /** `text` is bytes in base64, as of a workbook. */
  readonly isBase64?: true;
  /** Keys in the file so far, deleted ones too. */
  readonly keys: number;
  readonly isDone: boolean;
  /** Too few devices are there to be sure that the file has the latest. */
  readonly maybeStale?: true;
  /** Devices that are away, and so many that they may have acknowledged later writes among themselves. */
  readonly away?: readonly string[];
  /** Files whose contents are on none of the devices that can be reached: the backup names them, and has no contents for them. */
  readonly withoutContents?: number;
}

export interface ImportPart {
  /** So far. */
  readonly report: ImportReport;
  /** False: bytes that were handed on still wait. Ask again without any. */
  readonly hasRoom: boolean;
  readonly isDone: boolean;
}
