/** Keyboard shortcuts and focus movement of the merge screen. Only Ctrl+Enter and Esc work while typing. */
import type { Decision } from '../../../main/shared/merge/decision.ts';
import { bothOf } from './model/keep-both.ts';
import type { MergeModel } from './model/merge-model.ts';
import { dotAt } from './model/outcome.ts';
import type { Choice } from './model/resolution.ts';
import type { Merge } from './merge.svelte.ts';
import { isTyping } from '../../ui/dialogs/layers.ts';

export interface MergeNavigation {
  readonly leave: () => void;
  /** Opens the next or previous conflict. */
  readonly next: (step: 1 | -1) => void;
  readonly focus: (id: string) => void;
  readonly focusSave: () => void;
  readonly beside: (id: string, step: 1 | -1) => boolean;
  readonly edit: (id: string) => boolean;
  /** True if a dialog or other layer above the screen handles this key. */
  readonly isCovered: (event: KeyboardEvent) => boolean;
}

/** Two digits typed within this time form one number. */
const DIGITS_MS = 900;

export function mergeKeys(merge: Merge, moves: MergeNavigation): (event: KeyboardEvent) => void {
  const numbers = new DigitReader();
  return (event) => {
    if (event.defaultPrevented || moves.isCovered(event) || belongsToPane(event)) return;
    if ((event.ctrlKey || event.metaKey) && event.key === 'Enter') void merge.save();
    else if (event.key === 'Escape') escape(event, moves);
    else if (isTyping(event) || !(takesAll(event, merge) || plainKey(event, merge, moves, numbers))) return;
    event.preventDefault();
  };
}

/** Arrow keys scroll a preview or the comments, and Ctrl+Enter in the comments never saves the merge. */
function belongsToPane({ key, target }: KeyboardEvent): boolean {
  if (!(target instanceof HTMLElement)) return false;
  if (key.startsWith('Arrow')) return target.closest('[data-scrolls]') !== null;
  return key === 'Enter' && target.closest('[data-comments]') !== null;
}

/** Shift+digit. Uses `code`, because the shifted character depends on the keyboard layout. */
function takesAll({ code, shiftKey }: KeyboardEvent, merge: Merge): boolean {
  const digit = shiftKey ? /^Digit(\d)$/.exec(code)?.[1] : undefined;
  if (digit === undefined || Number(digit) > (merge.model?.columns.length ?? 0)) return false;
  merge.takeAll(Number(digit));
  return true;
}

/** Reads two-digit version numbers: `1` chooses version 1, and a following `2` corrects the choice to 12. */
export class DigitReader {
  #before = 0;
  #untilMs = 0;

  read(digit: number, atMs: number, most: number): number {
    const joined = this.#before * 10 + digit;
    const goesOn = this.#before > 0 && atMs < this.#untilMs && joined <= most;
    this.#before = goesOn ? 0 : digit;
    this.#untilMs = atMs + DIGITS_MS;
    return goesOn ? joined : digit;
  }

  /** True if a second digit could still change the last number. */
  isIncomplete(most: number): boolean {
    return this.#before > 0 && this.#before * 10 <= most;
  }
}

/** Esc leaves the text field if one has the focus, or else the screen. The draft is kept. */
function escape(event: KeyboardEvent, moves: MergeNavigation): void {
  if (event.target instanceof HTMLElement && isTyping(event)) event.target.blur();
  else moves.leave();
}

function plainKey(event: KeyboardEvent, merge: Merge, moves: MergeNavigation, numbers: DigitReader): boolean {
  switch (event.key) {
    case 'j':
    case 'ArrowDown':
      return step(merge, moves, 1);
    case 'k':
    case 'ArrowUp':
      return step(merge, moves, -1);
    case 'n':
      if (merge.phase === 'saved') moves.next(1);
      else nextOpen(merge, moves);
      return true;
    case '[':
      moves.next(-1);
      return true;
    case ']':
      moves.next(1);
      return true;
    case 'v':
      merge.switchLayout();
      return true;
    case 'a':
      merge.resetToAutomatic();
      return true;
    case 'u':
      if (merge.phase === 'saved') void merge.undoSave();
      else undoChoice(merge, moves);
      return true;
    default:
      return atDecision(event, merge, moves, numbers);
  }
}

function atDecision(event: KeyboardEvent, merge: Merge, moves: MergeNavigation, numbers: DigitReader): boolean {
  const { model, focused } = merge;
  const decision = model?.decisions.find(({ id }) => id === focused);
  if (model === null || decision === undefined) return false;
  if (event.key === 'ArrowRight') return moves.beside(decision.id, 1);
  if (event.key === 'ArrowLeft') return moves.beside(decision.id, -1);
  if (event.key === 'e') return moves.edit(decision.id);
  if (event.key !== 'Backspace') return answer(event, merge, moves, { model, decision, numbers });
  merge.clear(decision.id);
  moves.focus(decision.id);
  return true;
}

