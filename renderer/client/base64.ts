/** Base64, which the contract uses for binary values. */

/** Stays below the engine's limit on the number of function arguments. */
const SLICE_BYTES = 8 * 1024;

interface Encoding {
  /** The native encoder is ten times as fast, but not every browser has it. */
  readonly toBase64?: () => string;
}

export function toBase64(bytes: Uint8Array & Encoding): string {
  if (bytes.toBase64 !== undefined) return bytes.toBase64();
  let binary = '';
  for (let at = 0; at < bytes.length; at += SLICE_BYTES)
    binary += String.fromCharCode(...bytes.subarray(at, at + SLICE_BYTES));
  return btoa(binary);
}

export function fromBase64(text: string): Uint8Array<ArrayBuffer> {
  const binary = atob(text);
  const bytes = new Uint8Array(binary.length);
  for (let at = 0; at < binary.length; at += 1) bytes[at] = binary.charCodeAt(at);
  return bytes;
}
