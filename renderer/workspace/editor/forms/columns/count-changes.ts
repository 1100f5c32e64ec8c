/**
 * Takes from and adds to the counts of the open record. A movement never edits the form's text, because the next
 * autosave would write the new number as a stocktaking. The member adds it, and the form receives the result as it
 * receives a teammate's save. An undo adds the opposite amount, which keeps what others have added since.
 */
import type { Api, ColumnSpec, KeyName, Params } from '../../../../../main/contract/index.ts';
import { visible } from '../../../../../main/shared/visible.ts';
import { newWriteId } from '../../../../../main/shared/write-id.ts';
import { retryUntilReachable } from '../../../../content/files/retry-until-reachable.ts';
import { t } from '../../../../context/undo/messages.ts';
import { changedNotice } from '../../../../context/undo/own-writes.ts';
import type { UndoStack, UndoStep } from '../../../../context/undo/undo-stack.svelte.ts';
import type { Entry } from '../../entry/entry.svelte.ts';
import { SaveQueue } from '../../saving/saving.svelte.ts';

export type CountEntry = Pick<
  Entry,
  'bucket' | 'key' | 'title' | 'unsavedFields' | 'isNew' | 'save' | 'settle' | 'refresh' | 'addTo'
>;

interface CountPorts {
  readonly client: Pick<Api, 'followRecord'>;
  readonly undo: UndoStack;
}

/** Identifies a record by a key and the context that it had there. */
type Sighting = Params<'followRecord'>;
type CountColumn = Pick<ColumnSpec, 'field' | 'label'>;

export class CountChanges {
  readonly #app: CountPorts;
  readonly #entry: CountEntry;
  readonly #queue = new SaveQueue();

  constructor(app: CountPorts, entry: CountEntry) {
    this.#app = app;
    this.#entry = entry;
  }

  /**
   * Saves the form first, so that the movement follows a number that was just typed.
   * @param amount A JSON number.
   * @returns false if nothing was added, because the record or a typed number cannot be saved.
   */
  add(column: CountColumn, amount: string): Promise<boolean> {
    const entry = this.#entry;
    const { field } = column;
    const { undo } = this.#app;
    let isRefused = false;
    let changed: Sighting | undefined;
    // The step takes its place at the press, before the edits that are made while the member answers.
    undo.push(
      Object.assign(
        this.#stepOf(column, amount, () => changed),
        { isLive: () => !isRefused },
      ),
    );
    const adding = this.#queue.run(async () => {
      try {
        await entry.settle();
        if (entry.isNew) await entry.save();
        if (entry.isNew || entry.unsavedFields.has(field)) return false;
        changed = await this.#send(entry, field, amount, newWriteId());
        return true;
      } finally {
        isRefused = changed === undefined;
      }
    });
    return undo.expect(adding);
  }

  #stepOf({ field, label }: CountColumn, amount: string, changed: () => Sighting | undefined): UndoStep {
    const opposite = amount.startsWith('-') ? amount.slice(1) : `-${amount}`;
    /** Kept after a failure, so that another try counts once. */
    let writeId = newWriteId();
    return this.#app.undo.reversible(
      () => t('cellChange', { column: visible(label), record: this.#entry.title }),
      (direction) =>
        this.#queue.run(async () => {
          const sighting = changed();
          const found = sighting && (await this.#app.client.followRecord(sighting)).found;
          if (found === undefined) return changedNotice(this.#entry.title);
          await this.#send(found.name, field, direction === 'undo' ? opposite : amount, writeId);
          writeId = newWriteId();
          return null;
        }),
    );
  }

  async #send({ bucket, key }: KeyName, field: string, amount: string, writeId: string): Promise<Sighting> {
    const patch = { bucket, key, fields: [], add: [{ field, amount }], writeId, fallback: true, inConflict: true };
    const { context } = await retryUntilReachable(() => this.#entry.addTo(patch));
    await this.#entry.refresh();
    return { bucket, key, context };
  }
}
