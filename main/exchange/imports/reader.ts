/** The interface between an import and the readers of its formats. Readers run in a worker and never see the store. */
import type { ColumnSpec, ImportApp, KeyName, LeftOutReason, SavedView } from '../../contract/index.ts';

export interface SourceFile {
  /** Relative, in NFC, with `/` between segments, and without `.` or `..`. */
  readonly path: string;
  /** An archive may declare a wrong size. Reading fails once the content exceeds it. */
  readonly size: number;
  readonly modifiedMs: number | undefined;
  /** Reads the file from its start. It can be called again. */
  chunks(): AsyncIterable<Uint8Array>;
  /** Reports that text of this file was converted from a guessed code page. */
  onGuess?(charset: string): void;
}

/** The files that were given: those of a folder, of an archive, or a single one. */
export interface Source {
  /** Sorted by path, without system files such as `.DS_Store`. */
  readonly files: readonly SourceFile[];
}

/** Bytes that were written to the import's temporary folder. */
export interface Spooled {
  readonly spooled: string;
  readonly size: number;
}

export interface ReadContext {
  /** The bucket that the import goes into. */
  readonly bucket: string;
  /** The folder inside the bucket: empty, or ending in `/`. */
  readonly prefix: string;
  /** The declared columns of the team's tables, by bucket. */
  readonly tables?: ReadonlyMap<string, readonly ColumnSpec[]> | undefined;
  /** The text of a row's page becomes the row's body instead of a note. */
  readonly bodies?: boolean | undefined;
  /** Keeps a stream on disk, for content whose key is known only after it was read. */
  spool(chunks: AsyncIterable<Uint8Array>): Promise<Spooled>;
}

export type Item = ValueItem | TableItem | LeftOutItem;

export interface ValueItem {
  readonly kind: 'value';
  /** The key below `ReadContext.prefix`. It is unique, and the same each time that the source is read. */
  readonly key: string;
  /** Another bucket than that of the import. The prefix does not apply there. */
  readonly bucket?: string;
  readonly contentType: string;
  /** A string is stored as UTF-8. */
  readonly content: string | Uint8Array | SourceFile | Spooled;
  /** The date of the last change. Default: that of `content`, if it is a file. */
  readonly modifiedMs?: number | undefined;
  /** The key that release 0.3.0 gave this item. If only that key has a value, the item is imported there. */
  readonly formerKey?: string;
  /** The content that release 0.3.0 gave this item. An edit of that content is not replaced. */
  readonly formerContent?: string | Uint8Array;
  /** A further version of the key of an earlier item. It is written beside that one, unless the key has it already. */
  readonly isSibling?: true;
  /** Permanent ids that the key had in another team. */
  readonly ids?: readonly string[];
  readonly exported?: ExportedVersion;
  /** A row's index in the manual order of its table. Only a new row takes it. */
  readonly rowIndex?: number | undefined;
}

/** The version that an export of Ringleaf wrote to a file, which may have been edited since. */
export interface ExportedVersion extends KeyName {
  readonly dot: string;
  readonly hash: string;
  /** The record's origin. */
  readonly record?: string;
  /** The hash of the id of the team that made the export. */
  readonly team?: string;
}

/** Declares columns. Those that the bucket has already are kept. The rows follow as JSON values. */
export interface TableItem {
  readonly kind: 'table';
  readonly bucket: string;
  readonly columns: readonly ColumnSpec[];
  /** Views that the bucket has already are kept too. */
  readonly views?: readonly SavedView[];
  /** The folder's title, then its former ones. A folder that has a title keeps it. */
  readonly titles?: readonly string[];
}

export interface LeftOutItem {
  readonly kind: 'left-out';
  /** A path or title by which the user knows the thing. */
  readonly name: string;
  readonly reason: LeftOutReason;
}

export interface Reader {
  readonly app: ImportApp;
  /** Decides by names and first bytes. */
  recognizes(source: Source): boolean | Promise<boolean>;
  /** @throws ApiError `BAD_REQUEST` if the whole source is unreadable. A single unreadable thing is left out. */
  read(source: Source, context: ReadContext): AsyncIterable<Item>;
}
