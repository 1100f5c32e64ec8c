/** Moves a row or a card within the manual order, as a step that can be undone. */
import type { Side } from '../../../../main/shared/table/places.ts';
import type { TableRow } from '../../../../main/shared/table/rows.ts';
import { displayMessageOf } from '../../../client/client.ts';
import type { App } from '../../../context/app.svelte.ts';
import type { RecordTable } from '../record-table.svelte.ts';
import { t } from './messages.ts';

const TOPIC = 'row-order';

/** Whether moving the row at `index` into this gap changes the order. Gap 0 lies before the first row. */
export function isOtherGap(index: number, gap: number): boolean {
  return gap !== index && gap !== index + 1;
}

/**
 * Converts a gap between the rendered cards to a gap of `rows`. A long lane omits the cards before its last one.
 * @param index The dragged card's index in `rendered`.
 */
export function gapInRows(rows: readonly string[], rendered: readonly string[], index: number, gap: number): number {
  const indexOf = (at: number): number => rows.indexOf(rendered[at] ?? '');
  if (!isOtherGap(index, gap)) return indexOf(index);
  return gap < index ? indexOf(gap) : indexOf(gap - 1) + 1;
}

export class RowMoves {
  readonly #table: RecordTable;
  readonly #app: Pick<App, 'undo' | 'notify'>;
  /** The text of the live region. */
  announcement = $state('');

  constructor(table: RecordTable, app: Pick<App, 'undo' | 'notify'>) {
    [this.#table, this.#app] = [table, app];
  }

  /** Moves a row up or down by one. @param rows Its lane or group, or all that are shown. */
  step(row: TableRow, rows: readonly TableRow[], by: number): Promise<void> {
    return this.move(row, rows, rows.indexOf(row) + (by < 0 ? -1 : 2));
  }

  /** Moves a row into a gap of `rows`. Reports a failure itself. */
  async move(row: TableRow, rows: readonly TableRow[], gap: number): Promise<void> {
    const index = rows.indexOf(row);
    const isUp = gap < index;
    const neighbour = rows[isUp ? gap : gap - 1];
    if (index < 0 || neighbour === undefined || !isOtherGap(index, gap)) return;
    if (!this.#table.isManual) return this.#app.notify('info', t('sorted'), undefined, TOPIC);
    const record = this.#table.titleOf(row);
    try {
      await this.#app.undo.expect(this.#moveBeside(row.key, isUp ? 'before' : 'after', neighbour.key, record));
      this.announcement = t('movedTo', { record, position: isUp ? gap + 1 : gap, count: rows.length });
    } catch (error) {
      this.#app.notify('error', t('notMoved', { record, reason: displayMessageOf(error) }), undefined, TOPIC);
    }
  }

  async #moveBeside(key: string, side: Side, neighbour: string, record: string): Promise<void> {
    const { places } = this.#table;
    const arePlaced = (): boolean => places.isPlaced(key) && places.isPlaced(neighbour);
    if (!arePlaced()) await places.backfill();
    const origin = places.originOf(key);
    if (origin === undefined || !arePlaced()) throw new Error(t('notSynced'));
    const [before, after] = [places.placeOf(key), places.findPlace(origin, side, neighbour)];
    await places.move(origin, after);
    const step = this.#app.undo.reversible(
      () => t('moved', { record }),
      async (direction) => {
        const [from, to] = direction === 'undo' ? [after, before] : [before, after];
        // A closed table no longer follows the places.
        await places.load();
        if (places.placeOfOrigin(origin) !== from) return { tone: 'info', text: t('movedSince', { record }) };
        await places.move(origin, to);
        return null;
      },
    );
    this.#app.undo.push(Object.assign(step, { editor: places }));
  }
}
