/** Plays batches in child processes. */
import { MemberWorker, runTasks } from '../product/member-worker.ts';
import type { Batch, Options, Report } from './batch.ts';
import { actsOf } from './names.ts';
import { replayOf } from './reports.ts';

const BATCH_SIZE = 40;

export function createBatchWorker(): MemberWorker<Batch, Report> {
  return new MemberWorker(new URL('worker.ts', import.meta.url), replayOf);
}

/** @throws Error if a worker exits during a batch. */
export async function playHistories(
  names: readonly string[],
  options: Options,
  workers: number,
  onReport: (report: Report) => void,
): Promise<Report[]> {
  const reports: Report[] = [];
  await runTasks(batchesOf(names, options), Array.from({ length: workers }, createBatchWorker), (report) => {
    reports.push(report);
    onReport(report);
  });
  return reports;
}

/** Ben and Cleo meet early only for a part Q, so histories with that part share no team with the others. */
export function batchesOf(names: readonly string[], options: Options): Batch[] {
  const batches: Batch[] = [];
  for (const isLate of [false, true]) {
    const group = names.filter((name) => actsOf(name, 'Q').length > 0 === isLate);
    for (let at = 0; at < group.length; at += BATCH_SIZE)
      batches.push({ ...options, seed: options.seed + batches.length, names: group.slice(at, at + BATCH_SIZE) });
  }
  return batches;
}
