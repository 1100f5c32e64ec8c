/** Test helpers for data folders that are encrypted from the start. */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { FolderKeys } from '../../../../../main/base/device/folder-keys.ts';
import { newDataKey } from '../../../../../main/base/formats/printed-words.ts';
import type { DataKey } from '../../../../../storage/cipher/data-key.ts';
import { answering, protectionOf } from '../../../p2p/libp2p/openers.ts';

export const PASSPHRASE = 'correct horse';

export async function encryptEmptyFolder(dataDir: string, by = PASSPHRASE): Promise<DataKey> {
  const [keys, key] = [await FolderKeys.open(dataDir, answering()), await newDataKey()];
  await keys.protect(protectionOf(by));
  await keys.setDataKey(key);
  await keys.close();
  return key;
}

/** Lists every entry with the hash of its bytes. */
export function snapshotOf(dir: string): readonly string[] {
  const hashOf = (path: string) =>
    statSync(path).isFile() && createHash('sha256').update(readFileSync(path)).digest('hex');
  return readdirSync(dir, { recursive: true, encoding: 'utf8' })
    .toSorted()
    .map((name) => `${name} ${hashOf(join(dir, name))}`);
}
