/**
 * A marker file that distinguishes the store's directory from a copy or an older state of itself. It is recreated on
 * each open and close. The database stores the file's random text, and the inodes and birth times of the file and the
 * directory:
 * - A copied or cloned directory has a different inode or birth time.
 * - A backup restored in place writes its old text into the current file, while its old database expects the old file.
 * - A backup restored without the file brings an older database, which expects an older text.
 *
 * Modes, owners and link counts are deliberately ignored, because backup tools, virus scanners and `chmod -R` change
 * them without making a copy.
 *
 *     write and sync the next file ── save both markers in the database ── rename the next file into place
 *
 * A rename can change a file's inode (FAT) or birth time (NTFS). The database then saves the marker again.
 */
import { closeSync, fsyncSync, openSync, readFileSync, statSync, writeSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { renameStoreFileSync } from './base/rename.ts';

const FILE = 'ringleaf-store';
const NEXT = 'ringleaf-store.next';
/** The position of the file's birth time in a marker. */
const BIRTH_TIME_FIELD = 3;
const FOLDER_FIELDS = 2;

/** Returns the marker as one opaque string, or `undefined` if there is no marker file. */
export function readMarker(dir: string): string | undefined {
  return markerOf(join(dir, FILE));
}

/** Durably writes the next marker file. Returns the marker that it has before the rename. */
export function prepareMarker(dir: string, text: string): string | undefined {
  const path = join(dir, NEXT);
  const file = openSync(path, 'w', 0o600);
  try {
    writeSync(file, text);
    fsyncSync(file);
  } finally {
    closeSync(file);
  }
  return markerOf(path);
}

/** Call this after the database has saved both markers, so that either file is valid after a crash. */
export function placeMarker(dir: string): void {
  renameStoreFileSync(join(dir, NEXT), join(dir, FILE));
}

/** Returns the marker of a file that has inherited the birth time of the file that it replaced, as on NTFS. */
export function withBirthTimeOf(marker: string, replaced: string): string {
  return marker
    .split(' ')
    .with(BIRTH_TIME_FIELD, replaced.split(' ')[BIRTH_TIME_FIELD] ?? '')
    .join(' ');
}

/** Returns the fields of a marker that renaming the store's directory cannot change. */
export function withoutFolder(marker: string): string {
  return marker.split(' ').slice(FOLDER_FIELDS).join(' ');
}

function markerOf(path: string): string | undefined {
  try {
    const [folder, file] = [statSync(dirname(path), { bigint: true }), statSync(path, { bigint: true })];
    return `${folder.ino} ${folder.birthtimeNs} ${file.ino} ${file.birthtimeNs} ${readFileSync(path, 'utf8')}`;
  } catch {
    return undefined;
  }
}
