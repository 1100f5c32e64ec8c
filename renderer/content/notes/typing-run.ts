/** Tracks the text that the user has entered in one place since Enter, and the backslashes that it has received. */
import { ensureSyntaxTree, syntaxTree } from '@codemirror/language';
import {
  Annotation,
  MapMode,
  StateEffect,
  StateField,
  Transaction,
  type ChangeDesc,
  type EditorState,
} from '@codemirror/state';
import type { Tree } from '@lezer/common';
import type { Span } from '../../../main/shared/span.ts';
import { PARSING_MS_MAX } from './editor-syntax.ts';

export interface Run {
  /** The syntax before the run, and all changes since. */
  readonly base: Tree;
  readonly changes: ChangeDesc;
  /** Typed or pasted text, in ascending order. */
  readonly entered: readonly Span[];
  /** Text that a command has inserted, such as the marks of Ctrl+B or the next item's marker. */
  readonly made: readonly Span[];
  /** The offsets of the added backslashes. */
  readonly escapes: readonly number[];
  /** The offset at which typing continues the run, while the cursor is elsewhere in the line. */
  readonly leftAt?: number | undefined;
}

/** Marks a paste of plain text, which counts as typing. */
export const plainPaste = Annotation.define<true>();

export const setEscapes = StateEffect.define<readonly number[]>({ map: mapOffsets });

export const typingRun = StateField.define<Run | null>({
  create: () => null,
  update(run, transaction) {
    const next = runAfter(run, transaction);
    const escapes = transaction.effects.find((effect) => effect.is(setEscapes))?.value;
    if (isEnter(transaction)) return null;
    return next === null || escapes === undefined ? next : { ...next, escapes };
  },
});

export function isEnter(transaction: Transaction): boolean {
  return transaction.annotation(Transaction.userEvent) === 'input';
}

export function isEntering(transaction: Transaction): boolean {
  const isPaste = transaction.annotation(plainPaste) === true;
  return isPaste || transaction.isUserEvent('input.type') || transaction.isUserEvent('input.replace');
}

/** Whether the transaction edits text, as opposed to formatting it. */
export function isTextEdit(transaction: Transaction): boolean {
  return isEntering(transaction) || isEnter(transaction) || transaction.isUserEvent('delete');
}

/** The run after a transaction, without the transaction's own escapes. */
export function runAfter(run: Run | null, transaction: Transaction): Run | null {
  const { startState, changes, docChanged, newSelection } = transaction;
  if (!docChanged) return newSelection.eq(startState.selection) ? run : runAfterMove(run, transaction);
  const isEdit = isTextEdit(transaction);
  if (!isEdit && !transaction.isUserEvent('input.format')) {
    const isChanged = run?.entered.some(({ from, to }) => to - from > 1 && changes.touchesRange(from + 1, to - 1));
    return run === null || isChanged === true ? null : mapRun(run, changes);
  }
  const inserted: Span[] = [];
  let end = 0;
  changes.iterChangedRanges((_fromA, toA, from, to) => {
    end = toA;
    inserted.push({ from, to });
  });
  const line = startState.doc.lineAt(end);
  const earlier = run !== null && isEdit ? fromOffset(run, line.from) : undefined;
  const { head, empty } = startState.selection.main;
  const isContinued = earlier !== undefined && (earlier.leftAt === undefined || (empty && earlier.leftAt === head));
  const begun = isContinued ? earlier : newRun(startState, line.to, earlier?.escapes ?? []);
  const next = mapRun({ ...begun, leftAt: undefined }, changes);
  return isEntering(transaction)
    ? { ...next, entered: joined([...next.entered, ...inserted]) }
    : { ...next, made: joined([...next.made, ...inserted]) };
}

function runAfterMove(run: Run | null, { startState, newSelection }: Transaction): Run | null {
  const { head } = startState.selection.main;
  const { from, to } = startState.doc.lineAt(head);
  const isOnLine = from <= newSelection.main.from && newSelection.main.to <= to;
  return run !== null && isOnLine ? { ...run, leftAt: run.leftAt ?? head } : null;
}

/** @param escapes The backslashes of the line's previous run. Its markup is settled, but these are still chosen anew. */
function newRun(state: EditorState, parsedTo: number, escapes: readonly number[]): Run {
  return {
    base: ensureSyntaxTree(state, parsedTo, PARSING_MS_MAX) ?? syntaxTree(state),
    changes: state.changes().desc,
    entered: escapes.map((at) => ({ from: at + 1, to: at + 2 })),
    made: [],
    escapes,
  };
}

/** The earlier lines of a paste are settled, so that a keystroke costs no more than its line. */
function fromOffset(run: Run, start: number): Run {
  const entered = run.entered
    .filter(({ to }) => to > start)
    .map(({ from, to }) => ({ from: Math.max(from, start), to }));
  return { ...run, entered, escapes: run.escapes.filter((at) => at >= start) };
}

export function mapRun({ base, changes, entered, made, escapes, leftAt }: Run, by: ChangeDesc): Run {
  const kept: (readonly [from: number, to: number, shift: number])[] = [];
  by.iterGaps((from, fromB, length) => kept.push([from, from + length, fromB - from]));
  const mapSpans = (spans: readonly Span[]): readonly Span[] => {
    const mapped: Span[] = [];
    let index = 0;
    for (const [from, to, shift] of kept) {
      while ((spans[index]?.to ?? Infinity) <= from) index += 1;
      for (let at = index, span = spans[at]; span !== undefined && span.from < to; span = spans[(at += 1)])
        mapped.push({ from: Math.max(from, span.from) + shift, to: Math.min(to, span.to) + shift });
    }
    return mapped;
  };
  return {
    base,
    changes: changes.composeDesc(by),
    entered: joined(mapSpans(entered)),
    made: joined(mapSpans(made)),
    leftAt: leftAt === undefined ? undefined : by.mapPos(leftAt),
    escapes: mapSpans(escapes.map((from) => ({ from, to: from + 1 }))).map(({ from }) => from),
  };
}

export function mapOffsets(offsets: readonly number[], changes: ChangeDesc): readonly number[] {
  return offsets.flatMap((at) => changes.mapPos(at, 1, MapMode.TrackAfter) ?? []);
}

function joined(spans: readonly Span[]): readonly Span[] {
  const all: Span[] = [];
  for (const { from, to } of spans.toSorted((a, b) => a.from - b.from)) {
    const last = all.at(-1);
    if (last !== undefined && from <= last.to) all[all.length - 1] = { from: last.from, to: Math.max(last.to, to) };
    else if (from < to) all.push({ from, to });
  }
  return all;
}
