/** Hands the stored bytes of one version of a file to the user. */
import type { KeyName, Sibling } from '../../../../main/contract/index.ts';
import { plainFileName } from '../../../../main/shared/meaning/rows.ts';
import type { Client } from '../../../client/client.ts';
import { writerOfSibling, writerShort } from '../../../client/writer.ts';
import { saveFile } from '../../../ui/platform/save-file.ts';
import { fetchFile } from '../fetch-file.ts';
import { fileAddress } from '../file-ranges.ts';
import { siblingContentType } from '../pictures.ts';
import { t } from '../messages.ts';

/** Saves the version under a name that includes its author. @throws Error with a displayable message. */
export function downloadVersion(client: Client, name: KeyName, version: Sibling, save = saveFile): Promise<void> {
  // Some programs refuse to open two files of one name.
  const title = plainFileName(name.key).replace(
    /(?:\.\w+)?$/,
    (extension) => ` (${writerShort(writerOfSibling(version))})${extension}`,
  );
  return saveVersion(client, name, version, (_, file) => save(title, file));
}

/** Saves the version under the file's own name. @throws Error with a displayable message. */
export async function saveVersion(client: Client, name: KeyName, version: Sibling, save = saveFile): Promise<void> {
  const file =
    (await fileAddress(client, name, version)) ?? (await fetchFile(client, name, version, siblingContentType(version)));
  const saved = await save(plainFileName(name.key), file);
  if (saved.outcome === 'failed') throw new Error(saved.trouble ?? t('writeFailed'));
}
