/** Importing folders, archives, documents and the exports of other apps. */
import type { ApiErrorBody, ErrorCode } from '../error-code.ts';
import type { ExpiryWarnings } from '../data/expiry.ts';
import type { Phrase } from '../phrase.ts';
import type { ConflictChoice } from './sheet-report.ts';

export interface FileImportCalls {
  /**
   * Creates an import into a bucket, below `prefix`. `paths` are absolute paths of files or folders on this device.
   * Without them, the files are uploaded. The content of a single folder is imported without the folder's name.
   */
  openFileImport: (params: {
    readonly bucket: string;
    readonly prefix?: string;
    readonly paths?: readonly string[];
  }) => FileImport;
  /**
   * Imports files or folders of this device in one step, and returns at once. `paths` are absolute. With `dryRun`, the
   * import ends in the state `preview`. With `fallback`, keys are stored on this device if no quorum answers.
   */
  startFileImport: (params: {
    readonly bucket: string;
    readonly prefix?: string;
    readonly paths: readonly string[];
    readonly dryRun?: boolean;
    readonly fallback?: boolean;
    /** Also writes the files that are older than an edit. */
    readonly bringBack?: boolean;
    /** Decides about a file that would replace a version that its author has not seen. By default, that file fails. */
    readonly onConflict?: ConflictChoice;
    /** The text of a Notion row becomes its body instead of a note. */
    readonly titles?: boolean;
    /** See `LegacyNames`. */
    readonly codePage?: number;
  }) => FileImport & ExpiryWarnings;
  /** Adds up to 1,000 files, with `bytes` in base64. Bytes for a path that was sent before are appended. */
  uploadFileImport: (params: {
    readonly id: string;
    readonly files: readonly { readonly path: string; readonly bytes: string; readonly modifiedMs?: number }[];
    /** The paths of files and folders that the client could not read. They are left out. */
    readonly unreadable?: readonly string[];
  }) => Record<string, never>;
  /**
   * Starts reading the files. The state becomes `reading`, then `preview`. Nothing is written. `bucket` and `prefix`
   * change the destination, so that another one can be previewed without a second upload.
   */
  previewFileImport: (params: {
    readonly id: string;
    readonly bucket?: string;
    readonly prefix?: string;
    /** See `LegacyNames`. */
    readonly codePage?: number;
    /** Also writes the files that are older than an edit. */
    readonly bringBack?: boolean;
    /** As in `startFileImport`. */
    readonly onConflict?: ConflictChoice;
  }) => FileImport;
  /** Starts writing, or continues a stopped import. It goes on without its client, and after a restart. */
  runFileImport: (params: { readonly id: string }) => FileImport;
  /** Returns at the next change of state, or with the progress within a second. */
  awaitFileImport: (params: { readonly id: string }) => FileImport;
  /** Lists this device's imports, newest first. */
  fileImports: (params: Record<string, never>) => { readonly imports: readonly FileImport[] };
  /** Stops an import and keeps what it has written. An import that has not begun to write is discarded. */
  stopFileImport: (params: { readonly id: string }) => FileImport;
  /** Starts reverting an import. The state becomes `undoing`, then `undone`. Keys that changed since are kept. */
  undoFileImport: (params: { readonly id: string }) => FileImport;
}

export type FileImportState =
  | 'open'
  | 'reading'
  | 'preview'
  | 'importing'
  | 'done'
  | 'stopped'
  | 'undoing'
  | 'undone'
  | 'failed';

