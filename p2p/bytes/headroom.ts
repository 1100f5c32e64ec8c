/**
 * Large values with unused bytes in front of them. An encoding that ends with such a value is completed in place, which
 * saves a copy and its garbage collection.
 */
const HEADROOM_BYTES = 1_024;

/** The values whose headroom is still unused. */
const unused = new WeakSet<Uint8Array>();

/** @param allocate Returns an array of the given length, which need not be zeroed. */
export function copyWithHeadroom(bytes: Uint8Array, allocate: (length: number) => Uint8Array): Uint8Array {
  const copy = allocate(HEADROOM_BYTES + bytes.length).subarray(HEADROOM_BYTES);
  copy.set(bytes);
  unused.add(copy);
  return copy;
}

/** Concatenates the pieces. The result shares its memory with a last piece that has headroom, but only the first time. */
export function joinPieces(pieces: readonly Uint8Array[]): Uint8Array {
  const length = pieces.reduce((sum, piece) => sum + piece.length, 0);
  const last = pieces.findLast((piece) => piece.length > 0);
  const isInPlace = last !== undefined && length - last.length <= HEADROOM_BYTES && unused.delete(last);
  const joined = isInPlace
    ? new Uint8Array(last.buffer, last.byteOffset + last.length - length, length)
    : new Uint8Array(length);
  let at = 0;
  for (const piece of pieces) {
    if (isInPlace && at === length - last.length) break;
    joined.set(piece, at);
    at += piece.length;
  }
  return joined;
}
