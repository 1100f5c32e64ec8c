/** Decides how a column's value is shown. It runs for every visible cell while a table scrolls. */
import type { ColumnSpec, KeyName } from '../../../../main/contract/index.ts';
import { choiceColour, renamedValue, withCurrentChoices } from '../../../../main/shared/columns/choices.ts';
import { isEmptyValue, columnTypeOf, baseOf } from '../../../../main/shared/fields/column-types.ts';
import { formatValue } from '../../../../main/shared/fields/kinds.ts';
import { FormulaError } from '../../../../main/shared/formula/formula-error.ts';
import { linksIn, type FieldLink } from '../../../../main/shared/links/field-links.ts';
import { isRecordId } from '../../../../main/shared/record-id.ts';
import type { LinkedRecords } from '../linked-records.svelte.ts';
import { t } from '../messages.ts';
import { currentPerson } from '../../../client/people.ts';

/** `text` is the value as plain text. */
export type ValueView = { readonly text: string } & (
  | { readonly shape: 'text' | 'count' | 'person' | 'loading' }
  /** A value that does not fit, a broken link, or the error of a formula. */
  | { readonly shape: 'marked'; readonly reason: string }
  | { readonly shape: 'tick'; readonly isTicked: boolean }
  | { readonly shape: 'chips'; readonly chips: readonly Chip[] }
  | { readonly shape: 'people'; readonly names: readonly string[] }
  | { readonly shape: 'link'; readonly record: KeyName }
  | { readonly shape: 'files'; readonly files: readonly FieldLink[] }
);

export interface Chip {
  readonly text: string;
  /** A CSS colour. */
  readonly tint: string;
}

export type Links = Pick<LinkedRecords, 'get' | 'titleOf'>;

const LOADING: ValueView = { shape: 'loading', text: '…' };
const DEPTH_MAX = 20;

/** @param value The stored value, or the result of a formula. */
export function valueView(value: unknown, spec: ColumnSpec | undefined, links: Links): ValueView {
  if (value instanceof FormulaError) return errorView(value);
  if (spec === undefined) return undeclaredView(value, links);
  const type = columnTypeOf(spec);
  const isEmpty = isEmptyValue(value);
  const fits = spec.kind === 'link' ? isEmpty || isId(value) : type.fits(value);
  if (!fits)
    return { shape: 'marked', text: misfitText(withCurrentChoices(spec, value), spec, links), reason: type.misfit() };
  if (baseOf(spec.kind) === 'boolean') return tickView(value === true);
  const text = type.format(value);
  if (isEmpty && spec.kind !== 'count') return { shape: 'text', text };
  switch (spec.kind) {
    case 'count':
      return { shape: 'count', text };
    case 'person': {
      const names = type.filterValues(renamedValue(value, currentPerson));
      return names.length > 1
        ? { shape: 'people', text: names.join(', '), names }
        : { shape: 'person', text: names.join() };
    }
    case 'choice':
    case 'choices':
      return { shape: 'chips', text, chips: type.filterValues(value).map((choice) => chipOf(spec, choice)) };
    case 'link':
      return linkView(text, links);
    case 'file':
      return { shape: 'files', text, files: linksIn(String(value)) };
    default:
      return { shape: 'text', text };
  }
}

/** Cuts a long text, but never within a surrogate pair. */
export function truncateValueView(view: ValueView, charsMax: number): ValueView {
  return view.text.length <= charsMax
    ? view
    : { ...view, text: `${view.text.slice(0, charsMax).replace(/\p{Cs}$/u, '')}…` };
}

function errorView(error: FormulaError): ValueView {
  return error.code === 'loading' ? LOADING : { shape: 'marked', text: error.short, reason: error.message() };
}

function undeclaredView(value: unknown, links: Links): ValueView {
  if (typeof value === 'boolean') return tickView(value);
  return isId(value) && links.get(value) ? linkView(value, links) : { shape: 'text', text: wordsOf(value, 0) };
}

function misfitText(value: unknown, spec: ColumnSpec, links: Links): string {
  return typeof value === 'object' || isId(value)
    ? undeclaredView(value, links).text
    : columnTypeOf(spec).format(value);
}

/** Spells out lists and objects, as in `name: Lamp, sizes: (1, 2)`. */
function wordsOf(value: unknown, depth: number): string {
  if (typeof value !== 'object' || value === null) return formatValue(value);
  if (depth > DEPTH_MAX) return '…';
  if (Array.isArray(value)) {
    const isLines = depth === 0 && value.some(isItem);
    return grouped(value.map((entry) => wordsOf(entry, depth + 1)).join(isLines ? '\n' : ', '), depth);
  }
  if (isItem(value)) {
    const { id: _id, text, done, ...rest } = value;
    const box = typeof done === 'boolean' ? (done ? '☑' : '☐') : wordsOf(done, depth + 1);
    return `${box} ${text} ${Object.keys(rest).length > 0 ? wordsOf(rest, depth + 1) : ''}`.trimEnd();
  }
  return grouped(
    Object.entries(value)
      .map(([name, entry]) => `${name}: ${wordsOf(entry, depth + 1)}`)
      .join(', '),
    depth,
  );
}

function grouped(words: string, depth: number): string {
  return depth === 0 ? words : `(${words})`;
}

/** Whether the value is an item of a checklist. */
function isItem(value: unknown): value is { readonly id?: unknown; readonly text: string; readonly done: unknown } {
  return (
    typeof value === 'object' && value !== null && 'done' in value && 'text' in value && typeof value.text === 'string'
  );
}

function tickView(isTicked: boolean): ValueView {
  return { shape: 'tick', text: formatValue(isTicked), isTicked };
}

function chipOf(spec: ColumnSpec, text: string): Chip {
  return { text, tint: `var(--member-${choiceColour(spec, text) ?? 1})` };
}

function isId(value: unknown): value is string {
  return typeof value === 'string' && isRecordId(value);
}

function linkView(id: string, links: Links): ValueView {
  const record = links.get(id);
  if (record === undefined) return LOADING;
  if (record === null) return { shape: 'marked', text: t('linkGone'), reason: t('linkGoneReason') };
  return { shape: 'link', text: links.titleOf(record), record: { bucket: record.bucket, key: record.key } };
}
