/**
 * Remembers the typing that windows have published, to recognize their saves. A save that no window published came
 * from a script or from a device that was offline, and nobody saw it being typed.
 */
import type { TypedSplice, TypingWindow } from '../../../main/contract/index.ts';
import { fingerprint } from '../../client/fingerprint.ts';
import { applySplices, type SavedText } from './unsaved.ts';

/** About ten seconds of typing by three people, which is longer than a save takes. */
const MESSAGES_MAX = 600;

export interface PublishedSave extends Pick<TypingWindow, 'member' | 'window'> {
  /** The edits that led to the saved text, by the fingerprint of the text that they apply to. */
  readonly splices: ReadonlyMap<string, readonly TypedSplice[]>;
}

export class Published {
  /** Newest first. Messages outlast their window, because its last save arrives after it has closed. */
  #messages: readonly TypingWindow[] = [];

  add(message: TypingWindow): void {
    if (message.unsaved.over.length > 0) this.#messages = [message, ...this.#messages.slice(0, MESSAGES_MAX - 1)];
  }

  /** Finds the window of `member` that published `text`. @param saved The texts that splices can be checked against. */
  find(text: string, member: string, saved: readonly SavedText[]): PublishedSave | undefined {
    const print = fingerprint(text);
    const messages = this.#messages.filter((one) => one.member === member);
    const exact = messages.find(({ unsaved: { over } }) =>
      over.some(({ saved: base, splices }) =>
        splices.length === 0
          ? base === print && over.length > 1
          : leadsTo(saved.find((one) => one.fingerprint === base)?.text, splices, text),
      ),
    );
    if (exact !== undefined)
      return { ...exact, splices: new Map(exact.unsaved.over.map(({ saved: base, splices }) => [base, splices])) };
    // A window lists older bases only across its own saves, so every base but the last is such a save.
    const later = messages.find(({ unsaved: { over } }) => over.slice(0, -1).some((one) => one.saved === print));
    return later && { ...later, splices: new Map() };
  }

  /** Whether a window other than `self` has published edits of one of the saved texts. */
  hasEditsOf(saved: readonly SavedText[], self: string): boolean {
    return this.#messages.some(
      ({ window, unsaved: { over } }) =>
        window !== self &&
        over.some(({ saved: base, splices }) => splices.length > 0 && saved.some((one) => one.fingerprint === base)),
    );
  }
}

function leadsTo(before: string | undefined, splices: readonly TypedSplice[], text: string): boolean {
  if (before === undefined) return false;
  const length = splices.reduce((sum, { from, to, insert }) => sum + insert.length - (to - from), before.length);
  return length === text.length && applySplices(before, splices) === text;
}
