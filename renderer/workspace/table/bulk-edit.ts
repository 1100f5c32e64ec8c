/** Plans bulk edits: one value for many cells, a pasted block, or filling down. */
import { expandTyped, fitsCell, isCount, parseCell, editorText, type CellKind, type Expanded } from './cell-edit.ts';
import { t } from './cells/messages.ts';
import { visibleTitle } from '../../../main/shared/meaning/rows.ts';
import { plus } from '../../../main/shared/fields/additions.ts';
import { rowFieldValue, type TableRow } from '../../../main/shared/table/rows.ts';
import { isCellLocked, rowFieldJson, type FieldChange } from '../editor/saving/field-change.ts';

export interface Changes {
  readonly changes: readonly FieldChange[];
  /** The number of skipped cells: in conflict, currently unreadable, or editable only in the form. */
  readonly leftOut: number;
  /** The first validation error. */
  readonly fault: string | null;
}

export interface CellTarget {
  readonly row: TableRow | undefined;
  readonly column: string;
  readonly kind: CellKind;
  readonly typed: string;
}

/** A movement of a count. `written` is the expected sum. */
export interface Addition extends Pick<FieldChange, 'seen' | 'column' | 'written'> {
  readonly amount: number;
}

/** The most counts that one input adds to. Each addition is a request of its own. */
const COUNTS_MAX = 100;

/** Like `planChanges`, for typed input, in which `+5` adds to each cell. */
export function planTyped(
  targets: readonly CellTarget[],
  expand = ({ row, column, kind, typed }: CellTarget): Expanded => expandTyped(typed, row?.fields.get(column), kind),
): Changes & { readonly additions: readonly Addition[] } {
  const values: CellTarget[] = [];
  const additions: Addition[] = [];
  let fault: string | undefined;
  for (const target of targets) {
    const { row, column, kind } = target;
    const { text, amount } = expand(target);
    if (row?.text === undefined) values.push(target);
    else if (amount !== undefined && amount !== 0 && isCount(kind))
      additions.push({ seen: row, column, amount, written: String(plus(rowFieldValue(row, column), amount)) });
    // The input would add to an empty cell, but would replace the value of this one.
    else if (
      amount === undefined &&
      holdsNoNumber(target) &&
      expand({ ...target, row: undefined }).amount !== undefined
    )
      fault ??= t('noNumberToAddTo', { name: visibleTitle(row.key) });
    else values.push({ ...target, typed: text });
  }
  if (additions.length > COUNTS_MAX) fault = t('tooManyCounts', { count: COUNTS_MAX });
  const plan = planChanges(values);
  return { ...plan, additions, fault: fault ?? plan.fault };
}

/** False for the cells that `planChanges` skips. */
function holdsNoNumber({ row, column, kind }: CellTarget): boolean {
  const field = row?.fields.get(column);
  return row !== undefined && !isCellLocked(row, column) && field?.kind !== 'number' && fitsCell(field, kind);
}

export function planChanges(targets: readonly CellTarget[]): Changes {
  const changes: FieldChange[] = [];
  let [leftOut, fault] = [0, null as string | null];
  for (const { row, column, kind, typed } of targets) {
    const field = row?.fields.get(column);
    if (row?.text === undefined || isCellLocked(row, column) || !fitsCell(field, kind)) {
      leftOut += 1;
      continue;
    }
    // Clearing a blank cell changes nothing, whether or not the field exists.
    if (typed === '' && editorText(field, kind) === '') continue;
    const read = parseCell(typed, field, kind);
    if ('fault' in read) fault ??= `${typed}: ${read.fault}`;
    else if (read.written !== field?.written) changes.push({ seen: row, column, written: read.written });
  }
  return { changes, leftOut, fault };
}

/** Copies the first row's exact JSON into the other rows. */
export function filledDown([first, ...others]: readonly TableRow[], columns: readonly string[]): Changes {
  if (first?.text === undefined) return { changes: [], leftOut: 0, fault: null };
  let leftOut = 0;
  const changes = columns.flatMap((column) => {
    const written = rowFieldJson(first, column);
    const open = others.filter((row) => row.text !== undefined && !isCellLocked(row, column));
    leftOut += others.length - open.length;
    return open.filter((row) => rowFieldJson(row, column) !== written).map((seen) => ({ seen, column, written }));
  });
  return { changes, leftOut, fault: null };
}

/** The editor text that all rows share in this field, or `''` if they differ. */
export function sharedValue(rows: readonly TableRow[], name: string, kind?: CellKind): string {
  const [first, ...others] = rows.map(({ fields }) => editorText(fields.get(name), kind));
  if (first === undefined || others.some((typed) => typed !== first)) return '';
  // Without the equals sign, a negative count would be taken from itself.
  return kind !== undefined && isCount(kind) && /^-[\d.,]+$/.test(first) ? `=${first}` : first;
}
