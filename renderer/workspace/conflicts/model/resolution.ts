/** The user's choices in a merge: a pure reducer with undo. */
import * as v from 'valibot';
import type { ColumnSpec } from '../../../../main/contract/index.ts';
import { columnTypeOf, type ColumnType } from '../../../../main/shared/fields/column-types.ts';
import { fieldKindOfValue, isColumnKind } from '../../../../main/shared/fields/kinds.ts';
import { systemNotation } from '../../../../main/shared/fields/notation.ts';
import { valueJson, valueText } from '../../../../main/shared/meaning/values.ts';
import { itemText } from '../../../../main/shared/merge/array-rows.ts';
import { cellOf, type Cell, type Decision } from '../../../../main/shared/merge/decision.ts';
import { parseLossless, type Json } from '../../../../main/shared/merge/json-value.ts';
import { isItemDecision, itemIn, typedItem } from '../checklists/items.ts';
import { pickedCell } from '../passages/phrases.ts';
import { sourceRows } from '../tabular/csv-file.ts';
import { bothOf } from './keep-both.ts';
import type { MergeModel, NamedDecision } from './merge-model.ts';
import { columnByDot } from './siblings.ts';

export const choiceSchema = v.variant('take', [
  v.strictObject({ take: v.picklist(['base', 'sum', 'both', 'all']) }),
  v.strictObject({ take: v.literal('sibling'), dot: v.string() }),
  v.strictObject({ take: v.literal('side'), index: v.number() }),
  v.strictObject({ take: v.literal('phrases'), picks: v.array(v.nullable(v.number())) }),
  v.strictObject({
    take: v.literal('edit'),
    text: v.string(),
    json: v.optional(v.string()),
    /** The tick of a checklist item. */
    done: v.optional(v.boolean()),
    review: v.optional(v.literal(true)),
  }),
]);

/**
 * `all` applies to binary values only, and keeps each version under its own key. An `edit` has `json` if its text alone
 * does not give the value: it was picked, or typed as `tomorrow`. It has `review` if the versions have changed since.
 */
export type Choice = v.InferOutput<typeof choiceSchema>;
export type Choices = Readonly<Record<string, Choice>>;

export interface Resolution {
  readonly choices: Choices;
  /** Undo history, oldest first. */
  readonly past: readonly Choices[];
  /** The id of the decision being edited. Consecutive keystrokes in it form one undo step. */
  readonly typing: string | null;
  /** Typed results whose question no longer exists. */
  readonly unplaced: readonly { readonly label: string; readonly text: string }[];
}

export type Action =
  | { readonly type: 'choose'; readonly id: string; readonly choice: Choice }
  /** Several choices as one undo step. */
  | { readonly type: 'choose-all'; readonly choices: Choices }
  /** Resets decisions to their automatic results, or to undecided. */
  | { readonly type: 'reset'; readonly ids: readonly string[] }
  /** Accepts typed results that were marked for review. */
  | { readonly type: 'confirm'; readonly ids: readonly string[] }
  | { readonly type: 'undo' };

const UNDO_MAX = 100;

export const UNTOUCHED: Resolution = { choices: {}, past: [], typing: null, unplaced: [] };

export function reduce(state: Resolution, action: Action): Resolution {
  switch (action.type) {
    case 'choose': {
      const typing = action.choice.take === 'edit' && !isPicked(action.choice) ? action.id : null;
      const past = typing !== null && typing === state.typing ? state.past : remember(state);
      return { ...state, choices: { ...state.choices, [action.id]: action.choice }, past, typing };
    }
    case 'choose-all':
      return withChoices(state, action.choices);
    case 'confirm':
      return withChoices(state, confirmed(state.choices, action.ids));
    case 'reset':
      return without(state, action.ids);
    case 'undo': {
      const last = state.past.at(-1);
      return last === undefined ? state : { ...state, choices: last, past: state.past.slice(0, -1), typing: null };
    }
  }
}

/** The result of a decision; `undefined` if it is open or its edit is invalid. */
export function chosenCell(model: MergeModel, decision: NamedDecision, choices: Choices): Cell | undefined {
  const choice = choices[decision.id];
  if (choice === undefined) return decision.verdict.state === 'auto' ? decision.verdict.take : undefined;
  switch (choice.take) {
    case 'base':
      return decision.base;
    case 'sibling':
      return fromSibling(decision, decision.cells[columnByDot(model.columns, choice.dot)]);
    case 'side':
      return decision.sides?.[choice.index]?.cell;
    case 'sum':
      return decision.sum === undefined
        ? undefined
        : cellOf(decision.numberFormat?.write(decision.sum) ?? decision.sum);
    case 'both':
      return bothOf(decision);
    case 'phrases':
      return pickedCell(decision, choice.picks);
    case 'edit':
      if (!isEditable(decision)) return undefined;
      if (isItemDecision(decision)) return cellOf(typedItem(decision, choice));
      return choice.json === undefined ? parseEdit(decision, choice.text) : jsonCell(choice.json);
    case 'all':
      return undefined;
  }
}

