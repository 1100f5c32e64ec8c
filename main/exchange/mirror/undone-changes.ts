/** Decides whether a save lacks one of the changes from an earlier version of its file to the current one. */
import type { Hunk } from '../../shared/merge/text-diff.ts';
import { commonWords, findExtensions, PAIRS_MAX } from './line-edits.ts';
import type { IndexedText, Side, WordsOf } from './line-edits.ts';
import { diffHashes, editDistance, TICKED, withTicks, type Hashes, type TextVersion } from './text-hashes.ts';

export interface Comparison {
  readonly earlier: Side;
  readonly current: IndexedText;
  readonly saved: Side;
  /** The result of `findEdits`. */
  readonly edits: ReadonlyMap<string, Hashes>;
  readonly wordsOf: WordsOf;
}

const SIDES = ['earlier', 'current', 'saved'] as const;

type Range = readonly [start: number, end: number];

/** The lines of one passage in each of the three texts. */
type Passage = Readonly<Record<(typeof SIDES)[number], Range>>;

/** The place of a line in the earlier version, and the first and last place that it may have in the save. */
type Trace = readonly [before: number, first: number, last: number];

export function undoesChange(texts: Comparison): boolean {
  const { earlier, current, saved, wordsOf } = texts;
  const added = current.lines.filter((line) => !earlier.counts.has(line));
  const origins = new Map<string, string>();
  for (const [old, longer] of findExtensions(earlier.own, added, wordsOf))
    for (const line of longer) origins.set(line, old);
  const hasTicks = [earlier, current].some(({ ticks }) => ticks.includes(TICKED));
  return (
    sharedPassages(earlier.hunks, saved.hunks).some((passage) => undoesWords(passage, texts)) ||
    extendsRemovedLine(texts) ||
    (hasTicks && (undoesTick(origins, texts) || undoesRepeatedTick(texts))) ||
    restoresOrder(origins, texts) ||
    undoesGap(texts)
  );
}

/** A save that undoes nothing is as far from the earlier words as the changes and its own edits together. */
function keepsChanges(earlier: Hashes, current: Hashes, saved: Hashes): boolean {
  return editDistance(earlier, saved) === editDistance(earlier, current) + editDistance(current, saved);
}

/** Compares line by line. A passage that is large, or is beside a repeated line, is compared as a whole. */
function undoesWords(passage: Passage, texts: Comparison): boolean {
  const { earlier, current, saved, wordsOf } = texts;
  const before = earlier.lines.slice(...passage.earlier);
  const now = current.lines.slice(...passage.current);
  const after = saved.lines.slice(...passage.saved);
  const [start, end] = passage.current;
  const nearby = [...before, ...after, ...current.lines.slice(Math.max(0, start - 1), end + 1)];
  const isLarge = (before.length + 1) * (now.length + 1) * (after.length + 1) > PAIRS_MAX;
  if (isLarge || nearby.some((line) => isRepeated(line, texts)))
    return !keepsChanges(before.flatMap(wordsOf), now.flatMap(wordsOf), after.flatMap(wordsOf));

  const removed = before.filter((line) => !current.counts.has(line)).map(wordsOf);
  const written = after.filter((line) => !current.counts.has(line)).map(wordsOf);
  const added = now.filter((line) => !earlier.counts.has(line));
  const dropped = now.filter((line) => !saved.counts.has(line));
  const isContinued = (words: Hashes): boolean => {
    const [origin = []] = removed
      .filter((old) => commonWords(old, words) > 0)
      .sort((a, b) => commonWords(b, words) - commonWords(a, words));
    return written.some((own) => commonWords(words, own) > 0 && keepsChanges(origin, words, own));
  };
  // A line of one word, such as a row of numbers, has no other words to recognize it by.
  const isRevived = (old: Hashes, own: Hashes): boolean =>
    (old.length <= 2 || commonWords(old, own) > 0) && !dropped.some((line) => isCloser(wordsOf(line), old, own));
  return (
    added.some((line) => !saved.counts.has(line) && !isContinued(wordsOf(line))) ||
    (removed.length > added.length && removed.some((old) => written.some((own) => isRevived(old, own))))
  );
}

/** Whether `own` is an edit of `line` rather than of `old`. */
function isCloser(line: Hashes, old: Hashes, own: Hashes): boolean {
  const isRelated = commonWords(line, own) >= Math.max(1, commonWords(old, own));
  return isRelated && editDistance(line, own) < editDistance(old, own);
}

/** Whether the save has a removed line with further words, in any place. */
function extendsRemovedLine({ earlier, saved, edits, wordsOf }: Comparison): boolean {
  const extensions = findExtensions(earlier.own, saved.own, wordsOf);
  if (extensions.size === 0) return false;
  const added = [...edits.keys()].filter((line) => !earlier.counts.has(line));
  const continued = new Set([...findExtensions(added, saved.own, wordsOf).values()].flat());
  return extensions.values().some((lines) => lines.some((line) => !continued.has(line)));
}

function isRepeated(line: string, { earlier, current, saved }: Comparison): boolean {
  return [earlier, current, saved].some(({ counts }) => (counts.get(line) ?? 0) > 1);
}

