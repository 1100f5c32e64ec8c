/**
 * The draft of one key. Each window has its own entry in the browser's storage, so two that show one key keep apart what each of
 * them owes. An entry whose window is gone is shown again by the next one, and stays until that has kept, saved or discarded it.
 */
import type { KeyName } from '../../../main/contract/index.ts';
import { draftOf, entryOf, removeIf, type Draft } from './drafts.ts';
import type { WindowLife } from '../../client/window-life.ts';

const PAUSE_MS = 250;

export class DraftSlot {
  readonly #life: Pick<WindowLife, 'id' | 'living'>;
  readonly #entry: string;
  readonly #own: string;
  /** What is stored there, as far as this page knows: the one before it may have put something back. */
  #known: string | null = null;
  /** What a window that is gone has left. */
  #adopted: { readonly entry: string; readonly stored: string } | undefined;
  #isBehind = $state(false);
  #pending: (() => Draft | null) | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(life: Pick<WindowLife, 'id' | 'living'>, team: string, name: KeyName) {
    this.#life = life;
    this.#entry = entryOf(team, name);
    this.#own = this.#entry + life.id;
  }

  /** What was typed last had no room: it lives in the window only. */
  get isBehind(): boolean {
    return this.#isBehind;
  }

  async find(): Promise<Draft | null> {
    this.#known = stored(this.#own);
    if (this.#known !== null) return draftOf(this.#known);
    const living = await this.#life.living();
    for (const entry of entries()) {
      if (!entry.startsWith(this.#entry) || living.has(entry.slice(this.#entry.length))) continue;
      const left = stored(entry);
      const draft = draftOf(left);
      if (left === null || draft === null) continue;
      this.#adopted = { entry, stored: left };
      return draft;
    }
    return null;
  }

  /** After a pause in typing; `null` means that nothing is left to keep. */
  keepSoon(draft: () => Draft | null): void {
    this.#pending = draft;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.flush(), PAUSE_MS);
  }

  flush(): void {
    const draft = this.#pending?.();
    if (draft === undefined) return;
    this.#pending = undefined;
    clearTimeout(this.#timer);
    if (draft === null) this.#remove();
    else this.#store(draft);
  }

  /** A draft of something else, typed since, stays. */
  dropSaved(text: string): void {
    const kept = draftOf(stored(this.#own) ?? this.#adopted?.stored ?? null);
    if (this.#isBehind || kept?.text === text) this.#remove();
  }

  drop(): void {
    this.#pending = undefined;
    clearTimeout(this.#timer);
    this.#remove();
  }

  /** A full storage is no reason to stop typing: the text then lives in the window only, and what was stored before stays. */
  #store(whole: Draft): void {
    const { sent: _sent, ...shorter } = whole;
    const { saved: _saved, ...shortest } = shorter;
    for (const value of [whole, shorter, shortest]) {
      const text = JSON.stringify(value);
      try {
        localStorage.setItem(this.#own, text);
        [this.#known, this.#isBehind] = [text, false];
        this.#dropAdopted();
        return;
      } catch {
        this.#isBehind = true;
      }
    }
  }

  #remove(): void {
    this.#isBehind = false;
    if (this.#known !== null) removeIf(this.#own, this.#known);
    this.#dropAdopted();
  }

  #dropAdopted(): void {
    if (this.#adopted !== undefined) removeIf(this.#adopted.entry, this.#adopted.stored);
    this.#adopted = undefined;
  }
}

function stored(entry: string): string | null {
  try {
    return localStorage.getItem(entry);
  } catch {
    return null;
  }
}

function entries(): readonly string[] {
  return Array.from({ length: localStorage.length }, (_, at) => localStorage.key(at) ?? '');
}
