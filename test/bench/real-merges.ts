/**
 * `npm run bench -- real-merges [REPOSITORY…]`: replays the merges of git repositories, beside `git merge-file`.
 * The default is every clone in `.cache/real-merges`. Each proposed result that differs from its commit is named.
 */
import { existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { autoMerge } from '../../main/shared/merge/auto-merge.ts';
import { canonical, parseLossless } from '../../main/shared/merge/json-value.ts';
import { mergeModel } from '../../renderer/workspace/conflicts/model/merge-model.ts';
import { computeMergeOutcome } from '../../renderer/workspace/conflicts/model/outcome.ts';
import { countsOf } from '../../renderer/workspace/conflicts/model/questions.ts';
import { textReading } from '../unit/renderer/workspace/conflicts/support.ts';
import { casesIn, commonestExtension, gitConflictsIn, type MergeCase } from './real-merges/cases.ts';
import { figure, printTable } from './results.ts';

const CLONES = join(import.meta.dirname, '../../.cache/real-merges');
const KINDS = [
  { name: 'Markdown', extension: '.md', contentType: 'text/markdown' },
  { name: 'CSV', extension: '.csv', contentType: 'text/csv' },
  { name: 'JSON', extension: '.json', contentType: 'application/json' },
];

interface Score {
  readonly tookOneSide: boolean;
  /** Members leave the conflict to the window, which has no question. */
  readonly isOneClick: boolean;
  readonly gitQuestions: number;
  readonly questions: number;
  readonly isAsCommitted: boolean;
}

const COLUMNS: Readonly<Record<string, (score: Score) => number | boolean>> = {
  merges: () => 1,
  'took one side': ({ tookOneSide }) => tookOneSide,
  'git asks in': ({ gitQuestions }) => gitQuestions > 0,
  'Ringleaf asks in': ({ questions }) => questions > 0,
  "git's questions": ({ gitQuestions }) => gitQuestions,
  "Ringleaf's questions": ({ questions }) => questions,
  'one click': ({ isOneClick }) => isOneClick,
  'merged as committed': ({ isAsCommitted }) => isAsCommitted,
  'merged otherwise': ({ questions, isAsCommitted }) => questions === 0 && !isAsCommitted,
};

function withoutSpacing(text: string): string {
  const json = parseLossless(text);
  if (json !== undefined) return canonical(json);
  return text
    .split('\n')
    .flatMap((line) => line.trimEnd() || [])
    .join('\n');
}

function scoreOf(merge: MergeCase, contentType: string, scratch: string): Score {
  const read = { ...textReading(merge.base, merge.versions, contentType), key: merge.path };
  const automatic = autoMerge(read.siblings, read.base, [], [], read.key)?.value;
  const model = automatic === undefined ? mergeModel(read) : undefined;
  const questions = model === undefined ? 0 : countsOf(model, {}).questions;
  const result = model === undefined ? automatic : computeMergeOutcome(model, {}).preview;
  const isAsCommitted = questions === 0 && withoutSpacing(result ?? '') === withoutSpacing(merge.committed);
  const isOneClick = questions === 0 && automatic === undefined;
  if (questions === 0 && !isAsCommitted) console.log(`${isOneClick ? 'Offered' : 'Merged'} otherwise: ${merge.id}`);
  const tookOneSide = merge.versions.includes(merge.committed);
  return { tookOneSide, isOneClick, gitQuestions: gitConflictsIn(merge, scratch), questions, isAsCommitted };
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
    const extensions = repositories.map((path) =>
      commonestExtension(
        path,
        KINDS.map(({ extension }) => extension),
      ),
    );
    const rows = KINDS.flatMap(({ name: kind, extension, contentType }) => {
      const results = repositories
        .filter((_, at) => extensions[at] === extension)
        .map((path) => ({
          name: `${basename(resolve(path))} (${kind})`,
          scores: Array.from(casesIn(path, extension), (merge) => scoreOf(merge, contentType, scratch)),
        }));
      const total = { name: `all ${kind}`, scores: results.flatMap(({ scores }) => scores) };
      return (results.length > 1 ? [...results, total] : results).map(({ name, scores }) => rowOf(name, scores));
    });
    printTable('real-merges', [['repository', ...Object.keys(COLUMNS)], ...rows]);
    return 0;
  } finally {
    rmSync(scratch, { recursive: true });
  }
}

process.exitCode = main(process.argv.slice(2));
