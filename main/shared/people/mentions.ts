/** Finds `@Name` in the plain text of a comment or a note. */

export interface TextPart {
  readonly text: string;
  /** The person that the part mentions. */
  readonly name?: string;
}

export interface MentionOffer {
  /** The offset of the `@`. */
  readonly from: number;
  readonly names: readonly string[];
}

/** An `@` that does not continue an e-mail address. Scripts without spaces may precede it. */
const AT = '(?<![\\p{Script=Latin}\\d_@/])@';
const TYPED = new RegExp(`${AT}(?!\\s)([^@\\n]*)$`, 'u');

/** Splits a text at each whole name after an `@`. The longest name wins, and case does not count. */
export function splitMentions(text: string, names: readonly string[]): readonly TextPart[] {
  if (names.length === 0) return [{ text }];
  const sorted = names.toSorted((a, b) => b.length - a.length);
  const groups = sorted.map((name) => `(${name.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')})`);
  const parts: TextPart[] = [];
  let end = 0;
  for (const match of text.matchAll(new RegExp(`${AT}(?:${groups.join('|')})(?!-?[\\p{L}\\p{N}])`, 'giu'))) {
    const name = sorted.find((_, at) => match[at + 1] !== undefined) ?? '';
    parts.push({ text: text.slice(end, match.index) }, { text: match[0], name });
    end = match.index + match[0].length;
  }
  return [...parts, { text: text.slice(end) }];
}

export function mentionsIn(text: string, names: readonly string[]): readonly string[] {
  return [...new Set(splitMentions(text, names).flatMap(({ name }) => name ?? []))];
}

/** The names with a word that begins with the text between the last `@` and the cursor. */
export function offerMentions(beforeCursor: string, names: readonly string[]): MentionOffer | null {
  const match = TYPED.exec(beforeCursor);
  if (match === null) return null;
  const typed = searchable(match[1] ?? '');
  const found = names.filter((name) => searchable(name).includes(typed));
  return found.length === 0 ? null : { from: match.index, names: found };
}

function searchable(text: string): string {
  return ` ${text.normalize('NFD').replace(/\p{M}/gu, '').replaceAll('-', ' ').toLowerCase()}`;
}
