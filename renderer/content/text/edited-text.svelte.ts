/**
 * A text with undo history, shared by the editor and the form of one value. `edit` applies the user's changes, which
 * can be undone. `open` and `receive` apply external changes, which cannot.
 */
import { changesFromSplices, replacement, type Changes, type Splice } from '../../../main/shared/merge/changes.ts';
import type { Direction } from '../../ui/keyboard/undo-command.ts';
import type { Rebased } from './merge-typing.ts';
import { RecentChanges } from './recent-changes.ts';
import {
  edited,
  withSavePoint,
  opened,
  received,
  receivedTyping,
  redone,
  undoEditStep,
  type RemoteChange,
  type UndoResult,
} from './undo-history.ts';
import { typedSplices } from './unsaved.ts';

export class EditedText {
  #edits = $state.raw(opened(''));
  #isStepEnded = false;
  #recent = new RecentChanges();

  get text(): string {
    return this.#edits.text;
  }

  get canUndo(): boolean {
    return this.#edits.past.length > 0;
  }

  /** The id of the step that `undo` or `redo` applies by default. */
  nextId(direction: Direction): number | undefined {
    return this.#edits[direction === 'undo' ? 'past' : 'future'].at(-1)?.id;
  }

  copy(): EditedText {
    const copy = new EditedText();
    copy.#edits = this.#edits;
    return copy;
  }

  /** Replaces the text and clears the undo history. */
  open(text: string): void {
    this.#edits = opened(text);
    this.#recent = new RecentChanges();
    this.#recent.addBase(text);
  }

  /** Applies a remote change; `joined` is the merged text. Local edits stay undoable, remote ones are not. */
  receive(news: RemoteChange, joined: string, rebased?: Rebased): void {
    const { common, theirs, contentType, declared } = news;
    if (this.text === joined && common === theirs) return;
    this.#recent.record(
      rebased === undefined ? replacement(this.text, joined) : changesFromSplices(this.text, rebased.remote),
    );
    this.#recent.addBase(theirs, rebased?.unsaved ?? typedSplices(theirs, joined));
    this.#edits =
      rebased === undefined || rebased.changesFields === true
        ? received(this.#edits, news, joined)
        : receivedTyping(this.#edits, { contentType, declared }, rebased.remote);
  }

  /** The edits that have led from a saved text to this one. */
  splicesSince(saved: string): readonly Splice[] {
    return saved === this.text ? [] : (this.#recent.since(saved) ?? typedSplices(saved, this.text));
  }

  /**
   * `what` names the edited part. With `typing`, consecutive edits of that part form one undo step.
   * @returns the id of the step, or `undefined` if nothing changed.
   */
  edit(change: Changes | string, what: string, typing: boolean): number | undefined {
    const before = this.#edits;
    const changes = typeof change === 'string' ? replacement(this.text, change) : change;
    this.#edits = edited(this.#edits, changes, what, typing && !this.#isStepEnded);
    this.#recent.record(changes);
    this.#isStepEnded = false;
    return this.#edits === before ? undefined : this.nextId('undo');
  }

  /** Call when a save starts. Others may base their edits on this text while the current undo step keeps growing. */
  markSaving(): void {
    this.#edits = withSavePoint(this.#edits);
    this.#recent.addBase(this.text);
  }

  /** Makes the next edit start a new undo step. */
  endUndoStep(): void {
    this.#isStepEnded = true;
  }

  /** @returns the offset of the change, or `undefined` if the step cannot be undone. */
  undo(id?: number): number | undefined {
    return this.#apply(undoEditStep(this.#edits, id));
  }

  redo(id?: number): number | undefined {
    return this.#apply(redone(this.#edits, id));
  }

  #apply(turned: UndoResult | undefined): number | undefined {
    if (turned === undefined) return undefined;
    this.#edits = turned.edits;
    this.#recent.record(turned.changes);
    this.#isStepEnded = true;
    return turned.at;
  }
}
