/** Distributes the selected files over processes, and runs these side by side. */
import { lastTierOf } from './estimates.ts';
import { GROUP_FILES_MAX, groupFiles, usesSharedFixture } from './groups.ts';
import { needsOf } from './needs.ts';
import { CONCURRENCY, type Folder, FOLDERS } from './plan.ts';
import { runPool } from './pool.ts';
import type { Report } from './report.ts';
import { runFile, runGroup, type RunOptions, type Timing } from './run-file.ts';
import { declarationsOf, type Selection } from './selection.ts';
import { WHOLE } from './tiers.ts';
import { expectedTiming, timingKey } from './timings.ts';

/** The files of one process. */
interface Batch {
  readonly folder: Folder;
  readonly files: readonly string[];
}

export interface ScheduleOptions extends RunOptions {
  /** The most files that share a process. */
  readonly groupFilesMax?: number;
}

export async function runSelection(selection: Selection, report: Report, options: ScheduleOptions): Promise<void> {
  const run = (batch: Batch): Promise<void> => runBatch(batch, selection, report, options);
  const queueOf = (isWaiting: boolean) =>
    FOLDERS.filter((folder) => (folder.usesProcesses ?? false) === isWaiting)
      .flatMap((folder) => batchesOf(folder, selection, options.groupFilesMax))
      // Longest first, so that no long batch runs alone at the end.
      .sort((a, b) => secondsOf(b, selection) - secondsOf(a, selection))
      .values();
  // Folders with real processes mostly wait and the others mostly compute, so the two queues run side by side.
  const waiting = queueOf(true);
  await Promise.all([
    runPool(queueOf(false), CONCURRENCY.computing, run).then(() => runPool(waiting, CONCURRENCY.afterComputing, run)),
    runPool(waiting, CONCURRENCY.waiting, run),
  ]);
  for (const folder of FOLDERS)
    for (const file of filesOf(folder, selection)) if (isSerial(file)) await run({ folder, files: [file] });
}

/** Whether the file's folder starts real members or browsers. */
export function usesProcesses(file: string): boolean {
  return FOLDERS.some((folder) => folder.usesProcesses === true && isInside(file, folder));
}

function isInside(file: string, { name }: Folder): boolean {
  return file.startsWith(`test/${name}/`);
}

function filesOf(folder: Folder, { parts }: Selection): readonly string[] {
  return [...parts.keys()].filter((file) => isInside(file, folder));
}

function isSerial(file: string): boolean {
  return declarationsOf(file).flags.includes('serial');
}

/** Covers the files of the folder, except the `@serial` files. */
export function batchesOf(folder: Folder, selection: Selection, groupFilesMax = GROUP_FILES_MAX): readonly Batch[] {
  const partOf = (file: string) => selection.parts.get(file) ?? WHOLE;
  const files = filesOf(folder, selection).filter((file) => !isSerial(file));
  // A `full` test gains little from a group, would delay its other files, and could exceed its deadline for one file.
  const canShare = (file: string): boolean =>
    lastTierOf(declarationsOf(file), partOf(file)) !== 'full' &&
    needsOf(file, partOf(file)).every((need) => need === 'browser') &&
    (!folder.usesProcesses || usesSharedFixture(file));
  const shared = files.filter(canShare);
  const alone = files.filter((file) => !shared.includes(file));
  // Files that compute form at least one group for each core.
  const filesPerCore = folder.usesProcesses ? Infinity : Math.ceil(shared.length / CONCURRENCY.computing);
  const groups = groupFiles(shared, Math.min(groupFilesMax, filesPerCore));
  return [...groups, ...alone.map((file) => [file])].map((group) => ({ folder, files: group }));
}

function secondsOf({ files }: Batch, { parts }: Selection): number {
  const timings = files.map((file) => expectedTiming(file, declarationsOf(file), parts.get(file) ?? WHOLE));
  return timings.reduce((sum, { wallSeconds }) => sum + wallSeconds, 0);
}

async function runBatch(
  { folder, files }: Batch,
  { parts }: Selection,
  report: Report,
  options: RunOptions,
): Promise<void> {
  const partOf = (file: string) => parts.get(file) ?? WHOLE;
  const isTypical = options.namePatterns === undefined && options.coverageDir === undefined;
  const { lowPriority } = folder;
  const saveTiming = (file: string, timing: Timing, { wallSeconds, cpuSeconds = wallSeconds }: Timing): void => {
    // A process with a low priority mostly waits for the processor, which says nothing about its files.
    const share = lowPriority === true && cpuSeconds < wallSeconds ? cpuSeconds / wallSeconds : 1;
    const key = timingKey(file, declarationsOf(file), partOf(file));
    if (isTypical) report.saveTiming(key, { ...timing, wallSeconds: timing.wallSeconds * share });
  };
  const [first = ''] = files;
  if (files.length === 1) {
    const part = partOf(first);
    const result = await runFile(first, { ...options, part, lowPriority, needs: needsOf(first, part) });
    const { ok, wallSeconds, cpuSeconds } = result;
    if (ok) saveTiming(first, { wallSeconds, cpuSeconds }, result);
    report.add({ name: first, folder: folder.name, files, result });
    return;
  }
  const needs = [...new Set(files.flatMap((file) => needsOf(file, partOf(file))))];
  const result = await runGroup(files, { ...options, partOf, lowPriority, needs });
  // The duration of a file that mostly waits overstates its cost, so it gets its share of the group's processor time.
  const groupCpuSeconds = folder.usesProcesses === true ? result.cpuSeconds : undefined;
  for (const [file, wallSeconds] of result.secondsByFile) {
    const cpuSeconds = groupCpuSeconds && (groupCpuSeconds * wallSeconds) / result.wallSeconds;
    saveTiming(file, { wallSeconds, cpuSeconds }, result);
  }
  const broken = files.filter((file) => !result.secondsByFile.has(file));
  const group = `${first} and ${files.length - 1} more`;
  const name = broken.length === 0 ? group : `${broken.join(', ')}, in the group of ${group}`;
  report.add({ name, folder: folder.name, files, result });
}
