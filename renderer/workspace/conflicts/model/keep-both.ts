/** Computes the result of "Keep both". */
import { isEmptyValue, joinCell, splitCell } from '../../../../main/shared/fields/column-types.ts';
import { fieldKindOfValue } from '../../../../main/shared/fields/kinds.ts';
import {
  cellKey,
  cellOf,
  joinedOf,
  type Cell,
  type Combination,
  type Decision,
} from '../../../../main/shared/merge/decision.ts';
import { isArray, type Json } from '../../../../main/shared/merge/json-value.ts';
import { unionKeepsRuns, unionOf } from '../../../../main/shared/merge/list-merge.ts';
import { isBlankLine, isItem } from '../../../../main/shared/merge/outline.ts';
import { splitLinesWithEndings } from '../../../../main/shared/merge/text-diff.ts';
import { isItemDecision, type ChecklistDecision } from '../checklists/items.ts';
import { phrasingOf, withAllChanges } from '../passages/phrases.ts';
import type { RowDecision } from '../tabular/row-decision.ts';

/** Combines texts, or unites lists. Returns `undefined` if the field's kind allows neither, or a sentence would double. */
export function bothOf(decision: ChecklistDecision & RowDecision): Cell | undefined {
  const { kind, base, cells, verdict } = decision;
  if ((kind !== 'field' && kind !== 'text') || decision.checklist === 'structure') return undefined;
  if (decision.wholeRuns !== undefined) return decision.wholeRuns;
  if (decision.cause !== undefined) return decision.cause.kind === 'json' ? undefined : joinedOf(verdict);
  if (decision.tabular !== undefined)
    return verdict.state === 'choose' || verdict.rule === 'parts-changed' ? joinedOf(verdict) : undefined;
  const baseKey = base === undefined ? undefined : cellKey(base);
  const distinct = new Map(cells.map((cell) => [cellKey(cell), cell]));
  const changed = [...distinct].flatMap(([key, cell]) => (cell.is === 'value' && key !== baseKey ? [cell.value] : []));
  if (changed.length < 2) return undefined;
  const joined = joinedOf(verdict);
  if (isItemDecision(decision)) return joined;
  if (kind === 'text') return joined ?? (changed.every(isString) ? bothTexts(decision, changed) : undefined);
  return bothValues(decision, changed);
}

function bothValues(decision: Decision, changed: readonly Json[]): Cell | undefined {
  const { verdict, declared } = decision;
  const joined = joinedOf(verdict);
  const values = changed.filter((value) => !isEmptyValue(value));
  const allows = (combination: Combination): boolean =>
    values.every((value) => (declared?.combination ?? fieldKindOfValue(value).combination?.(value)) === combination);
  if (values.length < 2) return undefined;
  if (values.every(isString) && allows('join')) return joined ?? bothTexts(decision, values);
  if (declared?.combination === 'union') {
    const lists = values.map((value) => splitCell(declared.spec, value)).filter((list) => list !== undefined);
    return lists.length < values.length ? undefined : (joined ?? cellOf(joinCell(declared.spec, unionOf(lists))));
  }
  return values.every(isArray) && allows('union') ? (joined ?? bothLists(decision, values)) : undefined;
}

/** Outside a column of several values, a union must not split a run or hide the spelling of a number. */
function bothLists({ base }: Decision, lists: readonly (readonly Json[])[]): Cell | undefined {
  const before = base?.is === 'value' ? base : undefined;
  const isSafe = before?.isLiteral !== true && unionKeepsRuns(before?.value ?? [], lists);
  return isSafe ? cellOf(unionOf(lists)) : undefined;
}

/** Applies all changes to one text. If they overlap, only list items and texts that share no words are concatenated. */
function bothTexts(decision: Decision, texts: readonly string[]): Cell | undefined {
  const phrasing = phrasingOf(decision);
  if (phrasing !== undefined && (phrasing.phrases.length > 1 || /[\p{L}\p{N}]/u.test(phrasing.shared.join('')))) {
    const combined = withAllChanges(phrasing);
    const areItems = texts.flatMap(splitLinesWithEndings).every((line) => isItem(line) || isBlankLine(line));
    if (combined !== undefined || !areItems) return combined;
  }
  if (decision.kind === 'text') return cellOf(texts.reduce(withLines));
  return cellOf(texts.join(texts.some((text) => text.includes('\n')) ? '\n' : ' '));
}

function isString(value: Json): value is string {
  return typeof value === 'string';
}

function withLines(text: string, next: string): string {
  return text === '' || text.endsWith('\n') ? text + next : `${text}\n${next}`;
}
