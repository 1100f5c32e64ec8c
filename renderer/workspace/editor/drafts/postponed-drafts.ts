/**
 * The drafts of a key that cannot be shown until its conflict ends. They belong to no window, so each window's own
 * slot stays free for the edits that are made meanwhile.
 */
import { fingerprint } from '../../../client/fingerprint.ts';
import { parseDraft, POSTPONED_OWNER, readStoredItems, TEXT_FORMAT, type Draft, type DraftStorage } from './drafts.ts';

export class PostponedDrafts {
  readonly #storage: DraftStorage;
  readonly #prefix: string;
  /** The drafts that did not fit into the storage, by item. */
  readonly #unstored = new Map<string, Draft>();

  constructor(storage: DraftStorage, keyPrefix: string) {
    this.#storage = storage;
    this.#prefix = keyPrefix + POSTPONED_OWNER;
  }

  get all(): readonly Draft[] {
    const stored = readStoredItems(this.#storage, this.#prefix);
    return [...this.#unstored.values(), ...stored.flatMap((item) => parseDraft(TEXT_FORMAT, item.stored) ?? [])];
  }

  /** @returns false if the storage is full, so that the draft exists only in memory. */
  add(draft: Draft): boolean {
    try {
      this.#storage.setItem(this.#itemOf(draft), JSON.stringify(draft));
      return true;
    } catch {
      this.#unstored.set(this.#itemOf(draft), draft);
      return false;
    }
  }

  remove(draft: Draft): void {
    this.#unstored.delete(this.#itemOf(draft));
    this.#storage.removeItem(this.#itemOf(draft));
  }

  #itemOf({ context, text, held }: Draft): string {
    return this.#prefix + fingerprint(JSON.stringify([context, text, held]));
  }
}
