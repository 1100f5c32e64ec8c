/**
 * Captures what the user types while the editor of a new note is still loading. A hidden field takes the keystrokes, so
 * none is lost or treated as a shortcut.
 */
import type { KeyName } from '../../../../main/contract/index.ts';
import { visibleTitle } from '../../../../main/shared/meaning/rows.ts';
import { visibleText } from '../../../../main/shared/visible.ts';
import { createContext } from 'svelte';
import { hrefOf, parseRoute } from '../../../context/router.svelte.ts';
import { copyAndNotify, notify } from '../../../ui/feedback/notices.ts';
import { t } from '../messages.ts';

/** Longer than the gap between two keystrokes, but short enough not to delay a user who has stopped typing. */
const PAUSE_MS = 1_000;

export class TypedAhead {
  #capture: { name: KeyName; readonly field: HTMLTextAreaElement; readonly ended: AbortController } | undefined;

  /** Starts capturing keystrokes for this key's editor. @param text Text that was captured earlier. */
  begin(name: KeyName, text: string): void {
    this.end();
    const field = document.createElement('textarea');
    field.value = text;
    field.className = 'visually-hidden';
    // In normal flow the field would be below the page, and every keystroke would scroll to it.
    field.style.position = 'fixed';
    field.style.top = '0';
    field.setAttribute('aria-label', t('textOf', { key: visibleTitle(name.key) }));
    field.addEventListener('keydown', (event) => {
      if (event.key === 'Escape') this.end();
      else if (event.key === 'Tab') captureTab(event, field);
    });
    document.body.append(field);
    field.focus({ preventScroll: true });
    this.#capture = { name, field, ended: new AbortController() };
  }

  get hasFocus(): boolean {
    return this.#capture !== undefined && document.activeElement === this.#capture.field;
  }

  /** Whether the user has typed into the hidden field, or does so within `PAUSE_MS`. */
  async isTyping(): Promise<boolean> {
    const field = this.#capture?.field;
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

  /** Call when the page of the final key is about to open. If the user leaves that page early, a toast offers the text. */
  awaitEditor(name: KeyName): void {
    if (this.#capture === undefined) return;
    this.#capture.name = name;
    const address = hrefOf({ screen: 'keys', ...name });
    const onNavigate = (): void => {
      if (hrefOf(parseRoute(window.location.hash)) !== address) offerUnsaved(name, this.end());
    };
    window.addEventListener('hashchange', onNavigate, { signal: this.#capture.ended.signal });
  }

  /** Stops capturing and returns the text, or `null` if nothing was being captured for this key. */
  take({ bucket, key }: KeyName): string | null {
    const taking = this.#capture;
    if (taking?.name.bucket !== bucket || taking.name.key !== key) return null;
    return this.end();
  }

  /** Stops capturing and returns the text. */
  end(): string {
    const field = this.#capture?.field;
    field?.remove();
    this.#capture?.ended.abort();
    this.#capture = undefined;
    return field?.value ?? '';
  }
}

/**
 * Records Tab as a line break, which stands for the next field of a record. Leaving the hidden field would turn the
 * following keystrokes into shortcuts.
 */
function captureTab(event: KeyboardEvent, field: HTMLTextAreaElement): void {
  event.preventDefault();
  if (!event.shiftKey) field.setRangeText('\n', field.selectionStart, field.selectionEnd, 'end');
}

/** Shows captured text that no editor has received, until the user copies or dismisses it. */
export function offerUnsaved({ key }: KeyName, text: string): void {
  if (text.trim() === '') return;
  notify('error', t('typedNotSaved', { text: visibleText(text), key: visibleTitle(key) }), {
    label: t('copy'),
    onClick: () => void copyAndNotify(text, t('copied'), t('copyFailed', { text: visibleText(text) })),
    isLasting: true,
  });
}

/** Appends captured text to an input. */
export function typeInto(field: Element | null | undefined, words: string | null): void {
  const isText = field instanceof HTMLTextAreaElement || (field instanceof HTMLInputElement && field.type === 'text');
  if (!isText || words === null || words === '') return;
  field.value += words.replaceAll('\n', ' ');
  field.dispatchEvent(new InputEvent('input', { bubbles: true }));
}

export const [getTypedAhead, setTypedAhead] = createContext<TypedAhead>();
