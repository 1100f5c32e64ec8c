/** The pictures that a text shows, as it writes their names: `![words](address)` and `![[name]]`. Code shows none. */
import type { WrittenPicture } from '../../contract/summary.ts';

/** Beyond these a text is an album, and the rest is not looked for. */
const PICTURES_MAX = 500;
/** Each part ends where the next picture could begin, so that a hostile text is read once. */
const PICTURE = /(?<!\\)!(?:\[\[([^[\]|]+)(?:\|[^[\]]+)?\]\]|\[(?:[^[\]\\]|\\.)*\]\((?:<([^<>]+)>|([^\s()]+)))/g;
const FENCE = /^\s{0,3}(`{3,}|~{3,})/;

export function picturesIn(text: string): readonly WrittenPicture[] {
  if (!text.includes('![')) return [];
  const found: WrittenPicture[] = [];
  let fence: string | undefined;
  for (const line of text.split('\n')) {
    const mark = FENCE.exec(line)?.[1];
    if (mark !== undefined && (fence === undefined || mark.startsWith(fence)))
      fence = fence === undefined ? mark : undefined;
    if (fence !== undefined || !line.includes('![')) continue;
    for (const [, name, bracketed, address] of line.replaceAll(/`[^`]*`/g, '').matchAll(PICTURE)) {
      if (name !== undefined) found.push({ kind: 'name', target: name });
      else found.push({ kind: 'address', target: bracketed ?? address ?? '' });
    }
    if (found.length >= PICTURES_MAX) break;
  }
  return found.slice(0, PICTURES_MAX);
}
