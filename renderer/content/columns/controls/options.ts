/** Builds the options that a picker offers for the typed text. */
import type { Api, ColumnSpec } from '../../../../main/contract/index.ts';
import { titleColumn } from '../../../../main/shared/columns/roles.ts';
import { toTableRow } from '../../../../main/shared/table/rows.ts';
import { foldedTitle, RowTitles, shownTitle, titleCell } from '../../../../main/shared/meaning/rows.ts';
import { languageOf } from '../../../../main/shared/content-type.ts';
import { holdsSeveral, splitCell } from '../../../../main/shared/fields/column-types.ts';
import { withoutControls } from '../../../../main/shared/fields/text-field.ts';
import { toSearchQuery } from '../../../../main/shared/search-query.ts';
import { namesakeDetail } from '../namesakes.ts';

export interface Option {
  /** A choice, a person's name, or a record's key. */
  readonly value: string;
  /** The typed text, which is not on offer yet. */
  readonly isNew?: true;
  /** A record's text in its table's title column. */
  readonly title?: string | undefined;
  /** Tells a record from other options with the same title. */
  readonly detail?: string;
}

/** A key that ends the input of a picker. */
export interface Commit {
  readonly event: KeyboardEvent;
  /** The highlighted option. */
  readonly option: Option | undefined;
  /** The user typed a text, and did not move to an option afterwards. */
  readonly isTyped: boolean;
}

export interface FoundRecords {
  readonly options: readonly Option[];
  /** Devices that did not answer may have further matches. */
  readonly isPartial: boolean;
  /** The bucket's search is off, so only the start of a key matches. */
  readonly isUnindexed?: true;
}

export const RECORDS_MAX = 30;

/**
 * The values that contain the typed text, ignoring case and accents: exact matches first, then prefixes. The typed text
 * itself comes last, unless a value differs from it only in case or spacing.
 */
export function optionsAmong(values: readonly string[], typed: string): readonly Option[] {
  const text = withoutControls(typed, ' ').trim().normalize('NFC');
  const all = [...new Set(values)];
  if (text === '') return all.map((value) => ({ value }));
  const wanted = folded(text);
  const isSame = (value: string): boolean => bareName(value) === bareName(text);
  const rank = (value: string): number =>
    value === text ? 0 : isSame(value) ? 1 : folded(value).startsWith(wanted) ? 2 : 3;
  const found = all
    .filter((value) => isSame(value) || folded(value).includes(wanted))
    .toSorted((a, b) => rank(a) - rank(b));
  return [...found.map((value) => ({ value })), ...(found.some(isSame) ? [] : [{ value: text, isNew: true } as const])];
}

/** The user comes first. Typing `me`, the word for oneself in the window's language, finds the user too. */
export function peopleAmong(
  people: readonly string[],
  self: { readonly name: string | null; readonly me: string },
  typed: string,
): readonly Option[] {
  if (self.name === null) return optionsAmong(people, typed);
  const options = optionsAmong([self.name, ...people], typed);
  if (folded(typed.trim()) !== folded(self.me)) return options;
  return [{ value: self.name }, ...options.filter(({ value, isNew }) => value !== self.name && isNew === undefined)];
}

/** Finds records by title, and then by their fields. The listing covers titles that the search index still lacks. */
export async function recordsAmong(
  client: Pick<Api, 'search' | 'keys'>,
  bucket: string,
  typed: string,
): Promise<FoundRecords> {
  const text = toSearchQuery(typed.trim().normalize('NFC'));
  const [{ keys, partial }, found] = await Promise.all([
    client.keys({ bucket, prefix: text, limit: RECORDS_MAX, here: true }),
    /[\p{L}\p{N}]/u.test(text)
      ? client.search({ q: text, loose: true, bucket, limit: RECORDS_MAX }).catch(() => null)
      : null,
  ]);
  const records = [...keys, ...(found?.hits ?? [])].filter(({ contentType }) => languageOf(contentType) === 'json');
  const options = [...new Set(records.map(({ key }) => key))].slice(0, RECORDS_MAX).map((value) => ({ value }));
  return {
    options,
    isPartial: partial !== undefined || found?.partial === true,
    ...(found?.unindexed && { isUnindexed: true }),
  };
}

