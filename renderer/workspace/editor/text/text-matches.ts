/* eslint-disable ringleaf/no-bare-text -- syntax node names */
/** Finds and replaces a query in the text that the editor shows. All ranges are those of the stored text. */
import { ensureSyntaxTree, syntaxTree } from '@codemirror/language';
import type { ChangeSpec, EditorState, Text } from '@codemirror/state';
import type { SyntaxNode, Tree } from '@lezer/common';
import { ShownText } from '../../../../main/shared/links/shown-text.ts';
import { targetsIn } from '../../../../main/shared/links/target-places.ts';
import { toWritten } from '../../../../main/shared/markdown-table.ts';
import { overlaps, type Span } from '../../../../main/shared/span.ts';
import { isInCell } from '../../../content/notes/commands.ts';
import { PARSING_MS_MAX } from '../../../content/notes/editor-syntax.ts';
import { hidesMarkup } from '../../../content/notes/hides-markup.ts';
import { findPattern } from '../../../content/text/find-pattern.ts';

export interface FindQuery {
  readonly text: string;
  readonly replacement: string;
  /** Match case, accents and punctuation exactly. */
  readonly isExact: boolean;
  readonly isWhole: boolean;
}

export interface Match extends Span {
  readonly shown: string;
}

const WORD = String.raw`[\p{Alphabetic}\p{N}\p{M}_]`;
const WORD_EDGE = `(?:(?<!${WORD})|(?!${WORD}))`;
const SPANS: ReadonlySet<string> = new Set(['Emphasis', 'StrongEmphasis', 'Strikethrough', 'Highlight', 'InlineCode']);

const cache = new WeakMap<Text, { readonly tree: Tree | undefined; readonly shown: ShownText }>();

function treeOf(state: EditorState): Tree | undefined {
  if (!state.facet(hidesMarkup)) return undefined;
  return ensureSyntaxTree(state, state.doc.length, PARSING_MS_MAX) ?? syntaxTree(state);
}

function shownOf(state: EditorState): ShownText {
  const [tree, cached] = [treeOf(state), cache.get(state.doc)];
  if (cached !== undefined && cached.tree === tree) return cached.shown;
  const shown = new ShownText(state.doc.toString(), tree);
  cache.set(state.doc, { tree, shown });
  return shown;
}

export function shownTextIn(state: EditorState, { from, to }: Span): string {
  const shown = shownOf(state);
  return shown.text.slice(shown.offsetOf(from), shown.offsetOf(to));
}

/** The matches that begin at or after `start`. */
export function* matchesIn(state: EditorState, { text, isExact, isWhole }: FindQuery, start = 0): Generator<Match> {
  const words = findPattern(text, { isExact });
  if (words === '') return;
  const shown = shownOf(state);
  const pattern = new RegExp(isWhole ? WORD_EDGE + words + WORD_EDGE : words, isExact ? 'gu' : 'giu');
  pattern.lastIndex = shown.offsetOf(start);
  for (const { 0: found, index } of shown.text.matchAll(pattern))
    yield { ...shown.sourceOf({ from: index, to: index + found.length }), shown: found };
}

/** The first match from `start` on, or else the first of the text. */
export function matchAfter(state: EditorState, query: FindQuery, start: number): Match | undefined {
  const [next] = matchesIn(state, query, start);
  const [first] = next === undefined ? matchesIn(state, query) : [next];
  return first;
}

/** The last match that ends by `end`, or else the last of the text. */
export function matchBefore(state: EditorState, query: FindQuery, end: number): Match | undefined {
  let last: Match | undefined;
  for (const match of matchesIn(state, query)) {
    if (match.to > end && last !== undefined && last.to <= end) break;
    last = match;
  }
  return last;
}

export function firstMatchOf(state: EditorState, words: string): Span | undefined {
  // Vowel signs are combining marks and belong to the word.
  const single = words.match(/[\p{L}\p{N}][\p{L}\p{N}\p{M}]*/gu) ?? [];
  // The whole text goes first, so that `e-mail` does not select the first `e`.
  for (const text of single.length > 1 ? [words, ...single] : single) {
    const [found] = matchesIn(state, { text, replacement: '', isExact: false, isWhole: false });
    if (found !== undefined) return found;
  }
  return undefined;
}

/**
 * The changes of "Replace all", one list for each match. It replaces the matches that are spelt like the query, ignoring
 * case: a search for `schon` also finds `schön`, which must stay. If no match is spelt like the query, it replaces all.
 */
