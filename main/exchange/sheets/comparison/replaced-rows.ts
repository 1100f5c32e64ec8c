/** Tells a row that was overwritten from a new row in place of a deleted one, by what the other versions did. */
import { withoutPairs } from './alignment.ts';
import { isTyped, tokenOf, type SheetCell } from './meaning.ts';
import type { SheetPair } from './sheet-pairs.ts';

/** Unpairs a changed row if another version has added the same row, or has deleted the row that it replaces. */
export function withReplacedRows(versions: readonly (readonly SheetPair[])[]): readonly (readonly SheetPair[])[] {
  return versions.map((pairs) =>
    pairs.map((pair) => {
      const others = versions.flat().filter((other) => other !== pair && other.before === pair.before);
      const added = new Set(others.flatMap((other) => newRows(other).map((row) => valuesOf(other, row).join())));
      const isDeleted = (row: number): boolean => others.some((other) => other.row.forward.unpaired.has(row));
      if (added.size === 0 && others.every(({ row }) => row.forward.unpaired.size === 0)) return pair;
      const replaced = pair.before.positions('row').filter((row) => {
        const at = pair.row.forward.get(row);
        const old = pair.before
          .line('row', row)
          .filter(isTyped)
          .map((cell) => valueOf(cell.column, cell));
        const now = valuesOf(pair, at ?? -1);
        if (old.length === 0 || now.length === 0 || old.every((value) => now.includes(value))) return false;
        const kept = old.filter((value) => now.includes(value));
        return added.has(now.join()) || (isDeleted(row) && kept[0] !== old[0] && kept.length < old.length / 2);
      });
      return replaced.length === 0 ? pair : { ...pair, row: withoutPairs(pair.row, replaced) };
    }),
  );
}

/** Includes the rows that were filled in. */
function newRows({ before, after, row }: SheetPair): readonly number[] {
  return after.positions('row').filter((at) => !before.line('row', row.back.get(at) ?? -1).some(isTyped));
}

function valuesOf({ after, column }: SheetPair, row: number): readonly string[] {
  return after.line('row', row).flatMap((cell) => {
    const original = column.back.get(cell.column);
    return original !== undefined && isTyped(cell) ? valueOf(original, cell) : [];
  });
}

function valueOf(column: number, cell: SheetCell): string {
  return `${column} ${tokenOf(cell)}`;
}
