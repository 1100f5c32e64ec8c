/**
 * A text with an undo history that covers only the user's own edits.
 *
 * External text enters through `opened` and `received` and adds no step. If others have edited the text since a step,
 * undoing that step is a three-way merge:
 *
 *      start of the step ──changes──▶ end of the step        common    mine
 *            ▲
 *            │ apart
 *       current text ───────────────▶ text after undo        theirs    merged
 *
 * Undo therefore never produces a value that nobody wrote. A step that conflicts with remote edits is refused. It
 * stays until an earlier step is applied, because the conflicting edit may itself be undone.
 *
 * If all of those edits were seen being typed in a note, the step is rebased over their splices instead.
 */
import {
  apply,
  changesFromSplices,
  endOfLastChange,
  invert,
  isNoChange,
  compose,
  replacement,
  splicesOf,
  type Changes,
  type Splice,
} from '../../../main/shared/merge/changes.ts';
import { asMerged } from './interleave.ts';
import { mergeEditorText, type Sides } from './merge-text.ts';
import { mapOffset } from './rebase.ts';
import { undoTyping } from './undo-typing.ts';

/** An undo step in `past`, or a redo step in `future`. */
interface Step {
  /** Stays the same through undo, redo and rebasing. The parts of a step that was split share it. */
  readonly id: number;
  /** Names the edited part. Consecutive typing in the same part extends the step. */
  readonly what: string;
  /** The changes from the current text, or from the end of the step applied before this one, to this step's start. */
  readonly apart: Changes;
  /** Whether `apart` consists of exact splices, and of no diff. */
  readonly isTyped?: boolean;
  readonly changes: Changes;
  /** The changes from this step's start to the text that was last saved while the step was still growing. */
  readonly saved?: Changes;
  /** The cursor at this step's start. Only a step whose edits cancel out needs it. */
  readonly cursor?: number;
}

type Format = Pick<Sides, 'contentType' | 'declared'>;

export interface UndoHistory {
  readonly text: string;
  /** Determines how steps are merged with remote edits. */
  readonly format: Format;
  /** The undo stack. */
  readonly past: readonly Step[];
  /** The redo stack. */
  readonly future: readonly Step[];
}

export interface UndoResult {
  readonly edits: UndoHistory;
  readonly changes: Changes;
  /** The offset of the change. */
  readonly at: number;
}

/** A remote text and its common base with the local text. */
export type RemoteChange = Omit<Sides, 'mine'>;

const STEPS_MAX = 500;
/** Limit on the characters that all steps together delete and insert. */
const CHARACTERS_MAX = 4_000_000;
/** Maximum merges per operation, because merging a long list takes about 50 ms. */
const MERGES_MAX = 10;

let lastId = 0;

export function opened(text: string): UndoHistory {
  return { text, format: { contentType: '' }, past: [], future: [] };
}

/** With `goesOn`, the edit extends the last step if that step has the same `what`. */
export function edited(edits: UndoHistory, changes: Changes, what: string, goesOn: boolean): UndoHistory {
  if (isNoChange(changes)) return edits;
  const { past, future } = edits;
  const text = apply(edits.text, changes);
  const last = past.at(-1);
  const isSame = goesOn && future.length === 0 && last?.what === what && isNoChange(last.apart);
  const back = invert(changes);
  const step = isSame
    ? {
        ...last,
        apart: changesFromSplices(text, []),
        changes: compose(back, last.changes),
        cursor: endOfLastChange(changes),
        ...(last.saved && { saved: compose(back, last.saved) }),
      }
    : stepFrom(text, { id: (lastId += 1), what }, back);
  return { ...edits, text, past: bounded([...(isSame ? past.slice(0, -1) : past), step]), future: [] };
}

/** Records that the current text is being saved. */
export function withSavePoint(edits: UndoHistory): UndoHistory {
  const last = edits.past.at(-1);
  return last === undefined || !isNoChange(last.apart)
    ? edits
    : { ...edits, past: [...edits.past.slice(0, -1), { ...last, saved: last.apart }] };
}

