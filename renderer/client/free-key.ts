/** A key that nothing has: `Plan.pdf`, or `Plan 2.pdf` where that is taken. */
import type { Api } from '../../main/contract/index.ts';

const KEY_BYTES_MAX = 1_024;

export async function freeKey(api: Pick<Api, 'keys'>, bucket: string, wanted: string): Promise<string> {
  const dot = wanted.lastIndexOf('.');
  const cut = dot > wanted.lastIndexOf('/') + 1 ? dot : wanted.length;
  const [stem, ending] = [shortened(wanted.slice(0, cut), KEY_BYTES_MAX - 40), wanted.slice(cut)];
  const keyOf = (number: number): string => `${stem}${number === 1 ? '' : ` ${number}`}${ending}`;
  /** Asked for by itself: thousands of others may begin alike. A key is the first of all that it is a prefix of. */
  const isFree = async (number: number): Promise<boolean> =>
    (await api.keys({ bucket, prefix: keyOf(number), limit: 1 })).keys[0]?.key !== keyOf(number);
  if (await isFree(1)) return keyOf(1);
  // A free number behind a taken one, in few questions also where hundreds are taken.
  let [taken, free] = [1, 2];
  while (!(await isFree(free))) [taken, free] = [free, 2 * free];
  while (free - taken > 1) {
    const middle = (taken + free) >> 1;
    if (await isFree(middle)) free = middle;
    else taken = middle;
  }
  return keyOf(free);
}

/** By whole letters. */
function shortened(text: string, bytesMax: number): string {
  const letters = [...text];
  while (new TextEncoder().encode(letters.join('')).length > bytesMax) letters.pop();
  return letters.join('');
}
