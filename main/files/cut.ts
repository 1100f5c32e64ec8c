/** Splits a stream into parts of equal size; the last may be shorter. Buffers one part at a time. */

export async function* cutInParts(body: AsyncIterable<Buffer>, partBytes: number): AsyncGenerator<Buffer, void> {
  let part = Buffer.allocUnsafeSlow(partBytes);
  let filled = 0;
  for await (const piece of body) {
    let taken = 0;
    while (taken < piece.length) {
      const count = piece.copy(part, filled, taken);
      taken += count;
      filled += count;
      if (filled < partBytes) break;
      yield part;
      // Allocate a new buffer, because the consumer may still hold the previous one.
      part = Buffer.allocUnsafeSlow(partBytes);
      filled = 0;
    }
  }
  if (filled > 0) yield part.subarray(0, filled);
}