/** Returns to the decision whose answer is undone. */
function undoChoice(merge: Merge, moves: MergeNavigation): void {
  const before = merge.resolution.choices;
  merge.undoChoice();
  const changed = merge.model?.decisions.find(({ id }) => before[id] !== merge.resolution.choices[id]);
  if (changed !== undefined) moves.focus(changed.id);
}

interface Place {
  readonly model: MergeModel;
  readonly decision: Decision;
  readonly numbers: DigitReader;
}

/** Chooses, and moves on to the next open decision or else to Save. A held key answers only once. */
function answer(event: KeyboardEvent, merge: Merge, moves: MergeNavigation, place: Place): boolean {
  if (event.repeat || event.ctrlKey || event.metaKey || merge.phase !== 'merging') return false;
  const { model, decision, numbers } = place;
  const isDigit = /^\d$/.test(event.key);
  const choice = isDigit ? numbered(event, place) : lettered(event.key, decision);
  if (choice === undefined) return isDigit;
  merge.choose(decision.id, choice);
  if (isDigit && numbers.isIncomplete(model.columns.length)) moves.focus(decision.id);
  else if (merge.canSave) moves.focusSave();
  else nextOpen(merge, moves);
  return true;
}

function numbered(event: KeyboardEvent, { model, decision, numbers }: Place): Choice | undefined {
  const number = numbers.read(Number(event.key), event.timeStamp, model.columns.length);
  if (number === 0) return decision.base === undefined ? undefined : { take: 'base' };
  const dot = dotAt(model, number - 1);
  const barred = decision.cells[number - 1]?.is === 'deleted' && decision.kind !== 'existence';
  return dot === undefined || barred ? undefined : { take: 'sibling', dot };
}

function lettered(key: string, decision: Decision): Choice | undefined {
  switch (key) {
    case 'b':
      if (decision.kind === 'whole') return { take: 'all' };
      return bothOf(decision) === undefined ? undefined : { take: 'both' };
    case '+':
    case 's':
      return decision.sum === undefined ? undefined : { take: 'sum' };
    case 'x':
      return decision.kind === 'field' ? { take: 'absent' } : undefined;
    default:
      return undefined;
  }
}

function step({ model, focused }: Merge, moves: MergeNavigation, by: 1 | -1): boolean {
  const ids = model?.decisions.map(({ id }) => id) ?? [];
  const next = ids[Math.max(0, Math.min(ids.length - 1, ids.indexOf(focused ?? '') + by))];
  if (next !== undefined) moves.focus(next);
  return true;
}

/** Focuses the next open decision, wrapping around at the end. */
export function nextOpen(merge: Merge, moves: Pick<MergeNavigation, 'focus'>): boolean {
  const decisions = merge.model?.decisions ?? [];
  const at = decisions.findIndex(({ id }) => id === merge.focused);
  const around = [...decisions.slice(at + 1), ...decisions.slice(0, at + 1)];
  const next = around.find((decision) => ['open', 'invalid'].includes(merge.markOf(decision)));
  if (next !== undefined) moves.focus(next.id);
  return true;
}

const STOPS = '[data-decision], button:not(:disabled), textarea';

/** The row or card element of a decision. */
function placeOf(root: HTMLElement | undefined, id: string): HTMLElement | null {
  return root?.querySelector<HTMLElement>(`[data-place="${CSS.escape(id)}"]`) ?? null;
}

export function focusPlace(root: HTMLElement | undefined, id: string): void {
  const place = placeOf(root, id);
  const stop =
    place?.matches('[data-decision]') === true ? place : place?.querySelector<HTMLElement>('[data-decision]');
  stop?.focus({ preventScroll: true });
  place?.scrollIntoView({ block: 'nearest' });
}

/** Moves the focus to the adjacent control in a row or card. Returns false if there is none. */
export function focusBeside(root: HTMLElement | undefined, id: string, step: 1 | -1): boolean {
  const place = placeOf(root, id);
  const stops =
    place === null
      ? []
      : [...(place.matches('[data-decision]') ? [place] : []), ...place.querySelectorAll<HTMLElement>(STOPS)];
  const at = stops.findIndex((stop) => stop === document.activeElement);
  const next = at < 0 ? undefined : stops[at + step];
  next?.focus();
  next?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  return next !== undefined;
}

export function editResult(root: HTMLElement | undefined, id: string): boolean {
  const cell = placeOf(root, id)?.querySelector<HTMLElement>('[data-testid="result-cell"]') ?? null;
  cell?.click();
  return cell !== null;
}
