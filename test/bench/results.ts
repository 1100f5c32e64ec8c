/** Prints a benchmark's tables, and hands them to `npm run bench -- report`. */
import { appendFileSync } from 'node:fs';
import { middleOf } from './ratios.ts';

/** The report sets this variable to a file, which gets one line of JSON for each table. */
export const TABLES_FILE = 'RINGLEAF_BENCH_TABLES';

export type Cells = readonly string[];

export interface Table {
  /** The name of its block in docs/benchmarks.md. */
  readonly name: string;
  /** The first row is the heading. A cell holds one number, or a median and its range. Its row or column names the unit. */
  readonly rows: readonly Cells[];
  /** The rows replace only the saved rows with the same first cell. */
  readonly isPartial?: true;
  readonly chart?: Chart;
  readonly curves?: Curves;
}

/** Latencies at equal intervals, while a member freezes and continues. */
export interface Chart {
  readonly seconds: number;
  readonly frozen: readonly [fromS: number, untilS: number];
  readonly lines: readonly { readonly title: string; readonly pointsMs: readonly number[] }[];
}

export type Curves = readonly Plot[];

/** One figure by the number of keys, with a line for each database. */
export interface Plot {
  readonly title: string;
  readonly lines: readonly {
    readonly title: string;
    readonly points: readonly { readonly keys: number; readonly value: number }[];
  }[];
}

export function printTable(name: string, rows: readonly Cells[]): void {
  print({ name, rows });
}

export function printChartedTable(name: string, rows: readonly Cells[], chart: Chart): void {
  print({ name, rows, chart });
}

export function printPlottedTable(name: string, rows: readonly Cells[], curves: Curves): void {
  print({ name, rows, curves });
}

/** Prints a heading and the rows of some workloads. The report keeps the saved rows of the others. */
export function printRows(name: string, rows: readonly Cells[]): void {
  console.log(`${name}:`);
  print({ name, rows, isPartial: true });
}

function print(table: Table): void {
  const [head = [], ...body] = table.rows;
  console.log(`\n${[head, head.map(() => '---'), ...body].map((cells) => `| ${cells.join(' | ')} |\n`).join('')}`);
  const file = process.env[TABLES_FILE];
  if (file !== undefined) appendFileSync(file, `${JSON.stringify(table)}\n`);
}

export const LIMIT_HEAD = ['at most', 'result'];

/** The cells under `LIMIT_HEAD`: a figure's upper limit, and whether the figure meets it. */
export function limitCells(value: number, limit: number | undefined): Cells {
  return limit === undefined ? ['', ''] : [String(limit), value <= limit ? 'met' : 'missed'];
}

/** Formats a number with thousands separators. */
export function figure(value: number, decimals = 0): string {
  return value.toLocaleString('en', { minimumFractionDigits: decimals, maximumFractionDigits: decimals });
}

/** Formats the median of several runs, followed by their range unless all agree: `27 (25–30)`. */
export function spreadCell(values: readonly number[], decimals = 0): string {
  const middle = figure(middleOf(values), decimals);
  const [least, most] = [figure(Math.min(...values), decimals), figure(Math.max(...values), decimals)];
  return least === most ? middle : `${middle} (${least}–${most})`;
}
