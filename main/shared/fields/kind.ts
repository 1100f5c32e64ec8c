/**
 * The interface of a field kind. A record is plain JSON without a schema, so a field's kind follows from its value.
 *
 * `text` is a value as plain text: the content of a string, or the JSON source of any other value.
 */
import type { ColumnSpec } from '../../contract/data/tables.ts';
import type { DecimalMark } from '../merge/amounts.ts';
import type { Combination } from '../merge/decision.ts';
import type { Cell } from './cell.ts';
import type { DayOrder } from './spellings.ts';

export interface Kind<Name extends string = string> {
  /** The name in calls and import reports. */
  readonly name: Name;
  readonly label: () => string;
  /** Whether a parsed JSON value has this kind. It runs for every cell of a table, so it must be fast. */
  readonly recognizes: (value: unknown) => boolean;
  /** Whether values are stored as JSON strings. */
  readonly isString: boolean;
  /**
   * The JSON of a field that is added in a form. `recognizes` must accept it, because only the value records the kind.
   * @param today ISO 8601.
   */
  readonly initial: (today: string) => string;
  /** The JSON of this field in a new record that copies the fields of other records. Default: `null`. */
  readonly blank?: string;

  /** Turns trimmed input into JSON, or returns `undefined` if the input is not of this kind. */
  readonly parse: (input: string) => string | undefined;
  /** Turns the text of another kind into JSON, or returns `undefined` if that would lose data. Default: `parse`. */
  readonly convert?: (text: string) => string | undefined;
  /** Input that `parse` refuses is an error if it matches `pattern`. A table cell stores other input as text. */
  readonly mistyped?: { readonly pattern: RegExp; readonly message: (input: string) => string };
  /** The value as a table displays it. */
  readonly format: (text: string) => string;
  /** The value as a cell editor starts with it. Default: `text`. */
  readonly toInput?: (text: string) => string;

  /** The combination that a merge offers for this value in an undeclared field. Default: `none`. */
  readonly combination?: (value: unknown) => Combination;

  /** Orders the kinds within a mixed column, lowest first. Each kind has its own rank. */
  readonly sortRank: number;
  /** Orders the values of this kind. Default: the collation of the system's language. */
  readonly sortKey?: (text: string) => number;
  /** The column filter: a list of values, a range of days or a range of numbers. */
  readonly filter: 'values' | 'days' | 'numbers';
  /** The form control. `calendar` is a `line` with a date picker, and `source` edits JSON. */
  readonly control: 'textarea' | 'line' | 'calendar' | 'switch' | 'source' | 'none';
  /** An example that an empty `line` or `calendar` shows. */
  readonly placeholder?: string;

  /** Turns a pasted, trimmed cell into input for `parse`. `undefined` leaves the cell unchanged. */
  readonly fromClipboard?: (cell: string, notation: PastedNotation) => string | undefined;
  /** The value as a spreadsheet with this notation reads it. Default: `toInput`. */
  readonly toClipboard?: (text: string, notation: Notation) => string;
  /** The cell of an exported spreadsheet. Default: `text`. */
  readonly toCell?: (text: string) => Cell;
}

/** A kind that can be chosen for a new field and for a column of an imported spreadsheet. */
export interface ColumnKind<Name extends string = string> extends Kind<Name> {
  /** The importer proposes this kind if every filled cell of a column matches. `text` is the trimmed cell. */
  readonly matchesCell: (cell: Cell, text: string, column: CellNotation) => boolean;
  /** The value to store for a filled cell. `undefined` stores the cell as text. */
  readonly fromCell: (cell: Cell, text: string, column: CellNotation) => string | number | boolean | undefined;
}

/** How a locale writes numbers and dates. */
export interface Notation {
  readonly decimalMark: DecimalMark;
  readonly isMonthFirst: boolean;
}

/** The notation of one pasted column. */
export interface PastedNotation extends Notation {
  /** The numbers are formatted for display, so `1.250` may have a thousands separator. */
  readonly isFormatted: boolean;
}

