/** The writes of a table: in the order of the user's steps within each record, and a batch of records at a time. */
import type { OpenText } from '../../../context/moves.svelte.ts';
import type { RowTurn } from '../../editor/saving/row-patches.ts';
import { SaveQueue } from '../../editor/saving/saving.svelte.ts';
import type { TableRow } from '../../../../main/shared/table/rows.ts';
import {
  addToField,
  saveField,
  swapFields,
  type Addition,
  type FieldChange,
  type FieldPorts,
  type FieldSwap,
  type Saved,
} from './save-field.ts';

export interface CellPorts extends FieldPorts {
  /** Makes a move or deletion of the record wait for its write. @returns a function that releases the record. */
  readonly hold?: (text: OpenText) => () => void;
  /** Orders a write among the edits on the record's page. @returns `undefined` if that page is not open. */
  readonly takeTurn?: (key: string) => RowTurn | undefined;
}

interface AdditionSource {
  readonly next: () => Addition | undefined;
  readonly onSaved: (row: TableRow | undefined) => void;
}

/** @param earlier The record as the previous write in its queue saved it. */
type Write = (ports: FieldPorts, earlier: TableRow | undefined) => Promise<Saved | undefined>;

/** Each answer holds a record of up to 1 MiB, and the member queues at most 32 MiB for a window. */
export const RECORDS_AT_ONCE = 30;

export class CellWrites {
  readonly #ports: CellPorts;
  readonly #bucket: string;
  readonly #onAdded: ((row: TableRow) => void) | undefined;
  /** The records that have pending writes, by key. */
  readonly #records = new Map<string, { readonly queue: SaveQueue; lastSaved?: TableRow; ended?: Promise<unknown> }>();
  readonly #waitingForSlot: (() => void)[] = [];
  #running = 0;
  /** Settles when the work that was given to `alone` has ended. */
  #gate: Promise<unknown> = Promise.resolve();
  readonly #open = new Set<Promise<boolean>>();

  /** @param onAdded Called with the record after each addition. */
  constructor(ports: CellPorts, bucket: string, onAdded?: (row: TableRow) => void) {
    this.#onAdded = onAdded;
    this.#ports = ports;
    this.#bucket = bucket;
  }

  /** Saves a typed value. If someone else changed the same field meanwhile, both versions are kept. */
  save(change: FieldChange): Promise<Saved | undefined> {
    return this.#enqueue(change.seen.key, (ports, earlier) => saveField(ports, this.#bucket, change, earlier));
  }

  /**
   * @param swapsOf Called when it is this record's turn.
   * @returns `undefined` if there are no swaps, or if someone else has changed all their fields.
   */
  swap(key: string, swapsOf: () => readonly FieldSwap[]): Promise<Saved | undefined> {
    return this.#enqueue(key, async (ports) => {
      const swaps = swapsOf();
      return swaps.length === 0 ? undefined : await swapFields(ports, this.#bucket, key, swaps);
    });
  }

  /** Saves additions to one field until `next` has no more. */
  async add(key: string, column: string, { next, onSaved }: AdditionSource): Promise<void> {
    await this.#enqueue(key, async (ports) => {
      let row: TableRow | undefined;
      for (let addition = next(); addition !== undefined; addition = next()) {
        row = await addToField(ports, { bucket: this.#bucket, key }, column, addition);
        onSaved(row);
        if (row !== undefined) this.#onAdded?.(row);
      }
      return row && { row, columns: [column] };
    });
  }

  /** Settles when the record's queued writes have ended. `undefined` if there are none. */
  written(key: string): Promise<unknown> | undefined {
    return this.#records.get(key)?.ended;
  }

  /** Runs `work` after the writes that are queued, and before all later ones. */
  alone<T>(work: () => Promise<T>): Promise<T> {
    const result = Promise.all([this.#gate, ...this.#open]).then(work);
    this.#gate = result.catch(() => undefined);
    return result;
  }

  #enqueue(key: string, write: Write): Promise<Saved | undefined> {
    const record = this.#records.get(key) ?? { queue: new SaveQueue() };
    this.#records.set(key, record);
    const gate = this.#gate;
    const turn = this.#ports.takeTurn?.(key);
    const ports: FieldPorts = turn ? { patch: (params) => turn.patch(params, this.#ports.patch) } : this.#ports;
    const written = record.queue.run(async () => {
      await gate;
      await this.#takeSlot();
      const saved = await write(ports, record.lastSaved).finally(() => this.#releaseSlot());
      if (saved !== undefined) record.lastSaved = saved.row;
      return saved;
    });
    const isSaved = written.then(
      () => true,
      () => false,
    );
    const release = this.#ports.hold?.({ bucket: this.#bucket, key, settle: () => isSaved, abandon: () => undefined });
    record.ended = isSaved;
    this.#open.add(isSaved);
    void isSaved.then(() => {
      this.#open.delete(isSaved);
      release?.();
      turn?.end();
      if (!record.queue.isBusy) this.#records.delete(key);
    });
    return written;
  }

  async #takeSlot(): Promise<void> {
    if (this.#running < RECORDS_AT_ONCE && this.#waitingForSlot.length === 0) this.#running += 1;
    else await new Promise<void>((resolve) => this.#waitingForSlot.push(resolve));
  }

  /** Waiting writes start together, so that they share one round trip and the member commits them together. */
  #releaseSlot(): void {
    this.#running -= 1;
    if (this.#running > 0) return;
    const next = this.#waitingForSlot.splice(0, RECORDS_AT_ONCE);
    this.#running = next.length;
    for (const start of next) start();
  }
}
