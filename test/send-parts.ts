/** Uploads a file's parts with the window's calls, without a `Blob`, whose reads escape virtual time. */
import type { CallName, KeyName, Params, Result } from '../main/contract/index.ts';
import { partsOf } from './unit/main/data/files/manifests.ts';

interface Caller {
  readonly call: <Name extends CallName>(name: Name, params: Params<Name>) => Promise<Result<Name>>;
}

/** @returns the parameters of the `putFile` that finishes the upload. */
export async function sendParts(
  caller: Caller,
  { uploadId, ...name }: KeyName & { readonly uploadId: string },
  file: Buffer,
): Promise<Omit<Params<'putFile'>, 'contentType'>> {
  const { fileId, generation } = await caller.call('beginFile', { ...name, uploadId, size: file.length });
  const upload = { ...name, fileId, generation, fallback: true };
  const parts = partsOf(file);
  const hashes: string[] = [];
  let offset = 0;
  for (const part of parts) {
    hashes.push((await caller.call('putPart', { ...upload, offset, bytes: part.toString('base64') })).hash);
    offset += part.length;
  }
  return { ...upload, size: file.length, hashes, sizes: parts.map(({ length }) => length) };
}
