/**
 * The questions of a merge, their options and their states. A question is one decision, a start and an end, or the
 * passages of a text that have one cause. An option is one distinct value, with the versions that have it.
 *
 *   Base 4 │ S1 5 │ S2 4 │ S3 5 │ S4 7      →   5 (S1, S3) · 7 (S4) · 4 (the original, S2)
 */
import { cellKey, decisionId, sameCell, type Cell, type Decision } from '../../../../main/shared/merge/decision.ts';
import type { MergeModel } from './merge-model.ts';
import { chosenCell, needsReview, type Choice, type Choices } from './resolution.ts';

export interface Question {
  /** The id of the first decision. */
  readonly id: string;
  readonly decisions: readonly [Decision, ...Decision[]];
  /** The question has a result without the user, who may overrule it. */
  readonly isAutomatic: boolean;
}

export interface Option {
  /** One cell for each decision of the question. */
  readonly cells: readonly Cell[];
  /** Indexes of the versions with this value. Empty for an original that every version changed. */
  readonly columns: readonly number[];
  readonly isOriginal: boolean;
  /** The choices that select this option. */
  readonly choices: Choices;
}

/** `review`: the result was typed before the versions changed, and counts as open until the user confirms it. */
export type QuestionState = 'open' | 'chosen' | 'invalid' | 'review' | 'auto' | 'overruled';

export interface MergeCounts {
  readonly questions: number;
  readonly resolved: number;
  /** The automatic changes that are in the result. */
  readonly automatic: number;
  readonly overruled: number;
}

/** Changes to one question that a result lacks. */
export interface Discarded {
  readonly question: Question;
  readonly options: readonly Option[];
}

export function questionsOf({ decisions }: MergeModel): readonly Question[] {
  return decisions.flatMap((decision): Question[] => {
    const { id, period, verdict, cause } = decision;
    if (cause !== undefined) {
      if (cause.id !== id) return [];
      const others = decisions.filter((other) => other !== decision && other.cause?.id === id);
      return [{ id, decisions: [decision, ...others], isAutomatic: false }];
    }
    if (period?.end === id) return [];
    const ends = period === undefined ? [] : decisions.filter((other) => other.id === period.end);
    return [{ id, decisions: [decision, ...ends], isAutomatic: verdict.state === 'auto' }];
  });
}

/** The question about the whole value of a row's field. */
export function questionOfField(model: MergeModel, field: string): Question | undefined {
  const id = decisionId('field', [field]);
  return questionsOf(model).find(({ decisions }) => decisions.some((decision) => decision.id === id));
}

/** The options in the order of their first versions. The original, or a deletion, comes last. */
export function optionsOf(model: MergeModel, question: Question): readonly Option[] {
  const { decisions } = question;
  const options = decisions[0].sides?.map(({ columns, isOriginal }, index) => ({
    cells: decisions.flatMap(({ sides }) => sides?.[index]?.cell ?? []),
    columns,
    isOriginal,
    choices: answer(question, { take: 'side', index }),
  }));
  const placeOf = ({ columns: [first = 0], isOriginal }: Option): number => (isOriginal ? model.columns.length : first);
  return options?.sort((a, b) => placeOf(a) - placeOf(b)) ?? variantsOf(model, question);
}

/** The distinct values exactly as the versions have them. */
function variantsOf(model: MergeModel, question: Question): readonly Option[] {
  const { decisions } = question;
  const isExistence = decisions[0].kind === 'existence';
  const original = isExistence ? [] : decisions.flatMap(({ base }) => base ?? []);
  const options = new Map<string, Option & { readonly columns: number[] }>();
  if (original.length > 0) {
    const choices = answer(question, { take: 'base' });
    options.set(keyOf(original), { cells: original, columns: [], isOriginal: true, choices });
  }
  for (const [column, { deleted, authors }] of model.columns.entries()) {
    if (deleted && !isExistence) continue;
    const cells = decisions.flatMap((decision) => decision.cells[column] ?? []);
    const choices = answer(question, { take: 'sibling', dot: authors[0].dot });
    const key = keyOf(cells);
    const option = options.get(key);
    if (option === undefined) options.set(key, { cells, columns: [column], isOriginal: false, choices });
    else option.columns.push(column);
  }
  const isLast = ({ isOriginal, cells }: Option): number => Number(isOriginal || cells[0]?.is === 'deleted');
  return [...options.values()].sort((a, b) => isLast(a) - isLast(b));
}

