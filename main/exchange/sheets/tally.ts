/** The saved progress of an import, and the state of its folder before the first write. A resumed import needs both. */
import * as v from 'valibot';
import type { ColumnSpec, SheetReport } from '../../contract/index.ts';
import type { Phrase } from '../../contract/phrase.ts';
import type { AmbiguousColumn, CellConflict, ReplacedRow, SheetWarning } from '../../contract/exchange/sheet-report.ts';
import { reported } from '../../base/runtime/job-progress.ts';
import { REPORTED_ROWS_MAX } from './sheet.ts';

/** `key` is empty if the row has no valid key. */
export type RowFailure = SheetReport['failures'][number] & { readonly key: string };

const ROW = { row: v.number() };
const AMBIGUOUS_CELLS_MAX = 20;

export const sheetTally = v.object({
  done: v.number(),
  written: v.number(),
  /** The written records that existed. */
  changed: v.optional(v.number(), 0),
  replaced: v.optional(v.array(reported<ReplacedRow>(ROW)), []),
  unchanged: v.number(),
  later: v.number(),
  /** The number of conflicting cells. `conflicts` has the first ones. */
  conflicted: v.optional(v.number(), 0),
  conflicts: v.optional(v.array(reported<CellConflict>(ROW)), []),
  /** Likewise for the cells that a later import of their export has superseded. */
  kept: v.optional(v.number(), 0),
  keptCells: v.optional(v.array(reported<CellConflict>(ROW)), []),
  ambiguous: v.optional(v.array(reported<AmbiguousColumn>({ column: v.string() })), []),
  failed: v.number(),
  failures: v.array(reported<RowFailure>(ROW)),
  warned: v.number(),
  warnings: v.array(reported<SheetWarning>(ROW)),
});

export type SheetTally = v.InferOutput<typeof sheetTally>;

/** A row whose name may be a reformatted key. If `isProven`, the file has the base of that record. */
export type NormalizedName = NonNullable<SheetReport['respelled']>[number] & { readonly isProven?: true };

/** The folder before the first write. The import's own writes must not change how it reads the remaining rows. */
export const sheetBasis = v.object({
  declared: v.pipe(v.array(reported<ColumnSpec>({ field: v.string() })), v.readonly()),
  /** Absent if the folder had no records. */
  fields: v.optional(v.array(v.string())),
  keyFields: v.optional(v.pipe(v.array(v.string()), v.readonly()), []),
  numberFields: v.optional(v.pipe(v.array(v.string()), v.readonly()), []),
  respelled: v.pipe(v.array(reported<NormalizedName>(ROW)), v.readonly()),
});

/** The decision of `row-matches.ts` about a row. */
export interface RowMatch {
  readonly row: number;
  /** Replaces the row's own key, under which its base is stored. */
  readonly name?: string;
  /** Applies to `name`. See `KeyedRow`. */
  readonly isNumbered?: true;
  /** The key of the row's record. */
  readonly key?: string;
  /** The origin of the row's record, if the row has an id. */
  readonly origin?: string;
  /** The key to which the record moves after all rows are written. */
  readonly newKey?: string;
  /** The row must not overwrite a record at `key`. */
  readonly isNew?: true;
  /** The record existed before the import. May be absent unless the rows can link to each other. */
  readonly exists?: true;
  /** The reason why the row's record is ambiguous. */
  readonly doubt?: Phrase;
  /** Applies if the row adds a record, and `ROWS_SWAPPED` also if it changes one. */
  readonly warning?: { readonly code: SheetWarning['code']; readonly phrase: Phrase };
}

export const rowMatches = v.object({ matches: v.pipe(v.array(reported<RowMatch>(ROW)), v.readonly()) });

/** The messages that a report lists. */
export function firstRows<Message extends { readonly row: number }>(
  messages: readonly Message[],
  limit = REPORTED_ROWS_MAX,
): Message[] {
  return messages.toSorted((a, b) => a.row - b.row).slice(0, limit);
}

/** Joins the entries that have the same column and kind. */
export function joinAmbiguous(entries: readonly AmbiguousColumn[]): AmbiguousColumn[] {
  return [...Map.groupBy(entries, ({ kind, column }) => `${kind} ${column}`).values()].map((same) =>
    same.reduce((all, { count, cells }) => ({
      ...all,
      count: all.count + count,
      cells: firstRows([...all.cells, ...cells], AMBIGUOUS_CELLS_MAX),
    })),
  );
}
