/**
 * What a window has typed and not saved yet, as others can show it.
 *
 * It is told as changes of a saved text, which both sides know by its fingerprint. Saves move that
 * text on, here a moment earlier than there, so the changes are told over the last texts too:
 *
 *     here   A ──save──▶ B ──typing──▶ C        told: C over B, C over A
 *     there  A (has not read B yet)             shows C over A
 */
import type { TypedSplice, TypingWindow, Unsaved } from '../../../main/contract/index.ts';
import { trimmed } from '../../../main/shared/merge/changes.ts';
import { splicesBetween } from '../../../main/shared/merge/difference.ts';
import { fingerprint } from '../../client/fingerprint.ts';
import type { OtherText } from './form-marks.ts';
import { laidOver, withCursor, type Piece } from './rebase.ts';

export interface SavedText {
  readonly text: string;
  readonly print: string;
  /** The author of the change since the last saved text; `null`: several people, or it is not known. */
  readonly by: string | null;
}

/** Longer texts are compared at each letter for too long. */
const TEXT_CHARS_MAX = 200_000;
const INSERTED_CHARS_MAX = 8_000;
const SPLICES_MAX = 200;
/** How many saved texts are kept, the newest first. */
const SAVED_MAX = 3;

export const NOTHING_TYPED: Unsaved = { over: [], cursor: null };

export function withSaved(saved: readonly SavedText[], text: string, by: string | null): readonly SavedText[] {
  return [{ text, by, print: fingerprint(text) }, ...saved].slice(0, SAVED_MAX);
}

/**
 * @param saved The newest first. Only a text that this window made itself leads back to the one before: in another's there may be
 * letters that the reader gets from that other, and would then see twice.
 * @returns `NOTHING_TYPED` for what is too large: others see it once it is saved.
 */
export function unsavedOf(text: string, saved: readonly SavedText[], self: string, cursor: number | null): Unsaved {
  if (text.length > TEXT_CHARS_MAX) return NOTHING_TYPED;
  const end = saved.findIndex(({ by }) => by !== self);
  const over = saved
    .slice(0, end < 0 ? saved.length : end + 1)
    .map((one) => ({ saved: one.print, splices: typedSplices(one.text, text) }));
  const told = over.filter(
    ({ splices }) =>
      splices.length <= SPLICES_MAX &&
      splices.reduce((sum, { insert }) => sum + insert.length, 0) <= INSERTED_CHARS_MAX,
  );
  return told.length === 0 ? NOTHING_TYPED : { over: told, cursor };
}

/** Lines are compared only between the equal beginning and end of both texts: people type in one place. */
export function typedSplices(before: string, after: string): readonly TypedSplice[] {
  if (before === after) return [];
  const whole = trimmed(before, { from: 0, to: before.length, insert: after });
  if (whole.from === whole.to || whole.insert === '') return [whole];
  const { from } = whole;
  return splicesBetween(before.slice(from, whole.to), whole.insert).map((one) => ({
    from: from + one.from,
    to: from + one.to,
    insert: one.insert,
  }));
}

/** Lays somebody's typed text over the newest of the texts saved here; empty where it is over none that is known here. */
export function typedOver(saved: readonly SavedText[], { over, cursor }: Unsaved, by: string): readonly Piece[] {
  const [newest] = saved;
  for (const one of saved) {
    const splices = over.find(({ saved: print }) => print === one.print)?.splices;
    if (splices !== undefined && newest !== undefined) {
      if ((splices.at(-1)?.to ?? 0) > one.text.length) return [];
      const pieces = withCursor(splices, cursor, one.text.length);
      return one === newest ? pieces : laidOver(pieces, typedSplices(one.text, newest.text), false);
    }
    // The text after this one may have these letters already.
    if (one.by === null || one.by === by) return [];
  }
  return [];
}

/** The newest saved text as other windows have it; those that have typed nothing in it and stand elsewhere are left out. */
export function textsOf(saved: readonly SavedText[], windows: readonly TypingWindow[]): readonly OtherText[] {
  const text = saved[0]?.text ?? '';
  return windows.flatMap(({ member, unsaved }) => {
    const pieces = typedOver(saved, unsaved, member);
    return pieces.length === 0 ? [] : [{ member, text: applied(text, pieces), cursor: cursorAfter(pieces) }];
  });
}

/** Whether a window that told all this had exactly `text` before it. What is saved without a window, or in another one, nobody saw. */
export function wasTold(text: string, saved: readonly SavedText[], told: readonly Unsaved[]): boolean {
  return told.some(({ over }) =>
    over.some(({ saved: print, splices }) => {
      const before = saved.find((one) => one.print === print)?.text;
      const length = splices.reduce(
        (sum, { from, to, insert }) => sum + insert.length - (to - from),
        before?.length ?? 0,
      );
      return before !== undefined && length === text.length && applied(before, splices) === text;
    }),
  );
}

export function applied(text: string, splices: readonly TypedSplice[]): string {
  let [after, at] = ['', 0];
  for (const { from, to, insert } of splices) {
    after += text.slice(at, Math.max(at, from)) + insert;
    at = Math.max(at, to);
  }
  return after + text.slice(at);
}

/** Where the cursor is in the text that these changes make; `null`: elsewhere. */
function cursorAfter(pieces: readonly Piece[]): number | null {
  let shift = 0;
  for (const { from, to, insert, cursor } of pieces) {
    if (cursor !== null) return from + shift + cursor;
    shift += insert.length - (to - from);
  }
  return null;
}
