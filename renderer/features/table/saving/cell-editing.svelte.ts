/**
 * Editing in a table: the cell where one stands, saved as soon as one leaves it, or all that are chosen. The table
 * shows each change at once; what could not be saved is kept, and said, until it is.
 */
import { visible, visibleText } from '../../../../main/shared/visible.ts';
import { cellKind, fitsCell, readCell, typedOf } from '../cell-edit.ts';
import { isToggle, withField } from '../../../../main/shared/fields/record.ts';
import { kindIn } from '../columns.ts';
import { changesOf, filledDown, type CellAim, type Changes } from '../many-cells.ts';
import type { Meant } from '../pasted-values.ts';
import { NAME_COLUMN, type TableRow } from '../rows.ts';
import type { FieldChange } from '../save-field.ts';
import type { CellMark } from './cell-mark.svelte.ts';
import { CellStep } from './cell-step.svelte.ts';
import { CellWrites, type CellPorts } from './cell-writes.ts';
import type { RecordTable } from '../record-table.svelte.ts';
import type { TypedCell } from './table-typing.svelte.ts';
import type { RecordStep, StepResult } from '../../history/deleted-records.ts';

export type Told = StepResult<Step>;

type Step = CellStep | RecordStep;

export interface Pasted {
  readonly aims: readonly CellAim[];
  /** Cells that lie beyond the table, or on the names of records. */
  readonly beyond: number;
}

export type Begun = 'editing' | 'elsewhere' | 'in-conflict';

const UNDO_MAX = 200;
/** Records that a message names. */
const NAMED_MAX = 5;

export class CellEditing {
  readonly #table: RecordTable;
  readonly #mark: CellMark;
  readonly #writes: CellWrites;
  /** The cell that is edited, as it was: the mark may be elsewhere when it is saved. */
  #cell: { readonly seen: TableRow; readonly column: string } | undefined;
  #done = $state.raw<readonly Step[]>([]);
  /** Taken back, the latest last. */
  #undone = $state.raw<readonly Step[]>([]);
  /** Cells that are taken back, or changed again: records come and go when that is done. */
  #turningCells: Promise<unknown> = Promise.resolve();
  /** Records that come or go: the next step waits for them. */
  #turningRecords: Promise<void> | null = null;
  /** Under way, or not saved: apart from what can be undone, which has a bound. */
  #open = $state.raw<readonly CellStep[]>([]);

  /** Says what became of changes that were saved later than they were made. */
  tellLater: (told: Told) => void = () => undefined;

