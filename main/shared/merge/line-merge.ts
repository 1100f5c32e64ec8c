/**
 * Merges edits that touch without overlapping: edits of adjacent lines, and lines that several people inserted at the
 * same position. diff3 reports these as conflicts, but they are the usual way to work on a shared list.
 *
 *     base    a             b              result
 *     Mon     Mon, early    Mon            Mon, early
 *     Tue     Tue           Tue, late      Tue, late
 *                           Wed            Wed
 *
 * Lines are taken whole. The result is a proposal, which callers check with merge-law.ts.
 */
import { unitedInsertions } from './insertions.ts';
import { bareLine } from './line-ends.ts';
import { isBlankLine, isItem, unticked } from './outline.ts';
import { lineHunks } from './text-diff.ts';

type Lines = readonly string[];

/** Replaces the lines `[at, end)` of the base. */
export interface Edit {
  readonly at: number;
  readonly end: number;
  readonly lines: Lines;
}

interface SharedEdit extends Edit {
  /** Indexes of the sides that made this edit. */
  readonly sides: number[];
}

/**
 * @param above The line that precedes `base`, if it is a part of a longer text.
 * @returns `undefined` if edits overlap.
 */
export function mergeLines(base: Lines, sides: readonly Lines[], above = ''): Lines | undefined {
  const edits = sharedEditsOf(base, sides);
  return haveClash(base, edits) ? undefined : applied(base, edits, above, unitedInsertions);
}

/**
 * Entries that somebody inserts into an array together may have a meaning only together, as `--exclude` and `tmp` do.
 * If the runs of different sides share only some entries, this merges the sides with each run whole.
 * @param entryOf Returns `undefined` for a line that is no entry.
 * @returns `undefined` if there are no such runs, or if edits overlap.
 */
export function withWholeRuns(
  base: Lines,
  sides: readonly Lines[],
  entryOf: (line: string) => string | undefined,
): Lines | undefined {
  const edits = sharedEditsOf(base, sides);
  const entries = edits
    .filter(({ at, end, lines }) => lines.length > end - at)
    .flatMap((edit) => edit.lines.map((line) => ({ edit, entry: entryOf(line) })));
  const texts = new Map(edits.map((edit) => [edit, edit.lines.map(bareLine).join('\n')]));
  const sharesSome = [...Map.groupBy(entries, ({ entry }) => entry)].some(([entry, all]) => {
    const parties = [...new Map(all.map(({ edit }) => [edit.sides.join(), edit.sides])).values()];
    const areApart = parties.some((one) => parties.some((other) => !one.some((side) => other.includes(side))));
    return entry !== undefined && areApart && new Set(all.map(({ edit }) => texts.get(edit))).size > 1;
  });
  return sharesSome && !haveClash(base, edits) ? applied(base, edits, '', (blocks) => blocks.flat()) : undefined;
}

/** The distinct edits of all sides, by position. */
function sharedEditsOf(base: Lines, sides: readonly Lines[]): readonly SharedEdit[] {
  const distinct = new Map<string, SharedEdit>();
  for (const [index, side] of sides.entries()) {
    for (const edit of editsOf(base, side)) {
      const id = JSON.stringify([edit.at, edit.end, edit.lines.map(bareLine)]);
      const shared = distinct.get(id) ?? { ...edit, sides: [] };
      shared.sides.push(index);
      distinct.set(id, shared);
    }
  }
  return [...distinct.values()].sort((a, b) => a.at - b.at);
}

function haveClash(base: Lines, edits: readonly SharedEdit[]): boolean {
  let touching: readonly SharedEdit[] = [];
  for (const edit of edits) {
    touching = touching.filter(({ end }) => end >= edit.at);
    if (touching.some((other) => !other.sides.some((side) => edit.sides.includes(side)) && clashes(base, edit, other)))
      return true;
    touching = [...touching, edit];
  }
  return false;
}

/** Whether several sides add different lines at one position, where only the order of the sides orders them. */
export function haveRivalInsertions(base: Lines, sides: readonly Lines[]): boolean {
  const added = sides.flatMap((side) => editsOf(base, side)).filter(({ at, end, lines }) => lines.length > end - at);
  const distinct = new Set(added.map(({ end, lines }) => JSON.stringify([end, lines.map(bareLine)])));
  return distinct.size > new Set(added.map(({ end }) => end)).size;
}

/**
 * Lists one side's edits. Lines that differ only in their checkbox are treated as the same item, and the tick becomes a
 * separate edit.
 */
function editsOf(base: Lines, side: Lines): readonly Edit[] {
  const compared = (line: string): string => unticked(bareLine(line));
  const edits: Edit[] = [];
  let done = 0;
  for (const { at, removed, to, added } of [
    ...lineHunks(base.map(compared), side.map(compared)),
    { at: base.length, removed: 0, to: side.length, added: 0 },
  ]) {
    for (; done < at; done += 1) {
      const line = side[to - at + done] ?? '';
      if (bareLine(line) !== bareLine(base[done] ?? '')) edits.push({ at: done, end: done + 1, lines: [line] });
    }
    done = at + removed;
    const lines = side.slice(to, to + added);
    // Typing on a blank line replaces no text, so several people may do it at once.
    if (base.slice(at, done).every(isBlankLine))
      edits.push({ at, end: done, lines: [] }, { at: done, end: done, lines });
    else edits.push({ at, end: done, lines });
  }
  return edits.filter(({ at, end, lines }) => at < end || lines.length > 0);
}

/** Whether two touching edits of different sides exclude each other. */
export function clashes(base: Lines, a: Edit, b: Edit): boolean {
  if (a.at === a.end) return isCutOff(base, a, b);
  if (b.at === b.end) return isCutOff(base, b, a);
  return a.at < b.end && b.at < a.end && a.lines.length + b.lines.length > 0;
}

/** True if `other` rewrites the lines around the insertion, or deletes the block that the insertion continues. */
function isCutOff(base: Lines, { at, lines }: Edit, other: Edit): boolean {
  const isInside = other.at < at && at < other.end;
  if (other.lines.length > 0) return isInside;
  const deleted = base.slice(other.at, other.end);
  if (deleted.every((line) => isItem(line) || isBlankLine(line))) return false;
  const neighbours = at === other.end ? [deleted.at(-1), lines[0]] : [lines.at(-1), deleted[0]];
  return isInside || (deleted.some(isBlankLine) && neighbours.every((line = '') => !isBlankLine(line)));
}

function applied(
  base: Lines,
  edits: readonly Edit[],
  above: string,
  unite: typeof unitedInsertions,
): Lines | undefined {
  const slots: Lines[] = base.map((line) => [line]);
  const gaps = Array.from({ length: base.length + 1 }, (): Lines[] => []);
  for (const { at, end, lines } of edits) {
    slots.fill([], at, end);
    if (at === end) gaps[at]?.push(lines);
    else {
      // The lines by which a replacement is longer share the position after it with what others inserted there.
      slots[at] = lines.slice(0, end - at);
      if (lines.length > end - at) gaps[end]?.unshift(lines.slice(end - at));
    }
  }
  const parts: Lines[] = [];
  let previous = above;
  for (const [index, blocks] of gaps.entries()) {
    const inserted = blocks.length < 2 ? blocks.flat() : unite(blocks, previous);
    if (inserted === undefined) return undefined;
    const slot = slots[index] ?? [];
    parts.push(inserted, slot);
    previous = slot.at(-1) ?? inserted.at(-1) ?? previous;
  }
  return parts.flat();
}
