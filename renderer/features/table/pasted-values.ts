/**
 * What cells of a spreadsheet say, as records have it. It puts them on the clipboard as it shows them, in the way of its language:
 *
 *     1.250,50      1250.50
 *     1.250         1250 in German, 1.250 in English
 *     02/03/2026    2026-03-02, or 2026-02-03 where people write the month first
 */
import { isMonthFirst } from '../../ui/english-dates.ts';
import type { FieldKind } from '../../../main/shared/fields/record.ts';
import { decimalMarkIn, readAmount, type DecimalMark } from '../../../main/shared/merge/amounts.ts';
import { OWN_CELLS, type Block } from '../../ui/block.ts';
import { kindIn } from './columns.ts';
import type { TableRow } from './rows.ts';

/** What a cell says where the table has a value of this kind. @param at Its column in the block. */
export type Meant = (cell: string, kind: FieldKind, at: number) => string;

/** How whoever pastes writes numbers and dates. */
interface Writing {
  readonly decimalMark: DecimalMark;
  readonly isMonthFirst: boolean;
}

interface ColumnWriting extends Writing {
  /** A cell such as `2.500,50` shows that points part thousands here. */
  readonly hasThousands: boolean;
}

/** Digits and what stands between them. With a zero before others it is a code. */
const SHOWN = /^[-+\u2212]?(?!0\d)\d(?:[\d.,'’\s]*\d)?$/;
const JSON_NUMBER = /^-?\d+(?:\.\d+)?$/;
const THOUSANDS_AND_COMMA = /\d\.\d{3},\d/;
const DATE = /^(\d{1,2})([./-])(\d{1,2})\2(\d{4})$/;
const YEAR_FIRST = /^(\d{4})[./](\d{1,2})[./](\d{1,2})$/;
/** In the HTML that a spreadsheet puts beside its text. Google Sheets makes no table of one cell. */
const OF_SPREADSHEET = /<table|data-sheets-/i;
/** In English, German and French. */
const FLAGS: Readonly<Record<string, string>> = { wahr: 'yes', falsch: 'no', vrai: 'yes', faux: 'no' };

export function valuesFrom(
  data: Pick<DataTransfer, 'types' | 'getData'> | null,
  block: Block,
  writing = readersWriting(),
): Meant {
  if (data === null || data.types.includes(OWN_CELLS)) return (cell) => cell;
  // Other text may come from a program, which writes numbers as records have them.
  const isFormatted = OF_SPREADSHEET.test(data.getData('text/html'));
  // Of one column alone: a version or a day such as 24.12 beside it says nothing of its numbers.
  const writings = new Map<number, ColumnWriting>();
  const writingAt = (at: number): ColumnWriting => {
    const known =
      writings.get(at) ??
      writingOf(
        block.map((cells) => cells[at] ?? ''),
        writing,
      );
    writings.set(at, known);
    return known;
  };
  return (cell, kind, at) => {
    const text = cell.trim();
    switch (kind) {
      case 'number': {
        const amount =
          SHOWN.test(text) && (isFormatted || writingAt(at).hasThousands || !JSON_NUMBER.test(text))
            ? readAmount(text, writingAt(at).decimalMark)
            : undefined;
        return amount?.isExact === true ? amount.value.toFixed(amount.decimals) : cell;
      }
      case 'date':
        return dateIn(text, writingAt(at).isMonthFirst) ?? cell;
      case 'yes-no':
        return FLAGS[text.toLowerCase()] ?? cell;
      default:
        return cell;
    }
  };
}

/** Rows that are to become records. */
export function asRecords(
  block: Block,
  meant: Meant,
  { rows, columns }: { readonly rows: readonly TableRow[]; readonly columns: readonly { readonly name: string }[] },
): Block {
  const kinds = columns.map(({ name }) => kindIn(rows, name));
  return block.map((cells) => cells.map((cell, at) => (at === 0 ? cell : meant(cell, kinds[at] ?? 'text', at))));
}

/** A number as spreadsheets of the reader's language read it: they would make a date of 3.5. */
export function numberShown(written: string, { decimalMark } = readersWriting()): string {
  return JSON_NUMBER.test(written) ? written.replace('.', decimalMark) : written;
}

/** What the cells of a column show of it; else as `reader` writes. */
function writingOf(cells: readonly string[], reader: Writing): ColumnWriting {
  const dates = cells.map((cell) => DATE.exec(cell.trim()) ?? []);
  const isDay = (place: 1 | 3): boolean => dates.some((date) => Number(date[place]) > 12);
  const shown = decimalMarkIn(cells);
  const hasThousands = shown === ',' && cells.some((cell) => THOUSANDS_AND_COMMA.test(cell));
  return {
    decimalMark: shown ?? reader.decimalMark,
    hasThousands,
    isMonthFirst: !isDay(1) && (isDay(3) || reader.isMonthFirst),
  };
}

function dateIn(text: string, isMonthBefore: boolean): string | undefined {
  const [, year, month = '', day = ''] = YEAR_FIRST.exec(text) ?? [];
  if (year !== undefined) return iso(year, month, day);
  const [, first = '', mark, second = '', last] = DATE.exec(text) ?? [];
  if (last === undefined) return undefined;
  // With points the day stands first, in all languages that write them.
  const isMonth = Number(first) <= 12 && (Number(second) > 12 || (mark !== '.' && isMonthBefore));
  return isMonth ? iso(last, first, second) : iso(last, second, first);
}

function iso(year: string, month: string, day: string): string {
  return [year, month.padStart(2, '0'), day.padStart(2, '0')].join('-');
}

let reader: Writing | undefined;

function readersWriting(): Writing {
  const hasComma = (): boolean =>
    new Intl.NumberFormat().formatToParts(1.5).some(({ type, value }) => type === 'decimal' && value === ',');
  return (reader ??= { decimalMark: hasComma() ? ',' : '.', isMonthFirst: isMonthFirst() });
}
