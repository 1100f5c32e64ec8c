/** The commands for a table's selected records and cells, and the notices that report their results. */
import type { KeyName, RecordChange } from '../../../main/contract/index.ts';
import { PLAIN_NOTATION, systemNotation } from '../../../main/shared/fields/notation.ts';
import type { Block } from '../../ui/platform/clipboard-cells.ts';
import { blockIn, OWN_CELLS, writeBlock } from '../../ui/platform/clipboard-blocks.ts';
import { editorText } from './cell-edit.ts';
import { t as cellText } from './cells/messages.ts';
import { titleIn } from './cells/pasted-links.ts';
import { t as pasteText } from './pasting/messages.ts';
import { PasteOffer } from './pasting/paste-offer.svelte.ts';
import { visibleTitle } from '../../../main/shared/meaning/rows.ts';
import { sumNumericCells } from '../../../main/shared/table/columns.ts';
import type { Column } from './columns.ts';
import { planChanges, type CellTarget } from './bulk-edit.ts';
import { warningConverter } from './paste-warnings.ts';
import { clipboardText } from './pasted-values.ts';
import { NAME_COLUMN, type TableRow } from '../../../main/shared/table/rows.ts';
import type { App } from '../../context/app.svelte.ts';
import type { StepNotice } from './saving/cell-editing.svelte.ts';
import type { Deletion } from '../history/deletion/deletion.svelte.ts';
import { RECORDS_AT_ONCE } from '../editor/saving/row-writer.svelte.ts';
import { addRecords, CreatedRecords, planRecords, type NewRecordPorts } from './saving/new-record.ts';
import { notify } from '../../ui/feedback/notices.ts';
import { readNewRow } from '../../client/reading.ts';
import { isRowLocked } from '../editor/saving/field-change.ts';
import type { TableSession } from './saving/table-session.svelte.ts';
import { t } from './messages.ts';
import { filterPreset, type Preset } from './adding/presets.ts';

/** A bulk edit that awaits confirmation. */
interface PendingEdit {
  readonly rows: readonly TableRow[];
  readonly pasted: readonly CellTarget[] | null;
  readonly beyond: number;
}

/** A new row that awaits its title. */
export interface RowRequest {
  /** The label of its group or day. */
  readonly place?: string;
  readonly preset?: Preset;
  readonly onAdded: (row: TableRow) => void;
}

/** A cell as a spreadsheet in the system's locale expects it. A link is its record's title. */
function textForOthers(row: TableRow, { name, spec, type, valueOf }: Column): string {
  if (spec === undefined || type === undefined) return clipboardText(row.fields.get(name));
  const isComputed = spec.kind === 'formula' || spec.kind === 'link';
  return isComputed ? type.toInput(valueOf(row), systemNotation()) : editorText(row.fields.get(name), spec);
}

/** A cell as it is stored. A formula is its result. */
function textForTables(row: TableRow, { name, spec, type, valueOf }: Column): string {
  if (type?.control === 'none') return type.toInput(valueOf(row), PLAIN_NOTATION);
  return editorText(row.fields.get(name), spec, PLAIN_NOTATION);
}

function keysOf(rows: readonly { readonly key: string }[]): readonly string[] {
  return rows.map(({ key }) => key);
}

interface AddResult {
  readonly first: TableRow | undefined;
  readonly fault: string | null;
}

