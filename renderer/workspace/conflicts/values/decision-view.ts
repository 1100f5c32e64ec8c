/** Decides how the variants of a decision are shown. */
import { columnTypeOf } from '../../../../main/shared/fields/column-types.ts';
import { fieldKindOfValue } from '../../../../main/shared/fields/kinds.ts';
import { systemNotation } from '../../../../main/shared/fields/notation.ts';
import type { Cell } from '../../../../main/shared/merge/decision.ts';
import { canonical, isArray, isObject, type Json } from '../../../../main/shared/merge/json-value.ts';
import type { LinkedRecord, LinkedRecords } from '../../../content/columns/linked-records.svelte.ts';
import { namesakeDetail } from '../../../content/columns/namesakes.ts';
import { valueView, type Links, type ValueView } from '../../../content/columns/values/value-view.ts';
import { orderText } from '../checklists/item-labels.ts';
import { isDone, isItemDecision } from '../checklists/items.ts';
import type { NamedDecision } from '../model/merge-model.ts';

type LinkedTables = Links & Pick<LinkedRecords, 'columnsOf'>;

/** A literal cell is shown as it is written, because its value does not tell it from the others. */
export function cellView(cell: Extract<Cell, { is: 'value' }>, decision: NamedDecision, links: Links): ValueView {
  return cell.isLiteral === true ? { shape: 'text', text: cell.text ?? '' } : variantView(cell.value, decision, links);
}

/** A field's value is shown as its table shows it. */
export function variantView(value: Json, decision: NamedDecision, links: Links): ValueView {
  const { kind, declared, itemNames } = decision;
  if (kind === 'order' && isArray(value))
    return { shape: 'text', text: itemNames ? orderText(value, decision) : value.map(canonical).join('\n') };
  if (isItemDecision(decision) && isObject(value))
    return valueView({ ...value, done: isDone(value) }, undefined, links);
  if (kind !== 'field' && typeof value === 'string') return { shape: 'text', text: value };
  return valueView(value, declared?.spec, links);
}

/** The detail that tells a value from a variant that looks the same, such as another supplier with the same title. */
export function variantDetail(value: Json, decision: NamedDecision, links: LinkedTables): string | undefined {
  if (decision.kind !== 'field') return undefined;
  const view = variantView(value, decision, links);
  if (view.shape === 'link') return linkDetail(value, decision, links);
  const detail = detailOf(value, view, decision);
  const hasTwin = [decision.base, ...decision.cells].some((cell) => {
    if (cell?.is !== 'value' || cell.value === value) return false;
    const other = variantView(cell.value, decision, links);
    return other.text === view.text && detailOf(cell.value, other, decision) !== detail;
  });
  return hasTwin && view.text !== '' && detail !== view.text ? detail : undefined;
}

function linkDetail(value: Json, { base, cells }: NamedDecision, links: LinkedTables): string | undefined {
  const recordOf = (id: Json): LinkedRecord | null | undefined => (typeof id === 'string' ? links.get(id) : null);
  const record = recordOf(value);
  if (!record) return undefined;
  const namesakes = [base, ...cells]
    .flatMap((cell) => (cell?.is === 'value' ? (recordOf(cell.value) ?? []) : []))
    .filter((other) => links.titleOf(other) === links.titleOf(record));
  return namesakeDetail(record, namesakes, links.columnsOf(record.bucket) ?? []) || undefined;
}

function detailOf(value: Json, view: ValueView, { declared }: NamedDecision): string {
  if (view.shape === 'files') return view.files.map(({ target }) => target).join(', ');
  if (declared === undefined) return canonical(value);
  return view.shape === 'text' || view.shape === 'count'
    ? columnTypeOf(declared.spec).toInput(value, systemNotation())
    : view.text;
}

/** Whether two such values are compared word by word. */
export function isWords(value: Json | undefined): boolean {
  const kind = fieldKindOfValue(value);
  return typeof value === 'object' || (kind.name === 'text' && kind.combination?.(value) === 'join');
}
