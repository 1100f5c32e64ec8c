/* eslint-disable ringleaf/no-bare-text -- syntax node names */
/** Formatting commands for the toolbar and shortcuts. They edit the note's Markdown. */
import { syntaxTree } from '@codemirror/language';
import {
  EditorSelection,
  type EditorState,
  type Line,
  type SelectionRange,
  type StateCommand,
} from '@codemirror/state';
import type { SyntaxNode } from '@lezer/common';
import { separatorsForText, type Separators } from './blank-lines.ts';
import { lineSyntaxOf, type LineSyntax } from './line-syntax.ts';
import { newTable } from '../../../main/shared/markdown-table.ts';
import { cellsIn, isRuler } from '../text/table-text.ts';

export type SpanKind = 'strong' | 'emphasis' | 'gone' | 'code';
export type LineKind = 'text' | 'h1' | 'h2' | 'h3' | 'bullet' | 'number' | 'tick' | 'quote';

const SPANS: Readonly<Record<SpanKind, { readonly mark: string; readonly node: string }>> = {
  strong: { mark: '**', node: 'StrongEmphasis' },
  emphasis: { mark: '*', node: 'Emphasis' },
  gone: { mark: '~~', node: 'Strikethrough' },
  code: { mark: '`', node: 'InlineCode' },
};

export interface Formats {
  readonly spans: ReadonlySet<SpanKind>;
  readonly line: LineKind;
  /** A cell can hold inline formats only. */
  readonly isInCell: boolean;
}

/** The formats at the cursor, which the toolbar shows as active. */
export function formatsAt(state: EditorState): Formats {
  const { main } = state.selection;
  const kinds = Object.keys(SPANS) as SpanKind[];
  return {
    spans: new Set(kinds.filter((kind) => spanAround(state, main, kind) !== null)),
    line: lineKindOf(lineSyntaxOf(state, state.doc.lineAt(main.head))),
    isInCell: isInCell(state, main),
  };
}

/** Whether a range lies within one cell of a table. */
export function isInCell(state: EditorState, { from, to }: { readonly from: number; readonly to: number }): boolean {
  const line = state.doc.lineAt(from);
  return cellsOf(state, line)?.some((cell) => cell.from <= from && to <= cell.to) === true;
}

/** Returns `undefined` if the line is not part of a table. The delimiter row has no cells. */
function cellsOf(
  state: EditorState,
  line: Line,
): readonly { readonly from: number; readonly to: number }[] | undefined {
  const { block, textFrom } = lineSyntaxOf(state, line);
  if (block !== 'table') return undefined;
  const text = state.sliceDoc(textFrom, line.to);
  return isRuler(text) ? [] : cellsIn(text, textFrom);
}

function isInTable(state: EditorState, at: number): boolean {
  return cellsOf(state, state.doc.lineAt(at)) !== undefined;
}

/** Toggles an inline format on the selection, or on the word at the cursor. */
export function toggleSpan(kind: SpanKind): StateCommand {
  return ({ state, dispatch }) => {
    const { main } = state.selection;
    if (state.readOnly || (main.empty && isInTable(state, main.head) && !isInCell(state, main))) return false;
    const { mark } = SPANS[kind];
    const spec = state.changeByRange((range) => {
      const around = spanAround(state, range, kind);
      if (around !== null) {
        const [first, last] = [around.firstChild, around.lastChild];
        const changes = state.changes([
          { from: around.from, to: first?.to ?? around.from },
          { from: last?.from ?? around.to, to: around.to },
        ]);
        return { changes, range: range.map(changes) };
      }
      const word = range.empty ? (state.wordAt(range.head) ?? range) : range;
      const pieces = piecesOf(state, word);
      if (pieces.length === 0)
        return {
          changes: { from: range.head, insert: mark + mark },
          range: EditorSelection.cursor(range.head + mark.length),
        };
      const changes = state.changes(
        pieces.flatMap(({ from, to }) => [
          { from, insert: mark },
          { from: to, insert: mark },
        ]),
      );
      const at = (place: number, side: -1 | 1): number => changes.mapPos(place, side);
      return {
        changes,
        range: range.empty
          ? EditorSelection.cursor(at(range.head, range.head === word.from ? 1 : -1))
          : EditorSelection.range(at(pieces[0]?.from ?? range.from, 1), at(pieces.at(-1)?.to ?? range.to, -1)),
      };
    });
    dispatch(state.update(spec, { userEvent: 'input.format', scrollIntoView: true }));
    return true;
  };
}

