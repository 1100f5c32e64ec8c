/**
 * Damaged stores that were put out of the way, as `<dir>.damaged-<n>`, and whether people were told.
 * That is told by the opening of the store that comes in their place, which may not come about at
 * once: the disk that damaged one may refuse the next. So what is noted is that it was told, not that it
 * is to be: a full disk cannot lose that.
 */
import { existsSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** In a folder that was set aside: people know of it. */
const TOLD_FILE = 'ringleaf-told';
/** In one whose records are in the store that took its place: how many they were. */
const MENDED_FILE = 'ringleaf-mended';

/** Of whoever opens stores: whose records are in the folder, and whether people are to be asked about them. */
export const NOTE_FILE = 'ringleaf.json';

/** The note stays with the records. One that cannot be read is there all the same. */
export function carryNote(from: string, to: string): void {
  if (existsSync(join(from, NOTE_FILE)))
    writeFileSync(join(to, NOTE_FILE), readNote(from), { mode: 0o600, flush: true });
}

function readNote(dir: string): Buffer {
  try {
    return readFileSync(join(dir, NOTE_FILE));
  } catch {
    return Buffer.alloc(0);
  }
}

/** Renames the folder. @returns its new path. */
export function setAside(dir: string): string {
  const aside = asides(dir).free;
  renameSync(dir, aside);
  return aside;
}

/** Folders that nobody was told of yet. */
export function untold(dir: string): readonly string[] {
  return asides(dir).taken.filter((aside) => !existsSync(join(aside, TOLD_FILE)));
}

export function noteMended(damaged: string, records: number): void {
  writeFileSync(join(damaged, MENDED_FILE), String(records), { mode: 0o600 });
}

/** What is set aside may be marked by a mending that ended too soon. */
export function forgetMended(damaged: string): void {
  rmSync(join(damaged, MENDED_FILE), { force: true });
}

/** How many records of the folder are in the store that took its place; `undefined` if it was not read. */
export function mendedRecords(aside: string): number | undefined {
  const file = join(aside, MENDED_FILE);
  return existsSync(file) ? Number(readFileSync(file, 'utf8')) : undefined;
}

/** They have been told of for as long as a store was open. */
export function noteTold(asideDirs: readonly string[]): void {
  for (const aside of asideDirs) {
    try {
      writeFileSync(join(aside, TOLD_FILE), '', { mode: 0o600 });
    } catch {
      // Then it is told once more.
    }
  }
}

/** They are numbered from 1 on. */
function asides(dir: string): { readonly taken: readonly string[]; readonly free: string } {
  const taken: string[] = [];
  for (;;) {
    const name = `${dir}.damaged-${taken.length + 1}`;
    if (!existsSync(name)) return { taken, free: name };
    taken.push(name);
  }
}
