/**
 * One undo step in a table: a change to one cell or a few. It is shown immediately, written record by record, and undone
 * or redone as a whole. Cells that someone else has changed meanwhile are skipped and reported.
 *
 *   review ─▶ running ─▶ done ─▶ undoing ─▶ undone ─▶ running …
 */
import { withRowFields, rowFieldJson, type FieldChange, type FieldSwap, type Saved } from './save-field.ts';
import type { CellWrites } from './cell-writes.ts';
import { isCode, displayMessageOf } from '../../../client/client.ts';
import type { UnsavedCell, RecordTable } from '../record-table.svelte.ts';

type StepPhase = 'review' | 'running' | 'done' | 'undoing' | 'undone';

interface Cell {
  readonly change: FieldChange;
  /** The value shown before the change, which may be an earlier step's unsaved value. */
  readonly before: string | undefined;
  earlier?: { readonly cell: Cell; readonly isBack: boolean };
  /** Whether the change is saved and not undone. */
  isApplied: boolean;
  /** Whether a later step changes the same cell. */
  isSuperseded: boolean;
}

/** A cell with the value that the table shows until the write completes. */
interface Changing {
  readonly cell: Cell;
  readonly laid: UnsavedCell;
}

interface Pass {
  readonly isUndo: boolean;
  /** False for an undo or redo, which skips even a typed cell if someone else has changed it since. */
  readonly isFirst: boolean;
  /** The pass gives its cells up. */
  readonly isStopped: boolean;
  /** The cells that are neither saved nor skipped. */
  readonly pending: Set<Cell>;
  /**
   * The cells that failed, and the keys of those that were skipped. Both are mutable, because a step may have thousands
   * of cells.
   */
  readonly unsaved: Cell[];
  readonly skipped: string[];
  /** An error that would also fail all remaining cells. */
  deviceError?: Error;
}

/** Errors that affect the whole device rather than one record. */
const DEVICE_ERRORS = ['ENGINE_UNREACHABLE', 'STORE_READ_ONLY'] as const;

export class CellStep {
  readonly #writes: CellWrites;
  readonly #table: Pick<RecordTable, 'showUnsaved' | 'settle'>;
  readonly #cells: readonly Cell[];
  #pass: Pass = newPass(false, true);

  phase = $state<StepPhase>('review');
  saved = $state(0);
  /** The keys of records that were skipped because someone else changed the field. */
  skipped = $state.raw<readonly string[]>([]);
  /** The number of cells that could not be saved. They are shown as changed and can be retried. */
  failed = $state(0);
  /** The message of the last failure. */
  error = $state<string | null>(null);

