/**
 * What others type in the open key before they save it, and what is typed here, told to them.
 *
 * Nothing of it gets into the text: the editor draws it, and the save that follows brings it. So undo,
 * drafts and saves know nothing of it, and if it fails, others' work comes with their saves.
 */
import type { ApiEvent, TypingWindow, Unsaved } from '../../../main/contract/index.ts';
import { untrack } from 'svelte';
import { formMarks, NO_MARKS, type FormMarks } from '../text/form-marks.ts';
import { marksOf, type Mark } from '../text/marks.ts';
import { isShared, woven } from '../text/one-line.ts';
import { NOTHING_TYPED, textsOf, typedOver, unsavedOf, wasTold, withSaved, type SavedText } from '../text/unsaved.ts';
import { newWriteId } from '../../../main/shared/write-id.ts';
import type { App } from '../../context/app.svelte.ts';
import type { Unsubscribe } from '../../client/client.ts';
import { languageOf } from '../../../main/shared/content-type.ts';
import type { Entry } from './entry.svelte.ts';
import type { Company } from './saving-turns.ts';

/** Letters that come faster are told together. */
export const TELL_MS = 40;
/** In place of a key: a table has the whole folder open. */
export const ALL_KEYS = '';
/** The member forgets what is not said again for 25 s. */
export const REPEAT_MS = 10_000;
/** Of a window: some ten seconds of typing, which is longer than a save takes. */
const TOLD_MAX = 200;

interface Looked {
  readonly text: string;
  readonly savedText: string;
  readonly savingText: string | null;
  readonly cursor: number | null;
}

export class LiveTyping implements Company {
  readonly #app: App;
  readonly #entry: Entry;
  readonly #window = newWriteId();
  readonly #unsubscribes: readonly Unsubscribe[];
  readonly #repeating: ReturnType<typeof setInterval>;
  /** Also tables of the folder, which show what is typed here. */
  #others = $state.raw<readonly TypingWindow[]>([]);
  /** What each of them told last, the latest last: its save has one of these texts. */
  #toldBy: ReadonlyMap<string, readonly Unsaved[]> = new Map();
  /** Texts that were saved while this was open, the newest first. */
  #saved = $state.raw<readonly SavedText[]>([]);
  #ownSave: string | null = null;
  /** Something was typed here before somebody who is here now could see it, as while this window was cut off. It holds until that is saved. */
  #unseen: { readonly saving: string | null } | null = null;
  #next: Looked = { text: '', savedText: '', savingText: null, cursor: null };
  #timer: ReturnType<typeof setTimeout> | undefined;
  #toldMs = Number.NEGATIVE_INFINITY;
  #told = '';
  #isClosed = false;

