/**
 * One undo step that sets fields or adds to counts, in a table or on a page. An undo skips a value that someone else has
 * changed since. It reverts an addition by adding the opposite, wherever the record is by then.
 */
import { plus } from '../../../../main/shared/fields/additions.ts';
import { rowFieldValue, type TableRow } from '../../../../main/shared/table/rows.ts';
import { newWriteId } from '../../../../main/shared/write-id.ts';
import { retryUntilReachable } from '../../../content/files/retry-until-reachable.ts';
import type { Direction } from '../../../ui/keyboard/undo-command.ts';
import { withRowFields, type Addition, type FieldChange } from './field-change.ts';
import { FieldEdit, type EditPorts } from './field-edit.svelte.ts';
import type { RowWriter } from './row-writer.svelte.ts';

export class EditStep {
  readonly #ports: EditPorts;
  #writer: RowWriter;
  /** Each change with the edits that have done, undone and redone it. */
  #cells: readonly { readonly change: FieldChange; readonly history: FieldEdit[] }[];
  #direction: Direction | undefined;
  /** The edits of the latest run or undo. */
  edits: readonly FieldEdit[] = [];

  constructor(writer: RowWriter, ports: EditPorts, changes: readonly FieldChange[]) {
    this.#writer = writer;
    this.#ports = ports;
    // A typed cell is written first, because its sibling would lack the record's other cells.
    this.#cells = changes
      .toSorted((a, b) => Number(b.isTyped === true) - Number(a.isTyped === true))
      .map((change) => ({ change, history: [] }));
  }

  /** Whether there is nothing to undo. */
  get isSuperseded(): boolean {
    return !this.#cells.some(({ history }) => history.some(isEffective));
  }

  /** The record of each edit in this state. */
  keysOf(state: FieldEdit['state']): readonly string[] {
    return this.edits.filter((edit) => edit.state === state).map(({ key }) => key);
  }

  /**
   * Runs, undoes or redoes the step. Repeating a direction retries what has failed.
   * @returns false if the opposite direction has begun meanwhile.
   */
  async apply(direction: Direction): Promise<boolean> {
    const isRetry = direction === this.#direction;
    this.#direction = direction;
    // A failed addition may have arrived, so even its undo repeats it first.
    void this.#writer.retry(this.#cells.flatMap(({ change, history }) => (isRetry || change.addition ? history : [])));
    if (!isRetry || this.keysOf('refused').length > 0) {
      this.edits = this.#cells.flatMap(({ change, history }) => {
        const edit = change.addition
          ? this.#nextAddition(change, change.addition, history)
          : this.#nextValue(change, history);
        if (edit !== undefined) history.push(edit);
        return edit ?? [];
      });
      this.#writer.add(this.edits);
      this.#writer.discard(this.#cells.flatMap(({ history }) => history));
    }
    const { edits } = this;
    await Promise.all(edits.map(({ attempt }) => attempt));
    return edits === this.edits;
  }

  applyUntilReachable(direction: Direction): Promise<void> {
    return retryUntilReachable(() => this.apply(direction).then(() => this.throwIfFailed()));
  }

  throwIfFailed(): void {
    const failed = this.edits.find(({ state }) => state === 'failed' || state === 'refused');
    if (failed !== undefined) throw failed.error;
  }

  /** Sends later edits through the queue of the key to which a page has followed its record. */
  moveTo(writer: RowWriter, seen: TableRow): void {
    if (this.edits.some(({ isUnsaved }) => isUnsaved)) return;
    this.#writer = writer;
    this.#cells = this.#cells.map(({ change, history }) => ({ change: { ...change, seen }, history }));
  }

  #nextValue(change: FieldChange, history: readonly FieldEdit[]): FieldEdit {
    const [first] = history;
    if (first === undefined) return new FieldEdit(change, this.#ports);
    const { column, written } = change;
    const isUndo = this.#direction === 'undo';
    const seen = withRowFields(change.seen, new Map([[column, isUndo ? written : first.possibleValues.at(-1)]]));
    const edit = new FieldEdit({ seen, column, written }, this.#ports);
    if (isUndo) {
      edit.reverts = first;
      edit.isWanted = () => history.findLastIndex(({ state }) => state === 'saved') % 2 === 0;
    } else edit.ownValues = first.possibleValues;
    return edit;
  }

  /** A table shows the sum rather than the amount, because the record may arrive changed before the answer does. */
  #nextAddition(change: FieldChange, first: Addition, history: readonly FieldEdit[]): FieldEdit | undefined {
    const isUndo = this.#direction === 'undo';
    // Additions and their opposites alternate.
    const effective = history.filter(isEffective);
    if ((effective.length % 2 === 1) !== isUndo) return undefined;
    const amount = isUndo ? -first.amount : first.amount;
    const addition = history.length === 0 ? first : { amount, writeId: newWriteId() };
    const [view] = this.#writer.views;
    const seen = view?.table.rows.find(({ key }) => key === change.seen.key) ?? change.seen;
    const written = String(plus(rowFieldValue(seen, change.column), amount));
    const edit = new FieldEdit({ seen, column: change.column, written, addition }, this.#ports);
    edit.reverts = effective.at(-1);
    edit.isWanted = () => edit.reverts === undefined || isEffective(edit.reverts);
    return edit;
  }
}

function isEffective({ isUnsaved, state }: FieldEdit): boolean {
  return isUnsaved || state === 'saved';
}
