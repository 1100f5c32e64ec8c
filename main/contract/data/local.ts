/** The files that are on this device: local copies of what other devices store, and "Keep on this device". */
import type { KeyName } from './records.ts';

export interface LocalCalls {
  /** Reports whether a key's current versions can be opened without other devices. Reads only this device. */
  localFile: (params: KeyName) => LocalFile;
  /** Like `localFile`, for a page of a bucket's keys. `only` reports just the given keys, without listing. */
  localFiles: (params: {
    readonly bucket: string;
    readonly prefix?: string;
    readonly after?: string;
    readonly limit?: number;
    readonly only?: readonly string[];
  }) => {
    readonly files: readonly LocalFile[];
    readonly next?: string;
    /** Partitions with no reachable owner. Their keys may be missing. */
    readonly partial?: readonly number[];
  };
  /** Starts or stops keeping one key, or all keys with a prefix. Without either, it applies to the whole bucket. */
  keepLocal: (params: {
    readonly bucket: string;
    readonly key?: string;
    readonly prefix?: string;
    readonly isKept: boolean;
  }) => LocalCopies;
  /** Reports the space that local copies take, and what this device keeps. */
  localCopies: (params: Record<string, never>) => LocalCopies;
  /** Sets the limit for local copies that are not kept. */
  limitLocalCopies: (params: { readonly bytesMax: number }) => LocalCopies;
  /** Starts or stops keeping all buckets, including future ones. */
  keepEverything: (params: { readonly enabled: boolean }) => LocalCopies;
  /** Asks the running devices whether they keep everything. */
  keepers: (params: Record<string, never>) => Keepers;
}

/** `complete`: the device has every file that it knows of. */
export type KeeperState = 'complete' | 'fetching' | 'disk-full';

/** A running device that keeps everything. */
export interface Keeper {
  readonly memberId: string;
  readonly name: string;
  readonly state: KeeperState;
}

export interface Keepers {
  /** Complete devices come first. */
  readonly keepers: readonly Keeper[];
  /** True if every device stores the parts of all files anyway, as in a team of up to three. */
  readonly isEverywhere: boolean;
}

/**
 * `here`: opens without other devices. `fetching`: kept, and not complete yet. `partly`: some of it was opened here.
 * `elsewhere`: needs other devices, or does not exist.
 */
export type LocalState = 'here' | 'fetching' | 'partly' | 'elsewhere';

export interface LocalFile {
  readonly key: string;
  readonly state: LocalState;
  /** Whether the key is kept by its own choice, or as part of a folder. `null` if it is not kept. */
  readonly kept: 'file' | 'folder' | null;
  /** The size of the current versions; 0 if this device does not know it. */
  readonly size: number;
  /** How much of `size` is on this device. */
  readonly bytesHere: number;
}

/** A key, or all keys with a prefix. The empty prefix is the whole bucket. */
export type KeptPlace = KeyName | { readonly bucket: string; readonly prefix: string };

export interface LocalCopies {
  /** The size of all local copies. Data that this device stores for the team does not count. */
  readonly bytes: number;
  /** The share of `bytes` that is kept. */
  readonly keptBytes: number;
  /** The limit for the rest. */
  readonly bytesMax: number;
  readonly kept: readonly KeptPlace[];
  /** True if all buckets are kept, whatever `kept` lists. */
  readonly keepsEverything: boolean;
  /** Keys that still have to be checked or fetched. */
  readonly waiting: number;
  /** Why kept files are not being fetched; `null` if nothing prevents it. */
  readonly blockedBy: 'disk-full' | 'offline-devices' | null;
  /** True if this device stores the parts of all files for the team, as in a team of up to three. */
  readonly storesAllParts: boolean;
}
