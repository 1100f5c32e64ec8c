/**
 * Uploads a file to a key: a small file as a value, a larger file in parts. Parts from an earlier attempt are not sent
 * again, even if that attempt came from another window or member, or preceded a restart.
 */
import type { Api, KeyName, WriteResult } from '../../../main/contract/index.ts';
import { newWriteId } from '../../../main/shared/write-id.ts';
import { firstPartSize, PART_BYTES_MAX } from '../../../main/shared/content-cut.ts';
import { readTarget } from '../../client/reading.ts';
import { toBase64 } from '../../client/base64.ts';
import { t } from './messages.ts';

export type SendApi = Pick<Api, 'get' | 'put' | 'beginFile' | 'putPart' | 'putFile'>;

export interface Sending {
  readonly name: KeyName;
  readonly file: Blob & { readonly lastModified?: number };
  readonly contentType: string;
  /** Reuse this id for retries, so that a lost response does not create a second version. */
  readonly writeId?: string;
  /** The context of the version that the file replaces. */
  readonly context?: string | undefined;
}

export interface TransferOptions {
  /** Called with the number of bytes transferred so far. */
  readonly onProgress?: (bytes: number) => void;
  /** Aborts with `signal.reason`. Repeating an upload resumes it. */
  readonly signal?: AbortSignal;
}

/** The member's size limit for a plain value. */
const VALUE_BYTES_MAX = 1024 * 1024;
const PARTS_AT_ONCE = 3;

export async function sendFile(
  api: SendApi,
  { name, file, contentType, context, writeId = newWriteId() }: Sending,
  { onProgress = () => undefined, signal }: TransferOptions = {},
): Promise<WriteResult> {
  const write = { ...name, contentType, writeId };
  const replaced = async () => (context === undefined ? overDeletion(api, name) : { context });
  if (file.size <= VALUE_BYTES_MAX) {
    const value = {
      ...write,
      ...(await replaced()),
      value: toBase64(await readBlobBytes(file)),
      encoding: 'base64',
    } as const;
    return api.put({ ...value, fallback: true });
  }
  const uploadId = uploadIdOf(file);
  const { parts, ...upload } = await api.beginFile({ ...name, uploadId, size: file.size });
  const there = new Set(parts.map(({ offset, hash }) => `${offset} ${hash}`));
  const known = new Set(parts.map(({ offset }) => offset));
  const hashes: string[] = [];
  const sizes: number[] = [];
  const unsent = splitFileIntoParts(file);
  let sent = 0;
  const sendRest = async (): Promise<void> => {
    for await (const { offset, bytes } of unsent) {
      signal?.throwIfAborted();
      const at = sizes.push(bytes.length) - 1;
      const hash = known.has(offset) ? await computePartHash(bytes) : undefined;
      const isThere = hash !== undefined && there.has(`${offset} ${hash}`);
      hashes[at] = isThere
        ? hash
        : (await api.putPart({ ...name, ...upload, offset, bytes: toBase64(bytes), fallback: true })).hash;
      onProgress((sent += bytes.length));
    }
  };
  // The loops share one generator, which a failure in any of them closes.
  await Promise.all(Array.from({ length: PARTS_AT_ONCE }, sendRest));
  signal?.throwIfAborted();
  const record = { ...write, ...(await replaced()), ...upload, size: file.size, hashes, sizes };
  return api.putFile({ ...record, fallback: true });
}

async function* splitFileIntoParts(
  file: Blob,
): AsyncGenerator<{ readonly offset: number; readonly bytes: Uint8Array<ArrayBuffer> }, void> {
  for (let offset = 0; offset < file.size;) {
    const ahead = await readBlobBytes(file.slice(offset, offset + PART_BYTES_MAX));
    if (ahead.length === 0) throw new Error(t('sourceUnreadable'));
    const bytes = ahead.subarray(0, firstPartSize(ahead));
    yield { offset, bytes };
    offset += bytes.length;
  }
}

/**
 * Returns the context of a deleted key, so that the upload does not conflict with the tombstone. Live versions are
 * never overwritten.
 */
async function overDeletion(api: Pick<Api, 'get'>, name: KeyName): Promise<{ readonly context?: string }> {
  const { siblings, context } = await readTarget(api, name);
  return context !== '' && siblings.every(({ deleted }) => deleted) ? { context } : {};
}

/** Stable for the same file. A different file with the same size and time is detected by its part hashes. */
function uploadIdOf({ size, lastModified }: Sending['file']): string {
  return lastModified === undefined ? newWriteId() : `${size.toString(36)}-${lastModified.toString(36)}`;
}

/** `crypto.subtle` needs a secure context, which a phone's plain HTTP connection is not. */
async function computePartHash(bytes: Uint8Array<ArrayBuffer>): Promise<string> {
  const digest = globalThis.isSecureContext
    ? new Uint8Array(await crypto.subtle.digest('SHA-256', bytes))
    : (await import('@noble/hashes/sha2.js')).sha256(bytes);
  return toBase64(digest).replaceAll('+', '-').replaceAll('/', '_').replace(/=+$/, '');
}

/** @throws Error with a displayable message if the file was moved, changed or locked after it was picked. */
async function readBlobBytes(file: Blob): Promise<Uint8Array<ArrayBuffer>> {
  try {
    return new Uint8Array(await file.arrayBuffer());
  } catch {
    throw new Error(t('sourceUnreadable'));
  }
}
