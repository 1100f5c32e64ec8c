/** The saved state of an import that has begun to write. */
import { readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import * as v from 'valibot';
import type { FileImport, KeyName } from '../../contract/index.ts';
import { syncFolder, writeDurably } from '../../base/disk/durable.ts';
import { codeOf } from '../../base/disk/local-file.ts';

export interface ImportRecord {
  /** The format of this record, and of the plan and the journal beside it. */
  readonly format: 1;
  readonly team: string;
  /** Wall time in ms. */
  readonly startedAt: number;
  readonly fallback: boolean;
  readonly makesFolders: boolean;
  /** A copy from another team of this device. It overwrites nothing, and that team lists it. */
  readonly isCopy?: true;
  /** The keys that the latest undo must leave, because the source of the copy no longer has them. */
  readonly keeps?: readonly KeyName[];
  readonly info: FileImport;
}

const RECORD_FILE = 'import.json';
/** The fields that decide whether an import is resumed or deleted. */
const HEAD = v.object({
  format: v.literal(1),
  team: v.string(),
  startedAt: v.number(),
  info: v.object({ id: v.string(), state: v.string() }),
});

export async function saveRecord(folder: string, record: ImportRecord): Promise<void> {
  await writeDurably(join(folder, RECORD_FILE), JSON.stringify(record));
  await syncFolder(dirname(folder));
}

/** Returns `undefined` if the import never began to write. @throws if the record is unreadable or has a later format. */
export async function loadRecord(folder: string): Promise<ImportRecord | undefined> {
  try {
    const record: unknown = JSON.parse(await readFile(join(folder, RECORD_FILE), 'utf8'));
    v.assert(HEAD, record);
    return record as ImportRecord;
  } catch (error) {
    if (['ENOENT', 'ENOTDIR'].includes(codeOf(error))) return undefined;
    throw error;
  }
}
