/** The operations that differ between the two file formats, `equal/` (format 1) and `chunked/` (format 2). */
import type { KeyName, WriteResult } from '../../contract/index.ts';
import {
  FILE_BYTES_MAX,
  type Manifest,
  type Part,
  partKey,
  partNameOf,
  type StoredPart,
} from '../../base/formats/manifest.ts';

/** Determines the keys of an upload's parts. */
export interface UploadName {
  readonly id: string;
  readonly generation: string;
}

/** A new or resumed upload. */
export interface Upload extends UploadName {
  /** The parts that earlier attempts have stored, by offset. A changed file may have several at one offset. */
  readonly stored: readonly Part[];
  /** The bytes after the last part of an interrupted attempt. They serve only to resume. */
  readonly rest?: Part | undefined;
  /** The parts of the file's other versions, which need not be stored again. */
  readonly shared: readonly StoredPart[];
}

/** The write of a manifest under a key. */
export interface Keeping {
  readonly name: KeyName;
  readonly manifest: Manifest;
  /**
   * Performs the write.
   * @param isUnverified Selects the parts whose copies must be counted first. It is given only for an upload.
   */
  readonly put: (isUnverified?: (part: Part) => boolean) => Promise<Kept>;
}

export interface Kept {
  readonly written: WriteResult;
  /** Some part has too few copies. */
  readonly isScarce: boolean;
}

export interface Layout {
  /** @throws ApiError `NOT_FOUND` if parts are missing. */
  keep(keeping: Keeping): Promise<Kept>;
}

/** The garbage collection of one format. */
export interface Sweeper {
  /** Yields the id of every known file once. */
  files(): AsyncIterable<string>;
  /**
   * Notes which of a file's parts are unused.
   * @param isUrgent Skips the waiting time if all devices are online.
   */
  check(id: string, isUrgent: boolean): Promise<Verdict>;
  /** Checks a file again, and deletes its unused parts. */
  collect(id: string, scan: Scan, isUrgent: boolean): Promise<void>;
}

/** The result of scanning all keys for one file. */
export interface Scan {
  /** The keys that have the file. */
  readonly users: readonly KeyName[];
  /** False if offline devices may have more. */
  readonly isWhole: boolean;
}

/** `used`: there is nothing to delete. `waiting`: unused parts wait for a device or for time. `due`: they can go. */
export type Verdict = 'used' | 'waiting' | 'due';

/** Returns the key of the part that an upload stores for the bytes at `offset`. */
export function keyIn({ id, generation }: UploadName, offset: number, hash: Buffer): string {
  return partKey({ id, generation, hash, place: offset });
}

/** Returns the key for the bytes of an upload that did not make a whole part. No manifest refers to it. */
export function restKeyIn(upload: UploadName, offset: number, hash: Buffer): string {
  return keyIn(upload, FILE_BYTES_MAX + offset, hash);
}

/** Gives each part its offset in the upload that wrote it, and sorts by it. */
export function asUploaded(parts: readonly StoredPart[]): {
  readonly stored: readonly Part[];
  readonly rests: readonly Part[];
} {
  const placed = parts
    .map((part) => ({ ...part, offset: partNameOf(part.key)?.place ?? 0 }))
    .toSorted((a, b) => a.offset - b.offset);
  return {
    stored: placed.filter(({ offset }) => offset < FILE_BYTES_MAX),
    rests: placed.flatMap((part) =>
      part.offset < FILE_BYTES_MAX ? [] : { ...part, offset: part.offset - FILE_BYTES_MAX },
    ),
  };
}

/** Marks a promise's rejection as handled. A caller that awaits it still gets the error. */
export function quiet<T>(promise: Promise<T>): Promise<T> {
  promise.catch(() => undefined);
  return promise;
}
