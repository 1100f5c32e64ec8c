/** Reads changes and history from the git repository of the working directory. */
import { execFileSync } from 'node:child_process';

/** Older commits say little about today's tests. */
const COMMITS_MAX = 2000;

export interface Commit {
  readonly id: string;
  readonly files: readonly {
    /** Git's letter: `A` for added, `M` for modified, `R` for renamed, `D` for deleted. */
    readonly status: string;
    readonly path: string;
    /** Differs from `path` only after a rename. */
    readonly formerPath: string;
  }[];
}

export function git(...args: string[]): string {
  return execFileSync('git', args, { encoding: 'utf8', maxBuffer: Infinity });
}

/** @throws if `base` is unknown, or the clone lacks the commit that it shares with `HEAD`. */
export function findMergeBase(base: string): string {
  try {
    return git('merge-base', base, 'HEAD').trim();
  } catch (cause) {
    const advice = 'Fetch its history, or pass --base REF; --base HEAD tests the uncommitted changes.';
    throw new Error(`Found no common commit with ${base}. ${advice}`, { cause });
  }
}

/** Newest first. Omits merges, and the oldest commit of a shallow clone, which appears to add every file. */
export function readCommits(head: string): readonly Commit[] {
  const range = ['--min-parents=1', '--no-merges', `--max-count=${COMMITS_MAX}`, head, '--'];
  const log = git('log', '-z', '--no-show-signature', '--format=%H', '--name-status', '--find-renames', ...range);
  const fields = log.split('\0').values();
  const commits: { id: string; files: Commit['files'][number][] }[] = [];
  for (const field of fields) {
    const status = /^\n?([A-Z])/.exec(field)?.[1];
    if (status !== undefined) {
      const formerPath = fields.next().value ?? '';
      const path = status === 'R' ? (fields.next().value ?? '') : formerPath;
      commits.at(-1)?.files.push({ status, path, formerPath });
    } else if (field !== '') commits.push({ id: field, files: [] });
  }
  return commits;
}

/** The files of each commit, under the names that they have after the newest commit. */
export function followRenames(commits: readonly Commit[]): readonly (readonly string[])[] {
  const names = new Map<string, string>();
  return commits.map(({ files }) => {
    const renamed = files.map(({ path, formerPath }) => [formerPath, names.get(path) ?? path] as const);
    for (const [formerPath, name] of renamed) names.set(formerPath, name);
    return renamed.map(([, name]) => name);
  });
}

/** The added and removed lines of a `git diff` with these arguments. */
export function readChangedLines(...args: string[]): string {
  const diff = git('diff', '--no-color', '--no-ext-diff', '--find-renames', '--unified=0', ...args);
  return diff.match(/^[+-](?!\+\+ |-- ).*/gm)?.join('\n') ?? '';
}
