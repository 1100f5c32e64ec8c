/**
 * Tracks whether a dialog, popover or menu was open when a key was pressed, in which case the screen must ignore the
 * key. The check runs in the capture phase, because Esc closes the layer before the screen's handler runs.
 */
import { hasCommandModifier } from '../keyboard/shortcut-key.ts';

export const OPEN_LAYER = '[role="dialog"], [role="menu"]';

export class Layers {
  readonly #covered = new WeakSet<Event>();

  constructor() {
    const note = (event: KeyboardEvent): void => {
      // Typed letters are never shortcuts. Skip the DOM query for them, which is slow in a long form.
      const isLetter = event.key.length === 1 && isTyping(event) && !(event.ctrlKey || event.metaKey || event.altKey);
      if (!isLetter && document.querySelector(OPEN_LAYER) !== null) this.#covered.add(event);
    };
    window.addEventListener('keydown', note, { capture: true });
  }

  /** Whether a layer was open when this key was pressed. */
  wasCovered(event: KeyboardEvent): boolean {
    return this.#covered.has(event);
  }

  /** Whether a modal dialog or drawer is open. */
  get hasDialog(): boolean {
    return document.querySelector('[aria-modal="true"]') !== null;
  }
}

/** Whether the key was pressed in a form field, or with a modifier. A radio button takes only its own keys. */
export function isTyping(event: KeyboardEvent): boolean {
  if (hasCommandModifier(event)) return true;
  const target = event.target;
  if (!(target instanceof HTMLElement)) return false;
  if (target.matches('[type="radio"]')) return /^(?:Arrow|Enter| )/.test(event.key);
  return target.isContentEditable || ['INPUT', 'TEXTAREA', 'SELECT'].includes(target.tagName);
}
