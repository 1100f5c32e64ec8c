/**
 * CRC-32C (Castagnoli), the checksum of LevelDB's blocks and log records. Node's `zlib.crc32` uses a different
 * polynomial. Intel's slicing-by-8 makes this about twice as fast as a bytewise loop.
 */
const POLYNOMIAL = 0x82f63b78;
const MASK_DELTA = 0xa282ead8;
const STEP = 8;

const TABLES = Array.from({ length: STEP }, () => new Int32Array(256));
/** Maps the highest byte of a table entry, which is unique, to its index. */
const BY_HIGHEST_BYTE = new Uint8Array(256);
fillTables();
const [T0, T1, T2, T3, T4, T5, T6, T7] = TABLES as [
  Int32Array,
  Int32Array,
  Int32Array,
  Int32Array,
  Int32Array,
  Int32Array,
  Int32Array,
  Int32Array,
];

/** Checksum of `bytes[from..to)`. */
export function crc32c(bytes: Uint8Array, from = 0, to = bytes.length): number {
  const at = (index: number) => bytes[index] ?? 0;
  const entry = (table: Int32Array, index: number) => table[index & 0xff] ?? 0;
  let crc = -1;
  let index = from;
  for (; index + STEP <= to; index += STEP) {
    crc ^= at(index) | (at(index + 1) << 8) | (at(index + 2) << 16) | (at(index + 3) << 24);
    crc =
      entry(T7, crc) ^
      entry(T6, crc >>> 8) ^
      entry(T5, crc >>> 16) ^
      entry(T4, crc >>> 24) ^
      entry(T3, at(index + 4)) ^
      entry(T2, at(index + 5)) ^
      entry(T1, at(index + 6)) ^
      entry(T0, at(index + 7));
  }
  for (; index < to; index += 1) crc = entry(T0, crc ^ at(index)) ^ (crc >>> 8);
  return ~crc >>> 0;
}

/** LevelDB stores checksums masked, because the CRC of data that contains its own CRC is weak. */
export function masked(crc: number): number {
  return (((crc >>> 15) | (crc << 17)) + MASK_DELTA) >>> 0;
}

export function unmasked(stored: number): number {
  const rotated = (stored - MASK_DELTA) >>> 0;
  return ((rotated >>> 17) | (rotated << 15)) >>> 0;
}

/**
 * Finds single-byte errors that would turn the checksum `expected` into `actual`. The XOR of the two checksums depends
 * only on the flipped bits and their distance from the end, and each CRC step is reversible, so running it backwards
 * passes the wrong byte.
 * @returns Every candidate, as an offset and the flipped bits.
 */
export function wrongBytes(
  actual: number,
  expected: number,
  length: number,
): readonly { readonly offset: number; readonly bits: number }[] {
  const found = [];
  let difference = (actual ^ expected) | 0;
  for (let offset = length - 1; offset >= 0; offset -= 1) {
    const bits = BY_HIGHEST_BYTE[difference >>> 24] ?? 0;
    const entry = T0[bits] ?? 0;
    if (entry === difference && bits !== 0) found.push({ offset, bits });
    difference = ((difference ^ entry) << 8) | bits;
  }
  return found;
}

function fillTables(): void {
  for (let byte = 0; byte < 256; byte += 1) {
    let crc = byte;
    for (const table of TABLES) {
      crc = afterByte(crc);
      table[byte] = crc;
    }
    BY_HIGHEST_BYTE[(TABLES[0]?.[byte] ?? 0) >>> 24] = byte;
  }
}

function afterByte(before: number): number {
  let crc = before;
  for (let bit = 0; bit < 8; bit += 1) crc = (crc & 1) === 1 ? (crc >>> 1) ^ POLYNOMIAL : crc >>> 1;
  return crc;
}
