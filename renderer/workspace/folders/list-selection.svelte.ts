/** The entries of a list that the user chose for one action. The list's cursor is separate: `BucketBrowser.selected`. */
import { listEntryId, type ListEntry } from '../../client/key-tree.ts';
import type { BucketBrowser } from './bucket-browser.svelte.ts';

type List = Pick<BucketBrowser, 'entries' | 'selected' | 'selectedIndex' | 'select' | 'readAll'>;

export class ListSelection {
  readonly #list: List;
  #ids = $state.raw<ReadonlySet<string>>(new Set());
  /** The entry where a range starts, and the entries that were chosen before the range. */
  #anchor: { readonly id: string; readonly others: ReadonlySet<string> } | null = null;
  /** A plain click or tap toggles an entry instead of opening it. */
  togglesOnClick = $state(false);

  /** The chosen entries that are still listed, in the list's order. */
  readonly entries = $derived.by(() =>
    this.#ids.size === 0 ? [] : this.#list.entries.filter((entry) => this.has(entry)),
  );
  readonly isActive = $derived(this.togglesOnClick || this.entries.length > 0);
  /** The entries that an action applies to: the chosen ones, or else the one at the cursor. */
  readonly targets = $derived.by(() => {
    const { selected } = this.#list;
    return this.isActive || selected === null ? this.entries : [selected];
  });

  constructor(list: List) {
    this.#list = list;
  }

  has(entry: ListEntry): boolean {
    return this.#ids.has(listEntryId(entry));
  }

  toggle(index: number): void {
    const entry = this.#list.entries[index];
    if (entry === undefined) return;
    const ids = new Set(this.entries.map(listEntryId));
    if (!ids.delete(listEntryId(entry))) ids.add(listEntryId(entry));
    [this.#ids, this.#anchor] = [ids, { id: listEntryId(entry), others: ids }];
    this.#list.select(index);
  }

  /** Toggles an entry. The first call also chooses the entry at the cursor, as file managers do. */
  add(index: number): void {
    if (!this.isActive && index !== this.#list.selectedIndex) this.toggle(this.#list.selectedIndex);
    this.toggle(index);
  }

  /** Chooses the range from the anchor to `index`, in place of the previous range. */
  extendTo(index: number): void {
    const { entries, selectedIndex } = this.#list;
    const to = Math.max(0, Math.min(index, entries.length - 1));
    const anchored = this.isActive ? entries.findIndex((entry) => listEntryId(entry) === this.#anchor?.id) : -1;
    const from = [anchored, selectedIndex].find((at) => at >= 0) ?? to;
    const first = entries[from];
    if (first === undefined) return;
    const others = anchored >= 0 ? (this.#anchor?.others ?? new Set<string>()) : new Set(this.entries.map(listEntryId));
    this.#anchor = { id: listEntryId(first), others };
    this.#ids = new Set([...others, ...entries.slice(Math.min(from, to), Math.max(from, to) + 1).map(listEntryId)]);
    this.#list.select(to);
  }

  /** Loads the rest of the list and chooses every entry. Chooses nothing if the list cannot be loaded. */
  async chooseAll(): Promise<void> {
    if (!(await this.#list.readAll())) return;
    [this.#ids, this.#anchor] = [new Set(this.#list.entries.map(listEntryId)), null];
  }

  clear(): void {
    [this.#ids, this.#anchor, this.togglesOnClick] = [new Set(), null, false];
  }
}
