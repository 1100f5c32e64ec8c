/** Holds the keys that are typed while their cell does not exist yet, and replays them in order once it does. */

const EDITING_KEYS = ['Tab', 'Enter', 'Escape', 'Backspace', 'ArrowUp', 'ArrowDown'];

export class TypeAhead {
  #ready: Promise<boolean> | undefined;

  /** @param ready Resolves to true when the cell has the focus. False discards the keys, and so does a click. */
  holdUntil(ready: Promise<boolean>): void {
    const isHolding = this.#ready !== undefined;
    // A replayed key may add another record, whose cell the remaining keys wait for.
    this.#ready = ready;
    if (!isHolding) void this.#hold();
  }

  async #hold(): Promise<void> {
    const keys: KeyboardEvent[] = [];
    const holding = new AbortController();
    const options = { capture: true, signal: holding.signal };
    const hold = (event: KeyboardEvent): void => {
      if (!event.isTrusted || !(isCharacter(event) || EDITING_KEYS.includes(event.key))) return;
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
    }
  }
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
  if (key === 'Backspace') target.value = target.value.replace(/.$/u, '');
  else if (key.length === 1) target.value += key;
  else return;
  target.dispatchEvent(new InputEvent('input', { bubbles: true }));
}
