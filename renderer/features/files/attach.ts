/** Files that somebody puts into a note or record: none is lost, also where one cannot be kept there now. */
import type { KeyName } from '../../../main/contract/index.ts';
import { attachFile } from './attach-file.ts';
import { titleOf } from './file-title.ts';
import { visible } from '../../../main/shared/visible.ts';
import type { App } from '../../context/app.svelte.ts';
import { messageOf } from '../../client/client.ts';
import type { Uploads } from './uploads.svelte.ts';
import { t } from './messages.ts';

export interface KeepingPorts {
  readonly client: App['client'];
  readonly uploads: Pick<Uploads, 'add' | 'attaching'>;
  readonly notify: (kind: 'error' | 'info', words: string) => void;
}

/** @returns its Markdown; `null`: it waits among the files on their way, and somebody was told. */
export async function keepBeside(
  { client, uploads, notify }: KeepingPorts,
  { bucket, key }: KeyName,
  file: File,
): Promise<string | null> {
  const arrived = uploads.attaching({ title: titleOf(file), size: file.size, bucket });
  try {
    return await attachFile(client, { bucket, key }, file);
  } catch (error) {
    uploads.add({ bucket, folder: key.slice(0, key.lastIndexOf('/') + 1) }, [{ file, path: titleOf(file) }]);
    notify('error', t('attachFailed', { file: visible(file.name), note: visible(key), reason: messageOf(error) }));
    return null;
  } finally {
    arrived();
  }
}

/**
 * One after another, so that they stand in their order.
 * @param put Writes the Markdown of one; false: what it was for is no longer open.
 */
export async function keepAllBeside(
  ports: KeepingPorts,
  note: KeyName,
  files: readonly File[],
  put: (markdown: string) => boolean,
): Promise<void> {
  for (const file of files) {
    const markdown = await keepBeside(ports, note, file);
    if (markdown !== null && !put(markdown))
      ports.notify('info', t('notLinked', { file: visible(file.name), note: visible(note.key) }));
  }
}
