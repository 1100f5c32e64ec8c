/**
 * Attaches pasted or dropped files to a note or record. If that fails, the file moves to the upload list and is not
 * lost.
 */
import type { KeyName } from '../../../main/contract/index.ts';
import { plainFileName, suffixedFile, visibleTitle } from '../../../main/shared/meaning/rows.ts';
import { titleForAddedFile } from './file-title.ts';
import { visible } from '../../../main/shared/visible.ts';
import type { App } from '../../context/app.svelte.ts';
import { displayMessageOf, type Client } from '../../client/client.ts';
import type { UploadQueue } from './uploads.svelte.ts';
import { t } from './messages.ts';
import { encodedPart, fromHere } from '../../../main/shared/links/targets.ts';
import { newWriteId } from '../../../main/shared/write-id.ts';
import { fittingParts } from '../../client/free-key.ts';
import { contentTypeOf } from './file-type.ts';
import { isPicture } from './kinds.ts';
import { retryUntilReachable } from './retry-until-reachable.ts';
import { sendFile } from './send-file.ts';

export interface AttachPorts {
  readonly client: App['client'];
  readonly uploads: Pick<UploadQueue, 'add' | 'attaching'>;
  readonly notify: (kind: 'error' | 'info', words: string) => void;
}

/** Returns the Markdown link. On failure it queues the file as an upload, notifies the user and returns `null`. */
export async function attachOrQueue(
  { client, uploads, notify }: AttachPorts,
  { bucket, key }: KeyName,
  file: File,
): Promise<string | null> {
  const arrived = uploads.attaching({ title: titleForAddedFile(file), size: file.size, bucket });
  try {
    return await attachFile(client, { bucket, key }, file);
  } catch (error) {
    uploads.add({ bucket, folder: key.slice(0, key.lastIndexOf('/') + 1) }, [{ file, path: titleForAddedFile(file) }]);
    notify(
      'error',
      t('attachFailed', { file: visible(file.name), note: visibleTitle(key), reason: displayMessageOf(error) }),
    );
    return null;
  } finally {
    arrived();
  }
}

/**
 * Attaches files one at a time, so that their links keep their order.
 * @param put Inserts one link. Returns false if the note or field has been closed.
 */
export async function attachAll(
  ports: AttachPorts,
  note: KeyName,
  files: readonly File[],
  put: (markdown: string) => boolean,
): Promise<void> {
  for (const file of files) {
    const markdown = await attachOrQueue(ports, note, file);
    if (markdown !== null && !put(markdown))
      ports.notify('info', t('notLinked', { file: visible(file.name), note: visibleTitle(note.key) }));
  }
}

/** A key in the note's folder. Its suffix is random, because a device that is apart may attach a file of that name. */
export function attachmentKey({ key }: KeyName, title: string): string {
  return suffixedFile(fittingParts(key.slice(0, key.lastIndexOf('/') + 1) + title).join(''), newWriteId());
}

/**
 * Uploads a file into the note's folder. While the member is unreachable the upload waits, since a photo may exist
 * nowhere else.
 * @returns Markdown: `![name](address)` for a picture, `[name](address)` for any other file.
 */
export async function attachFile(client: Client, note: KeyName, file: File): Promise<string> {
  const folder = note.key.slice(0, note.key.lastIndexOf('/') + 1);
  const key = attachmentKey(note, titleForAddedFile(file));
  const contentType = contentTypeOf(file);
  const sending = { name: { bucket: note.bucket, key }, file, contentType, writeId: newWriteId() };
  await retryUntilReachable(() => sendFile(client, sending));
  const name = key.slice(folder.length);
  const words = plainFileName(key)
    .replace(/\.\w+$/, '')
    .replace(/[\\[\]]/g, '\\$&');
  return `${isPicture(contentType) ? '!' : ''}[${words}](${fromHere(encodedPart(name))})`;
}
