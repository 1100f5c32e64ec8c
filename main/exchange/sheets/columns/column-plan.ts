/**
 * Decides how an import reads each column, and which columns it declares.
 *
 *     the heading matches a declared column    read by the declared kind, unless it is inferred and the cells differ
 *     the records have the field already       read by its cells, and left undeclared
 *     all cells are empty                      left undeclared, so that a later file decides the kind
 *     otherwise                                read by a proposed kind, and declared
 *
 * A folder that has records and no declared column stays undeclared, unless the user chooses a kind that needs it.
 */
import { COLUMNS_MAX, NAME_CHARS_MAX } from '../../../data/columns/validation.ts';
import type { ColumnSpec, DeclaredKind } from '../../../contract/index.ts';
import type { SheetWarning } from '../../../contract/exchange/sheet-report.ts';
import { createYielder } from '../../../base/engine/backoff.ts';
import { isWellFormed } from '../../../base/formats/names.ts';
import { hasChoices } from '../../../shared/columns/choices.ts';
import { t } from '../../../shared/formula/messages.ts';
import { columnsOfHeadings } from '../../../shared/meaning/columns.ts';
import { kindOfTexts } from '../../../shared/meaning/values.ts';
import { cellToText, isEmpty, type Cell } from '../../../shared/fields/cell.ts';
import { isGeneralNumber, isNumeric, isPlainNumber, baseOf } from '../../../shared/fields/column-types.ts';
import { parseDateToIso, withoutTime } from '../../../shared/fields/spellings.ts';
import type { KeyedTable } from '../row-keys.ts';
import { isFormulaError, type AmountFormat, type TableRow } from '../sheet.ts';
import type { Column, ColumnChoice } from '../table.ts';
import { holdsBarcodes } from './barcodes.ts';
import { BARE_NUMBER, isExactNumber, readCell, readingKind } from './declared-cells.ts';
import {
  amountsIn,
  arePaddedPrices,
  asInferred,
  numberProposal,
  PLAIN_NUMBER,
  proposeKind,
  withDistinctChoices,
  type Amounts,
  type Proposal,
} from './proposals.ts';
import {
  assumedWarning,
  barcodeWarning,
  currencyWarning,
  formulaWarnings,
  type OpenSign,
  openSignIn,
  choiceWarnings,
  columnWarning,
  markWarning,
  misfitWarning,
  serialWarning,
  mixedAmountWarning,
  soleAmountWarning,
  spellingWarning,
  textColumnWarning,
  textWarning,
} from './column-warnings.ts';
import { numberJson, DECIMAL_MARKS, spelledNumbers } from './spelled-numbers.ts';
import { decimalMarkIn, numberOf } from '../../../shared/merge/amounts.ts';

export interface Folder {
  readonly declared: readonly ColumnSpec[];
  /** The fields of some of its records. `undefined` if it has no records. */
  readonly fields: ReadonlySet<string> | undefined;
  /** The fields from which those records have their keys. */
  readonly keyFields: readonly string[];
  /** The fields in which those records have only numbers and empty values. */
  readonly numberFields: readonly string[];
}

export interface PlanOptions {
  /** The user's choices, by the index of the column. */
  readonly choices: ReadonlyMap<number, ColumnChoice | undefined>;
  /** The number formats of a workbook, likewise. */
  readonly formats: readonly (AmountFormat | undefined)[];
  /** Also reads amounts with a currency or with grouped digits as numbers. */
  readonly readsAmounts: boolean;
  /**
   * Applies to a column with a cell such as `1.0`, unless its kind binds. If `true`, the column stays text. If `false`,
   * it is read as numbers with a warning. The window shows each kind instead.
   */
  readonly keepsText?: boolean | undefined;
  /** Also reads numbers, people and columns with an inferred kind as typed text. */
  readonly titles?: boolean | undefined;
}

export interface ColumnPlan {
  /** The columns that are imported. */
  readonly columns: readonly Column[];
  /** The columns that match a formula or a deleted column. */
  readonly ignored: readonly Column[];
  /** The columns to declare, or whose kind the user has changed. */
  readonly declarations: readonly ColumnSpec[];
  /** At most one for each column, and one more for its formulas. */
  readonly warnings: readonly SheetWarning[];
  /** The spellings that are read as a choice in another letter case. */
  readonly choiceWarnings: readonly SheetWarning[];
}

