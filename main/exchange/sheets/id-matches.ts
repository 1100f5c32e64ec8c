/** Finds the records of the rows that have an id (`row-ids.ts`), and decides which of them get a new title. */
import type { Keys } from '../../base/engine/keys.ts';
import { errorWithPhrase } from '../../contract/api-error.ts';
import { groupsOf, UNSIZED_BYTES } from '../../base/engine/groups.ts';
import { toKey } from '../../base/formats/names.ts';
import { locate, stillArriving } from '../../data/moves/index.ts';
import { retitledRow, type RowTitles, shownTitle, SUFFIX } from '../../shared/meaning/rows.ts';
import { t } from '../../shared/messages/sheets.ts';
import { exportedTitle } from './row-ids.ts';
import { type KeyedRow, keyFromText, comparedText } from './row-keys.ts';
import type { RowId } from './sheet.ts';
import type { Column } from './table.ts';
import type { RowMatch } from './tally.ts';
import { readingsOfCell, readingsOfText } from './text-readings.ts';

interface IdContext {
  readonly ports: Keys;
  readonly bucket: string;
  readonly stored: RowTitles;
  /** The file's column with the titles. */
  readonly column: Column | undefined;
  readonly keepsLater?: boolean;
  readonly signal?: AbortSignal;
}

/** A row without a result is matched by its key or title. */
export async function matchIds(rows: readonly KeyedRow[], context: IdContext): Promise<readonly RowMatch[]> {
  const matches = new Map<number, RowMatch>();
  const records = [...Map.groupBy(rows, ({ id }) => id?.origin).values()];
  for (const group of groupsOf(records, () => UNSIZED_BYTES)) {
    context.signal?.throwIfAborted();
    for (const match of (await Promise.all(group.map((same) => matchOrRefuse(same, context)))).flat())
      matches.set(match.row, match);
  }
  return withoutClashes(rows, matches, context);
}

async function matchOrRefuse(rows: readonly KeyedRow[], context: IdContext): Promise<readonly RowMatch[]> {
  const id = rows[0]?.id;
  if (id === undefined) return [];
  return matchRecord(id, rows, context).catch((error: unknown) => {
    const { phrase: doubt } = errorWithPhrase(error);
    if (doubt === undefined) throw error;
    return rows.map(({ number: row }) => ({ row, name: id.key, origin: id.origin, doubt }));
  });
}

/** @param rows The rows with this id. Among copies, the original is the row that has kept its title. */
async function matchRecord(id: RowId, rows: readonly KeyedRow[], context: IdContext): Promise<readonly RowMatch[]> {
  const { ports, bucket, stored, column } = context;
  const { key: name, origin } = id;
  const found = await locate(ports, { bucket, key: toKey(name), origin });
  if (found.state === 'unknown' && found.isArriving) throw stillArriving();
  const unedited = rows.filter((row) => showsKey(row, column, name));
  const title = shownTitle(name);
  if (found.state === 'live' && found.name.bucket !== bucket) {
    const doubt = t.phrase('rowMoved');
    return (unedited.length > 0 ? unedited : rows).map(({ number: row }) => ({ row, name, origin, doubt }));
  }
  if (found.state !== 'live') {
    if (found.state !== 'unknown' && stored.titleOf(name) !== undefined)
      return unedited.map(({ number: row }) => ({ row, name, origin, doubt: t.phrase('rowTitleTaken', { title }) }));
    return SUFFIX.test(name) ? unedited.slice(0, 1).map(({ number: row }) => ({ row, name })) : [];
  }
  const { key } = found.name;
  const [original, other] = rows.length === 1 ? rows : unedited;
  const match = { name, key, origin, exists: true } as const;
  if (original === undefined || other !== undefined)
    return rows.map(({ number: row }) => ({ ...match, row, doubt: t.phrase('copyAmbiguous', { title }) }));
  const newKey = unedited.length > 0 ? key : await retitledKey(original, id, key, context);
  return [{ ...match, row: original.number, ...(newKey !== key && { newKey }) }];
}

/** A title that the record has had and lost since the export is outdated, as when the file is imported again. */
async function retitledKey(row: KeyedRow, id: RowId, key: string, context: IdContext): Promise<string> {
  const { ports, bucket, column, keepsLater } = context;
  if (titleIn(row, column) === '' || showsKey(row, column, key)) return key;
  const wanted = toKey(retitledRow(key, titleIn(row, column)));
  if (key === id.key || keepsLater === false) return wanted;
  return (await locate(ports, { bucket, key: wanted, origin: id.origin })).state === 'live' ? key : wanted;
}

/** Refuses a new title that another record or row has, and a row without an id that has the title of a row with one. */
function withoutClashes(
  rows: readonly KeyedRow[],
  matches: ReadonlyMap<number, RowMatch>,
  { stored, column }: IdContext,
): readonly RowMatch[] {
  const titleOf = (row: KeyedRow): string => shownTitle(titleIn(row, column));
  const byTitle = Map.groupBy(rows, titleOf);
  const owned = new Set(
    rows.flatMap((row) => {
      const { key, newKey } = matches.get(row.number) ?? {};
      return key === undefined ? [] : [shownTitle(key), ...(newKey === undefined ? [titleOf(row)] : [])];
    }),
  );
  return rows.flatMap((row): RowMatch | [] => {
    const title = titleOf(row);
    const match = matches.get(row.number);
    const isTaken =
      match === undefined
        ? title !== '' && owned.has(title)
        : match.newKey !== undefined && (stored.titled(title).length > 0 || byTitle.get(title)?.length !== 1);
    if (!isTaken) return match ?? [];
    return { row: row.number, name: title, ...match, doubt: t.phrase('rowTitleTaken', { title }) };
  });
}

function titleIn(row: KeyedRow, column: Column | undefined): string {
  return keyFromText(comparedText(row, column));
}

/** Whether the title cell is this key, or a spreadsheet's spelling of it, such as `7` for `007`. */
function showsKey(row: KeyedRow, column: Column | undefined, key: string): boolean {
  const title = exportedTitle(key);
  if (column === undefined || titleIn(row, column) === keyFromText(title)) return true;
  const readings = new Set(readingsOfText(title));
  return readingsOfCell(row.cells[column.index], column).some((reading) => readings.has(reading));
}
