/** Shows rows of a CSV file as a table under its headings. A changed cell is marked whole. */
import { visibleText } from '../../../../main/shared/visible.ts';
import type { Piece } from '../../../content/notes/pieces.ts';
import { headerOf, sourceRows, type CsvEnclosure } from './csv-file.ts';
import { alignRows, changersOf } from './row-slots.ts';

type Values = readonly string[];

/** A longer comparison shows only the header and the changed rows. */
const UNFOLDED_ROWS_MAX = 20;

/** @param showsReplaced Also shows the earlier value of a changed cell. */
export function csvExcerpt(
  text: string,
  { separator, headings }: CsvEnclosure,
  against = text,
  showsReplaced = false,
): Piece {
  const [before, now] = [sourceRows(against, separator), sourceRows(text, separator)];
  const header = headings.length > 0 ? undefined : headerOf(now);
  const head = headings.length > 0 ? [tableRow('th', headings)] : [];
  // Cells can only be compared if the columns are the same.
  if (against === text || (header !== undefined && header.values.length !== headerOf(before)?.values.length))
    return tableOf([...head, ...now.map((row) => tableRow(row === header ? 'th' : 'td', row.values))]);
  const { slots } = alignRows(before, [now]);
  let isFolding = false;
  const rows = slots.flatMap((slot) => {
    const [row] = slot.rows;
    const tag = row !== undefined && row === header ? 'th' : 'td';
    const wasFolding = isFolding;
    isFolding = slots.length > UNFOLDED_ROWS_MAX && tag === 'td' && changersOf(slot).length === 0;
    if (isFolding) return wasFolding ? [] : tableRow(tag, ['…']);
    return tableRow(tag, row?.values ?? [], slot.base?.values ?? [], showsReplaced);
  });
  return tableOf([...head, ...rows]);
}

/** The values of some rows as plain text. */
export function csvSummary(text: string, { separator }: CsvEnclosure): string {
  return visibleText(
    sourceRows(text, separator)
      .map(({ cells }) => [...cells.values()].join(', '))
      .join('\n'),
  );
}

function tableOf(rows: readonly Piece[]): Piece {
  return { tag: 'table', in: rows };
}

function tableRow(tag: 'th' | 'td', values: Values, earlier = values, showsReplaced = false): Piece {
  const cells = Array.from({ length: Math.max(values.length, earlier.length) }, (_, column): Piece => {
    const [value, old] = [visibleText(values[column] ?? ''), visibleText(earlier[column] ?? '')];
    if (value === old) return { tag, in: [value] };
    const marks: Piece[] = [];
    if (old !== '' && (showsReplaced || value === '')) marks.push({ tag: 'del', change: 'gone', in: [old] });
    if (value !== '') marks.push({ tag: 'ins', change: 'new', in: [value] });
    return { tag, in: marks };
  });
  return { tag: 'tr', in: cells };
}