/** The notation of one imported column. */
export interface CellNotation {
  /** The file declares the type of each cell, as a workbook does, so only ISO 8601 makes a string a date. */
  readonly isTyped: boolean;
  /** `undefined` if no number in the column reveals the mark. */
  readonly decimalMark: DecimalMark | undefined;
  readonly dayOrder?: DayOrder;
}

export type Trait =
  /** A cell stores an id or a path, which people neither type nor read. */
  | 'reference'
  /** A cell's text depends on other records or on the team. */
  | 'computed'
  /** Done on a reminder offers to set the column. */
  | 'state'
  /** An expiry rule can read a time from the column. Programs keep times in texts and numbers too. */
  | 'timestamp';

/** A kind that a column can declare. Unlike a `Kind`, it follows from the column and not from the value. */
export interface Declared<Value = unknown> {
  /** The outline as SVG path data, in a box of 24 by 24. The existing icons are Lucide's. */
  readonly icon: string;
  /** The kind of its cells in spreadsheets, filters and formulas. `undefined` if the column stores nothing. */
  readonly base: 'text' | 'number' | 'date' | 'boolean' | undefined;
  readonly traits?: readonly Trait[];
  /** The combination that a merge offers for values that were changed concurrently. */
  readonly combination: Combination;
  /** Set if a cell can hold several values. Unless `combination` is `union`, the column must also have `multiple`. */
  readonly list?: {
    /** The entries of a filled value, or `undefined` if it holds anything else. */
    split(value: unknown): readonly string[] | undefined;
    join<Entry>(entries: readonly Entry[]): Entry | readonly Entry[] | string | null;
  };
  /** `minPx` is the least width in a crowded table, and `controlsPx` the room for a cell's buttons and chips. */
  readonly width?: { readonly minPx?: number; readonly controlsPx?: number };
  /** Set if the kind's numbers have a unit. An amount in a unit that it refuses stays text. */
  readonly acceptsUnit?: (unit: string, spec: ColumnSpec) => boolean;
  readonly sheetFormat?: (spec: ColumnSpec) => SheetFormat | undefined;
  /**
   * Reads stored texts when a column changes to this kind. A result that does not fit is dropped. Default: the text.
   * @param texts All texts of the column, which reveal its decimal mark and its order of day and month.
   */
  converter?(spec: ColumnSpec, texts: readonly string[]): (text: string) => Value | undefined;
  /** Binds the kind to a column's settings. */
  type(spec: ColumnSpec): ValueType<Value>;
}

/** The format of exported numbers. CSV pads them to `decimals`, and a workbook uses `code`, such as `#,##0.00`. */
export type SheetFormat = Pick<ColumnSpec, 'decimals' | 'currency'> & { readonly code: string };

/** The behaviour of a column's values. Except for `fits`, the functions get only filled values that fit. */
export interface ValueType<Value> {
  fits(value: unknown): value is Value;
  /** The reason why a value does not fit, such as "Not a number". */
  misfit(): string;
  /** It runs for every cell of a table, so it must be fast. */
  format(value: Value): string;
  /** Turns trimmed input into JSON. Returns `undefined` if the input is ambiguous or not of this kind. */
  parse(input: string, notation: Notation): string | undefined;
  /** Input that `parse` reads as the same value. `written` is a number's stored spelling. Default: `format`. */
  toInput?(value: Value, notation: Notation, written?: string): string;
  /** Default: `format`. */
  sortKey?(value: Value): number | string;
  /** The entries under which a `values` filter lists the value. Default: `format`. */
  filterValues?(value: Value): readonly string[];
  /** Default: `format`. */
  toCell?(value: Value): Cell;
  /** Default: the filter of the kind's `base`. */
  readonly filter?: Kind['filter'];
  /** `picker` chooses from a list or from files, and `none` is read-only. */
  readonly control: 'line' | 'calendar' | 'switch' | 'picker' | 'none';
  /** The JSON of this field in a new record. Default: `null`. */
  readonly blank?: string;
}
