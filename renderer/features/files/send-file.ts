/**
 * A file on its way under a key: small ones as values, larger ones in parts. What an earlier attempt has
 * brought there is not sent again, whichever window, member or start that was.
 */
import type { Api, KeyName, WriteResult } from '../../../main/contract/index.ts';
import { newWriteId } from '../../../main/shared/write-id.ts';
import { isCode } from '../../client/client.ts';
import { eachLimit } from '../../../main/shared/each-limit.ts';
import { readTarget } from '../../client/reading.ts';
import { toBase64 } from '../../client/base64.ts';
import { t } from './messages.ts';

export type SendApi = Pick<Api, 'get' | 'put' | 'beginFile' | 'putPart' | 'putFile'>;

export interface Sending {
  readonly name: KeyName;
  readonly file: Blob & { readonly lastModified?: number };
  readonly contentType: string;
  /** The same for each attempt: one whose answer was lost makes no second version. */
  readonly writeId?: string;
}

export interface Watching {
  /** Bytes that are there. */
  readonly onProgress?: (bytes: number) => void;
  /** Ends it with `signal.reason`; the same call again goes on. */
  readonly signal?: AbortSignal;
}

/** The largest value. */
const VALUE_BYTES_MAX = 1024 * 1024;
const PARTS_AT_ONCE = 3;

export async function sendFile(
  api: SendApi,
  { name, file, contentType, writeId = newWriteId() }: Sending,
  { onProgress = () => undefined, signal }: Watching = {},
): Promise<WriteResult> {
  const write = { ...name, contentType, writeId };
  if (file.size <= VALUE_BYTES_MAX) {
    const value = {
      ...write,
      ...(await overDeletion(api, name)),
      value: toBase64(await bytesOf(file)),
      encoding: 'base64',
    } as const;
    return hereAtLeast((w) => api.put({ ...value, ...w }));
  }
  const uploadId = uploadIdOf(file);
  const { fileId, partBytes, parts } = await api.beginFile({ ...name, uploadId, size: file.size });
  const upload = { uploadId, fileId };
  const there = new Set(parts.map(({ index, hash }) => `${index} ${hash}`));
  const begun = new Set(parts.map(({ index }) => index));
  const hashes: string[] = [];
  let sent = 0;
  const send = async (index: number): Promise<void> => {
    signal?.throwIfAborted();
    const bytes = await bytesOf(file.slice(index * partBytes, (index + 1) * partBytes));
    const hash = begun.has(index) ? await hashOf(bytes) : undefined;
    const isThere = hash !== undefined && there.has(`${index} ${hash}`);
    hashes[index] = isThere
      ? hash
      : (await hereAtLeast((w) => api.putPart({ ...name, ...upload, index, bytes: toBase64(bytes), ...w }))).hash;
    onProgress((sent += bytes.length));
  };
  await eachLimit(Array(Math.ceil(file.size / partBytes)).keys(), PARTS_AT_ONCE, send);
  signal?.throwIfAborted();
  const record = { ...write, ...(await overDeletion(api, name)), ...upload, size: file.size, hashes };
  return hereAtLeast((w) => api.putFile({ ...record, ...w }));
}

/** Beside the deletion of an earlier file of that name it would wait to be merged. What is there stays beside it. */
async function overDeletion(api: Pick<Api, 'get'>, name: KeyName): Promise<{ readonly context?: string }> {
  const { siblings, context } = await readTarget(api, name);
  return context !== '' && siblings.every(({ deleted }) => deleted) ? { context } : {};
}

/** Where too few devices are there, on this one: others get it when they return. */
async function hereAtLeast<T>(attempt: (w: { readonly w?: 'any' }) => Promise<T>): Promise<T> {
  try {
    return await attempt({});
  } catch (error) {
    if (!isCode(error, 'QUORUM_UNREACHABLE')) throw error;
  }
  return attempt({ w: 'any' });
}

/** The same for the same file. Another one of that size and time is told apart by its parts. */
function uploadIdOf({ size, lastModified }: Sending['file']): string {
  return lastModified === undefined ? newWriteId() : `${size.toString(36)}-${lastModified.toString(36)}`;
}

/** A browser hashes only for pages over HTTPS or of this computer, not on a phone. */
async function hashOf(bytes: Uint8Array<ArrayBuffer>): Promise<string> {
  const digest = globalThis.isSecureContext
    ? new Uint8Array(await crypto.subtle.digest('SHA-256', bytes))
    : (await import('@noble/hashes/sha2.js')).sha256(bytes);
  return toBase64(digest).replaceAll('+', '-').replaceAll('/', '_').replace(/=+$/, '');
}

/** @throws Error in words where it was moved, changed or locked since it was chosen. */
async function bytesOf(file: Blob): Promise<Uint8Array<ArrayBuffer>> {
  try {
    return new Uint8Array(await file.arrayBuffer());
  } catch {
    throw new Error(t('sourceUnreadable'));
  }
}
