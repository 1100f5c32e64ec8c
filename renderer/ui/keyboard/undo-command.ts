import { shortcutKey } from './shortcut-key.ts';

export type Direction = 'undo' | 'redo';

const trackedFields = new WeakSet<EventTarget>();

/** Marks an input whose edits are steps of the window. The browser's own undo must not act on it. */
export function markTracked(field: EventTarget): void {
  trackedFields.add(field);
}

export function isTracked(field: EventTarget): boolean {
  return trackedFields.has(field);
}

/** Recognizes undo and redo from a keyboard shortcut, or from the input event that the system's Edit menu sends. */
export function undoCommandOf(event: KeyboardEvent | InputEvent): Direction | undefined {
  if (event instanceof InputEvent)
    return event.inputType === 'historyUndo' ? 'undo' : event.inputType === 'historyRedo' ? 'redo' : undefined;
  if (!(event.ctrlKey || event.metaKey) || event.altKey) return undefined;
  const letter = shortcutKey(event);
  if (letter === 'y' || (letter === 'z' && event.shiftKey)) return 'redo';
  return letter === 'z' ? 'undo' : undefined;
}

/** Runs the desktop's Edit ▸ Undo or Redo. The focused editor may handle it, then the window, and last the browser. */
export function undoFromMenu(direction: Direction): void {
  const inputType = direction === 'undo' ? 'historyUndo' : 'historyRedo';
  const event = new InputEvent('beforeinput', { inputType, bubbles: true, cancelable: true });
  if ((document.activeElement ?? document.body).dispatchEvent(event)) document.execCommand(direction);
}
