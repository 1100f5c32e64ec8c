/**
 * The text that editors and forms of one value share. There are two ways into it, and no third:
 * `edit` for what a person does, which can be undone, and `open` and `receive` for what comes from
 * outside, which can't.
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

  /** Another text in the place of this one: nothing of before can be undone. */
  open(text: string): void {
    this.#edits = opened(text);
  }

  /** `joined` is what others' text and this one make together. What was typed here can still be taken back, what they wrote can't. */
  receive(news: News, joined: string): void {
    if (this.text !== joined || news.common !== news.theirs) this.#edits = received(this.#edits, news, joined);
  }

  /** `what` names the place; `typing`: goes on with the step before, if that was at the same place. */
  edit(change: Changes | string, what: string, typing: boolean): void {
    const changes = typeof change === 'string' ? replacement(this.text, change) : change;
    this.#edits = edited(this.#edits, changes, what, typing && !this.#paused);
    this.#paused = false;
  }

  /** Call when it is saved as it is now: others may go on from there while somebody types on here. */
  keep(): void {
    this.#edits = kept(this.#edits);
  }

  /** The next edit is a step of its own. */
  pause(): void {
    this.#paused = true;
  }

  /** Where in the text it happened; `undefined`: there was nothing to take back. */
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
