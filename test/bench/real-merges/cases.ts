/** Reads the Markdown files that both parents of a merge commit changed. */
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

export interface MergeCase {
  /** `COMMIT:PATH`, as `git show` takes it. */
  readonly id: string;
  readonly base: string;
  readonly versions: readonly [string, string];
  readonly committed: string;
}

const CASES_MAX = 400;
/** Keeps one sweeping merge from outweighing the others. */
const FILES_PER_MERGE = 3;
const OUTPUT_BYTES_MAX = 2 ** 28;
/** Lists the files that differ from both parents, and so omits merges that took one side whole. */
const LOG = '-c core.quotePath=false log --min-parents=2 --max-parents=2 -c --raw --no-abbrev --no-renames';
const CHANGED_BY_BOTH = /^::\S+ \S+ \S+ (\S+) (\S+) (\S+) MM\t(.*\.md)$/gm;

function git(dir: string, ...args: readonly string[]) {
  const result = spawnSync('git', ['-C', dir, ...args], { encoding: 'utf8', maxBuffer: OUTPUT_BYTES_MAX });
  if (result.error !== undefined) throw result.error;
  return result;
}

/** The newest cases. A file needs a single merge base that has it. */
export function* casesIn(repository: string): Generator<MergeCase> {
  const log = git(repository, ...LOG.split(' '), '--format=@%H %P');
  if (log.status !== 0) throw new Error(`Cannot read ${repository}: ${log.stderr}`);
  const seen = new Set<string>();
  for (const entry of log.stdout.split(/^@/m)) {
    const files = [...entry.matchAll(CHANGED_BY_BOTH)].slice(0, FILES_PER_MERGE);
    if (files.length === 0) continue;
    const [commit, ...parents] = entry.split(/\s/, 3);
    const bases = git(repository, 'merge-base', '--all', ...parents).stdout.match(/\S+/g);
    if (bases?.length !== 1) continue;
    for (const [, left, right, result, path] of files) {
      const pair = [left!, right!].sort().join();
      if (seen.has(pair)) continue;
      const blobs = [`${bases[0]}:${path}`, left!, right!, result!].map((name) =>
        git(repository, 'cat-file', 'blob', name),
      );
      const [base, one, other, committed] = blobs.map(({ stdout }) => stdout) as [string, string, string, string];
      if (blobs.some(({ status }) => status !== 0) || new Set([base, one, other]).size < 3) continue;
      yield { id: `${commit}:${path}`, base, versions: [one, other], committed };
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