function spanAround(state: EditorState, { from, to }: SelectionRange, kind: SpanKind): SyntaxNode | null {
  for (const side of [1, -1] as const) {
    for (let node: SyntaxNode | null = syntaxTree(state).resolveInner(from, side); node !== null; node = node.parent) {
      if (node.name === SPANS[kind].node && node.from <= from && node.to >= to) return node;
    }
  }
  return null;
}

/**
 * The ranges of a selection that can be formatted: the text of each line or table cell, without its prefix and
 * surrounding whitespace.
 */
function piecesOf(
  state: EditorState,
  { from, to }: { readonly from: number; readonly to: number },
): readonly { readonly from: number; readonly to: number }[] {
  const parts = linesIn(state, from, to).flatMap(
    (line) => cellsOf(state, line) ?? [{ from: lineSyntaxOf(state, line).textFrom, to: line.to }],
  );
  return parts.flatMap((part) => {
    const start = Math.max(from, part.from);
    const text = state.sliceDoc(start, Math.max(start, Math.min(to, part.to)));
    const words = text.trim();
    const first = start + text.indexOf(words);
    return words === '' ? [] : [{ from: first, to: first + words.length }];
  });
}

/** Converts the selected lines to `kind`, or to plain text if they all have that kind already. Tables stay as they are. */
export function setLines(kind: LineKind): StateCommand {
  return ({ state, dispatch }) => {
    if (state.readOnly) return false;
    const { from, to } = state.selection.main;
    const lines = linesIn(state, from, to).map((line) => ({ line, look: lineSyntaxOf(state, line) }));
    const written = lines.filter(
      ({ line, look }) =>
        look.block !== 'table' && (lines.length === 1 || line.text.slice(look.textFrom - line.from).trim() !== ''),
    );
    if (written.length === 0 && isInTable(state, from)) return false;
    const next = written.every(({ look }) => lineKindOf(look) === kind) ? 'text' : kind;
    const changes = written.map(({ line, look }, index) => ({
      from: markFrom(state, line, look),
      to: look.textFrom,
      insert: markOf(next, index + 1),
    }));
    const { before, behind } = apartFrom(state, written, next);
    const set = [{ from: written[0]?.line.from ?? from, insert: before }, ...changes];
    const selection = state.selection.map(state.changes(set), 1);
    dispatch(
      state.update({
        changes: [...set, { from: written.at(-1)?.line.to ?? to, insert: behind }],
        selection,
        userEvent: 'input.format',
        scrollIntoView: true,
      }),
    );
    return true;
  };
}

interface LookedAt {
  readonly line: Line;
  readonly look: LineSyntax;
}

/** Adds blank lines where the converted lines would otherwise continue a table or a list. */
function apartFrom(state: EditorState, lines: readonly LookedAt[], kind: LineKind): Separators {
  const [first, last] = [lines[0], lines.at(-1)];
  if (first === undefined || last === undefined) return { before: '', behind: '' };
  if (kind === 'text')
    return separatorsForText(
      state,
      first.line,
      last.line,
      state.sliceDoc(first.line.from, markFrom(state, first.line, first.look)),
    );
  const isBelowTable =
    first.line.number > 1 && lineSyntaxOf(state, state.doc.line(first.line.number - 1)).block === 'table';
  return { before: isBelowTable ? '\n' : '', behind: '' };
}

/** The start of the marker to replace. Enclosing quotes and list indentation are kept. */
function markFrom(state: EditorState, line: Line, { lead, textFrom }: LineSyntax): number {
  const part = lead.find(({ kind }) => kind === 'bullet' || kind === 'number' || kind === 'heading');
  if (part === undefined) return lead.find(({ kind }) => kind === 'quote')?.from ?? textFrom;
  const blanks = /^\s*/.exec(state.sliceDoc(part.from, part.to))?.[0].length ?? 0;
  return Math.max(line.from, part.from + blanks);
}

