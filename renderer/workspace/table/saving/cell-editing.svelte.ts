/** Edits the active cell or the whole selection of a table. A cell is saved when the user leaves it. */
import { retitledRow, shownTitle, visibleTitle } from '../../../../main/shared/meaning/rows.ts';
import { visible, visibleText } from '../../../../main/shared/visible.ts';
import {
  controlOf,
  expandTyped,
  isCount,
  fitsCell,
  inputKind,
  kindIn,
  parseCell,
  editorText,
  type CellKind,
  type Expanded,
} from '../cell-edit.ts';
import { columnTypeOf } from '../../../../main/shared/fields/column-types.ts';
import { isToggle, withField } from '../../../../main/shared/fields/record.ts';
import { planChanges, planTyped, filledDown, type Addition, type CellTarget, type Changes } from '../bulk-edit.ts';
import type { PasteConverter } from '../pasted-values.ts';
import { NAME_COLUMN, rowFieldValue, type TableRow } from '../../../../main/shared/table/rows.ts';
import {
  isCellLocked,
  rowFieldJson,
  withContextOf,
  withRowFields,
  type FieldChange,
  type UnsavedCell,
} from '../../editor/saving/field-change.ts';
import type { CellSelection } from './cell-selection.svelte.ts';
import { EditStep } from '../../editor/saving/edit-step.ts';
import type { EditPorts, FieldEdit } from '../../editor/saving/field-edit.svelte.ts';
import { RECORDS_AT_ONCE, type RowView, type RowWriter } from '../../editor/saving/row-writer.svelte.ts';
import { JobStep, recordChanges, type JobPlan, type JobPorts } from './job-step.svelte.ts';
import { windowStep, type Step } from './window-step.ts';
import type { RecordTable } from '../record-table.svelte.ts';
import type { EditedCell } from './table-typing.svelte.ts';
import type { StepResult } from '../../history/deletion/deleted-records.ts';
import { newWriteId } from '../../../../main/shared/write-id.ts';
import { typedTitle, validateName } from '../../../client/key-name.ts';
import { displayMessageOf } from '../../../client/client.ts';
import type { Revert, UndoStack, UndoStep } from '../../../context/undo/undo-stack.svelte.ts';
import { t } from './messages.ts';

export type StepNotice = StepResult<Step>;

export interface Pasted {
  readonly targets: readonly CellTarget[];
  /** The number of cells that fall outside the table or on the name column. */
  readonly beyond: number;
}

/** An edited cell as it was when editing began. */
interface OpenCell {
  readonly seen: TableRow;
  readonly column: string;
  readonly kind: CellKind;
  /** The id of a typed addition, which counts once even if a draft holds it too. */
  readonly writeId: string;
}

export type BeginResult = 'editing' | 'elsewhere' | 'in-conflict' | 'computed';

interface EditingPorts extends EditPorts {
  readonly jobs: JobPorts;
  readonly writer: RowWriter;
  readonly undo: UndoStack;
  /** Moves a row to another key. It reports a failure itself, and then resolves to false. */
  readonly rename: (from: string, to: string) => Promise<boolean>;
  /** Reports a refused addition, and the cells that a retry skipped because others had changed them. */
  readonly onNotice?: (notice: StepNotice) => void;
}

/** The most record names that one message lists. */
const NAMED_MAX = 5;

export class CellEditing {
  readonly #table: RecordTable;
  readonly #selection: CellSelection;
  readonly #writer: RowWriter;
  readonly #ports: EditingPorts;
  readonly #view: RowView;
  readonly #windowSteps = new WeakMap<Step, UndoStep>();
  /** The selection may have moved by the time the edited cell is saved. */
  #cell: OpenCell | undefined;
  /** Resumes the late pick that waits for the open cell's editor to close. */
  #onEditorClosed: (() => void) | undefined;
  /** The cells of closed pickers whose value is not known yet. A newer edit of a cell removes its entry. */
  #latePicks = $state.raw<readonly OpenCell[]>([]);
  /** The running renames, by the row's former key. */
  #renames = $state.raw<ReadonlyMap<string, Promise<void>>>(new Map());
  /** The running jobs, and the one that started last. */
  #jobs = $state.raw<readonly JobStep[]>([]);