export class SelectionCommands {
  readonly #app: App;
  readonly #session: TableSession;
  readonly #deletion: Deletion;
  /** Returns the focus to the grid. */
  readonly #focus: () => void;
  readonly pasteOffer: PasteOffer;
  pendingEdit = $state.raw<PendingEdit | null>(null);
  newRow = $state.raw<RowRequest | null>(null);
  readonly count = $derived.by(() => this.#session.selection.area.bottom - this.#session.selection.area.top + 1);
  /** The sum of the selected numbers. That of one declared column has its decimals and currency. */
  readonly sum = $derived.by(() => {
    const { table, selection } = this.#session;
    const columns = table.columns.slice(selection.area.left, selection.area.right + 1);
    const sum = this.count > 1 ? sumNumericCells(this.rows, columns) : null;
    const [only, other] = columns.filter(({ isNumeric }) => isNumeric);
    return sum === null || other !== undefined ? sum : (only?.type?.format(sum) ?? sum);
  });

  constructor(app: App, session: TableSession, deletion: Deletion, focus: () => void) {
    [this.#app, this.#session, this.#deletion, this.#focus] = [app, session, deletion, focus];
    this.pasteOffer = new PasteOffer(app, session.table.schema);
  }

  get rows(): readonly TableRow[] {
    const { table, selection } = this.#session;
    return selection.area.top < 0 ? [] : table.shown.slice(selection.area.top, selection.area.bottom + 1);
  }

  get keys(): readonly string[] {
    return this.rows.map(({ key }) => key);
  }

  async report(pendingNotice: Promise<StepNotice | null>): Promise<void> {
    const notice = await pendingNotice;
    if (notice === null) return;
    const { tone, text, step } = notice;
    notify(
      tone,
      text,
      step === undefined
        ? undefined
        : { label: t('undo'), onClick: () => void this.report(this.#session.editing.undoStep(step)) },
    );
  }

  /** Opens the row from its first cell, and edits any other cell. */
  enter(): void {
    if (this.#session.selection.column === 0) this.open();
    else this.edit();
  }

  /** Edits the active cell, or opens the record or its merge screen if the cell cannot be edited in place. */
  edit(typed?: string): void {
    if (this.#app.isReader) return this.open();
    if (typed === undefined && this.openQuestion()) return;
    const { editing, selection } = this.#session;
    const begun = editing.begin(typed);
    if (selection.row === undefined || begun === 'editing') return;
    if (begun === 'computed') return notify('info', cellText('computed'));
    // Typing a character must not navigate unexpectedly, so it only shows a hint.
    const conflict = isRowLocked(selection.row) ? 'editConflict' : 'editDisputed';
    if (typed !== undefined) notify('info', t(begun === 'in-conflict' ? conflict : 'editInRecord'));
    else
      this.#app.router.go({
        screen: begun === 'in-conflict' ? 'merge' : 'keys',
        bucket: this.#session.table.bucket,
        key: selection.row.key,
      });
  }

  /** Shows the text of an input method in the active cell. Returns whether the cell editor has it. */
  compose(text: string, isComposing: boolean): boolean {
    const { editing, selection, table } = this.#session;
    if (editing.isComposed) {
      // A cancelled composition must not clear the cell.
      if (text === '' && !isComposing) editing.cancel();
      else editing.typed = text;
    } else if (text !== '' && editing.typed === null) {
      // A picker takes the focus, which would end the composition.
      if (isComposing && table.columns[selection.column]?.type?.control === 'picker') return false;
      if (isComposing) editing.begin(text);
      else this.edit(text);
      editing.isComposed = editing.isTyping;
    }
    return editing.isComposed;
  }

  /** Opens the merge at the question about the active cell. @returns false unless that cell is disputed. */
  openQuestion(): boolean {
    const { table, selection, editing } = this.#session;
    const { row } = selection;
    const field = table.columns[selection.column]?.name;
    if (field === undefined || row?.disputed?.includes(field) !== true || editing.typed !== null) return false;
    const name = { bucket: table.bucket, key: row.key };
    this.#app.overlays.mergeTarget = { ...name, field };
    this.#app.router.go({ screen: 'merge', ...name });
    return true;
  }

  addToCount(amount: number): void {
    if (this.openQuestion()) return;
    if (!this.#session.editing.addToCount(amount)) notify('info', cellText('notACount'));
  }

  open(): void {
    const { table, selection } = this.#session;
    if (selection.row !== undefined)
      this.#app.router.go({
        screen: isRowLocked(selection.row) && !this.#app.isReader ? 'merge' : 'keys',
        bucket: table.bucket,
        key: selection.row.key,
      });
  }

  /** Opens the dialog that sets one field in all selected records. */
  change(): void {
    this.pendingEdit = { rows: this.rows, pasted: null, beyond: 0 };
  }

  changed(notice: Promise<StepNotice | null>): void {
    this.pendingEdit = null;
    this.#focus();
    void this.report(notice);
  }

  /** Writes the editor's input to all selected cells. */
  fill(): void {
    const notice = this.#session.editing.commitToAll();
    if (notice === null) return;
    this.#focus();
    void this.report(notice);
  }

  move(): void {
    const { bucket } = this.#session.table;
    // The table has no subfolders, so each record keeps its whole key.
    this.#app.moves.askFor(
      'move',
      this.keys.map((key) => ({ bucket, key, isFolder: false, title: key })),
    );
  }

  /** Offers to delete the selected records. With `mayMeanCells`, it also offers to clear only their cells. */
  delete(mayMeanCells: boolean): void {
    const { table, selection, editing } = this.#session;
    if (!editing.commit()) return;
    const { bucket } = table;
    const { top } = selection.area;
    const { column } = selection;
    const names = this.keys.map((key) => ({ bucket, key }));
    const [only, other] = names;
    const instead = mayMeanCells
      ? { label: t('clearInstead'), run: () => void this.report(editing.clear()) }
      : undefined;
    // Activate the row that replaces the deleted rows, unless another cell is already active.
    const activate = (): void => void (selection.index < 0 && selection.set(top, column));
    if (other !== undefined) this.#deletion.askAll(names, this.#deleteInJob(names, activate), instead);
    else if (only !== undefined)
      this.#deletion.ask(only, {
        instead,
        onGone: () => void table.refresh([only.key]).then(activate, () => undefined),
        onDeleted: (step) => {
          editing.add(step);
          return () => void this.report(editing.undoStep(step));
        },
      });
  }

