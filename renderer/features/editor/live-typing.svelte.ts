/**
 * Live typing in the open key: publishes what is typed here, and turns other windows' unsaved typing into marks.
 *
 * The marks are only drawn and never enter the text, so undo, drafts and saves ignore them. If live typing fails,
 * other people's edits still arrive with their saves.
 */
import { untrack } from 'svelte';
import type { TypingWindow, Unsaved } from '../../../main/contract/index.ts';
import { languageOf } from '../../../main/shared/content-type.ts';
import { formMarks, NO_MARKS, type FormMarks } from '../text/form-marks.ts';
import { marksOf, type Mark } from '../text/marks.ts';
import { needsTurns, interleave } from '../text/interleave.ts';
import { ALL_KEYS, idOf, TypingChannel, type TypingPorts } from '../text/typing-channel.svelte.ts';
import {
  NOTHING_TYPED,
  textsOf,
  rebaseTyping,
  unsavedOf,
  wasPublished,
  withSaved,
  type SavedText,
} from '../text/unsaved.ts';
import type { Entry } from './entry.svelte.ts';
import type { Collaborators } from './key-text.svelte.ts';

/** Messages kept per window: about ten seconds of typing, which is longer than a save takes. */
const RECEIVED_MAX = 200;

type Snapshot = Pick<Entry, 'text' | 'savedText' | 'savingText'> & { readonly cursor: number | null };

export class LiveTyping implements Collaborators {
  readonly #entry: Entry;
  readonly #channel: TypingChannel;
  /** Recent messages by window, oldest first. A save from that window has one of these texts. */
  #received: ReadonlyMap<string, readonly Unsaved[]> = new Map();
  /** The texts saved while the key was open, newest first. */
  #saved = $state.raw<readonly SavedText[]>([]);
  #lastOwnSave: string | null = null;
  /** Set if a window joined while this one had unsaved edits, which it did not see being typed. Cleared by their save. */
  #unseen: { readonly savingText: string | null } | null = null;
  #snapshot: Snapshot = { text: '', savedText: '', savingText: null, cursor: null };
  #lastMessage = '';

  /** The cursor's offset in the text, or `null` if the focus is elsewhere. */
  cursor = $state<number | null>(null);

  readonly marks = $derived.by((): readonly Mark[] =>
    this.#showsMarks ? marksOf(this.#entry.text, this.#saved, this.#channel.others, this.#channel.window) : [],
  );

  readonly formMarks = $derived.by((): FormMarks => {
    const [newest] = this.#saved;
    if (newest === undefined || !this.#showsMarks) return NO_MARKS;
    return formMarks(newest.text, this.#entry.text, textsOf(this.#saved, this.#channel.others));
  });

  constructor(ports: TypingPorts, entry: Entry) {
    this.#entry = entry;
    this.#channel = new TypingChannel(ports, {
      bucket: () => entry.bucket,
      isSubscribed: (key) => key === entry.key || key === ALL_KEYS,
      keepAlive: () => this.#publish({ force: true }),
      onChange: (before) => this.#onOthersChanged(before),
    });
  }

  /** Call whenever the text, the saved text or the cursor may have changed. */
  update(): void {
    const { text, savedText, savingText, current } = this.#entry;
    const { cursor } = this;
    const last = this.#snapshot;
    this.#snapshot = { text, savedText, savingText, cursor };
    this.#entry.collaborators = this;
    const isSameText = text === last.text && savedText === last.savedText && savingText === last.savingText;
    if (this.#saved.length > 0 && isSameText && cursor === last.cursor) return;
    untrack(() => {
      if (savingText !== null) this.#lastOwnSave = savingText;
      if (savedText !== this.#saved[0]?.text) {
        const isOwn = savedText === this.#lastOwnSave;
        const writer = current === null || current.origin === 'merged' ? null : current.writtenBy;
        this.#saved = withSaved(this.#saved, savedText, isOwn ? this.#channel.memberId : writer);
        // A save that was already running when the window joined covers only part of the unseen edits.
        if (isOwn && savedText !== this.#unseen?.savingText) this.#unseen = null;
      }
      if (text === savedText) this.#unseen = null;
      // Other windows interleave a save only if they have seen its text, so skip the throttle.
      if (savingText !== last.savingText && savingText === text) this.#publish();
      if (this.#lastMessage === '' || this.hasOthers) this.#channel.throttled(() => this.#publish());
    });
  }

  close(): void {
    if (this.#entry.collaborators === this) this.#entry.collaborators = null;
    this.#channel.close();
    this.#channel.publish(this.#entry.key, null);
  }

  /** Whether another window has this key open, or its folder as a table. */
  get hasOthers(): boolean {
    return this.#channel.others.length > 0;
  }

  /** Among windows that edit the same line, the one with the lowest id saves first. */
  get otherSavesFirst(): boolean {
    const { text, savedText, contentType } = this.#entry;
    return this.#channel.others.some(
      ({ window, member, unsaved }) =>
        window < this.#channel.window &&
        needsTurns(
          { common: savedText, mine: text, contentType },
          rebaseTyping(this.#saved, unsaved, member),
          this.#isJson,
        ),
    );
  }

  interleave(by: string, common: string, mine: string, theirs: string): string | undefined {
    const { key, contentType, draftRestored } = this.#entry;
    const other = this.#channel.others.find(
      (one) =>
        one.member === by && one.key === key && wasPublished(theirs, this.#saved, this.#received.get(idOf(one)) ?? []),
    );
    if (other === undefined || this.#unseen !== null || draftRestored) return undefined;
    return interleave({ common, mine, theirs, contentType }, this.#isJson, other.window < this.#channel.window);
  }

  /** Hide other users' edits during a conflict, because their offsets refer to a different text. */
  get #showsMarks(): boolean {
    return this.#entry.remoteVersion === null && !this.#entry.readOnly && this.hasOthers;
  }

  get #isJson(): boolean {
    return languageOf(this.#entry.contentType) === 'json';
  }

  #publish({ force = false } = {}): void {
    const { text, savingText, cursor } = this.#snapshot;
    const { memberId } = this.#channel;
    const isSaving = savingText !== null && savingText !== this.#saved[0]?.text;
    const saved = isSaving ? withSaved(this.#saved, savingText, memberId) : this.#saved;
    const unsaved = this.hasOthers ? unsavedOf(text, saved, memberId, cursor) : NOTHING_TYPED;
    const message = JSON.stringify(unsaved);
    if (message === this.#lastMessage && !force) return;
    this.#lastMessage = message;
    this.#channel.publish(this.#entry.key, unsaved);
  }

  #onOthersChanged(before: readonly TypingWindow[]): void {
    const { others } = this.#channel;
    const { text, savedText, savingText } = this.#entry;
    const hasNewWindow = others.some(({ window }) => !before.some((other) => other.window === window));
    if (hasNewWindow && text !== savedText) this.#unseen = { savingText };
    this.#received = new Map(others.map((one) => [idOf(one), appended(this.#received.get(idOf(one)), one.unsaved)]));
    if (before.length === 0 && others.length > 0) this.#publish();
  }
}

function appended(received: readonly Unsaved[] = [], latest: Unsaved): readonly Unsaved[] {
  return received.at(-1) === latest ? received : [...received, latest].slice(-RECEIVED_MAX);
}
