/**
 * `npm run bench -- real-merges [REPOSITORY…]`: replays the Markdown merges of git repositories, beside `git merge-file`.
 * The default is every clone in `.cache/real-merges`. Each automatic result that differs from its commit is named.
 */
import { existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { autoMerge, automaticModelOf } from '../../main/shared/merge/auto-merge.ts';
import type { Version } from '../../main/shared/merge/versions.ts';
import { casesIn, gitConflictsIn, type MergeCase } from './real-merges/cases.ts';
import { figure, printTable } from './results.ts';

const CLONES = join(import.meta.dirname, '../../.cache/real-merges');

interface Score {
  readonly gitQuestions: number;
  readonly questions: number;
  readonly isAsCommitted: boolean;
}

const COLUMNS: Readonly<Record<string, (score: Score) => number | boolean>> = {
  merges: () => 1,
  'git asks in': ({ gitQuestions }) => gitQuestions > 0,
  'Ringleaf asks in': ({ questions }) => questions > 0,
  "git's questions": ({ gitQuestions }) => gitQuestions,
  "Ringleaf's questions": ({ questions }) => questions,
  'merged as committed': ({ isAsCommitted }) => isAsCommitted,
  'merged otherwise': ({ questions, isAsCommitted }) => questions === 0 && !isAsCommitted,
};

function versionOf(value: string, index: number): Version {
  return { dot: `a:${index}`, value, deleted: false, encoding: 'utf8', contentType: 'text/markdown' };
}

function withoutSpacing(text: string): string {
  return text
    .split('\n')
    .flatMap((line) => line.trimEnd() || [])
    .join('\n');
}

function scoreOf(merge: MergeCase, scratch: string): Score {
  const gitQuestions = gitConflictsIn(merge, scratch);
  const [versions, base] = [merge.versions.map(versionOf), versionOf(merge.base, 2)];
  const merged = autoMerge(versions, base);
  if (merged === undefined) {
    const asked = automaticModelOf(versions, base, [], []).decisions.filter(({ verdict }) => verdict.state !== 'auto');
    return {
      gitQuestions,
      questions: new Set(asked.map(({ id, cause }) => cause?.id ?? id)).size,
      isAsCommitted: false,
    };
  }
  const isAsCommitted = withoutSpacing(merged.value) === withoutSpacing(merge.committed);
  if (!isAsCommitted) console.log(`Merged otherwise: ${merge.id}`);
  return { gitQuestions, questions: 0, isAsCommitted };
}

function rowOf(name: string, scores: readonly Score[]): readonly string[] {
  return [
    name,
    ...Object.values(COLUMNS).map((count) => figure(scores.reduce((sum, one) => sum + Number(count(one)), 0))),
  ];
}

function main(named: readonly string[]): number {
  const clones = existsSync(CLONES) ? readdirSync(CLONES).map((name) => join(CLONES, name)) : [];
  const repositories = named.length > 0 ? named : clones;
  if (repositories.length === 0) {
    console.error('Name a git repository, or clone some into .cache/real-merges.');
    return 1;
  }
  const scratch = mkdtempSync(join(tmpdir(), 'ringleaf-real-merges-'));
  try {
    const results = repositories.map((path) => ({
      name: basename(resolve(path)),
      scores: Array.from(casesIn(path), (merge) => scoreOf(merge, scratch)),
    }));
    printTable('real-merges', [
      ['repository', ...Object.keys(COLUMNS)],
      ...results.map(({ name, scores }) => rowOf(name, scores)),
      rowOf(
        'all',
        results.flatMap(({ scores }) => scores),
      ),
    ]);
    return 0;
  } finally {
    rmSync(scratch, { recursive: true });
  }
}

process.exitCode = main(process.argv.slice(2));
