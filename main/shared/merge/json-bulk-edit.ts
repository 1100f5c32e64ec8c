/** Edits of a JSON text that span several parts. They keep its formatting. */
import type { SourceArray, SourceObject } from './json-source.ts';
import type { Span } from '../span.ts';
import { type Container, replace, insertParts, colonIn, newlineOf, indentAt, indentOf } from './json-edit.ts';

export interface Edit extends Span {
  readonly written: string;
}

/** Applies non-overlapping edits in one pass. */
export function replaceAll(text: string, edits: readonly Edit[]): string {
  let done = 0;
  let changed = '';
  for (const { from, to, written } of [...edits].sort((one, other) => one.from - other.from)) {
    changed += text.slice(done, from) + written;
    done = to;
  }
  return changed + text.slice(done);
}

/** Appends members to an object, which must not be empty. */
export function appendMembers(
  text: string,
  object: SourceObject,
  members: readonly (readonly [name: string, written: string])[],
): string {
  const colon = colonIn(text, object);
  return insertParts(
    text,
    object,
    object.parts.length,
    members.map(([name, written]) => `${JSON.stringify(name)}${colon}${written}`),
  );
}

/** Removes the parts at the ascending `indices` in one pass. */
export function removeParts(text: string, { from, to, parts }: Container, indices: readonly number[]): string {
  const gone = new Set(indices);
  const kept = parts.flatMap((part, index) => (gone.has(index) ? [] : [{ part, index }]));
  const [first] = kept;
  if (first === undefined) return replace(text, { from: from + 1, to: to - 1 }, '');
  const rest = kept.map(({ part, index }, place) => {
    const lead = place === 0 ? '' : text.slice(parts[index - 1]?.to, part.from);
    return lead + text.slice(part.from, part.to);
  });
  return replace(text, { from: parts[0]?.from ?? from, to: parts.at(-1)?.to ?? to }, rest.join(''));
}

/** Moves a part to the index `to`. Separators and whitespace stay in place. */
export function movePart(text: string, { parts }: Container, from: number, to: number): string {
  const spellings: string[] = parts.map((part) => text.slice(part.from, part.to));
  spellings.splice(to, 0, ...spellings.splice(from, 1));
  const first = parts[0];
  const last = parts.at(-1);
  if (first === undefined || last === undefined) return text;
  const moved = spellings.map((spelling, index) => {
    const next = parts[index + 1];
    return next === undefined ? spelling : spelling + text.slice(parts[index]?.to, next.from);
  });
  return replace(text, { from: first.from, to: last.to }, moved.join(''));
}

/** Formats a flat object like the last element of `array`: on one line, or with a line per member. */
export function writeRow(
  text: string,
  array: SourceArray,
  row: Readonly<Record<string, string | number | boolean>>,
): string {
  const like = array.parts.at(-1);
  const spelling = like === undefined ? '' : text.slice(like.from, like.to);
  const blank = like === undefined ? (text.includes('\n') ? ' ' : '') : spelling.includes(': ') ? ' ' : '';
  const members = Object.entries(row).map(
    ([name, value]) => `${JSON.stringify(name)}:${blank}${JSON.stringify(value)}`,
  );
  if (!spelling.includes('\n') || like === undefined) return `{${members.join(`,${blank}`)}}`;
  const outer = newlineOf(text) + indentAt(text, like.from);
  return `{${members.map((member) => outer + indentOf(text) + member).join(',')}${outer}}`;
}