/** @param origins The earlier line that each new line extends. */
function undoesTick(origins: ReadonlyMap<string, string>, texts: Comparison): boolean {
  const { earlier, current, saved, edits } = texts;
  const isTicked = ({ ticks, places }: IndexedText, line: string): boolean => ticks[places.get(line) ?? -1] === TICKED;
  const hasRemovedTick = earlier.own.some((line) => isTicked(earlier, line));
  return current.lines.some((line) => {
    const origin = earlier.counts.has(line) ? line : origins.get(line);
    const now = isTicked(current, line);
    const mayHaveChanged = origin === undefined ? now || hasRemovedTick : now !== isTicked(earlier, origin);
    if (!mayHaveChanged || isRepeated(line, texts)) return false;
    return (edits.get(line) ?? [line]).some((own) => isTicked(saved, own) !== now);
  });
}

/** The tick of a repeated line can only be recognized by its place. */
function undoesRepeatedTick(texts: Comparison): boolean {
  const { earlier, current, saved } = texts;
  const hunksOf = (side: Side): readonly Hunk[] => diffHashes(withTicks(current), withTicks(side));
  return sharedPassages(hunksOf(earlier), hunksOf(saved)).some((passage) => {
    const lines = SIDES.flatMap((side) => texts[side].lines.slice(...passage[side]));
    const ticksIn = ({ ticks }: TextVersion, range: Range): Hashes => ticks.slice(...range).split('');
    return (
      lines.some((line) => isRepeated(line, texts)) &&
      !keepsChanges(ticksIn(earlier, passage.earlier), ticksIn(current, passage.current), ticksIn(saved, passage.saved))
    );
  });
}

/** Whether two lines that have changed places may be in their earlier order again. Repeated lines do not count. */
function restoresOrder(origins: ReadonlyMap<string, string>, { earlier, current, saved, edits }: Comparison): boolean {
  const above: Trace[] = [];
  let [lastBefore, lastAfter] = [-1, -1];
  for (const [line, place] of current.places) {
    const before = earlier.places.get(origins.get(line) ?? line);
    const forms = edits.get(line) ?? [line];
    const [first, last] = [saved.places.get(forms[0] ?? ''), saved.places.get(forms.at(-1) ?? '')];
    if (place === undefined || before === undefined || first === undefined || last === undefined) continue;
    const hasMoved = before < lastBefore && first < lastAfter;
    if (hasMoved && above.some((other) => before < other[0] && first < other[2])) return true;
    above.push([before, first, last]);
    [lastBefore, lastAfter] = [Math.max(lastBefore, before), Math.max(lastAfter, last)];
  }
  return false;
}

/** Whether the save lacks new white space between two unchanged lines. Text that is added at the end may fill it. */
function undoesGap({ earlier, current, saved }: Comparison): boolean {
  const [inEarlier, inSave] = [gapFinder(earlier), gapFinder(saved)];
  return current.gaps.some((gap, at) => {
    const [before, after] = [inEarlier(at), inSave(at)];
    if (typeof before !== 'string' || before === gap) return false;
    if (typeof after === 'string') return after !== gap;
    return at < current.lines.length && (!after.includes(gap) || (before !== '' && after.includes(before)));
  });
}

/** Maps the current version's gaps, in ascending order, to a side's. A gap that touches a hunk maps to a list. */
function gapFinder({ hunks, gaps }: Side): (gap: number) => string | Hashes {
  let [next, shift] = [0, 0];
  let inHunk: Hashes | undefined;
  return (gap) => {
    let hunk = hunks[next];
    while (hunk !== undefined && hunk.at + hunk.removed < gap) {
      shift += hunk.added - hunk.removed;
      next += 1;
      [hunk, inHunk] = [hunks[next], undefined];
    }
    const same = gaps[gap + shift] ?? '';
    if (hunk === undefined || gap < hunk.at) return same;
    if (hunk.added === hunk.removed) return [same];
    return (inHunk ??= [...new Set(gaps.slice(hunk.to, hunk.to + hunk.added + 1))]);
  };
}

/** The passages in which both sides differ from the current version. Hunks that touch are one passage. */
function sharedPassages(earlier: readonly Hunk[], saved: readonly Hunk[]): readonly Passage[] {
  const all = [earlier, saved].flatMap((side) => side.map((hunk) => ({ ...hunk, side })));
  const groups: { readonly start: number; end: number; readonly hunks: typeof all }[] = [];
  for (const hunk of all.toSorted((a, b) => a.at - b.at)) {
    let group = groups.at(-1);
    if (group === undefined || hunk.at > group.end) groups.push((group = { start: hunk.at, end: hunk.at, hunks: [] }));
    group.end = Math.max(group.end, hunk.at + hunk.removed);
    group.hunks.push(hunk);
  }
  return groups.flatMap(({ start, end, hunks }): Passage[] => {
    const [before, after] = [earlier, saved].map((side): Range | undefined => {
      const own = hunks.filter((hunk) => hunk.side === side);
      const [first, last] = [own[0], own.at(-1)];
      if (first === undefined || last === undefined) return undefined;
      return [first.to - (first.at - start), last.to + last.added + (end - last.at - last.removed)];
    });
    return before && after ? [{ earlier: before, current: [start, end], saved: after }] : [];
  });
}