const LIKE_THOUSANDS = /^-?\d+([.,])\d{3}$/;
/** The number of rows that show in which notations a file has amounts. */
const NOTATION_ROWS = 200;

function ambiguityWarning(
  column: Column,
  candidates: readonly Folder['declared'][],
  table: KeyedTable,
): SheetWarning | undefined {
  const fields = candidates[table.columns.indexOf(column)]?.map(({ field }) => field) ?? [];
  if (fields.length < 2) return undefined;
  const phrase = t.phrase('ambiguousColumn', { name: column.name, names: fields.join(', ') });
  return columnWarning(column, table.rows[0]?.number ?? 0, 'AMBIGUOUS_COLUMN', phrase);
}

export async function planColumns(table: KeyedTable, folder: Folder, options: PlanOptions): Promise<ColumnPlan> {
  const candidates = columnsOfHeadings(
    table.columns.map(({ field, name }) => field ?? name),
    folder.declared,
  );
  const matches = candidates.map(([first]) => first);
  const isUndeclared = folder.declared.length === 0;
  const needsDeclaration = options.choices.values().some(({ kind } = {}) => kind && kind !== readingKind(kind));
  const added = table.columns.filter((_, at) => matches[at] === undefined);
  const taken = new Set(folder.declared.map(({ field }) => field));
  const declares =
    (!isUndeclared || folder.fields === undefined || needsDeclaration) &&
    taken.size + added.length <= COLUMNS_MAX &&
    added.every(({ name, field = name }) => isDeclarable(field));
  const planned: Column[] = [];
  const warnings: SheetWarning[] = [];
  const add = (found: Column, isDetected: boolean, source: Source, needsOption: () => boolean): void => {
    const column = withReading(found, source);
    const warning =
      ambiguityWarning(source.column, candidates, table) ??
      serialWarning(column, matches[table.columns.indexOf(source.column)], table.rows) ??
      currencyWarning(column, source.openSign) ??
      (source.hasBarcodes && options.keepsText !== true ? barcodeWarning(column, table.rows) : undefined) ??
      assumedWarning(column, table.rows) ??
      markWarning(column, table.rows) ??
      (column.kind === 'number' ? source.spelling : undefined) ??
      textLeftIn(column, isDetected, table, source, needsOption);
    planned.push(column);
    if (warning !== undefined) warnings.push(warning);
  };
  const [mark, otherMark] = new Set(table.columns.flatMap(({ decimalMark }) => decimalMark ?? []));
  const fileMark = otherMark === undefined ? mark : undefined;
  const hasNeighbour = neighbourFinder(table);
  const giveWay = createYielder();
  for (const [at, column] of table.columns.entries()) {
    await giveWay();
    const cells = filledCells(table.rows, column);
    const match = matches[at];
    const existing = [column.heading, column.field, column.name].find((name) => name && folder.fields?.has(name));
    const isNew = match === undefined && existing === undefined;
    const source = {
      ...options,
      fileMark,
      ...spellingOf(column, { declared: match, isNew }, table, options),
      ...meaningOf(column, cells, isNew, table, options),
      isUsual: (amounts: Amounts) => hasNeighbour(column, amounts),
      isNumberField: existing !== undefined && folder.numberFields.includes(existing),
      column,
      cells: cells.filter((cell) => !isFormulaError(cell)),
    };
    if (match !== undefined) {
      const matched = matchedColumn(source, match);
      add(matched, matched.spec === undefined, source, () => false);
    } else {
      const field = existing ?? unusedField(column.field ?? column.name, taken);
      // Only a declaration can give the column a field that differs from its heading.
      const isBlank = cells.length === 0 && (existing !== undefined || field === (column.field ?? column.name));
      const isWanted =
        (!isBlank && (existing === undefined || isUndeclared)) || options.choices.get(column.index)?.kind !== undefined;
      taken.add(field);
      const read = (readsAmounts: boolean): Column =>
        newColumn({ ...source, readsAmounts }, declares && isWanted ? field : undefined, existing !== undefined);
      const isDetected = existing === undefined || source.isNumberField;
      add(read(options.readsAmounts), isDetected, source, () => read(true).kind === 'number');
    }
  }
  const isIgnored = ({ spec }: Column): boolean => spec?.kind === 'formula' || spec?.deleted === true;
  return {
    columns: planned.filter((column) => !isIgnored(column)),
    warnings: [
      ...warnings,
      ...planned.flatMap((column) => (isIgnored(column) ? [] : formulaWarnings(column, table.rows))),
    ],
    choiceWarnings: planned.flatMap((column) => (isIgnored(column) ? [] : choiceWarnings(column, table.rows))),
    ignored: planned.filter(isIgnored),
    declarations: planned.flatMap(({ spec }, at) => (spec === undefined || spec === matches[at] ? [] : spec)),
  };
}

