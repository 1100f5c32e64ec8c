/** Large files, which are stored and transferred in parts. */
import type { KeyName, TextReading, WriteOptions, WriteResult } from './records.ts';

export interface FileCalls {
  /** Begins an upload, or goes on with it: what is there of the file that `uploadId` names under this key. */
  folderFiles: (params: { readonly bucket: string }) => FolderFiles;
  /** Bounds the bytes of files that a bucket may have. */
  limitFiles: (params: { readonly bucket: string; readonly bytesMax: number | null }) => FolderFiles;
  beginFile: (params: KeyName & { readonly uploadId: string; readonly size: number }) => FileBegun;
  /** One part, in any order and several at a time. */
  putPart: (
    params: KeyName & {
      readonly uploadId: string;
      readonly fileId?: string;
      readonly index: number;
      readonly bytes: string;
      readonly w?: 'any';
      readonly fallback?: boolean;
    },
  ) => { readonly hash: string };
  /** Puts the file under its key, once all parts are there: as `put`. `hashes`: of each part. */
  putFile: (
    params: KeyName &
      WriteOptions & {
        readonly uploadId: string;
        readonly fileId?: string;
        readonly size: number;
        readonly hashes: readonly string[];
        readonly contentType: string;
        readonly context?: string;
      },
  ) => WriteResult;
  /** Bytes of a version that is a file, from `offset` to the end of a part, or `length` of them. `text`: what they say, if `asText` asks and they are one. */
  readFile: (
    params: KeyName & {
      readonly dot: string;
      readonly offset: number;
      readonly length?: number;
      readonly asText?: boolean;
    },
  ) => { readonly bytes: string; readonly text?: TextReading };
  /** Where a browser gets a version by itself, without a token: relative to the page, for half a day. */
  linkFile: (params: KeyName & { readonly dot: string }) => { readonly path: string };
}

export interface FileBegun {
  /** For its parts, and to put it. */
  readonly fileId: string;
  /** Size of each part but the last. */
  readonly partBytes: number;
  /** Parts that are there, with their SHA-256 in base64url: those need not be sent. */
  readonly parts: readonly { readonly index: number; readonly hash: string }[];
}

/** Files of a bucket. */
export interface FolderFiles {
  readonly bucket: string;
  /** Of the files that are there now: neither earlier versions nor values of up to 1 MiB. */
  readonly bytes: number;
  /** More are refused; `null`: there is no bound. */
  readonly bytesMax: number | null;
}
