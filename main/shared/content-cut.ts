/**
 * Content-defined chunking with a gear hash and a minimum size (Xia et al., "FastCDC", USENIX ATC 2016). A part ends
 * where the hash of its last 32 bytes begins with 17 zero bits, so an insertion moves the later cuts with the content.
 *
 * Changing a constant here damages nothing, but the next version of every file is then stored in full.
 */

/** No byte before this offset is examined, which skips three quarters of a file. Parts average 512 KiB. */
const PART_BYTES_MIN = 384 * 1024;
export const PART_BYTES_MAX = 960 * 1024;
const CUT_SHIFT = 32 - 17;
const GEAR = gearTable();

/** Returns the size of the first part of `bytes`, which has at least `PART_BYTES_MAX` bytes or ends with the file. */
export function firstPartSize(bytes: Uint8Array): number {
  const end = Math.min(bytes.length, PART_BYTES_MAX);
  let hash = -1;
  for (let at = PART_BYTES_MIN; at < end; at += 1) {
    hash = ((hash << 1) + (GEAR[bytes[at] ?? 0] ?? 0)) | 0;
    if (hash >>> CUT_SHIFT === 0) return at + 1;
  }
  return end;
}

/** 256 fixed pseudo-random numbers from xorshift32. */
function gearTable(): Int32Array {
  let state = 0x2545f491;
  return Int32Array.from({ length: 256 }, () => {
    state ^= state << 13;
    state ^= state >>> 17;
    state ^= state << 5;
    return state;
  });
}