function filledCells(rows: readonly TableRow[], { index }: Column): readonly Cell[] {
  return rows.map(({ cells }) => cells[index] ?? null).filter((cell) => !isEmpty(cell));
}

/** Returns a test of whether another column has amounts with the same decimal mark and number of decimals. */
function neighbourFinder({ columns, rows }: KeyedTable): (column: Column, amounts: Amounts) => boolean {
  let notations: readonly (Amounts | undefined)[] | undefined;
  return (column, { decimalMark, decimals }) => {
    notations ??= columns.map((other) =>
      amountsIn(
        filledCells(rows.slice(0, NOTATION_ROWS), other).filter((cell) => !isFormulaError(cell)),
        () => true,
      ),
    );
    return notations.some(
      (other, at) => columns[at] !== column && other?.decimalMark === decimalMark && other.decimals === decimals,
    );
  };
}

/**
 * Sets `readAs`. Without `titles`, a column of numbers keeps codes as text, new choices keep their
 * spaces, and an inferred kind binds no cell.
 */
function withReading(column: Column, { cells, titles = false }: Source): Column {
  const { spec } = column;
  if (spec === undefined || (spec.inferredKind === spec.kind && !titles)) return column;
  const read = { ...column, readAs: spec };
  if (hasChoices(spec))
    return titles ? { ...column, readAs: { ...spec, choices: withDistinctChoices(spec, cells) } } : read;
  if (baseOf(spec.kind) === 'date') return needsDayOrder(cells, read) ? { ...read, isEitherDate: true } : read;
  const isOptional = spec.kind === 'person' || (column.kind === 'number' && column.isMatched === true);
  return baseOf(spec.kind) === 'boolean' || (titles && isOptional) ? read : column;
}

function needsDayOrder(cells: readonly Cell[], { dayOrder }: Column): boolean {
  return (
    dayOrder === undefined && cells.some((cell) => parseDateToIso(withoutTime(cellToText(cell).trim())) === 'either')
  );
}

/** Whether each cell can be typed into a column of this kind. A number must not lose a unit or a leading zero. */
function canBeTyped({ column, cells, staysText }: Source, spec: ColumnSpec): boolean {
  const read = { ...column, kind: readingKind(spec.kind), readAs: spec };
  if (read.kind === 'text' || staysText) return false;
  return cells.every(
    (cell) =>
      !('reason' in (readCell(cell, read) ?? {})) &&
      (read.kind !== 'number' || BARE_NUMBER.test(cellToText(cell).trim())),
  );
}

function spellingOf(
  column: Column,
  { declared, isNew }: { readonly declared: ColumnSpec | undefined; readonly isNew: boolean },
  { rows }: KeyedTable,
  { choices, keepsText, readsAmounts }: PlanOptions,
): Pick<Source, 'spelling' | 'staysText'> {
  const isBound = declared !== undefined && declared.inferredKind !== declared.kind;
  if (isBound) return { spelling: undefined, staysText: false };
  const mixed = isNew && choices.get(column.index)?.kind === undefined ? mixedAmountWarning(column, rows) : undefined;
  if (keepsText === undefined) return { spelling: mixed, staysText: false };
  const spelling =
    spellingWarning(column, rows) ?? mixed ?? (isNew && !readsAmounts ? soleAmountWarning(column, rows) : undefined);
  return { spelling, staysText: keepsText && spelling !== undefined };
}

