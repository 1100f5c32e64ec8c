/** Large files, which are stored and transferred in parts. */
import type { KeyName, TextReading, WriteOptions, WriteResult } from './records.ts';
import type { DocumentBlock } from './document-blocks.ts';
import type { SheetPage, SheetPageParams } from './sheet-preview.ts';
import type { WorkbookComparison, WorkbookLimit } from './workbook-comparison.ts';

export interface FileCalls {
  /** Returns the total size of a bucket's files, and its quota. */
  folderFiles: (params: { readonly bucket: string }) => FolderFiles;
  /** Sets a bucket's quota for files. */
  limitFiles: (params: { readonly bucket: string; readonly bytesMax: number | null }) => FolderFiles;
  /** Starts or resumes the upload `uploadId` for this key. The caller cuts the file by content. */
  beginFile: (params: KeyName & { readonly uploadId: string; readonly size: number }) => FileBegun;
  /** Uploads one part. Parts may be sent concurrently and in any order. */
  putPart: (
    params: KeyName & {
      readonly fileId: string;
      readonly generation: string;
      readonly offset: number;
      readonly bytes: string;
      readonly w?: 'any';
      readonly fallback?: boolean;
    },
  ) => { readonly hash: string };
  /** Finishes an upload by writing the file under its key, like `put`. `hashes` and `sizes` have one entry per part. */
  putFile: (
    params: KeyName &
      WriteOptions & {
        readonly fileId: string;
        readonly generation: string;
        readonly size: number;
        readonly hashes: readonly string[];
        readonly sizes: readonly number[];
        readonly contentType: string;
        readonly context?: string;
      },
  ) => WriteResult;
  /**
   * Reads from `offset` to the next multiple of 512 KiB, at most `length` bytes. `asText` also decodes them if they are text.
   * Offset 0 without a `length` begins a download, and fails if any part of the file is unavailable.
   */
  readFile: (
    params: KeyName & {
      readonly dot: string;
      readonly offset: number;
      readonly length?: number;
      readonly asText?: boolean;
    },
  ) => { readonly bytes: string; readonly text?: TextReading };
  /** Creates a download link that needs no token. It is relative to the page and expires after 12 hours without use. */
  linkFile: (params: KeyName & { readonly dot: string }) => { readonly path: string };
  /**
   * Returns the text that search reads from one version of a document: empty if it has none, and `null` for other
   * files. `cutAtBytes` is present if the text reaches that limit.
   */
  fileText: (
    params: KeyName & {
      readonly dot: string;
      /** Also returns the `blocks` of a readable DOCX or ODT file. `text` is then their text. */
      readonly withBlocks?: boolean;
    },
  ) => { readonly text: string | null; readonly blocks?: readonly DocumentBlock[]; readonly cutAtBytes?: number };
  /**
   * Compares the versions `dots` of an XLSX or ODS file with `original`. The result is `null` if one is unreadable,
   * or exceeds the limit in `exceeded`.
   */
  compareWorkbooks: (
    params: KeyName & {
      readonly original: string;
      readonly dots: readonly string[];
      /**
       * One of `dots`. Lists only the changes that this version lacks. Addresses and formulas then refer to this
       * version, with the others' new rows and columns inserted.
       */
      readonly into?: string;
    },
  ) => { readonly comparison: WorkbookComparison | null; readonly exceeded?: WorkbookLimit };
  /** Returns some cells of an XLSX, ODS, CSV or TSV file, as a spreadsheet displays them. */
  previewSheet: (params: SheetPageParams) => SheetPage;
}

export interface FileBegun {
  /** Pass to `putPart` and `putFile`. */
  readonly fileId: string;
  /** Pass along with `fileId`. */
  readonly generation: string;
  /** Parts that are already stored and need not be sent, with their SHA-256 in base64url. */
  readonly parts: readonly { readonly offset: number; readonly hash: string }[];
}

export interface FolderFiles {
  readonly bucket: string;
  /** Total size of the current files. Earlier versions and values of up to 1 MiB do not count. */
  readonly bytes: number;
  /** Total size of the newest value of every key, however small. */
  readonly totalBytes: number;
  /** The quota; `null` if there is none. */
  readonly bytesMax: number | null;
  /** Partitions with no reachable owner. The sizes lack their keys. */
  readonly partial?: readonly number[];
}