export function needsReview(choice: Choice | undefined): boolean {
  return choice?.take === 'edit' && choice.review === true;
}

/** Whether the user can give a result that no version has. */
export function isEditable({ kind, checklist, cause, tabular }: NamedDecision): boolean {
  if (tabular === 'spelling') return false;
  // One typed value cannot answer for several entries of a list.
  if (kind === 'field' && cause !== undefined) return false;
  return kind !== 'existence' && kind !== 'whole' && kind !== 'order' && checklist !== 'structure';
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
  const isShared = other === undefined && isColumnKind(kind) && kind !== 'text';
  return isShared ? { field: '', label: '', kind } : undefined;
}

function valuesOf({ base, cells }: Decision): readonly Json[] {
  return [base, ...cells].flatMap((cell) => (cell?.is === 'value' && cell.value !== null ? [cell.value] : []));
}

/** The text for editing a cell: the input of its column, the raw string if all variants are strings, or else JSON. */
export function editText(decision: Decision, cell: Cell | undefined): string {
  if (isItemDecision(decision)) return itemText(itemIn(cell) ?? {}) ?? '';
  if (cell?.is !== 'value' || (cell.value === null && isEditedAsText(decision))) return '';
  const spec = inputSpecOf(decision);
  if (spec !== undefined) return valueText(cell.value, spec, systemNotation());
  return isEditedAsText(decision) && typeof cell.value === 'string' ? cell.value : JSON.stringify(cell.value, null, 2);
}

/** Returns `undefined` if the text does not fit the column, if it must be JSON and is not, or if the decision is not editable. */
export function parseEdit(decision: Decision, text: string): Cell | undefined {
  if (!isEditable(decision) || isAddition(decision, text) || hasUnclosedQuote(decision, text)) return undefined;
  if (decision.kind === 'text') return cellOf(asLines(decision, text));
  const spec = inputSpecOf(decision);
  if (spec === undefined && isEditedAsText(decision)) return cellOf(text);
  // Only a declared column limits the value. Any other field also takes JSON.
  const isOpen = spec === undefined || decision.declared === undefined;
  const json = (spec && valueJson(text, spec, { notation: systemNotation() })) ?? (isOpen ? text : undefined);
  return json === undefined ? undefined : jsonCell(json);
}

/** Gives a typed passage the line endings of its versions, so that it does not run into the next line. */
function asLines(decision: Decision, text: string): string {
  const versions = valuesOf(decision).filter((value): value is string => typeof value === 'string' && value !== '');
  const lacksEnd = text !== '' && !text.endsWith('\n') && versions.every((version) => version.endsWith('\n'));
  const lines = lacksEnd ? `${text}\n` : text;
  return versions[0]?.includes('\r\n') === true ? lines.replaceAll(/\r?\n/g, '\r\n') : lines;
}

/** `+5` adds in a cell. A merge refuses it, because each version has another number. */
export function isAddition(decision: Decision, text: string): boolean {
  return inputTypeOf(decision)?.filter === 'numbers' && text.trimStart().startsWith('+');
}

/** In a CSV file, such a quote would swallow the following rows. */
export function hasUnclosedQuote({ enclosure }: NamedDecision, text: string): boolean {
  return enclosure?.is === 'csv' && sourceRows(text, enclosure.separator).some((row) => row.hasStrayQuote);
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
  if (isItemDecision(decision)) return true;
  if (decision.kind === 'text' || decision.kind === 'type' || inputTypeOf(decision) !== undefined) return true;
  const isText = decision.declared?.combination === 'join';
  return valuesOf(decision).every((value) => (isText ? typeof value !== 'object' : typeof value === 'string'));
}

function fromSibling(decision: Decision, cell: Cell | undefined): Cell | undefined {
  return cell?.is === 'deleted' && decision.kind !== 'existence' ? undefined : cell;
}

function withChoices(state: Resolution, choices: Choices): Resolution {
  if (Object.keys(choices).length === 0) return state;
  return { ...state, choices: { ...state.choices, ...choices }, past: remember(state), typing: null };
}

function confirmed(choices: Choices, ids: readonly string[]): Choices {
  return Object.fromEntries(
    ids.flatMap((id) => {
      const choice = choices[id];
      if (choice?.take !== 'edit') return [];
      const { review, ...accepted } = choice;
      return review ? [[id, accepted]] : [];
    }),
  );
}

function without(state: Resolution, ids: readonly string[]): Resolution {
  const gone = new Set(ids);
  const kept = Object.entries(state.choices).filter(([id]) => !gone.has(id));
  if (kept.length === Object.keys(state.choices).length) return state;
  return { ...state, choices: Object.fromEntries(kept), past: remember(state), typing: null };
}

function remember({ past, choices }: Resolution): readonly Choices[] {
  return [...past, choices].slice(-UNDO_MAX);
}