/** Classifies the numbers of a new column, unless the user has chosen a kind that decides it. */
function meaningOf(
  column: Column,
  cells: readonly Cell[],
  isNew: boolean,
  { rows }: KeyedTable,
  { choices, formats, readsAmounts }: PlanOptions,
): Pick<Source, 'hasBarcodes' | 'openSign'> {
  const { kind } = choices.get(column.index) ?? {};
  const isPlain = column.kind === 'number' && formats[column.index] === undefined;
  const mayBeMoney = isNew && (kind === 'money' || (kind === undefined && (readsAmounts || column.isTyped)));
  return {
    hasBarcodes:
      isNew &&
      kind === undefined &&
      isPlain &&
      holdsBarcodes(
        column.name,
        cells.filter((cell) => !isFormulaError(cell)),
      ),
    openSign: mayBeMoney ? openSignIn(column, rows, choices.get(column.index)?.currency) : undefined,
  };
}

/** @param isDetected Only the cells have decided the column's kind. */
function textLeftIn(
  column: Column,
  isDetected: boolean,
  { rows }: KeyedTable,
  source: Source,
  needsOption: () => boolean,
): SheetWarning | undefined {
  // Each row of a declared column has its own warning, and `isEitherDate` asks for the order.
  if (
    (column.isMatched === true && (column.kind === 'number' || column.readAs !== undefined)) ||
    column.isEitherDate === true
  )
    return undefined;
  if (source.openSign?.chosen === '') return undefined;
  if (source.choices.get(column.index)?.kind !== undefined) return misfitWarning(column, rows);
  if (column.kind !== 'text' || source.staysText || column.storedNumbers !== undefined) return undefined;
  if (isDetected) return textWarning(column, rows, needsOption);
  const isInferredText =
    column.isMatched === true && column.spec?.kind === 'text' && column.spec.inferredKind === 'text';
  return isInferredText && source.keepsText !== true && amountsOf(source, true) !== undefined
    ? textColumnWarning(column, rows)
    : undefined;
}

interface Source extends PlanOptions {
  readonly column: Column;
  /** The decimal mark on which all columns that reveal one agree. */
  readonly fileMark: Column['decimalMark'];
  /** The filled cells. */
  readonly cells: readonly Cell[];
  /** The warning that applies if the column is read as numbers. */
  readonly spelling: SheetWarning | undefined;
  readonly staysText: boolean;
  /** Whether another column of the file has amounts in this notation. */
  readonly isUsual: (amounts: Amounts) => boolean;
  /** The column fills one of `Folder.numberFields`. */
  readonly isNumberField: boolean;
  readonly hasBarcodes: boolean;
  readonly openSign: OpenSign | undefined;
}

/**
 * Makes the column numeric if all its cells are `spelledNumbers`.
 * @param spec The kind that the column is known to have.
 */
function withNumbers(
  { column, cells, choices, readsAmounts, fileMark, staysText }: Source,
  spec: Proposal | undefined,
): Column {
  if (staysText || column.isTyped || (spec === undefined ? column.kind !== 'text' : !isNumeric(spec.kind)))
    return column;
  const textOf = (cell: Cell | undefined): string => cellToText(cell).trim();
  const paddedMark = spec && markOfPaddedAmounts(cells, choices.get(column.index)?.kind !== undefined);
  // Most columns end here, before their cells are collected.
  if (!paddedMark && DECIMAL_MARKS.every((mark) => numberJson(textOf(cells[0]), mark, readsAmounts) === undefined))
    return column;
  if (cells.every((cell) => numberOf(textOf(cell), column.decimalMark) !== undefined)) return column;
  const texts = [...new Set(cells.map(textOf))];
  const found = spelledNumbers(texts, {
    readsGroups: readsAmounts,
    chosenMark: choices.get(column.index)?.decimalMark ?? paddedMark,
    fileMark: spec && decimalMarkBy(spec, cells) ? undefined : fileMark,
    isNumeric: spec !== undefined,
  });
  return found === undefined ? column : { ...column, ...found, kind: 'number' };
}

