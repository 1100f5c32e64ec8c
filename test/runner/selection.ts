/** Decides which test files a run includes, and describes what it leaves out. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { findAffected, pickWithinBudget } from './affected.ts';
import { FOLDERS } from './plan.ts';
import { findFiles, readCache } from './project.ts';
import type { Timing } from './run-file.ts';
import { type Declarations, parseDeclarations, type Part, partOf, type Tier, TIERS, WHOLE } from './tiers.ts';

export interface Selection {
  /** The selected tests of each file. */
  readonly parts: ReadonlyMap<string, Part>;
  /** Whether files may share a process. */
  readonly isGrouped: boolean;
  readonly omissions: readonly Omission[];
}

/** Tests that a run leaves out, for its summary. */
export interface Omission {
  readonly summary: string;
  /** Files or titles. */
  readonly names: readonly string[];
  readonly advice?: string | undefined;
}

export const TIMINGS_FILE = 'test-times.json';

/** About a minute on two cores, which leaves another minute for the checks. */
const CHANGED_BUDGET_SECONDS = 130;
/** A `@slow` file is assumed to take this many times as long as a typical file of its folder. */
const SLOW_FACTOR = 2;

const timings = readCache<Timing>(TIMINGS_FILE);
const declarations = new Map<string, Declarations>();

/**
 * The test files in the given folders and files; all test files if `names` is empty.
 * @throws if a name matches nothing.
 */
export function findTests(names: readonly string[]): readonly string[] {
  const all = findFiles(FOLDERS.map(({ name }) => `test/${name}/**/*.test.ts`));
  const matches = (name: string, file: string): boolean =>
    file === name || [name, `test/${name}`].some((folder) => file.startsWith(`${folder.replace(/\/$/, '')}/`));
  const unknown = (names.length > 0 ? names : FOLDERS.map(({ name }) => name)).filter(
    (name) => !all.some((file) => matches(name, file)),
  );
  if (unknown.length > 0)
    throw new Error(`no tests in ${unknown.join(', ')}; the folders are ${FOLDERS.map(({ name }) => name).join(', ')}`);
  return names.length === 0 ? all : all.filter((file) => names.some((name) => matches(name, file)));
}

export function declarationsOf(file: string): Declarations {
  const declared = declarations.get(file) ?? parseDeclarations(file, readFileSync(file, 'utf8'));
  declarations.set(file, declared);
  return declared;
}

export function selectFull(tests: readonly string[]): Selection {
  return { parts: new Map(tests.map((file) => [file, WHOLE])), isGrouped: false, omissions: [] };
}

/** @param named Files given on the command line, which run whole. */
export function selectTier(tests: readonly string[], tier: Tier, named: readonly string[]): Selection {
  const parts = new Map<string, Part>();
  for (const file of tests) {
    const part = named.includes(file) ? WHOLE : partOf(declarationsOf(file), [tier]);
    if (part !== undefined) parts.set(file, part);
  }
  return { parts, isGrouped: true, omissions: describeLaterTiers(tests, parts, tier) };
}

/** The tests affected by the commits since `base` and by uncommitted changes. */
export function selectChanged(tests: readonly string[], base: string): Selection {
  const changed = findChanged(base);
  const modules = findFiles(['{p2p,storage,main,renderer,test}/**/*.{ts,js,svelte}']);
  const sources = new Map(modules.map((file) => [file, readFileSync(file, 'utf8')]));
  const affected = [...findAffected(sources, changed)].filter(([file]) => tests.includes(file));
  const regularPart = (file: string) => partOf(declarationsOf(file), ['quick', 'ci']);
  const costOf = (file: string): number => estimateCost(file, regularPart(file) ?? WHOLE);
  const candidates = affected.filter(([file, distance]) => distance <= 1 || regularPart(file) !== undefined);
  const files = pickWithinBudget(new Map(candidates), costOf, CHANGED_BUDGET_SECONDS);
  console.log(`${changed.length} changed files can affect ${affected.length} test files; running ${files.length}.`);

  const names = affected.map(([file]) => file).filter((file) => !files.includes(file));
  const omitted = names.length === 0 ? [] : [{ summary: 'Affected tests beyond the time budget.', names }];
  const parts = new Map(files.map((file) => [file, regularPart(file) ?? WHOLE]));
  return { parts, isGrouped: false, omissions: [...omitted, ...describeLaterTiers(files, parts, 'ci')] };
}

/** Widens a selection to all tests of its files. */
export function withEveryTier({ parts, isGrouped, omissions }: Selection): Selection {
  return {
    parts: new Map([...parts.keys()].map((file) => [file, WHOLE])),
    isGrouped,
    omissions: omissions
      .map((omission) => ({ ...omission, names: omission.names.filter((file) => !parts.has(file)) }))
      .filter(({ names }) => names.length > 0),
  };
}

/** Each part of a file has its own timing. */
export function timingKey(file: string, { mode, titles }: Part): string {
  return titles.length === 0 ? file : `${file} (${mode} ${titles.length})`;
}

/** The timing of the file's last successful run, or a guess. */
export function estimateTiming(file: string, part: Part): Timing {
  const typicalSeconds = FOLDERS.find(({ name }) => file.startsWith(`test/${name}/`))?.typicalSeconds ?? 0;
  const wallSeconds = declarationsOf(file).flags.includes('slow') ? typicalSeconds * SLOW_FACTOR : typicalSeconds;
  return timings[timingKey(file, part)] ?? { wallSeconds, cpuSeconds: undefined };
}

/** CPU seconds. A file that mostly waits still occupies a slot, so it costs at least half of its wall time. */
function estimateCost(file: string, part: Part): number {
  const { wallSeconds, cpuSeconds = wallSeconds } = estimateTiming(file, part);
  return Math.max(cpuSeconds, wallSeconds / 2);
}

function findChanged(base: string): readonly string[] {
  const git = (...args: string[]): string[] => execFileSync('git', args, { encoding: 'utf8' }).split('\0');
  return [
    ...git('diff', '-z', '--name-only', '--no-renames', '--merge-base', base, '--'),
    ...git('ls-files', '-z', '--others', '--exclude-standard'),
  ].filter((file) => file !== '');
}

/** Names the files whose tests of a tier after `last` do not run. */
function describeLaterTiers(tests: readonly string[], parts: Selection['parts'], last: Tier): readonly Omission[] {
  return TIERS.slice(TIERS.indexOf(last) + 1)
    .map((tier) => ({
      summary: `The ${tier} tier, which takes longer.`,
      advice: `To run it: npm run test:${tier}`,
      names: tests.filter((file) => parts.get(file) !== WHOLE && partOf(declarationsOf(file), [tier]) !== undefined),
    }))
    .filter(({ names }) => names.length > 0);
}
