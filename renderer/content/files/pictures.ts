/** Fetches the pictures stored under a key. They are only shown in `<img>` elements, where scripts cannot run. */
import type { KeyName, Sibling } from '../../../main/contract/index.ts';
import { essenceOf } from '../../../main/shared/content-type.ts';
import type { Client } from '../../client/client.ts';
import { readKey } from '../../../main/shared/reads.ts';
import { fetchFile } from './fetch-file.ts';
import { isPicture } from './kinds.ts';
import { t } from './messages.ts';

/** A larger picture could exhaust the window's memory. */
export const PICTURE_BYTES_MAX = 64 * 1024 * 1024;

/** The content type of a version or, for a file manifest, of its file. */
export function siblingContentType({ file, contentType }: Pick<Sibling, 'file' | 'contentType'>): string {
  return essenceOf(file?.contentType ?? contentType);
}

/**
 * Fetches the distinct pictures under a key, newest first. There are several if disconnected devices used the same
 * name, and a note could mean any of them. Show a picture with `previewUrl`, and revoke the URL afterwards.
 * @returns An `Error` in place of each picture that cannot be fetched.
 * @throws CallError if the key cannot be read.
 */
export async function fetchPictures(client: Client, name: KeyName): Promise<readonly (Blob | Error)[]> {
  const { siblings } = await readKey(client, name);
  const versions = siblings
    .filter((version) => !version.deleted && isPicture(siblingContentType(version)))
    .toSorted((a, b) => b.writtenAt.localeCompare(a.writtenAt));
  const found = await Promise.all(
    versions.map((version) =>
      fetchVersion(client, name, version).catch((error: unknown) =>
        error instanceof Error ? error : new Error(String(error)),
      ),
    ),
  );
  const different: (Blob | Error)[] = [];
  for (const one of found) if (!(await includes(different, one))) different.push(one);
  return different;
}

async function fetchVersion(client: Client, name: KeyName, version: Sibling): Promise<Blob> {
  if ((version.file?.size ?? 0) > PICTURE_BYTES_MAX) throw new Error(t('pictureTooLarge'));
  return fetchFile(client, name, version, siblingContentType(version));
}

/** Compares bytes, because the same picture may have been added on two devices. */
async function includes(pictures: readonly (Blob | Error)[], wanted: Blob | Error): Promise<boolean> {
  if (wanted instanceof Error) return false;
  for (const one of pictures) {
    if (one instanceof Error || one.size !== wanted.size) continue;
    const [some, others] = await Promise.all(
      [one, wanted].map(async (blob) => new Uint8Array(await blob.arrayBuffer())),
    );
    if (some?.every((byte, at) => byte === others?.[at]) === true) return true;
  }
  return false;
}
