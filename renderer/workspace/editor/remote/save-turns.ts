/** Decides when a window may save a text that others type in too. Saves that do not cross merge exactly. */
import type { TypedSplice, TypingWindow } from '../../../../main/contract/index.ts';
import { editsNote, needsTurns } from '../../../content/text/interleave.ts';
import type { Published } from '../../../content/text/published.ts';
import { withCursor, type Piece } from '../../../content/text/rebase.ts';
import { wordsAround } from '../../../content/text/shared-edits.ts';
import { rebaseTyping, type SavedText, type Typist } from '../../../content/text/unsaved.ts';
import type { Entry } from '../entry/entry.svelte.ts';

/** A person who has pressed no key for this long has paused. It also covers a message's way to a teammate and back. */
const PAUSE_MS = 900;
const WORD_MS_MAX = 4_000;
/** Covers 5 s of continuous typing, the end of a word and the save. */
export const TURN_MS_MAX = 10_000;
/** Added for each further window in the queue, so that they do not all give up at once. */
const QUEUE_MS = 2_000;
/** Sorts after every window id. */
const UNKNOWN_WINDOW = '~';

interface Windows {
  readonly self: Typist;
  readonly cursor: number | null;
  readonly others: readonly TypingWindow[];
  readonly saved: readonly SavedText[];
}

export class SaveTurns {
  readonly #entry: Entry;
  readonly #published: Published;
  readonly #receivedAtMs = new WeakMap<TypingWindow, number>();
  #lastSaver = UNKNOWN_WINDOW;
  #dirtySinceMs: number | undefined;
  #typedAtMs: number | undefined;

  constructor(entry: Entry, published: Published) {
    this.#entry = entry;
    this.#published = published;
  }

  /** @param isFirst Whether the text had no unsaved edits before. */
  onTyped(isFirst: boolean): void {
    this.#typedAtMs = performance.now();
    if (isFirst) this.#dirtySinceMs = this.#typedAtMs;
  }

  onMessage(message: TypingWindow): void {
    this.#receivedAtMs.set(message, performance.now());
  }

  onSaved(window = UNKNOWN_WINDOW): void {
    this.#lastSaver = window;
  }

  /** See `Collaborators.patienceMs`. */
  patienceMs({ self, cursor, others, saved }: Windows): number {
    const { text, savedText, contentType, declared, periods, key, current, editsSibling } = this.#entry;
    const sides = { common: savedText, mine: text, contentType, declared, periods, key };
    const own = this.#entry.splicesSince(savedText);
    // Members merge nothing while a key is in conflict.
    const mustNotCross = (edits: readonly TypedSplice[]): boolean =>
      editsSibling ? edits.length > 0 : editsNote(sides, edits);
    const takesTurns = mustNotCross(own);
    const last = { member: current?.writtenBy ?? '', window: this.#lastSaver };
    const typingOf = ({ unsaved, member }: TypingWindow): readonly Piece[] => rebaseTyping(saved, unsaved, member);
    const queue = others.filter((one) => {
      if (takesTurns && this.#published.isAhead(one, saved)) return true;
      if (!savesBefore(one, self, last)) return false;
      const edits = typingOf(one).filter(({ from, to, insert }) => from < to || insert !== '');
      return (takesTurns && mustNotCross(edits)) || needsTurns(sides, edits);
    });
    if (queue.length > 0) return TURN_MS_MAX + (queue.length - 1) * QUEUE_MS;
    if (!takesTurns) return 0;
    // A teammate who has not heard of these edits yet may just be taking the turn.
    if (isRecent(this.#dirtySinceMs)) return TURN_MS_MAX;
    const typing = others.filter((one) => isRecent(this.#receivedAtMs.get(one))).map(typingOf);
    if (isRecent(this.#typedAtMs)) typing.push(withCursor(own, cursor, savedText.length));
    return typing.some((pieces) => isChangingWord(savedText, pieces, own)) ? WORD_MS_MAX : 0;
  }
}

function isRecent(atMs: number | undefined): boolean {
  return atMs !== undefined && performance.now() - atMs < PAUSE_MS;
}

/** The turn goes round the windows in the order of their ids, and starts after the one that saved last. */
function savesBefore(one: Typist, other: Typist, last: Typist): boolean {
  const idOf = ({ member, window }: Typist): string => `${member} ${window}`;
  const rank = (typist: Typist): string => `${idOf(typist) > idOf(last) ? 0 : 1} ${idOf(typist)}`;
  return rank(one) < rank(other);
}

/**
 * Whether a typist is in the middle of a word that `edits` touch. Half a correction cannot be recognized as the one
 * that a teammate makes too.
 */
function isChangingWord(text: string, typing: readonly Piece[], edits: readonly TypedSplice[]): boolean {
  const piece = typing.find(({ cursor }) => cursor !== null);
  if (piece === undefined || /\s/.test(piece.insert)) return false;
  const word = wordsAround(text, piece);
  return edits.some(({ from, to }) => from <= word.to && to >= word.from);
}
