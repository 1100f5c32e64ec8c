import { webUrlOf } from '../../main/shared/links/targets.ts';

export interface TextPart {
  readonly text: string;
  /** Present if the text is an address that is safe to open. */
  readonly url?: string;
}

const ADDRESS = /(?<![\p{L}\p{N}@./_-])(?:https?:\/\/|www\.|mailto:)[^\s\p{C}<>"“”„«»，。]+/giu;
const PUNCTUATION = ".,;:!?'‘’*…";

/** Splits plain text at the addresses that start with `http://`, `https://`, `www.` or `mailto:`. */
export function splitAddresses(text: string): readonly TextPart[] {
  const parts: TextPart[] = [];
  let end = 0;
  for (const { 0: found, index } of text.matchAll(ADDRESS)) {
    const target = withoutPunctuation(found);
    const url = webUrlOf({ kind: 'address', target });
    if (url === undefined) continue;
    if (index > end) parts.push({ text: text.slice(end, index) });
    parts.push({ text: target, url });
    end = index + target.length;
  }
  return end < text.length ? [...parts, { text: text.slice(end) }] : parts;
}

/** A quick check for the cells of a scrolling table. */
export function mayHaveAddress(text: string): boolean {
  return text.search(ADDRESS) >= 0;
}

/** An address ends before a bracket that it has not opened, and before the punctuation of its sentence. */
function withoutPunctuation(found: string): string {
  let [end, depth] = [0, 0];
  for (let at = 0; at < found.length; at++) {
    const char = found.charAt(at);
    if ('(['.includes(char)) depth++;
    else if (')]'.includes(char) && --depth < 0) break;
    if (!PUNCTUATION.includes(char)) end = at + 1;
  }
  return found.slice(0, end);
}
