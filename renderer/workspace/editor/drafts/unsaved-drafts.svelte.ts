/**
 * Drafts that a window could not save before it closed, for example on an offline phone. The user relied on autosave
 * and may never reopen them, so they are listed until they are saved or discarded.
 */
import type { Api, KeyName } from '../../../../main/contract/index.ts';
import { isSameKey } from '../../../../main/shared/same-key.ts';
import { draftsIn, parseDraft, removeIfUnchanged, TEXT_FORMAT, type Draft, type StoredDraft } from './drafts.ts';
import { readKey } from '../../../../main/shared/reads.ts';
import { asText, newest } from '../../../client/sibling.ts';
import { splitBom, wasSaved } from './was-saved.ts';
import { createContext } from 'svelte';
import { windowStorage } from '../../../client/window-storage.ts';

/** Wait this long before reporting drafts as unsaved; another open window may still save them. */
const GRACE_MS = 10_000;

export class UnsavedDrafts {
  readonly #api: Pick<Api, 'get' | 'history'>;
  #hasStarted = false;
  /** An empty key stands for the cells of a table, which are saved when the table is opened. */
  all = $state.raw<readonly KeyName[]>([]);

  constructor(api: Pick<Api, 'get' | 'history'>) {
    this.#api = api;
  }

  /** Call on every status update from the member. */
  check(team: string): void {
    if (this.#hasStarted && this.all.length === 0) return;
    const drafts = draftsIn(windowStorage, team);
    this.all = this.all.filter((name) => drafts.some((draft) => isSameKey(draft.name, name)));
    // A hidden window gets no status updates, but "Safe to close" needs the result.
    if (!this.#hasStarted && drafts.length > 0) setTimeout(() => void this.#find(team, drafts), GRACE_MS);
    this.#hasStarted = true;
  }

  async #find(team: string, first: readonly StoredDraft[]): Promise<void> {
    const drafts = draftsIn(windowStorage, team);
    const unchanged = first.filter(({ item, stored }) =>
      drafts.some((now) => now.item === item && now.stored === stored),
    );
    for (const { item, name, stored } of unchanged) {
      const isTable = name.key === '';
      const draft = isTable ? null : parseDraft(TEXT_FORMAT, stored);
      if (draft === null && !isTable) continue;
      // A draft that cannot be checked now counts as unsaved.
      if (draft !== null && (await this.#isSaved(name, draft).catch(() => false)))
        removeIfUnchanged(windowStorage, { item, stored });
      else if (!this.all.some((one) => isSameKey(one, name))) this.all = [...this.all, name];
    }
  }

  async #isSaved(name: KeyName, draft: Draft): Promise<boolean> {
    if (draft.held !== undefined) return false;
    const read = await readKey(this.#api, name, { here: true, contexts: true });
    const current = newest(read.siblings.filter(({ deleted }) => !deleted));
    const isCurrent =
      current?.contentType === draft.contentType && splitBom(asText(current).value ?? '')[1] === draft.text;
    return isCurrent || wasSaved(this.#api, name, draft, read);
  }
}

export const [getUnsavedDrafts, setUnsavedDrafts] = createContext<UnsavedDrafts>();
