/** The draft of an open key: stores unsaved edits on this device, and restores them on opening or after a discard. */
import type { ReadResult } from '../../../../main/contract/index.ts';
import type { ClosedEntry } from '../saving/closed-entries.ts';
import { DraftSlot } from './draft-slot.svelte.ts';
import { TEXT_FORMAT, textPrefix, type Draft, type InvalidInput } from './drafts.ts';
import type { EntryContext } from '../entry/entry-context.ts';
import type { EntrySaving } from '../saving/entry-saving.svelte.ts';
import type { KeyText } from '../entry/key-text.svelte.ts';
import { t } from '../messages.ts';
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
  /** A draft whose restore is postponed until the key's value is editable again. */
  #postponed: Draft | null = null;
  /** Whether the text is a restored draft that has not been saved since. */
  isRestored = $state(false);

  constructor(context: DraftContext) {
    this.#context = context;
    this.#text = context.text;
    this.#previous = context.previous;
    this.#slot = this.#newSlot();
  }

  get isOutOfSpace(): boolean {
    return this.#slot.isOutOfSpace;
  }

  get unsaved(): Draft | null {
    return this.#postponed ?? this.#text.toDraft(this.#context.saving.unconfirmed?.text);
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
  }

  async find(read: ReadResult): Promise<FoundDraft> {
    const { app, name } = this.#context;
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
  }

  restorePostponed(read: ReadResult): void {
    if (this.#postponed !== null && this.#canShow(this.#postponed)) this.#restore(this.#postponed, read);
  }

  /** A postponed draft must not replace the edits that were made in other fields meanwhile. */
  #canShow(draft: Draft): boolean {
    return !this.#text.dirty && this.#text.canShowDraft(draft);
  }

  #newSlot(): DraftSlot<Draft> {
    const { app, name } = this.#context;
    const prefix = textPrefix(app.status?.team?.teamId ?? '', name());
    return new DraftSlot({ storage: windowStorage, life: app.presence, format: TEXT_FORMAT, prefix });
  }

  #remove(): void {
    if (this.#postponed === null) this.#slot.flush(null);
    this.isRestored = false;
  }

  async #undoDiscard(draft: Draft): Promise<void> {
    const { saving, isClosed } = this.#context;
    // Edits made since the discard become a version of their own.
    if (!(await saving.settle())) throw new Error(t('newerEditsUnsaved'));
    if (!this.#text.canShowDraft(draft)) this.#postponed = draft;
    else if (this.#text.read !== null) this.#show(draft, this.#text.read);
    this.#slot.storeSoon(() => (isClosed() ? draft : this.unsaved));
    if (isClosed()) this.flush();
  }

  #restore(draft: Draft | null, read: ReadResult): void {
    const { saving } = this.#context;
    const canShow = draft === null ? this.#text.isEditable : this.#text.canShowDraft(draft);
    this.#postponed = canShow ? null : draft;
    if (!canShow) return;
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
