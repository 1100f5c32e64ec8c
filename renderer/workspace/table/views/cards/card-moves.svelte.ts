/** Moves cards by editing cells, so that undo, drafts and conflicts work as they do in the grid. */
import { visible } from '../../../../../main/shared/visible.ts';
import { notify } from '../../../../ui/feedback/notices.ts';
import type { Column } from '../../columns.ts';
import type { TableRow } from '../../../../../main/shared/table/rows.ts';
import type { StepNotice } from '../../saving/cell-editing.svelte.ts';
import { isRowLocked, rowFieldJson } from '../../../editor/saving/field-change.ts';
import type { TableSession } from '../../saving/table-session.svelte.ts';
import type { Place } from './lanes.ts';
import { t } from './messages.ts';

export class CardMoves {
  readonly #session: TableSession;
  /** The key of the card that was last moved or added. Its list shows it, however long the list is. */
  lastKey = $state<string | null>(null);
  /** The text of the live region. */
  announcement = $state('');

  constructor(session: TableSession) {
    this.#session = session;
  }

  /**
   * @param end The new end of a booking. It is saved and undone together with the start.
   * @returns whether the card moved.
   */
  move(row: TableRow, column: Column, { label, value }: Place, end?: { column: string; written: string }): boolean {
    const written = value === undefined ? undefined : JSON.stringify(value);
    if (this.#checkEditable(row, column, end?.column) && written !== rowFieldJson(row, column.name)) {
      const changes = [{ seen: row, column: column.name, written }, ...(end ? [{ seen: row, ...end }] : [])];
      void this.#session.editing.changeMany({ changes, leftOut: 0 }).then((notice) => {
        if (notice?.tone === 'info') notify('info', notice.text);
      });
      this.lastKey = row.key;
      this.announcement = t('moved', { record: this.#session.table.titleOf(row), place: visible(label) });
      return true;
    }
    return false;
  }

  /**
   * Sets the end of a booking.
   * @returns The notice to show, with the step for its Undo button.
   */
  async resize(row: TableRow, column: Column, { label, value }: Place): Promise<StepNotice | null> {
    const { editing, table } = this.#session;
    const written = JSON.stringify(value);
    if (!this.#checkEditable(row, column) || written === rowFieldJson(row, column.name)) return null;
    const text = t('resized', { record: table.titleOf(row), time: label });
    this.lastKey = row.key;
    const notice = await editing.run([{ seen: row, column: column.name, written }]);
    return notice?.tone === 'success' ? { ...notice, text } : notice;
  }

  /** Tells the user why a cell, or the end that moves with it, cannot be changed. */
  #checkEditable(row: TableRow, column: Column, endField?: string): boolean {
    const disputed = row.disputed?.find((field) => field === column.name || field === endField);
    const label = disputed && (this.#session.table.schema.column(disputed)?.label ?? disputed);
    if (column.spec?.kind === 'formula') notify('info', t('moveFormula'));
    else if (isRowLocked(row)) notify('info', t('moveConflict'));
    else if (label !== undefined) notify('info', t('moveDisputed', { column: visible(label) }));
    else if (row.text === undefined) notify('info', t('moveOffline'));
    else return true;
    return false;
  }
}
