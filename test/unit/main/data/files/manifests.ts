/** Builds manifests for tests. */
import { sha256 } from '../../../../../main/data/files/parts.ts';
import { type Manifest, manifestWith, partKey } from '../../../../../main/base/formats/manifest.ts';
import { firstPartSize } from '../../../../../main/shared/content-cut.ts';

/** The format 1 manifest of a file with these parts. */
export function manifestFor(parts: readonly Uint8Array[], contentType: string, id = 'A'.repeat(22)): Manifest {
  return manifestWith(
    { format: 1, id, contentType },
    parts.map((bytes, place) => {
      const hash = sha256(bytes);
      return { key: partKey({ id, place, hash }), size: bytes.length, hash };
    }),
  );
}

/** Cuts a file by content. */
export function partsOf(file: Buffer): readonly Buffer[] {
  const parts: Buffer[] = [];
  for (let rest = file; rest.length > 0;) {
    const size = firstPartSize(rest);
    parts.push(rest.subarray(0, size));
    rest = rest.subarray(size);
  }
  return parts;
}
