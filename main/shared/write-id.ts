/** A write id identifies one write across all of its retries. */

const BYTES = 12;

/** Returns 24 random hex digits. */
export function newWriteId(): string {
  return [...crypto.getRandomValues(new Uint8Array(BYTES))].map((byte) => byte.toString(16).padStart(2, '0')).join('');
}
