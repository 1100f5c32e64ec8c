/** Finds the rows and columns that each version has added to a sheet, and which of them are the same line. */
import { createHash } from 'node:crypto';
import { countWhile } from './alignment.ts';
import { DIGITS, isTyped, tokenOf, type SheetCell } from './meaning.ts';
import type { Axis } from './references.ts';
import { ACROSS, type SheetCells } from './sheet-cells.ts';
import type { SheetPair } from './sheet-pairs.ts';

export interface ChangedSheet extends SheetPair {
  /** The index of the version. */
  readonly version: number;
  /** The index of the sheet in the original. */
  readonly index: number;
  /** The new lines by ascending position. Versions that added the same contents at one place give it the same id. */
  readonly additions: Readonly<Record<Axis, ReadonlyMap<number, string>>>;
  /** The lines of the original that any version lacks. */
  readonly removed: Readonly<Record<Axis, ReadonlySet<number>>>;
}

/** Any column's values may differ by chance in fewer rows. */
const UNIQUE_VALUES_MIN = 3;

/** @param into The version that may hold renumbered copies of the others' new rows. */
export function withNewLines(
  original: readonly SheetCells[],
  versions: readonly (readonly SheetPair[])[],
  into: number | undefined,
): readonly (readonly ChangedSheet[])[] {
  const sheets = original.map(
    (sheet) =>
      new NewLines(
        sheet,
        versions.flat().filter(({ before }) => before === sheet),
      ),
  );
  return versions.map((pairs, version) =>
    pairs.flatMap((pair) => {
      const index = original.indexOf(pair.before);
      const lines = sheets[index];
      if (lines === undefined) return [];
      const target = versions[into ?? -1]?.find(({ before }) => before === pair.before);
      const additions = { row: lines.ids(pair, 'row'), column: lines.ids(pair, 'column') };
      if (target !== undefined && target !== pair) lines.matchRenumbered(pair, target, additions.row);
      return { ...pair, version, index, additions, removed: lines.removed };
    }),
  );
}

/** The columns in which no value repeats, such as that of invoice numbers. */
export function uniqueColumns(sheet: SheetCells): readonly number[] {
  return sheet.positions('column').filter((column, index) => {
    const cells = sheet.line('column', column).filter((cell) => cell.row > sheet.headingRow && isTyped(cell));
    return (index === 0 || cells.length >= UNIQUE_VALUES_MIN) && new Set(cells.map(tokenOf)).size === cells.length;
  });
}

class NewLines {
  readonly #sheet: SheetCells;
  readonly #pairs: readonly SheetPair[];
  readonly removed: Record<Axis, ReadonlySet<number>>;
  /** The lines of the original by which all versions can name a place. */
  readonly #landmarks: Record<Axis, readonly number[]>;
  /** Several versions claim one prepared row, so each entry counts as a new row. */
  readonly #hasRivalEntries: boolean;