export function lineKindOf({ lead, block, level }: LineSyntax): LineKind {
  if (block === 'heading') return level === 1 ? 'h1' : level === 2 ? 'h2' : 'h3';
  const kinds = new Set(lead.map(({ kind }) => kind));
  return kinds.has('tick')
    ? 'tick'
    : kinds.has('number')
      ? 'number'
      : kinds.has('bullet')
        ? 'bullet'
        : kinds.has('quote')
          ? 'quote'
          : 'text';
}

function markOf(kind: LineKind, number: number): string {
  const marks: Readonly<Record<LineKind, string>> = {
    text: '',
    h1: '# ',
    h2: '## ',
    h3: '### ',
    bullet: '- ',
    number: `${number}. `,
    tick: '- [ ] ',
    quote: '> ',
  };
  return marks[kind];
}

function linesIn({ doc }: EditorState, from: number, to: number): readonly Line[] {
  const first = doc.lineAt(from).number;
  const last = doc.lineAt(to);
  // A selection that ends at the start of a line does not include that line.
  const end = last.from === to && last.number > first ? last.number - 1 : last.number;
  return Array.from({ length: end - first + 1 }, (_, index) => doc.line(first + index));
}

/** Toggles the checkbox on the line that contains `at`, or on the cursor's line. */
export function toggleTick(at?: number): StateCommand {
  return ({ state, dispatch }) => {
    const line = state.doc.lineAt(at ?? state.selection.main.head);
    const { lead, isDone } = lineSyntaxOf(state, line);
    const tick = lead.find(({ kind }) => kind === 'tick');
    if (tick === undefined || state.readOnly) return false;
    const from = tick.from + state.sliceDoc(tick.from, tick.to).indexOf('[') + 1;
    dispatch(state.update({ changes: { from, to: from + 1, insert: isDone ? ' ' : 'x' }, userEvent: 'input.tick' }));
    return true;
  };
}

/** Turns the selection into a link and puts the cursor in its address. Without a selection it inserts `[[`. */
export const insertLink: StateCommand = ({ state, dispatch }) => {
  if (state.readOnly) return false;
  const { from, to } = state.selection.main;
  const words = state.sliceDoc(from, to);
  if (words.includes('\n') || (isInTable(state, from) && !isInCell(state, { from, to }))) return false;
  const insert = words === '' ? '[[' : `[${words}]()`;
  dispatch(
    state.update({
      changes: { from, to, insert },
      selection: { anchor: from + insert.length - (words === '' ? 0 : 1) },
      userEvent: words === '' ? 'input.type' : 'input.format',
      scrollIntoView: true,
    }),
  );
  return true;
};

/** Wraps the selected lines in a code fence. */
export const insertCode: StateCommand = ({ state, dispatch }) => {
  const { from, to } = state.selection.main;
  if (state.readOnly || isInTable(state, from) || isInTable(state, to)) return false;
  const [first, last] = [state.doc.lineAt(from), state.doc.lineAt(to)];
  const text = state.sliceDoc(first.from, last.to);
  const fence = '`'.repeat(Math.max(3, ...[...text.matchAll(/`+/g)].map(([run]) => run.length + 1)));
  const opening = `${fence}${state.lineBreak}`;
  dispatch(
    state.update({
      changes: [
        { from: first.from, insert: opening },
        { from: last.to, insert: `${state.lineBreak}${fence}` },
      ],
      selection: { anchor: state.selection.main.head + opening.length },
      userEvent: 'input.format',
      scrollIntoView: true,
    }),
  );
  return true;
};

/** Inserts an empty table with three columns, a header and two rows below the current line. */
export const insertTable: StateCommand = ({ state, dispatch }) => {
  if (state.readOnly || isInTable(state, state.selection.main.head)) return false;
  const line = state.doc.lineAt(state.selection.main.head);
  const isEmpty = line.text.trim() === '';
  const before =
    isEmpty && (line.number === 1 || state.doc.line(line.number - 1).length === 0) ? '' : isEmpty ? '\n' : '\n\n';
  const behind = line.number < state.doc.lines && state.doc.line(line.number + 1).length > 0 ? '\n' : '';
  const from = isEmpty ? line.from : line.to;
  const insert =
    before +
    newTable([
      ['', '', ''],
      ['', '', ''],
      ['', '', ''],
    ]) +
    behind;
  dispatch(
    state.update({
      changes: { from, to: line.to, insert },
      selection: { anchor: from + before.length },
      userEvent: 'input.table',
      scrollIntoView: true,
    }),
  );
  return true;
};
