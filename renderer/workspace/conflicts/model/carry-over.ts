/**
 * Carries the user's choices over to newer versions of a key.
 *
 *   the question is unchanged              → the choice stays
 *   it has changed, and a result was typed → the text stays, marked for review
 *   it is gone, and a result was typed     → the text is shown apart, so that it can be copied
 *   otherwise                              → the question is asked again
 *
 * Drafts are restored by the same rules, so the earlier model is described by a snapshot that can be stored.
 */
import * as v from 'valibot';
import { ABSENT, cellKey, type Cell, type Decision } from '../../../../main/shared/merge/decision.ts';
import { splitLinesWithEndings } from '../../../../main/shared/merge/text-diff.ts';
import { textIn } from '../../../../main/shared/merge/text-merge.ts';
import { fingerprint } from '../../../client/fingerprint.ts';
import { isItemDecision, upgradeTypedItem } from '../checklists/items.ts';
import { phrasingOf } from '../passages/phrases.ts';
import { bothOf } from './keep-both.ts';
import { passagesOf, type MergeModel } from './merge-model.ts';
import { questionsOf, type Question } from './questions.ts';
import { chosenCell, type Choice, type Choices, type Resolution } from './resolution.ts';
import { columnByDot } from './siblings.ts';

const byDecision = v.array(v.tuple([v.string(), v.string()]));

export const snapshotSchema = v.object({
  /** The fingerprint of each decision. */
  questions: byDecision,
  /** Fingerprints of the values taken from versions. They find a version again after a rewrite has changed its dot. */
  taken: byDecision,
  /** The labels of the decisions with a typed result. */
  labels: byDecision,
  /** Fingerprints of the versions, if one of them is a deletion. */
  versions: v.array(v.string()),
  /** If a passage was typed: the fingerprint of the text whose lines `passages` counts. */
  original: v.string(),
  /** If a passage was typed: each decision's range of lines, and its result. */
  passages: v.array(v.object({ id: v.string(), start: v.number(), end: v.number(), text: v.string() })),
});

export type Snapshot = v.InferOutput<typeof snapshotSchema>;

export interface Carried {
  readonly resolution: Resolution;
  /** The number of choices dropped because their question changed. */
  readonly lost: number;
}

interface Range {
  readonly start: number;
  readonly end: number;
}

/** A new decision's choice, and the ids of the earlier decisions whose choices it keeps. */
interface Kept {
  readonly id: string;
  readonly choice: Choice;
  readonly from: readonly string[];
}

export function snapshotOf(model: MergeModel, choices: Choices): Snapshot {
  const { decisions } = model;
  const typed = decisions.filter(({ id }) => choices[id]?.take === 'edit');
  const { lines, ranges } = typed.some(({ kind }) => kind === 'text') ? originalOf(model) : { lines: [], ranges: [] };
  const resultOf = (decision: Decision): Cell => chosenCell(model, decision, choices) ?? originalCell(decision);
  return {
    questions: decisions.map((decision) => [decision.id, decisionFingerprint(decision)]),
    taken: decisions
      .filter(({ id }) => choices[id]?.take === 'sibling')
      .map((decision) => [decision.id, cellFingerprint(resultOf(decision))]),
    labels: typed.map(({ id, label }) => [id, label]),
    versions: versionsOf(model),
    original: fingerprint(lines.join('')),
    passages: ranges.map(({ decision, ...range }) => ({ ...range, id: decision.id, text: textIn(resultOf(decision)) })),
  };
}

/** @param after `null` if the conflict has been resolved elsewhere. */
export function carryOver(before: Snapshot, resolution: Resolution, after: MergeModel | null): Carried {
  const carry = after === null ? () => [] : carrierOf(before, resolution.choices, after);
  const kept = carry(resolution.choices);
  const keptIds = new Set(kept.flatMap(({ from }) => from));
  const dropped = Object.entries(resolution.choices).filter(([id]) => !keptIds.has(id));
  const labels = new Map(before.labels);
  const unplaced = dropped.flatMap(([id, choice]) =>
    choice.take === 'edit' && choice.text.trim() !== '' ? [{ label: labels.get(id) ?? '', text: choice.text }] : [],
  );
  const choices = choicesOf(kept);
  const past = resolution.past
    .map((step) => choicesOf(carry(step)))
    .filter((step, index, steps) => JSON.stringify(step) !== JSON.stringify(steps[index + 1] ?? choices));
  return {
    resolution: { choices, past, typing: null, unplaced: [...resolution.unplaced, ...unplaced] },
    lost: dropped.length - unplaced.length,
  };
}

/** Fingerprints of the versions that a deletion would discard. */
export function versionsOf({ existence, columns }: MergeModel): string[] {
  return existence === undefined ? [] : columns.filter((one) => !one.deleted).map(({ value }) => fingerprint(value));
}