  constructor(sheet: SheetCells, pairs: readonly SheetPair[]) {
    this.#sheet = sheet;
    this.#pairs = pairs;
    const removed = (axis: Axis): Set<number> => new Set(pairs.flatMap((pair) => [...pair[axis].forward.unpaired]));
    this.removed = { row: removed('row'), column: removed('column') };
    const landmarks = (axis: Axis): number[] =>
      pairs.some((pair) => pair[axis].forward.isReordered)
        ? []
        : sheet.positions(axis).filter((at) => !this.removed[axis].has(at) && sheet.line(axis, at).some(isTyped));
    this.#landmarks = { row: landmarks('row'), column: landmarks('column') };
    this.#hasRivalEntries = this.#findRivalEntries();
    // A prepared row that seems to be removed was used up, and may hold another version's entry.
    if (this.#hasRivalEntries)
      this.removed.row = new Set([...this.removed.row].filter((row) => !this.#isPrepared(row)));
  }

  ids(pair: SheetPair, axis: Axis): Map<number, string> {
    const entries = axis === 'row' && this.#hasRivalEntries ? this.#entries(pair) : [];
    const counts = new Map<string, number>();
    const ids = new Map<number, string>();
    for (const at of [...pair[axis].back.unpaired, ...entries].sort((a, b) => a - b)) {
      const signature = this.#signature(pair, axis, at);
      counts.set(signature, (counts.get(signature) ?? 0) + 1);
      ids.set(at, `${signature}.${counts.get(signature)}`);
    }
    return ids;
  }

  /** Gives a new row the id of its copy, if the copy has another number because the target had used this one. */
  matchRenumbered(pair: SheetPair, target: SheetPair, ids: Map<number, string>): void {
    if (ids.size === 0) return;
    const own = this.ids(target, 'row');
    const ownIds = new Set(own.values());
    const shared = new Set([...ids.values()].filter((id) => ownIds.has(id)));
    for (const column of uniqueColumns(this.#sheet)) {
      const valueOf = (one: SheetPair, row: number): unknown =>
        one.after.cell({ row, column: one.column.forward.get(column) ?? -1 })?.value;
      const rows = new Map([...own.keys()].map((row) => [valueOf(target, row), row]));
      const copies = new Map([...own.keys()].map((row) => [this.#signature(target, 'row', row, column), row]));
      for (const [row, id] of ids) {
        const value = valueOf(pair, row);
        if (shared.has(id) || value === undefined || !rows.has(value)) continue;
        const copy = own.get(copies.get(this.#signature(pair, 'row', row, column)) ?? -1);
        if (copy === undefined || shared.has(copy)) continue;
        ids.set(row, copy);
        shared.add(copy);
      }
    }
  }

  #findRivalEntries(): boolean {
    const signatures = (pair: SheetPair, rows: Iterable<number>): string[] =>
      [...rows].map((row) => this.#signature(pair, 'row', row));
    const added = new Set(this.#pairs.flatMap((pair) => signatures(pair, pair.row.back.unpaired)));
    const claims = new Map<number, string>();
    for (const pair of this.#pairs)
      for (const row of this.#entries(pair)) {
        const prepared = pair.row.back.nearest(row);
        const signature = this.#signature(pair, 'row', row);
        if ((claims.get(prepared) ?? signature) !== signature) return true;
        if (this.removed.row.has(prepared) || added.has(signature)) return true;
        claims.set(prepared, signature);
      }
    return false;
  }

  /** The rows of a version that have values where the original had a prepared row. */
  #entries({ after, row, column }: SheetPair): readonly number[] {
    const isEntered = (cell: SheetCell): boolean => isTyped(cell) && !column.back.unpaired.has(cell.column);
    return after.positions('row').filter((at) => {
      const original = row.back.get(at);
      return original !== undefined && this.#isPrepared(original) && after.line('row', at).some(isEntered);
    });
  }

  /** A prepared row is empty, or has only formulas that were filled down. */
  #isPrepared(row: number): boolean {
    const cells = this.#sheet.line('row', row);
    return cells.length === 0 || (!cells.some(isTyped) && cells.some((cell) => this.#sheet.isFilled(cell)));
  }

  /** Covers the line's place, and its cells in the lines that all versions have, except in the line `ignored`. */
  #signature(pair: SheetPair, axis: Axis, at: number, ignored?: number): string {
    const across = ACROSS[axis];
    const cells = pair.after.line(axis, at).flatMap((cell) => {
      const original = pair[across].back.get(cell[across]);
      if (original === undefined || original === ignored || this.removed[across].has(original)) return [];
      return this.#sheet.line(across, original).length === 0 ? [] : `${original} ${pastedToken(cell)}`;
    });
    const previous = pair[axis].back.previous(at);
    const place = countWhile(this.#landmarks[axis], (landmark) => landmark <= previous);
    const content = cells.length > 0 ? cells.sort() : pair.after.line(axis, at).map(pastedToken);
    return createHash('sha256')
      .update(JSON.stringify([place, content]))
      .digest('base64url')
      .slice(0, 16);
  }
}

/** A spreadsheet turns pasted text such as `00501` into a number. The line is still a copy, with one wrong cell. */
function pastedToken(cell: SheetCell): string {
  const number = typeof cell.value === 'string' && /\d/.test(cell.value) ? Number(cell.value) : Number.NaN;
  // Different ids with more digits would become one number.
  return tokenOf(Math.abs(number) < 10 ** DIGITS ? { ...cell, value: number } : cell);
}
