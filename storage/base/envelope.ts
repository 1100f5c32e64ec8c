/**
 * Wraps every database value in a checksum: [crc32:4][payload].
 *
 * classic-level opens LevelDB without checksum verification, so a flipped byte in a table would be returned as a wrong
 * value without an error. The checksum also covers the database key, which detects a damaged key or a value stored
 * under the wrong key.
 */
import { crc32 } from 'node:zlib';

export const CRC_BYTES = 4;

export function seal(key: Buffer, ...parts: readonly Uint8Array[]): Buffer {
  let length = CRC_BYTES;
  for (const part of parts) length += part.length;
  const sealed = Buffer.allocUnsafe(length);
  let offset = CRC_BYTES;
  for (const part of parts) {
    sealed.set(part, offset);
    offset += part.length;
  }
  return sealInPlace(key, sealed);
}

/** Writes the checksum into the bytes reserved before the payload. */
export function sealInPlace(key: Buffer, sealed: Buffer): Buffer {
  sealed.writeUInt32BE(crc32(sealed.subarray(CRC_BYTES), crc32(key)), 0);
  return sealed;
}

/** Returns a view of the payload, or `undefined` if the checksum does not match. */
export function unseal(key: Buffer, sealed: Buffer): Buffer | undefined {
  if (sealed.length < CRC_BYTES) return undefined;
  const payload = sealed.subarray(CRC_BYTES);
  return crc32(payload, crc32(key)) === sealed.readUInt32BE(0) ? payload : undefined;
}

/** Encodes a row with an inverted checksum, so that every reader treats it as damaged. */
export function invalidatedRow(key: Buffer, payload: Buffer): Buffer {
  const sealed = seal(key, payload);
  for (let at = 0; at < CRC_BYTES; at += 1) sealed[at] = (sealed[at] ?? 0) ^ 0xff;
  return sealed;
}
