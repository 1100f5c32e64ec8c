/** Finds the pictures in a text, `![alt](address)` and `![[name]]`, without parsing it fully. Code is skipped. */
import type { WrittenPicture } from '../../contract/data/summary.ts';

const PICTURES_MAX = 500;
/** No group can run past the start of the next picture, which keeps matching linear on hostile input. */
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
      if (name !== undefined) found.push({ kind: 'name', target: name.replace(/\\$/, '') });
      else found.push({ kind: 'address', target: bracketed ?? address ?? '' });
    }
    if (found.length >= PICTURES_MAX) break;
  }
  return found.slice(0, PICTURES_MAX);
}
