/** Decides which test files a run includes, and describes what it leaves out. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { findAffected, pickWithinBudget } from './affected.ts';
import { FULL_ONLY, SERIAL, SHORTENED, type Shortening, SLOW, TIERS } from './plan.ts';
import { findFiles, readCache } from './project.ts';
import type { Timing } from './run-file.ts';

export interface Selection {
  readonly files: readonly string[];
  readonly shortened: Readonly<Record<string, Shortening>>;
  /** Whether files that start no real members may share a process. */
  readonly isGrouped: boolean;
  /** Lines for the summary. */
  readonly omissions: readonly string[];
}

export const TIMINGS_FILE = 'test-times.json';

/** About a minute on two cores, which leaves another minute for the checks. */
const CHANGED_BUDGET_SECONDS = 130;
/** A file in `SLOW` is assumed to take this many times as long as a typical file of its tier. */
const SLOW_FACTOR = 2;
const LISTED_MAX = 12;

const timings = readCache<Timing>(TIMINGS_FILE);
const fullOnly = FULL_ONLY.flatMap(({ files }) => files);

/**
 * The test files in the given tiers, folders and files; all test files if `names` is empty.
 * @throws if a name here or in the plan matches nothing.
 */
export function findTests(names: readonly string[]): readonly string[] {
  const all = findFiles(TIERS.map(({ name }) => `test/${name}/**/*.test.ts`));
  const missing = [...SLOW, ...SERIAL, ...fullOnly, ...Object.keys(SHORTENED)].filter((file) => !all.includes(file));
  if (missing.length > 0) throw new Error(`test/runner/plan.ts names missing files: ${missing.join(', ')}`);
  const matches = (name: string, file: string): boolean =>
    file === name || [name, `test/${name}`].some((folder) => file.startsWith(`${folder.replace(/\/$/, '')}/`));
  const unknown = (names.length > 0 ? names : TIERS.map(({ name }) => name)).filter(
    (name) => !all.some((file) => matches(name, file)),
  );
  if (unknown.length > 0)
    throw new Error(`no tests in ${unknown.join(', ')}; the tiers are ${TIERS.map(({ name }) => name).join(', ')}`);
  return names.length === 0 ? all : all.filter((file) => names.some((name) => matches(name, file)));
}

export function selectFull(tests: readonly string[]): Selection {
  return { files: tests, shortened: {}, isGrouped: false, omissions: [] };
}

/** @param named Files given on the command line, which run even if the plan leaves them out. */
export function selectQuick(tests: readonly string[], named: readonly string[]): Selection {
  const files = tests.filter((file) => named.includes(file) || !fullOnly.includes(file));
  const omitted = FULL_ONLY.flatMap(({ reason, files: group }) => {
    const left = group.filter((file) => tests.includes(file) && !files.includes(file));
    return left.length === 0 ? [] : [`${reason}:\n    ${left.map(shortName).join(', ')}`];
  });
  return { files, shortened: SHORTENED, isGrouped: true, omissions: [...omitted, ...describeShortened(files)] };
}

/** The tests affected by the commits since `base` and by uncommitted changes. */
export function selectChanged(tests: readonly string[], base: string): Selection {
  const changed = findChanged(base);
  const modules = findFiles(['{p2p,storage,main,renderer,test}/**/*.{ts,js,svelte}']);
  const sources = new Map(modules.map((file) => [file, readFileSync(file, 'utf8')]));
  const affected = [...findAffected(sources, changed)].filter(([file]) => tests.includes(file));
  const candidates = affected.filter(([file, distance]) => distance <= 1 || !fullOnly.includes(file));
  const files = pickWithinBudget(new Map(candidates), estimateCost, CHANGED_BUDGET_SECONDS);
  console.log(`${changed.length} changed files can affect ${affected.length} test files; running ${files.length}.`);

  const omitted = TIERS.flatMap(({ name }) => {
    const left = affected
      .map(([file]) => file)
      .filter((file) => file.startsWith(`test/${name}/`) && !files.includes(file));
    const listed = left.slice(0, LISTED_MAX).map(shortName).join(', ') + (left.length > LISTED_MAX ? ', …' : '');
    return left.length === 0 ? [] : [`${left.length} affected ${name} files that did not fit:\n    ${listed}`];
  });
  return { files, shortened: SHORTENED, isGrouped: false, omissions: [...omitted, ...describeShortened(files)] };
}

/** A shortened run has its own timing. */
export function timingKey(file: string, isShortened: boolean): string {
  return isShortened ? `${file} (shortened)` : file;
}

/** The timing of the file's last successful run, or a guess. */
export function estimateTiming(file: string, isShortened: boolean): Timing {
  const typicalSeconds = TIERS.find(({ name }) => file.startsWith(`test/${name}/`))?.typicalSeconds ?? 0;
  const wallSeconds = SLOW.includes(file) ? typicalSeconds * SLOW_FACTOR : typicalSeconds;
  return timings[timingKey(file, isShortened)] ?? { wallSeconds, cpuSeconds: undefined };
}

/** CPU seconds. A file that mostly waits still occupies a slot, so it costs at least half of its wall time. */
function estimateCost(file: string): number {
  const { wallSeconds, cpuSeconds = wallSeconds } = estimateTiming(file, file in SHORTENED);
  return Math.max(cpuSeconds, wallSeconds / 2);
}

function findChanged(base: string): readonly string[] {
  const git = (...args: string[]): string[] => execFileSync('git', args, { encoding: 'utf8' }).split('\0');
  return [
    ...git('diff', '-z', '--name-only', '--no-renames', '--merge-base', base, '--'),
    ...git('ls-files', '-z', '--others', '--exclude-standard'),
  ].filter((file) => file !== '');
}

function describeShortened(files: readonly string[]): readonly string[] {
  return Object.entries(SHORTENED)
    .filter(([file]) => files.includes(file))
    .map(([file, { reason }]) => `the rest of ${shortName(file)}, which ran ${reason}`);
}

function shortName(file: string): string {
  return file.slice('test/'.length, -'.test.ts'.length);
}
