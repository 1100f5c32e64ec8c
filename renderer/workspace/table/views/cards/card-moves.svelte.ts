/** Moves cards by editing cells, so that undo, drafts and conflicts work as they do in the grid. */
import { visible } from '../../../../../main/shared/visible.ts';
import { notify } from '../../../../ui/feedback/notices.ts';
import type { Column } from '../../columns.ts';
import type { TableRow } from '../../../../../main/shared/table/rows.ts';
import { isRowLocked, rowFieldJson } from '../../saving/save-field.ts';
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
    const disputed = row.disputed?.find((field) => field === column.name || field === end?.column);
    if (column.spec?.kind === 'formula') notify('info', t('moveFormula'));
    else if (isRowLocked(row)) notify('info', t('moveConflict'));
    else if (disputed !== undefined)
      notify(
        'info',
        t('moveDisputed', { column: visible(this.#session.table.schema.column(disputed)?.label ?? disputed) }),
      );
    else if (row.text === undefined) notify('info', t('moveOffline'));
    else if (written !== rowFieldJson(row, column.name)) {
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
}
