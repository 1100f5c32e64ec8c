/** Prints the tables of `growth`, with a column for each database and size, and selects the curves of its chart. */
import { type Cells, type Curves, figure, printPlottedTable, printTable } from '../results.ts';
import type { Results } from './phases.ts';
import { TOMBSTONES } from './upkeep.ts';
import type { Cost, Memory, Usage } from './usage.ts';

/** One database's results, by ascending size. */
export interface Series {
  readonly title: string;
  readonly sizes: readonly { readonly size: number; readonly results: Results }[];
}

type Selector<T> = (results: Results) => T | undefined;

interface Row {
  readonly title: string;
  readonly valueOf: Selector<number>;
  readonly decimals?: number;
}

const MB = 1e6;
const MIB = 2 ** 20;

const COST_ROWS = [
  ...costRows('batches', ({ load }) => load?.batches),
  ...costRows('more batches', ({ batches }) => batches),
  ...costRows('puts', ({ puts }) => puts),
  ...costRows('overwrites', ({ overwrites }) => overwrites),
  ...costRows('gets', ({ gets }) => gets),
  ...costRows('join', ({ join }) => join),
];

const MEMBER_ROWS: readonly Row[] = [
  { title: 'data folder (MB)', valueOf: ({ load }) => ratio(load?.diskBytes, MB) },
  ...memoryRows('peak during the load', ({ load }) => load?.peak),
  ...memoryRows('at rest after the load', ({ load }) => load?.rested),
  ...memoryRows('at rest after more batches', ({ batches }) => batches?.rested),
  ...memoryRows('at rest after a restart', ({ start }) => start?.rested),
  ...startRows('start after a stop', 'start'),
  ...startRows('start after `kill -9`', 'crash'),
  {
    title: `collecting ${TOMBSTONES} tombstones: rewritten (MB)`,
    valueOf: ({ collect }) => ratio(collect?.compactedBytes, MB),
    decimals: 1,
  },
  {
    title: `collecting ${TOMBSTONES} tombstones: CPU (s)`,
    valueOf: ({ collect }) => ratio(collect?.cpuMicros, 1e6),
    decimals: 1,
  },
];

const PLOTS: readonly Row[] = [
  { title: 'CPU for a key in a batch (µs)', valueOf: perKey(({ load }) => load?.batches, 'cpuMicros') },
  { title: 'CPU for a put (µs)', valueOf: perKey(({ puts }) => puts, 'cpuMicros') },
  { title: 'CPU for a get (µs)', valueOf: perKey(({ gets }) => gets, 'cpuMicros') },
  { title: 'Written for a key in a batch (bytes)', valueOf: perKey(({ load }) => load?.batches, 'writtenBytes') },
  { title: 'Unmapped memory at rest (MiB)', valueOf: ({ load }) => ratio(load?.rested.anonymousBytes, MIB) },
  { title: 'Start after kill -9 (ms)', valueOf: ({ crash }) => crash?.readyMs },
];

export function printTables(series: readonly Series[]): void {
  printPlottedTable('growth', tableOf('for a key', COST_ROWS, series), curvesOf(series));
  printTable('growth-member', tableOf('figure', MEMBER_ROWS, series));
}

/** Leaves out the rows that were not measured. */
function tableOf(corner: string, rows: readonly Row[], series: readonly Series[]): Cells[] {
  const columns = series.flatMap(({ title, sizes }) =>
    sizes.map(({ size, results }) => ({ title: `${title}, ${figure(size)} keys`, results })),
  );
  const body = rows.flatMap(({ title, valueOf, decimals }) => {
    const cells = columns.map(({ results }) => valueOf(results)).map((value) => cellOf(value, decimals));
    return cells.some(Boolean) ? [[title, ...cells]] : [];
  });
  return [[corner, ...columns.map(({ title }) => title)], ...body];
}

function cellOf(value: number | undefined, decimals: number | undefined): string {
  return value === undefined ? '' : figure(value, decimals);
}

function curvesOf(series: readonly Series[]): Curves {
  return PLOTS.map(({ title, valueOf }) => ({
    title,
    lines: series.map((one) => ({
      title: one.title,
      points: one.sizes.flatMap(({ size, results }) => {
        const value = valueOf(results);
        return value === undefined ? [] : [{ keys: size, value: Math.round(value) }];
      }),
    })),
  }));
}

function costRows(name: string, pick: Selector<Cost>): Row[] {
  return [
    { title: `${name}: CPU (µs)`, valueOf: perKey(pick, 'cpuMicros') },
    { title: `${name}: written (bytes)`, valueOf: perKey(pick, 'writtenBytes') },
    { title: `${name}: written by compactions (bytes)`, valueOf: perKey(pick, 'compactedBytes') },
    { title: `${name}: read (bytes)`, valueOf: perKey(pick, 'readBytes') },
  ];
}

function memoryRows(name: string, pick: Selector<Memory>): Row[] {
  return [
    { title: `memory, ${name} (MiB)`, valueOf: (results) => ratio(pick(results)?.residentBytes, MIB) },
    { title: 'the same without mapped files', valueOf: (results) => ratio(pick(results)?.anonymousBytes, MIB) },
  ];
}

function startRows(name: string, phase: 'start' | 'crash'): Row[] {
  return [
    { title: `${name}: until ready (s)`, valueOf: (results) => ratio(results[phase]?.readyMs, 1_000), decimals: 1 },
    { title: `${name}: read until ready (MB)`, valueOf: (results) => ratio(results[phase]?.readyBytes, MB) },
    { title: `${name}: read until a minute later (MB)`, valueOf: (results) => ratio(results[phase]?.minuteBytes, MB) },
  ];
}

function perKey(pick: Selector<Cost>, field: keyof Usage): Selector<number> {
  return (results) => ratio(pick(results)?.[field], pick(results)?.keys);
}

function ratio(value: number | undefined, unit = 0): number | undefined {
  return value === undefined || unit === 0 ? undefined : Math.max(0, value) / unit;
}
