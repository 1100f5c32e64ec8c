/** Places new rows at the end of a table. */
import { unlessUnreachable } from '../../base/engine/outcomes.ts';
import type { PlacePage } from '../../contract/index.ts';
import { appendedRow, type Places, timeAfter } from '../../shared/table/places.ts';
import type { OrderPorts } from './ordered-rows.ts';
import { originsOfRows, type SeenRow } from '../places/origins.ts';
import { readPlaces, writePlaces } from '../places/pages.ts';

/** As many as the window shows. Every device would otherwise store 40 MB for a program's million keys. */
const BACKFILL_ROWS_MAX = 100_000;

interface NewRow extends SeenRow {
  /** Orders the rows of one appender, whichever is written first. */
  readonly index: number;
}

/** `once`: only if the table has no places. `never` spares the scan of a table that is known to have been empty. */
type Backfills = 'always' | 'once' | 'never';

/** Serves one operation, such as an import. It reads the table's places once, and then writes one key for each `save`. */
export class RowAppender {
  readonly #ports: OrderPorts;
  readonly #bucket: string;
  readonly #backfills: Backfills;
  readonly #unsaved: NewRow[] = [];
  #batch: { readonly time: number; readonly stamp: number } | undefined;

  constructor(ports: OrderPorts, bucket: string, backfills: Backfills = 'once') {
    this.#ports = ports;
    this.#bucket = bucket;
    this.#backfills = backfills;
  }

  add(row: NewRow): void {
    this.#unsaved.push(row);
  }

  /** Writes the places of the rows that were added since the last call. */
  async save(): Promise<readonly PlacePage[]> {
    const rows = this.#unsaved.splice(0);
    if (rows.length === 0 && this.#backfills !== 'always') return [];
    const { time, stamp } = (this.#batch ??= await this.#begin(new Set(rows.map(({ key }) => key))));
    return this.#write(rows, time, stamp);
  }

  /** The new places and their stamp exceed the present ones even if this device's clock is behind. */
  async #begin(newKeys: ReadonlySet<string>): Promise<{ readonly time: number; readonly stamp: number }> {
    const { engine } = this.#ports;
    const places = await readPlaces(engine, this.#bucket);
    const [time, nowMs] = [timeAfter(places), Math.floor(engine.clock.wallMs())];
    const needsBackfill = this.#backfills === 'always' || (this.#backfills === 'once' && places.size === 0);
    if (needsBackfill) await unlessUnreachable(this.#backfill(newKeys, time, nowMs));
    return { time: Math.max(nowMs, time + 1), stamp: Math.max(nowMs, highestStamp(places) + 1) };
  }

  /**
   * Gives the rows without a place theirs, by name. This device may merely not have received their places, so the
   * stamp is negative: it yields to every move, to every append, and to an earlier backfill.
   */
  async #backfill(except: ReadonlySet<string>, time: number, nowMs: number): Promise<void> {
    // Loaded on first use, so that the member starts faster.
    const { readOrderedRows } = await import('./ordered-rows.ts');
    const rows = await readOrderedRows(this.#ports, this.#bucket, { limit: BACKFILL_ROWS_MAX });
    const unplaced = rows.filter(({ key, isPlaced }) => !isPlaced && !except.has(key));
    await this.#write(
      unplaced.map((row, index) => ({ ...row, index })),
      time,
      -nowMs,
    );
  }

  async #write(rows: readonly NewRow[], time: number, stamp: number): Promise<readonly PlacePage[]> {
    const { engine } = this.#ports;
    const origins = await originsOfRows(engine, this.#bucket, rows);
    const places = rows.flatMap(({ index }, at) => {
      const origin = origins[at];
      return origin === undefined ? [] : [appendedRow(origin, time, index)];
    });
    return writePlaces(engine, this.#bucket, places, stamp);
  }
}

function highestStamp(places: Places): number {
  return places.values().reduce((highest, { stamp }) => Math.max(highest, stamp), 0);
}