  /** `null`: nobody edits. */
  typed = $state<string | null>(null);
  fault = $state<string | null>(null);
  /** Steps of which some cells could not be saved. */
  readonly unsaved = $derived(this.#open.filter(({ failed }) => failed > 0));
  /** Cells that could not be saved. */
  readonly failed = $derived(this.unsaved.reduce((sum, step) => sum + step.failed, 0));
  readonly isSettled = $derived(
    this.typed === null && this.#open.every(({ isRunning, failed }) => !isRunning && failed === 0),
  );
  /** Many cells that are written now. */
  readonly underWay = $derived(this.#open.find((step) => step.isRunning && step.size > 1) ?? null);

  constructor(table: RecordTable, mark: CellMark, ports: CellPorts) {
    [this.#table, this.#mark, this.#writes] = [table, mark, new CellWrites(ports, table.bucket)];
  }

  /** Those that one step may change: the names of records are none. */
  get chosenCells(): number {
    const { top, bottom } = this.#mark.chosen;
    return (bottom - top + 1) * this.#columns.length;
  }

  /** @param typed Takes the place of what stands there. */
  begin(typed?: string): Begun {
    // What cannot stand in the cell that is open is not thrown away for another one.
    if (!this.commit()) return 'editing';
    const { row } = this.#mark;
    const column = this.#column;
    const field = row?.fields.get(column);
    if (row?.inConflict === true) return 'in-conflict';
    if (row?.text === undefined || column === NAME_COLUMN || !fitsCell(field)) return 'elsewhere';
    this.#cell = { seen: row, column };
    this.#table.hold(row.key);
    this.typed = typed ?? typedOf(field);
    this.fault = null;
    return 'editing';
  }

  /** The record with what is typed in its cell; `null`: nobody edits. */
  get inCell(): TypedCell | null {
    const { typed } = this;
    if (this.#cell === undefined || typed === null) return null;
    const { seen, column } = this.#cell;
    const field = seen.fields.get(column);
    const read = typed === typedOf(field) ? undefined : readCell(typed, field, kindIn(this.#table.rows, column));
    const text = seen.text ?? '{}';
    return {
      row: seen,
      column,
      text: read === undefined || 'fault' in read ? text : withField(text, column, read.written),
    };
  }

  /** What is typed is saved when the cell is left. */
  get isChanged(): boolean {
    return this.typed !== null && this.typed !== typedOf(this.#cell?.seen.fields.get(this.#cell.column));
  }

  cancel(): void {
    [this.typed, this.fault, this.#cell] = [null, null, undefined];
    this.#table.release();
  }

  /** False where what is typed cannot stand there: one stays in the cell. */
  commit(): boolean {
    const { typed } = this;
    if (this.#cell === undefined || typed === null) return true;
    const { seen, column } = this.#cell;
    const field = seen.fields.get(column);
    if (typed === typedOf(field)) {
      this.cancel();
      return true;
    }
    const read = readCell(typed, field, kindIn(this.#table.rows, column));
    if ('fault' in read) {
      this.fault = read.fault;
      return false;
    }
    this.cancel();
    this.#change({ seen, column, written: read.written });
    return true;
  }

  /** What is typed goes into all cells that are chosen. @returns `null` where it cannot stand in one of them: one stays in the cell. */
  commitToAll(): Promise<Told | null> | null {
    const { typed } = this;
    if (typed === null) return Promise.resolve(null);
    const edited = this.#cell;
    // The editor hides what others write in its cell meanwhile.
    const aims = this.#aimsWith(typed).map((aim) =>
      aim.row?.key === edited?.seen.key && aim.column === edited?.column ? { ...aim, row: edited?.seen } : aim,
    );
    const { changes, leftOut, fault } = changesOf(aims);
    this.fault = fault;
    if (fault !== null) return null;
    this.cancel();
    return this.changeMany({
      changes: changes.map((change) =>
        change.seen === edited?.seen && change.column === edited.column ? { ...change, isTyped: true } : change,
      ),
      leftOut,
    });
  }

  /** Yes becomes no, where there is one of the two; the others that are chosen become the same. */
  toggle(): Promise<Told | null> {
    const { row } = this.#mark;
    const field = row?.fields.get(this.#column);
    if (row === undefined || row.inConflict || !isToggle(field)) return Promise.resolve(null);
    const written = field?.written === 'true' ? 'false' : 'true';
    const flags = this.#aimsWith('').filter(
      (aim) => aim.row?.inConflict === false && isToggle(aim.row.fields.get(aim.column)),
    );
    const changes = flags.flatMap(({ row: seen, column }) =>
      seen === undefined || seen.fields.get(column)?.written === written ? [] : [{ seen, column, written }],
    );
    return this.changeMany({ changes, leftOut: 0 });
  }

  /** Empties all that is chosen. */
  clear(): Promise<Told | null> {
    return this.changeMany(changesOf(this.#aimsWith('')));
  }

  /** The first row that is chosen goes into the others; a cell alone gets what stands above it. */
  fillDown(): Promise<Told | null> {
    const { top, bottom } = this.#mark.chosen;
    const rows = this.#table.shown.slice(top === bottom ? Math.max(0, top - 1) : top, bottom + 1);
    return this.changeMany(filledDown(rows, this.#columns));
  }

  /**
   * A block begins at the first cell that is chosen. Where it fits into all that are chosen once or several times, it
   * fills them: so one value goes into each.
   */
  pasted(block: readonly (readonly string[])[], meant: Meant = (cell) => cell): Pasted {
    const { top, bottom, left, right } = this.#mark.chosen;
    const width = Math.max(1, ...block.map((row) => row.length));
    const [chosenRows, chosenColumns] = [bottom - top + 1, right - left + 1];
    const isFilling = chosenRows % block.length === 0 && chosenColumns % width === 0;
    const [rows, columns] = isFilling ? [chosenRows, chosenColumns] : [block.length, width];
    const aims: CellAim[] = [];
    let beyond = 0;
    for (let along = 0; along < columns; along += 1) {
      const column = this.#table.columns[left + along]?.name;
      const kind = column === undefined ? 'text' : kindIn(this.#table.rows, column);
      for (let down = 0; down < rows; down += 1) {
        const typed = block[down % block.length]?.[along % width];
        const row = this.#table.shown[top + down];
        if (typed === undefined) continue;
        // A value for a whole record is meant for its fields, and a copied record keeps its own name.
        if (column === NAME_COLUMN && (width < columns || typed === row?.key)) continue;
        if (row === undefined || column === undefined || column === NAME_COLUMN) beyond += 1;
        else
          aims.push({ row, column, kind, typed: meant(typed, cellKind(row.fields.get(column), kind), along % width) });
      }
    }
    return { aims, beyond };
  }

  /** One step, whatever its size. @returns what there is to say of it: a cell alone says it itself. */
  changeMany({ changes, leftOut }: Pick<Changes, 'changes' | 'leftOut'>): Promise<Told | null> {
    const [only, ...others] = changes;
    if (only !== undefined && others.length === 0 && leftOut === 0) this.#change(only);
    else if (only !== undefined || leftOut > 0) return this.run(this.stepOf(changes), leftOut);
    return Promise.resolve(null);
  }

  stepOf(changes: readonly FieldChange[]): CellStep {
    return new CellStep(this.#table, this.#writes, changes);
  }

  /** @returns `null` where it was taken back before it was done. */
  async run(step: CellStep, leftOut = 0): Promise<Told | null> {
    if (step.size > 0) this.#remember(step);
    if (!(await step.run())) return null;
    if (step.saved === 0 && step.failed === 0) this.#done = this.#done.filter((one) => one !== step);
    const stay = leftOut + step.left.length;
    const text = `${countOf(step.saved)} changed.`;
    const isWhole = stay === 0 && step.failed === 0;
    const told =
      stay === 0
        ? text
        : `${text} ${countOf(stay)} ${stay === 1 ? 'stays' : 'stay'}: to merge first, edited in the record itself, or changed by others.`;
    return { tone: isWhole ? 'success' : 'info', text: told, ...(step.saved > 0 && { step }) };
  }

  /** Whole records came or went here. */
  add(step: RecordStep): void {
    this.#undone = [];
    this.#done = [...this.#done, step].slice(-UNDO_MAX);
  }

  /** Takes back one's own last step. @returns `null` where the cell itself says it. */
  async undo(): Promise<Told | null> {
    while (this.#turningRecords !== null) await this.#turningRecords;
    const last = this.#done.findLast((step) => !(step instanceof CellStep && step.isPassed));
    return last === undefined ? { tone: 'info', text: 'There is nothing to undo.' } : await this.takeBack(last);
  }

  /** Takes back this step, wherever it stands among the others. */
  async takeBack(step: Step): Promise<Told | null> {
    while (this.#turningRecords !== null) await this.#turningRecords;
    if (!this.#done.includes(step)) return null;
    this.#done = this.#done.filter((one) => one !== step);
    this.#undone = [...this.#undone, step];
    return step instanceof CellStep
      ? this.#turnCells(step, step.undo(), 'taken back')
      : this.#turnRecords(() => step.undo());
  }

  /** Does again what was taken back last. */
  async redo(): Promise<Told | null> {
    while (this.#turningRecords !== null) await this.#turningRecords;
    const last = this.#undone.at(-1);
    if (last === undefined) return { tone: 'info', text: 'There is nothing to do again.' };
    this.#undone = this.#undone.slice(0, -1);
    this.#done = [...this.#done, last];
    return last instanceof CellStep
      ? this.#turnCells(last, last.run(), 'changed again')
      : this.#turnRecords(() => last.redo());
  }

  /** Tells what is not saved yet. An effect that asks for this runs again when that may be something else. */
  get owing(): (isClosing: boolean) => readonly FieldChange[] {
    const steps = this.#open.filter(({ isRunning, failed }) => isRunning || failed > 0);
    return (isClosing) => [...steps.flatMap(({ owed }) => owed), ...(isClosing ? this.#typedNow() : [])];
  }

  /** Makes changes that another window could not save. What was no value yet stands in its cell again. */
  async resume(changes: readonly FieldChange[]): Promise<Told | null> {
    const step = this.stepOf(changes.filter(({ typed }) => typed === undefined));
    const lost = changes.filter((change) => change.typed !== undefined && !this.#beginAgain(change)).map(lostWords);
    const told = step.size === 0 ? null : await this.run(step);
    const { saved, left } = step;
    const now =
      saved === 0
        ? []
        : [
            `${saved === 1 ? 'A change that was' : `${saved.toLocaleString()} changes that were`} not saved last time ${saved === 1 ? 'is' : 'are'} now.`,
          ];
    const words = [...now, ...(told === null ? [] : leftWords(left)), ...lost];
    return words.length === 0 ? null : { tone: 'info', ...told, text: words.join(' ') };
  }

  /** What others have changed meanwhile stays, and is named. */
  tryAgain(): void {
    void Promise.all(this.unsaved.map((step) => step.tryAgain())).then((left) => {
      const [text] = leftWords(left.flat());
      if (text !== undefined) this.tellLater({ tone: 'info', text });
    });
  }

  /** False where its cell is not in sight, or somebody edits another one. */
  #beginAgain({ seen, column, typed }: FieldChange): boolean {
    const index = this.#table.shown.findIndex(({ key }) => key === seen.key);
    const at = this.#table.columns.findIndex(({ name }) => name === column);
    if (index < 0 || at < 0 || this.typed !== null) return false;
    this.#mark.set(index, at);
    if (this.begin(typed) !== 'editing') return false;
    // It says at once why it is no value.
    this.commit();
    return true;
  }

  /** As it would be saved if the cell were left, or as it is typed where it cannot stand there. */
  #typedNow(): readonly FieldChange[] {
    const { typed } = this;
    if (this.#cell === undefined || typed === null || !this.isChanged) return [];
    const { seen, column } = this.#cell;
    const field = seen.fields.get(column);
    const read = readCell(typed, field, kindIn(this.#table.rows, column));
    return [
      {
        seen,
        column,
        isTyped: true,
        ...('fault' in read ? { written: field?.written, typed } : { written: read.written }),
      },
    ];
  }

  async #turnCells(step: CellStep, turning: Promise<boolean>, what: string): Promise<Told | null> {
    this.#follow(step);
    this.#turningCells = Promise.all([this.#turningCells, turning]);
    return (await turning) ? toldOf(step, what) : null;
  }

  async #turnRecords(turn: () => Promise<Told | null>): Promise<Told | null> {
    const turning = this.#turningCells.then(turn);
    const isOver = (): void => void (this.#turningRecords = null);
    this.#turningRecords = turning.then(isOver, isOver);
    return turning;
  }

  get #column(): string {
    return this.#table.columns[this.#mark.column]?.name ?? NAME_COLUMN;
  }

  /** Those that are chosen, without the names of the records. */
  get #columns(): readonly string[] {
    const { left, right } = this.#mark.chosen;
    return this.#table.columns.slice(left, right + 1).flatMap(({ name }) => (name === NAME_COLUMN ? [] : [name]));
  }

  /** @param typed For each cell that is chosen. */
  #aimsWith(typed: string): readonly CellAim[] {
    const { top, bottom } = this.#mark.chosen;
    const rows = this.#table.shown.slice(Math.max(0, top), bottom + 1);
    return this.#columns.flatMap((column) => {
      const kind = kindIn(this.#table.rows, column);
      return rows.map((row) => ({ row, column, kind, typed }));
    });
  }

  #change(change: FieldChange): void {
    const step = this.stepOf([{ ...change, isTyped: true }]);
    this.#remember(step);
    void step.run();
  }

  #remember(step: CellStep): void {
    for (const one of this.#open) step.takeOver(one);
    this.#undone = [];
    this.#done = [...this.#done, step].slice(-UNDO_MAX);
    this.#follow(step);
  }

  #follow(step: CellStep): void {
    this.#open = [...this.#open.filter((one) => one !== step && (one.isRunning || one.failed > 0)), step];
  }
}

/** `null`: the cell itself says it. */
function toldOf(step: CellStep, what: string): Told | null {
  const { size, saved, left, failed } = step;
  if (size === 1) return left.length === 0 ? null : { tone: 'info', text: 'It has been changed since, so it stays.' };
  const text = `${countOf(saved)} ${what}.`;
  if (left.length === 0) return { tone: failed === 0 ? 'success' : 'info', text };
  return { tone: 'info', text: `${text} ${countOf(left.length)} could not be: changed since, or out of reach.` };
}

/** Nothing to say of none. */
function leftWords(records: readonly string[]): readonly string[] {
  const names = [...new Set(records)].map(visible);
  const more = names.length > NAMED_MAX ? ` and ${(names.length - NAMED_MAX).toLocaleString()} more` : '';
  return names.length === 0
    ? []
    : [
        `${countOf(records.length)} ${records.length === 1 ? 'stays' : 'stay'}, changed by others since: ${names.slice(0, NAMED_MAX).join(', ')}${more}.`,
      ];
}

function lostWords({ seen, column, typed = '' }: FieldChange): string {
  return `“${visibleText(typed)}” was typed last time for ${visible(column)} of ${visible(seen.key)}, and is not saved.`;
}

function countOf(cells: number): string {
  return `${cells.toLocaleString()} ${cells === 1 ? 'cell' : 'cells'}`;
}