export function replacementsOfAll(
  state: EditorState,
  query: FindQuery,
): { readonly changes: readonly ChangeSpec[]; readonly left: number } {
  const found = [...matchesIn(state, query)];
  const possible = replacementsOf(state, found, query.replacement);
  const plain = (text: string): string => text.normalize('NFC').toLowerCase();
  const spelt = possible.filter(({ match }) => plain(match.shown) === plain(query.text));
  const changes = (spelt.length === 0 ? possible : spelt).map((one) => one.changes);
  return { changes, left: found.length - changes.length };
}

/**
 * Leaves out a match that cannot be replaced without harm to the markup, such as the name of a linked note.
 * @param matches In ascending order.
 */
export function replacementsOf(
  state: EditorState,
  matches: readonly Match[],
  insert: string,
): readonly { readonly match: Match; readonly changes: ChangeSpec }[] {
  const tree = treeOf(state);
  if (tree === undefined)
    return matches.map((match) => ({ match, changes: { from: match.from, to: match.to, insert } }));
  const targets = targetsIn(state.doc.toString()).toSorted((a, b) => a.from - b.from);
  const inCell = toWritten(insert);
  let next = 0;
  return matches.flatMap((match) => {
    while ((targets[next]?.to ?? Infinity) <= match.from) next += 1;
    const target = targets[next];
    if ((target !== undefined && overlaps(target, match)) || harmsNumber(state, tree, match)) return [];
    const changes = replacing(tree, match, inCell !== insert && isInCell(state, match) ? inCell : insert);
    return changes === undefined ? [] : { match, changes };
  });
}

/** Whether the match is only the `.` or the space after an item's number, or has a number that is counted and not stored. */
function harmsNumber(state: EditorState, tree: Tree, match: Match): boolean {
  const mark = [tree.resolveInner(match.from, 1), tree.resolveInner(match.from, -1)].find(
    ({ name }) => name === 'ListMark',
  );
  if (mark === undefined) return false;
  const isCounted =
    state.sliceDoc(mark.from, mark.to - 1) === '1' && match.shown !== state.sliceDoc(match.from, match.to);
  return isCounted || (match.from >= mark.to - 1 && match.to <= mark.to + 1);
}

/** Keeps the marks of formatting that continues beside the match, and puts the replacement inside them. */
function replacing(tree: Tree, match: Match, insert: string): ChangeSpec | undefined {
  const opened = spansAround(tree, match.from, 1).filter(({ to }) => to <= match.to);
  const closed = spansAround(tree, match.to, -1).filter(({ from }) => from >= match.from);
  let { from, to } = match;
  // A span whose whole text is in the match goes with it. If it holds the match's start, it takes the replacement.
  for (const span of [...closed]) if (span.lastChild?.from === to) ({ to } = closed.shift() ?? span);
  if (closed.length > 0 || insert === '')
    for (const span of [...opened]) if (span.firstChild?.to === from) ({ from } = opened.shift() ?? span);
  if ((opened.length > 0 && closed.length > 0) || crossesOtherMarkup(tree, match)) return undefined;
  if (insert === '') ({ from, to } = withEmptiedSpans(tree, { from, to }));
  const kept = [...opened.map((span) => span.lastChild), ...closed.toReversed().map((span) => span.firstChild)];
  const edges = [from, ...kept.flatMap((mark) => (mark === null ? [] : [mark.from, mark.to])), to];
  const target = closed.length > 0 ? kept.length : 0;
  return Array.from({ length: kept.length + 1 }, (_, index) => ({
    from: edges[2 * index] ?? from,
    to: edges[2 * index + 1] ?? to,
    insert: index === target ? insert : '',
  }));
}

/** Marks around nothing would be shown. */
function withEmptiedSpans(tree: Tree, deleted: Span): Span {
  let range = deleted;
  for (const span of spansAround(tree, deleted.from, 1))
    if (span.firstChild?.to === range.from && span.lastChild?.from === range.to) range = span;
  return range;
}

/** Innermost first. */
function spansAround(tree: Tree, at: number, side: -1 | 1): SyntaxNode[] {
  const spans: SyntaxNode[] = [];
  for (let node: SyntaxNode | null = tree.resolveInner(at, side); node !== null; node = node.parent)
    if (SPANS.has(node.name)) spans.push(node);
  return spans;
}

/** Whether the match contains a mark of a link, a footnote, a table or a task. */
function crossesOtherMarkup(tree: Tree, match: Span): boolean {
  let crosses = false;
  tree.iterate({
    from: match.from,
    to: match.to,
    enter(node) {
      const isMark = /LinkMark|Footnote(?:Mark|Reference)|TableDelimiter|TaskMarker/.test(node.name);
      crosses ||= isMark && overlaps(node, match);
    },
  });
  return crosses;
}
