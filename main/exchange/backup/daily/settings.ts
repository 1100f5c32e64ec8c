/** This device's backup settings and its last backup, in `backups.json` of the data folder. */
import { join } from 'node:path';
import * as v from 'valibot';
import { writeDurably } from '../../../../p2p/libp2p/keys/durable-file.ts';
import { readIfExists, removeFile } from '../../../base/device/data-dir.ts';

const FILE = 'backups.json';
const FORMAT = 1;

const SETTINGS = v.object({
  /** The `owner` in the set's marker. */
  owner: v.string(),
  dir: v.string(),
  /** The name of the set in `dir`. */
  set: v.string(),
  keep: v.pipe(v.number(), v.integer(), v.minValue(1)),
  /** The age identity, and its key file in base64. The passphrase is not stored. */
  key: v.optional(v.object({ identity: v.string(), file: v.string() })),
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
      withoutContents: v.exactOptional(v.number()),
    }),
  ),
  lastCompleteAt: v.optional(v.string()),
});
const STORED = v.object({ format: v.literal(FORMAT), ...SETTINGS.entries });

export type BackupSettings = Readonly<v.InferOutput<typeof SETTINGS>>;

/** Returns `undefined` if backups are off. @throws if the file is damaged or has a later format. */
export async function readSettings(dataDir: string): Promise<BackupSettings | undefined> {
  const bytes = await readIfExists(join(dataDir, FILE));
  return bytes && v.parse(STORED, JSON.parse(Buffer.from(bytes).toString()));
}

/** The file is readable only by its owner. @param settings `undefined` switches backups off. */
export function saveSettings(dataDir: string, settings: BackupSettings | undefined): Promise<void> {
  const path = join(dataDir, FILE);
  if (settings === undefined) return removeFile(path);
  return writeDurably(path, Buffer.from(`${JSON.stringify({ format: FORMAT, ...settings })}\n`));
}
