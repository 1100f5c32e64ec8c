/**
 * The names in a backup set, which is the folder that one device writes for one team. The command line imports this
 * file, so it imports no library.
 *
 *     ringleaf-backups.json                     the marker
 *     key.age                                   with a passphrase: the age identity of all other files
 *     ringleaf-2026-12-26-0007.jsonl[.age]      a backup, with its local date and its sequence number
 *     index/ringleaf-2026-12-26-0007.json       its receipt
 *     index/ringleaf-2026-12-26-0007.contents   the stored parts that it names
 *     index/ringleaf-2026-12-26-0007.lines      the checksums and names of its lines
 *     contents/3f/3f…[.age]                     one part of a large file, or a whole small file
 */
import { join } from 'node:path';
import { localDay } from '../../../base/formats/timestamp.ts';

export const SET_FORMAT = 1;
export const SET_PREFIX = 'Ringleaf backups ';
export const MARKER_FILE = 'ringleaf-backups.json';
export const BACKUP_KEY_FILE = 'key.age';
export const BACKUP_INDEX_DIR = 'index';
export const CONTENTS_DIR = 'contents';
export const AGE_EXTENSION = '.age';
export const PART_NAME = /^[0-9a-f]{64}(?:\.age)?$/;

const OWNER_CHARS = 16;
const BACKUP_NAME = /^(ringleaf-(\d{4}-\d\d-\d\d)-(\d{4,9}))\.jsonl(?:\.age)?$/;

export interface BackupName {
  /** The name without extensions. */
  readonly stem: string;
  /** The local date, as `2026-12-26`. */
  readonly day: string;
  /** Orders the backups of a set, whatever the clock said. */
  readonly sequence: number;
}

export function backupNameOf(fileName: string): BackupName | undefined {
  const [, stem, day, sequence] = BACKUP_NAME.exec(fileName) ?? [];
  return stem === undefined || day === undefined ? undefined : { stem, day, sequence: Number(sequence) };
}

/** The name of an owner's unencrypted set. The names of its encrypted sets begin with it. */
export function plainSetName(owner: string): string {
  return SET_PREFIX + owner.slice(0, OWNER_CHARS);
}

export function stemOf(wallMs: number, sequence: number): string {
  return `ringleaf-${localDay(wallMs)}-${String(sequence).padStart(4, '0')}`;
}

export function receiptPath(set: string, stem: string): string {
  return join(set, BACKUP_INDEX_DIR, `${stem}.json`);
}

export function partListPath(set: string, stem: string): string {
  return join(set, BACKUP_INDEX_DIR, `${stem}.contents`);
}

export function lineIndexPath(set: string, stem: string): string {
  return join(set, BACKUP_INDEX_DIR, `${stem}.lines`);
}

export function partPath(set: string, name: string): string {
  return join(set, CONTENTS_DIR, name.slice(0, 2), name);
}
