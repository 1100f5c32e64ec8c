/**
 * Builds a rendered page that marks removed and added content. Similar paragraphs, items and rows are compared word by
 * word; others are marked as a whole.
 */
import { hunks, joinedHunks, splitWords } from '../../../main/shared/merge/text-diff.ts';
import { splitUnspaced } from '../../../main/shared/merge/unspaced-words.ts';
import type { Piece, Tag } from './pieces.ts';

type Part = Piece | string;
type Change = NonNullable<Piece['change']>;

/** Containers are never marked themselves, only their children, because a list may contain nothing but items. */
const AROUND: ReadonlySet<Tag> = new Set(['ul', 'ol', 'table', 'tr', 'blockquote']);
const BLOCKS: ReadonlySet<Tag> = new Set([
  ...AROUND,
  'h1',
  'h2',
  'h3',
  'h4',
  'h5',
  'h6',
  'p',
  'li',
  'pre',
  'hr',
  'th',
  'td',
]);
/** Two blocks match if they share this fraction of the shorter one's words. */
const ALIKE_SHARE = 0.5;

export function pageDiff(then: readonly Part[], now: readonly Part[]): readonly Part[] {
  const [old, next] = [tokensOf(then), tokensOf(now)];
  const found: Part[] = [];
  let done = 0;
  for (const { at, removed, to, added } of joinedHunks(old, hunks(old.map(idOf), next.map(idOf)), isGap)) {
    found.push(...next.slice(done, to), ...changed(old.slice(at, at + removed), next.slice(to, to + added)));
    done = to + added;
  }
  return wordsJoined([...found, ...next.slice(done)]);
}

/** Matches similar blocks and diffs their contents; marks the remaining blocks as removed or added. */
function changed(old: readonly Part[], next: readonly Part[]): readonly Part[] {
  const isReplacement = old.length === 1 && next.length === 1;
  const found: Part[] = [];
  const gone: Part[] = [];
  let from = 0;
  for (const part of old) {
    const at = next.findIndex(
      (other, index) => index >= from && (isAlike(part, other) || (isReplacement && isSameRow(part, other))),
    );
    const other = next[at];
    if (typeof part === 'string' || typeof other !== 'object') {
      gone.push(part);
      continue;
    }
    found.push(...marked(gone.splice(0), 'gone'), ...marked(next.slice(from, at), 'new'), {
      ...other,
      in: pageDiff(part.in, other.in),
    });
    from = at + 1;
  }
  return [...found, ...marked(gone, 'gone'), ...marked(next.slice(from), 'new')];
}

function isAlike(one: Part, other: Part): boolean {
  if (typeof one === 'string' || typeof other === 'string' || one.tag !== other.tag || !BLOCKS.has(one.tag))
    return false;
  if (one.isDone !== other.isDone) return false;
  if (AROUND.has(one.tag) && one.tag !== 'tr') return true;
  if (one.tag === 'td' || one.tag === 'th') return true;
  const [mine, theirs] = [wordsIn(one), wordsIn(other)];
  const shared = mine.intersection(theirs).size;
  return shared > 0 && shared >= ALIKE_SHARE * Math.min(mine.size, theirs.size);
}

/** Whether two table rows have the same first cell. */
function isSameRow(one: Part, other: Part): boolean {
  if (typeof one === 'string' || typeof other === 'string' || one.tag !== 'tr' || other.tag !== 'tr') return false;
  return idOf(one.in[0] ?? '') === idOf(other.in[0] ?? '');
}

function marked(parts: readonly Part[], change: Change): readonly Part[] {
  const found: Part[] = [];
  const words: Part[] = [];
  const close = (): void => {
    if (words.length > 0)
      found.push({ tag: change === 'gone' ? 'del' : 'ins', change, in: wordsJoined(words.splice(0)) });
  };
  for (const part of parts) {
    if (typeof part === 'string' || !BLOCKS.has(part.tag)) {
      words.push(part);
      continue;
    }
    close();
    found.push(AROUND.has(part.tag) ? { ...part, in: marked(part.in, change) } : { ...part, change });
  }
  close();
  return found;
}

/** Changes separated only by spaces and punctuation are joined, so that a rewritten sentence is one change. */
function isGap(part: Part): boolean {
  return typeof part === 'string' && !/[\p{L}\p{N}]/u.test(part);
}

function tokensOf(parts: readonly Part[]): readonly Part[] {
  return parts.flatMap((part): readonly Part[] => (typeof part === 'string' ? splitWords(part) : [part]));
}

function wordsJoined(parts: readonly Part[]): readonly Part[] {
  const found: Part[] = [];
  for (const part of parts) {
    const last = found.at(-1);
    if (typeof part === 'string' && typeof last === 'string') found[found.length - 1] = last + part;
    else found.push(part);
  }
  return found;
}

/** The identity of a part for diffing. It ignores the source offsets of links and pictures, and an item's number. */
function idOf(part: Part): string {
  if (typeof part === 'string') return part;
  const { in: inside, target, ...rest } = part;
  return JSON.stringify([{ ...rest, marker: undefined }, target?.kind, target?.target, inside.map(idOf)]);
}

function wordsIn(piece: Piece): ReadonlySet<string> {
  const textOf = (part: Part): string => (typeof part === 'string' ? part : part.in.map(textOf).join(' '));
  return new Set(
    textOf(piece)
      .toLowerCase()
      .match(/[\p{L}\p{N}]+/gu)
      ?.flatMap(splitUnspaced) ?? [],
  );
}
