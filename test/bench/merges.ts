/**
 * `npm run bench -- merges [SEEDS]`: the share of random concurrent edits that merge automatically, compared with `git
 * merge-file`.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { mergeOf, violationIn } from '../property/merge-oracle.ts';
import { KINDS, sampleOf, textOf, type Sample } from '../property/random-edits.ts';
import { figure, printTable } from './results.ts';

const SEEDS = Number(process.argv[2] ?? 300);
const dir = mkdtempSync(join(tmpdir(), 'ringleaf-merges-'));

/** Merges the versions one after another; `undefined` on a conflict. */
function gitMergeOf({ kind, base, versions }: Sample): string | undefined {
  const [first, ...others] = versions.map((doc) => textOf(kind, doc));
  let merged = first;
  for (const other of others) {
    for (const [name, text] of Object.entries({ merged, base: textOf(kind, base), other }))
      writeFileSync(join(dir, name), text ?? '');
    const { status, stdout, error } = spawnSync('git', ['merge-file', '-p', 'merged', 'base', 'other'], {
      cwd: dir,
      encoding: 'utf8',
    });
    if (error !== undefined) throw error;
    if (status !== 0) return undefined;
    merged = stdout;
  }
  return merged;
}

const rows = KINDS.flatMap((kind) =>
  [2, 3].map((people) => {
    const samples = Array.from({ length: SEEDS }, (_, seed) => sampleOf(kind, people, seed + 1));
    const merges = samples.map(mergeOf);
    return {
      name: `${kind}, ${people} versions`,
      samples: SEEDS,
      merged: merges.filter((merged) => merged !== undefined).length,
      wrong: merges.filter(
        (merged, index) => merged !== undefined && violationIn(samples[index]!, merged) !== undefined,
      ).length,
      git: samples.filter((sample) => gitMergeOf(sample) !== undefined).length,
    };
  }),
);
rmSync(dir, { recursive: true });

const sum = (column: 'samples' | 'merged' | 'wrong' | 'git'): number =>
  rows.reduce((total, row) => total + row[column], 0);
const all = { name: 'all', samples: sum('samples'), merged: sum('merged'), wrong: sum('wrong'), git: sum('git') };
printTable('merges', [
  ['document', 'Ringleaf (%)', '`git merge-file` (%)', 'wrong merges by Ringleaf'],
  ...[...rows, all].map(({ name, samples, merged, wrong, git }) => [
    name,
    ...[merged, git].map((count) => figure((100 * count) / samples)),
    figure(wrong),
  ]),
]);
