/** Rewrites a number or a date from the notation of one version's column into that of another. Its meaning stays. */
import { splitTime, withFullYear } from '../../../../main/shared/fields/spellings.ts';
import { dayPart } from '../../../../main/shared/time-of-day.ts';
import { meaningOf, readCell, type Convention } from '../../../../main/shared/csv/cell-meaning.ts';

/** The number and date format of one column in one version. */
export interface ColumnNotation {
  /** Decides the meaning of ambiguous cells. */
  readonly convention: Convention | undefined;
  /** The convention of its decimal mark. A column without decimals has that of the file. */
  readonly decimals: Convention | undefined;
  /** Such as `m/d/y`, or `Y-m-d` with a full year. */
  readonly datePattern: string | undefined;
  readonly padsDates: boolean;
}

const NUMERIC_DATE = /^(\d{1,4})([-/.])\d{1,2}\2(\d{1,4})(?!\d)/;

export function dateNotationOf(
  dates: readonly string[],
  convention: Convention | undefined,
): Pick<ColumnNotation, 'datePattern' | 'padsDates'> {
  const padsDates = !dates.some((date) => /(?<!\d)\d(?!\d)/.test(NUMERIC_DATE.exec(date)?.[0] ?? ''));
  const [, first = '', mark, last = ''] = NUMERIC_DATE.exec(dates[0] ?? '') ?? [];
  const year = last.length === 4 ? 'Y' : 'y';
  const order = mark === '.' ? 0 : convention;
  if (mark === undefined) return { datePattern: undefined, padsDates };
  if (first.length === 4) return { datePattern: ['Y', 'm', 'd'].join(mark), padsDates };
  if (order === undefined) return { datePattern: undefined, padsDates };
  return { datePattern: (order === 0 ? ['d', 'm', year] : ['m', 'd', year]).join(mark), padsDates };
}

export function isSameNotation(a: ColumnNotation, b: ColumnNotation): boolean {
  return a.decimals === b.decimals && a.datePattern === b.datePattern;
}

export function inNotation(text: string, meaning: string, from: ColumnNotation, to: ColumnNotation): string {
  if (isSameNotation(from, to)) return text;
  const readings = readCell(text);
  if (readings.kind === 'other' || meaningOf(readings, from.convention) === undefined) return text;
  if (readings.kind === 'date') return from.datePattern === to.datePattern ? text : dateIn(text, meaning, to);
  if (from.decimals === undefined || to.decimals === undefined || readings.meanings[to.decimals] === meaning)
    return text;
  return text.replaceAll(/[.,]/g, (mark) => (mark === '.' ? ',' : '.'));
}

/** If the column has no pattern, such as with month names, the date is written in ISO 8601, which is never ambiguous. */
function dateIn(text: string, meaning: string, { datePattern, padsDates }: ColumnNotation): string {
  const [year = '', month = '', day = ''] = dayPart(meaning).split('-');
  const pad = (part: string): string => (padsDates || datePattern === undefined ? part : String(Number(part)));
  const isShortEnough = withFullYear(`1/1/${year.slice(2)}`).endsWith(year);
  const parts: Record<string, string> = {
    Y: year,
    y: isShortEnough ? year.slice(2) : year,
    m: pad(month),
    d: pad(day),
  };
  const time = text.slice(splitTime(text)[0].length).replace(/^T/, ' ');
  return (datePattern ?? 'Y-m-d').replaceAll(/[Yymd]/g, (part) => parts[part] ?? part) + time;
}
