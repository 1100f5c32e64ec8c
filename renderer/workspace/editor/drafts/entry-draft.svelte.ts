/** The draft of an open key: stores unsaved edits on this device, and restores them on opening or after a discard. */
import type { ReadResult } from '../../../../main/contract/index.ts';
import type { ClosedEntry } from '../saving/closed-entries.ts';
import { DraftSlot } from './draft-slot.svelte.ts';
import { TEXT_FORMAT, textPrefix, type Draft, type InvalidInput } from './drafts.ts';
import type { EntryContext } from '../entry/entry-context.ts';
import type { EntrySaving } from '../saving/entry-saving.svelte.ts';
import type { KeyText } from '../entry/key-text.svelte.ts';
import { t } from '../messages.ts';
import { PostponedDrafts } from './postponed-drafts.ts';
import { isSavedOrCurrent, wasSaved } from './was-saved.ts';
import { windowStorage } from '../../../client/window-storage.ts';

interface DraftContext extends EntryContext {
  readonly saving: Readonly<EntrySaving>;
  /** The previous editor of this key in this window, if it was closed with unsaved edits. */
  readonly previous: ClosedEntry | undefined;
}

/** Invalid inputs can remain even if the draft's text turns out to be saved. */
interface FoundDraft {
  readonly draft: Draft | null;
  readonly inputs: readonly InvalidInput[];
}

/** Brings discarded edits back. Rejects if that would lose newer edits. */
export type UndoDiscard = () => Promise<void>;

export class EntryDraft {
  readonly #context: DraftContext;
  readonly #text: Readonly<KeyText>;
  #slot: DraftSlot<Draft>;
  /** The previous editor of this key. Cleared once its edits are shown in this editor. */
  #previous: ClosedEntry | undefined;
  #postponed: PostponedDrafts;
  /** Whether the text is a restored draft that has not been saved since. */
  isRestored = $state(false);

  constructor(context: DraftContext) {
    this.#context = context;
    this.#text = context.text;
    this.#previous = context.previous;
    this.#slot = this.#newSlot();
    this.#postponed = new PostponedDrafts(windowStorage, this.#prefix());
  }

  get isOutOfSpace(): boolean {
    return this.#slot.isOutOfSpace;
  }

  get unsaved(): Draft | null {
    return this.#text.toDraft(this.#context.saving.unconfirmed?.text);
  }

  /** The closed entry whose edits were never shown here, because the key could not be read or has siblings. */
  get notTakenOver(): ClosedEntry | undefined {
    return this.#previous?.saving.needsSave === true ? this.#previous : undefined;
  }

  storeSoon(): void {
    this.#slot.storeSoon(() => this.unsaved);
  }

