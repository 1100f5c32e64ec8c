/** Plays batches in child processes, because a batch replaces parts of Node. */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { CACHE } from '../../runner/project.ts';
import type { Batch, Options, Report } from './batch.ts';
import { actsOf } from './names.ts';
import { replayOf } from './reports.ts';

const WORKER = fileURLToPath(new URL('worker.ts', import.meta.url));
const ENV = { NODE_COMPILE_CACHE: join(CACHE, 'compiled'), ...process.env };
const BATCH_SIZE = 40;

/** @throws Error if a worker exits during a batch. */
export async function playHistories(
  names: readonly string[],
  options: Options,
  workers = 1,
  onReport?: (report: Report) => void,
): Promise<Report[]> {
  const batches = batchesOf(names, options);
  const waiting = batches.values();
  const reports: Report[] = [];
  const work = async (): Promise<void> => {
    const child = fork(WORKER, { env: ENV, execArgv: ['--max-semi-space-size=64'] });
    const exited = once(child, 'exit').then(() => []);
    try {
      for (const batch of waiting) {
        child.send(batch);
        const [report] = (await Promise.race([once(child, 'message'), exited])) as Report[];
        if (report === undefined) throw new Error(`the worker ended during: ${replayOf(batch)}`);
        reports.push(report);
        onReport?.(report);
      }
    } finally {
      if (child.connected) child.disconnect();
      await exited;
    }
  };
  await Promise.all(Array.from({ length: Math.min(workers, batches.length) }, work));
  return reports;
}

/** Ben and Cleo meet early only for a part Q, so histories with that part share no team with the others. */
function batchesOf(names: readonly string[], options: Options): Batch[] {
  const batches: Batch[] = [];
  for (const isLate of [false, true]) {
    const group = names.filter((name) => actsOf(name, 'Q').length > 0 === isLate);
    for (let at = 0; at < group.length; at += BATCH_SIZE)
      batches.push({ ...options, seed: options.seed + batches.length, names: group.slice(at, at + BATCH_SIZE) });
  }
  return batches;
}
