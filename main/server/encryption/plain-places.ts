/** Finds what encryption does not cover in a data folder. */
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { PlainPlace } from '../../contract/index.ts';
import { EDITING_DIR } from '../../shared/editing.ts';
import type { Source } from './stage.ts';

const FOLDERS = new Map<string, PlainPlace['kind']>([
  ['store.damaged-tables', 'damagedTables'],
  [EDITING_DIR, 'workingCopies'],
  ['opened', 'opened'],
]);

export async function plainPlacesIn(source: Source): Promise<readonly PlainPlace[]> {
  const places: PlainPlace[] = [];
  for (const name of (await readdir(source.dataDir)).sort()) {
    const path = join(source.dataDir, name);
    // The member may delete an entry meanwhile.
    const kind = await kindOf(name, path, source).catch(() => undefined);
    if (kind !== undefined) places.push({ kind, path });
  }
  return places;
}

async function kindOf(name: string, path: string, { disk }: Source): Promise<PlainPlace['kind'] | undefined> {
  if (/^store\.[a-z]+-\d+$/.test(name)) return disk.keyCheckOf(path) === undefined ? 'archive' : undefined;
  if (/^identity\.key\.[a-z]+-\d+$/.test(name))
    return disk.isKeyProtected(await readFile(path)) ? undefined : 'formerKey';
  const kind = FOLDERS.get(name);
  return kind !== undefined && (await readdir(path)).length > 0 ? kind : undefined;
}
