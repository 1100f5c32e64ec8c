/** Tracks the text that the user has entered since Enter or the cursor's last move, and the backslashes that it has received. */
import { ensureSyntaxTree, syntaxTree } from '@codemirror/language';
import { Annotation, MapMode, StateEffect, StateField, Transaction, type ChangeDesc } from '@codemirror/state';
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

function isEntering(transaction: Transaction): boolean {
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
  if (!docChanged) return newSelection.eq(startState.selection) ? run : null;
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
  const next =
    run !== null && isEdit
      ? mapRun(fromOffset(run, startState.doc.lineAt(end).from), changes)
      : {
          base: ensureSyntaxTree(startState, startState.doc.lineAt(end).to, PARSING_MS_MAX) ?? syntaxTree(startState),
          changes: changes.desc,
          entered: [],
          made: [],
          escapes: [],
        };
  return isEntering(transaction)
    ? { ...next, entered: joined([...next.entered, ...inserted]) }
    : { ...next, made: joined([...next.made, ...inserted]) };
}

/** The earlier lines of a paste are settled, so that a keystroke costs no more than its line. */
function fromOffset(run: Run, start: number): Run {
  const entered = run.entered
    .filter(({ to }) => to > start)
    .map(({ from, to }) => ({ from: Math.max(from, start), to }));
  return { ...run, entered, escapes: run.escapes.filter((at) => at >= start) };
}

export function mapRun({ base, changes, entered, made, escapes }: Run, by: ChangeDesc): Run {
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
    escapes: mapSpans(escapes.map((from) => ({ from, to: from + 1 }))).map(({ from }) => from),
  };
}

function mapOffsets(offsets: readonly number[], changes: ChangeDesc): readonly number[] {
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
