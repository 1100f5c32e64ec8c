/**
 * Letters that come before the editor of a new note is there: its code and its text are still on their way. A field
 * that nobody sees takes them, so that none is lost and none is taken for a shortcut.
 */
import type { KeyName } from '../../../main/contract/index.ts';
import { visible } from '../../../main/shared/visible.ts';
import { createContext } from 'svelte';

/** Long enough for the next letter of somebody who writes on, short enough for somebody who reads why it does not go on. */
const PAUSE_MS = 1_000;

export class TypedAhead {
  #taking: { name: KeyName; readonly field: HTMLTextAreaElement } | undefined;

  /** From now on, for the editor of this key. */
  begin(name: KeyName): void {
    this.end();
    const field = document.createElement('textarea');
    field.className = 'visually-hidden';
    // Below the page, where it would stand, each letter would scroll the page to it.
    field.style.position = 'fixed';
    field.style.top = '0';
    field.setAttribute('aria-label', `Text of ${visible(name.key)}`);
    field.addEventListener('keydown', (event) => {
      if (event.key === 'Escape') this.end();
      else if (event.key === 'Tab') stay(event, field);
    });
    document.body.append(field);
    field.focus({ preventScroll: true });
    this.#taking = { name, field };
  }

  get hasFocus(): boolean {
    return this.#taking !== undefined && document.activeElement === this.#taking.field;
  }

  /** Does somebody write here? Whoever has written nothing yet does so within a moment, or means something else. */
  async isWriting(): Promise<boolean> {
    const field = this.#taking?.field;
    if (field === undefined || field.value !== '') return field !== undefined;
    return new Promise((resolve) => {
      const timer = setTimeout(() => resolve(false), PAUSE_MS);
      const answer = (isWriting: boolean): void => {
        clearTimeout(timer);
        resolve(isWriting);
      };
      field.addEventListener('input', () => answer(true), { once: true });
      field.addEventListener('blur', () => answer(false), { once: true });
    });
  }

  /** The key got another name than was wished for. */
  rename(name: KeyName): void {
    if (this.#taking !== undefined) this.#taking.name = name;
  }

  /** What was typed for this key, once; `null`: its editor was not waited for. */
  take({ bucket, key }: KeyName): string | null {
    const taking = this.#taking;
    if (taking?.name.bucket !== bucket || taking.name.key !== key) return null;
    this.end();
    return taking.field.value;
  }

  end(): void {
    this.#taking?.field.remove();
    this.#taking = undefined;
  }
}

/** Tab leads to the next field of a record. There is none yet, and out of here the letters behind it would be shortcuts. */
function stay(event: KeyboardEvent, field: HTMLTextAreaElement): void {
  event.preventDefault();
  if (!event.shiftKey) field.setRangeText('\n', field.selectionStart, field.selectionEnd, 'end');
}

/** Puts into a field what was typed before it was there. */
export function typeInto(field: Element | null | undefined, words: string | null): void {
  const isText = field instanceof HTMLTextAreaElement || (field instanceof HTMLInputElement && field.type === 'text');
  if (!isText || words === null || words === '') return;
  field.value += words.replaceAll('\n', ' ');
  field.dispatchEvent(new InputEvent('input', { bubbles: true }));
}

export const [getTypedAhead, setTypedAhead] = createContext<TypedAhead>();
