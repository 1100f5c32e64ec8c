/**
 * A text with undo history, shared by the editor and the form of one value. `edit` applies the user's changes, which
 * can be undone. `open` and `receive` apply external changes, which cannot.
 */
import { replacement, type Changes } from '../../../main/shared/merge/changes.ts';
import { edited, kept, opened, received, redone, undone, type News, type Turned } from './own-edits.ts';

export class EditedText {
  #edits = $state.raw(opened(''));
  #paused = false;

  get text(): string {
    return this.#edits.text;
  }

  get canUndo(): boolean {
    return this.#edits.past.length > 0;
  }

  get canRedo(): boolean {
    return this.#edits.future.length > 0;
  }

  /** Replaces the text and clears the undo history. */
  open(text: string): void {
    this.#edits = opened(text);
  }

  /** Applies a remote change; `joined` is the merged text. Local edits stay undoable, remote ones are not. */
  receive(news: News, joined: string): void {
    if (this.text !== joined || news.common !== news.theirs) this.#edits = received(this.#edits, news, joined);
  }

  /** `what` names the edited part. With `typing`, consecutive edits of that part form one undo step. */
  edit(change: Changes | string, what: string, typing: boolean): void {
    const changes = typeof change === 'string' ? replacement(this.text, change) : change;
    this.#edits = edited(this.#edits, changes, what, typing && !this.#paused);
    this.#paused = false;
  }

  /** Call when a save starts. Others may base their edits on this text while the current undo step keeps growing. */
  keep(): void {
    this.#edits = kept(this.#edits);
  }

  /** Makes the next edit start a new undo step. */
  pause(): void {
    this.#paused = true;
  }

  /** @returns the offset of the change, or `undefined` if there is nothing to undo. */
  undo(): number | undefined {
    return this.#turn(undone(this.#edits));
  }

  redo(): number | undefined {
    return this.#turn(redone(this.#edits));
  }

  #turn(turned: Turned | undefined): number | undefined {
    if (turned === undefined) return undefined;
    this.#edits = turned.edits;
    this.#paused = true;
    return turned.at;
  }
}