/** A typed or combined result selects no option, even if it equals one. */
export function isSelected(model: MergeModel, { decisions }: Question, { cells }: Option, choices: Choices): boolean {
  const results = decisions.flatMap((decision) => {
    const take = choices[decision.id]?.take;
    return take === undefined || take === 'base' || take === 'sibling' || take === 'side'
      ? (chosenCell(model, decision, choices) ?? [])
      : [];
  });
  return keyOf(results) === keyOf(cells);
}

const BY_URGENCY: readonly QuestionState[] = ['review', 'invalid', 'open', 'overruled', 'chosen'];

export function stateOf(model: MergeModel, { decisions }: Question, choices: Choices): QuestionState {
  const states = decisions.map((decision) => decisionState(model, decision, choices));
  return BY_URGENCY.find((state) => states.includes(state)) ?? 'auto';
}

export function countsOf(model: MergeModel, choices: Choices): MergeCounts {
  const { existence } = model;
  const isDeleted = existence !== undefined && chosenCell(model, existence, choices)?.is === 'deleted';
  // A deletion keeps no change, and leaves nothing else to decide.
  const questions = questionsOf(model).filter(({ id }) => !isDeleted || id === existence.id);
  const states = questions.map((question) => stateOf(model, question, choices));
  const count = (state: QuestionState): number => states.filter((other) => other === state).length;
  const [automatic, overruled] = [count('auto'), count('overruled')];
  return { questions: states.length - automatic - overruled, resolved: count('chosen'), automatic, overruled };
}

/**
 * One version's answers to the unanswered questions. A dispute among other versions stays open, because this version
 * would revert them all.
 */
export function answersFrom(model: MergeModel, choices: Choices, column: number): Choices {
  const questions = questionsOf(model);
  const changesIn = (question: Question) => optionsWith(model, question, column).filter((one) => !one.isOriginal);
  const parties = new Set(
    questions
      .filter(isDisputedElsewhere)
      .flatMap((question) => optionsOf(model, question))
      .flatMap(({ isOriginal, columns }) => (isOriginal ? [] : columns)),
  );
  // Among more than two authors, it is unknown whose change depends on whose.
  const takesPart = parties.size <= 2 && parties.has(column);
  return choicesOf(
    questions.flatMap((question) => {
      if (question.isAutomatic || question.decisions.some(({ id }) => choices[id] !== undefined)) return [];
      // For the author of one interdependent change, the original answers the other.
      return takesPart && isDisputedElsewhere(question) ? optionsWith(model, question, column) : changesIn(question);
    }),
  );
}

/** The choices that make one version the whole result. */
export function wholeVersion(model: MergeModel, column: number): Choices {
  const variants = questionsOf(model).flatMap((question) => variantsOf(model, question));
  return choicesOf(variants.filter(({ columns }) => columns.includes(column)));
}

/** The other versions' changes that `wholeVersion` drops. */
export function discardedBy(model: MergeModel, column: number): readonly Discarded[] {
  return questionsOf(model).flatMap((question) => {
    const options = variantsOf(model, question).filter((one) => !one.isOriginal && !one.columns.includes(column));
    return options.length === 0 ? [] : [{ question, options }];
  });
}

function decisionState(model: MergeModel, decision: Decision, choices: Choices): QuestionState {
  const { verdict } = decision;
  const choice = choices[decision.id];
  if (choice === undefined) return verdict.state === 'auto' ? 'auto' : 'open';
  if (needsReview(choice)) return 'review';
  if (choice.take === 'phrases' && choice.picks.includes(null)) return 'open';
  const cell = chosenCell(model, decision, choices);
  if (cell === undefined && choice.take !== 'all') return 'invalid';
  if (verdict.state === 'choose') return 'chosen';
  return cell !== undefined && sameCell(cell, verdict.take) ? 'auto' : 'overruled';
}

function isDisputedElsewhere({ decisions: [{ verdict, period }] }: Question): boolean {
  return verdict.state === 'choose' && verdict.why === 'interdependent' && period === undefined;
}

function optionsWith(model: MergeModel, question: Question, column: number): readonly Option[] {
  return optionsOf(model, question).filter(({ columns }) => columns.includes(column));
}

export function answer({ decisions }: Question, choice: Choice): Choices {
  return Object.fromEntries(decisions.map(({ id }) => [id, choice]));
}

function choicesOf(options: readonly Option[]): Choices {
  return Object.fromEntries(options.flatMap(({ choices }) => Object.entries(choices)));
}

function keyOf(cells: readonly Cell[]): string {
  return cells.map(cellKey).join('\n');
}
