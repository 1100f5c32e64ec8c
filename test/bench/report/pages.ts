/** Generates the tables of docs/benchmarks.md and of the README from the saved results. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { filled } from '../../../main/scripts/reference.ts';
import type { Cells, Table } from '../results.ts';
import { KINDS, RUNS, type Run } from './runs.ts';

const ROOT = join(import.meta.dirname, '../../..');
const RESULTS_FILE = join(import.meta.dirname, 'results.jsonl');
export const PAGES = ['docs/benchmarks.md', 'README.md'] as const;
/** The tables whose headlines the README shows, in its order. */
const HEADLINES = ['start', 'typing', 'peers', 'slow-link', 'query', 'files', 'merkle', 'placement'];

export interface Result extends Table {
  /** Absent if the figures do not depend on the machine. */
  readonly machine?: string;
}

/** The latest result of each table, by its name. */
export type Results = ReadonlyMap<string, Result>;

export function readResults(file = RESULTS_FILE): Results {
  const lines = readFileSync(file, 'utf8').split('\n').filter(Boolean);
  return new Map(lines.map((line) => JSON.parse(line) as Result).map((result) => [result.name, result]));
}

/** Replaces the saved results that have the same names, and rewrites the pages. */
export function saveResults(added: readonly Result[]): void {
  const results = new Map(readResults());
  for (const result of added) results.set(result.name, result);
  writeFileSync(RESULTS_FILE, [...results.values()].map((result) => `${JSON.stringify(result)}\n`).join(''));
  for (const page of PAGES) {
    const path = join(ROOT, page);
    writeFileSync(path, withResults(readFileSync(path, 'utf8'), results));
  }
}

/** The pages name the machine of the comparison with etcd. Every result from another machine is labelled. */
export function isFromOtherMachine({ machine }: Result, results: Results): boolean {
  return machine !== undefined && machine !== results.get('peers')?.machine;
}

export function withResults(page: string, results: Results): string {
  const resultOf = (name: string): Result => {
    const result = results.get(name);
    if (result === undefined) throw new Error(`No benchmark has a result for the block "${name}".`);
    return result;
  };
  const machine = resultOf('peers').machine ?? '';
  return filled(page, ([name = '']) => {
    if (name === 'machine') return [['machine'], [machine]];
    if (name === 'runs') return [['kind', 'minutes in all', 'benchmarks, with their minutes'], ...KINDS.map(runRow)];
    if (name === 'figures')
      return [
        ['what', 'figure'],
        ...HEADLINES.flatMap((one) => headlinesOf(resultOf(one), results)),
        ['measured on', machine],
      ];
    return rowsOf(resultOf(name), results);
  });
}

function rowsOf(result: Result, results: Results): readonly Cells[] {
  if (!isFromOtherMachine(result, results)) return result.rows;
  const [head = []] = result.rows;
  return [...result.rows, head.map((_, at) => (at === 0 ? `**Measured on another machine:** ${result.machine}` : ''))];
}

function headlinesOf(result: Result, results: Results): readonly Cells[] {
  if (!isFromOtherMachine(result, results)) return result.headlines;
  return result.headlines.map(([what = '', value]) => [what, `${value} (on another machine)`]);
}

function runRow(kind: Run['kind']): Cells {
  const runs = RUNS.filter((run) => run.kind === kind);
  const total = runs.reduce((sum, { minutes }) => sum + minutes, 0);
  return [
    `\`${kind}\``,
    String(Math.ceil(total)),
    runs.map(({ name, minutes }) => `\`${name}\` ${minutes}`).join(', '),
  ];
}
