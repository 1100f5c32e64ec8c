/**
 * Texts that a window could not save before it ended, as on a phone without a network. Whoever typed them was told that they save
 * themselves, and may never open them again. So they are named until they are saved or discarded.
 */
import type { Api, KeyName } from '../../../main/contract/index.ts';
import { isSameKey } from '../../../main/shared/same-key.ts';
import { draftOf, draftsIn, removeIf, type Draft, type StoredDraft } from './drafts.ts';
import { readKey } from '../../client/reading.ts';
import { asText, newest } from '../../client/sibling.ts';
import { unmarked, wasSaved } from './was-saved.ts';
import { createContext } from 'svelte';

/** What somebody types in another window of the browser is saved by then. */
const TYPED_MS = 10_000;

export class LeftDrafts {
  readonly #api: Pick<Api, 'get' | 'history'>;
  #first: { readonly atMs: number; readonly drafts: readonly StoredDraft[] } | undefined;
  #isLookedThrough = false;
  /** With an empty key, the cells of a table, which saves them once it is open. */
  all = $state.raw<readonly KeyName[]>([]);

  constructor(api: Pick<Api, 'get' | 'history'>) {
    this.#api = api;
  }

  /** At each answer of the member. */
  look(team: string, nowMs: number): void {
    if (this.#isLookedThrough && this.all.length === 0) return;
    const drafts = draftsIn(localStorage, team);
    this.#first ??= { atMs: nowMs, drafts };
    if (this.#isLookedThrough)
      this.all = this.all.filter((name) => drafts.some((draft) => isSameKey(draft.name, name)));
    else if (nowMs - this.#first.atMs >= TYPED_MS) {
      this.#isLookedThrough = true;
      void this.#find(
        this.#first.drafts.filter(({ entry, stored }) =>
          drafts.some((now) => now.entry === entry && now.stored === stored),
        ),
      );
    }
  }

  async #find(left: readonly StoredDraft[]): Promise<void> {
    for (const { entry, name, stored } of left) {
      const isTable = name.key === '';
      const draft = isTable ? null : draftOf(stored);
      if (draft === null && !isTable) continue;
      // What cannot be asked about now may be lost.
      if (draft !== null && (await this.#isSaved(name, draft).catch(() => false))) removeIf(entry, stored);
      else if (!this.all.some((one) => isSameKey(one, name))) this.all = [...this.all, name];
    }
  }

  async #isSaved(name: KeyName, draft: Draft): Promise<boolean> {
    if (draft.held !== undefined) return false;
    const read = await readKey(this.#api, name, { here: true });
    const current = newest(read.siblings.filter(({ deleted }) => !deleted));
    const isCurrent =
      current?.contentType === draft.contentType && unmarked(asText(current).value ?? '')[1] === draft.text;
    return isCurrent || wasSaved(this.#api, name, draft, read);
  }
}

export const [getLeftDrafts, setLeftDrafts] = createContext<LeftDrafts>();