  constructor(table: Pick<RecordTable, 'showUnsaved' | 'settle'>, writes: CellWrites, changes: readonly FieldChange[]) {
    [this.#table, this.#writes] = [table, writes];
    this.#cells = changes.map((change) => ({
      change,
      before: rowFieldJson(change.seen, change.column),
      isApplied: false,
      isSuperseded: false,
    }));
  }

  get size(): number {
    return this.#cells.length;
  }

  get cells(): readonly Pick<FieldChange, 'seen' | 'column'>[] {
    return this.#cells.map(({ change }) => change);
  }

  /** The number of records in which the last run or undo has taken effect. */
  get savedRows(): number {
    const cells = this.#cells.filter(({ isApplied }) => isApplied !== this.#pass.isUndo);
    return new Set(cells.map(({ change }) => change.seen.key)).size;
  }

  get isRunning(): boolean {
    return this.phase === 'running' || this.phase === 'undoing';
  }

  /** @returns false if an undo or redo superseded this run. */
  run(): Promise<boolean> {
    return this.#runPass(newPass(false, this.phase === 'review'), this.#cells);
  }

  undo(): Promise<boolean> {
    return this.#runPass(newPass(true, false), this.#cells);
  }

  /**
   * Retries the failed cells. Does nothing while a save is running, because restarting would discard that save's
   * failures.
   * @returns the keys of skipped records.
   */
  async retry(): Promise<readonly string[]> {
    if (this.isRunning) return [];
    return (await this.#runPass(newPass(this.#pass.isUndo, this.#pass.isFirst), this.#pass.unsaved))
      ? this.skipped
      : [];
  }

  /** Whether no cell was ever saved and later steps have changed them all. */
  get isSuperseded(): boolean {
    return !this.isRunning && this.#cells.every(({ isSuperseded, isApplied }) => isSuperseded && !isApplied);
  }

  /** The unsaved cells, as changes that another window can apply. */
  get unsavedChanges(): readonly FieldChange[] {
    const { isUndo, isFirst, pending } = this.#pass;
    return [...pending].map((cell) => {
      const { seen, column, written } = cell.change;
      if (isUndo)
        return { seen: withRowFields(seen, new Map([[column, written]])), column, written: savedBefore(cell) };
      if (isFirst && cell.change.isTyped === true) return cell.change;
      return { seen: withRowFields(seen, new Map([[column, savedBefore(cell)]])), column, written, isTyped: false };
    });
  }

  /**
   * Takes over the unsaved cells of an earlier step that this step changes again, so that only this step writes them.
   */
  takeOver(earlier: CellStep): void {
    const { isUndo, pending } = earlier.#pass;
    const open = new Map([...pending].map((cell) => [placeOf(cell), cell]));
    for (const own of this.#cells) {
      const cell = open.get(placeOf(own));
      if (cell === undefined) continue;
      own.earlier = { cell, isBack: isUndo };
      cell.isSuperseded = true;
    }
    if (!earlier.isRunning) earlier.#dropSuperseded();
  }

  /** Gives up an unsaved cell that a job or a page changes again. @returns the values that the cell may have. */
  handOver(key: string, column: string): readonly (string | undefined)[] {
    const cell = [...this.#pass.pending].find(({ change }) => change.seen.key === key && change.column === column);
    if (cell === undefined) return [];
    cell.isSuperseded = true;
    if (!this.isRunning) this.#dropSuperseded();
    return [cell.change.written, ...possibleValues(cell)];
  }

  changes(key: string, column: string): boolean {
    return this.#cells.some(({ change }) => change.seen.key === key && change.column === column);
  }

  #dropSuperseded(): void {
    const unsaved = this.#pass.unsaved.filter(({ isSuperseded }) => !isSuperseded);
    this.#pass = { ...this.#pass, unsaved, pending: new Set(unsaved) };
    this.failed = unsaved.length;
  }

  /** Gives up the failed cells. */
  discard(): void {
    const pass = { ...newPass(this.#pass.isUndo, false), isStopped: true };
    void this.#runPass(pass, this.#pass.unsaved);
  }

  /** Enqueues all records synchronously, so that any later edit of one of them is written after this step. */
  async #runPass(pass: Pass, cells: readonly Cell[]): Promise<boolean> {
    this.#pass = pass;
    for (const cell of cells) pass.pending.add(cell);
    this.phase = pass.isUndo ? 'undoing' : 'running';
    this.saved = 0;
    this.skipped = [];
    this.failed = 0;
    this.error = null;
    const changing = cells.map((cell) => ({ cell, laid: laidOf(cell, pass.isUndo) }));
    this.#table.showUnsaved(
      changing.map(({ laid }) => laid),
      pass.isFirst ? cells.find(({ change }) => change.isTyped)?.change.seen : undefined,
    );
    const byRecord = new Map<string, Changing[]>();
    for (const one of changing) {
      const inRecord = byRecord.get(one.laid.key);
      if (inRecord === undefined) byRecord.set(one.laid.key, [one]);
      else inRecord.push(one);
    }
    await Promise.all([...byRecord].map(([key, inRecord]) => this.#saveRecord(pass, key, inRecord)));
    if (pass !== this.#pass) return false;
    [this.phase, this.skipped] = [pass.isUndo ? 'undone' : 'done', pass.skipped];
    return true;
  }

  async #saveRecord(pass: Pass, key: string, cells: readonly Changing[]): Promise<void> {
    const isTyped = ({ cell }: Changing): boolean => pass.isFirst && cell.change.isTyped === true;
    const others = cells.filter((one) => !isTyped(one));
    await Promise.all([
      ...cells.filter(isTyped).map((one) => this.#save(pass, [one], () => this.#writes.save(one.cell.change))),
      ...(others.length === 0
        ? []
        : [
            this.#save(pass, others, (wanted) =>
              this.#writes.swap(key, () => wanted().map(({ cell }) => swapOf(cell, pass.isUndo))),
            ),
          ]),
    ]);
  }

  /**
   * @param write Must call `wanted` just before writing, because the step may be undone while the write is
   * queued.
   */
  async #save(
    pass: Pass,
    cells: readonly Changing[],
    write: (wanted: () => readonly Changing[]) => Promise<Saved | undefined>,
  ): Promise<void> {
    let wanted = cells;
    let saved: Saved | undefined;
    let failure: unknown;
    try {
      saved = await write(() => {
        wanted = pass.isStopped ? [] : cells.filter(({ cell }) => cell.isApplied === pass.isUndo);
        if (wanted.length > 0 && pass.deviceError !== undefined) throw pass.deviceError;
        return wanted;
      });
    } catch (error) {
      failure = error;
    }
    const isNow = pass === this.#pass;
    const unsaved = isNow && failure !== undefined ? wanted.filter(({ cell }) => !cell.isSuperseded) : [];
    if (unsaved.length > 0) this.#markFailed(pass, unsaved, failure);
    for (const one of cells) {
      if (unsaved.includes(one)) continue;
      const { cell, laid } = one;
      const row = saved?.columns.includes(laid.column) === true ? saved.row : undefined;
      this.#table.settle(laid, row);
      pass.pending.delete(cell);
      if (row !== undefined) cell.isApplied = !pass.isUndo;
      if (!isNow || !wanted.includes(one)) continue;
      if (row !== undefined) this.saved += 1;
      else if (failure === undefined) pass.skipped.push(laid.key);
    }
  }

  /** Marks cells as failed. The table keeps showing their new values. */
  #markFailed(pass: Pass, unsaved: readonly Changing[], failure: unknown): void {
    if (failure instanceof Error && DEVICE_ERRORS.some((code) => isCode(failure, code))) pass.deviceError = failure;
    for (const { cell } of unsaved) pass.unsaved.push(cell);
    this.failed = pass.unsaved.length;
    this.error = displayMessageOf(failure);
  }
}

