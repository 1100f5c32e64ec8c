/** The lines of the grid: the shown rows, with a heading before each group. All lines have the same height. */
import type { RowGroup } from '../../../../../main/shared/table/row-order.ts';
import type { TableRow } from '../../../../../main/shared/table/rows.ts';

export type Line = TableRow | RowGroup;

export function isGroup(line: Line): line is RowGroup {
  return 'from' in line;
}

export function buildGridLines(rows: readonly TableRow[], groups: readonly RowGroup[]): readonly Line[] {
  if (groups.length === 0) return rows;
  const starts = new Map(groups.map((group) => [group.from, group]));
  const lines: Line[] = [];
  for (const [index, row] of rows.entries()) {
    const group = starts.get(index);
    if (group !== undefined) lines.push(group);
    lines.push(row);
  }
  return lines;
}

/** A row's key is a string and a heading's key is a number, so they never collide. */
export function keyOfLine(line: Line): string | number {
  return isGroup(line) ? line.from : line.key;
}

/** The line of the row with this index. */
export function lineOfRow(groups: readonly RowGroup[], index: number): number {
  return index + countLeading(groups, ({ from }) => from <= index);
}

/** The rows of the group that has the row with this index, or all rows if there are no groups. */
export function groupOfRow(
  rows: readonly TableRow[],
  groups: readonly RowGroup[],
  index: number,
): { readonly from: number; readonly rows: readonly TableRow[] } {
  const group = groups[countLeading(groups, ({ from }) => from <= index) - 1];
  return group === undefined
    ? { from: 0, rows }
    : { from: group.from, rows: rows.slice(group.from, group.from + group.count) };
}

/** The inverse of `lineOfRow`. */
export function rowOfLine(groups: readonly RowGroup[], line: number): number {
  return line - countLeading(groups, ({ from }, at) => from + at < line);
}

/** The number of groups before the first one that fails the test, by binary search. */
function countLeading(groups: readonly RowGroup[], test: (group: RowGroup, at: number) => boolean): number {
  let [low, high] = [0, groups.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    const group = groups[middle];
    if (group !== undefined && test(group, middle)) low = middle + 1;
    else high = middle;
  }
  return low;
}
