/** The declared columns and saved views of a folder. Records stay plain JSON: a kind never refuses or changes a value. */

export interface TableCalls {
  /** Reads this device's copy. */
  schema: (params: { readonly bucket: string }) => TableSchema;
  /** Applies the changes in order, in one write. It does not wait for other devices. */
  changeSchema: (params: {
    readonly bucket: string;
    readonly changes: readonly SchemaChange[];
  }) => TableSchema & { readonly undo: SchemaChange[] };
  /** `columns`, `views`, `setColumns` and `setViews` use a quorum if they can reach one. */
  columns: (params: { readonly bucket: string }) => Pick<TableSchema, 'columns'>;
  views: (params: { readonly bucket: string }) => Pick<TableSchema, 'views'>;
  /** Replaces the list. Only the differences are written, so concurrent changes of other properties survive. */
  setColumns: (params: { readonly bucket: string } & Pick<TableSchema, 'columns'>) => Pick<TableSchema, 'columns'>;
  setViews: (params: { readonly bucket: string } & Pick<TableSchema, 'views'>) => Pick<TableSchema, 'views'>;
}

export type DeclaredKind =
  | 'text'
  | 'number'
  | 'money'
  | 'count'
  | 'date'
  | 'boolean'
  | 'choice'
  | 'choices'
  | 'person'
  | 'link'
  | 'file'
  | 'formula';

export interface ColumnSpec {
  /** The field's name in the records. It identifies the column and never changes. */
  readonly field: string;
  readonly label: string;
  readonly kind: DeclaredKind;
  /** The kind that an import inferred. While it equals `kind`, nobody has chosen the kind, and it binds no later file. */
  readonly inferredKind?: DeclaredKind;
  /** The table omits the column. The record's form and exports include it. */
  readonly hidden?: boolean;
  /** Table, form and spreadsheets omit the column, even if records still have the field. */
  readonly deleted?: boolean;
  /** The number of decimals shown. Default: as stored, or as the currency has them. */
  readonly decimals?: number;
  /** `money`: an ISO 4217 code. */
  readonly currency?: string;
  /** `choice` and `choices`: the values on offer, in order. */
  readonly choices?: readonly string[];
  /** The colours, from 1 to 8, of the choices that no longer have the colour of their place. The member maintains them. */
  readonly choiceColours?: readonly { readonly choice: string; readonly colour: number }[];
  /** The earlier names of renamed choices. A record that holds `name` is read as `choice`. The member maintains them. */
  readonly formerChoices?: readonly { readonly name: string; readonly choice: string }[];
  /** `text`: the column holds the rows' titles, or their Markdown bodies. The first column of each role counts. */
  readonly role?: 'title' | 'body';
  /** `person` and `file`: a cell can hold several values, and additions that are made apart all stay. */
  readonly multiple?: boolean;
  /** `link`: the bucket of the linked records. */
  readonly folder?: string;
  /** `formula`: the expression, without a leading `=`. */
  readonly formula?: string;
  /** `date`: reminds people of the day. */
  readonly reminder?: Reminder;
  /** `date`: the other fields that Done on its reminder sets. */
  readonly onDone?: readonly ({ readonly field: string } & AutoValue)[];
  /** The value of a new row that has none. */
  readonly default?: AutoValue;
  /** The summary below the column and for each group. Default: `sum` for numbers, or else `none`. */
  readonly summary?: ColumnSummary;
}

/** A fixed value, the current day in a `date` column, or the user in a `person` column. */
export type AutoValue =
  | { readonly value: string | number | boolean | readonly string[] }
  | { readonly dynamic: 'today' | 'me' };

/** `filled` and `empty` count cells. An unticked box is empty. */
export type ColumnSummary = 'none' | 'sum' | 'average' | 'min' | 'max' | 'filled' | 'empty';

export interface ChoiceRename {
  readonly from: string;
  readonly to: string;
}

export interface Reminder {
  /** The field of a `person` column. Default: everybody is reminded. */
  readonly person?: string;
  /** Default: 0. */
  readonly daysBefore?: number;
  readonly repeat?: {
    readonly every: number;
    readonly unit: 'day' | 'week' | 'month' | 'year';
    /** A `number` or `count` column. A whole number from 1 to 10,000 in it replaces `every` for its row. */
    readonly field?: string;
  };
  /** `repeat` counts the next date from the day of Done. Default: from the old date. */
  readonly fromDone?: boolean;
  /** Default: every row reminds. */
  readonly when?: ReminderCondition;
}

/** A row reminds only while a column has one of `values`, or with `not`, none of them. */
export interface ReminderCondition {
  /** A `choice`, `choices` or `boolean` column. A ticked box has the value `"true"`, and any other `"false"`. */
  readonly field: string;
  readonly values: readonly string[];
  readonly not?: boolean;
}

export interface SavedView {
  readonly id: string;
  readonly name: string;
  readonly layout: 'table' | 'board' | 'calendar';
  /** The `choice` column of a board, or the `date` column of a calendar. */
  readonly by?: string;
  /** `calendar`: the `date` column in which a row ends. */
  readonly until?: string;
  /** `calendar`: overlapping rows are marked if they have the same value in this column. */
  readonly resource?: string;
  /** `calendar`: the span shown. Default: a month. */
  readonly period?: 'week';
  /** Words that each row contains. */
  readonly search?: string;
  readonly filters?: readonly ViewFilter[];
  /** The field `''` is the record's title. */
  readonly sort?: { readonly field: string; readonly descending: boolean };
  /** Without `sort`, the rows are in the order in which they were added or moved. Default: by title. */
  readonly rowOrder?: 'manual';
  /** The field by which a table groups its rows. */
  readonly groupBy?: string;
  /** The columns shown, in order. Default: all that are not hidden. */
  readonly fields?: readonly string[];
  /** The first rule that a row meets colours it. The view with the id `@all` holds the rules of "All". */
  readonly colours?: readonly ColourRule[];
}

export type RowColour = 'red' | 'amber' | 'green' | 'blue' | 'grey';

/** A row meets the rule if it passes `filter`, or if `formula` is true. The row then shows `name`. */
export type ColourRule = { readonly name: string; readonly colour: RowColour } & (
  | { readonly filter: ViewFilter }
  | { readonly formula: string }
);

/** Bounds are inclusive. */
export type ViewFilter = { readonly field: string } & (
  | { readonly kind: 'values'; readonly values: readonly string[] }
  | { readonly kind: 'days'; readonly from: string; readonly to: string }
  | { readonly kind: 'numbers'; readonly from: number | null; readonly to: number | null }
);

export interface TableSchema {
  /** From left to right. */
  readonly columns: readonly ColumnSpec[];
  readonly views: readonly SavedView[];
}

/** A change of one column or view. In `set`, `null` removes a property, and the other properties stay. */
export type SchemaChange =
  /** Adds the column at the end if it is not declared. */
  | {
      readonly column: string;
      readonly set: Settable<Omit<ColumnSpec, 'field'>>;
      /** The choices on which `set.choices` is based. Choices that others have added or removed since then stay so. */
      readonly seenChoices?: readonly string[];
    }
  /** Moves the column to the right of another one. `null` is the left edge. */
  | { readonly column: string; readonly after: string | null }
  /** Removes the declaration. */
  | { readonly column: string; readonly remove: true }
  | { readonly view: string; readonly set: Settable<Omit<SavedView, 'id'>> }
  | { readonly view: string; readonly after: string | null }
  | { readonly view: string; readonly remove: true };

export type Settable<T> = { readonly [Name in keyof T]?: T[Name] | null };