  /** Where the cursor is, as an offset of the text; `null`: elsewhere. */
  cursor = $state<number | null>(null);
  /** Others have nothing to show over a text that contradicts theirs. */
  readonly marks = $derived.by((): readonly Mark[] => {
    const { text, elsewhere, readOnly } = this.#entry;
    return elsewhere !== null || readOnly || this.#others.length === 0
      ? []
      : marksOf(text, this.#saved, this.#others, this.#window);
  });

  /** The same for a form. */
  readonly formMarks = $derived.by((): FormMarks => {
    const { text, elsewhere, readOnly } = this.#entry;
    const [newest] = this.#saved;
    if (newest === undefined || elsewhere !== null || readOnly || this.#others.length === 0) return NO_MARKS;
    return formMarks(newest.text, text, textsOf(this.#saved, this.#others));
  });

  constructor(app: App, entry: Entry) {
    this.#app = app;
    this.#entry = entry;
    this.#unsubscribes = [app.onEvent((event) => this.#onEvent(event)), app.onReconnect(() => this.#begin())];
    this.#repeating = setInterval(() => this.#tell(true), REPEAT_MS);
  }

  /** Call when the text, what is saved of it or the cursor may have changed. */
  look(): void {
    const { text, savedText, savingText, current } = this.#entry;
    const [last, next] = [this.#next, { text, savedText, savingText, cursor: this.cursor }];
    this.#next = next;
    this.#entry.company = this;
    if (
      this.#saved.length > 0 &&
      text === last.text &&
      savedText === last.savedText &&
      savingText === last.savingText &&
      next.cursor === last.cursor
    )
      return;
    untrack(() => {
      if (savingText !== null) this.#ownSave = savingText;
      if (savedText !== this.#saved[0]?.text) {
        const by =
          savedText === this.#ownSave
            ? this.#self
            : current === null || current.origin === 'merged'
              ? null
              : current.writtenBy;
        this.#saved = withSaved(this.#saved, savedText, by);
        // A save that was under way then has only a part of it.
        if (savedText === this.#ownSave && savedText !== this.#unseen?.saving) this.#unseen = null;
      }
      if (text === savedText) this.#unseen = null;
      // Others join it with their own letters only if they have seen it.
      if (savingText !== last.savingText && savingText === text) this.#tell(false);
      if (this.#told === '' || this.#others.length > 0) this.#tellSoon();
    });
  }

  close(): void {
    this.#isClosed = true;
    if (this.#entry.company === this) this.#entry.company = null;
    clearInterval(this.#repeating);
    clearTimeout(this.#timer);
    for (const unsubscribe of this.#unsubscribes) unsubscribe();
    this.#say(null);
  }

  /** Others have it open: they are told where the cursor is. */
  get hasOthers(): boolean {
    return this.#others.length > 0;
  }

  /** Of windows that write in one line, the one with the lowest name goes first. */
  get isFirst(): boolean {
    const { text, savedText, contentType } = this.#entry;
    return this.#others.some(
      ({ window, member, unsaved }) =>
        window < this.#window &&
        isShared({ common: savedText, mine: text, contentType }, typedOver(this.#saved, unsaved, member), this.#isJson),
    );
  }

  woven(by: string, common: string, mine: string, theirs: string): string | undefined {
    const other = this.#others.find(
      (one) =>
        one.member === by &&
        one.key === this.#entry.key &&
        wasTold(theirs, this.#saved, this.#toldBy.get(idOf(one)) ?? []),
    );
    if (other === undefined || this.#unseen !== null || this.#entry.draftRestored) return undefined;
    return woven(
      { common, mine, theirs, contentType: this.#entry.contentType },
      this.#isJson,
      other.window < this.#window,
    );
  }

  get #isJson(): boolean {
    return languageOf(this.#entry.contentType) === 'json';
  }

  get #self(): string {
    return this.#app.status?.memberId ?? '';
  }

  /** After a reconnect the member knows nothing of this window, and events were missed. */
  #begin(): void {
    this.#others = [];
    this.#tell(true);
  }

  #tellSoon(): void {
    if (this.#timer !== undefined) return;
    const waitMs = this.#toldMs + TELL_MS - performance.now();
    if (waitMs <= 0) return this.#tell(false);
    this.#timer = setTimeout(() => {
      this.#timer = undefined;
      this.#tell(false);
    }, waitMs);
  }

  #tell(isRepeated: boolean): void {
    const { text, savingText, cursor } = this.#next;
    const saved =
      savingText === null || savingText === this.#saved[0]?.text
        ? this.#saved
        : withSaved(this.#saved, savingText, this.#self);
    const unsaved = this.#others.length === 0 ? NOTHING_TYPED : unsavedOf(text, saved, this.#self, cursor);
    const told = JSON.stringify(unsaved);
    if (told === this.#told && !isRepeated) return;
    this.#told = told;
    this.#toldMs = performance.now();
    this.#say(unsaved);
  }

  #say(unsaved: TypingWindow['unsaved'] | null): void {
    const { bucket, key } = this.#entry;
    // Without it others see what is typed here once it is saved.
    this.#app.client.sayTyping({ bucket, key, window: this.#window, unsaved }).then(
      (windows) => this.#meet(windows),
      () => undefined,
    );
  }

  /** Events tell of windows that are known, and may have told more than this answer. */
  #meet(windows: readonly TypingWindow[]): void {
    const met = windows.filter((one) => !this.#others.some((other) => isSame(other, one)));
    if (met.length > 0) this.#take([...this.#others, ...met]);
  }

  #onEvent(event: ApiEvent): void {
    if (event.type !== 'typing' || event.bucket !== this.#entry.bucket || event.window === this.#window) return;
    const { key, member, window, unsaved } = event;
    if (key !== this.#entry.key && key !== ALL_KEYS) return;
    const rest = this.#others.filter((other) => !isSame(other, event));
    this.#take(unsaved === null ? rest : [...rest, { key, member, window, unsaved }]);
  }

  #take(others: readonly TypingWindow[]): void {
    const wasAlone = this.#others.length === 0;
    const { text, savedText, savingText } = this.#entry;
    const isMet = others.some(({ window }) => !this.#others.some((other) => other.window === window));
    if (isMet && text !== savedText) this.#unseen = { saving: savingText };
    this.#others = others;
    this.#toldBy = new Map(others.map((one) => [idOf(one), withTold(this.#toldBy.get(idOf(one)) ?? [], one.unsaved)]));
    if (wasAlone && others.length > 0 && !this.#isClosed) this.#tell(false);
  }
}

/** A table has one window for its folder and for the record that is edited in it, and closes the two one by one. */
function idOf({ key, window }: Pick<TypingWindow, 'key' | 'window'>): string {
  return JSON.stringify([key, window]);
}

function isSame(one: Pick<TypingWindow, 'key' | 'window'>, other: Pick<TypingWindow, 'key' | 'window'>): boolean {
  return idOf(one) === idOf(other);
}

function withTold(told: readonly Unsaved[], latest: Unsaved): readonly Unsaved[] {
  return told.at(-1) === latest ? told : [...told, latest].slice(-TOLD_MAX);
}