/**
 * The decimal mark of amounts such as `1,50` and `2,5`, whose trailing zeros are no sign of a code.
 * @param isChosen The user has chosen a numeric kind, so `1.50` is no version either.
 */
function markOfPaddedAmounts(cells: readonly Cell[], isChosen: boolean): Column['decimalMark'] {
  const texts = cells.map((cell) => cellToText(cell).trim());
  if (isChosen) return texts.every((text) => PLAIN_NUMBER.test(text)) ? decimalMarkIn(texts) : undefined;
  return arePaddedPrices(texts) && amountsIn(cells)?.isPlain === true ? ',' : undefined;
}

function matchedColumn(read: Source, declared: ColumnSpec): Column {
  const kind = read.choices.get(read.column.index)?.kind ?? declared.kind;
  const source = { ...read, column: withNumbers(read, { ...declared, kind }) };
  const { inferredKind, ...confirmed } = declared;
  if (inferredKind !== declared.kind || declared.deleted === true) return declaredColumn(source, declared);
  if (source.choices.get(source.column.index)?.kind !== undefined) return declaredColumn(source, confirmed);
  return fitsKind(source, declared) || (source.titles === true && canBeTyped(source, declared))
    ? declaredColumn(source, declared)
    : { ...source.column, field: declared.field, isMatched: true };
}

function declaredColumn(source: Source, declared: ColumnSpec): Column {
  const { isEitherDate, ...column } = source.column;
  const { kind = declared.kind, folder } = source.choices.get(column.index) ?? {};
  const isSame = kind === declared.kind && (folder ?? declared.folder) === declared.folder;
  const isKept = isSame || declared.kind === 'formula' || declared.deleted === true;
  const spec = isKept ? declared : { ...declared, ...chosenKind(source, kind, declared.choices) };
  return {
    ...column,
    ...(isEitherDate && (baseOf(spec.kind) === 'date' || spec.kind === 'text') && { isEitherDate }),
    kind: readingKind(spec.kind),
    decimalMark: column.decimalMark ?? decimalMarkBy(spec, source.cells),
    field: spec.field,
    spec,
    isMatched: true,
    ...(isKept && isPlainNumber(spec.kind) && { isStrict: true }),
  };
}

/** Whether the cells have the column's kind. Its decimals make a number of `4.10`, which alone would be text. */
function fitsKind({ column, cells, staysText }: Source, spec: ColumnSpec): boolean {
  if (cells.length === 0 || column.kind === readingKind(spec.kind)) return true;
  // `checked` is also an ordinary remark or state.
  if (readingKind(spec.kind) === 'text') return cells.every((cell) => /checked/i.test(cellToText(cell)));
  if (staysText || !isGeneralNumber(spec.kind) || spec.decimals === undefined) return false;
  const mark = column.decimalMark ?? decimalMarkBy(spec, cells);
  return cells.every((cell) => isExactNumber(cellToText(cell).trim(), mark, spec));
}

/** The amounts in a column of text, unless their decimal mark differs from the user's choice. */
function amountsOf(
  { column, cells, choices, staysText, isUsual, openSign }: Source,
  asksNeighbours: boolean,
): Amounts | undefined {
  if (staysText || column.isTyped || column.kind !== 'text') return undefined;
  const amounts = amountsIn(cells, asksNeighbours ? isUsual : undefined, openSign?.chosen);
  const chosen = choices.get(column.index)?.decimalMark;
  return chosen === undefined || chosen === amounts?.decimalMark ? amounts : undefined;
}

/** Whether a new column has dates in a spelling that only typing reads, such as `15-Feb-27`. */
function holdsDates({ column, cells, choices, titles }: Source, isExisting: boolean): boolean {
  const isOpen = titles === true && !isExisting && !column.isTyped && choices.get(column.index)?.kind === undefined;
  return isOpen && column.kind === 'text' && kindOfTexts(cells.map(cellToText)) === 'date';
}

