/** The user's choices in a merge: a pure reducer with undo. */
import * as v from 'valibot';
import type { ColumnSpec } from '../../../../main/contract/index.ts';
import { columnTypeOf, type ColumnType } from '../../../../main/shared/fields/column-types.ts';
import { fieldKindOfValue } from '../../../../main/shared/fields/kinds.ts';
import { systemNotation } from '../../../../main/shared/fields/notation.ts';
import { valueJson, valueText } from '../../../../main/shared/meaning/values.ts';
import { ABSENT, cellKey, cellOf, type Cell, type Decision } from '../../../../main/shared/merge/decision.ts';
import { fingerprint } from '../../../client/fingerprint.ts';
import { parseLossless, type Json } from '../../../../main/shared/merge/json-value.ts';
import { phrasingOf, pickedCell } from '../passages/phrases.ts';
import { bothOf } from './keep-both.ts';
import type { MergeModel } from './merge-model.ts';
import { columnByDot } from './siblings.ts';

export const choiceSchema = v.variant('take', [
  v.strictObject({ take: v.picklist(['base', 'sum', 'both', 'absent', 'all']) }),
  v.strictObject({ take: v.literal('sibling'), dot: v.string() }),
  v.strictObject({ take: v.literal('phrases'), picks: v.array(v.nullable(v.number())) }),
  v.strictObject({ take: v.literal('edit'), text: v.string(), json: v.optional(v.string()) }),
]);

/**
 * `all` applies to binary values only, and keeps each version under its own key. An `edit` has `json` if its text alone
 * does not give the value: it was picked, or typed as `tomorrow`.
 */
export type Choice = v.InferOutput<typeof choiceSchema>;
export type Choices = Readonly<Record<string, Choice>>;

export interface Resolution {
  readonly choices: Choices;
  /** Undo history, oldest first. */
  readonly past: readonly Choices[];
  /** The id of the decision being edited. Consecutive keystrokes in it form one undo step. */
  readonly typing: string | null;
}

export type Action =
  | { readonly type: 'choose'; readonly id: string; readonly choice: Choice }
  /** Several choices as one undo step. */
  | { readonly type: 'choose-all'; readonly choices: Choices }
  /** Resets a decision to its automatic result, or to undecided. */
  | { readonly type: 'clear'; readonly id: string }
  | { readonly type: 'clear-all'; readonly ids: readonly string[] }
  | { readonly type: 'undo' };

const UNDO_MAX = 100;

export const UNTOUCHED: Resolution = { choices: {}, past: [], typing: null };

export function reduce(state: Resolution, action: Action): Resolution {
  switch (action.type) {
    case 'choose': {
      const typing = action.choice.take === 'edit' && !isPicked(action.choice) ? action.id : null;
      const past = typing !== null && typing === state.typing ? state.past : remember(state);
      return { choices: { ...state.choices, [action.id]: action.choice }, past, typing };
    }
    case 'choose-all':
      return { choices: { ...state.choices, ...action.choices }, past: remember(state), typing: null };
    case 'clear':
      return without(state, [action.id]);
    case 'clear-all':
      return without(state, action.ids);
    case 'undo': {
      const last = state.past.at(-1);
      return last === undefined ? state : { choices: last, past: state.past.slice(0, -1), typing: null };
    }
  }
}

/** The result of a decision; `undefined` if it is open or its edit is invalid. */
export function chosenCell(model: MergeModel, decision: Decision, choices: Choices): Cell | undefined {
  const choice = choices[decision.id];
  if (choice === undefined) return decision.verdict.state === 'auto' ? decision.verdict.take : undefined;
  switch (choice.take) {
    case 'base':
      return decision.base;
    case 'sibling':
      return fromSibling(decision, decision.cells[columnByDot(model.columns, choice.dot)]);
    case 'sum':
      return decision.sum === undefined ? undefined : cellOf(decision.sum);
    case 'both':
      return bothOf(decision);
    case 'phrases':
      return pickedCell(decision, choice.picks);
    case 'absent':
      return decision.kind === 'field' ? ABSENT : undefined;
    case 'edit':
      return choice.json === undefined ? parseEdit(decision, choice.text) : jsonCell(choice.json);
    case 'all':
      return undefined;
  }
}