/** Like `recordsAmong`, with the records' titles. Those whose title matches the text come first. */
export async function titledRecordsAmong(
  client: Pick<Api, 'search' | 'keys' | 'schema' | 'rows'>,
  bucket: string,
  typed: string,
): Promise<FoundRecords> {
  const [found, { columns }] = await Promise.all([recordsAmong(client, bucket, typed), client.schema({ bucket })]);
  const only = found.options.map(({ value }) => value);
  const rows = only.length > 0 && titleColumn(columns) ? (await client.rows({ bucket, only })).rows : [];
  const valuesByKey = new Map(rows.map((row) => [row.key, toTableRow(row)?.values]));
  const records = only.map((key) => {
    const values = valuesByKey.get(key) ?? {};
    return { key, values, title: titleCell(columns, values) };
  });
  const options = records.map((record): Option => {
    const { key, title } = record;
    const namesakes = records.filter((other) => title !== undefined && other.title === title);
    return { value: key, title, ...(namesakes.length > 1 && { detail: namesakeDetail(record, namesakes, columns) }) };
  });
  const wanted = folded(typed.trim());
  const rank = ({ value, title = shownTitle(value) }: Option): number =>
    folded(title) === wanted ? 0 : folded(title).startsWith(wanted) ? 1 : 2;
  return { ...found, options: options.toSorted((a, b) => rank(a) - rank(b)) };
}

export function titlesOf(records: readonly Option[]): RowTitles {
  return new RowTitles(records.map(({ value, title = shownTitle(value) }) => [value, title]));
}

/** The rows that the typed text names, or else those whose title differs from it only in case or spacing. */
export function keysNamed(titles: RowTitles, typed: string): readonly string[] {
  const named = titles.find(typed);
  const wanted = bareName(typed);
  return named.length > 0
    ? named
    : titles.entries().flatMap(([key, title]) => (bareName(title) === wanted ? [key] : []));
}

/** The records that the typed text names, or else the highlighted first record and its namesakes. */
export function keysMeant(records: readonly Option[], typed: string): readonly string[] {
  const titles = titlesOf(records);
  const named = keysNamed(titles, typed);
  return named.length > 0 ? named : titles.titled(titles.entries()[0]?.[1] ?? '');
}

/** Adds the typed text as a new row, unless a record has it as its title. */
export function withNewRow(records: readonly Option[], typed: string): readonly Option[] {
  const titles = records.flatMap(({ value, title = shownTitle(value) }) => [value, title]);
  return [...records, ...optionsAmong(titles, typed).filter(({ isNew }) => isNew)];
}

/** The entries of a stored value. A single value counts as a list of one. */
export function entriesOf(value: unknown): readonly unknown[] {
  if (Array.isArray(value)) return value;
  return value === undefined || value === null || value === '' ? [] : [value];
}

/** Whether a pick joins the cell's values. A cell that has several does so without `multiple` too, and loses none. */
export function takesSeveral(spec: ColumnSpec, value: unknown): boolean {
  return holdsSeveral(spec) || (splitCell(spec, value) ?? []).length > 1;
}

/** Applies the user's ticks to the stored value, which a teammate may have changed since the picker opened. */
export function applyChoiceTicks(value: unknown, ticks: ReadonlyMap<string, boolean>): readonly unknown[] {
  const kept = entriesOf(value).filter((entry) => typeof entry !== 'string' || ticks.get(entry) !== false);
  return [...kept, ...[...ticks].flatMap(([choice, isOn]) => (isOn && !kept.includes(choice) ? [choice] : []))];
}

function bareName(text: string): string {
  return foldedTitle(text).replaceAll(' ', '');
}

function folded(text: string): string {
  return text
    .normalize('NFKD')
    .replaceAll(/[\u0300-\u036f]/g, '')
    .toLowerCase();
}
