/**
 * The spelling of permanent ids: 13 random letters and 3 check letters. The alphabet has the consonants that QWERTY,
 * QWERTZ and AZERTY keyboards have on the same keys, so a scanner types an id correctly with any of these layouts.
 */

const LETTERS = 'BCDFGHJKLNPRSTVX';
export const RANDOM_LETTERS = 13;
const SPELLING = /^[BCDFGHJKLNPRSTVX]{16}$/i;
/** CRC-12 detects every error within three adjacent letters. */
const POLYNOMIAL = 0x80f;

/** Uses the low four bits of each of `RANDOM_LETTERS` bytes. */
export function spellRecordId(random: Uint8Array): string {
  return withCheck([...random].map((byte) => LETTERS.charAt(byte & 15)).join(''));
}

/** Returns the id in its stored spelling. Letter case, spaces and hyphens do not matter. */
export function parseRecordId(text: string): string | undefined {
  const letters = text.replaceAll(/[\s-]/g, '');
  if (!SPELLING.test(letters)) return undefined;
  const id = letters.toUpperCase();
  return withCheck(id.slice(0, RANDOM_LETTERS)) === id ? id : undefined;
}

export function isRecordId(text: string): boolean {
  return parseRecordId(text) !== undefined;
}

function withCheck(letters: string): string {
  let crc = 0xfff;
  for (const letter of letters) {
    crc ^= LETTERS.indexOf(letter) << 8;
    for (let bit = 0; bit < 4; bit += 1) crc = ((crc << 1) ^ (crc & 0x800 ? POLYNOMIAL : 0)) & 0xfff;
  }
  return letters + [8, 4, 0].map((shift) => LETTERS.charAt((crc >> shift) & 15)).join('');
}
