/**
 * The text of an open key: the versions that were read, what is typed on top of them, and how the two come together.
 * It asks nobody and saves nothing.
 */
import type { ReadResult, Sibling } from '../../../main/contract/index.ts';
import { joinedChoice, joinedText } from '../text/joining.ts';
import { essenceOf, guessContentType } from '../../../main/shared/content-type.ts';
import type { Draft, HeldText } from './drafts.ts';
import { EditedText } from '../text/edited-text.svelte.ts';
import { NOTHING_READ } from '../../client/reading.ts';
import type { Company } from './saving-turns.ts';
import { asText, newest } from '../../client/sibling.ts';
import { unmarked } from './was-saved.ts';

export class KeyText {
  read = $state.raw<ReadResult | null>(null);
  /** Somebody else's newer version, not taken over yet. */
  elsewhere = $state.raw<ReadResult | null>(null);
  /** Versions beside which somebody wants to keep what is typed here: they are no question any more. */
  #beside: ReadonlySet<string> = new Set();
  /** Versions that were shown and replaced since: a reading of nothing else is an old one. */
  readonly #replaced = new Set<string>();
  readonly body = new EditedText();
  /** A mark of the encoding before the text: it is kept, and no editor shows it. */
  #mark = '';
  contentType = $state('text/plain');
  /** The text that was read or saved last, on which the edit is based. */
  savedText = $state('');
  savedType = $state('text/plain');
  /** Why what is typed in a form is no value yet; nothing is saved before it is. */
  heldBack = $state<string | null>(null);
  /** What its form has in its fields that is no value yet. It is kept with the draft. */
  heldTexts = $state.raw<readonly HeldText[]>([]);

  /** By its name, the type of a text that is not there yet. */
  readonly #firstType: string;

