/** Tracks typing that the member has not stored yet. The member's "safe to close" verdict cannot include it. */
import { SvelteSet } from 'svelte/reactivity';

export interface TypingSource {
  /** Must be reactive. */
  readonly isUnsaved: () => boolean;
  /** Starts saving without the usual pause. */
  readonly save?: () => void;
}

export class UnsavedTyping {
  readonly #sources = new SvelteSet<TypingSource>();

  readonly isAny = $derived([...this.#sources].some(({ isUnsaved }) => isUnsaved()));
  /** Like `isAny`, without the drafts of closed editors, which may wait for days. */
  readonly isEditing = $derived([...this.#sources].some(({ isUnsaved, save }) => save !== undefined && isUnsaved()));

  /** @returns a function that removes the source. */
  add(source: TypingSource): () => void {
    this.#sources.add(source);
    return () => void this.#sources.delete(source);
  }

  saveAll(): void {
    for (const { save } of this.#sources) save?.();
  }
}