/**
 * Returns the choices that select one version for every decision. For a deleted version, the only choice is to delete.
 * @param column -1 is the base.
 */
export function choicesForColumn(model: MergeModel, column: number): Choices {
  const dot = model.columns[column]?.authors[0].dot;
  const isThere = ({ kind, base, cells }: Decision): boolean =>
    column < 0 ? base !== undefined : kind === 'existence' || cells[column]?.is !== 'deleted';
  const choice: Choice | undefined =
    column < 0 ? { take: 'base' } : dot === undefined ? undefined : { take: 'sibling', dot };
  return choice === undefined ? {} : Object.fromEntries(model.decisions.filter(isThere).map(({ id }) => [id, choice]));
}

/** Whether the user can give a result that no version has. */
export function isEditable({ kind }: Decision): boolean {
  return kind !== 'existence' && kind !== 'whole' && kind !== 'order';
}

/**
 * The column that reads the typed result as its cells do; `undefined` if the result is raw text or JSON. An undeclared
 * field has the kind that all its variants share.
 */
export function inputTypeOf(decision: Decision): ColumnType | undefined {
  const spec = inputSpecOf(decision);
  return spec && columnTypeOf(spec);
}

function inputSpecOf(decision: Decision): ColumnSpec | undefined {
  const { declared } = decision;
  if (decision.kind !== 'field' || declared?.combination === 'join') return undefined;
  if (declared !== undefined) return declared.spec.kind === 'formula' ? undefined : declared.spec;
  const [kind, other] = new Set(valuesOf(decision).map((value) => fieldKindOfValue(value).name));
  const isShared = other === undefined && (kind === 'number' || kind === 'date' || kind === 'boolean');
  return isShared ? { field: '', label: '', kind } : undefined;
}

function valuesOf({ base, cells }: Decision): readonly Json[] {
  return [base, ...cells].flatMap((cell) => (cell?.is === 'value' && cell.value !== null ? [cell.value] : []));
}

/** The text for editing a cell: the input of its column, the raw string if all variants are strings, or else JSON. */
export function editText(decision: Decision, cell: Cell | undefined): string {
  if (cell?.is !== 'value' || (cell.value === null && isEditedAsText(decision))) return '';
  const spec = inputSpecOf(decision);
  if (spec !== undefined) return valueText(cell.value, spec, systemNotation());
  return isEditedAsText(decision) && typeof cell.value === 'string' ? cell.value : JSON.stringify(cell.value, null, 2);
}

/** Returns `undefined` if the text does not fit the column, if it must be JSON and is not, or if the decision is not editable. */
export function parseEdit(decision: Decision, text: string): Cell | undefined {
  if (!isEditable(decision) || isAddition(decision, text)) return undefined;
  const spec = inputSpecOf(decision);
  if (spec === undefined && isEditedAsText(decision)) return cellOf(text);
  // Only a declared column limits the value. Any other field also takes JSON.
  const isOpen = spec === undefined || decision.declared === undefined;
  const json = (spec && valueJson(text, spec, { notation: systemNotation() })) ?? (isOpen ? text : undefined);
  return json === undefined ? undefined : jsonCell(json);
}

/** `+5` adds in a cell. A merge refuses it, because each version has another number. */
export function isAddition(decision: Decision, text: string): boolean {
  return inputTypeOf(decision)?.filter === 'numbers' && text.trimStart().startsWith('+');
}

function isPicked({ text, json }: Extract<Choice, { take: 'edit' }>): boolean {
  return text === '' && json !== undefined;
}

function jsonCell(json: string): Cell | undefined {
  const value = parseLossless(json);
  return value === undefined ? undefined : { is: 'value', value, text: json };
}

