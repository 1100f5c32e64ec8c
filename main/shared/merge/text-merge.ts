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
 * whole result is then checked against merge-law.ts and format-law.ts, and regions that fail are left to the user.
 *
 * In a note, a conflict is split between its edits (cuts.ts), so that a question covers only the disputed lines.
 *
 * Line endings are ignored, since an editor that writes CRLF would otherwise conflict on every line. The result uses
 * the base's line endings.
 *
 * Source: Khanna, Kunal, Pierce, "A Formal Investigation of Diff3", 2007.
 */
import { causeSides } from './cause-sides.ts';
import { withCauses, type Excerpt, type Link } from './causes.ts';
import { Cutter, type Cut, type Span } from './cuts.ts';
import { cellOf, decide, DELETED_CELL, interdependent, joinedOf, type Cell, type Decision } from './decision.ts';
import { syntaxOf } from './definitions.ts';
import { arrayEntryIn, FormatLaw } from './format-law.ts';
import { BYTE_ORDER_MARK } from './json-source.ts';
import { linesLike, withLineEnds } from './line-ends.ts';
import { haveRivalInsertions, mergeLines, withWholeRuns } from './line-merge.ts';
import { unlawfulLines } from './merge-law.ts';
import { normalizeLineContent, isBlankLine } from './outline.ts';
import { lineHunks, splitLinesWithEndings, type Hunk } from './text-diff.ts';
import { isProse, type MergeInput } from './versions.ts';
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

/** A region, or a part of one. It has no decision if no version changed it. */
interface Piece extends Span {
  readonly decision: Decision | undefined;
}

type PieceOf = (span: Span) => Piece;

export function mergeText(input: MergeInput): readonly Passage[] {
  const known = input.base !== undefined;
  const pivot = input.base ?? input.columns.find((column) => !column.deleted);
  const lines = splitLinesWithEndings(pivot?.value ?? '');
  const sides = input.columns.map((column) => (column.deleted ? undefined : sideOf(lines, column.value)));
  const living = sides.filter((side) => side !== undefined);
  // Emptying a text conflicts with every concurrent edit, including insertions.
  const isEmptied = !lines.every(isBlankLine) && living.some((side) => side.lines.every(isBlankLine));
  const changed = living.filter(({ hunks }) => hunks.length > 0).map((side) => side.lines);
  const format = new FormatLaw(lines, changed, syntaxOf(input.key ?? '', pivot?.contentType ?? ''));
  const decisionOf = ({ from, to }: Span): Decision | undefined => {
    const cells = sides.map((side, index) =>
      side === undefined ? DELETED_CELL : cellOf(side.lines.slice(from.sides[index], to.sides[index]).join('')),
    );
    const before = cellOf(lines.slice(from.base, to.base).join(''));
    const decision = decisionAt({ start: from.base, end: to.base }, lines, cells, known ? before : undefined);
    if (decision === undefined || isEmptied) return decision;
    return (format.isJson ? withRunsOffered(decision) : undefined) ?? withJoined(decision, lines[from.base - 1]);
  };
  const pieceOf = (span: Span): Piece => ({ ...span, decision: decisionOf(span) });
  const regions = regionsOf(living.flatMap(({ hunks }) => hunks)).map(({ start, end }) =>
    pieceOf({ from: cutAt(sides, start, false), to: cutAt(sides, end, true) }),
  );
  if (!known || changed.length < 2) return passagesOf(lines, regions);
  const check = (pieces: readonly Piece[]): readonly Passage[] =>
    checked(passagesOf(lines, pieces), lines, changed, format);
  const isNote = [input.base, ...input.columns].every((one) => one.deleted || isProse(one.contentType));
  const whole = check(regions);
  if (!isNote || isEmptied) return explained(whole, lines, changed, format);
  const cutter = new Cutter(
    lines,
    sides.map((side) => side?.lines),
  );
  if (disputedIn(whole).size === 0) return withoutDispute(regions, lines, cutter, pieceOf);
  const split = neighbouring(regions, lines).flatMap((run) => splitRegions(run, lines, cutter, pieceOf));
  const asked = disputedIn(check(split.flat()));
  const narrowed = check(split.flatMap((pieces) => rejoinDependent(pieces, asked, pieceOf)));
  // Narrowing must never answer the last question, or a member would merge by its estimates.
  return explained(disputedIn(narrowed).size > 0 ? narrowed : whole, lines, changed, format).map(takeUndisputed);
}

