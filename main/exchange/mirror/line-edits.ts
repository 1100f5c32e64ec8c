/** Follows the lines of a text into another version, in which they may be moved or edited. */
import { placesOf, type Hunk } from '../../shared/merge/text-diff.ts';
import { diffHashes, editDistance, type Hashes, type TextVersion } from './text-hashes.ts';

/** The maximum number of pairs of lines whose words are compared in one passage. */
export const PAIRS_MAX = 400;
/** Short lines with fewer common words may be different items, such as `Call Meier today` and `Call Meier again`. */
const COMMON_WORDS_MIN = 3;

/** Returns the line itself if its words are unknown. */
export type WordsOf = (line: string) => Hashes;

export interface IndexedText extends TextVersion {
  readonly counts: ReadonlyMap<string, number>;
  /** `undefined` for a repeated line. */
  readonly places: ReadonlyMap<string, number | undefined>;
}

/** A text, compared with the current version. */
export interface Side extends IndexedText {
  /** They turn the current version into this text. */
  readonly hunks: readonly Hunk[];
  /** The lines that the current version lacks. */
  readonly own: Hashes;
}

export function indexText(text: TextVersion): IndexedText {
  const counts = new Map<string, number>();
  for (const line of text.lines) counts.set(line, (counts.get(line) ?? 0) + 1);
  return { ...text, counts, places: placesOf(text.lines) };
}

export function compareWith(current: IndexedText, text: TextVersion): Side {
  const own = text.lines.filter((line) => !current.counts.has(line));
  return { ...indexText(text), hunks: diffHashes(current.lines, text.lines), own };
}

/** The number of words that two lines have in common, apart from their markers. */
export function commonWords(one: Hashes, other: Hashes): number {
  const [a, b] = [one.slice(1), other.slice(1)];
  return (a.length + b.length - editDistance(a, b)) / 2;
}

/** For each of `lines`, those of `longer` that have all its words. */
export function findExtensions(lines: Hashes, longer: Hashes, wordsOf: WordsOf): ReadonlyMap<string, Hashes> {
  const extensions = new Map<string, Hashes>();
  const comparable = lines.filter((line) => wordsOf(line).length > 1);
  if (comparable.length === 0) return extensions;
  const byWord = new Map<string, Set<string>>();
  for (const line of longer) for (const word of wordsOf(line)) byWord.getOrInsert(word, new Set()).add(line);
  for (const line of comparable) {
    const words = wordsOf(line).slice(1);
    const [rarest = [], ...others] = words
      .map((word) => byWord.get(word) ?? new Set<string>())
      .sort((a, b) => a.size - b.size);
    const found = [...rarest].filter((one) => others.every((set) => set.has(one)));
    if (found.length > 0) extensions.set(line, found);
  }
  return extensions;
}

/**
 * For each current line that the save lacks, the new lines of the save that may be its edited form. A line without a
 * similar one may have been rewritten and moved. If its words are unknown, it can only be followed by its place.
 */
export function findEdits(current: IndexedText, saved: Side, wordsOf: WordsOf): ReadonlyMap<string, Hashes> {
  const dropped = current.lines.filter((line) => !saved.counts.has(line));
  const edits = new Map(findExtensions(dropped, saved.own, wordsOf));
  const inPlace = new Map<string, Hashes>();
  for (const { at, removed, to, added } of saved.hunks) {
    const own = saved.lines.slice(to, to + added).filter((line) => !current.counts.has(line));
    for (const line of current.lines.slice(at, at + removed)) {
      if (saved.counts.has(line) || edits.has(line)) continue;
      if (wordsOf(line).length === 1 || removed * added > PAIRS_MAX) inPlace.set(line, own);
      else {
        const similar = own.filter((other) => areSimilar(wordsOf(line), wordsOf(other)));
        if (similar.length > 0) edits.set(line, similar);
      }
    }
  }
  const explained = new Set([...edits.values()].flat());
  const others = saved.own.filter((line) => !explained.has(line));
  return new Map(dropped.map((line) => [line, edits.get(line) ?? inPlace.get(line) ?? others]));
}

function areSimilar(one: Hashes, other: Hashes): boolean {
  const common = commonWords(one, other);
  return common >= COMMON_WORDS_MIN && 2 * common >= Math.max(one.length, other.length);
}
