/** Repeats a benchmark on fresh teams, and combines the tables of its runs. */
import { positive } from './peer-cli.ts';
import { type Cells, spreadCell } from './results.ts';

/** For `parseArgs`. */
export const RUNS_OPTION = { runs: { type: 'string', default: '3' } } as const;

const NUMBER = /^[\d,]+(?:\.(\d+))?$/;

export async function repeat<T>(runs: string, measure: (run: number) => Promise<T>): Promise<T[]> {
  const results: T[] = [];
  for (let run = 0; run < positive('runs', runs); run += 1) {
    console.error(`Run ${run + 1} of ${runs}, after ${process.uptime().toFixed(0)} s…`);
    results.push(await measure(run));
  }
  return results;
}

/** Replaces each number by its median and range. All tables have the same rows and columns. */
export function combineRuns(tables: readonly (readonly Cells[])[]): Cells[] {
  return (tables[0] ?? []).map((cells, row) =>
    cells.map((cell, column) => {
      const match = NUMBER.exec(cell);
      if (match === null) return cell;
      const values = tables.map((table) => Number(table[row]?.[column]?.replaceAll(',', '')));
      return spreadCell(values, match[1]?.length ?? 0);
    }),
  );
}
