/**
 * Truncated SHA-256 (FIPS 180-4) and HMAC (RFC 2104) of short inputs. Each key of a request needs several. For one or
 * two blocks, a streaming hasher spends half of its time on views and copies; these functions allocate only the result.
 */
const BLOCK_BYTES = 64;
const DIGEST_BYTES = 32;
const INITIAL = new Int32Array([
  0x6a09e667, 0xbb67ae85, 0x3c6ef372, 0xa54ff53a, 0x510e527f, 0x9b05688c, 0x1f83d9ab, 0x5be0cd19,
]);
const ROUND_CONSTANTS = new Int32Array([
  0x428a2f98, 0x71374491, 0xb5c0fbcf, 0xe9b5dba5, 0x3956c25b, 0x59f111f1, 0x923f82a4, 0xab1c5ed5, 0xd807aa98,
  0x12835b01, 0x243185be, 0x550c7dc3, 0x72be5d74, 0x80deb1fe, 0x9bdc06a7, 0xc19bf174, 0xe49b69c1, 0xefbe4786,
  0x0fc19dc6, 0x240ca1cc, 0x2de92c6f, 0x4a7484aa, 0x5cb0a9dc, 0x76f988da, 0x983e5152, 0xa831c66d, 0xb00327c8,
  0xbf597fc7, 0xc6e00bf3, 0xd5a79147, 0x06ca6351, 0x14292967, 0x27b70a85, 0x2e1b2138, 0x4d2c6dfc, 0x53380d13,
  0x650a7354, 0x766a0abb, 0x81c2c92e, 0x92722c85, 0xa2bfe8a1, 0xa81a664b, 0xc24b8b70, 0xc76c51a3, 0xd192e819,
  0xd6990624, 0xf40e3585, 0x106aa070, 0x19a4c116, 0x1e376c08, 0x2748774c, 0x34b0bcb5, 0x391c0cb3, 0x4ed8aa4a,
  0x5b9cca4f, 0x682e6ff3, 0x748f82ee, 0x78a5636f, 0x84c87814, 0x8cc70208, 0x90befffa, 0xa4506ceb, 0xbef9a3f7,
  0xc67178f2,
]);

const state = new Int32Array(8);
/** The message schedule. Its first 16 words are the current block. */
const words = new Int32Array(64);

/** @returns the first `length` bytes of the digest. */
export function shortHash(bytes: Uint8Array, length: number): Uint8Array {
  return digest(INITIAL, 0, bytes, length);
}

/** Returns a function that computes the first `length` bytes of an HMAC. */
export function shortMac(key: Uint8Array, length: number): (bytes: Uint8Array) => Uint8Array {
  const block = new Uint8Array(BLOCK_BYTES);
  block.set(key.length > BLOCK_BYTES ? shortHash(key, DIGEST_BYTES) : key);
  const keyed = (pad: number): Int32Array => {
    const padded = block.map((byte) => byte ^ pad);
    absorb(INITIAL, padded);
    return state.slice();
  };
  const [inner, outer] = [keyed(0x36), keyed(0x5c)];
  return (bytes) => digest(outer, BLOCK_BYTES, digest(inner, BLOCK_BYTES, bytes, DIGEST_BYTES), length);
}

/** @param start The state after `startBytes` bytes, which are whole blocks. */
function digest(start: Int32Array, startBytes: number, bytes: Uint8Array, length: number): Uint8Array {
  const rest = absorb(start, bytes);
  let at = (bytes.length & 63) >> 2;
  words[at++] = ((rest << 8) | 0x80) << (24 - 8 * (bytes.length & 3));
  if (at > 14) {
    words.fill(0, at, 16);
    compress();
    at = 0;
  }
  while (at < 14) words[at++] = 0;
  words[14] = (startBytes + bytes.length) >>> 29;
  words[15] = (startBytes + bytes.length) << 3;
  compress();
  const result = new Uint8Array(length);
  for (at = 0; at < length; at += 1) result[at] = (state[at >> 2] ?? 0) >> (24 - 8 * (at & 3));
  return result;
}

/** Compresses the whole blocks and leaves the remaining whole words in `words`. Returns the last four bytes. */
function absorb(start: Int32Array, bytes: Uint8Array): number {
  for (let at = 0; at < 8; at += 1) state[at] = start[at] ?? 0;
  let word = 0;
  for (let at = 0; at < bytes.length; at += 1) {
    word = (word << 8) | (bytes[at] ?? 0);
    words[(at & 63) >> 2] = word;
    if ((at & 63) === 63) compress();
  }
  return word;
}

function extendSchedule(): void {
  for (let at = 16; at < 64; at += 1) {
    const x = words[at - 15] ?? 0;
    const y = words[at - 2] ?? 0;
    const sigma0 = ((x >>> 7) | (x << 25)) ^ ((x >>> 18) | (x << 14)) ^ (x >>> 3);
    const sigma1 = ((y >>> 17) | (y << 15)) ^ ((y >>> 19) | (y << 13)) ^ (y >>> 10);
    words[at] = (sigma0 + sigma1 + (words[at - 7] ?? 0) + (words[at - 16] ?? 0)) | 0;
  }
}

function compress(): void {
  extendSchedule();
  let a = state[0] ?? 0;
  let b = state[1] ?? 0;
  let c = state[2] ?? 0;
  let d = state[3] ?? 0;
  let e = state[4] ?? 0;
  let f = state[5] ?? 0;
  let g = state[6] ?? 0;
  let h = state[7] ?? 0;
  for (let at = 0; at < 64; at += 1) {
    const sum1 = ((e >>> 6) | (e << 26)) ^ ((e >>> 11) | (e << 21)) ^ ((e >>> 25) | (e << 7));
    const sum0 = ((a >>> 2) | (a << 30)) ^ ((a >>> 13) | (a << 19)) ^ ((a >>> 22) | (a << 10));
    const t1 = (h + sum1 + (g ^ (e & (f ^ g))) + (ROUND_CONSTANTS[at] ?? 0) + (words[at] ?? 0)) | 0;
    const t2 = (sum0 + ((a & b) | (c & (a | b)))) | 0;
    h = g;
    g = f;
    f = e;
    e = (d + t1) | 0;
    d = c;
    c = b;
    b = a;
    a = (t1 + t2) | 0;
  }
  state[0] = ((state[0] ?? 0) + a) | 0;
  state[1] = ((state[1] ?? 0) + b) | 0;
  state[2] = ((state[2] ?? 0) + c) | 0;
  state[3] = ((state[3] ?? 0) + d) | 0;
  state[4] = ((state[4] ?? 0) + e) | 0;
  state[5] = ((state[5] ?? 0) + f) | 0;
  state[6] = ((state[6] ?? 0) + g) | 0;
  state[7] = ((state[7] ?? 0) + h) | 0;
}