  storeInvalidInputs(inputs: readonly InvalidInput[]): void {
    if (inputs.length === 0 && this.#text.invalidInputs.length === 0) return;
    this.#text.setInvalidInputs(inputs);
    this.storeSoon();
  }

  flush(): void {
    this.#slot.flush();
  }

  /** @returns `null` if there was nothing to discard. */
  discard(): UndoDiscard | null {
    const draft = this.unsaved;
    this.#remove();
    return draft === null ? null : () => this.#undoDiscard(draft);
  }

  /** Call after the text was replaced with a version read from the store. */
  onReplaced(): void {
    this.isRestored = false;
  }

  /** Call when someone else has saved the same text. Invalid inputs stay. */
  onSavedByOthers(): void {
    this.isRestored = false;
    if (this.#text.invalidInputs.length > 0) this.storeSoon();
    else this.#remove();
  }

  /** Call when `text` has been saved. There may be newer edits. */
  onSaved(text: string): void {
    this.isRestored = false;
    if (this.#context.saving.needsSave || this.#text.invalidInputs.length > 0) this.storeSoon();
    else this.#slot.removeIf((draft) => draft.text === text);
  }

  onRenamed(): void {
    const old = this.#slot;
    this.#slot = this.#newSlot();
    this.#slot.flush(this.unsaved);
    old.flush(null);
    const postponed = this.#postponed;
    this.#postponed = new PostponedDrafts(windowStorage, this.#prefix());
    for (const draft of postponed.all) {
      postponed.remove(draft);
      this.#postpone(draft);
    }
  }

  async find(read: ReadResult): Promise<FoundDraft> {
    const { app, name } = this.#context;
    for (const draft of this.#postponed.all)
      if (draft.held === undefined && (await wasSaved(app.client, name(), draft, read).catch(() => false)))
        this.#postponed.remove(draft);
    const stored = this.#slot.read() ?? (await this.#slot.adopt(1))[0] ?? null;
    // The closed entry may have newer text than the stored draft, if storage was full.
    const isComplete = this.#previous === undefined || this.#previous.text.text === stored?.text;
    if (stored !== null && isComplete && (await wasSaved(app.client, name(), stored, read).catch(() => false))) {
      this.#slot.flush(null);
      this.#previous = undefined;
      return { draft: null, inputs: stored.held ?? [] };
    }
    const draft = this.#previous?.draft.unsaved ?? stored;
    const isSentSaved =
      draft?.sent !== undefined &&
      (await isSavedOrCurrent(app.client, name(), { ...draft, text: draft.sent }, read).catch(() => false));
    return {
      draft: isSentSaved ? { ...draft, saved: draft.sent, savedType: draft.contentType } : draft,
      inputs: draft?.held ?? [],
    };
  }

  restore({ draft, inputs }: FoundDraft, read: ReadResult): void {
    this.#restore(draft, read);
    this.storeInvalidInputs(inputs);
    this.restorePostponed(read);
  }

  restorePostponed(read: ReadResult): void {
    // A postponed draft must not replace the edits that were made meanwhile.
    const draft = this.#text.dirty ? undefined : this.#postponed.all.find((one) => this.#text.canShowDraft(one));
    if (draft === undefined) return;
    this.#postponed.remove(draft);
    this.#slot.flush(draft);
    this.#restore(draft, read);
  }

  /** Frees the slot first, because the storage may have no room for a second copy. */
  #postpone(draft: Draft): void {
    const { unsaved } = this;
    this.#slot.flush(unsaved);
    if (!this.#postponed.add(draft) && unsaved === null) this.#slot.flush(draft);
  }

  #prefix(): string {
    const { app, name } = this.#context;
    return textPrefix(app.status?.team?.teamId ?? '', name());
  }

  #newSlot(): DraftSlot<Draft> {
    const life = this.#context.app.presence;
    return new DraftSlot({ storage: windowStorage, life, format: TEXT_FORMAT, prefix: this.#prefix() });
  }

  #remove(): void {
    this.#slot.flush(null);
    this.isRestored = false;
  }

  async #undoDiscard(draft: Draft): Promise<void> {
    const { saving, isClosed } = this.#context;
    // Edits made since the discard become a version of their own.
    if (!(await saving.settle())) throw new Error(t('newerEditsUnsaved'));
    if (!this.#text.canShowDraft(draft)) return this.#postpone(draft);
    if (this.#text.read !== null) this.#show(draft, this.#text.read);
    this.#slot.storeSoon(() => (isClosed() ? draft : this.unsaved));
    if (isClosed()) this.flush();
  }

  #restore(draft: Draft | null, read: ReadResult): void {
    const { saving } = this.#context;
    if (draft !== null && !this.#text.canShowDraft(draft)) return this.#postpone(draft);
    if (draft === null && !this.#text.isEditable) return;
    const previous = this.#previous;
    this.#previous = undefined;
    if (draft === null) {
      // A new note that was closed without edits still has to be created.
      if (previous?.saving.mustExist === true && this.#text.current === null) saving.setMustExist(true);
      return;
    }
    this.#text.setInvalidInputs(draft.held ?? []);
    if (draft.text === this.#text.text && draft.contentType === this.#text.contentType)
      return draft.held === undefined ? this.#remove() : this.storeSoon();
    this.#show(draft, read);
    if (previous === undefined || !this.#text.dirty) return;
    // These edits were being saved automatically when the key was closed, so continue without asking.
    this.isRestored = false;
    saving.onEdit();
    this.storeSoon();
  }

  #show(draft: Draft, read: ReadResult): void {
    const isUpToDate = this.#text.showDraft(draft, read);
    this.isRestored = true;
    // The draft of a moved note is merged at its new key.
    if (isUpToDate || read.movedTo !== undefined) return;
    if (!(draft.saved !== undefined && this.#context.merge(read))) this.#text.setRemoteVersion(read);
  }
}
