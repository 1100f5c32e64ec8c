/**
 * Recognizes a save that an editor may have made from an earlier version of its file. The save is compared with the
 * changes from each such version to the current one. README.md explains the rule.
 */
import { placesOf, type Hunk } from '../../shared/merge/text-diff.ts';
import { decodeShown, diffHashes, hashText, tickedLineOf, type Hashes } from './shown-versions.ts';

/** A text, with the hunks that turn the current version into it. */
interface Side {
  readonly lines: Hashes;
  readonly hunks: readonly Hunk[];
}

/** One passage in each of the three texts. */
type Passage = readonly [earlier: Hashes, current: Hashes, saved: Hashes];

interface Comparison {
  readonly current: Hashes;
  readonly saved: Side;
  readonly inCurrent: ReadonlyMap<string, number>;
  readonly inSave: ReadonlyMap<string, number>;
  /** The current lines that the save does not have in their places. */
  readonly replaced: ReadonlySet<string>;
  readonly wordsOf: (line: string) => Hashes;
}

/**
 * @param shown The entry's `shown`.
 * @param bytes `undefined` for a large file.
 */
export function isStaleSave(shown: string | undefined, bytes: Uint8Array | undefined): boolean {
  const { versions, words } = decodeShown(shown);
  const current = versions.at(-1);
  if (current === undefined || versions.length === 1) return false;
  const text = bytes && hashText(bytes);
  if (text === undefined) return true;
  const saved = { lines: text.lines, hunks: diffHashes(current, text.lines) };
  const known = new Set(versions.flat());
  const comparison: Comparison = {
    current,
    saved,
    inCurrent: countLines(current),
    inSave: countLines(saved.lines),
    replaced: new Set(saved.hunks.flatMap(({ at, removed }) => current.slice(at, at + removed))),
    wordsOf: (line) => (known.has(line) ? words.get(line) : text.wordsOf(line)) ?? [line],
  };
  return versions.slice(0, -1).some((earlier) => mayComeFrom(earlier, comparison));
}

/** Whether the save undoes a change since `earlier`, and does not prove that its editor has loaded a later version. */
function mayComeFrom(earlier: Hashes, { current, saved, inCurrent, inSave, replaced, wordsOf }: Comparison): boolean {
  const inEarlier = countLines(earlier);
  const added = [...inCurrent.keys()].filter((line) => !inEarlier.has(line));
  const kept = added.filter((line) => !replaced.has(line) && tickedLineOf(line) === undefined);
  const dropped = added.filter((line) => replaced.has(line));
  const restored = [...inEarlier].filter(([line, count]) => {
    const now = inCurrent.get(line) ?? 0;
    return (count - now) * ((inSave.get(line) ?? 0) - now) > 0;
  });
  // Two people may tick, move or remove the same lines, or write one equal line. Only more than that is proof.
  if (kept.length > Math.max(1, dropped.length + restored.length)) return false;

  const lacksTick = dropped.some((line) => tickedLineOf(line) !== undefined && !inSave.has(line));
  if (restored.length > 0 || lacksTick || restoresOrder(earlier, current, saved.lines)) return true;
  // The tick of an edited line can only be recognized by its place.
  const wordsOrTickOf = (line: string): Hashes => {
    const ticked = tickedLineOf(line);
    if (ticked === undefined) return wordsOf(line);
    return [inEarlier, inCurrent, inSave].every((lines) => lines.has(ticked)) ? [] : ['[x]'];
  };
  const passages = sharedPassages(current, { lines: earlier, hunks: diffHashes(current, earlier) }, saved);
  return passages.some((passage) => undoesChange(passage, wordsOrTickOf));
}

/** Whether two lines that have changed places are in their earlier order again. Repeated lines do not count. */
function restoresOrder(earlier: Hashes, current: Hashes, saved: Hashes): boolean {
  const [inEarlier, inSave] = [placesOf(earlier), placesOf(saved)];
  const above: (readonly [before: number, after: number])[] = [];
  let [lastBefore, lastAfter] = [-1, -1];
  for (const [line, place] of placesOf(current)) {
    const [before, after] = [inEarlier.get(line), inSave.get(line)];
    if (place === undefined || before === undefined || after === undefined) continue;
    const hasMoved = before < lastBefore && after < lastAfter;
    if (hasMoved && above.some((other) => before < other[0] && after < other[1])) return true;
    above.push([before, after]);
    [lastBefore, lastAfter] = [Math.max(lastBefore, before), Math.max(lastAfter, after)];
  }
  return false;
}

/** A save that undoes nothing is as far from the earlier text as the changes and its own edits together. */
function undoesChange([earlier, current, saved]: Passage, wordsOf: (line: string) => Hashes): boolean {
  const distance = (from: Hashes, to: Hashes): number =>
    diffHashes(from.flatMap(wordsOf), to.flatMap(wordsOf)).reduce(
      (sum, { removed, added }) => sum + removed + added,
      0,
    );
  return distance(earlier, saved) !== distance(earlier, current) + distance(current, saved);
}

/** The passages in which both sides differ from the current version. Hunks that touch are one passage. */
function sharedPassages(current: Hashes, earlier: Side, saved: Side): readonly Passage[] {
  const passages: Passage[] = [];
  const all = [earlier, saved].flatMap((side) => side.hunks.map((hunk) => ({ ...hunk, side })));
  const groups: { readonly start: number; end: number; readonly hunks: typeof all }[] = [];
  for (const hunk of all.toSorted((a, b) => a.at - b.at)) {
    let group = groups.at(-1);
    if (group === undefined || hunk.at > group.end) groups.push((group = { start: hunk.at, end: hunk.at, hunks: [] }));
    group.end = Math.max(group.end, hunk.at + hunk.removed);
    group.hunks.push(hunk);
  }
  for (const { start, end, hunks } of groups) {
    const [before, after] = [earlier, saved].map((side) => {
      const own = hunks.filter((hunk) => hunk.side === side);
      const [first, last] = [own[0], own.at(-1)];
      if (first === undefined || last === undefined) return undefined;
      return side.lines.slice(first.to - (first.at - start), last.to + last.added + (end - last.at - last.removed));
    });
    if (before !== undefined && after !== undefined) passages.push([before, current.slice(start, end), after]);
  }
  return passages;
}

function countLines(lines: Hashes): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const line of lines) counts.set(line, (counts.get(line) ?? 0) + 1);
  return counts;
}
