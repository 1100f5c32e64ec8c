/**
 * Keyboard shortcuts and focus movement of the merge screen. Only Ctrl+Enter and Esc work while typing.
 *
 * The keys follow what is rendered, so they cannot choose an option that is not shown. `data-place` marks a question,
 * `data-decision` its focusable element, and `data-shortcut` the key of a radio button.
 */
import { shortcutKey } from '../../ui/keyboard/shortcut-key.ts';
import type { Merge } from './merge.svelte.ts';
import { isTyping } from '../../ui/dialogs/layers.ts';

export interface MergeNavigation {
  /** The element that contains the questions. */
  readonly root: () => HTMLElement | undefined;
  readonly leave: () => void;
  /** Opens the next or previous conflict. */
  readonly next: (step: 1 | -1) => void;
  readonly focus: (id: string) => void;
  readonly focusSave: () => void;
  /** True if a dialog or other layer above the screen handles this key. */
  readonly isCovered: (event: KeyboardEvent) => boolean;
}

/** Two digits typed within this time form one number. */
const DIGITS_MS = 900;

export function mergeKeys(merge: Merge, moves: MergeNavigation): (event: KeyboardEvent) => void {
  const numbers = new DigitReader();
  return (event) => {
    if (event.defaultPrevented || moves.isCovered(event) || belongsToPane(event)) return;
    if (isSaveShortcut(event)) void merge.save();
    else if (event.key === 'Escape') escape(event, moves);
    else if (isTyping(event) || !plainKey(event, merge, moves, numbers)) return;
    event.preventDefault();
  };
}

export function isSaveShortcut({ ctrlKey, metaKey, key }: KeyboardEvent): boolean {
  return (ctrlKey || metaKey) && key === 'Enter';
}

/** Arrow keys scroll a preview or the comments, and Ctrl+Enter in the comments never saves the merge. */
function belongsToPane({ key, target }: KeyboardEvent): boolean {
  if (!(target instanceof HTMLElement)) return false;
  if (key.startsWith('Arrow')) return target.closest('[data-scrolls]') !== null;
  return key === 'Enter' && target.closest('[data-comments]') !== null;
}

/** Reads two-digit option numbers: `1` chooses option 1, and a following `2` corrects the choice to 12. */
export class DigitReader {
  #before = 0;
  #untilMs = 0;

  read(digit: number, atMs: number, most: number): number {
    const joined = this.#before * 10 + digit;
    const goesOn = this.#before > 0 && atMs < this.#untilMs && joined <= most;
    this.#before = goesOn || digit * 10 > most ? 0 : digit;
    this.#untilMs = atMs + DIGITS_MS;
    return goesOn ? joined : digit;
  }

  /** True if a second digit could still change the last number. */
  get isIncomplete(): boolean {
    return this.#before > 0;
  }
}

/** Esc leaves the text field if one has the focus, or else the screen. The draft is kept. */
function escape(event: KeyboardEvent, moves: MergeNavigation): void {
  if (event.target instanceof HTMLElement && isTyping(event)) event.target.blur();
  else moves.leave();
}

function plainKey(event: KeyboardEvent, merge: Merge, moves: MergeNavigation, numbers: DigitReader): boolean {
  switch (shortcutKey(event)) {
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
    case 'u':
      if (merge.phase === 'saved') void merge.undoSave();
      else undoChoice(merge, moves);
      return true;
    default:
      return atQuestion(event, merge, moves, numbers);
  }
}

function atQuestion(event: KeyboardEvent, merge: Merge, moves: MergeNavigation, numbers: DigitReader): boolean {
  const question = merge.questionOf(merge.focused ?? '');
  const place = question && placeOf(moves.root(), question.id);
  if (!place || merge.phase !== 'merging') return false;
  switch (shortcutKey(event)) {
    case 'ArrowLeft':
    case 'ArrowRight':
      (place.querySelector<HTMLElement>(':checked') ?? optionOf(place, '1'))?.focus();
      return true;
    case 'e':
      place.querySelector<HTMLElement>('[data-testid="result-cell"]')?.click();
      return true;
    case 'Backspace':
      merge.reset(question);
      moves.focus(question.id);
      return true;
    default:
      if (!chooseByKey(event, place, numbers)) return false;
      if (numbers.isIncomplete && isNumber(shortcutKey(event))) moves.focus(question.id);
      else if (merge.canSave) moves.focusSave();
      else nextOpen(merge, moves);
      return true;
  }
}

/** Returns false if the question has no option with this key. A held key answers only once. */
function chooseByKey(event: KeyboardEvent, place: HTMLElement, numbers: DigitReader): boolean {
  if (event.repeat) return false;
  const key = shortcutKey(event);
  const shortcuts = [...place.querySelectorAll<HTMLElement>('[data-shortcut]')].map(
    ({ dataset }) => dataset['shortcut'] ?? '',
  );
  const most = Math.max(0, ...shortcuts.filter(isNumber).map(Number));
  const option = optionOf(place, isNumber(key) ? String(numbers.read(Number(key), event.timeStamp, most)) : key);
  option?.click();
  return option !== null;
}

function isNumber(key: string): boolean {
  return /^\d+$/.test(key);
}

function optionOf(place: HTMLElement, shortcut: string): HTMLElement | null {
  return place.querySelector<HTMLElement>(`[data-shortcut="${CSS.escape(shortcut)}"]`);
}

/** Returns to the question whose answer is undone. */
function undoChoice(merge: Merge, moves: MergeNavigation): void {
  const before = merge.resolution.choices;
  merge.undoChoice();
  const changed = merge.model?.decisions.find(({ id }) => before[id] !== merge.resolution.choices[id]);
  const question = changed && merge.questionOf(changed.id);
  if (question !== undefined) moves.focus(question.id);
}

function step({ focused }: Merge, moves: MergeNavigation, by: 1 | -1): boolean {
  const places = moves.root()?.querySelectorAll<HTMLElement>('[data-place]') ?? [];
  const ids = [...places].map(({ dataset }) => dataset['place']);
  const next = ids[Math.max(0, Math.min(ids.length - 1, ids.indexOf(focused ?? '') + by))];
  if (next !== undefined) moves.focus(next);
  return true;
}

/** Focuses the next open question, wrapping around at the end. */
export function nextOpen(merge: Merge, moves: Pick<MergeNavigation, 'focus'>): void {
  const questions = [...merge.questions, ...merge.automatic];
  const at = questions.findIndex(({ id }) => id === merge.focused);
  const next = [...questions.slice(at + 1), ...questions].find((question) => merge.isOpen(question));
  if (next !== undefined) moves.focus(next.id);
}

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