/** Undoes a step and drops the later ones. Returns `undefined` if the step is gone, conflicts or changes nothing. */
export function undoEditStep(edits: UndoHistory, id = edits.past.at(-1)?.id): UndoResult | undefined {
  const turned = popStep(edits, upTo(edits.past, id), edits.future);
  return (
    turned && {
      edits: { ...edits, text: turned.text, past: turned.ahead, future: turned.behind },
      changes: turned.changes,
      at: turned.at,
    }
  );
}

export function redone(edits: UndoHistory, id = edits.future.at(-1)?.id): UndoResult | undefined {
  const turned = popStep(edits, upTo(edits.future, id), edits.past);
  return (
    turned && {
      edits: { ...edits, text: turned.text, past: turned.behind, future: turned.ahead },
      changes: turned.changes,
      at: turned.at,
    }
  );
}

/**
 * Rebases the history onto a remote change. Where the history passes through the common base, the remote text replaces
 * the base. Undoing all unsaved edits then yields the remote text, and an edit that both sides made is no longer a
 * step.
 * @param joined The merged text.
 */
export function received({ text, past, future }: UndoHistory, news: RemoteChange, joined: string): UndoHistory {
  const format = { contentType: news.contentType, declared: news.declared };
  const [back, forth] = [past, future].map((steps) => rebaseSteps(news, text, steps, joined));
  return { text: joined, format, past: back ?? [], future: forth ?? [] };
}

/** Like `received`, for a change of a note whose splices are known. */
export function receivedTyping(
  { text, past, future }: UndoHistory,
  format: Format,
  remote: readonly Splice[],
): UndoHistory {
  const changes = changesFromSplices(text, remote);
  const back = invert(changes);
  return { text: apply(text, changes), format, past: withGap(past, back, true), future: withGap(future, back, true) };
}

function popStep({ text, format }: UndoHistory, ahead: readonly Step[], behind: readonly Step[]) {
  const step = ahead.at(-1);
  const applied = step && applyStep(text, step, format);
  if (step === undefined || applied === undefined) return undefined;
  const { changes, gap, isTyped, at = endOfLastChange(changes) } = applied;
  const after = apply(text, changes);
  return {
    text: after,
    changes,
    ahead: withGap(ahead.slice(0, -1), gap, isTyped),
    behind: [...behind, { ...stepFrom(after, step, invert(changes)), cursor: at }],
    at,
  };
}

interface AppliedStep {
  /** The step's changes of the current text. */
  readonly changes: Changes;
  /** The changes from their result to the end of the step. */
  readonly gap: Changes;
  readonly isTyped: boolean;
  readonly at?: number;
}

/** Returns `undefined` if the step conflicts with remote edits, or these have reverted it. */
function applyStep(text: string, step: Step, format: Format): AppliedStep | undefined {
  // A letter that was typed and erased leaves a step that cannot conflict, and only returns the cursor.
  if (isNoChange(step.changes)) {
    const at = mapOffset(splicesOf(invert(step.apart)), step.cursor ?? 0, true);
    return { changes: changesFromSplices(text, []), gap: step.apart, isTyped: step.isTyped === true, at };
  }
  if (isNoChange(step.apart)) return { changes: step.changes, gap: [], isTyped: true };
  const common = apply(text, step.apart);
  const sides = { common, mine: apply(common, step.changes), theirs: text, ...format };
  const merged =
    step.isTyped === true
      ? undoTyping(sides, splicesOf(step.changes), splicesOf(invert(step.apart)))
      : asMerged(mergeEditorText(sides));
  if (merged === undefined || merged.text === text) return undefined;
  const { rebased } = merged;
  if (rebased === undefined) {
    const changes = replacement(text, merged.text);
    return { changes, gap: compose(invert(changes), compose(step.apart, step.changes)), isTyped: false };
  }
  return {
    changes: changesFromSplices(text, rebased.unsaved),
    gap: invert(changesFromSplices(sides.mine, rebased.remote)),
    isTyped: true,
    at: mapOffset(rebased.remote, endOfLastChange(step.changes), true),
  };
}

