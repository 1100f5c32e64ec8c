/** The widths and the order of a grid's columns. */
import { declaredKind, holdsSeveral, mayBeMultiple } from '../../../main/shared/fields/column-types.ts';
import {
  observeField,
  KIND_SAMPLE_ROWS,
  undeclaredColumn,
  type ObservedField,
  type TableColumn,
} from '../../../main/shared/table/columns.ts';
import { NAME_COLUMN, type TableRow } from '../../../main/shared/table/rows.ts';
import { t } from './messages.ts';

export interface ObservedColumn extends ObservedField {
  readonly widthPx: number;
}

export type Column = TableColumn &
  ObservedColumn & {
    /** The user has set the width. */
    readonly isResized?: boolean;
    /** The width in a crowded table. */
    readonly compactPx?: number;
  };

type Measured = Pick<Column, 'name' | 'label' | 'textOf' | 'spec'>;

/** Rendering more columns is slow. A record's form still shows all its fields. */
export const SHOWN_COLUMNS_MAX = 60;
export const WIDTH_MIN_PX = 64;
export const WIDTH_MAX_PX = 800;
/** The widest that a column gets automatically. Longer text is cut off until the user resizes it. */
const INITIAL_WIDTH_MAX_PX = 360;
/** The character width of the widest system fonts. It errs high, because a truncated date loses its year. */
const CHARACTER_PX = 8.5;
const PADDING_PX = 28;
/** Room in the header for the kind's icon, the sort arrow and two buttons. */
const HEAD_PX = 104;
/** A heading in a crowded table shows its two buttons only on hover or focus. */
const COMPACT_HEAD = { characterPx: 7.5, paddingPx: 44, minPx: 108 };
/** The names in a crowded table keep at least this width. */
const NAME_MIN_PX = 200;
/** The width of the names beside the label of a colour rule. */
const MARKED_NAME_PX = 180;
/** The icon and padding of a conflict's mark beside a name. */
const MARK_CHARACTERS = 4;
/** Each of several people or files has an icon. The least width leaves room for those that are added later. */
const MULTIPLE = { iconsPx: 48, minPx: 280 };

/** Appends a column for each new field in `rows`. Returns the same array if there is none. */
export function withNewColumns(
  columns: readonly ObservedColumn[],
  rows: readonly TableRow[],
): readonly ObservedColumn[] {
  const known = new Set(columns.map(({ name }) => name));
  const names = new Set<string>();
  for (const row of rows) {
    // Use the order of `fields`, because an object lists numeric keys, such as years, first.
    if (Object.keys(row.values).some((name) => !known.has(name) && !names.has(name)))
      for (const name of row.fields.keys()) if (!known.has(name)) names.add(name);
  }
  if (names.size === 0 && columns.length > 0) return columns;
  const sample = rows.slice(0, KIND_SAMPLE_ROWS);
  const first = columns.length > 0 ? columns : [{ name: NAME_COLUMN, isNumeric: false, widthPx: 0 }];
  return widenedColumns(
    [...first, ...[...names].map((name) => ({ ...observeField(name, sample), widthPx: 0 }))],
    rows,
    columns.length,
  );
}

/**
 * Widens the columns to fit these rows too.
 * @param from The columns before this index do not change.
 */
export function widenedColumns(
  columns: readonly ObservedColumn[],
  rows: readonly TableRow[],
  from = 0,
): readonly ObservedColumn[] {
  return columns.map((column, at) =>
    at < from ? column : { ...column, widthPx: Math.max(column.widthPx, initialWidth(undeclaredColumn(column), rows)) },
  );
}

/** The width at which no cell of these rows is cut off. */
export function fittingWidth(column: Measured, rows: readonly TableRow[]): number {
  const headPx = (charactersIn(column.label) || t('name').length) * CHARACTER_PX + HEAD_PX;
  return clampWidth(Math.max(headPx, cellsWidth(column, rows)));
}

function cellsWidth({ name, textOf, spec }: Measured, rows: readonly TableRow[]): number {
  const mark = name === NAME_COLUMN ? charactersIn(t('conflict')) + MARK_CHARACTERS : 0;
  const cells = rows.reduce((most, row) => Math.max(most, charactersIn(textOf(row)) + (row.inConflict ? mark : 0)), 0);
  const widthPx = cells * CHARACTER_PX + PADDING_PX + (declaredKind(spec?.kind).width?.controlsPx ?? 0);
  const isMultiple = spec !== undefined && mayBeMultiple(spec.kind) && holdsSeveral(spec);
  return isMultiple ? Math.max(MULTIPLE.minPx, widthPx + MULTIPLE.iconsPx) : widthPx;
}

export function initialWidth(column: Measured, rows: readonly TableRow[]): number {
  return Math.min(INITIAL_WIDTH_MAX_PX, fittingWidth(column, rows));
}

/**
 * The widths in the grid. If that lets the table fit, headings give up the room of their buttons, and then the names
 * shrink. Numbers, dates and the widths that the user set never shrink.
 * @param labels The labels of the colour rules, which appear beside the names.
 */
export function gridWidths(columns: readonly Column[], labels: readonly string[], roomPx: number): readonly number[] {
  const [first, ...others] = columns;
  if (first === undefined) return [];
  const labelPx = Math.max(0, ...labels.map((label) => charactersIn(label) * CHARACTER_PX + PADDING_PX));
  const namePx =
    first.isResized === true || labelPx === 0
      ? first.widthPx
      : clampWidth(Math.max(first.widthPx, MARKED_NAME_PX) + labelPx);
  const roomLeft = (widths: readonly number[]): number => widths.reduce((left, px) => left - px, roomPx);
  const full = [namePx, ...others.map(({ widthPx }) => widthPx)];
  if (roomLeft(full) >= 0) return full;
  const compact = others.map(({ widthPx, compactPx = widthPx, isResized }) =>
    isResized === true ? widthPx : Math.min(widthPx, compactPx),
  );
  const nameMinPx = first.isResized === true ? namePx : Math.min(namePx, NAME_MIN_PX);
  return roomLeft(compact) < nameMinPx ? full : [Math.min(namePx, roomLeft(compact)), ...compact];
}

/** The width that a column needs if its heading hides the buttons. */
export function compactWidth(column: Measured, rows: readonly TableRow[]): number {
  const { characterPx, paddingPx, minPx } = COMPACT_HEAD;
  const kind = column.spec?.kind ?? 'text';
  // Titles of links vary widely, and may be cut off like names.
  const cellsPx = kind === 'link' ? 0 : cellsWidth(column, rows);
  return clampWidth(
    Math.max(declaredKind(kind).width?.minPx ?? minPx, charactersIn(column.label) * characterPx + paddingPx, cellsPx),
  );
}

/** Sorts the columns into the user's order. The name column stays first, and unlisted columns go last. */
export function inUserOrder<C extends ObservedColumn>(columns: readonly C[], places: readonly string[]): readonly C[] {
  if (places.length === 0) return columns;
  const placeOf = new Map(places.map((name, place) => [name, place]));
  const at = ({ name }: C): number => (name === NAME_COLUMN ? -1 : (placeOf.get(name) ?? places.length));
  return columns.toSorted((a, b) => at(a) - at(b));
}

export function clampWidth(widthPx: number): number {
  return Math.round(Math.min(WIDTH_MAX_PX, Math.max(WIDTH_MIN_PX, widthPx)));
}

/** Chinese, Japanese and Korean characters, which are twice as wide as others. */
const WIDE = /[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\uff00-\uff60]/g;

function charactersIn(text: string): number {
  return text.length + (text.match(WIDE)?.length ?? 0);
}
