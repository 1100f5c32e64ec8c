/** Splits the question about a JSON list without ids into a decision for each changed entry. */
import { cellOf, decide, decisionId, DELETED_CELL } from '../../../../main/shared/merge/decision.ts';
import type { Cause, Cell, Decision, Verdict } from '../../../../main/shared/merge/decision.ts';
import type { Tree } from '../../../../main/shared/merge/json-merge.ts';
import {
  canonical,
  isArray,
  isObject,
  jsonObjectFromEntries,
  member,
} from '../../../../main/shared/merge/json-value.ts';
import type { Json } from '../../../../main/shared/merge/json-value.ts';
import { modelWithBody, type MergeModel } from '../../../../main/shared/merge/merge-model.ts';
import type { Column } from '../../../../main/shared/merge/versions.ts';
import { rowTitle, type RowDecision } from './row-decision.ts';
import type { Row } from './row-origins.ts';
import { alignRows, cellChanges, changersOf, rowsIn, type Dispute, type Slot } from './row-slots.ts';

interface Entry extends Row {
  readonly value: Json;
}

export function withListsSplit<C extends Column>(model: MergeModel<C>): MergeModel<C> {
  if (model.body.kind !== 'json') return model;
  const isFile = /\.json$/i.test(model.key ?? '');
  return modelWithBody(model, { kind: 'json', tree: splitLists(model.body.tree, isFile) });
}

/** @param splitsTexts Also splits lists of texts. In a table's row, such a list is one cell. */
function splitLists(tree: Tree, splitsTexts: boolean): Tree {
  if (tree.is === 'object')
    return { ...tree, members: tree.members.map(([name, child]) => [name, splitLists(child, splitsTexts)]) };
  if (tree.is === 'rows')
    return { ...tree, rows: new Map([...tree.rows].map(([id, row]) => [id, splitLists(row, splitsTexts)])) };
  return (tree.is === 'decision' ? byEntry(tree.decision, splitsTexts) : undefined) ?? tree;
}

function byEntry(list: Decision, splitsTexts: boolean): Tree | undefined {
  if (list.verdict.state === 'auto' || list.verdict.why !== 'changed-differently' || list.declared) return undefined;
  // The entries are compared by value, which would hide a new spelling of a number.
  if (list.base?.is === 'value' && list.base.isLiteral === true) return undefined;
  const base = entriesIn(list.base);
  const versions = list.cells.map((cell) => (cell.is === 'deleted' ? base : entriesIn(cell)));
  if (base === undefined || !versions.every((entries) => entries !== undefined)) return undefined;
  const path = JSON.parse(list.id.slice(list.kind.length)) as string[];
  const { slots, disputes } = alignRows(base, versions, { keepsRuns: true });
  if (list.wholeRuns !== undefined && disputes.size === 0) return undefined;
  const hasTexts = slots.flatMap(rowsIn).some(({ value }) => typeof value === 'string');
  const narrows = disputes.size > 0 && slots.some((slot) => !disputes.has(slot) && changersOf(slot).length > 0);
  // Texts may be positional, such as a first and a last name, so their question is narrowed but never removed.
  if (hasTexts && !(splitsTexts && narrows)) return undefined;
  const causes = new Map<Dispute<Entry>, Cause>();
  const insertions = new Set([...new Set(disputes.values())].filter((one) => one.slots.every((slot) => !slot.base)));
  let inserted = 0;
  const rows = slots.map((slot): [string, Tree] => {
    inserted = slot.base === undefined ? inserted + 1 : 0;
    const id = decisionId('field', [...path, `@${slot.at}+${inserted}`]);
    const before = cellOf(slot.base?.value);
    const cells = list.cells.map(({ is }, version) =>
      is === 'deleted' ? DELETED_CELL : cellOf(slot.rows[version]?.value),
    );
    const verdict = decide(before, cells);
    if (verdict === 'same') return [id, { is: 'settled', cell: before }];
    const [dispute, title] = [disputes.get(slot), titleOf(slot)];
    if (dispute !== undefined && dispute.slots.length > 1 && !causes.has(dispute))
      causes.set(dispute, { id, kind: 'line', line: title });
    const cause = dispute && causes.get(dispute);
    const decision: RowDecision = {
      id,
      kind: 'field',
      tabular: 'entry',
      label: path.length === 0 ? title : `${list.label} › ${title}`,
      base: before,
      cells,
      verdict: dispute === undefined ? verdict : verdictOf(slot, dispute, insertions.has(dispute)),
      ...(cause && { cause }),
    };
    return [id, { is: 'decision', decision }];
  });
  return { is: 'rows', rows: new Map(rows), seed: rows.map(([id]) => id), lists: [], held: true };
}

/** A row is an object, a text, or an array with a text. Numbers may have a meaning only together, as coordinates do. */
function entriesIn(cell: Cell | undefined): readonly Entry[] | undefined {
  const isRow = (entry: Json): boolean =>
    typeof entry === 'string' || isObject(entry) || (isArray(entry) && entry.some(isText));
  if (cell?.is !== 'value' || !isArray(cell.value) || !cell.value.every(isRow)) return undefined;
  return cell.value.map((value) => {
    const content = canonical(value);
    const parts = membersOf(typeof value === 'string' ? value.match(/[\p{L}\p{N}]+/gu) : value);
    const cells = new Map(parts.map(([name, inner]) => [name, canonical(inner)]));
    return { value, content, name: content, cells };
  });
}

function titleOf(slot: Slot<Entry>): string {
  const text = membersOf(rowsIn(slot)[0]?.value)
    .map(([, value]) => value)
    .find(isText);
  return rowTitle(text, slot.at);
}

/** Offers "Keep both" if the versions only inserted entries, or edited different members of one object. */
function verdictOf(slot: Slot<Entry>, dispute: Dispute<Entry>, isInsertion: boolean): Verdict {
  const verdict = { state: 'choose', why: dispute.why } as const;
  if (isInsertion) return { ...verdict, joined: cellOf(rowsIn(slot)[0]?.value) };
  const edited = [...(cellChanges(dispute) ?? [])];
  const areApart = edited.length > 1 && edited.every(([, entries]) => entries.length === 1);
  if (!areApart || !rowsIn(slot).every(({ value }) => isObject(value))) return verdict;
  const members = new Map(membersOf(slot.base?.value));
  for (const [name, [{ value }]] of edited) {
    const inner = isObject(value) ? member(value, name) : undefined;
    if (inner === undefined) members.delete(name);
    else members.set(name, inner);
  }
  return { ...verdict, joined: cellOf(jsonObjectFromEntries([...members])) };
}

function membersOf(value: Json | undefined): readonly (readonly [string, Json])[] {
  return typeof value === 'object' && value !== null ? Object.entries(value) : [];
}

function isText(value: Json): value is string {
  return typeof value === 'string' && value !== '';
}
