/** Generates the tables of docs/benchmarks.md and of the README from the saved results. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { filled } from '../../../main/scripts/reference.ts';
import type { Cells, Table } from '../results.ts';
import { drawChart } from './chart.ts';
import { drawCurves } from './curves.ts';
import { summaryOf } from './summary.ts';

const ROOT = join(import.meta.dirname, '../../..');
const RESULTS_FILE = join(import.meta.dirname, 'results.jsonl');
export const CHART_FILE = join(ROOT, 'docs/screens/failure.svg');
const CURVES_FILE = join(ROOT, 'docs/screens/growth.svg');
export const PAGES = ['docs/benchmarks.md', 'README.md'] as const;

export interface Result extends Table {
  /** Absent if the figures do not depend on the machine. */
  readonly machine?: string;
}

/** The latest result of each table, by its name. */
export type Results = ReadonlyMap<string, Result>;

export function readTables(file: string): Result[] {
  const lines = readFileSync(file, 'utf8').split('\n').slice(0, -1);
  return lines.map((line) => JSON.parse(line) as Result);
}

export function readResults(): Results {
  return new Map(readTables(RESULTS_FILE).map((result) => [result.name, result]));
}

/** Replaces the saved results that have the same names, and rewrites the pages. */
export function saveResults(added: readonly Result[]): void {
  const results = new Map(readResults());
  for (const result of added) results.set(result.name, mergeResult(results.get(result.name), result));
  writeFileSync(RESULTS_FILE, [...results.values()].map((result) => `${JSON.stringify(result)}\n`).join(''));
  for (const { chart } of added) if (chart !== undefined) writeFileSync(CHART_FILE, drawChart(chart));
  for (const { curves } of added) if (curves !== undefined) writeFileSync(CURVES_FILE, drawCurves(curves));
  for (const page of PAGES) {
    const path = join(ROOT, page);
    writeFileSync(path, withResults(readFileSync(path, 'utf8'), results));
  }
}

/** A partial result keeps the saved rows of other workloads, if they have its columns and its machine. */
export function mergeResult(saved: Result | undefined, { isPartial, ...added }: Result): Result {
  if (isPartial === undefined) return added;
  const isComparable = saved?.machine === added.machine && isDeepStrictEqual(saved?.rows[0], added.rows[0]);
  const kept = isComparable ? (saved?.rows ?? []) : [];
  const rows = [...new Set([...kept, ...added.rows].map(([first]) => first))].flatMap((workload) => {
    const isOfWorkload = ([first]: Cells): boolean => first === workload;
    return (added.rows.some(isOfWorkload) ? added.rows : kept).filter(isOfWorkload);
  });
  return { ...added, rows };
}

/** Machine 1 is that of the comparison with etcd. Every result from another machine is labelled. */
export function isFromOtherMachine({ machine }: Result, results: Results): boolean {
  return machine !== undefined && machine !== results.get('peers')?.machine;
}

export function withResults(page: string, results: Results): string {
  const resultOf = (name: string): Result => {
    const result = results.get(name);
    if (result === undefined) throw new Error(`No benchmark has a result for the block "${name}".`);
    return result;
  };
  const machines = [...new Set([resultOf('peers'), ...results.values()].flatMap(({ machine }) => machine ?? []))];
  return filled(page, ([name = '']) => {
    if (name === 'machine') return [['machine', 'description'], ...machines.map((one, at) => [String(at + 1), one])];
    if (name === 'summary')
      return summaryOf(resultOf('peers').rows, resultOf('scale-out').rows, resultOf('faults').rows);
    const result = resultOf(name);
    if (!isFromOtherMachine(result, results)) return result.rows;
    const label = `**Measured on machine ${machines.indexOf(result.machine ?? '') + 1}**`;
    const [head = []] = result.rows;
    return [...result.rows, head.map((_, at) => (at === 0 ? label : ''))];
  });
}
