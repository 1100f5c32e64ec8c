/** Prints the results of the `laptop` benchmark. Only this checkout's tables go into the report. */
import { middleOf } from '../ratios.ts';
import { figure, printRows, printTable, spreadCell, type Cells } from '../results.ts';
import type { Cost } from './meter.ts';
import type { Heap, Launch } from './steps.ts';

const RESTS = [
  ['login', 'at login'],
  ['cursor', 'a resting cursor in a note'],
  ['hidden', 'a hidden table, while a teammate saves'],
  ['tray', 'in the tray, settled'],
] as const;

export type Rest = (typeof RESTS)[number][0];

/** The figures of one program. States that were not selected are absent. */
export interface Figures extends Partial<Record<Rest, Cost>> {
  readonly title: string;
  readonly launches: Launch[];
  /** The only state of a baseline. */
  idle?: Cost;
  heap?: Heap;
  catchUpSeconds?: number;
}

const launchSeconds = ({ launches }: Figures): number => middleOf(launches.map(({ seconds }) => seconds));

/** @param name The prefix of the tables' names. */
export function printFigures(name: string, office: string, programs: readonly Figures[], empty: Figures): void {
  const print = (suffix: string, head: Cells, rowsOf: (program: Figures) => readonly Cells[]): void =>
    printRows(name + suffix, [
      head,
      ...programs.flatMap(rowsOf).map(([title, ...cells]) => [`${office}: ${title}`, ...cells]),
    ]);
  print('', ['state', 'MiB', 'CPU s an hour', 'of these, page and GPU', 'wake-ups a second'], (program) => [
    ...costRows(program.title, program.idle),
    ...RESTS.flatMap(([state, title]) => costRows(title, program[state])),
  ]);
  print('-launch', ['launch', 'usable after, s', 'ratio to the empty window', 'CPU s'], (program) => {
    const { title, launches } = program;
    if (launches.length === 0) return [];
    const cell = (field: keyof Launch): string =>
      spreadCell(
        launches.map((launch) => launch[field]),
        2,
      );
    return [[title, cell('seconds'), figure(launchSeconds(program) / launchSeconds(empty), 1), cell('cpuSeconds')]];
  });
  print('-heap', ["the page's live heap", 'MiB after one visit to the table', 'after ten'], ({ title, heap }) =>
    heap === undefined ? [] : [[title, figure(heap.afterFirst, 1), figure(heap.afterLast, 1)]],
  );
}

function costRows(title: string, cost: Cost | undefined): readonly Cells[] {
  if (cost === undefined) return [];
  return [[title, figure(cost.mib), figure(cost.cpu, 1), figure(cost.pageCpu, 1), figure(cost.wakeUps)]];
}

export function printComparison(office: string, here: Figures, other: Figures, empty: Figures): void {
  const lines: readonly (readonly [string, (figures: Figures) => number | undefined])[] = [
    ['heap growth from the first to the tenth visit, MiB', ({ heap }) => heap && heap.afterLast - heap.afterFirst],
    ['a resting cursor: page and GPU, s an hour', ({ cursor }) => cursor?.pageCpu],
    ['memory at login, ratio to the empty window', ({ login }) => login && empty.idle && login.mib / empty.idle.mib],
    ['a hidden table: page and GPU, s an hour', ({ hidden }) => hidden?.pageCpu],
    ['a hidden table: current after it is shown, s', ({ catchUpSeconds }) => catchUpSeconds],
    ['in the tray: CPU, s an hour', ({ tray }) => tray?.cpu],
    ['launch, ratio to the empty window', (figures) => launchSeconds(figures) / launchSeconds(empty)],
  ];
  const rows = lines.flatMap(([title, read]) => {
    const [ours, theirs] = [read(here) ?? NaN, read(other) ?? NaN];
    return Number.isNaN(ours) ? [] : [[title, ...[ours, theirs, ours / theirs].map((value) => figure(value, 2))]];
  });
  printTable('comparison', [[office, 'this checkout', other.title, 'ratio'], ...rows]);
}
