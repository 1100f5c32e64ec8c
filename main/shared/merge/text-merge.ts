/**
 * diff3 with n sides. Each sibling is diffed against the base, and hunks that touch form one region. A region changed
 * by one sibling, or identically by several, merges automatically. Any other region is a conflict that keeps every
 * variant.
 *
 *   base  │ a │ b │ c │ d │        S1 changes b, S2 changes d  → two merged regions
 *   S1    │   │▓▓▓│   │   │        S1 and S2 both change b     → one conflict
 *   S2    │   │   │   │▓▓▓│
 *
 * Unlike merging siblings in pairs, grouping by base position does not depend on their order. Without a base, the texts
 * are aligned to the first sibling and nothing merges automatically.
 *
 * If the edits of a conflict touch without overlapping, it also carries their line-by-line merge (line-merge.ts). The
 * whole result is then checked against merge-law.ts, and regions that fail the check are left to the user.
 *
 * Line endings are ignored, since an editor that writes CRLF would otherwise conflict on every line. The result uses
 * the base's line endings.
 *
 * Source: Khanna, Kunal, Pierce, "A Formal Investigation of Diff3", 2007.
 */
import { cellOf, decide, DELETED_CELL, interdependent, joinedOf, type Cell, type Decision } from './decision.ts';
import { BYTE_ORDER_MARK } from './json-source.ts';
import { linesLike, withLineEnds } from './line-ends.ts';
import { mergeLines } from './line-merge.ts';
import { unlawfulLines } from './merge-law.ts';
import { normalizeLineContent, isBlankLine } from './outline.ts';
import { lineHunks, splitLinesWithEndings, type Hunk } from './text-diff.ts';
import type { MergeInput } from './versions.ts';
import { t } from '../messages.ts';

export type Passage =
  | { readonly is: 'settled'; readonly text: string }
  | { readonly is: 'decision'; readonly decision: Decision };

interface Side {
  readonly lines: readonly string[];
  readonly hunks: readonly Hunk[];
}

interface Region {
  readonly start: number;
  readonly end: number;
}

export function mergeText(input: MergeInput): readonly Passage[] {
  const known = input.base !== undefined;
  const pivot = input.base ?? input.columns.find((column) => !column.deleted);
  const lines = splitLinesWithEndings(pivot?.value ?? '');
  const sides = input.columns.map((column) => (column.deleted ? undefined : sideOf(lines, column.value)));
  const living = sides.filter((side) => side !== undefined);
  // Emptying a text conflicts with every concurrent edit, including insertions.
  const isEmptied = !lines.every(isBlankLine) && living.some((side) => side.lines.every(isBlankLine));
  const passages: Passage[] = [];
  let done = 0;
  for (const region of regionsOf(living.flatMap(({ hunks }) => hunks))) {
    settle(passages, lines.slice(done, region.start));
    done = region.end;
    const cells = sides.map((side) => (side === undefined ? DELETED_CELL : cellOf(sliceOf(side, region))));
    const before = cellOf(lines.slice(region.start, region.end).join(''));
    const decision = decisionAt(region, lines, cells, known ? before : undefined);
    if (decision === undefined) settle(passages, lines.slice(region.start, region.end));
    else
      passages.push({ is: 'decision', decision: isEmptied ? decision : withJoined(decision, lines[region.start - 1]) });
  }
  settle(passages, lines.slice(done));
  const changed = living.filter(({ hunks }) => hunks.length > 0).map((side) => side.lines);
  return known && changed.length > 1 ? checked(passages, lines, changed) : passages;
}

export function buildText(passages: readonly Passage[], cellFor: (decision: Decision) => Cell): string {
  return passages
    .map((passage) => (passage.is === 'settled' ? passage.text : textIn(cellFor(passage.decision))))
    .join('');
}

export function decisionsAmong(passages: readonly Passage[]): Decision[] {
  return passages.flatMap((passage) => (passage.is === 'decision' ? [passage.decision] : []));
}

export function textIn(cell: Cell): string {
  return cell.is === 'value' && typeof cell.value === 'string' ? cell.value : '';
}

/**
 * Merges versions of a text line by line. Returns `undefined` if edits overlap or `unlawfulLines` rejects the result.
 */
