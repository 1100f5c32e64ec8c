/** This device's backup settings and its last backup, in `backups.json` of the data folder. */
import { join } from 'node:path';
import * as v from 'valibot';
import { savedError } from '../../../base/runtime/job-progress.ts';
import { savedFile, type SavedFile } from '../../../base/runtime/saved.ts';
import type { DataFiles } from '../../../base/runtime/data-files.ts';

const FILE = 'backups.json';
export const BACKUP_SETTINGS_FORMAT = 2;

const SETTINGS = v.object({
  /** Format 1 has no `isPlainChosen`, `plainSets` or `failure`. */
  format: v.picklist([1, BACKUP_SETTINGS_FORMAT]),
  /** The `owner` in the set's marker. */
  owner: v.string(),
  dir: v.string(),
  /** The name of the set in `dir`. */
  set: v.string(),
  keep: v.pipe(v.number(), v.integer(), v.minValue(1)),
  /** The age identity, and its key file in base64. The passphrase is not stored. */
  key: v.optional(v.object({ identity: v.string(), file: v.string() })),
  /** Somebody declined a passphrase while the data folder was encrypted. */
  isPlainChosen: v.optional(v.boolean()),
  /** The paths of earlier unencrypted sets that are neither deleted nor kept by choice. */
  plainSets: v.optional(v.pipe(v.array(v.string()), v.readonly())),
  /** The last run's error, until a run succeeds. */
  failure: v.optional(savedError),
  /** When the set was chosen. */
  since: v.string(),
  last: v.optional(
    v.object({
      at: v.string(),
      file: v.string(),
      bytes: v.number(),
      verified: v.boolean(),
      complete: v.boolean(),
      away: v.exactOptional(v.pipe(v.array(v.string()), v.readonly())),
      signedOff: v.exactOptional(v.pipe(v.array(v.string()), v.readonly())),
      withoutContents: v.exactOptional(v.number()),
    }),
  ),
  /** The backups have everything that any device had at this time. */
  lastCompleteAt: v.optional(v.string()),
  /** For each device that the last backup missed, when one last included it. Absent if that backup has other gaps. */
  includedAt: v.optional(v.record(v.string(), v.string())),
});

export type BackupSettings = Readonly<v.InferOutput<typeof SETTINGS>>;

/** The file is missing while backups are off. It holds the age identity, so only its owner can read it. */
export function settingsFile(files: DataFiles, dataDir: string): SavedFile<BackupSettings> {
  return savedFile(
    files,
    join(dataDir, FILE),
    { schema: SETTINGS, version: ['format', BACKUP_SETTINGS_FORMAT] },
    { mode: 0o600 },
  );
}