function placeOf({ change: { seen, column } }: Cell): string {
  return JSON.stringify([seen.key, column]);
}

function laidOf(cell: Cell, isBack: boolean): UnsavedCell {
  const { seen, column, written } = cell.change;
  return { key: seen.key, column, written: isBack ? savedBefore(cell) : written };
}

function newPass(isBack: boolean, isFirst: boolean): Pass {
  return { isUndo: isBack, isFirst, isStopped: false, pending: new Set(), unsaved: [], skipped: [] };
}

function swapOf(cell: Cell, isBack: boolean): FieldSwap {
  const { column, written } = cell.change;
  return isBack
    ? { column, from: [written], to: savedBefore(cell) }
    : { column, from: possibleValues(cell), to: written };
}

/** The value that an undo restores. It is never an unsaved value. */
function savedBefore(cell: Cell): string | undefined {
  return possibleValues(cell).at(-1);
}

/**
 * Returns the values that the field may hold before this change. An earlier step that failed may still have been saved,
 * with only its reply lost.
 */
function possibleValues({ before, earlier }: Cell): readonly (string | undefined)[] {
  if (earlier === undefined || earlier.cell.isApplied !== earlier.isBack) return [before];
  return [before, ...(earlier.isBack ? [earlier.cell.change.written] : possibleValues(earlier.cell))];
}