export interface FileImport {
  readonly id: string;
  readonly bucket: string;
  readonly prefix: string;
  /** Files that are older than an edit are written too. */
  readonly bringBack?: boolean;
  readonly onConflict?: ConflictChoice | undefined;
  /** Absent until the files are recognized. */
  readonly app?: ImportApp;
  readonly state: FileImportState;
  /** The items that this state has processed. */
  readonly done: number;
  /** The items that this state has to process; 0 while that number is unknown. */
  readonly total: number;
  /** Everything that the source holds, including unchanged items. */
  readonly counts: ImportCounts;
  /** The buckets whose columns are declared. */
  readonly tables: readonly string[];
  /** The buckets that receive keys, besides `bucket` and `tables`. The export of a team names its own buckets. */
  readonly otherBuckets?: readonly string[];
  /** The keys that were written, or that would be in a preview. */
  readonly written: number;
  /** The part of `written` that replaces another value. */
  readonly changed: number;
  readonly unchanged: number;
  /** The part of `unchanged` whose key keeps an edit that the file lacks. */
  readonly superseded?: number;
  /** The first 100 keys that could not be read or written. */
  readonly failures: readonly ImportFailure[];
  readonly failed: number;
  /** The first 100 things of each reason that are not imported. */
  readonly leftOut: readonly LeftOutFile[];
  readonly leftOutCounts: Readonly<Partial<Record<LeftOutReason, number>>>;
  readonly legacyNames?: LegacyNames;
  /** After an undo: the number of keys that were not reverted, because they changed after the import. */
  readonly kept?: number;
  /** The cause of the state `failed`. */
  readonly error?: ApiErrorBody;
  /** Some links may still name former keys, because some notes could not be searched or written. */
  readonly linksIncomplete?: true;
}

/** The result of importing an archive or a document. */
export interface FileImportReport
  extends
    ExpiryWarnings,
    Pick<
      FileImport,
      | 'counts'
      | 'tables'
      | 'otherBuckets'
      | 'linksIncomplete'
      | 'written'
      | 'changed'
      | 'unchanged'
      | 'superseded'
      | 'failures'
      | 'failed'
      | 'legacyNames'
    > {
  /** Names the import for an undo. Absent in a dry run. */
  readonly id?: string;
  readonly dryRun: boolean;
  readonly app: ImportApp;
  /** The import was stopped before its end. */
  readonly stopped?: true;
  readonly leftOut: {
    /** The first 100 things of each reason that were not imported. */
    readonly files: readonly LeftOutFile[];
    readonly counts: Readonly<Partial<Record<LeftOutReason, number>>>;
  };
}

/** The names in a zip archive that are not Unicode. */
export interface LegacyNames {
  /** The code page in which they were read: 437, 850, 852, 866, 932, 936, 949 or 950. */
  readonly codePage: number;
  readonly examples: readonly string[];
}

export interface ImportCounts {
  readonly notes: number;
  readonly records: number;
  readonly pictures: number;
  /** Files other than notes, records and pictures. */
  readonly files: number;
  readonly bytes: number;
}

export interface ImportFailure {
  readonly key: string;
  readonly code: ErrorCode;
  readonly message: string;
  /** @internal The message in translatable form. HTTP responses omit it. */
  readonly phrase?: Phrase;
}

export interface LeftOutFile {
  /** A path or title. */
  readonly name: string;
  readonly reason: LeftOutReason;
}

/** The origin of the files. `files` is any folder or archive, such as an Obsidian vault. */
export type ImportApp = 'files' | 'ringleaf' | 'notion' | 'evernote' | 'joplin' | 'keep' | 'word';

/**
 * - `system`: a file of the operating system or an app's settings, such as `.DS_Store`.
 * - `ignored`: a `.gitignore` or `.ringleafignore` excludes this file or folder.
 * - `deleted`: in the other app's trash.
 * - `encrypted`: needs the other app's password.
 * - `missing`: named by a note, but absent from the export.
 * - `damaged`: cannot be read.
 * - `truncated`: the file ends too early. The notes before that point are imported.
 * - `unsupported`: has no counterpart in Ringleaf.
 * - `link`: a symbolic link.
 * - `name`: the path is unsafe or too long for a key.
 * - `size`: larger than a file may be.
 * - `placeholder`: stands for a file that is only in the cloud.
 * - `view`: a linked view, whose rows are in another table.
 * - `text`: imported as plain text, such as a query of Logseq.
 * - `format`: imported unchanged, because its format is not read.
 * - `encoding`: converted from a guessed code page, which follows the name in parentheses.
 */
export type LeftOutReason =
  | 'system'
  | 'ignored'
  | 'deleted'
  | 'encrypted'
  | 'missing'
  | 'damaged'
  | 'truncated'
  | 'unsupported'
  | 'link'
  | 'name'
  | 'size'
  | 'placeholder'
  | 'view'
  | 'text'
  | 'format'
  | 'encoding';
