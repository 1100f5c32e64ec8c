/**
 * Merges two edits of a note's table cell by cell. A new column changes every line, so a merge by lines would report a
 * conflict, and one by characters could put letters under the wrong heading.
 */
import type { Splice } from '../../../main/shared/merge/changes.ts';
import { overlaps } from '../../../main/shared/span.ts';
import { toEditorLineEndings } from './line-endings.ts';
import { matchTables, type Indexes } from './table-match.ts';
import { isRuler, parseMarkdownTable, type Table } from './table-text.ts';

export interface Texts {
  /** The common base. */
  readonly common: string;
  readonly mine: string;
  readonly theirs: string;
}

/** Joins two different edits of one cell's text. */
export type JoinCell = (cell: Texts) => string;

/** A row or column, by its index in each version that has it. */
interface Line {
  readonly common?: number | undefined;
  readonly mine?: number | undefined;
  readonly theirs?: number | undefined;
}

type Tables = Readonly<Record<keyof Texts, Table>>;

interface Found {
  readonly from: number;
  readonly to: number;
  readonly table: Table;
}

const SIDES = ['mine', 'theirs'] as const;

/**
 * Replaces each table that both sides changed with its merge, in all three texts. The rest can then be merged as text.
 * @param joinCell Pass it if both people saw each other's edits. A row or column that one removed then stays if the
 * other wrote in it. Without it, the only tables merged are those where one side changed the columns and no row has
 * edits from both.
 * @returns `undefined` if no table was merged.
 */
export function withTablesMerged(texts: Texts, joinCell?: JoinCell): Texts | undefined {
  const [bases, mine, theirs] = [tablesIn(texts.common), tablesIn(texts.mine), tablesIn(texts.theirs)];
  let result: Texts | undefined;
  for (const [at, base] of [...bases.entries()].reverse()) {
    const [own, other] = [mine, theirs].map((found) => counterpart(bases, found, at));
    if (own === undefined || other === undefined) continue;
    if (new Set([base, own, other].map(({ table }) => table.text)).size < 3) continue;
    const lines = mergeTable({ common: base.table, mine: own.table, theirs: other.table }, joinCell);
    if (lines === undefined) continue;
    const merged = lines.join(texts.theirs.slice(other.from, other.to).includes('\r\n') ? '\r\n' : '\n');
    const put = (text: string, { from, to }: Found): string => text.slice(0, from) + merged + text.slice(to);
    const now: Texts = result ?? texts;
    result = { common: put(now.common, base), mine: put(now.mine, own), theirs: put(now.theirs, other) };
  }
  return result;
}

/**
 * Whether merging these edits by characters could put letters into the wrong cell: both sides edit one table, and one
 * of them changes its columns, or removes or replaces a row that the other edits.
 */
export function isTableReshaped(common: string, own: readonly Splice[], others: readonly Splice[]): boolean {
  return tablesIn(common).some(({ from, to }) => {
    const within = (splices: readonly Splice[]): readonly Splice[] =>
      splices.filter((one) => one.from <= to && one.to >= from);
    const headerEnd = common.indexOf('\n', from);
    const reshapes = (edits: readonly Splice[], rivals: readonly Splice[]): boolean =>
      edits.some((edit) => {
        const removesPipe = common.slice(edit.from, edit.to).includes('|');
        if (edit.from <= headerEnd && (removesPipe || edit.insert.includes('|'))) return rivals.length > 0;
        return removesPipe && rivals.some((rival) => overlaps(edit, rival));
      });
    return reshapes(within(own), within(others)) || reshapes(within(others), within(own));
  });
}

/** A table starts above its delimiter row, and ends before the first line without a pipe. */
function tablesIn(text: string): readonly Found[] {
  const lines = [...text.matchAll(/^.*$/gm)].filter(({ index }) => text[index] !== '\n' || text[index - 1] !== '\r');
  const found: Found[] = [];
  for (let at = 1; at < lines.length; at += 1) {
    if (!isRuler(lines[at]?.[0] ?? '')) continue;
    const from = lines[at - 1]?.index ?? 0;
    while (lines[at + 1]?.[0].includes('|') === true) at += 1;
    const to = (lines[at]?.index ?? 0) + (lines[at]?.[0].length ?? 0);
    const table = parseMarkdownTable(toEditorLineEndings(text.slice(from, to)));
    if (table !== null) found.push({ from, to, table });
  }
  return found;
}

/** Tables correspond by position. If a side added or removed one, only an unrivalled header identifies a table. */
function counterpart(bases: readonly Found[], others: readonly Found[], at: number): Found | undefined {
  const headerOf = (found: Found | undefined): string | undefined => found?.table.text.split('\n', 1)[0];
  const isAlike = (found: Found): boolean => headerOf(found) === headerOf(bases[at]);
  if (others.length === bases.length) return others[at];
  const alike = others.filter(isAlike);
  return alike.length === 1 && bases.filter(isAlike).length === 1 ? alike[0] : undefined;
}

