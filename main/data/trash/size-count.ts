/** Adds up the sizes of versions. Each part of a file counts only the first time that it is seen. */
import type { ReadSibling } from '../../../p2p/index.ts';
import { decodeManifest } from '../../base/formats/manifest.ts';

/** The stored pieces of some versions, without their bytes. */
export interface Footprint {
  /** The total size of the values that are not stored in parts. */
  readonly plainBytes: number;
  /** The size of each part, by its key. */
  readonly parts: ReadonlyMap<string, number>;
  readonly files: ReadonlySet<string>;
}

export function footprintOf(versions: readonly Pick<ReadSibling, 'value' | 'contentType'>[]): Footprint {
  const parts = new Map<string, number>();
  const files = new Set<string>();
  let plainBytes = 0;
  for (const { value, contentType } of versions) {
    const manifest = value && decodeManifest(value, contentType);
    if (manifest === undefined) plainBytes += value?.length ?? 0;
    else files.add(manifest.id);
    for (const { key, size } of manifest?.parts ?? []) parts.set(key, size);
  }
  return { plainBytes, parts, files };
}

export class SizeCount {
  readonly #seen = new Set<string>();

  /** @returns The bytes that no earlier call has counted. */
  add({ plainBytes, parts }: Footprint): number {
    let bytes = plainBytes;
    for (const [key, size] of parts) {
      if (!this.#seen.has(key)) bytes += size;
      this.#seen.add(key);
    }
    return bytes;
  }
}
