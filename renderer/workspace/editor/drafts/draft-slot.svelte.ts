/**
 * Keeps the draft of one text or table in `localStorage`. Each window has its own item, so two windows that show the
 * same key do not overwrite each other. The item of a closed window is adopted by the next window, and is removed only
 * after that window has stored, saved or discarded its content.
 */
import type { WindowPresence } from '../../../client/window-presence.ts';
import { readStoredItems, parseDraft, POSTPONED_OWNER, removeIfUnchanged } from './drafts.ts';
import type { DraftFormat, DraftStorage, StoredItem } from './drafts.ts';

const DEBOUNCE_MS = 250;

interface SlotOptions<T> {
  readonly storage: DraftStorage;
  readonly life: Pick<WindowPresence, 'id' | 'openWindowIds'>;
  readonly format: DraftFormat<T>;
  readonly prefix: string;
  /** Distinguishes slots of the same window. Without a suffix, a new slot reuses the previous slot's draft. */
  readonly suffix?: string;
}

export class DraftSlot<T> {
  readonly #options: SlotOptions<T>;
  readonly #item: string;
  /** The value last read or written here. Any other value is a predecessor's and must not be removed. */
  #stored: string | null = null;
  #adopted: readonly StoredItem[] = [];
  #isOutOfSpace = $state(false);
  #pending: (() => T | null) | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(options: SlotOptions<T>) {
    this.#options = options;
    this.#item = options.prefix + options.life.id + (options.suffix ?? '');
  }

  /** Whether the latest draft did not fit into the storage and exists only in memory. */
  get isOutOfSpace(): boolean {
    return this.#isOutOfSpace;
  }

  /** Whether any window has stored a draft. */
  get hasAny(): boolean {
    return readStoredItems(this.#options.storage, this.#options.prefix).length > 0;
  }

  /** Reads this window's own draft. */
  read(): T | null {
    this.#stored = this.#options.storage.getItem(this.#item);
    return parseDraft(this.#options.format, this.#stored);
  }

  /** Takes over at most `max` drafts of closed windows. */
  async adopt(max = Infinity): Promise<readonly T[]> {
    const { storage, life, format, prefix } = this.#options;
    const owners = [POSTPONED_OWNER, ...(await life.openWindowIds())];
    const found = readStoredItems(storage, prefix)
      .filter(({ item }) => !owners.some((id) => item.startsWith(prefix + id)))
      .flatMap((item) => {
        const draft = parseDraft(format, item.stored);
        return draft === null ? [] : [{ ...item, draft }];
      })
      .slice(0, max);
    this.#adopted = found;
    return found.map(({ draft }) => draft);
  }

  /** Stores the draft after a pause in typing. `null` removes it. */
  storeSoon(draft: () => T | null): void {
    this.#pending = draft;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.flush(), DEBOUNCE_MS);
  }

  /** Stores the pending draft, or the given one, now. */
  flush(draft: T | null | undefined = this.#pending?.()): void {
    if (draft === undefined) return;
    this.#pending = undefined;
    clearTimeout(this.#timer);
    if (draft === null) this.#remove();
    else this.#store(draft);
  }

  /** Removes the stored draft if it has been saved. A draft of later edits stays. */
  removeIf(isSaved: (draft: T) => boolean): void {
    const { storage, format } = this.#options;
    const draft = parseDraft(format, storage.getItem(this.#item) ?? this.#adopted[0]?.stored ?? null);
    if (this.#isOutOfSpace || (draft !== null && isSaved(draft))) this.#remove();
  }

  /** If the storage is full, typing continues and the previous draft stays. */
  #store(draft: T): void {
    if (this.#tryStore(draft)) return void this.#removeAdopted();
    if (this.#adopted.length === 0) return;
    // Storage may be too full for both the new draft and the adopted drafts. Remove the adopted ones, and restore them
    // if storing still fails.
    const removed = this.#removeAdopted();
    if (this.#tryStore(draft)) return;
    for (const item of removed) this.#trySet(item);
    this.#adopted = removed;
  }

  #tryStore(draft: T): boolean {
    for (const stored of this.#options.format.encode(draft)) {
      const fits = this.#trySet({ item: this.#item, stored });
      this.#isOutOfSpace = !fits;
      if (!fits) continue;
      this.#stored = stored;
      return true;
    }
    return false;
  }

  #trySet({ item, stored }: StoredItem): boolean {
    try {
      this.#options.storage.setItem(item, stored);
      return true;
    } catch {
      return false;
    }
  }

  #remove(): void {
    this.#isOutOfSpace = false;
    if (this.#stored !== null) removeIfUnchanged(this.#options.storage, { item: this.#item, stored: this.#stored });
    this.#removeAdopted();
  }

  #removeAdopted(): readonly StoredItem[] {
    const removed = this.#adopted.filter((item) => removeIfUnchanged(this.#options.storage, item));
    this.#adopted = [];
    return removed;
  }
}
