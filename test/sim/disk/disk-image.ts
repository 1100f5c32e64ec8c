/** The content of a simulated disk, for backups and cloned folders. */
import type { VersionMark } from '../../../p2p/causality/retention.ts';
import type { KeySummary, StoredHint } from '../../../p2p/ports.ts';
import type { KeyRef, MemberId } from '../../../p2p/types.ts';
import type { LeavesImage } from './disk-leaves.ts';

export interface StoredObject {
  readonly ref: KeyRef;
  readonly bytes: Uint8Array;
  readonly summary: KeySummary;
}

export interface Version extends VersionMark {
  readonly bytes: Uint8Array;
}

/** The earlier versions of a key. */
export interface KeptHistory {
  readonly ref: KeyRef;
  /** Oldest first. */
  readonly versions: readonly Version[];
}

/** A key whose siblings are all deletions. */
export interface Deleted {
  readonly ref: KeyRef;
  readonly notedAt: number;
}

/** A snapshot of a whole disk. */
export interface DiskImage {
  readonly objects: ReadonlyMap<string, StoredObject>;
  readonly hints: ReadonlyMap<MemberId, ReadonlyMap<string, StoredHint>>;
  readonly leaves: LeavesImage;
  readonly versions: ReadonlyMap<string, KeptHistory>;
  readonly deletions: ReadonlyMap<string, Deleted>;
  readonly meta: ReadonlyMap<string, Uint8Array>;
  readonly actor: string;
  readonly leasedThrough: number;
  readonly boots: number;
  readonly restoredAt: number;
  readonly isClosed: boolean;
}

/** Replaces the map's entries with `values`. */
export function refill<K, V>(map: Map<K, V>, values: ReadonlyMap<K, V> | undefined): void {
  map.clear();
  for (const [key, value] of values ?? []) map.set(key, value);
}
