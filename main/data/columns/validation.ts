/** Valibot schemas for columns, views and their changes. Unknown properties pass, within bounds. */
import * as v from 'valibot';
import { isWellFormed } from '../../base/formats/names.ts';
import { bucket, integer, list, optional, text } from '../../base/formats/schemas.ts';
import { problemIn } from '../../base/formats/registers.ts';
import { EVERY_MAX } from '../../shared/columns/reminder-rules.ts';
import { KIND_NAMES } from '../../shared/fields/column-types.ts';
import { isRecord } from '../../shared/objects.ts';

export const COLUMNS_MAX = 1_000;
export const VIEWS_MAX = 100;
export const CHOICES_MAX = 1_000;
export const NAME_CHARS_MAX = 1_024;
const FORMULA_CHARS_MAX = 10_000;
const CHANGES_MAX = 4 * COLUMNS_MAX;

const name = v.pipe(text(NAME_CHARS_MAX), v.check(isWellFormed, 'not valid Unicode'));
const id = v.pipe(
  name,
  v.minLength(1),
  v.check((field) => field !== '__proto__', '"__proto__" is not allowed'),
);
const day = v.pipe(v.string(), v.regex(/^(\d{4}-\d{2}-\d{2})?$/, 'a date such as 2027-04-03, or ""'));
const bound = v.nullable(v.pipe(v.number(), v.finite()));
const choices = v.pipe(list(name, CHOICES_MAX), distinct(String));

export const choiceRenames = v.pipe(
  list(v.strictObject({ from: name, to: v.pipe(name, v.regex(/\S/, 'a name that is not blank')) }), CHOICES_MAX),
  v.minLength(1),
  v.check((renames) => renames.every(({ from, to }) => from !== to), 'the old and the new name are the same'),
  distinct(({ from }) => from),
  distinct(({ to }) => to),
);

export const COLUMN_PROPERTIES = {
  label: name,
  kind: v.picklist(KIND_NAMES),
  inferredKind: v.picklist(KIND_NAMES),
  hidden: v.boolean(),
  deleted: v.boolean(),
  decimals: integer(0, 20),
  currency: v.pipe(v.string(), v.regex(/^[A-Z]{3}$/, 'an ISO 4217 code such as EUR')),
  choices,
  folder: bucket,
  formula: text(FORMULA_CHARS_MAX),
  reminder: object({
    person: optional(name),
    daysBefore: optional(integer(0, 3_660)),
    repeat: optional(object({ every: integer(1, EVERY_MAX), unit: v.picklist(['day', 'week', 'month', 'year']) })),
  }),
};

const filter = v.variant(
  'kind',
  [
    v.looseObject({ field: name, kind: v.literal('values'), values: list(v.string(), 10_000) }),
    v.looseObject({ field: name, kind: v.literal('days'), from: day, to: day }),
    v.looseObject({ field: name, kind: v.literal('numbers'), from: bound, to: bound }),
  ],
  'a filter whose kind is values, days or numbers',
);

export const VIEW_PROPERTIES = {
  name,
  layout: v.picklist(['table', 'board', 'calendar']),
  by: name,
  search: name,
  filters: list(filter, COLUMNS_MAX),
  sort: object({ field: name, descending: v.optional(v.boolean(), false) }),
  groupBy: name,
  fields: list(name, COLUMNS_MAX),
};

const column = v.pipe(
  item({ ...optionalEach(COLUMN_PROPERTIES), field: id }),
  v.transform(({ field, label = field, kind = 'text', ...others }) => ({ field, label, kind, ...others })),
);
const view = v.pipe(
  item({ ...optionalEach(VIEW_PROPERTIES), id: optional(id), name }),
  v.check((given) => v.is(id, given.id ?? given.name), 'a view needs an id or a name'),
  v.transform(({ layout = 'table', ...others }) => ({ id: others.name, ...others, layout })),
);

export const columns = v.pipe(
  list(column, COLUMNS_MAX),
  distinct(({ field }) => field),
);
export const views = v.pipe(
  list(view, VIEWS_MAX),
  distinct((given) => given.id),
);

const columnChanges = {
  set: v.strictObject({ column: id, set: settable(COLUMN_PROPERTIES, 'field'), seenChoices: optional(choices) }),
  after: v.strictObject({ column: id, after: v.nullable(name) }),
  remove: v.strictObject({ column: id, remove: v.literal(true) }),
};
const viewChanges = {
  set: v.strictObject({ view: id, set: settable(VIEW_PROPERTIES, 'id') }),
  after: v.strictObject({ view: id, after: v.nullable(name) }),
  remove: v.strictObject({ view: id, remove: v.literal(true) }),
};

/** A union would report that no alternative matches. Choosing the alternative first names the invalid property. */
export const changes = list(
  v.lazy((input) => {
    const has = (key: string): boolean => isRecord(input) && key in input;
    const forms = has('view') ? viewChanges : columnChanges;
    if (has('remove')) return forms.remove;
    return has('after') ? forms.after : forms.set;
  }),
  CHANGES_MAX,
);

function optionalEach<Entries extends Readonly<Record<string, v.GenericSchema>>>(
  entries: Entries,
): { [Name in keyof Entries]: v.ExactOptionalSchema<Entries[Name], undefined> };
function optionalEach(entries: Readonly<Record<string, v.GenericSchema>>): v.ObjectEntries {
  return Object.fromEntries(Object.entries(entries).map(([key, schema]) => [key, optional(schema)]));
}

function object<Entries extends v.ObjectEntries>(entries: Entries) {
  return v.pipe(v.unknown(), v.check(isRecord, 'an object'), v.looseObject(entries));
}

/** A column, a view, or the properties to set in one. */
function item<Entries extends v.ObjectEntries>(entries: Entries) {
  return v.pipe(
    v.unknown(),
    v.check(
      (input) => problemIn(input) === undefined,
      ({ input }) => problemIn(input) ?? '',
    ),
    object(entries),
  );
}

/** @param identifier The property that identifies the item. It cannot be set. */
function settable<Entries extends Readonly<Record<string, v.GenericSchema>>>(entries: Entries, identifier: string) {
  const nullable = Object.entries(entries).map(([key, schema]) => [key, optional(v.nullable(schema))] as const);
  return v.pipe(
    item(Object.fromEntries(nullable)),
    v.check((set) => !(identifier in set), `"${identifier}" cannot be changed`),
  );
}

function distinct<Item>(idOf: (item: Item) => string) {
  const repeated = (items: readonly Item[]): string | undefined => {
    const seen = new Set<string>();
    return items.map(idOf).find((one) => seen.size === seen.add(one).size);
  };
  return v.check<Item[], (issue: v.CheckIssue<Item[]>) => string>(
    (items) => repeated(items) === undefined,
    ({ input }) => `${JSON.stringify(repeated(input))} occurs twice`,
  );
}
