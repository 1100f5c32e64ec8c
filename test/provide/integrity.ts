import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { rm } from 'node:fs/promises';
import { pipeline } from 'node:stream/promises';

/**
 * Deletes the file and throws if its hash differs.
 * @param integrity `sha512-…`, as in npm's lock files.
 */
export async function verifyDownload(file: string, integrity: string): Promise<void> {
  const hash = createHash('sha512');
  await pipeline(createReadStream(file), hash);
  if (`sha512-${hash.digest('base64')}` === integrity) return;
  await rm(file);
  throw new Error(`${file} did not have the expected hash and was deleted`);
}
