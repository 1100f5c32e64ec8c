/**
 * One undo step that adds to a count. It is shown immediately. An undo adds the inverse, so it never takes back what
 * others have added since. Each addition keeps its write id until the member confirms it, so a retry counts once.
 */
import { newWriteId } from '../../../../main/shared/write-id.ts';
import { isCode, displayMessageOf } from '../../../client/client.ts';
import type { RecordTable, UnsavedCell } from '../record-table.svelte.ts';
import { rowFieldValue, type TableRow } from '../../../../main/shared/table/rows.ts';
import type { CellStep } from './cell-step.svelte.ts';
import type { CellWrites } from './cell-writes.ts';
import { rowFieldJson, type Addition, type FieldChange } from './save-field.ts';

type CountTable = Pick<RecordTable, 'rows' | 'showUnsaved' | 'settle'>;

/** Errors that a retry would get again. */
const REFUSALS = ['NEEDS_UPDATE', 'BAD_REQUEST', 'NOT_FOUND', 'HAS_SIBLINGS'] as const;
/** Rounds away the floating-point error in the number that is shown until the member answers. */
const DIGITS = 15;

export class CountStep {
  readonly #table: CountTable;
  readonly #writes: CellWrites;
  readonly #seen: TableRow;
  readonly #column: string;
  readonly #amount: number;
  readonly #onRefused: (reason: string) => void;
  /** The additions without an answer, oldest first. `laid` is the number that the table shows meanwhile. */
  #open: { readonly addition: Addition; readonly laid: UnsavedCell }[] = [];
  /** Whether the confirmed additions amount to this step's. */
  #isApplied = false;
  /** Whether the user has since given the cell a value, which already accounts for this addition. */
  #isOverwritten = false;
  #running = $state(0);

  /** 1 if an addition could not be saved. It is still shown, and can be retried. */
  failed = $state(0);
  error = $state<string | null>(null);

  constructor(
    table: CountTable,
    writes: CellWrites,
    { seen, column, amount }: { readonly seen: TableRow; readonly column: string; readonly amount: number },
    onRefused: (reason: string) => void,
  ) {
    [this.#table, this.#writes, this.#seen, this.#column] = [table, writes, seen, column];
    [this.#amount, this.#onRefused] = [amount, onRefused];
  }

  get cells(): readonly Pick<FieldChange, 'seen' | 'column'>[] {
    return [{ seen: this.#seen, column: this.#column }];
  }

  get isRunning(): boolean {
    return this.#running > 0;
  }

  /** Whether there is nothing to undo, because the addition was refused or dropped. */
  get isSuperseded(): boolean {
    return !this.#willBeApplied;
  }

  get unsavedChanges(): readonly FieldChange[] {
    const [seen, column] = [this.#seen, this.#column];
    return this.#open.map(({ addition }) => ({ seen, column, written: rowFieldJson(seen, column), addition }));
  }

  /** @param writeId The id of an addition that a closed window may have saved. */
  run(writeId = newWriteId()): Promise<void> {
    return this.#willBeApplied ? Promise.resolve() : this.#add({ amount: this.#amount, writeId });
  }

  undo(): Promise<void> {
    return this.#willBeApplied ? this.#add({ amount: -this.#amount, writeId: newWriteId() }) : Promise.resolve();
  }

  /** @returns the keys of skipped records, which an addition never has. */
  async retry(): Promise<readonly string[]> {
    if (!this.isRunning) await this.#send();
    return [];
  }

  /** Gives up retries if a later step sets the same cell. */
  yieldTo(later: Pick<CellStep, 'changes'>): void {
    if (!later.changes(this.#seen.key, this.#column)) return;
    this.#isOverwritten = true;
    if (this.failed > 0) this.discard();
  }

  /** Additions and their inverses alternate. */
  get #willBeApplied(): boolean {
    return this.#isApplied === (this.#open.length % 2 === 0);
  }

  /** The table shows the sum rather than the amount, because the record may arrive changed before the answer does. */
  #add(addition: Addition): Promise<void> {
    const [{ key }, column] = [this.#seen, this.#column];
    const shown = rowFieldValue(this.#table.rows.find((row) => row.key === key) ?? this.#seen, column);
    const sum = (typeof shown === 'number' ? shown : 0) + addition.amount;
    const laid = { key, column, written: String(Number(sum.toPrecision(DIGITS))) };
    this.#open.push({ addition, laid });
    this.#isOverwritten = false;
    this.#table.showUnsaved([laid]);
    return this.#send();
  }

  /** Enqueues the write synchronously, so that a later edit of the record is written after it. */
  async #send(): Promise<void> {
    this.#running += 1;
    [this.failed, this.error] = [0, null];
    try {
      await this.#writes.add(this.#seen.key, this.#column, {
        next: () => this.#open[0]?.addition,
        onSaved: (row) => {
          this.#isApplied = !this.#isApplied;
          const saved = this.#open.shift();
          if (saved !== undefined) this.#table.settle(saved.laid, row);
        },
      });
      [this.failed, this.error] = [0, null];
    } catch (error) {
      if (this.#isOverwritten) this.discard();
      else if (REFUSALS.some((code) => isCode(error, code))) {
        this.discard();
        this.#onRefused(displayMessageOf(error));
      } else [this.failed, this.error] = [1, displayMessageOf(error)];
    } finally {
      this.#running -= 1;
    }
  }

  /** Gives up the additions that have no answer. */
  discard(): void {
    for (const { laid } of this.#open) this.#table.settle(laid, undefined);
    [this.#open, this.failed, this.error] = [[], 0, null];
  }
}
