/** Ranks the tests that a change can affect, and picks those that fit a budget. README.md describes the method. */
import { posix } from 'node:path';
import { sum } from '../../main/shared/sum.ts';
import { findAffected, isTest } from './affected.ts';

export interface Change {
  readonly files: readonly string[];
  /** The added and removed lines. */
  readonly lines: string;
}

/** The files of each earlier commit, newest first. */
type History = readonly (readonly string[])[];

/** A commit this far back counts half as much as the newest. */
const HALF_WEIGHT_COMMITS = 100;
/** Also matches the words inside an identifier. */
const WORD = /[A-Z]?[a-z]{3,}|[A-Z]{3,}/g;
const WORD_ENDING = /(?<=...)(?:ing|e[drs]?|s)$/;

/**
 * The relevance of each affected test file, highest first. It is infinite for a changed test.
 *
 * @param sources The text of every module, by path.
 */
export function rankTests(
  sources: ReadonlyMap<string, string>,
  { files, lines }: Change,
  history: History,
): ReadonlyMap<string, number> {
  const distances = findAffected(sources, files);
  // A changed test matches itself, and would take most of every signal.
  const tests = [...sources.keys()].filter((file) => isTest(file) && !files.includes(file));
  const texts = tests.map((test) => sources.get(test) ?? '');
  const nearness = tests.map((test) => 1 / (distances.get(test) ?? Infinity));
  const byFile = scoreCoChanges(tests, files, history, (file) => file);
  const byFolder = scoreCoChanges(tests, files, history, (file) => posix.dirname(file));
  const signals = [
    toShares(byFile, 2),
    toShares(byFolder, 2),
    toShares(scoreWords(lines, texts), 4),
    toShares(scoreWords(files.join(' '), tests), 4),
    toShares(nearness, 4),
  ];
  const scores = new Map(tests.map((test, index) => [test, sum(signals.map((shares) => shares[index] ?? 0))]));
  const affected = [...distances.keys()].map((test) => [test, scores.get(test) ?? Infinity] as const);
  return new Map(affected.sort(([, a], [, b]) => b - a));
}

/** Picks relevant and cheap tests first until the budget is spent. A changed test is always picked. */
export function pickWithinBudget(
  relevance: ReadonlyMap<string, number>,
  secondsOf: (file: string) => number,
  budgetSeconds: number,
): readonly string[] {
  const tests = [...relevance].map(([file, score]) => {
    const seconds = secondsOf(file);
    // The root and the minimum keep hundreds of cheap unit tests from displacing one relevant browser test.
    return { file, seconds, priority: score / Math.sqrt(Math.max(seconds, 1)) };
  });
  const picked: string[] = [];
  let spentSeconds = 0;
  for (const { file, seconds, priority } of tests.sort((a, b) => b.priority - a.priority)) {
    if (priority < Infinity && spentSeconds + seconds > budgetSeconds) continue;
    picked.push(file);
    spentSeconds += seconds;
  }
  return picked;
}

/** How often each test changed together with the changed files' areas. Small and recent commits count most. */
function scoreCoChanges(
  tests: readonly string[],
  changed: readonly string[],
  history: History,
  areaOf: (file: string) => string,
): readonly number[] {
  const commits = history.map((files, age) => ({
    areas: new Set(files.map(areaOf)),
    edited: files.filter(isTest),
    weight: 1 / files.length / (1 + age / HALF_WEIGHT_COMMITS),
  }));
  const scores = new Map<string, number>();
  for (const area of new Set(changed.map(areaOf))) {
    const related = commits.filter(({ areas }) => areas.has(area));
    // An area that changes with every feature says less about each test.
    const churn = Math.sqrt(sum(related.map(({ weight }) => weight)));
    for (const { edited, weight } of related)
      for (const test of edited) scores.set(test, (scores.get(test) ?? 0) + weight / churn);
  }
  return tests.map((test) => scores.get(test) ?? 0);
}

/** The TF-IDF similarity of each text to the query. */
function scoreWords(query: string, texts: readonly string[]): readonly number[] {
  const documents = texts.map(countWords);
  const weights = [...countWords(query)].flatMap(([word, count]) => {
    const matches = documents.filter((words) => words.has(word)).length;
    return matches === 0 ? [] : [{ word, weight: Math.log1p(count) * Math.log(documents.length / matches) ** 2 }];
  });
  return documents.map(
    (words) =>
      sum(weights.map(({ word, weight }) => weight * Math.log1p(words.get(word) ?? 0))) / Math.sqrt(words.size || 1),
  );
}

function countWords(text: string): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const word of text.match(WORD) ?? []) {
    const stem = word.toLowerCase().replace(WORD_ENDING, '');
    counts.set(stem, (counts.get(stem) ?? 0) + 1);
  }
  return counts;
}

/** Scales scores to a sum of 1. A higher power gives more of it to the best scores. */
function toShares(scores: readonly number[], power: number): readonly number[] {
  const raised = scores.map((score) => score ** power);
  const total = sum(raised) || 1;
  return raised.map((score) => score / total);
}
