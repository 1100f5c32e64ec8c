/**
 * The exact changes from each recently saved text to the text on screen. A diff cannot tell which of two equal list
 * markers is new, and so whose item a letter belongs to.
 */
import {
  changesFromSplices,
  compose,
  splicesOf,
  type Changes,
  type Splice,
} from '../../../main/shared/merge/changes.ts';
import { BASES_MAX } from './unsaved.ts';
import { narrowed } from './word-splices.ts';

export class RecentChanges {
  /** Newest first. */
  #bases: readonly { readonly text: string; changes: Changes }[] = [];

  /** Starts to track a text. @param splices Lead from it to the text on screen. */
  addBase(text: string, splices: readonly Splice[] = []): void {
    const others = this.#bases.filter((base) => base.text !== text);
    this.#bases = [{ text, changes: changesFromSplices(text, splices) }, ...others].slice(0, BASES_MAX);
  }

  record(next: Changes): void {
    this.#bases = this.#bases.map(({ text, changes }) => ({ text, changes: compose(changes, next) }));
  }

  /** Returns `undefined` if the text is not tracked. */
  since(text: string): readonly Splice[] | undefined {
    const base = this.#bases.find((one) => one.text === text);
    if (base === undefined) return undefined;
    const splices = narrowed(text, splicesOf(base.changes));
    // Otherwise each keystroke after a large paste would compare it again.
    base.changes = changesFromSplices(text, splices);
    return splices;
  }
}
