/** The folders of tests, and how their files are scheduled. */
import { availableParallelism, totalmem } from 'node:os';
import type { Tier } from './tiers.ts';

export interface Folder {
  /** The folder below `test/`. */
  readonly name: string;
  /** Assumed duration of a file without a timing, by the slowest tier of its selected tests. Portable counts as quick. */
  readonly typicalSeconds: Readonly<Record<Tier, number>>;
  /** Starts real members and browsers, and mostly waits for them. */
  readonly usesProcesses?: boolean;
  /** Runs on simulated time, so it can yield the CPU to tests that have real timeouts. */
  readonly lowPriority?: boolean;
}

export const FOLDERS: readonly Folder[] = [
  { name: 'unit', typicalSeconds: { quick: 1, ci: 5, full: 15 } },
  { name: 'property', typicalSeconds: { quick: 2, ci: 8, full: 40 }, lowPriority: true },
  { name: 'contract', typicalSeconds: { quick: 1, ci: 5, full: 15 } },
  { name: 'scenarios', typicalSeconds: { quick: 10, ci: 10, full: 10 }, lowPriority: true },
  { name: 'sim', typicalSeconds: { quick: 2, ci: 15, full: 40 }, lowPriority: true },
  { name: 'members', typicalSeconds: { quick: 2, ci: 10, full: 30 }, lowPriority: true },
  { name: 'cluster', typicalSeconds: { quick: 5, ci: 20, full: 30 }, usesProcesses: true },
  { name: 'e2e', typicalSeconds: { quick: 40, ci: 35, full: 40 }, usesProcesses: true },
];

/** Processor time for `test:changed`. With the build, it takes about five minutes on two cores. */
export const CHANGED_BUDGET_SECONDS = 580;

/** Memory for the teams and browsers that keep one core busy. */
const BYTES_PER_CORE = 2 * 1024 ** 3;
const MEMORY_BYTES = Math.min(totalmem(), process.constrainedMemory() || Infinity);
const CORES = Math.min(availableParallelism(), Math.ceil(MEMORY_BYTES / BYTES_PER_CORE));

/** Files that run at once. Every file has its own ports, folders, displays and namespaces. */
export const CONCURRENCY = {
  computing: CORES,
  /** Files of the folders with `usesProcesses`. */
  waiting: CORES + 1,
  /** Further such files once the other folders have ended and left their cores idle. */
  afterComputing: Math.floor(CORES / 2),
} as const;

/** Files and folders that never share a process, in addition to those that `groups.ts` recognizes by their source. */
export const OWN_PROCESS: readonly string[] = [
  // It must be the first to read the limit of open files, which the module caches.
  'test/unit/main/desktop/platforms.test.ts',
  // Timers that earlier files have left confuse its mocked clock.
  'test/unit/main/server/api/http/refused-body.test.ts',
];