  readonly #live = $derived((this.read?.siblings ?? []).filter((sibling) => !sibling.deleted));
  /** The version shown; of several, the newest by its writer's clock. */
  readonly current = $derived(newest(this.#live));
  readonly inConflict = $derived((this.read?.siblings.length ?? 0) > 1);
  /** No text to write in. A PDF can be one to the byte, and is none to people. */
  readonly binary = $derived(
    this.current !== null && (asText(this.current).encoding === 'base64' || isPdf(this.current)),
  );
  readonly isNoText = $derived(this.read === null || this.inConflict || this.binary);

  constructor(key: string) {
    this.#firstType = guessContentType(key);
  }

  get text(): string {
    return this.body.text;
  }

  /** As it is saved. */
  get value(): string {
    return this.#mark + this.text;
  }

  get dirty(): boolean {
    return this.text !== this.savedText || this.contentType !== this.savedType || this.heldBack !== null;
  }

  /** What of it is not saved. @param sent Text of a save that was not answered. */
  unsaved(sent: string | undefined): Draft | null {
    const { text, contentType, heldTexts: held } = this;
    if (!this.dirty && held.length === 0) return null;
    const madeOf = {
      context: this.read?.context ?? '',
      saved: this.savedText,
      savedType: this.savedType,
      ...(sent !== undefined && sent !== text && { sent }),
    };
    return { text, contentType, ...madeOf, ...(held.length > 0 && { held }) };
  }

  /** Shows a version that was read. Only edits that are saved can be undone afterwards. */
  adopt(read: ReadResult): void {
    const isClean = this.read !== null && !this.dirty;
    this.#turnTo(read);
    [this.elsewhere, this.#beside, this.heldBack, this.heldTexts] = [null, new Set(), null, []];
    const shown = this.current === null ? null : asText(this.current);
    const value = shown?.encoding === 'utf8' ? (shown.value ?? '') : '';
    const [mark, text] = unmarked(value);
    this.#mark = mark;
    this.contentType = this.savedType = shown?.contentType ?? this.#firstType;
    if (isClean) this.body.receive({ common: this.savedText, theirs: text, contentType: this.contentType }, text);
    else this.body.open(text);
    this.savedText = text;
  }

  /** Shows what was typed on some version. @returns false where others have written since: that is to be joined with it. */
  open({ text, contentType, context, saved, savedType, held = [] }: Draft, read: ReadResult): boolean {
    this.body.open(text);
    [this.contentType, this.heldTexts] = [contentType, held];
    if (context === read.context) return true;
    this.read = { ...read, context };
    // Earlier releases did not keep the type: then it is what others chose meanwhile.
    if (saved !== undefined) [this.savedText, this.savedType] = [saved, savedType ?? contentType];
    return false;
  }

  /** Lays one newer text into this one. False: it is no one text, or contradicts what is typed here. */
  join(read: ReadResult, company: Company | null): boolean {
    const [only, ...others] = read.siblings;
    const theirs = only === undefined ? undefined : asText(only);
    if (theirs === undefined || others.length > 0 || this.binary || theirs.value === null || theirs.encoding !== 'utf8')
      return false;
    const [mark, text] = unmarked(theirs.value);
    const contentType = joinedChoice(this.savedType, this.contentType, theirs.contentType);
    if (contentType === undefined) return false;
    const joined =
      joinedText({ common: this.savedText, mine: this.text, theirs: text, contentType }) ??
      company?.woven(only?.writtenBy ?? '', this.savedText, this.text, text);
    if (joined === undefined) return false;
    this.body.receive({ common: this.savedText, theirs: text, contentType }, joined);
    this.#mark = mark;
    [this.savedText, this.savedType, this.contentType] = [text, theirs.contentType, contentType];
    this.#turnTo(read);
    this.elsewhere = null;
    return true;
  }

  /** A deletion is said first: what somebody reads does not vanish under their eyes. */
  isForShow({ siblings }: ReadResult): boolean {
    return !this.dirty && (siblings.length > 1 || this.inConflict || siblings[0]?.deleted === false);
  }

  /** Somebody has to decide about it, unless they have. */
  ask(read: ReadResult): void {
    const isDecided = read.siblings.every(
      ({ dot, value }) => this.#beside.has(dot) || value === this.#mark + this.savedText,
    );
    if (this.#beside.size === 0 || !isDecided) this.elsewhere = read;
  }

  /** The old context stays, so this is saved beside the other version. */
  keepBeside(): void {
    if (this.elsewhere !== null) this.#beside = new Set(this.elsewhere.siblings.map(({ dot }) => dot));
    this.elsewhere = null;
  }

  isOld({ siblings }: ReadResult): boolean {
    return siblings.length > 0 && siblings.every(({ dot }) => this.#replaced.has(dot));
  }

  /** This text has replaced what was read. */
  saved(text: string, contentType: string): void {
    for (const { dot } of this.read?.siblings ?? []) this.#replaced.add(dot);
    [this.savedText, this.savedType] = [text, contentType];
  }

  /** @param read What the key holds after a save: normally that alone. @returns false where there is more to look at. */
  turnToSaved(read: ReadResult | null, context: string): boolean {
    const [only, ...others] = read?.siblings ?? [];
    const isAlone =
      read !== null &&
      others.length === 0 &&
      only?.value === this.#mark + this.savedText &&
      !this.#replaced.has(only.dot);
    if (isAlone) this.#turnTo(read);
    else this.read = { ...(this.read ?? NOTHING_READ), context };
    this.elsewhere = null;
    return isAlone;
  }

  #turnTo(read: ReadResult): void {
    const now = new Set(read.siblings.map(({ dot }) => dot));
    for (const { dot } of this.read?.siblings ?? []) if (!now.has(dot)) this.#replaced.add(dot);
    this.read = read;
  }
}

function isPdf({ contentType, value }: Sibling): boolean {
  return essenceOf(contentType) === 'application/pdf' && value?.startsWith('%PDF-') === true;
}
