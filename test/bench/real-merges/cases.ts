/** Reads the files that both parents of a merge commit changed. */
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

export interface MergeCase {
  /** `COMMIT:PATH`, as `git show` takes it. */
  readonly id: string;
  readonly path: string;
  readonly base: string;
  readonly versions: readonly [string, string];
  readonly committed: string;
}

const CASES_MAX = 400;
/** Keeps one sweeping merge from outweighing the others. */
const FILES_PER_MERGE = 3;
const OUTPUT_BYTES_MAX = 2 ** 28;
/** With a merge base and two parents, lists the files that both parents changed. */
const DIFF = '-c core.quotePath=false diff -c --raw --no-abbrev --no-renames';
const CHANGED_BY_BOTH = /^::\S+ \S+ \S+ (\S+) (?!\1)(\S+) (\S+) MM\t(.*)$/gm;

function git(dir: string, ...args: readonly string[]) {
  const result = spawnSync('git', ['-C', dir, ...args], { encoding: 'utf8', maxBuffer: OUTPUT_BYTES_MAX });
  if (result.error !== undefined) throw result.error;
  return result;
}

/** The extension that most of a repository's files have. */
export function commonestExtension(repository: string, extensions: readonly string[]): string {
  const paths = git(repository, 'ls-tree', '-r', '-z', '--name-only', 'HEAD').stdout.split('\0');
  const count = (extension: string): number => paths.filter((path) => path.endsWith(extension)).length;
  return extensions.reduce((best, extension) => (count(extension) > count(best) ? extension : best));
}

/** The newest cases. A file needs a single merge base that has it. */
export function* casesIn(repository: string, extension: string): Generator<MergeCase> {
  const log = git(repository, 'rev-list', '--min-parents=2', '--max-parents=2', '--parents', 'HEAD');
  if (log.status !== 0) throw new Error(`Cannot read ${repository}: ${log.stderr}`);
  const seen = new Set<string>();
  for (const entry of log.stdout.match(/.+/g) ?? []) {
    const [commit, ...parents] = entry.split(' ');
    const bases = git(repository, 'merge-base', '--all', ...parents).stdout.match(/\S+/g);
    if (bases?.length !== 1 || parents.includes(bases[0])) continue;
    const diff = git(repository, ...DIFF.split(' '), bases[0], ...parents, '--', `*${extension}`).stdout;
    for (const [, left, right, original, path] of [...diff.matchAll(CHANGED_BY_BOTH)].slice(0, FILES_PER_MERGE)) {
      const pair = [left!, right!].sort().join();
      if (seen.has(pair)) continue;
      const blobs = [original!, left!, right!, `${commit}:${path}`].map((name) =>
        git(repository, 'cat-file', 'blob', name),
      );
      const [base, one, other, committed] = blobs.map(({ stdout }) => stdout) as [string, string, string, string];
      if (blobs.some(({ status }) => status !== 0)) continue;
      yield { id: `${commit}:${path}`, path: path!, base, versions: [one, other], committed };
      if (seen.add(pair).size === CASES_MAX) return;
    }
  }
}

/** The number of conflicts that `git merge-file` reports. */
export function gitConflictsIn({ id, base, versions: [one, other] }: MergeCase, scratch: string): number {
  for (const [name, text] of Object.entries({ one, base, other })) writeFileSync(join(scratch, name), text);
  const { status, stderr } = git(scratch, 'merge-file', '-p', 'one', 'base', 'other');
  if (status === null || status > 127) throw new Error(`Cannot merge ${id}: ${stderr}`);
  return status;
}
