/**
 * Gives a checklist one decision for each changed item. A tick applies to the text that its author saw, so people
 * choose among whole items. An item that merges automatically keeps the result that a member would write.
 */
import { itemText, rowsById } from '../../../../main/shared/merge/array-rows.ts';
import { ABSENT, cellOf, DELETED_CELL, joinedOf, sameCell } from '../../../../main/shared/merge/decision.ts';
import type { Cell, Decision, Verdict } from '../../../../main/shared/merge/decision.ts';
import { buildJson, decisionsIn, type Tree } from '../../../../main/shared/merge/json-merge.ts';
import { parseSource } from '../../../../main/shared/merge/json-source.ts';
import { isObject, member, type JsonObject } from '../../../../main/shared/merge/json-value.ts';
import { isFullyAutomatic, type MergeModel } from '../../../../main/shared/merge/merge-model.ts';
import type { Column, MergeInput } from '../../../../main/shared/merge/versions.ts';
import { visible } from '../../../../main/shared/visible.ts';
import { rowsOf } from '../../../content/forms/checklist.ts';
import { itemSides } from './item-sides.ts';
import type { ChecklistDecision } from './items.ts';
import { t } from './messages.ts';

const NAME_CHARS_MAX = 60;

export function isChecklistMerge({ kind, columns }: MergeInput): boolean {
  return kind === 'json' && columns.every((column) => column.deleted || isChecklist(column));
}

/** @param modelOf Builds the model that has one decision for each field. */
export function checklistModel<C extends Column>(
  input: MergeInput<C>,
  modelOf: (input: MergeInput<C>) => MergeModel<C>,
): MergeModel<C> {
  const { base, ...withoutBase } = input;
  const byField = modelOf(input);
  // Choosing from an original whose items are malformed would not give a checklist.
  const isMalformed = base !== undefined && listOf(base) !== undefined && !isChecklist(base);
  const model = isMalformed && !isFullyAutomatic(byField) ? modelOf(withoutBase) : byField;
  if (model.body.kind !== 'json') return model;
  const root = model.body.tree;
  const tree: Tree =
    root.is === 'object'
      ? {
          ...root,
          members: root.members.map(([name, child]) => [name, name === 'items' ? byItem(child, [name], model) : child]),
        }
      : byItem(root, [], model);
  const contentType = model.contentType && asStructure(model.contentType);
  const decisions = [model.existence, contentType, ...decisionsIn(tree)].filter((one) => one !== undefined);
  return { ...model, body: { kind: 'json', tree }, decisions, ...(contentType && { contentType }) };
}

function isChecklist({ value }: Column): boolean {
  const parsed = parseSource(value);
  return 'root' in parsed && rowsOf(parsed.root) !== undefined;
}

function listOf({ json }: Column): Column['json'] {
  return isObject(json) ? member(json, 'items') : json;
}

function asStructure(decision: Decision): ChecklistDecision {
  return { ...decision, checklist: 'structure' };
}

function byItem(tree: Tree, path: readonly string[], { base, columns }: MergeInput): Tree {
  if (tree.is === 'decision') return { ...tree, decision: asStructure(tree.decision) };
  if (tree.is !== 'rows') return tree;
  const lists = [base, ...columns].map((version) => version && rowsById(listOf(version) ?? null));
  const [before, ...versions] = lists;
  const itemNames = new Map(
    [...tree.rows.keys()].map((id) => [id, nameOf(lists.map((items) => items?.get(id)).filter(isObject))]),
  );
  const rows = [...tree.rows].map(([id, row]): [string, Tree] => {
    if (row.is === 'settled') return [id, row];
    const cells = versions.map((items) => (items === undefined ? DELETED_CELL : cellOf(items.get(id))));
    const original = base && cellOf(before?.get(id));
    const decision: ChecklistDecision = {
      id: `field${JSON.stringify([...path, `#${id}`])}`,
      kind: 'field',
      checklist: 'item',
      label: itemNames.get(id) ?? '',
      cells,
      verdict: verdictOf(row, original, cells),
      ...(original && { base: original }),
    };
    return [id, { is: 'decision', decision: { ...decision, ...itemSides(row, decision) } }];
  });
  const order: ChecklistDecision | undefined = tree.order && { ...tree.order, label: t('order'), itemNames };
  return { ...tree, rows: new Map(rows), ...(order && { order }) };
}

function nameOf(versions: readonly JsonObject[]): string {
  const text = versions.map((item) => itemText(item)?.trim()).find(Boolean) ?? t('untitled');
  const name = text
    .slice(0, NAME_CHARS_MAX)
    .replace(/[\s\p{Cs}]+/gu, ' ')
    .trim();
  return visible(text.length > NAME_CHARS_MAX ? `${name}…` : name);
}

function verdictOf(row: Tree, base: Cell | undefined, cells: readonly Cell[]): Verdict {
  if (row.is === 'decision') return row.decision.verdict;
  if (base === undefined) return { state: 'choose', why: 'no-base' };
  const verdicts = decisionsIn(row).map(({ verdict }) => verdict);
  const joined = buildJson(row, ({ verdict }) => joinedOf(verdict) ?? ABSENT);
  if (verdicts.every((verdict) => verdict.state === 'auto')) {
    const by = [...cells.keys()].filter((column) => verdicts.some((verdict) => verdict.by.includes(column)));
    return { state: 'auto', rule: by.length === 1 ? 'one-changed' : 'parts-changed', by, take: joined };
  }
  if (verdicts.some((verdict) => verdict.state === 'choose' && verdict.why === 'same-number'))
    return { state: 'choose', why: 'same-number' };
  const canJoin =
    verdicts.every((verdict) => joinedOf(verdict) !== undefined) && !cells.some((cell) => sameCell(cell, joined));
  return { state: 'choose', why: 'changed-differently', ...(canJoin && { joined }) };
}