/** Returns a function that carries over the current choices, or a step of their undo history. */
function carrierOf(before: Snapshot, current: Choices, after: MergeModel): (choices: Choices) => readonly Kept[] {
  const [fingerprints, taken] = [new Map(before.questions), new Map(before.taken)];
  const questions = questionsOf(after);
  const unchanged = new Set(
    questions.filter(({ decisions }) =>
      decisions.every((one) => fingerprints.get(one.id) === decisionFingerprint(one)),
    ),
  );
  const hasNewEdit = versionsOf(after).some((version) => !before.versions.includes(version));
  const { lines, ranges } = originalOf(after);
  const hasSameLines = fingerprint(lines.join('')) === before.original;
  const rangeOf = new Map(hasSameLines ? ranges.map((range) => [range.decision.id, range]) : []);
  // An insertion lies at the edge of both its neighbours, but only one passage may take its text.
  const successors = new Map(
    before.passages.map(({ id, start, end }) => [
      id,
      rangeOf.get(id) ?? ranges.find((range) => range.start <= start && end <= range.end),
    ]),
  );

  function sameChoice(decision: Decision, choice: Choice | undefined): Choice | undefined {
    if (choice?.take !== 'sibling') return isOffered(decision, choice) ? choice : undefined;
    let column = columnByDot(after.columns, choice.dot);
    const now = current[decision.id];
    if (now?.take === 'sibling' && now.dot === choice.dot && column < 0)
      column = decision.cells.findIndex((cell) => cellFingerprint(cell) === taken.get(decision.id));
    const version = after.columns[column];
    // A deletion covers only the edits that the user had seen.
    if (version === undefined || (version.deleted && hasNewEdit)) return undefined;
    return { take: 'sibling', dot: version.authors[0].dot };
  }

  function keep(question: Question, decision: Decision, choices: Choices): Kept | undefined {
    const { id, kind } = decision;
    const choice = upgraded(decision, choices[id]);
    // If a version is no longer a checklist, an item's text would be read as JSON.
    const isStrayItem = choice?.take === 'edit' && choice.done !== undefined && !isItemDecision(decision);
    if (isStrayItem) return undefined;
    if (unchanged.has(question)) {
      const same = sameChoice(decision, choice);
      return same && { id, choice: same, from: [id] };
    }
    if (question.isAutomatic) return undefined;
    const range = rangeOf.get(id);
    if (range !== undefined) {
      const inside = before.passages.filter((passage) => successors.get(passage.id) === range);
      return widenTyped({ ...range, id }, lines, inside, choices);
    }
    if (kind === 'text' || choice?.take !== 'edit') return undefined;
    return { id, choice: { ...choice, review: true }, from: [id] };
  }

  return (choices) =>
    questions.flatMap((question) => {
      const kept = question.decisions.flatMap((decision) => keep(question, decision, choices) ?? []);
      // Passages may have been answered separately, before they had one cause. That is no answer to their question.
      const answers = new Set(kept.map(({ choice }) => (choice.take === 'edit' ? 'edit' : JSON.stringify(choice))));
      const isWhole = kept.length === question.decisions.length && answers.size === 1;
      return isWhole || question.decisions[0].cause === undefined ? kept : [];
    });
}

function upgraded(decision: Decision, choice: Choice | undefined): Choice | undefined {
  const isJsonItem = isItemDecision(decision) && choice?.take === 'edit' && choice.done === undefined;
  return isJsonItem ? { ...choice, ...upgradeTypedItem(decision, choice.text) } : choice;
}

/**
 * A late version can widen a passage, and join it with its neighbours. If one of them was typed, the new passage gets the
 * text that the result had in those lines.
 */
function widenTyped(
  { id, start, end }: Range & { readonly id: string },
  lines: readonly string[],
  inside: Snapshot['passages'],
  choices: Choices,
): Kept | undefined {
  if (!inside.some((passage) => choices[passage.id]?.take === 'edit')) return undefined;
  const parts: string[] = [];
  let line = start;
  for (const passage of inside) {
    const choice = choices[passage.id];
    parts.push(lines.slice(line, passage.start).join(''), choice?.take === 'edit' ? choice.text : passage.text);
    line = passage.end;
  }
  const text = [...parts, lines.slice(line, end).join('')].reduce(appendLines);
  return { id, choice: { take: 'edit', text, review: true }, from: inside.map((passage) => passage.id) };
}

/** A typed passage may lack its final line break. */
function appendLines(text: string, lines: string): string {
  return text === '' || lines === '' || text.endsWith('\n') ? text + lines : `${text}\n${lines}`;
}

/** The lines that the passages are aligned to, and the range of each decision. */
function originalOf(model: MergeModel): { lines: readonly string[]; ranges: (Range & { decision: Decision })[] } {
  const lines: string[] = [];
  const ranges = passagesOf(model).flatMap((passage) => {
    const start = lines.length;
    const text = passage.is === 'settled' ? passage.text : textIn(originalCell(passage.decision));
    for (const line of splitLinesWithEndings(text)) lines.push(line);
    return passage.is === 'settled' ? [] : [{ decision: passage.decision, start, end: lines.length }];
  });
  return { lines, ranges };
}

/** Without a base, passages are aligned to the first version. */
function originalCell({ base, cells }: Decision): Cell {
  return base ?? cells.find(({ is }) => is !== 'deleted') ?? ABSENT;
}

/** "Keep both" and a choice of phrases depend on the column's kind, which can change. */
function isOffered(decision: Decision, choice: Choice | undefined): boolean {
  if (choice?.take === 'phrases') return phrasingOf(decision)?.phrases.length === choice.picks.length;
  return choice?.take !== 'both' || bothOf(decision) !== undefined;
}

/** Fingerprints a decision by its base, its distinct changed values, the offered sum or runs, its period and its sides. */
function decisionFingerprint({ base, cells, sum, wholeRuns, period, sides = [] }: Decision): string {
  const before = base === undefined ? null : cellKey(base);
  const changes = new Set(cells.map(cellKey).filter((key) => key !== before));
  return fingerprint(
    JSON.stringify([
      before,
      [...changes].sort(),
      sum ?? null,
      ...(wholeRuns ? [cellKey(wholeRuns)] : []),
      ...(period ? [period] : []),
      ...sides.map(({ cell }) => cellKey(cell)),
    ]),
  );
}

function cellFingerprint(cell: Cell): string {
  return fingerprint(cellKey(cell));
}

function choicesOf(kept: readonly Kept[]): Choices {
  return Object.fromEntries(kept.map(({ id, choice }) => [id, choice]));
}
