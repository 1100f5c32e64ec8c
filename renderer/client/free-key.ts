/** Finds an unused key: `Plan.pdf`, or `Plan 2.pdf` if that is taken. */
import type { Api } from '../../main/contract/index.ts';

const KEY_BYTES_MAX = 1_024;

/** Splits a key at its extension, and shortens the stem so that a number or a suffix fits. */
export function fittingParts(wanted: string): readonly [stem: string, extension: string] {
  const dot = wanted.lastIndexOf('.');
  const cut = dot > wanted.lastIndexOf('/') + 1 ? dot : wanted.length;
  return [truncate(wanted.slice(0, cut), KEY_BYTES_MAX - 40), wanted.slice(cut)];
}

export async function freeKey(api: Pick<Api, 'keys'>, bucket: string, wanted: string): Promise<string> {
  const [stem, ending] = fittingParts(wanted);
  const keyOf = (number: number): string => `${stem}${number === 1 ? '' : ` ${number}`}${ending}`;
  /**
   * Checks one key at a time, because thousands may share the stem. A key sorts first among the keys it is a prefix of.
   */
  const isFree = async (number: number): Promise<boolean> =>
    (await api.keys({ bucket, prefix: keyOf(number), limit: 1 })).keys[0]?.key !== keyOf(number);
  if (await isFree(1)) return keyOf(1);
  // Exponential, then binary search for a free number that follows a taken one.
  let [taken, free] = [1, 2];
  while (!(await isFree(free))) [taken, free] = [free, 2 * free];
  while (free - taken > 1) {
    const middle = (taken + free) >> 1;
    if (await isFree(middle)) free = middle;
    else taken = middle;
  }
  return keyOf(free);
}

/** Truncates at a code point boundary. */
function truncate(text: string, bytesMax: number): string {
  const letters = [...text];
  while (new TextEncoder().encode(letters.join('')).length > bytesMax) letters.pop();
  return letters.join('');
}