function mergeTable(tables: Tables, joinCell: JoinCell | undefined): readonly string[] | undefined {
  const [own, other] = [matchTables(tables.common, tables.mine), matchTables(tables.common, tables.theirs)];
  const allColumns = union(own.columns, other.columns, tables.mine.aligns.length, tables.theirs.aligns.length);
  const allRows = union(own.rows, other.rows, tables.mine.rows.length, tables.theirs.rows.length);
  const isEdited = (side: keyof Texts, row: Line, column: Line): boolean => {
    const cell = rawCell(tables, side, row, column);
    return cell !== undefined && cell.trim() !== (rawCell(tables, 'common', row, column) ?? '').trim();
  };
  const isRemoved = (line: Line): boolean =>
    line.common !== undefined && SIDES.some((side) => line[side] === undefined);
  const hasEdit = (row: Line, column: Line): boolean => SIDES.some((side) => isEdited(side, row, column));
  const columns = allColumns.filter((column) => !isRemoved(column) || allRows.some((row) => hasEdit(row, column)));
  const rows = allRows.filter((row) => !isRemoved(row) || allColumns.some((column) => hasEdit(row, column)));
  if (joinCell === undefined) {
    const reshaped = SIDES.filter((side) =>
      allColumns.some((column) => (column.common === undefined) !== (column[side] === undefined)),
    );
    const shared = columns.filter(({ common }) => common !== undefined);
    const isContested = (row: Line): boolean =>
      SIDES.every((side) => shared.some((column) => isEdited(side, row, column)));
    if (reshaped.length !== 1 || [...rows, ...columns].some(isRemoved) || rows.some(isContested)) return undefined;
  }
  if (columns.length === 0) return undefined;
  const [header = '', ...body] = rows.map((row) => lineOf(tables, row, columns, joinCell));
  return [header, lineOf(tables, 'ruler', columns, undefined), ...body];
}

/** All rows or columns of the three versions, in order. Where both sides add at one place, theirs come first. */
function union(mine: Indexes, theirs: Indexes, mineCount: number, theirCount: number): readonly Line[] {
  const lines: Line[] = [];
  const next = { mine: 0, theirs: 0 };
  const addUpTo = (side: 'mine' | 'theirs', end: number | undefined): void => {
    if (end === undefined) return;
    while (next[side] < end) lines.push({ [side]: next[side]++ });
    next[side] += 1;
  };
  for (const common of mine.keys()) {
    addUpTo('theirs', theirs[common]);
    addUpTo('mine', mine[common]);
    lines.push({ common, mine: mine[common], theirs: theirs[common] });
  }
  addUpTo('theirs', theirCount);
  addUpTo('mine', mineCount);
  return lines;
}

function rowIn(tables: Tables, side: keyof Texts, row: Line | 'ruler'): Table['ruler'] | undefined {
  return row === 'ruler' ? tables[side].ruler : tables[side].rows[row[side] ?? -1];
}

/** A cell's Markdown with its padding; `undefined` if that version lacks the row or the column. */
function rawCell(tables: Tables, side: keyof Texts, row: Line | 'ruler', column: Line): string | undefined {
  const [line, at] = [rowIn(tables, side, row), column[side]];
  if (line === undefined || at === undefined) return undefined;
  const part = line.parts[at];
  return part === undefined ? '  ' : tables[side].text.slice(part.from, part.to);
}

function lineOf(tables: Tables, row: Line | 'ruler', columns: readonly Line[], joinCell: JoinCell | undefined): string {
  const cells = columns.map((column) => {
    const [common, mine, theirs] = (['common', ...SIDES] as const).map((side) => rawCell(tables, side, row, column));
    if (mine === undefined || theirs === undefined) return theirs ?? mine ?? common ?? '  ';
    const texts = { common: (common ?? '').trim(), mine: mine.trim(), theirs: theirs.trim() };
    if (texts.mine === texts.common || texts.mine === texts.theirs) return theirs;
    return texts.theirs === texts.common || joinCell === undefined ? mine : ` ${joinCell(texts)} `;
  });
  // A line whose cells all come from one side keeps that side's bytes.
  for (const side of ['theirs', 'mine'] as const) {
    const line = rowIn(tables, side, row);
    const isWhole =
      tables[side].aligns.length === columns.length &&
      columns.every((column, at) => column[side] === at && rawCell(tables, side, row, column) === cells[at]);
    if (line !== undefined && isWhole) return tables[side].text.slice(line.from, line.to);
  }
  return `|${cells.join('|')}|`;
}
