/** Predicts which tables LevelDB 1.20 compacts, by the rules of its `version_set.cc`. */
import { type LiveTable, overlaps } from './manifest.ts';
import type { RowSpan } from './table-format.ts';

/** Level 0 is compacted once it has this many tables. */
const LEVEL_0_TABLES_MAX = 4;
/** Level 1 is compacted once it has 10 MiB, and each deeper level at ten times the size of the one above. */
const levelBytesMax = (level: number): number => 10 ** level * 1024 * 1024;

/** The number of lookups that may search a table in vain before it is compacted. */
export const seeksMax = ({ size }: LiveTable): number => Math.max(100, size / (16 * 1024));

/** The order in which lookups search the tables, and in which a cascade of compactions reaches them. */
export function byLevel(tables: readonly LiveTable[]): readonly LiveTable[] {
  return tables.toSorted((a, b) => a.level - b.level || b.number - a.number);
}

/** The inputs of a compaction of `table`, followed by those of the compactions that it may cause. */
export function inputsOf(table: LiveTable, tables: readonly LiveTable[]): readonly LiveTable[] {
  const [own, next] = [inLevel(tables, table.level), inLevel(tables, table.level + 1)];
  const picked = table.level === 0 ? own : [table];
  const below = within(next, picked);
  const moved = within(own, [...picked, ...below]);
  const overflows = bytesOf(next) + bytesOf(moved) > levelBytesMax(table.level + 1);
  return [...new Set([...moved, ...below, ...(overflows ? fromLevel(tables, table.level + 1) : [])])];
}

/**
 * The possible inputs of the compactions that are due because a level is full.
 * @param newTables The number of tables that are about to enter level 0.
 */
export function dueInputs(tables: readonly LiveTable[], newTables: number): readonly LiveTable[] {
  const [first, ...others] = inLevel(tables, 0);
  const ofLevel0 = first && others.length + 1 + newTables >= LEVEL_0_TABLES_MAX ? inputsOf(first, tables) : [];
  const levels = [...new Set(byLevel(tables).map(({ level }) => level))];
  // The tables of the deepest level move down without being rewritten.
  const full = levels.slice(0, -1).find((level) => level > 0 && bytesOf(inLevel(tables, level)) > levelBytesMax(level));
  return [...new Set([...ofLevel0, ...(full === undefined ? [] : fromLevel(tables, full))])];
}

/** Selects up to `bytesMax` in total, but at least one table. */
export function firstTables(tables: readonly LiveTable[], bytesMax: number): readonly LiveTable[] {
  let bytes = 0;
  const end = tables.findIndex(({ size }, index) => {
    bytes += size;
    return index > 0 && bytes > bytesMax;
  });
  return end < 0 ? tables : tables.slice(0, end);
}

export const bytesOf = (tables: readonly LiveTable[]): number => tables.reduce((sum, { size }) => sum + size, 0);

const inLevel = (tables: readonly LiveTable[], level: number) => tables.filter((table) => table.level === level);
const fromLevel = (tables: readonly LiveTable[], level: number) => byLevel(tables.filter((one) => one.level >= level));

/** The tables that overlap the joint key range of `others`, which must not be empty. */
function within(tables: readonly LiveTable[], others: readonly LiveTable[]): readonly LiveTable[] {
  const span: RowSpan = {
    from: others.map(({ firstKey }) => firstKey).reduce((a, b) => (a.compare(b) <= 0 ? a : b)),
    to: others.map(({ lastKey }) => lastKey).reduce((a, b) => (a.compare(b) >= 0 ? a : b)),
  };
  return tables.filter((table) => overlaps(table, span));
}
