import { join } from 'node:path';
import { IDENTITY_KEY, identityOperation, type SavedIdentity } from '../storage/identity.ts';
import { Database } from '../storage/level/database.ts';
import { createLevel } from '../storage/level/level.ts';
import { rowCodec } from '../storage/level/row-codec.ts';
import { readMarker } from '../storage/marker-file.ts';

/** Makes a store count as the one that a release closed. After unpacking, its marker file shows it to be a copy. */
export async function markAsOriginal(dataDir: string, key?: Parameters<typeof rowCodec>[0]): Promise<void> {
  const dir = join(dataDir, 'store');
  const level = createLevel(dir);
  await level.open();
  const database = new Database(dir, createLevel, level, { codec: rowCodec(key) });
  try {
    const saved = JSON.parse(String(database.get(IDENTITY_KEY))) as SavedIdentity;
    await database.write([identityOperation({ ...saved, marker: readMarker(dir) })]);
  } finally {
    await database.close();
  }
}
