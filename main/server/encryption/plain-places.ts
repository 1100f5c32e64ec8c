/** Finds what encryption does not cover in a data folder. */
import { readdir, readFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { ARCHIVED_STORE } from '../../base/device/data-dir.ts';
import type { PlainPlace } from '../../contract/index.ts';
import { EDITING_DIR } from '../../shared/editing.ts';
import type { Source } from './stage.ts';

const OPENED_DIR = 'opened';
const FOLDERS = new Map<string, PlainPlace['kind']>([
  ['store.damaged-tables', 'damagedTables'],
  [EDITING_DIR, 'workingCopies'],
  [OPENED_DIR, 'opened'],
]);

/** @param launchDir The data folder in which the desktop app keeps the opened files of all teams. */
export async function findPlainPlaces(source: Source, launchDir: string): Promise<readonly PlainPlace[]> {
  const places: PlainPlace[] = [];
  const paths = (await readdir(source.dataDir)).sort().map((name) => join(source.dataDir, name));
  for (const path of new Set([...paths, join(launchDir, OPENED_DIR)])) {
    // The member may delete an entry meanwhile.
    const kind = await classifyPlainPlace(basename(path), path, source).catch(() => undefined);
    if (kind !== undefined) places.push({ kind, path });
  }
  return places;
}

async function classifyPlainPlace(
  name: string,
  path: string,
  { disk }: Source,
): Promise<PlainPlace['kind'] | undefined> {
  if (ARCHIVED_STORE.test(name)) return disk.keyCheckOf(path) === undefined ? 'archive' : undefined;
  if (/^identity\.key\.[a-z]+-\d+$/.test(name))
    return disk.isKeyProtected(await readFile(path)) ? undefined : 'formerKey';
  const kind = FOLDERS.get(name);
  return kind !== undefined && (await readdir(path)).length > 0 ? kind : undefined;
}
