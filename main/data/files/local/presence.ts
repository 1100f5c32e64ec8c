/** Determines how much of a key is on this device, from the store's index and the folder of local copies. */
import type { KeyName, LocalFile } from '../../../contract/index.ts';
import { decodeManifest } from '../../../base/formats/manifest.ts';
import { partName } from './copy-folder.ts';
import type { LocalCopies } from './local-copies.ts';
import type { OwnStore } from '../../../base/engine/own-store.ts';

export interface PresenceSources {
  readonly copies: Pick<LocalCopies, 'readKey' | 'listCopiedParts'>;
  readonly own: Pick<OwnStore, 'readCurrentValues' | 'listStoredPartKeys'>;
}

export async function readLocalPresence(
  { copies, own }: PresenceSources,
  name: KeyName,
  kept: LocalFile['kept'],
): Promise<LocalFile> {
  const values = (await own.readCurrentValues(name)) ?? (await copies.readKey(name))?.siblings ?? [];
  let size = 0;
  let bytesHere = 0;
  let isKnown = false;
  let isOpened = false;
  for (const { value, contentType } of values) {
    if (value === undefined) continue;
    isKnown = true;
    const manifest = decodeManifest(value, contentType);
    size += manifest?.size ?? value.length;
    if (manifest === undefined) {
      bytesHere += value.length;
      continue;
    }
    const [copied, stored] = await Promise.all([copies.listCopiedParts(manifest.id), own.listStoredPartKeys(manifest)]);
    for (const part of manifest.parts) {
      const isCopied = copied.size > 0 && copied.has(partName(part));
      isOpened ||= isCopied;
      if (isCopied || stored.has(part.key)) bytesHere += part.size;
    }
  }
  const missing = kept === null ? (isOpened ? 'partly' : 'elsewhere') : 'fetching';
  return { key: name.key, state: isKnown && bytesHere === size ? 'here' : missing, kept, size, bytesHere };
}
