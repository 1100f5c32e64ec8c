/** Finds the edits that two people have both made, such as a correction or a tick, so that they count once. */
import type { Splice } from '../../../main/shared/merge/changes.ts';
import type { Span } from '../../../main/shared/span.ts';
import { isBlankAt, LINE_BREAK, mapOffset } from './rebase.ts';
import { applySplices } from './unsaved.ts';

const LETTER = /[\p{L}\p{N}\p{M}]/u;

export interface DistinctEdits {
  /** The common text with the shared edits. All offsets refer to it. */
  readonly base: string;
  /** The results of the shared edits. */
  readonly shared: readonly Span[];
  readonly own: readonly Splice[];
  readonly others: readonly Splice[];
}

/** The words that adjacent splices touch, and the text that they become. */
interface WordEdit extends Splice {
  readonly splices: readonly Splice[];
}

/** New lines and text on a blank line are never shared: two items may begin alike. */
export function isShareable(text: string, { from, to, insert }: Splice): boolean {
  if (insert === '') return from < to;
  return !LINE_BREAK.test(insert) && !isBlankAt(text, from);
}

/** Two edits are shared if they are equal, or turn one word into the same text by different keys. */
export function distinctEdits(common: string, own: readonly Splice[], others: readonly Splice[]): DistinctEdits {
  const [mine, theirs] = [own.flatMap(splitAtLineBreak), others.flatMap(splitAtLineBreak)];
  const isWithinLine = (splice: Splice): boolean => isShareable(common, splice);
  const theirWords = wordEdits(common, theirs.filter(isWithinLine));
  const shared: Splice[] = [];
  const absorbed = new Set<Splice>();
  for (const word of wordEdits(common, mine.filter(isWithinLine))) {
    const twin = theirWords.find((other) => isSameSplice(other, word));
    const isUnsplit = [...mine, ...theirs].every(
      (one) => isWithinLine(one) || one.from < word.from || one.from >= word.to,
    );
    if (twin !== undefined && isUnsplit) {
      shared.push(word);
      for (const splice of [...word.splices, ...twin.splices]) absorbed.add(splice);
      continue;
    }
    for (const splice of word.splices) {
      const equal = theirs.find((other) => isSameSplice(other, splice));
      if (equal === undefined) continue;
      shared.push(splice);
      absorbed.add(splice).add(equal);
    }
  }
  if (shared.length === 0) return { base: common, shared, own, others };
  const rest = (splices: readonly Splice[]): readonly Splice[] =>
    rejoined(splices.filter((one) => !absorbed.has(one))).map(({ from, to, insert }) => {
      const start = mapOffset(shared, from, false);
      return { from: start, to: start + to - from, insert };
    });
  return {
    base: applySplices(common, shared),
    shared: shared.map(({ from, to }) => ({ from: mapOffset(shared, from, true), to: mapOffset(shared, to, false) })),
    own: rest(mine),
    others: rest(theirs),
  };
}

/** Extends a range to whole words. */
export function wordsAround(text: string, span: Span): Span {
  let { from, to } = span;
  while (LETTER.test(text.charAt(from - 1))) from -= 1;
  while (LETTER.test(text.charAt(to))) to += 1;
  return { from, to };
}

function wordEdits(text: string, splices: readonly Splice[]): readonly WordEdit[] {
  const groups: { from: number; to: number; readonly splices: Splice[] }[] = [];
  for (const splice of splices) {
    const { from, to } = wordsAround(text, splice);
    const last = groups.at(-1);
    if (last === undefined || last.to < from) groups.push({ from, to, splices: [splice] });
    else {
      last.to = to;
      last.splices.push(splice);
    }
  }
  return groups.map((group) => ({
    ...group,
    insert: applySplices(text.slice(0, group.to), group.splices).slice(group.from),
  }));
}

/** Separates the edit of a line from the new lines that follow it. */
function splitAtLineBreak(splice: Splice): readonly Splice[] {
  const { from, to, insert } = splice;
  const at = insert.search(LINE_BREAK);
  if (at < 0 || (at === 0 && from === to)) return [splice];
  return [
    { from, to, insert: insert.slice(0, at) },
    { from: to, to, insert: insert.slice(at) },
  ];
}

function rejoined(splices: readonly Splice[]): readonly Splice[] {
  const joined: Splice[] = [];
  for (const splice of splices) {
    const last = joined.at(-1);
    if (last?.to === splice.from)
      joined[joined.length - 1] = { ...splice, from: last.from, insert: last.insert + splice.insert };
    else joined.push(splice);
  }
  return joined;
}

export function isSameSplice(one: Splice, other: Splice): boolean {
  return one.from === other.from && one.to === other.to && one.insert === other.insert;
}