  /** Reads the records now, so that a version that is written before the user confirms survives the deletion. */
  #deleteInJob(names: readonly KeyName[], onGone: () => void): () => Promise<readonly KeyName[]> {
    const { table, editing } = this.#session;
    const { moves } = this.#app;
    const keys = new Set(names.map(({ key }) => key));
    const present = (): readonly TableRow[] => table.rows.filter(({ key }) => keys.has(key));
    const read = async (): Promise<readonly TableRow[]> => {
      await Promise.all(names.map((name) => moves.settle(name)));
      await table.refresh([...keys]);
      return present();
    };
    const seen = editing.written().then(read).catch(present);
    let isRedo = false;
    const records = async (): Promise<readonly RecordChange[]> => {
      const texts = new Map((await seen).map(({ key, text }) => [key, text]));
      const rows = isRedo ? (await read()).filter(({ key, text }) => texts.get(key) === text) : await seen;
      isRedo = true;
      return rows.map(({ key, context }) => ({ key, delete: true, ...(context !== '' && { context }) }));
    };
    return async () => {
      await this.report(editing.runJob({ message: 'recordsDeleted', records }));
      const left = new Set(present().map(({ key }) => key));
      const gone = names.filter(({ key }) => !left.has(key));
      for (const name of gone) moves.abandon(name);
      onGone();
      return gone;
    };
  }

  /** Clears the selected cells, or deletes the records if the selection includes their names. */
  clear(): void {
    const { left, right } = this.#session.selection.area;
    if (left === 0) this.delete(right > 0);
    else void this.report(this.#session.editing.clear());
  }

  copy(data: DataTransfer | null): boolean {
    const { table, selection, editing } = this.#session;
    const { left, right } = selection.area;
    if (data === null || selection.area.top < 0 || editing.typed !== null) return false;
    const columns = table.columns.slice(left, right + 1);
    const cells = (textOf: (row: TableRow, column: Column) => string): string =>
      writeBlock(
        this.rows.map((row) =>
          columns.map((column) => (column.name === NAME_COLUMN ? column.textOf(row) : textOf(row, column))),
        ),
      );
    data.setData('text/plain', cells(textForOthers));
    data.setData(OWN_CELLS, cells(textForTables));
    return true;
  }

  cut(data: DataTransfer | null): boolean {
    if (!this.copy(data)) return false;
    void this.report(this.#session.editing.clear());
    return true;
  }

  /**
   * Pastes at once if every cell fits, as a spreadsheet does. Otherwise a block gets a preview, and a single value
   * opens the cell editor.
   */
  paste(data: DataTransfer | null): boolean {
    const { selection, editing } = this.#session;
    const block = blockIn(data) ?? [];
    const [first = []] = block;
    const [only] = first;
    if (selection.area.top < 0 || only === undefined || editing.typed !== null) return false;
    // A multi-row, multi-column block pasted on the name column is a whole table, not cell values, so the grid does not
    // handle it.
    if (selection.area.left === 0 && block.length > 1 && first.length > 1) return false;
    const { targets, beyond } = editing.pasted(block, warningConverter(data, block));
    if (targets.some((target) => titleIn(target) !== undefined) || planChanges(targets).fault !== null)
      void this.#session.keepOpen(
        this.pasteOffer.prepare(targets, false).then((cells) => cells && this.#pasteInto(cells, beyond, block)),
      );
    else this.#pasteInto(targets, beyond, block);
    return true;
  }

  #pasteInto(targets: readonly CellTarget[], beyond: number, block: Block): void {
    const { selection, editing } = this.#session;
    const [first = []] = block;
    const plan = planChanges(targets);
    if (plan.fault === null && plan.leftOut === 0 && beyond === 0) void this.report(editing.changeMany(plan));
    else if (selection.isRange || block.length > 1 || first.length > 1)
      this.pendingEdit = { rows: [], pasted: targets, beyond };
    else if (selection.column > 0) this.edit(first[0]);
  }

  /** Starts a row and opens its page. A dialog asks for the title under a filter or with a title column. */
  create(): void {
    const { table } = this.#session;
    const { bucket } = table;
    if (this.#app.isReader) return;
    if (table.titleColumn === undefined && filterPreset(table).length === 0)
      this.#app.overlays.showNewKey(bucket, 'record');
    else this.newRow = { onAdded: ({ key }) => this.#app.router.go({ screen: 'keys', bucket, key }) };
  }

  /** Creates one record per row of `block`. Returns the first new row that is displayed, or the first error. */
  add(block: Block, preset: Preset = []): Promise<AddResult> {
    return this.#session.keepOpen(this.#add(block, preset));
  }

  async #add(block: Block, preset: Preset): Promise<AddResult> {
    const { table, editing, saving } = this.#session;
    const { client } = this.#app;
    const ports: NewRecordPorts = {
      read: (wanted) => readNewRow(this.#app, wanted),
      put: (params) => saving.put(params),
    };
    const pasted = block.map((cells) => cells.map((typed, at) => ({ kind: table.columns[at]?.spec, typed })));
    const prepared = await this.pasteOffer.prepare(pasted.flat(), true);
    if (prepared === null) return { first: undefined, fault: null };
    let next = 0;
    const planned = planRecords(
      table,
      block.map((cells) => cells.map((typed) => prepared[next++]?.typed ?? typed)),
      [...filterPreset(table), ...preset],
    );
    const [namesake] = planned.namesakes;
    if (namesake !== undefined)
      notify('info', pasteText('namesakes', { count: planned.namesakes.length, name: visibleTitle(namesake) }));
    // A row whose place cannot be saved is still added, and comes last.
    const needsBackfill = table.rows.some(({ key }) => table.places.lacksPlace(key));
    if (planned.records.length > RECORDS_AT_ONCE) {
      if (needsBackfill) await table.places.backfill().catch(() => undefined);
      const records = planned.records.map(({ key, text }) => ({ key, create: text }));
      const keys = new Set(records.map(({ key }) => key));
      await this.report(editing.runJob({ message: 'recordsCreated', records: () => records }));
      return { first: table.shown.find(({ key }) => keys.has(key)), fault: planned.errors[0] ?? null };
    }
    const adding = addRecords(ports, table, planned);
    const created = adding.then(({ rows }) => keysOf(rows));
    table.places.append(keysOf(planned.records), created, needsBackfill).catch(() => undefined);
    const { rows, errors } = await adding;
    const [fault = null] = errors;
    const first = table.shown.find(({ key }) => rows.some((row) => row.key === key));
    if (first === undefined) return { first, fault };
    const step = new CreatedRecords({ ...ports, client }, table, rows);
    editing.add(step);
    if (block.length > 1)
      notify(
        fault === null ? 'success' : 'info',
        fault === null
          ? t('recordsAdded', { count: rows.length })
          : t('recordsPartlyAdded', { count: rows.length, failed: errors.length, reason: fault }),
        { label: t('undo'), onClick: () => void this.report(editing.undoStep(step)) },
      );
    return { first, fault: null };
  }
}