export function buildText(passages: readonly Passage[], cellFor: (decision: Decision) => Cell): string {
  const texts = passages
    .map((passage) => (passage.is === 'settled' ? passage.text : textIn(cellFor(passage.decision))))
    .filter((text) => text !== '');
  // One version's last line may lack its line break, and be followed by lines that another version appended.
  const lineEnd = texts.some((text) => text.includes('\r\n')) ? '\r\n' : '\n';
  return texts
    .map((text, index) => (text.endsWith('\n') || index === texts.length - 1 ? text : text + lineEnd))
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

function cutAt(sides: readonly (Side | undefined)[], base: number, isEnd: boolean): Cut {
  return { base, sides: sides.map((side) => shifted(side?.hunks ?? [], base, isEnd)) };
}

function passagesOf(lines: readonly string[], pieces: readonly Piece[], start = 0, end = lines.length): Passage[] {
  const passages: Passage[] = [];
  let done = start;
  for (const { from, to, decision } of pieces) {
    if (decision === undefined) continue;
    settle(passages, lines.slice(done, from.base));
    passages.push({ is: 'decision', decision });
    done = to.base;
  }
  settle(passages, lines.slice(done, end));
  return passages;
}

/** Whether even a note needs a person for this decision. */
function isDisputed(decision: Decision | undefined): boolean {
  const verdict = decision?.verdict;
  return verdict?.state === 'choose' && (verdict.why !== 'changed-differently' || verdict.joined === undefined);
}

/** Groups the regions that only blank lines separate. */
function neighbouring(regions: readonly Piece[], lines: readonly string[]): readonly (readonly Piece[])[] {
  const runs: Piece[][] = [];
  for (const region of regions) {
    const run = runs.at(-1);
    if (run !== undefined && lines.slice(run.at(-1)?.to.base, region.from.base).every(isBlankLine)) run.push(region);
    else runs.push([region]);
  }
  return runs;
}

/** Blank lines all match, so a diff can set a paragraph against its neighbour. Around a dispute, they are aligned anew. */
function splitRegions(
  run: readonly Piece[],
  lines: readonly string[],
  cutter: Cutter,
  pieceOf: PieceOf,
): readonly (readonly Piece[])[] {
  const [first, last] = [run[0], run.at(-1)];
  if (first !== undefined && last !== undefined && first !== last && hasDispute(run)) {
    const pieces = joinAlike(cutter.split({ from: first.from, to: last.to }, 'lines').map(pieceOf), pieceOf);
    if (hasDispute(pieces)) return touching(pieces);
  }
  return run.map((region) => splitRegion(region, lines, cutter, pieceOf));
}

/** Groups the changed pieces that no unchanged piece separates. */
function touching(pieces: readonly Piece[]): readonly (readonly Piece[])[] {
  const groups: Piece[][] = [[]];
  for (const piece of pieces) {
    if (piece.decision === undefined) groups.push([]);
    else groups.at(-1)?.push(piece);
  }
  return groups;
}

function disputedIn(passages: readonly Passage[]): ReadonlySet<string> {
  return new Set(decisionsAmong(passages).flatMap((decision) => (isDisputed(decision) ? decision.id : [])));
}

function hasDispute(pieces: readonly Piece[]): boolean {
  return pieces.some(({ decision }) => isDisputed(decision));
}

/** Splits a conflict as finely as its outcome allows: a dispute stays one, and joined edits give the same text. */
function splitRegion(region: Piece, lines: readonly string[], cutter: Cutter, pieceOf: PieceOf): readonly Piece[] {
  if (region.decision?.verdict.state !== 'choose') return [region];
  const outcomeOf = (pieces: readonly Piece[]): string | undefined =>
    hasDispute(pieces) ? undefined : buildText(passagesOf(lines, pieces, region.from.base, region.to.base), proposalOf);
  for (const grain of ['lines', 'runs'] as const) {
    const pieces = cutter.split(region, grain).map(pieceOf);
    const joined = joinAlike(pieces, pieceOf);
    if (outcomeOf(joined) === outcomeOf([region])) return joined;
  }
  return [region];
}

/** Joins neighbouring pieces that the same versions have changed, if all are automatic or all are disputed. */
function joinAlike(pieces: readonly Piece[], pieceOf: PieceOf): readonly Piece[] {
  const runs: { readonly from: Cut; to: Cut; readonly kind: string }[] = [];
  for (const { from, to, decision } of pieces) {
    const kind = JSON.stringify([decision?.verdict.state, isDisputed(decision), decision && changersOf(decision)]);
    const last = runs.at(-1);
    if (last?.kind === kind) last.to = to;
    else runs.push({ from, to, kind });
  }
  return runs.map(pieceOf);
}

/** If the merge law rejects a piece, the region's questions depend on each other, and become one again. */
function rejoinDependent(pieces: readonly Piece[], asked: ReadonlySet<string>, pieceOf: PieceOf): readonly Piece[] {
  const open = pieces.filter(({ decision }) => decision !== undefined && asked.has(decision.id));
  const [first, last] = [open[0], open.at(-1)];
  if (first === undefined || last === undefined || open.every(({ decision }) => isDisputed(decision))) return pieces;
  const start = pieces.indexOf(first);
  return pieces.toSpliced(start, pieces.indexOf(last) - start + 1, pieceOf({ from: first.from, to: last.to }));
}

/** Such a note reaches only people who merge by hand. They still choose among lines that were added at one position. */
function withoutDispute(
  regions: readonly Piece[],
  lines: readonly string[],
  cutter: Cutter,
  pieceOf: PieceOf,
): readonly Passage[] {
  const split = regions.flatMap((region) => {
    const pieces = hasRivals(region) ? splitRegion(region, lines, cutter, pieceOf) : [];
    return pieces.some(hasRivals) ? pieces : [region];
  });
  const [whole, narrowed] = [passagesOf(lines, regions), passagesOf(lines, split)];
  return (buildText(narrowed, proposalOf) === buildText(whole, proposalOf) ? narrowed : whole).map((passage) =>
    passage.is === 'decision' && hasRivals(passage) ? passage : takeUndisputed(passage),
  );
}

function hasRivals({ decision }: Pick<Piece, 'decision'>): boolean {
  if (decision?.verdict.state !== 'choose') return false;
  const { base = DELETED_CELL, cells } = decision;
  const linesIn = (cell: Cell): readonly string[] => splitLinesWithEndings(textIn(cell));
  return haveRivalInsertions(linesIn(base), cells.map(linesIn));
}

/** Takes edits that only touch, as a member does. */
function takeUndisputed(passage: Passage): Passage {
  if (passage.is === 'settled') return passage;
  const { decision } = passage;
  if (decision.verdict.state === 'auto' || isDisputed(decision)) return passage;
  const verdict = {
    state: 'auto',
    rule: 'parts-changed',
    by: changersOf(decision),
    take: proposalOf(decision),
  } as const;
  return { is: 'decision', decision: { ...decision, verdict } };
}

function changersOf({ base = DELETED_CELL, cells }: Decision): readonly number[] {
  return cells.flatMap((cell, index) => (cell.is === 'value' && textIn(cell) !== textIn(base) ? [index] : []));
}

/** The passage with all changes, or the original if they exclude each other. */
function proposalOf({ verdict, base }: Decision): Cell {
  return joinedOf(verdict) ?? base ?? DELETED_CELL;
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

/** Returns `undefined` unless versions insert runs of entries into a JSON array, and these share only some entries. */
function withRunsOffered(decision: Decision): Decision | undefined {
  const { base, cells, verdict } = decision;
  if (base === undefined || verdict.state === 'auto') return undefined;
  const before = splitLinesWithEndings(textIn(base));
  const sides = cells.filter(({ is }) => is !== 'deleted').map((cell) => splitLinesWithEndings(textIn(cell)));
  const merged = withWholeRuns(before, sides, arrayEntryIn);
  return merged && { ...decision, wholeRuns: cellOf(withLineEnds(merged, before, sides)) };
}

/** Marks a passage as a conflict if `unlawfulLines` rejects one of its merged lines, or if it breaks the format. */
function checked(
  passages: readonly Passage[],
  base: readonly string[],
  sides: readonly (readonly string[])[],
  format: FormatLaw,
): readonly Passage[] {
  const result = buildText(passages, proposalOf);
  const unlawful = unlawfulLines(base, sides, splitLinesWithEndings(result));
  const malformed = formatViolations(passages, format).flatMap(({ decisions }) => decisions);
  if (unlawful.size === 0 && malformed.length === 0) return passages;
  const hasUnlawful = (cell: Cell): boolean =>
    splitLinesWithEndings(textIn(cell).replace(BYTE_ORDER_MARK, '')).some((line) =>
      unlawful.has(normalizeLineContent(line)),
    );
  const decisions = decisionsAmong(passages);
  const suspects = decisions.filter(({ cells }) => cells.some(hasUnlawful));
  // `unlawfulLines` rejects an unedited line only if several versions changed its ancestors. Any passage could be the
  // cause, so all become conflicts.
  const asked = new Set(unlawful.size > 0 && suspects.length === 0 ? decisions : [...suspects, ...malformed]);
  return passages.map((passage) => {
    if (passage.is === 'settled' || !asked.has(passage.decision)) return passage;
    return { is: 'decision', decision: { ...passage.decision, verdict: interdependent(passage.decision.verdict) } };
  });
}

function formatViolations(passages: readonly Passage[], format: FormatLaw): readonly Link[] {
  const cells = decisionsAmong(passages)[0]?.cells ?? [];
  const living = [...cells.keys()].filter((column) => cells[column]?.is !== 'deleted');
  return format.violations(excerptsOf(passages, proposalOf), (asked) =>
    [[], ...living.map((column) => [column])].map((columns) =>
      splitLinesWithEndings(
        buildText(passages, (one) => (asked.has(one) ? proposalAmong(one, columns) : proposalOf(one))),
      ),
    ),
  );
}

function excerptsOf(
  passages: readonly Passage[],
  cellFor: (decision: Decision) => Cell | undefined,
): readonly Excerpt[] {
  return passages.map((one) =>
    one.is === 'settled' ? one : { ...one, text: textIn(cellFor(one.decision) ?? DELETED_CELL) },
  );
}

/** Adds the cause to each passage that `checked` has rejected. */
function explained(
  passages: readonly Passage[],
  base: readonly string[],
  sides: readonly (readonly string[])[],
  format: FormatLaw,
): readonly Passage[] {
  const decisions = decisionsAmong(passages);
  const rejected = decisions.filter(({ verdict }) => verdict.state === 'choose' && verdict.why === 'interdependent');
  if (rejected[0] === undefined) return passages;
  const texts = [
    excerptsOf(passages, (decision) => decision.base),
    ...rejected[0].cells.map((_, column) => excerptsOf(passages, ({ cells }) => cells[column])),
    excerptsOf(passages, proposalOf),
  ];
  const violations = unlawfulLines(base, sides, splitLinesWithEndings(buildText(passages, proposalOf)));
  const caused = withCauses(decisions, new Set(rejected), texts, violations, formatViolations(passages, format));
  return withSides(
    passages.map((one) =>
      one.is === 'settled' ? one : { ...one, decision: caused.get(one.decision) ?? one.decision },
    ),
    format,
  );
}

function withSides(passages: readonly Passage[], format: FormatLaw): readonly Passage[] {
  const found = causeSides(decisionsAmong(passages), {
    format,
    cellOf: proposalAmong,
    linesOf: (cellFor) => splitLinesWithEndings(buildText(passages, cellFor)),
  });
  return passages.map((one) => {
    if (one.is === 'settled') return one;
    const sides = found.get(one.decision);
    return sides === undefined ? one : { ...one, decision: { ...one.decision, sides } };
  });
}

/** As `proposalOf`, but for some of the versions. */
function proposalAmong(decision: Decision, columns: readonly number[]): Cell {
  if (changersOf(decision).every((column) => columns.includes(column))) return proposalOf(decision);
  const cells = decision.cells.filter((_, column) => columns.includes(column));
  const verdict = decide(decision.base, cells);
  if (verdict === 'same') return decision.base ?? DELETED_CELL;
  return proposalOf(withJoined({ ...decision, cells, verdict }, undefined));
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
  if (lines.length > 0) passages.push({ is: 'settled', text: lines.join('') });
}
