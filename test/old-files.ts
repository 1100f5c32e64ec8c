/** Stores the parts and notes of a file as earlier releases did. The caller writes the manifest under the key. */
import { encodeManifest, PART_BYTES, storedTypeOf } from '../main/base/formats/manifest.ts';
import type { KeyName } from '../main/contract/index.ts';
import { Claims } from '../main/data/files/equal/claims.ts';
import { newId } from '../main/data/files/file-ids.ts';
import type { Files } from '../main/data/files/files.ts';
import type { EncodedManifest } from '../main/data/files/uploads.ts';
import { manifestFor, partsOf } from './unit/main/data/files/manifests.ts';

interface OldFile extends KeyName {
  readonly contentType: string;
}

/** Format 1: a claim, and parts of equal size. */
export async function storeFormat1({ parts }: Files, file: OldFile, bytes: Buffer): Promise<EncodedManifest> {
  const pieces = Array.from({ length: Math.ceil(bytes.length / PART_BYTES) }, (_, at) =>
    bytes.subarray(at * PART_BYTES, (at + 1) * PART_BYTES),
  );
  const manifest = manifestFor(pieces, file.contentType, newId());
  await new Claims(parts).claim(manifest.id, file, 'coming');
  for (const [at, { key }] of manifest.parts.entries()) await parts.write(key, pieces[at]!, { isAwaited: false });
  return { value: encodeManifest(manifest), contentType: storedTypeOf(manifest) };
}

/** Format 2, in a generation whose name does not promise notes at home. */
export async function storeWithoutHomeMark({ uploads }: Files, file: OldFile, bytes: Buffer): Promise<EncodedManifest> {
  const generation = newId();
  const upload = { fileId: generation, generation };
  const pieces = partsOf(bytes);
  const hashes: Buffer[] = [];
  let offset = 0;
  for (const piece of pieces) {
    hashes.push(await uploads.storePart({ ...upload, offset, bytes: piece }));
    offset += piece.length;
  }
  const sizes = pieces.map(({ length }) => length);
  return uploads.buildUploadManifest(file, { ...upload, size: offset, contentType: file.contentType, hashes, sizes });
}
