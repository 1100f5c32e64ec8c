/** Holds the keys that are typed while their cell cannot take them, and replays them in order once it can. */

const EDITING_KEYS = [
  'Tab',
  'Enter',
  'Escape',
  'Backspace',
  'Delete',
  'F2',
  'ArrowUp',
  'ArrowDown',
  'ArrowLeft',
  'ArrowRight',
];

export class TypeAhead {
  #ready: Promise<boolean> | undefined;
  readonly #keys: KeyboardEvent[] = [];

  /** @param ready Resolves to true when the cell has the focus. False discards the keys, and so does a click. */
  holdUntil(ready: Promise<boolean>): void {
    const isHolding = this.#ready !== undefined;
    // A replayed key may add another record, whose cell the remaining keys wait for.
    this.#ready = ready;
    if (!isHolding) void this.#hold();
  }

  /** Like `holdUntil`, beginning with a key that is being dispatched. @returns false if that key is not held. */
  holdFrom(event: KeyboardEvent, ready: () => Promise<boolean>): boolean {
    if (!isHeld(event)) return false;
    event.preventDefault();
    this.#keys.unshift(event);
    this.holdUntil(ready());
    return true;
  }

  async #hold(): Promise<void> {
    const keys = this.#keys;
    const holding = new AbortController();
    const options = { capture: true, signal: holding.signal };
    const hold = (event: KeyboardEvent): void => {
      if (!event.isTrusted || !isHeld(event)) return;
      event.preventDefault();
      event.stopPropagation();
      keys.push(event);
    };
    window.addEventListener('keydown', hold, options);
    window.addEventListener('pointerdown', () => holding.abort(), options);
    try {
      while ((await this.#ready) === true && !holding.signal.aborted) {
        const key = keys.shift();
        if (key === undefined) return;
        replay(key);
        // The editor that a key opens takes the focus before the next task.
        await new Promise((resolve) => setTimeout(resolve));
      }
    } finally {
      holding.abort();
      this.#ready = undefined;
      keys.length = 0;
    }
  }
}

function isHeld(event: KeyboardEvent): boolean {
  return isCharacter(event) || EDITING_KEYS.includes(event.key);
}

/** Windows reports AltGr as Ctrl and Alt. */
function isCharacter({ key, ctrlKey, altKey, metaKey }: KeyboardEvent): boolean {
  return key.length === 1 && !metaKey && (!ctrlKey || altKey);
}

/** A synthetic key has no default action, so this function edits the text of an input itself. */
function replay({ key, shiftKey }: KeyboardEvent): void {
  const target = document.activeElement;
  const event = new KeyboardEvent('keydown', { key, shiftKey, bubbles: true, cancelable: true });
  if (target?.dispatchEvent(event) !== true || !(target instanceof HTMLInputElement)) return;
  const caret = target.selectionStart ?? target.value.length;
  const before = caret - (/.$/u.exec(target.value.slice(0, caret))?.[0].length ?? 0);
  const after = caret + (/^./u.exec(target.value.slice(caret))?.[0].length ?? 0);
  if (key === 'ArrowLeft') return target.setSelectionRange(before, before);
  if (key === 'ArrowRight') return target.setSelectionRange(after, after);
  if (key === 'Backspace') target.setRangeText('', before, caret, 'end');
  else if (key === 'Delete') target.setRangeText('', caret, after, 'end');
  else if (key.length === 1) target.setRangeText(key, caret, caret, 'end');
  else return;
  target.dispatchEvent(new InputEvent('input', { bubbles: true }));
}
