/** The row that defines a mirror, in this device's store. */
import * as v from 'valibot';
import type { Store } from '../../../p2p/index.ts';
import { savedRows, type SavedRows } from '../../base/runtime/saved.ts';
import { storedMarks } from '../../data/folder-moves/routes.ts';

/** The format of all rows of a mirror. Later formats differ only in optional fields, and keep the row names of format 1. */
export const MIRROR_FORMAT = 3;

export const MIRROR_SETTINGS = v.object({
  /** Absent in format 1. */
  format: v.optional(v.picklist([2, MIRROR_FORMAT])),
  bucket: v.string(),
  /** The moves of the bucket that the mirror has followed, or that came before it. */
  marks: v.optional(storedMarks),
  /** Absolute, without links. */
  dir: v.string(),
  team: v.string(),
  /** A new key gets its file's date, and a new file its version's. */
  keepDates: v.optional(v.boolean()),
  /** Names the rows of the mirror's files. */
  id: v.string(),
  /** Names the folder on disk that proves that `dir` is the folder that the rows describe. */
  marker: v.string(),
  /** Names a file in the marker folder, which an older copy of `dir` lacks. Absent until the first change. */
  generation: v.optional(v.number()),
  /** The `FolderDeletion` that came before the mirror, or that the folder has outlived. */
  settledDeletion: v.optional(v.object({ at: v.optional(v.number()), removal: v.optional(v.number()) })),
  /** The mirror is paused, because its folder was deleted. */
  isFolderDeleted: v.optional(v.literal(true)),
  /** The settings were lost. The mirror is `paused`, or `answered` until it has compared its files with the team's. */
  isReset: v.optional(v.picklist(['paused', 'answered'])),
  /** The keys that the mirror has deleted lately without asking. `at` is a wall time in ms. */
  deleted: v.pipe(v.array(v.object({ key: v.string(), at: v.number() })), v.readonly()),
});

export type MirrorSettings = Readonly<v.InferOutput<typeof MIRROR_SETTINGS>>;

export function savedSettings(store: Pick<Store, 'meta' | 'commit'>): SavedRows<MirrorSettings> {
  return savedRows(store, 'mirror/1/', { schema: MIRROR_SETTINGS, version: ['format', MIRROR_FORMAT] });
}
