/** Prints a benchmark's tables, and hands them to `npm run bench -- report`. */
import { appendFileSync } from 'node:fs';

/** The report sets this variable to a file, which gets one line of JSON for each table. */
export const TABLES_FILE = 'RINGLEAF_BENCH_TABLES';

export type Cells = readonly string[];

export interface Table {
  /** The name of its block in docs/benchmarks.md. */
  readonly name: string;
  /** The first row is the heading. */
  readonly rows: readonly Cells[];
  /** Rows for the README's table of figures. */
  readonly headlines: readonly Cells[];
}

export function printTable(name: string, rows: readonly Cells[], headlines: readonly Cells[] = []): void {
  const [head = [], ...body] = rows;
  console.log(`\n${[head, head.map(() => '---'), ...body].map((cells) => `| ${cells.join(' | ')} |\n`).join('')}`);
  const file = process.env[TABLES_FILE];
  if (file !== undefined) appendFileSync(file, `${JSON.stringify({ name, rows, headlines } satisfies Table)}\n`);
}

/** Formats a number with thousands separators. */
export function figure(value: number, decimals = 0): string {
  return value.toLocaleString('en', { minimumFractionDigits: decimals, maximumFractionDigits: decimals });
}
