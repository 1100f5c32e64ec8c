/**
 * Takes from and adds to the counts of the open record. A movement never edits the form's text, because the next
 * autosave would write the new number as a stocktaking.
 */
import type { ColumnSpec } from '../../../../../main/contract/index.ts';
import { toTableRow, type TableRow } from '../../../../../main/shared/table/rows.ts';
import { visible } from '../../../../../main/shared/visible.ts';
import { newWriteId } from '../../../../../main/shared/write-id.ts';
import type { App } from '../../../../context/app.svelte.ts';
import { t } from '../../../../context/undo/messages.ts';
import { changedNotice } from '../../../../context/undo/own-writes.ts';
import type { Direction } from '../../../../ui/keyboard/undo-command.ts';
import type { Entry } from '../../entry/entry.svelte.ts';
import { EditStep } from '../../saving/edit-step.ts';
import { pagePorts, type EditPorts } from '../../saving/field-edit.svelte.ts';

export class CountChanges {
  readonly #undo: App['undo'];
  readonly #ports: EditPorts;
  readonly #entry: Entry;

  constructor({ client, undo }: Pick<App, 'client' | 'undo'>, entry: Entry) {
    this.#undo = undo;
    this.#entry = entry;
    this.#ports = pagePorts(client);
  }

  /**
   * Saves the form first, so that the movement follows a number that was just typed.
   * @param amount A JSON number.
   * @returns false if nothing was added, because the record or a typed number cannot be saved.
   */
  add({ field, label }: Pick<ColumnSpec, 'field' | 'label'>, amount: string): Promise<boolean> {
    const entry = this.#entry;
    /** `null` if the movement was refused. */
    let step: EditStep | null | undefined;
    const reversible = this.#undo.reversible(
      () => t('cellChange', { column: visible(label), record: entry.title }),
      async (direction) => (step && (await this.#apply(step, direction)) ? null : changedNotice(entry.title)),
    );
    // The step takes its place at the press, before the edits that are made while the member answers.
    this.#undo.push(Object.assign(reversible, { isLive: () => step !== null && step?.isSuperseded !== true }));
    const run = async (): Promise<boolean> => {
      if (entry.isNew || entry.draftRestored || entry.unsavedFields.has(field)) await entry.settle();
      if (entry.isNew) await entry.save().then(() => entry.settle());
      const seen = entry.isNew || entry.unsavedFields.has(field) ? undefined : this.#row;
      const addition = { amount: Number(amount), writeId: newWriteId() };
      const { writer } = entry;
      step = seen ? new EditStep(writer, this.#ports, [{ seen, column: field, written: undefined, addition }]) : null;
      return step !== null && this.#apply(step, 'redo');
    };
    return this.#undo.expect(run());
  }

  get #row(): TableRow | undefined {
    return toTableRow({ key: this.#entry.key, text: this.#entry.text, context: '', siblings: 1 });
  }

  /** @returns false if the record is gone. */
  async #apply(step: EditStep, direction: Direction): Promise<boolean> {
    const row = this.#row;
    const { writer } = this.#entry;
    if (row !== undefined) step.moveTo(writer, row);
    await step.applyUntilReachable(direction).finally(() => {
      // Only a failed undo has a button that tries again.
      if (direction === 'redo') writer.discard(step.edits);
    });
    await this.#entry.refresh();
    return step.keysOf('skipped').length === 0;
  }
}
