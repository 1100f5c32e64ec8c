/** The saved state of an import that has begun to write. */
import * as v from 'valibot';
import type { FileImport, KeyName } from '../../contract/index.ts';
import { PROGRESS, reported } from '../../base/runtime/job-progress.ts';

export interface ImportState extends Omit<FileImport, 'id' | 'state' | 'error' | 'linksIncomplete'> {
  readonly areLinksIncomplete?: boolean;
  readonly fallback: boolean;
  /** A copy from another team of this device. It overwrites nothing, and that team lists it. */
  readonly isCopy?: true;
  /** The keys that the latest undo must leave, because the source of the copy no longer has them. */
  readonly keeps?: readonly KeyName[];
}

export const IMPORT_STATE = reported<ImportState>({
  ...PROGRESS,
  fallback: v.boolean(),
  isCopy: v.exactOptional(v.literal(true)),
  keeps: v.exactOptional(v.array(v.object({ bucket: v.string(), key: v.string() }))),
  bucket: v.string(),
  prefix: v.string(),
  written: v.number(),
});