export function joinedTexts(base: string, texts: readonly string[]): string | undefined {
  const before = splitLinesWithEndings(base);
  const sides = texts.map((text) => linesLike(before, splitLinesWithEndings(text)));
  const merged = mergeLines(before, sides);
  return merged === undefined || unlawfulLines(before, sides, merged).size > 0
    ? undefined
    : withLineEnds(merged, before, sides);
}

function sideOf(base: readonly string[], text: string): Side {
  const lines = linesLike(base, splitLinesWithEndings(text));
  return { lines, hunks: lineHunks(base, lines) };
}

/** Adds the line-by-line merge to a conflict whose edits touch without overlapping. */
function withJoined(decision: Decision, above: string | undefined): Decision {
  const { base, cells, verdict } = decision;
  if (base === undefined || verdict.state === 'auto') return decision;
  const before = splitLinesWithEndings(textIn(base));
  const sides = cells.filter(({ is }) => is !== 'deleted').map((cell) => splitLinesWithEndings(textIn(cell)));
  const merged = mergeLines(before, sides, above);
  return merged === undefined
    ? decision
    : { ...decision, verdict: { ...verdict, joined: cellOf(withLineEnds(merged, before, sides)) } };
}

/** Marks a passage as a conflict if `unlawfulLines` rejects one of its merged lines. */
function checked(
  passages: readonly Passage[],
  base: readonly string[],
  sides: readonly (readonly string[])[],
): readonly Passage[] {
  const result = buildText(passages, (decision) => joinedOf(decision.verdict) ?? decision.base ?? DELETED_CELL);
  const unlawful = unlawfulLines(base, sides, splitLinesWithEndings(result));
  if (unlawful.size === 0) return passages;
  const hasUnlawful = (cell: Cell): boolean =>
    splitLinesWithEndings(textIn(cell).replace(BYTE_ORDER_MARK, '')).some((line) =>
      unlawful.has(normalizeLineContent(line)),
    );
  const decisions = decisionsAmong(passages);
  const suspects = decisions.filter(({ cells }) => cells.some(hasUnlawful));
  // `unlawfulLines` rejects an unedited line only if several versions changed its ancestors. Any passage could be the
  // cause, so all become conflicts.
  const asked = new Set(suspects.length > 0 ? suspects : decisions);
  return passages.map((passage) => {
    if (passage.is === 'settled' || !asked.has(passage.decision)) return passage;
    return { is: 'decision', decision: { ...passage.decision, verdict: interdependent(passage.decision.verdict) } };
  });
}

/** Joins hunks that overlap or touch, so two insertions at the same position conflict. */
export function regionsOf(all: readonly Hunk[]): Region[] {
  const regions: Region[] = [];
  for (const { at: start, removed } of all.toSorted((a, b) => a.at - b.at)) {
    const end = start + removed;
    const last = regions.at(-1);
    if (last === undefined || start > last.end) regions.push({ start, end });
    else regions[regions.length - 1] = { start: last.start, end: Math.max(last.end, end) };
  }
  return regions;
}

/** The text that a side has in place of a region of the base. */
export function sliceOf({ lines, hunks: own }: Side, { start, end }: Region): string {
  return lines.slice(shifted(own, start, false), shifted(own, end, true)).join('');
}

/** Maps a line position in the base to the position in a side. */
function shifted(own: readonly Hunk[], position: number, inclusive: boolean): number {
  const before = own.filter(({ at, removed }) =>
    inclusive ? at + removed <= position : at < position && at + removed <= position,
  );
  return before.reduce((sum, { added, removed }) => sum + added - removed, position);
}

function decisionAt(
  region: Region,
  lines: readonly string[],
  cells: Cell[],
  base: Cell | undefined,
): Decision | undefined {
  const verdict = decide(base, cells);
  if (verdict === 'same') return undefined;
  const id = `text[${region.start},${region.end}]`;
  const label = placeOf(region, lines);
  return { id, kind: 'text', label, cells, verdict, ...(base === undefined ? {} : { base }) };
}

function placeOf({ start, end }: Region, lines: readonly string[]): string {
  if (start === 0) return t(end < lines.length ? 'atStart' : 'wholeText');
  return t(end < lines.length ? 'inText' : 'atEnd');
}

function settle(passages: Passage[], lines: readonly string[]): void {
  const last = passages.at(-1);
  const text = lines.join('');
  if (text === '') return;
  if (last?.is === 'settled') passages[passages.length - 1] = { is: 'settled', text: last.text + text };
  else passages.push({ is: 'settled', text });
}
