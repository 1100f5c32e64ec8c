/**
 * Copies short byte arrays into a shared slab, like Node's Buffer pool. Allocating a separate buffer costs several
 * times as much as the copy, and adds work for the garbage collector. Each copy keeps its whole slab alive, so use
 * `slice` for long-lived data.
 */
const BUFFER_BYTES = 16 * 1024;
/** Longer arrays would waste too much of a slab. */
const LONG_BYTES = 4 * 1024;
/** V8 stores arrays up to this size on its own heap, without a backing buffer. */
const TINY_BYTES = 64;

let buffer = new Uint8Array(BUFFER_BYTES);
let taken = 0;

export function sharedCopy(bytes: Uint8Array): Uint8Array {
  if (bytes.length <= TINY_BYTES || bytes.length > LONG_BYTES) return new Uint8Array(bytes);
  if (taken + bytes.length > BUFFER_BYTES) {
    buffer = new Uint8Array(BUFFER_BYTES);
    taken = 0;
  }
  const copy = buffer.subarray(taken, taken + bytes.length);
  copy.set(bytes);
  taken += bytes.length;
  return copy;
}
