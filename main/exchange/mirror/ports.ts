/** Everything that a mirror's passes need. The property test provides a disk in memory and a simulated team. */
import type { IndexEntry, Store } from '../../../p2p/index.ts';
import type { KeyName, MoveItem } from '../../contract/index.ts';
import type { Files } from '../../data/files/files.ts';
import type { FolderDeletion } from '../../data/folder-moves/deletions.ts';
import type { Marks } from '../../data/folder-moves/routes.ts';
import type { Clock } from '../../base/runtime/clock.ts';
import type { MovingKeys } from '../../data/moves/index.ts';

export interface Stat {
  readonly kind: 'file' | 'folder' | 'other';
  readonly size: number;
  /** Changes with every write to the file, and with a rename. */
  readonly stamp: string;
  /** The modification time, which a rename keeps. */
  readonly modified: string;
  /** The same as a wall time. */
  readonly modifiedMs: number;
  /** Identifies the file across renames. */
  readonly id: string;
}

/** Whether a process holds an `fcntl` lock on a file. `unknown` if the system cannot list every holder. */
export type RecordLocks = 'held' | 'free' | 'unknown';

/** The files that were open when the system was asked. */
export interface OpenFiles {
  /**
   * `undefined` unless a visible process has the file open. Other users' processes are usually invisible. On Windows,
   * the answer is current, and a reader counts as a writer.
   */
  accessTo(path: string): Promise<'read' | 'write' | undefined>;
  /** Unlike `accessTo`, it tells the current state. */
  recordLocksOn(path: string): Promise<RecordLocks>;
}

/** Paths are relative to the mirror's root, which is `''`, and have `/` between segments. */
export interface Disk {
  /** Follows no link. Returns `undefined` if nothing has this path. The disk may accept another spelling of a name. */
  stat(path: string): Promise<Stat | undefined>;
  /** Like `stat`, but blocks, so that no other work parts a check from its rename. An overlong name has no file. */
  statNow(path: string): Promise<Stat | undefined>;
  list(folder: string): Promise<readonly string[]>;
  /** `end` is exclusive. */
  read(path: string, range?: { readonly start: number; readonly end: number }): AsyncIterable<Buffer>;
  /** Whether the file is an archive that lacks its end. */
  isTruncated(path: string, size: number): Promise<boolean>;
  /**
   * Writes and syncs a new file. Any later write changes its `modified`.
   * @param target The path that a file of the team will take. The new file gets the mode and group of a file there.
   * @param modifiedMs An earlier modification time for the new file.
   */
  create(
    path: string,
    content: AsyncIterable<Uint8Array>,
    target: string | undefined,
    modifiedMs?: number,
  ): Promise<void>;
  /** Renames onto an unused name, or to another spelling of the same name. */
  rename(from: string, to: string): Promise<void>;
  /** Renames atomically unless `to` exists. Returns false if it does. */
  place(from: string, to: string): Promise<boolean>;
  remove(path: string): Promise<void>;
  /** Succeeds if the path exists. Does not create parents. */
  makeFolder(path: string): Promise<void>;
  /** Returns false if the folder stays, as it does unless it is empty. */
  removeFolder(path: string): Promise<boolean>;
  syncFolder(path: string): Promise<void>;
  roomBytes(): Promise<number>;
  /**
   * Examines every process, so it is expensive. Returns `undefined` if the system fails to answer in time.
   * @param names The answer may omit files with other names.
   */
  listOpenFiles(names: ReadonlySet<string>): Promise<OpenFiles | undefined>;
  /** When the computer was started, on the clock of `modifiedMs`. */
  bootedAtMs(): number;
}

/** A key that has lost its value in the team. */
export interface Departure {
  readonly key: string;
  readonly tombstones: string[];
  /** The folder moves that the file's version names. */
  readonly marks: Marks;
}

export interface Team {
  /** Reads and writes with the offline fallback. */
  readonly moves: MovingKeys;
  readonly files: Pick<Files, 'read'> & { readonly uploads: Pick<Files['uploads'], 'store'> };
  list(bucket: string): AsyncIterable<{ readonly entries: readonly IndexEntry[]; readonly isWhole: boolean }>;
  /** Merges a key's siblings now, if its bucket allows that and they do not overlap. */
  merge(name: KeyName): Promise<unknown>;
  /** Moves keys with their links. Returns the error of each key that stayed, by that key. */
  move(items: readonly MoveItem[]): Promise<ReadonlyMap<string, unknown>>;
  /** Moves a prefix as a folder, unless it has other keys than these. Returns the keys that are known to have moved. */
  moveFolder(from: KeyName, to: KeyName, keys: ReadonlySet<string>): Promise<readonly string[]>;
  /** Records that a folder itself has gone, after its keys. Returns false if the call must be repeated. */
  recordFolderRemoval(folder: KeyName): Promise<boolean>;
  /** The latest deletion of a whole bucket that this device knows. */
  latestDeletion(bucket: string, marks: Marks | undefined): Promise<FolderDeletion>;
  /** Whether a key has left because this folder, or one above it, was moved or deleted. */
  wentWithFolder(folder: KeyName, departure: Departure): Promise<boolean>;
  /** The name of a member's user or device. */
  writerOf(member: string): string;
}

export interface SyncPorts {
  readonly disk: Disk;
  readonly team: Team;
  readonly store: Pick<Store, 'meta' | 'commit'>;
  readonly clock: Clock;
  /** Returns a hexadecimal name that was never used. */
  readonly newId: () => string;
  readonly signal: AbortSignal;
}