/** The amounts of a column that matches no declaration, if they become numbers. */
function numericAmounts(source: Source, willBeDeclared: boolean, isExisting: boolean): Amounts | undefined {
  const { readsAmounts, isNumberField } = source;
  if (isExisting && !(readsAmounts && isNumberField)) return undefined;
  const amounts = amountsOf(source, readsAmounts);
  if (amounts === undefined || amounts.isPlain) return amounts;
  return readsAmounts && (willBeDeclared || (isNumberField && amounts.currency === undefined)) ? amounts : undefined;
}

/** @param field `undefined` leaves the column undeclared. */
function newColumn(source: Source, field: string | undefined, isExisting: boolean): Column {
  if (source.hasBarcodes) return barcodeColumn(source.column, field);
  const { cells, choices } = source;
  // Only a declaration can keep the currency and the grouping.
  const readsAmounts = source.readsAmounts && field !== undefined;
  let { column } = source;
  let format = formatOf(source);
  const chosen = choices.get(column.index)?.kind;
  const amounts = chosen === undefined ? numericAmounts(source, field !== undefined, isExisting) : undefined;
  if (amounts !== undefined) {
    const { decimalMark, decimals } = amounts;
    column = { ...column, kind: 'number', decimalMark, ...(decimals !== undefined && { decimals }) };
    format = amounts;
  } else column = withNumbers({ ...source, readsAmounts }, chosen && { kind: chosen });
  if (field === undefined) return column;
  if (holdsDates(source, isExisting)) column = { ...column, kind: 'date' };
  const proposal = chosen === undefined ? proposeKind(column, cells, format) : chosenKind(source, chosen);
  // The other records may have values that the file lacks.
  const kind = isExisting && chosen === undefined && proposal.kind === 'choice' ? { kind: 'text' as const } : proposal;
  const spec = { field, label: column.field ?? column.name, ...(chosen === undefined ? asInferred(kind) : kind) };
  return { ...column, decimalMark: column.decimalMark ?? decimalMarkBy(spec, cells), field, spec };
}

/** The kind binds, so that a later file with a short code adds no number. */
function barcodeColumn(column: Column, field: string | undefined): Column {
  const declared =
    field === undefined ? {} : { field, spec: { field, label: column.field ?? column.name, kind: 'text' as const } };
  return { ...column, kind: 'text', ...declared };
}

/** The column's format in a workbook, with the currency that the user has chosen. */
function formatOf({ column, formats, openSign }: Source): AmountFormat | undefined {
  const format = formats[column.index];
  return column.isTyped && openSign?.chosen ? { ...format, currency: openSign.chosen } : format;
}

function chosenKind(source: Source, kind: DeclaredKind, old: readonly string[] = []): Proposal {
  const { column, cells, choices, openSign } = source;
  const { folder } = choices.get(column.index) ?? {};
  if (isNumeric(kind))
    return numberProposal(
      kind,
      formatOf(source) ??
        amountsIn(
          cells.filter((cell) => /\d/.test(cellToText(cell))),
          undefined,
          openSign?.chosen,
        ),
    );
  if (!hasChoices({ kind })) return { kind, ...(kind === 'link' && folder && { folder }) };
  return { kind, choices: withDistinctChoices({ field: '', label: '', kind, choices: old }, cells) };
}

/** The declaration can tell what `1.250` means: money has thousands, unless the column shows three decimals. */
function decimalMarkBy({ kind, decimals, currency }: Proposal, cells: readonly Cell[]): Column['decimalMark'] {
  if (decimals !== 3) return kind === 'money' ? amountsIn(cells, undefined, currency)?.decimalMark : undefined;
  const marks = new Set(cells.map((cell) => LIKE_THOUSANDS.exec(cellToText(cell).trim())?.[1]));
  return marks.size === 1 ? (['.', ','] as const).find((mark) => marks.has(mark)) : undefined;
}

/** A heading can equal the field of a column that another heading has matched by its label. */
function unusedField(name: string, taken: ReadonlySet<string>): string {
  let field = name;
  for (let count = 2; taken.has(field); count += 1) field = `${name} (${count})`;
  return field;
}

function isDeclarable(field: string): boolean {
  return field.length < NAME_CHARS_MAX - 8 && field !== '__proto__' && isWellFormed(field);
}
