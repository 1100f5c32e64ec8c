/** Hex dumps for comparing binary values. */

export interface Line {
  /** Position of the first byte. */
  readonly offset: number;
  readonly hex: readonly string[];
  /** Printable ASCII, `·` for the rest. */
  readonly text: string;
}

const LINE_BYTES = 8;

/** @throws If `value` is not base64. The member always sends valid base64. */
export function bytesOf(value: string): Uint8Array {
  return Uint8Array.from(atob(value), (char) => char.charCodeAt(0));
}

/** The lines around the first byte that differs from `other`. Without `other`, the first lines. */
export function excerpt(bytes: Uint8Array, other: Uint8Array | undefined, lines: number): readonly Line[] {
  const differsAt = other === undefined ? 0 : firstDifference(bytes, other);
  const from = Math.max(0, Math.floor(differsAt / LINE_BYTES) - 1) * LINE_BYTES;
  const offsets = Array.from({ length: lines }, (_, index) => from + index * LINE_BYTES);
  return offsets.filter((offset) => offset < bytes.length).map((offset) => lineAt(bytes, offset));
}

/** The index of the first differing byte, or the shorter length if one array is a prefix of the other. */
export function firstDifference(a: Uint8Array, b: Uint8Array): number {
  const length = Math.min(a.length, b.length);
  let at = 0;
  while (at < length && a[at] === b[at]) at += 1;
  return at;
}

function lineAt(bytes: Uint8Array, offset: number): Line {
  const line = [...bytes.subarray(offset, offset + LINE_BYTES)];
  const text = line.map((byte) => (byte >= 0x20 && byte < 0x7f ? String.fromCharCode(byte) : '·')).join('');
  return { offset, hex: line.map((byte) => byte.toString(16).padStart(2, '0')), text };
}
