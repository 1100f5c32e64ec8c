/** Pairs the rows of a database with their pages. A CSV file has no ids, so only titles and values can tell. */
import { csvRows } from '../../../../shared/csv/csv-rows.ts';
import { comparable } from './cells.ts';
import type { Grid, Property } from './page.ts';

const SEPARATORS = [',', ';', '\t'];
/** Bounds the comparisons among the rows and pages of one title. */
const PAIRS_MAX = 250_000;

export interface RowPage {
  readonly id: string;
  readonly title: string;
  readonly properties: readonly Property[];
}

export interface Row {
  readonly cells: ReadonlyMap<string, string>;
  readonly title: string;
  page?: RowPage | undefined;
}

export interface Table {
  /** Distinct and not empty. */
  readonly names: readonly string[];
  readonly titleName: string;
  readonly types: ReadonlyMap<string, string>;
  readonly rows: readonly Row[];
}

/** Notion writes commas. A spreadsheet that saved the file again may have changed them. */
export function csvGrid(text: string): Grid {
  const widthOf = (separator: string): number => csvRows(text, separator).next().value?.cells.length ?? 0;
  const separator = SEPARATORS.find((one) => widthOf(one) > 1) ?? ',';
  const [head, ...rows] = csvRows(text, separator);
  const names = head?.cells ?? [];
  return { names, rows: rows.filter(({ cells }) => names.length === 1 || cells.length > 1 || cells[0]?.trim() !== '') };
}

export function buildNotionTable(grid: Grid, pages: readonly RowPage[]): Table {
  const widthOf = (cells: readonly string[]): number => cells.findLastIndex((cell) => cell.trim() !== '') + 1;
  const width = grid.rows.reduce((most, { cells }) => Math.max(most, widthOf(cells)), widthOf(grid.names));
  const names = distinctNames(Array.from({ length: Math.max(1, width) }, (_, at) => grid.names[at] ?? ''));
  const titleName = names[titleColumn(grid, pages)] ?? '';
  const byId = new Map(pages.map((page) => [page.id, page]));
  const rows = grid.rows.map(({ cells, id }) => {
    const values = new Map(names.map((name, at) => [name, cells[at]?.trim() ?? '']));
    const page = byId.get(id ?? '');
    byId.delete(id ?? '');
    return { cells: values, title: values.get(titleName) ?? '', page };
  });
  pair(
    rows,
    [...byId.values()],
    names.filter((name) => name !== titleName),
  );
  // Only HTML states types. Its pages also have the columns that the exported view hides.
  const types = new Map<string, string>();
  const shown = new Set(names);
  for (const { cells, page } of rows)
    for (const { name, value, type } of page?.properties ?? []) {
      if (type === undefined || !isField(name)) continue;
      types.set(name, type);
      if (!shown.has(name)) cells.set(name, value);
    }
  return { names: [...new Set([...names, ...types.keys()])], titleName, types, rows };
}

function isField(name: string): boolean {
  return name !== '' && name !== '__proto__';
}

function distinctNames(given: readonly string[]): readonly string[] {
  const names = new Set<string>();
  for (const [at, name] of given.map((one) => one.trim()).entries()) {
    let unique = name;
    for (let number = at + 1; !isField(unique) || names.has(unique); number += 1) unique = `${name} (${number})`.trim();
    names.add(unique);
  }
  return [...names];
}

/** The title is the first column, unless a view has moved it. */
function titleColumn({ names, rows }: Grid, pages: readonly RowPage[]): number {
  const titles = new Set(pages.map(({ title }) => titleKey(title)).filter((title) => title !== ''));
  const found = names.map((_, at) => {
    const cells = rows.map((row) => titleKey(row.cells[at] ?? ''));
    return new Set(cells.filter((cell) => titles.has(cell))).size;
  });
  return Math.max(0, found.indexOf(found.reduce((most, count) => Math.max(most, count), 0)));
}

function titleKey(title: string): string {
  const text = title.replaceAll(/\s+/g, ' ').trim().normalize('NFC');
  return text === 'Untitled' ? '' : text;
}

/** A page that no rule pairs stays a note, with its properties in the text. */
function pair(rows: readonly Row[], pages: readonly RowPage[], names: readonly string[]): void {
  const values = new Map<Row | RowPage, readonly string[]>();
  const valuesOf = (one: Row | RowPage): readonly string[] => {
    let known = values.get(one);
    if (known !== undefined) return known;
    const cells = 'cells' in one ? one.cells : new Map(one.properties.map(({ name, value }) => [name, value]));
    // A page's properties end at the first blank line.
    values.set(one, (known = names.map((name) => comparable(cells.get(name)?.split('\n\n', 1)[0] ?? ''))));
    return known;
  };
  const free = new Set(pages);
  const link = (row: Row | undefined, page: RowPage | undefined): void => {
    if (row !== undefined && page !== undefined && free.delete(page)) row.page = page;
  };
  const groups = (keyOf: (one: Row | RowPage) => string) => {
    const found = new Map<string, { readonly rows: Row[]; readonly pages: RowPage[] }>();
    for (const one of [...rows.filter(({ page }) => page === undefined), ...free]) {
      const key = keyOf(one);
      const group = found.getOrInsert(key, { rows: [], pages: [] });
      if ('cells' in one) group.rows.push(one);
      else group.pages.push(one);
    }
    return [...found.values()];
  };
  // Rows with the same title and values are interchangeable.
  for (const group of groups((one) => JSON.stringify([titleKey(one.title), valuesOf(one)])))
    for (const [at, row] of group.rows.entries()) link(row, group.pages[at]);
  const likeness = (a: Row | RowPage, b: Row | RowPage): number =>
    valuesOf(a).filter((value, at) => value === valuesOf(b)[at]).length;
  for (const group of groups(({ title }) => titleKey(title)))
    for (const row of group.rows.length * group.pages.length <= PAIRS_MAX ? group.rows : []) {
      const page = unrivalled(group.pages, (one) => likeness(row, one));
      if (page !== undefined && unrivalled(group.rows, (one) => likeness(one, page)) === row) link(row, page);
    }
  // A title with a date in it can be spelled in two ways, such as "@Last Friday".
  for (const group of groups((one) => JSON.stringify(valuesOf(one))))
    if (group.rows.length === 1 && group.pages.length === 1 && (group.pages[0]?.properties.length ?? 0) > 0)
      link(group.rows[0], group.pages[0]);
}

/** The candidate with the highest score, if no other has the same. */
function unrivalled<T>(candidates: readonly T[], scoreOf: (candidate: T) => number): T | undefined {
  const scores = candidates.map(scoreOf);
  const best = scores.reduce((most, score) => Math.max(most, score), 0);
  return scores.indexOf(best) === scores.lastIndexOf(best) ? candidates[scores.indexOf(best)] : undefined;
}
