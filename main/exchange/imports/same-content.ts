/** Compares an imported value with a stored version, without fetching the parts of a file. */
import { createHash } from 'node:crypto';
import { essenceOf } from '../../shared/content-type.ts';
import { decodeManifest, type Manifest } from '../../base/formats/manifest.ts';

interface Imported {
  readonly contentType: string;
  readonly size: number;
  /** `undefined` for a large file. */
  readonly bytes: Buffer | undefined;
  readonly chunks: () => AsyncIterable<Uint8Array>;
}

export async function matchesStoredContent(
  { contentType, size, bytes, chunks }: Imported,
  stored: { readonly value: Uint8Array; readonly contentType: string },
): Promise<boolean> {
  const manifest = decodeManifest(stored.value, stored.contentType);
  if (essenceOf((manifest ?? stored).contentType) !== essenceOf(contentType)) return false;
  if (manifest === undefined) return bytes?.equals(stored.value) === true;
  return manifest.size === size && matchesParts(bytes === undefined ? chunks() : [bytes], manifest);
}

async function matchesParts(
  chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
  { parts }: Manifest,
): Promise<boolean> {
  let index = 0;
  let filled = 0;
  let hash = createHash('sha256');
  for await (const chunk of chunks)
    for (let at = 0; at < chunk.length;) {
      const part = parts[index];
      if (part === undefined) return false;
      const piece = chunk.subarray(at, at + part.size - filled);
      hash.update(piece);
      at += piece.length;
      filled += piece.length;
      if (filled < part.size) continue;
      if (!hash.digest().equals(part.hash)) return false;
      index = index + 1;
      filled = 0;
      hash = createHash('sha256');
    }
  return index === parts.length;
}
