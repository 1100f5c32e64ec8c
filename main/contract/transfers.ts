/** Messages to a window about its exports and imports. */
import type { ApiErrorBody } from './error-code.ts';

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
