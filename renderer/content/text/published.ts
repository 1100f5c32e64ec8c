/**
 * Remembers the typing that windows have published, to recognize their saves. A save that no window published came
 * from a script or from a device that was offline, and nobody saw it being typed.
 */
import type { TypedSplice, TypingWindow, Unsaved } from '../../../main/contract/index.ts';
import { fingerprint } from '../../client/fingerprint.ts';
import { chained } from './merge-typing.ts';
import { mapOffset } from './rebase.ts';
import { applySplices, type SavedText } from './unsaved.ts';
import { narrowed } from './word-splices.ts';

/** About ten seconds of typing by three people, which is longer than a save takes. */
const MESSAGES_MAX = 600;
/** The saves that one read may bring. */
const SAVES_MAX = 16;

export interface PublishedSave extends Pick<TypingWindow, 'member' | 'window'> {
  /** The edits from an earlier saved text, if they were published. */
  readonly splicesFrom: (base: string) => readonly TypedSplice[] | undefined;
}

/** A window lists older bases only across its own saves, so every base but the last announces such a save. */
interface AnnouncedSave {
  readonly window: string;
  /** The fingerprints of the texts before and after the save. */
  readonly parent: string;
  readonly print: string;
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
    const leadsHere = ({ saved: base, splices }: Unsaved['over'][number]): boolean =>
      splices.length > 0 && leadsTo(saved.find((one) => one.fingerprint === base)?.text, splices, text);
    const found =
      messages.find(({ unsaved }) => parentIn(unsaved, print) !== undefined) ??
      messages.find(({ unsaved }) => unsaved.over.some(leadsHere));
    return found && { ...found, splicesFrom: (base) => this.#splicesBetween(base, text, found.window) };
  }

  /** Whether a window's typing is based on a save that follows the newest of `saved`. */
  isAhead({ unsaved: { over } }: TypingWindow, saved: readonly SavedText[]): boolean {
    const [print, newest] = [over[0]?.saved, saved[0]?.fingerprint];
    if (print === undefined || newest === undefined || print === newest) return false;
    if (over.some((one) => one.saved === newest)) return true;
    return !saved.some((one) => one.fingerprint === print) && this.#savesBetween(newest, print) !== undefined;
  }

  /** The window's newest message that can be drawn, so that its typing stays on screen until a save has been read. */
  drawable(window: TypingWindow, saved: readonly SavedText[]): TypingWindow {
    const hasKnownBase = ({ unsaved }: TypingWindow): boolean =>
      unsaved.over.some((base) => saved.some((one) => one.fingerprint === base.saved));
    if (hasKnownBase(window) || !this.isAhead(window, saved)) return window;
    return this.#messages.find((one) => one.window === window.window && hasKnownBase(one)) ?? window;
  }

  /** Whether a window other than `self` has published edits of one of the saved texts. */
  hasEditsOf(saved: readonly SavedText[], self: string): boolean {
    return this.#messages.some(
      ({ window, unsaved: { over } }) =>
        window !== self &&
        over.some(({ saved: base, splices }) => splices.length > 0 && saved.some((one) => one.fingerprint === base)),
    );
  }

  #splicesBetween(base: string, latest: string, window: string): readonly TypedSplice[] | undefined {
    const [parent, print] = [fingerprint(base), fingerprint(latest)];
    let [text, all]: [string, readonly TypedSplice[]] = [base, []];
    // A save can overtake its announcement, after its text was published as typing.
    for (const save of this.#savesBetween(parent, print) ?? [{ window, parent, print }]) {
      const splices = this.#splicesOf(save, text, latest);
      if (splices === undefined) return undefined;
      [text, all] = [applySplices(text, splices), chained(base, all, splices)];
    }
    return all;
  }

  /** Oldest first. */
  #savesBetween(from: string, to: string): readonly AnnouncedSave[] | undefined {
    const saves: AnnouncedSave[] = [];
    for (let print = to; print !== from;) {
      const message = this.#messages.find(({ unsaved }) => parentIn(unsaved, print) !== undefined);
      const parent = message && parentIn(message.unsaved, print);
      if (message === undefined || parent === undefined || saves.length === SAVES_MAX) return undefined;
      saves.unshift({ window: message.window, parent, print });
      print = parent;
    }
    return saves;
  }

  /**
   * Members drop a message that the next one follows closely. A later one serves too, less the typing since the save.
   * @param latest The newest saved text, which has the letters that were deleted since.
   */
  #splicesOf(
    { window, parent, print }: AnnouncedSave,
    before: string,
    latest: string,
  ): readonly TypedSplice[] | undefined {
    const messages = this.#messages.filter((one) => one.window === window).map(({ unsaved }) => unsaved);
    const announcing = messages.filter((one) => parentIn(one, print) === parent).reverse();
    for (const { over } of [...announcing, ...messages]) {
      const [all, since = []] = [parent, print].map((base) => over.find(({ saved }) => saved === base)?.splices);
      if (all === undefined) continue;
      const back = since.map(({ from, to, insert }) => {
        const at = mapOffset(since, from, true);
        return { from: at, to: at + insert.length, insert: latest.slice(from, to) };
      });
      const splices = narrowed(before, chained(before, all, back));
      if (fingerprint(applySplices(before, splices)) === print) return splices;
    }
    return undefined;
  }
}

function parentIn({ over }: Unsaved, print: string): string | undefined {
  return over.find((_, at) => over[at - 1]?.saved === print)?.saved;
}

function leadsTo(before: string | undefined, splices: readonly TypedSplice[], text: string): boolean {
  if (before === undefined) return false;
  const length = splices.reduce((sum, { from, to, insert }) => sum + insert.length - (to - from), before.length);
  return length === text.length && applySplices(before, splices) === text;
}