  /** The text in the cell editor, or `null` if it is closed. */
  typed = $state<string | null>(null);
  /** The control of the open cell editor. A `picker` only starts with `typed`, and ends with `pick` or `cancel`. */
  control = $state('line');
  /** The cell editor is open in the first column, on the field of the title column or else on the key. */
  isTitle = $state(false);
  /** The grid receives the input of an input method, so the cell editor must not take the focus. */
  isComposed = false;
  /** The input was pasted, or began as a negative number, so its sign adds nothing. The editor resets this flag. */
  isLiteral = $state(false);
  validationError = $state<string | null>(null);
  /** The number of cells that could not be saved. */
  readonly failed = $derived.by(() => this.#writer.failed.length);
  readonly isSettled = $derived.by(
    () =>
      this.typed === null &&
      this.#renames.size === 0 &&
      this.#latePicks.length === 0 &&
      this.#jobs.every(({ isRunning, job }) => !isRunning || job !== null) &&
      this.#writer.unsaved.length === 0,
  );
  readonly runningJob = $derived(this.#jobs.find(({ isRunning }) => isRunning) ?? null);

  constructor(table: RecordTable, selection: CellSelection, ports: EditingPorts) {
    this.#table = table;
    this.#selection = selection;
    this.#ports = ports;
    this.#writer = ports.writer;
    this.#view = { table, onValue: (cell) => this.#onValue(cell), onAdded: (row) => this.#onAdded(row) };
    this.#writer.views.add(this.#view);
    const unsaved = this.#writer.unsaved.filter(({ isLocated }) => isLocated);
    if (unsaved.length > 0) table.showUnsaved(unsaved);
  }

  /** Stops showing edits. The steps can still be undone. */
  close(): void {
    this.#writer.views.delete(this.#view);
  }

  /** Whether a step of this table has a failed cell. */
  get hasOwnFailure(): boolean {
    return this.#writer.failed.some(({ ports }) => ports === this.#ports);
  }

  /** Why the first failed cell could not be saved. */
  get error(): string {
    const [first] = this.#writer.failed;
    return first === undefined ? '' : displayMessageOf(first.error);
  }

  /** The number of selected cells, excluding the name column. */
  get selectedCells(): number {
    const { top, bottom } = this.#selection.area;
    return (bottom - top + 1) * this.#columns.length;
  }

  /** Opens the cell editor. @param typed Replaces the cell's current text. */
  begin(typed?: string): BeginResult {
    // Invalid input in the open cell must not be discarded by opening another cell.
    if (!this.commit()) return 'editing';
    const { row } = this.#selection;
    const { column, kind, isTitle } = this.#activeField;
    const field = row?.fields.get(column);
    if (row !== undefined && isCellLocked(row, column)) return 'in-conflict';
    if (!fitsCell(undefined, kind)) return 'computed';
    if (row?.text === undefined || !fitsCell(field, kind)) return 'elsewhere';
    // A title is edited alone, so it cannot fill the other selected cells.
    if (isTitle) this.#selection.set(this.#selection.index, 0);
    this.isTitle = isTitle;
    this.#cell = { seen: row, column, kind, writeId: newWriteId() };
    this.#table.hold(row.key);
    this.control = controlOf(field, kind);
    this.typed = typed ?? (this.control === 'picker' ? '' : textOfCell(this.#cell));
    this.isLiteral = typed === undefined && this.typed.startsWith('-');
    this.validationError = null;
    return 'editing';
  }

  /** Activates a cell and opens its editor. @returns false if it is not shown, or another cell must stay open. */
  reopen(key: string, field: string): boolean {
    if (!this.#writer.views.has(this.#view) || !this.commit()) return false;
    const index = this.#table.shown.findIndex((row) => row.key === key);
    const column = this.#table.columns.findIndex(({ name }) => name === field);
    if (index < 0 || column < 0) return false;
    this.#selection.set(index, column);
    return this.begin() === 'editing';
  }

  /** The edited record with the typed value applied, or `null` if the cell editor is closed. */
  get editedCell(): EditedCell | null {
    if (this.typed === null || this.#cell === undefined || this.#cell.column === NAME_COLUMN) return null;
    const { seen: row, column } = this.#cell;
    const input = this.#input;
    const text = row.text ?? '{}';
    return {
      row,
      column,
      text: input === undefined || 'fault' in input ? text : withField(text, column, input.written),
    };
  }

  /** Whether a cell editor other than a picker is open. */
  get isTyping(): boolean {
    return this.typed !== null && this.control !== 'picker';
  }

  /** The open cell's input with its shorthands expanded. */
  get expanded(): Expanded | undefined {
    if (!this.isTyping || this.#cell === undefined) return undefined;
    const { seen, column, kind } = this.#cell;
    return this.#expand({ row: seen, column, kind, typed: this.typed ?? '' });
  }

  get isChanged(): boolean {
    if (!this.isTyping) return false;
    return this.#cell !== undefined && this.expanded?.text !== textOfCell(this.#cell);
  }

  cancel(): void {
    this.typed = null;
    this.validationError = null;
    this.#cell = undefined;
    this.isComposed = false;
    this.isTitle = false;
    this.#onEditorClosed?.();
    this.#table.release();
  }

  /** Saves the cell and closes its editor. @returns false if the input is invalid or a picker is open. */
  commit(): boolean {
    const cell = this.#cell;
    if (cell === undefined || this.typed === null) return true;
    if (this.control === 'picker') return false;
    if (cell.column === NAME_COLUMN) return this.#commitName(cell.seen.key, typedTitle(this.typed));
    const input = this.#input;
    if (input !== undefined && 'fault' in input) {
      this.validationError = input.fault;
      return false;
    }
    const changes = this.#openCellChange();
    this.cancel();
    void this.#save(changes);
    return true;
  }

  /** The running rename of a row. It resolves when the table shows the outcome. */
  renameOf(key: string): Promise<void> | undefined {
    return this.#renames.get(key);
  }

  /** An empty name leaves the row as it is, as on its page. */
  #commitName(from: string, name: string): boolean {
    const to = name === '' || name === shownTitle(from) ? from : retitledRow(from, name);
    const isTaken = to !== from && this.#table.rows.some(({ key }) => key === to);
    this.validationError = isTaken ? t('nameTaken', { record: visibleTitle(to) }) : validateName('key', to);
    if (to !== from && this.validationError !== null) return false;
    this.cancel();
    if (to === from) return true;
    const moving = this.written().then(() => this.#ports.rename(from, to));
    const shown = this.#table
      .showRename(from, to, moving, () => this.#selection.followRename(from, to))
      .then(() => void (this.#renames = new Map([...this.#renames].filter(([key]) => key !== from))));
    this.#renames = new Map([...this.#renames, [from, shown]]);
    return true;
  }

  /** Saves the value of a picker and closes it. @param written `undefined` clears the cell. */
  pick(written: string | undefined): void {
    const cell = this.#cell;
    if (cell === undefined || typeof cell.kind !== 'object') return;
    this.cancel();
    this.#change({ seen: cell.seen, column: cell.column, written: written ?? columnTypeOf(cell.kind).blank });
  }

  /**
   * Closes the picker at once, and saves its value when that is known, unless the cell has been edited again.
   * `undefined` leaves the cell unchanged.
   * @returns a function that undoes the change, if there was one.
   */
  async pickLater(finding: Promise<string | undefined>): Promise<Revert | undefined> {
    const cell = this.#cell;
    if (cell === undefined) return undefined;
    this.cancel();
    this.#latePicks = [...this.#latePicks.filter((other) => !isSameCell(other, cell)), cell];
    try {
      const written = await finding;
      // If the cell is open again, an edit that it saves must replace this value and not conflict with it.
      while (this.#latePicks.includes(cell) && isSameCell(cell, this.#cell))
        await new Promise<void>((resolve) => (this.#onEditorClosed = resolve));
      if (written === undefined || !this.#latePicks.includes(cell)) return undefined;
      return this.#ports.undo.capture(() => this.#change({ seen: cell.seen, column: cell.column, written }));
    } finally {
      this.#dropLatePicks((other) => other === cell);
    }
  }

  /**
   * Adds to the active cell, also in a locked row: the member applies an addition to all its siblings.
   * @returns false unless the cell is a count that is a number or empty.
   */
  addToCount(amount: number): boolean {
    const [{ row }, column] = [this.#selection, this.#column];
    const kind = kindIn(this.#table, column);
    if (row?.text === undefined || typeof kind !== 'object' || !isCount(kind)) return false;
    if (!columnTypeOf(kind).fits(rowFieldValue(row, column))) return false;
    this.addToAll([{ seen: row, column, written: undefined, amount }]);
    return true;
  }

  /** Whether a click or the space bar flips the active cell. */
  get canToggle(): boolean {
    const { row } = this.#selection;
    return row !== undefined && isSwitch(row, this.#column, kindIn(this.#table, this.#column));
  }

  /**
   * Writes the input to all selected cells. @returns `null` if it is invalid for any of them; the editor then stays
   * open.
   */
  commitToAll(): Promise<StepNotice | null> | null {
    const { typed } = this;
    if (typed === null) return Promise.resolve(null);
    if (this.isTitle) return this.commit() ? Promise.resolve(null) : null;
    const edited = this.#cell;
    // Compare with the record as it was when editing began: the editor hides later remote changes to its cell.
    const targets = this.#targetsWith(typed).map((target) =>
      target.row?.key === edited?.seen.key && target.column === edited?.column
        ? { ...target, row: edited?.seen }
        : target,
    );
    const { changes, additions, leftOut, fault } = planTyped(targets, (target) => this.#expand(target));
    this.validationError = fault;
    if (this.validationError !== null) return null;
    this.cancel();
    this.addToAll(additions);
    return this.changeMany({
      changes: changes.map((change) =>
        change.seen === edited?.seen && change.column === edited.column ? { ...change, isTyped: true } : change,
      ),
      leftOut,
    });
  }

  /** Flips the active boolean cell, and sets the other selected boolean cells to the same value. */
  toggle(): Promise<StepNotice | null> {
    const { row } = this.#selection;
    const field = row?.fields.get(this.#column);
    if (row === undefined || isCellLocked(row, this.#column) || !this.canToggle) return Promise.resolve(null);
    const written = field?.written === 'true' ? 'false' : 'true';
    const flags = this.#targetsWith('').filter(
      (target) =>
        target.row?.text !== undefined &&
        !isCellLocked(target.row, target.column) &&
        isSwitch(target.row, target.column, target.kind),
    );
    const changes = flags.flatMap(({ row: seen, column }) =>
      seen === undefined || seen.fields.get(column)?.written === written ? [] : [{ seen, column, written }],
    );
    return this.changeMany({ changes, leftOut: 0 });
  }

  clear(): Promise<StepNotice | null> {
    const targets = this.#targetsWith('');
    // A cell that waits for its link may still be empty, and then no step changes it.
    this.#dropLatePicks(({ seen, column }) =>
      targets.some((target) => target.row?.key === seen.key && target.column === column),
    );
    return this.changeMany(planChanges(targets));
  }

  /** Copies the first selected row into the rows below. A single row copies the row above it. */
  fillDown(): Promise<StepNotice | null> {
    const { top, bottom } = this.#selection.area;
    const rows = this.#table.shown.slice(top === bottom ? Math.max(0, top - 1) : top, bottom + 1);
    return this.changeMany(filledDown(rows, this.#columns));
  }

  /**
   * Maps a pasted block to cells, starting at the top left of the selection. If the selection is a multiple of the
   * block's size, the block is repeated to fill it.
   */
  pasted(block: readonly (readonly string[])[], convert: PasteConverter = (cell) => cell): Pasted {
    const { top, bottom, left, right } = this.#selection.area;
    const width = Math.max(1, ...block.map((row) => row.length));
    const [chosenRows, chosenColumns] = [bottom - top + 1, right - left + 1];
    const isFilling = chosenRows % block.length === 0 && chosenColumns % width === 0;
    const [rows, columns] = isFilling ? [chosenRows, chosenColumns] : [block.length, width];
    const targets: CellTarget[] = [];
    let beyond = 0;
    for (let along = 0; along < columns; along += 1) {
      const column = this.#table.columns[left + along]?.name;
      const kind = column === undefined ? 'text' : kindIn(this.#table, column);
      for (let down = 0; down < rows; down += 1) {
        const typed = block[down % block.length]?.[along % width];
        const row = this.#table.shown[top + down];
        if (typed === undefined) continue;
        // Skip the name column if the block is repeated across whole rows, or if it holds the record's own name.
        if (column === NAME_COLUMN && (width < columns || this.#isNameOf(row, typed))) continue;
        if (row === undefined || column === undefined || column === NAME_COLUMN) beyond += 1;
        else {
          const cellKind = typeof kind === 'object' ? kind : inputKind(row.fields.get(column), kind);
          targets.push({ row, column, kind, typed: convert(typed, cellKind, along % width) });
        }
      }
    }
    return { targets, beyond };
  }

  /** Applies changes as one undo step. @returns a notice, or `null` for a single cell. */
  changeMany({ changes, leftOut }: Pick<Changes, 'changes' | 'leftOut'>): Promise<StepNotice | null> {
    const keys = new Set(changes.flatMap(({ seen }) => (seen.inConflict ? [] : [seen.key])));
    if (keys.size > RECORDS_AT_ONCE) return this.changeInJob(changes, leftOut);
    const [only, ...others] = changes;
    if (only !== undefined && others.length === 0 && leftOut === 0) this.#change(only);
    else if (only !== undefined || leftOut > 0) return this.run(changes, leftOut);
    return Promise.resolve(null);
  }

  /** Runs additions as one undo step. */
  addToAll(additions: readonly Addition[]): void {
    void this.#save(additions.map(({ amount, ...cell }) => ({ ...cell, addition: { amount, writeId: newWriteId() } })));
  }

  /** Applies changes as one job of the member. Rows in conflict are patched beside it, in the same undo step. */
  changeInJob(changes: readonly FieldChange[], leftOut = 0): Promise<StepNotice | null> {
    const cells = changes.filter(({ seen }) => !seen.inConflict);
    const disputed = changes.filter(({ seen }) => seen.inConflict);
    if (cells.length === 0 && disputed.length > 0) return this.run(disputed, leftOut);
    const records = recordChanges(cells, (cell) => this.#writer.replace(cell, 'table'));
    const step = new EditStep(this.#writer, this.#ports, disputed);
    const writeDisputed = (isUndo: boolean): Promise<number> =>
      step.apply(isUndo ? 'undo' : 'redo').then(() => new Set(step.keysOf('saved')).size);
    const plan = { message: 'recordsChanged', records: () => records, cells, leftOut } as const;
    return this.runJob(disputed.length === 0 ? plan : { ...plan, writeDisputed });
  }

  runJob(plan: JobPlan): Promise<StepNotice | null> {
    const onStart = (): void => void (this.#jobs = [...this.#jobs.filter(({ isRunning }) => isRunning), step]);
    const step = new JobStep(this.#table, this.#writer, { ...this.#ports.jobs, onStart }, plan);
    this.add(step);
    return step.redo();
  }

  /** Resolves when the changes that were made so far are saved or have failed. */
  written(): Promise<void> {
    return this.#writer.alone(() => Promise.resolve());
  }

  /** Writes changes record by record, as one undo step. @returns `null` if it was undone before it finished. */
  async run(changes: readonly FieldChange[], leftOut = 0): Promise<StepNotice | null> {
    const step = await this.#save(changes);
    if (step === null) return null;
    const saved = step.keysOf('saved').length;
    const skipped = leftOut + step.keysOf('skipped').length;
    const changed = t('cellsChanged', { count: saved });
    const text = skipped === 0 ? changed : `${changed} ${t('cellsSkipped', { count: skipped })}`;
    return {
      tone: skipped + step.keysOf('failed').length === 0 ? 'success' : 'info',
      text,
      ...(saved > 0 && { step }),
    };
  }

  /** Adds a step to the window's undo stack. */
  add(step: Step): void {
    const adapted = windowStep(this.#ports.undo, this.#table, step);
    this.#windowSteps.set(step, adapted);
    this.#ports.undo.push(adapted);
  }

  /** Undoes the step of a toast. @returns the notice to show, if any. */
  async undoStep(step: Step): Promise<StepNotice | null> {
    const adapted = this.#windowSteps.get(step);
    let result: StepNotice | null = null;
    if (adapted !== undefined) await this.#ports.undo.undo(adapted, (notice) => (result = notice));
    return result;
  }

  /** The unsaved changes, including that of the open cell. */
  get unsavedChanges(): readonly FieldChange[] {
    return [...this.#writer.unsavedChanges, ...this.#openCellChange()];
  }

  /** Applies the changes that a closed window could not save. Invalid input is put back into its cell editor. */
  async resume(changes: readonly FieldChange[]): Promise<StepNotice | null> {
    const lost = changes
      .filter((change) => change.typed !== undefined && !this.#reopen(change))
      .map(notRestoredSentence);
    const saving = this.#save(changes.filter(({ typed, addition }) => typed === undefined && addition === undefined));
    for (const change of changes) if (change.addition !== undefined) void this.#save([change]);
    const step = await saving;
    const saved = step?.keysOf('saved').length ?? 0;
    const sentences = [
      ...(saved === 0 ? [] : [t('draftsSaved', { count: saved })]),
      ...skippedSentences(step?.edits ?? []),
      ...lost,
    ];
    const tone = saved > 0 && saved === step?.edits.length ? 'success' : 'info';
    return sentences.length === 0 ? null : { tone, text: sentences.join(' '), ...(step && saved > 0 && { step }) };
  }

  /** Retries failed cells. Cells that others have changed meanwhile are skipped and reported. */
  retry(): void {
    const { failed } = this.#writer;
    void this.#writer.retry(failed).then(() => {
      this.#reportRefused(failed);
      for (const text of skippedSentences(failed)) this.#ports.onNotice?.({ tone: 'info', text });
    });
  }

  /** Gives up the cells that could not be saved. */
  discard(): void {
    this.#writer.discard(this.#writer.failed);
  }

  /** @returns `null` if the step was undone before it finished. */
  async #save(changes: readonly FieldChange[]): Promise<EditStep | null> {
    const step = new EditStep(this.#writer, this.#ports, changes);
    if (changes.length === 0) return step;
    const running = step.apply('redo');
    this.add(step);
    if (!(await running)) return null;
    this.#reportRefused(step.edits);
    return step;
  }

  #reportRefused(edits: readonly FieldEdit[]): void {
    for (const { state, error } of edits)
      if (state === 'refused') this.#ports.onNotice?.({ tone: 'error', text: displayMessageOf(error) });
  }

  /** Reopens a cell with its invalid input. @returns false if the cell is not shown or another cell is being edited. */
  #reopen({ seen, column, typed }: FieldChange): boolean {
    const index = this.#table.shown.findIndex(({ key }) => key === seen.key);
    const at = this.#table.columns.findIndex(({ name }) => name === column);
    if (index < 0 || at < 0 || this.typed !== null) return false;
    this.#selection.set(index, at);
    if (this.begin(typed) !== 'editing') return false;
    // Shows the validation error immediately.
    this.commit();
    return true;
  }

  /** The change in the open cell editor. Invalid input is kept as typed. */
  #openCellChange(): readonly FieldChange[] {
    const [cell, input] = [this.#cell, this.#input];
    if (cell === undefined || input === undefined) return [];
    const { seen, column } = cell;
    const addition = this.#addition;
    if (addition !== undefined) return [{ seen, column, written: rowFieldJson(seen, column), addition }];
    const invalid = { written: rowFieldJson(seen, column), typed: this.typed ?? '' };
    return [{ seen, column, isTyped: true, ...('fault' in input ? invalid : { written: input.written }) }];
  }

  /** The parsed text of the cell editor; `undefined` if it is closed, unchanged or on a key. */
  get #input(): ReturnType<typeof parseCell> | undefined {
    if (this.typed === null || this.#cell === undefined || !this.isChanged) return undefined;
    const { seen, column, kind } = this.#cell;
    if (column === NAME_COLUMN) return undefined;
    return parseCell(this.expanded?.text ?? this.typed, seen.fields.get(column), kind);
  }

  /** The movement that is typed into a count. */
  get #addition(): FieldChange['addition'] {
    const amount = this.expanded?.amount ?? 0;
    return amount !== 0 && this.#cell && isCount(this.#cell.kind) ? { amount, writeId: this.#cell.writeId } : undefined;
  }

  #expand({ row, column, kind, typed }: CellTarget): Expanded {
    const field = row?.fields.get(column);
    // Stored text such as "today" stays text until the user changes it.
    return this.isLiteral || typed === field?.text ? { text: typed } : expandTyped(typed, field, kind);
  }

  #isNameOf(row: TableRow | undefined, text: string): boolean {
    return row !== undefined && (text === row.key || text === this.#table.columns[0]?.textOf(row));
  }

  get #column(): string {
    return this.#table.columns[this.#selection.column]?.name ?? NAME_COLUMN;
  }

  /** The field that the active cell edits. */
  get #activeField(): { readonly column: string; readonly kind: CellKind; readonly isTitle: boolean } {
    const column = this.#column;
    if (column !== NAME_COLUMN) return { column, kind: kindIn(this.#table, column), isTitle: false };
    const title = this.#table.titleColumn?.spec ?? { field: NAME_COLUMN, label: '', kind: 'text' };
    return { column: title.field, kind: title, isTitle: true };
  }

  /** The selected columns, excluding the name column and formulas. */
  get #columns(): readonly string[] {
    const { left, right } = this.#selection.area;
    return this.#table.columns
      .slice(left, right + 1)
      .flatMap(({ name, spec }) => (name === NAME_COLUMN || !fitsCell(undefined, spec) ? [] : [name]));
  }

  /** Targets every selected cell with the same text. */
  #targetsWith(typed: string): readonly CellTarget[] {
    const { top, bottom } = this.#selection.area;
    const rows = this.#table.shown.slice(Math.max(0, top), bottom + 1);
    return this.#columns.flatMap((column) => {
      const kind = kindIn(this.#table, column);
      return rows.map((row) => ({ row, column, kind, typed }));
    });
  }

  /**
   * A cell that was opened during an addition shows the sum, but has the context from before it. Saving with that
   * context would apply the addition again.
   */
  #onAdded(saved: TableRow): void {
    const cell = this.#cell;
    if (cell?.seen.key === saved.key && rowFieldJson(saved, cell.column) === rowFieldJson(cell.seen, cell.column))
      this.#cell = { ...cell, seen: withContextOf(saved, cell.seen) };
  }

  /** A cell's later value cancels its late pick, and is the base of what is typed into its open editor. */
  #onValue({ key, column, written }: UnsavedCell): void {
    const isAffected = (cell: OpenCell): boolean => cell.seen.key === key && cell.column === column;
    this.#dropLatePicks(isAffected);
    const cell = this.#cell;
    if (cell === undefined || !isAffected(cell)) return;
    const isUntouched = this.isTyping && !this.isChanged;
    const seen = withRowFields(cell.seen, new Map([[column, written]]));
    this.#cell = { ...cell, seen };
    if (isUntouched) this.typed = editorText(seen.fields.get(column), cell.kind);
  }

  #change(change: FieldChange): void {
    void this.#save([{ ...change, isTyped: true }]);
  }

  #dropLatePicks(isDropped: (cell: OpenCell) => boolean): void {
    if (this.#latePicks.some(isDropped)) this.#latePicks = this.#latePicks.filter((cell) => !isDropped(cell));
  }
}

function textOfCell({ seen, column, kind }: OpenCell): string {
  return column === NAME_COLUMN ? shownTitle(seen.key) : editorText(seen.fields.get(column), kind);
}

function isSameCell(one: OpenCell, other: OpenCell | undefined): boolean {
  return one.seen.key === other?.seen.key && one.column === other.column;
}

/** An empty cell of a declared yes-or-no column can be flipped too. */
function isSwitch(row: TableRow, column: string, kind: CellKind): boolean {
  if (typeof kind !== 'object') return isToggle(row.fields.get(column));
  return columnTypeOf(kind).control === 'switch' && columnTypeOf(kind).fits(rowFieldValue(row, column));
}

/** @returns one sentence, or none. */
function skippedSentences(edits: readonly FieldEdit[]): readonly string[] {
  const keys = edits.filter(({ state }) => state === 'skipped').map(({ key }) => key);
  const names = [...new Set(keys)].map(visibleTitle);
  if (names.length === 0) return [];
  const listed = names.slice(0, NAMED_MAX).join(', ');
  const more = names.length - NAMED_MAX;
  const records = more > 0 ? t('recordsAndMore', { records: listed, count: more }) : listed;
  return [t('cellsChangedByOthers', { count: keys.length, records })];
}

function notRestoredSentence({ seen, column, typed = '' }: FieldChange): string {
  return t('inputNotRestored', { typed: visibleText(typed), column: visible(column), record: visibleTitle(seen.key) });
}
