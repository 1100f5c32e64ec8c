/** Splits a stream into parts, with one buffer for the whole stream. */
import { PART_BYTES } from '../../base/formats/manifest.ts';
import { firstPartSize, PART_BYTES_MAX } from '../../shared/content-cut.ts';

export interface Cut {
  readonly bytesMax: number;
  /** Returns the size of the first part of `bytes`, which has `bytesMax` bytes or ends with the file. */
  readonly firstSize: (bytes: Uint8Array) => number;
}

export const EQUAL_CUT: Cut = { bytesMax: PART_BYTES, firstSize: (bytes) => bytes.length };
export const CONTENT_CUT: Cut = { bytesMax: PART_BYTES_MAX, firstSize: firstPartSize };

/**
 * Each part is valid only until the next one is requested.
 * @param onRest Receives the bytes after the last part if `body` fails.
 */
export async function* cutInParts(
  body: AsyncIterable<Buffer>,
  { bytesMax, firstSize }: Cut,
  onRest?: (bytes: Buffer) => void,
): AsyncGenerator<Buffer, void> {
  const buffer = Buffer.allocUnsafeSlow(bytesMax);
  let filled = 0;
  function* partsWhileAtLeast(bytes: number): Generator<Buffer, void> {
    while (filled >= bytes) {
      const size = firstSize(buffer.subarray(0, filled));
      yield buffer.subarray(0, size);
      buffer.copyWithin(0, size, filled);
      filled -= size;
    }
  }
  try {
    for await (const piece of body) {
      for (let taken = 0; taken < piece.length;) {
        const count = piece.copy(buffer, filled, taken);
        taken += count;
        filled += count;
        if (filled === bytesMax) yield* partsWhileAtLeast(bytesMax);
      }
    }
  } catch (error) {
    if (filled > 0) onRest?.(buffer.subarray(0, filled));
    throw error;
  }
  yield* partsWhileAtLeast(1);
}
