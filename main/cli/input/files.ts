/** Reads and writes files named on the command line, with readable error messages. */
import { randomUUID } from 'node:crypto';
import { createReadStream, createWriteStream, type ReadStream } from 'node:fs';
import { readFile, realpath, rm, stat } from 'node:fs/promises';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { codeOf } from '../../base/disk/local-file.ts';
import { messageOf } from '../../shared/message-of.ts';
import { CliError } from '../exit-codes.ts';
import { renameWithRetry } from '../../base/disk/rename.ts';

const CAUSES: Readonly<Record<string, string>> = {
  ENOENT: 'no such file or folder',
  EISDIR: 'it is a folder',
  ENOTDIR: 'part of its path is not a folder',
  EACCES: 'permission denied',
  EPERM: 'permission denied',
  EROFS: 'the disk is read-only',
  ENOSPC: 'the disk is full',
  EDQUOT: 'disk quota exceeded',
  EBUSY: 'another program is using it',
  ERR_FS_FILE_TOO_LARGE: 'it is larger than 2 GiB',
};

/** @throws CliError (exit 1). */
export async function bytesOfFile(file: string): Promise<Uint8Array> {
  return readFile(file).catch((error: unknown) => Promise.reject(unread(file, error)));
}

/** Opens a file early, so that errors surface before the member is contacted. @throws CliError (exit 1). */
export async function openInputFile(file: string): Promise<ReadStream> {
  const source = createReadStream(file);
  // Listen before awaiting `stat`, or the `open` event could be missed.
  const opened = new Promise((resolve, reject) => source.once('open', resolve).once('error', reject));
  try {
    const [found] = await Promise.all([stat(file), opened]);
    if (found.isDirectory()) throw Object.assign(new Error(), { code: 'EISDIR' });
    return source;
  } catch (error) {
    source.on('error', () => undefined).destroy();
    throw unread(file, error);
  }
}

/**
 * Replaces a file atomically. Devices and pipes are written directly. @throws CliError (exit 1), or the error of
 * `source`.
 */
export async function saveTo(file: string, source: Readable | Uint8Array): Promise<number> {
  const body = source instanceof Readable ? source : Readable.from([source]);
  // `pipeline` passes the error of either stream to the other, so only the first to report it has failed.
  let failure: { readonly stream: unknown; readonly error: Error } | undefined;
  body.once('error', (error: Error) => (failure ??= { stream: body, error }));
  const target = await realpath(file).catch(() => file);
  const isFile = await stat(target).then(
    (found) => found.isFile(),
    () => true,
  );
  // The source may have failed during the awaits above.
  if (body.destroyed && !body.readableEnded) throw failure?.error ?? new Error('The transfer was interrupted.');
  // A random suffix keeps concurrent exports from sharing a temporary file.
  const written = isFile ? `${target}.${randomUUID().slice(0, 8)}.part` : target;
  const out = createWriteStream(written, { flush: isFile, flags: isFile ? 'wx' : 'w' });
  out.once('error', (error: Error) => (failure ??= { stream: out, error }));
  try {
    await pipeline(body, out);
    if (isFile) await renameWithRetry(written, target);
    return out.bytesWritten;
  } catch (error) {
    if (isFile) await rm(written, { force: true });
    throw failure?.stream === body ? error : new CliError(1, `couldn't write ${file}: ${causeOf(error)}`);
  }
}

function unread(file: string, error: unknown): CliError {
  return new CliError(1, `couldn't read ${file}: ${causeOf(error)}`);
}

function causeOf(error: unknown): string {
  return CAUSES[codeOf(error)] ?? messageOf(error);
}