/** Drops the steps above the one with this id, whose changes then count as remote edits. */
function upTo(steps: readonly Step[], id: number | undefined): readonly Step[] {
  const top = steps.at(-1);
  if (top === undefined || !steps.some((step) => step.id === id)) return [];
  return top.id === id ? steps : upTo(withGap(steps.slice(0, -1), compose(top.apart, top.changes), top.isTyped), id);
}

/** @param way The changes from the current text to the text that the steps applied to. */
function withGap(steps: readonly Step[], way: Changes, isTyped = false): readonly Step[] {
  const next = steps.at(-1);
  if (next === undefined || isNoChange(way)) return steps;
  const wasTyped = next.isTyped === true || isNoChange(next.apart);
  return [...steps.slice(0, -1), { ...next, apart: compose(way, next.apart), isTyped: isTyped && wasTyped }];
}

function rebaseSteps(news: RemoteChange, text: string, steps: readonly Step[], joined: string): readonly Step[] {
  const { common, theirs } = news;
  const found = splitAt(common, text, steps);
  if (found === undefined) return withGap(steps, replacement(joined, text));
  const over: Step[] = [];
  let end = theirs;
  for (const [index, { step, from }] of found.unsaved.entries()) {
    const later = found.unsaved.length - 1 - index;
    if (later > MERGES_MAX) continue;
    const start = later === 0 ? joined : mergeEditorText({ ...news, mine: from });
    if (start === undefined || start === end) continue;
    over.push(stepFrom(start, step, replacement(start, end)));
    end = start;
  }
  return [...withGap(found.rest, replacement(theirs, common)), ...over];
}

interface SplitSteps {
  /** The steps that apply from the common base onward. */
  readonly rest: readonly Step[];
  /** The steps between the common base and the current text, oldest first, each with its starting text. */
  readonly unsaved: readonly { readonly step: Step; readonly from: string }[];
}

/**
 * Splits the steps at the common base. If they pass through it several times, the deepest occurrence counts, because
 * the steps in between cancel out.
 */
function splitAt(common: string, text: string, steps: readonly Step[]): SplitSteps | undefined {
  let [at, rest, unsaved] = [text, steps, [] as SplitSteps['unsaved']];
  let found: SplitSteps | undefined;
  for (;;) {
    if (at === common) found = { rest, unsaved };
    const step = rest.at(-1);
    if (step === undefined || !isNoChange(step.apart)) return found;
    const end = apply(at, step.changes);
    [rest, unsaved] = [rest.slice(0, -1), [{ step, from: at }, ...unsaved]];
    if (step.saved !== undefined && apply(at, step.saved) === common) {
      found = { rest: [...rest, stepFrom(common, step, replacement(common, end))], unsaved };
    }
    at = end;
  }
}

function stepFrom(text: string, { id, what }: Pick<Step, 'id' | 'what'>, changes: Changes): Step {
  return { id, what, apart: changesFromSplices(text, []), changes };
}

/** Enforces the limits by joining the two oldest steps, or by dropping the oldest if a remote edit separates them. */
function bounded(past: readonly Step[]): readonly Step[] {
  const [first, second, ...rest] = past;
  if (first === undefined || second === undefined) return past;
  const characters = past.reduce((sum, { apart, changes }) => sum + sizeOf(apart) + sizeOf(changes), 0);
  if (past.length <= STEPS_MAX && characters <= CHARACTERS_MAX) return past;
  return bounded([
    isNoChange(first.apart) ? { ...second, changes: compose(second.changes, first.changes) } : second,
    ...rest,
  ]);
}

function sizeOf(changes: Changes): number {
  return changes.reduce((sum, part) => sum + (part.do === 'keep' ? 0 : part.text.length), 0);
}
