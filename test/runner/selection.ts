/** Decides which test files a run includes, and describes what it leaves out. */
import { readFileSync } from 'node:fs';
import { findMergeBase, followRenames, git, readChangedLines, readCommits } from './git.ts';
import { CHANGED_BUDGET_SECONDS, FOLDERS } from './plan.ts';
import { findFiles } from './project.ts';
import { type Change, pickWithinBudget, rankTests } from './relevance.ts';
import { type Declarations, parseDeclarations, type Part, partOf, type Tier, TIERS, WHOLE } from './tiers.ts';
import { committedTiming, expectedTiming } from './timings.ts';

export interface Selection {
  /** The selected tests of each file. */
  readonly parts: ReadonlyMap<string, Part>;
  readonly omissions: readonly Omission[];
}

/** Tests that a run leaves out, for its summary. */
export interface Omission {
  readonly summary: string;
  /** Files or titles. */
  readonly names: readonly string[];
  readonly advice?: string | undefined;
}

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

/**
 * Selects the tiers up to `tier`.
 * @param named Files given on the command line, which run whole.
 */
export function selectTier(tests: readonly string[], tier: Tier, named: readonly string[]): Selection {
  const parts = new Map<string, Part>();
  for (const file of tests) {
    const part = named.includes(file) ? WHOLE : partOf(declarationsOf(file), TIERS.slice(0, TIERS.indexOf(tier) + 1));
    if (part !== undefined) parts.set(file, part);
  }
  return { parts, omissions: describeLaterTiers(tests, parts, tier) };
}

/** The tests most relevant to the commits since `base` and to uncommitted changes. */
export function selectChanged(tests: readonly string[], base: string): Selection {
  const modules = findFiles(['{p2p,storage,main,renderer,test}/**/*.{ts,js,svelte}']);
  const sources = new Map(modules.map((file) => [file, readFileSync(file, 'utf8')]));
  const change = readChange(findMergeBase(base), sources);
  const ranked = [...rankTests(sources, change, followRenames(readCommits('HEAD')))];
  const affected = new Map(ranked.filter(([file]) => tests.includes(file)));
  const costOf = (file: string): number => estimateCost(file, changedPartOf(declarationsOf(file)));
  const files = pickWithinBudget(affected, costOf, CHANGED_BUDGET_SECONDS).toSorted();
  console.log(`${change.files.length} changed files can affect ${affected.size} test files; running ${files.length}.`);
  if (git('rev-parse', '--is-shallow-repository').trim() === 'true')
    console.log('This clone is shallow, so the selection is less accurate. To improve it: git fetch --unshallow');

  const parts = new Map(files.map((file) => [file, changedPartOf(declarationsOf(file))]));
  const overBudget = {
    summary: 'Affected tests beyond the time budget, most relevant first.',
    names: [...affected.keys()].filter((file) => !parts.has(file)),
    advice: 'To run one: npm test -- FILE',
  };
  return {
    parts,
    omissions: [...(overBudget.names.length > 0 ? [overBudget] : []), ...describeLaterTiers(files, parts, 'ci')],
  };
}

/** `test:changed` runs a file's `full` tests only if the file has no others. */
export function changedPartOf(declared: Declarations): Part {
  return partOf(declared, ['quick', 'ci']) ?? WHOLE;
}

/** Widens a selection to all tests of its files. */
export function withEveryTier({ parts, omissions }: Selection): Selection {
  return {
    parts: new Map([...parts.keys()].map((file) => [file, WHOLE])),
    omissions: omissions
      .map((omission) => ({ ...omission, names: omission.names.filter((file) => !parts.has(file)) }))
      .filter(({ names }) => names.length > 0),
  };
}

/**
 * Divides the files into `count` shards of about equal duration, in the same way on every machine.
 * @param shard Counts from 1.
 */
export function selectShard({ parts, omissions }: Selection, shard: number, count: number): Selection {
  const shards = Array.from({ length: count }, () => ({ seconds: 0, parts: new Map<string, Part>() }));
  const longestFirst = [...parts]
    .map(([file, part]) => ({ file, part, seconds: committedTiming(file, declarationsOf(file), part).wallSeconds }))
    .toSorted((a, b) => b.seconds - a.seconds);
  for (const { file, part, seconds } of longestFirst) {
    const shortest = shards.reduce((best, next) => (next.seconds < best.seconds ? next : best));
    // Loading a file takes time, even if its timing is rounded to 0.
    shortest.seconds += Math.max(seconds, 1);
    shortest.parts.set(file, part);
  }
  return { parts: shards[shard - 1]?.parts ?? new Map(), omissions };
}

/** CPU seconds. A file that mostly waits still occupies a slot, so it costs at least half of its wall time. */
function estimateCost(file: string, part: Part): number {
  const { wallSeconds, cpuSeconds = wallSeconds } = expectedTiming(file, declarationsOf(file), part);
  return Math.max(cpuSeconds, wallSeconds / 2);
}

function readChange(since: string, sources: ReadonlyMap<string, string>): Change {
  const list = (...args: string[]): readonly string[] =>
    git(...args)
      .split('\0')
      .slice(0, -1);
  const untracked = list('ls-files', '-z', '--others', '--exclude-standard');
  return {
    files: [...list('diff', '-z', '--name-only', '--no-renames', since, '--'), ...untracked],
    lines: [readChangedLines(since, '--'), ...untracked.map((file) => sources.get(file) ?? '')].join('\n'),
  };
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
