/**
 * What was typed in an open key and is not saved: it is kept on this device, shown again when the key is opened, and had back
 * by a person who had given it up.
 */
import type { KeyName, ReadResult } from '../../../main/contract/index.ts';
import type { Client } from '../../client/client.ts';
import type { ClosedEntry } from './closed-entries.ts';
import type { DraftSlot } from './draft-slot.svelte.ts';
import type { Draft, HeldText } from './drafts.ts';
import type { EntrySaving } from './entry-saving.svelte.ts';
import type { KeyText } from './key-text.svelte.ts';
import { hasArrived, wasSaved } from './was-saved.ts';

interface DraftPorts {
  readonly client: Client;
  readonly name: () => KeyName;
  /** Where the draft of the key is kept, under its present name. */
  readonly slot: () => DraftSlot;
  readonly text: KeyText;
  readonly saving: EntrySaving;
  /** The same key as it was closed, with text that is not saved yet. */
  readonly before: ClosedEntry | undefined;
  readonly isClosed: () => boolean;
  /** Lays what others have saved into the text, if it can be. */
  readonly join: (read: ReadResult) => boolean;
}

/** What was typed here before. Of a text that came through after all, what is no value yet may be left. */
export interface LeftText {
  readonly draft: Draft | null;
  readonly held: readonly HeldText[];
}

export class EntryDraft {
  readonly #ports: DraftPorts;
  readonly #text: KeyText;
  #slot: DraftSlot;
  /** Until its text is shown here. */
  #before: ClosedEntry | undefined;
  /** What was typed here while several versions stand: it waits until there is one text again. */
  #waiting: Draft | null = null;
  /** It is shown again, and not saved since. */
  isRestored = $state(false);

  constructor(ports: DraftPorts) {
    [this.#ports, this.#text, this.#slot, this.#before] = [ports, ports.text, ports.slot(), ports.before];
  }

  /** What was typed last had no room: it lives in the window only. */
  get isBehind(): boolean {
    return this.#slot.isBehind;
  }

  get unsaved(): Draft | null {
    return this.#waiting ?? this.#text.unsaved(this.#ports.saving.sent?.text);
  }

  keepSoon(): void {
    this.#slot.keepSoon(() => this.unsaved);
  }

  keepHeld(held: readonly HeldText[]): void {
    if (held.length === 0 && this.#text.heldTexts.length === 0) return;
    this.#text.heldTexts = held;
    this.keepSoon();
  }

  flush(): void {
    this.#slot.flush();
  }

  drop(): void {
    if (this.#waiting === null) this.#slot.drop();
    this.isRestored = false;
  }

  /** Others have saved the same. What is no value yet stays. */
  savedByOthers(): void {
    this.isRestored = false;
    if (this.#text.heldTexts.length > 0) this.keepSoon();
    else this.drop();
  }

  /** This text came through; more may have been typed since. */
  saved(text: string): void {
    this.isRestored = false;
    if (this.#ports.saving.isOwed || this.#text.heldTexts.length > 0) this.keepSoon();
    else this.#slot.dropSaved(text);
  }

  /** The key has another name now. */
  rename(): void {
    const old = this.#slot;
    this.#slot = this.#ports.slot();
    this.keepSoon();
    this.flush();
    old.drop();
  }

  /** What was typed before the key was opened, and still is to be saved: the key was not read, or several versions stand. */
  get notTakenOver(): ClosedEntry | undefined {
    return this.#before?.saving.isOwed === true ? this.#before : undefined;
  }

  async find(read: ReadResult): Promise<LeftText> {
    const { client, name } = this.#ports;
    const stored = await this.#slot.find();
    // More may have been typed than there was room for.
    const isAll = this.#before === undefined || this.#before.text.text === stored?.text;
    if (stored !== null && isAll && (await wasSaved(client, name(), stored, read).catch(() => false))) {
      this.#slot.drop();
      this.#before = undefined;
      return { draft: null, held: stored.held ?? [] };
    }
    const draft = this.#before?.draft.unsaved ?? stored;
    const isSent =
      draft?.sent !== undefined &&
      (await hasArrived(client, name(), { ...draft, text: draft.sent }, read).catch(() => false));
    return {
      draft: isSent ? { ...draft, saved: draft.sent, savedType: draft.contentType } : draft,
      held: draft?.held ?? [],
    };
  }

  restore({ draft, held }: LeftText, read: ReadResult): void {
    this.#restore(draft, read);
    this.keepHeld(held);
  }

  /** There is one text again. */
  restoreWaiting(read: ReadResult): void {
    if (this.#waiting !== null && !this.#text.isNoText) this.#restore(this.#waiting, read);
  }

  /** How to have back what is not saved now; `null`: there is nothing. It throws as long as other text would be lost for it. */
  get haveBack(): (() => Promise<void>) | null {
    const draft = this.unsaved;
    if (draft === null) return null;
    const { saving, isClosed } = this.#ports;
    return async () => {
      // What was typed since is a version of its own.
      if (!(await saving.settle())) throw new Error('What you typed since is not saved yet. Try again once it is.');
      if (this.#text.isNoText) this.#waiting = draft;
      else if (this.#text.read !== null) this.#show(draft, this.#text.read);
      this.#slot.keepSoon(() => (isClosed() ? draft : this.unsaved));
      if (isClosed()) this.flush();
    };
  }

  #restore(draft: Draft | null, read: ReadResult): void {
    this.#waiting = this.#text.isNoText ? draft : null;
    if (draft === null && !this.#text.isNoText) this.#takeOverEmpty();
    if (draft === null || this.#waiting !== null) return;
    const isFromHere = this.#before !== undefined;
    this.#before = undefined;
    this.#text.heldTexts = draft.held ?? [];
    if (draft.text === this.#text.text && draft.contentType === this.#text.contentType)
      return draft.held === undefined ? this.drop() : this.keepSoon();
    this.#show(draft, read);
    if (!isFromHere || !this.#text.dirty) return;
    // Whoever typed it a moment ago was told that it saves itself.
    this.isRestored = false;
    this.#ports.saving.typed();
    this.keepSoon();
  }

  /** A new note in which nothing was typed is still to be there. */
  #takeOverEmpty(): void {
    const isWanted = this.#before?.saving.isWanted === true && this.#text.current === null;
    this.#before = undefined;
    if (!isWanted) return;
    this.#ports.saving.isWanted = true;
    this.#ports.saving.typed();
  }

  #show(draft: Draft, read: ReadResult): void {
    const isUpToDate = this.#text.open(draft, read);
    this.isRestored = true;
    if (!isUpToDate && !(draft.saved !== undefined && this.#ports.join(read))) this.#text.elsewhere = read;
  }
}
