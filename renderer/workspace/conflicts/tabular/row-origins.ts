/** Estimates which row of the base each row of a version came from. The rows have no ids. */
import { hunks } from '../../../../main/shared/merge/text-diff.ts';

export interface Row {
  /** Equal for rows with the same values, however they are quoted or spaced. */
  readonly content: string;
  /** Tells rows with equal content apart by the spelling of their values. */
  readonly written?: string;
  /** The values by column, without empty cells. */
  readonly cells: ReadonlyMap<string, string>;
  /** Rows with one name that several versions add are a question. */
  readonly name: string;
}

interface ChangedRow {
  readonly row: Row;
  readonly index: number;
  readonly hunk: number;
  /** The position within the hunk. */
  readonly offset: number;
}

/** A value that more changed rows share suggests no match. This keeps the number of comparisons linear. */
const CANDIDATES_MAX = 20;

/** The index in `base` of each row that was kept, edited or moved; `undefined` for a new row. */
export function originsOf(base: readonly Row[], rows: readonly Row[]): readonly (number | undefined)[] {
  const origins: (number | undefined)[] = [];
  const [before, after]: [ChangedRow[], ChangedRow[]] = [[], []];
  const end = { at: base.length, removed: 0, to: rows.length, added: 0 };
  for (const [hunk, { at, removed, to, added }] of [...hunks(keysOf(base, rows), keysOf(rows, base)), end].entries()) {
    while (origins.length < to) origins.push(at - to + origins.length);
    for (const [offset, row] of base.slice(at, at + removed).entries())
      before.push({ row, index: at + offset, hunk, offset });
    for (const [offset, row] of rows.slice(to, to + added).entries()) {
      after.push({ row, index: to + offset, hunk, offset });
      origins.push(undefined);
    }
  }
  const taken = new Set<ChangedRow>();
  for (const { old, next } of rankedPairs(before, after)) {
    if (taken.has(old) || taken.has(next)) continue;
    taken.add(old).add(next);
    origins[next.index] = old.index;
  }
  return origins;
}

export function contentsOf(rows: readonly Row[]): readonly string[] {
  return rows.map(({ content }) => content);
}

/** A row that the other list spells alike matches only that row, so that `1.1` is not taken for its neighbour `1.10`. */
function keysOf(rows: readonly Row[], others: readonly Row[]): readonly string[] {
  const spelled = new Set(others.map(({ written }) => written));
  return rows.map(({ content, written }) => (written !== undefined && spelled.has(written) ? `=${written}` : content));
}

/** The pairs of similar rows, best first. */
function rankedPairs(before: readonly ChangedRow[], after: readonly ChangedRow[]) {
  const byClue = Map.groupBy(
    before.flatMap((old) => cluesOf(old).map((clue) => ({ clue, old }))),
    ({ clue }) => clue,
  );
  return after
    .flatMap((next) => {
      const lists = cluesOf(next).map((clue) => byClue.get(clue) ?? []);
      const candidates = lists.flatMap((list) => (list.length > CANDIDATES_MAX ? [] : list.map(({ old }) => old)));
      return [...new Set(candidates)]
        .map((old) => ({ old, next, score: similarity(old, next), distance: Math.abs(old.offset - next.offset) }))
        .filter(({ score }) => score > 0);
    })
    .sort((a, b) => b.score - a.score || a.distance - b.distance);
}

function cluesOf({ row, hunk, offset }: ChangedRow): readonly string[] {
  return [row.content, `${hunk}+${offset}`, ...[...row.cells].map((cell) => cell.join('='))];
}

/** The share of equal cells, or 0 if it is low. An equal first cell outranks it, because that often names the row. */
function similarity(old: ChangedRow, next: ChangedRow): number {
  const equal = [...old.row.cells].map(([column, value]) => next.row.cells.get(column) === value);
  const share = equal.filter(Boolean).length / Math.max(1, equal.length, next.row.cells.size);
  if (equal[0] === true) return 1 + share;
  return share > (old.hunk === next.hunk ? 1 / 2 : 3 / 4) ? share : 0;
}