/** True if the value is edited as raw text rather than as JSON. */
export function isEditedAsText(decision: Decision): boolean {
  if (decision.kind === 'text' || decision.kind === 'type' || inputTypeOf(decision) !== undefined) return true;
  const isText = decision.declared?.combination === 'join';
  return valuesOf(decision).every((value) => (isText ? typeof value !== 'object' : typeof value === 'string'));
}

/** A choice, with the fingerprints needed to check that it still applies to a later read. */
export interface Answer {
  readonly choice: Choice;
  /** Fingerprint of the decision. */
  readonly question: string;
  /** Fingerprint of the chosen value. It finds the version again after a rewrite has changed its dot. */
  readonly taken?: string;
}

export function answersOf(model: MergeModel, choices: Choices): ReadonlyMap<string, Answer> {
  const asked = model.decisions.flatMap((decision) => {
    const choice = choices[decision.id];
    if (choice === undefined) return [];
    const cell = choice.take === 'sibling' ? chosenCell(model, decision, choices) : undefined;
    return [
      [
        decision.id,
        {
          choice,
          question: decisionFingerprint(decision),
          ...(cell !== undefined && { taken: fingerprint(cellKey(cell)) }),
        },
      ] as const,
    ];
  });
  return new Map(asked);
}

/** Keeps the choices that still apply to a newer read. */
export function carryOver(before: MergeModel, after: MergeModel, { choices }: Resolution): Resolution {
  return stillAnswered(answersOf(before, choices), after);
}

/** Keeps the answers whose decision has the same id and the same variants in `after`. */
export function stillAnswered(answers: ReadonlyMap<string, Answer>, after: MergeModel): Resolution {
  const kept = after.decisions.flatMap((decision) => {
    const answer = answers.get(decision.id);
    const choice = answer?.question === decisionFingerprint(decision) ? choiceOn(after, decision, answer) : undefined;
    return choice === undefined || !isOffered(decision, choice) ? [] : [[decision.id, choice] as const];
  });
  return { choices: Object.fromEntries(kept), past: [], typing: null };
}

/** A stored "Keep both" or choice of phrases no longer applies if the field's kind does not offer it. */
export function isOffered(decision: Decision, choice: Choice | undefined): boolean {
  if (choice?.take === 'phrases') return phrasingOf(decision)?.phrases.length === choice.picks.length;
  return choice?.take !== 'both' || bothOf(decision) !== undefined;
}

/** If the chosen version was rewritten under a new dot, finds it by its value in this decision. */
function choiceOn({ columns }: MergeModel, { cells }: Decision, { choice, taken }: Answer): Choice | undefined {
  if (choice.take !== 'sibling' || columnByDot(columns, choice.dot) >= 0) return choice;
  const again = cells.findIndex((cell) => fingerprint(cellKey(cell)) === taken);
  const dot = columns[again]?.authors[0].dot;
  return dot === undefined ? undefined : { take: 'sibling', dot };
}

/** Fingerprints a decision by its base, its distinct changed values and the offered sum. */
export function decisionFingerprint({ base, cells, sum }: Decision): string {
  const before = base === undefined ? null : cellKey(base);
  const changes = new Set(cells.map(cellKey).filter((key) => key !== before));
  return fingerprint(JSON.stringify([before, [...changes].sort(), sum ?? null]));
}

function fromSibling(decision: Decision, cell: Cell | undefined): Cell | undefined {
  return cell?.is === 'deleted' && decision.kind !== 'existence' ? undefined : cell;
}

function without(state: Resolution, ids: readonly string[]): Resolution {
  const gone = new Set(ids);
  const kept = Object.entries(state.choices).filter(([id]) => !gone.has(id));
  if (kept.length === Object.keys(state.choices).length) return state;
  return { choices: Object.fromEntries(kept), past: remember(state), typing: null };
}

function remember({ past, choices }: Resolution): readonly Choices[] {
  return [...past, choices].slice(-UNDO_MAX);
}
