/**
 * The durations of test files, which decide their order, the shards and the selection of `test:changed`. This machine's
 * last run is in `.cache`, and `timings.json` stands in for it.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { estimateSeconds, lastTierOf } from './estimates.ts';
import { readCache, ROOT } from './project.ts';
import type { Timing } from './run-file.ts';
import type { Declarations, Part } from './tiers.ts';

export const TIMINGS_CACHE = 'test-times.json';
const COMMITTED_FILE = join(import.meta.dirname, 'timings.json');

/** Wall seconds, and processor seconds unless the file has shared a process without real members. */
const committed = JSON.parse(readFileSync(COMMITTED_FILE, 'utf8')) as Readonly<Record<string, readonly number[]>>;
const cached = readCache<Timing>(TIMINGS_CACHE);

/** A file has a timing for each tier up to which it runs. */
export function timingKey(file: string, declared: Declarations, part: Part): string {
  return `${file} ${lastTierOf(declared, part)}`;
}

/** The same on every machine. A new file gets the estimate of its folder. */
export function committedTiming(file: string, declared: Declarations, part: Part): Timing {
  const [wallSeconds = estimateSeconds(file, declared, part), cpuSeconds] =
    committed[timingKey(file, declared, part)] ?? [];
  return { wallSeconds, cpuSeconds };
}

export function expectedTiming(file: string, declared: Declarations, part: Part): Timing {
  return cached[timingKey(file, declared, part)] ?? committedTiming(file, declared, part);
}

/** Copies this machine's timings into `timings.json`, and drops those of deleted files. */
export function commitTimings(): void {
  const measured = Object.entries(readCache<Timing>(TIMINGS_CACHE)).map(
    ([key, { wallSeconds, cpuSeconds }]) =>
      [key, [wallSeconds, ...(cpuSeconds === undefined ? [] : [cpuSeconds])].map(Math.round)] as const,
  );
  const lines = [...new Map([...Object.entries(committed), ...measured])]
    .filter(([key]) => /^\S+ \w+$/.test(key) && existsSync(join(ROOT, key.slice(0, key.indexOf(' ')))))
    .map(([key, seconds]) => `  "${key}": [${seconds.join(', ')}]`);
  writeFileSync(COMMITTED_FILE, `{\n${lines.sort().join(',\n')}\n}\n`);
}
