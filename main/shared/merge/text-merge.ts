/**
 * diff3 with n sides: every sibling's hunks against the base are laid on the base's lines; hunks
 * that touch make one region; a region changed by one sibling (or alike by several) is taken, any
 * other is a clash that keeps every variant.
 *
 *   base  │ a │ b │ c │ d │        S1 changes b, S2 changes d  → two taken regions
 *   S1    │   │▓▓▓│   │   │        S1 and S2 both change b     → one clash
 *   S2    │   │   │   │▓▓▓│
 *
 * Grouping by base position is the fold over siblings without its dependence on their order.
 * Without a base the first sibling lends its lines for alignment and nothing is taken.
 *
 * A clash whose edits only touch also carries their line-by-line merge (line-merge.ts). The whole
 * result is then checked against the law (merge-law.ts), and regions that break it become questions.
 *
 * How lines end is no difference: an editor that writes CRLF would clash with every other on every
 * line. The result ends its lines as the base does.
 *
 * Source: Khanna, Kunal, Pierce, "A Formal Investigation of Diff3", 2007.
 */
import { cellOf, decide, DELETED, interdependent, joinedOf, type Cell, type Decision } from './decision.ts';
import { BYTE_ORDER_MARK } from './json-source.ts';
import { linesLike, withLineEnds } from './line-ends.ts';
import { mergeLines } from './line-merge.ts';
import { unlawfulLines } from './merge-law.ts';
import { contentOf, isBlank } from './outline.ts';
import { lineHunks, linesOf, type Hunk } from './text-diff.ts';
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
  const lines = linesOf(pivot?.value ?? '');
  const sides = input.columns.map((column) => (column.deleted ? undefined : sideOf(lines, column.value)));
  const living = sides.filter((side) => side !== undefined);
  // A person who emptied the text has not seen what others still write in it.
  const isEmptied = !lines.every(isBlank) && living.some((side) => side.lines.every(isBlank));
  const passages: Passage[] = [];
  let done = 0;
  for (const region of regionsOf(living.flatMap(({ hunks }) => hunks))) {
    settle(passages, lines.slice(done, region.start));
    done = region.end;
    const cells = sides.map((side) => (side === undefined ? DELETED : cellOf(sliceOf(side, region))));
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

export function textIn(cell: Cell): string {
  return cell.is === 'value' && typeof cell.value === 'string' ? cell.value : '';
}

/** Merges versions of a text line by line; `undefined` if edits overlap or the result would break the law. */
export function joinedTexts(base: string, texts: readonly string[]): string | undefined {
  const before = linesOf(base);
  const sides = texts.map((text) => linesLike(before, linesOf(text)));
  const merged = mergeLines(before, sides);
  return merged === undefined || unlawfulLines(before, sides, merged).size > 0
    ? undefined
    : withLineEnds(merged, before, sides);
}

function sideOf(base: readonly string[], text: string): Side {
  const lines = linesLike(base, linesOf(text));
  return { lines, hunks: lineHunks(base, lines) };
}

/** Adds the line-by-line merge to a clash whose edits only touch. */
function withJoined(decision: Decision, above: string | undefined): Decision {
  const { base, cells, verdict } = decision;
  if (base === undefined || verdict.state === 'auto') return decision;
  const before = linesOf(textIn(base));
  const sides = cells.filter(({ is }) => is !== 'deleted').map((cell) => linesOf(textIn(cell)));
  const merged = mergeLines(before, sides, above);
  return merged === undefined
    ? decision
    : { ...decision, verdict: { ...verdict, joined: cellOf(withLineEnds(merged, before, sides)) } };
}

/** Turns each passage that holds a line for which the result would break the law into a question. */
function checked(
  passages: readonly Passage[],
  base: readonly string[],
  sides: readonly (readonly string[])[],
): readonly Passage[] {
  const result = buildText(passages, (decision) => joinedOf(decision.verdict) ?? decision.base ?? DELETED);
  const unlawful = unlawfulLines(base, sides, linesOf(result));
  if (unlawful.size === 0) return passages;
  const hasUnlawful = (cell: Cell): boolean =>
    linesOf(textIn(cell).replace(BYTE_ORDER_MARK, '')).some((line) => unlawful.has(contentOf(line)));
  const decisions = passages.flatMap((passage) => (passage.is === 'decision' ? [passage.decision] : []));
  const suspects = decisions.filter(({ cells }) => cells.some(hasUnlawful));
  // A line that nobody edited breaks the law only if several versions changed its ancestors.
  const asked = new Set(suspects.length > 0 ? suspects : decisions);
  return passages.map((passage) => {
    if (passage.is === 'settled' || !asked.has(passage.decision)) return passage;
    return { is: 'decision', decision: { ...passage.decision, verdict: interdependent(passage.decision.verdict) } };
  });
}

/** Hunks that overlap or touch, joined: two insertions at one place clash. */
function regionsOf(all: readonly Hunk[]): Region[] {
  const regions: Region[] = [];
  for (const { at: start, removed } of all.toSorted((a, b) => a.at - b.at)) {
    const end = start + removed;
    const last = regions.at(-1);
    if (last === undefined || start > last.end) regions.push({ start, end });
    else regions[regions.length - 1] = { start: last.start, end: Math.max(last.end, end) };
  }
  return regions;
}

/** The text of a side in place of `region` of the base. */
function sliceOf({ lines, hunks: own }: Side, { start, end }: Region): string {
  return lines.slice(shifted(own, start, false), shifted(own, end, true)).join('');
}

/** A base position on a side: every hunk before it shifts it by what it added and removed. */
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
  const [first, last] = [String(start + 1), String(end)];
  if (start < end) return first === last ? t('line', { line: last }) : t('lines', { first, last });
  if (start === 0) return t('atStart');
  return start >= lines.length ? t('atEnd') : t('afterLine', { line: last });
}

function settle(passages: Passage[], lines: readonly string[]): void {
  const last = passages.at(-1);
  const text = lines.join('');
  if (text === '') return;
  if (last?.is === 'settled') passages[passages.length - 1] = { is: 'settled', text: last.text + text };
  else passages.push({ is: 'settled', text });
}
