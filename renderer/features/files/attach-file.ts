/** A file that somebody pastes or drops into a note: kept beside the note, and linked or shown there. */
import type { KeyName } from '../../../main/contract/index.ts';
import { encodedPart, fromHere } from '../../../main/shared/links/targets.ts';
import { newWriteId } from '../../../main/shared/write-id.ts';
import type { Client } from '../../client/client.ts';
import { titleOf } from './file-title.ts';
import { freeKey } from '../../client/free-key.ts';
import { contentTypeOf } from './file-type.ts';
import { isPicture } from './kinds.ts';
import { onceReached } from './once-reached.ts';
import { sendFile } from './send-file.ts';

/** By the key that is wanted: each ends when the file that was added last is there, or is known not to be. */
const coming = new Map<string, Promise<unknown>>();

/**
 * Files of one name go one after the other: the name is free until a file is there, and they would become one. While the
 * member is not reached, the file waits: what a camera took may be nowhere else.
 * @param note It is kept in the same folder, under a name that nothing else has.
 * @returns Markdown: `![name](address)` for a picture, `[name](address)` for any other file.
 */
export function attachFile(client: Client, note: KeyName, file: File): Promise<string> {
  const wanted = { bucket: note.bucket, key: note.key.slice(0, note.key.lastIndexOf('/') + 1) + titleOf(file) };
  const id = JSON.stringify([wanted.bucket, wanted.key]);
  const added = (coming.get(id) ?? Promise.resolve()).then(() => addFile(client, wanted, file));
  coming.set(
    id,
    added.catch(() => undefined),
  );
  return added;
}

async function addFile(client: Client, wanted: KeyName, file: File): Promise<string> {
  const folder = wanted.key.slice(0, wanted.key.lastIndexOf('/') + 1);
  const key = await onceReached(() => freeKey(client, wanted.bucket, wanted.key));
  const contentType = contentTypeOf(file);
  const sending = { name: { bucket: wanted.bucket, key }, file, contentType, writeId: newWriteId() };
  await onceReached(() => sendFile(client, sending));
  const name = key.slice(folder.length);
  const words = name.replace(/\.\w+$/, '').replace(/[\\[\]]/g, '\\$&');
  return `${isPicture(contentType) ? '!' : ''}[${words}](${fromHere(encodedPart(name))})`;
}
