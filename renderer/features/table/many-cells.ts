/** The changes that one step makes in many cells: one value for all of them, a pasted block, the first row filled down. */
import type { FieldKind } from '../../../main/shared/fields/record.ts';
import { fitsCell, readCell, typedOf } from './cell-edit.ts';
import type { TableRow } from './rows.ts';
import { writtenIn, type FieldChange } from './save-field.ts';

export interface Changes {
  readonly changes: readonly FieldChange[];
  /** Cells that stay: in conflict, not readable now, or edited in the record alone. */
  readonly leftOut: number;
  /** Why a value cannot stand in its column. */
  readonly fault: string | null;
}

export interface CellAim {
  readonly row: TableRow | undefined;
  readonly column: string;
  /** The kind that most cells of the column have. */
  readonly kind: FieldKind;
  readonly typed: string;
}

export function changesOf(aims: readonly CellAim[]): Changes {
  const changes: FieldChange[] = [];
  let [leftOut, fault] = [0, null as string | null];
  for (const { row, column, kind, typed } of aims) {
    const field = row?.fields.get(column);
    if (row?.text === undefined || row.inConflict || !fitsCell(field)) {
      leftOut += 1;
      continue;
    }
    // An empty cell is as empty as before, whether it has a field or not.
    if (typed === '' && typedOf(field) === '') continue;
    const read = readCell(typed, field, kind);
    if ('fault' in read) fault ??= `${typed}: ${read.fault}`;
    else if (read.written !== field?.written) changes.push({ seen: row, column, written: read.written });
  }
  return { changes, leftOut, fault };
}

/** Each row gets what stands in the first one, as it is written there. */
export function filledDown([first, ...others]: readonly TableRow[], columns: readonly string[]): Changes {
  if (first?.text === undefined) return { changes: [], leftOut: 0, fault: null };
  const open = others.filter((row) => row.text !== undefined && !row.inConflict);
  const changes = columns.flatMap((column) => {
    const written = writtenIn(first, column);
    return open.filter((row) => writtenIn(row, column) !== written).map((seen) => ({ seen, column, written }));
  });
  return { changes, leftOut: (others.length - open.length) * columns.length, fault: null };
}

/** What this field says in all of these records, as one types it; empty where they differ. */
export function sharedValue(rows: readonly TableRow[], name: string): string {
  const [first, ...others] = rows.map(({ fields }) => typedOf(fields.get(name)));
  return first !== undefined && others.every((typed) => typed === first) ? first : '';
}
