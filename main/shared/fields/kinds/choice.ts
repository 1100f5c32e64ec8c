/** One of the column's choices as a string, or several as an array. They sort by their place in the column's list. */
import type { ColumnSpec } from '../../../contract/data/tables.ts';
import { formerNames } from '../../columns/choices.ts';
import type { Declared } from '../kind.ts';
import { t } from '../messages.ts';

const AFTER_SEPARATOR = /(?<=[,;])/;
/** Places are padded to this many digits, so that lists of them sort as text. */
const PLACE_DIGITS = 5;

export const declaredChoice: Declared<string> = {
  icon: 'M2 12a10 10 0 0 0 20 0a10 10 0 0 0-20 0M16 10l-4 4-4-4',
  base: 'text',
  traits: ['state'],
  width: { minPx: 136, controlsPx: 16 },
  combination: 'none',
  type(spec) {
    const { current, placeOf } = choicesOf(spec);
    return {
      fits: (value): value is string => placeOf(value) !== undefined,
      misfit: () => t('notChoice'),
      format: current,
      parse(input) {
        const choice = choiceNamed(spec, input);
        return choice === undefined ? undefined : JSON.stringify(choice);
      },
      sortKey: (value) => placeOf(value) ?? 0,
      control: 'picker',
    };
  },
};

export const declaredChoices: Declared<readonly string[]> = {
  icon: 'M13 5h8M13 12h8M13 19h8M3 17l2 2 4-4M3 7l2 2 4-4',
  base: 'text',
  width: { controlsPx: 32 },
  combination: 'union',
  list: { split: (value) => (Array.isArray(value) ? stringEntries(value) : undefined), join: (choices) => choices },
  converter: (spec) => (text) => (spec.choices?.includes(text) === true ? [text] : [...new Set(splitItems(text))]),
  type(spec) {
    const { current, placeOf } = choicesOf(spec);
    const allCurrent = (values: readonly string[]): readonly string[] =>
      values.every((value) => current(value) === value) ? values : [...new Set(values.map(current))];
    return {
      fits: (value): value is readonly string[] =>
        Array.isArray(value) && value.every((one) => placeOf(one) !== undefined),
      misfit: () => t('notChoices'),
      format: (values) => allCurrent(values).join(', '),
      parse(input) {
        const values = splitChoices(spec, input);
        return values.every((value) => placeOf(value) !== undefined) ? JSON.stringify(values) : undefined;
      },
      // `nuts` and `bolts` need another separator if `nuts, bolts` is a choice too.
      toInput(values) {
        const json = JSON.stringify(allCurrent(values));
        const lists = [', ', '; '].map((separator) => allCurrent(values).join(separator));
        return lists.find((list) => JSON.stringify(splitChoices(spec, list.trim())) === json) ?? json;
      },
      sortKey: (values) =>
        allCurrent(values)
          .map((value) => String(placeOf(value)).padStart(PLACE_DIGITS, '0'))
          .toSorted()
          .join(' '),
      filterValues: allCurrent,
      control: 'picker',
      blank: '[]',
    };
  },
};

const indexes = new WeakMap<ColumnSpec, ReturnType<typeof indexChoices>>();

function choicesOf(spec: ColumnSpec) {
  const index = indexes.get(spec) ?? indexChoices(spec);
  indexes.set(spec, index);
  return index;
}

/** A former name counts as its current choice. */
function indexChoices(spec: ColumnSpec) {
  const { choices = [] } = spec;
  const former = formerNames(spec);
  const places = new Map(choices.map((choice, place) => [choice, place]));
  const current = (name: string): string => former.get(name) ?? name;
  const formerOnOffer = [...former.keys()].filter((name) => places.has(current(name)));
  const byFoldedName = (names: readonly string[]): ReadonlyMap<string, readonly string[]> => {
    const found = new Map<string, readonly string[]>();
    for (const name of names) found.set(foldChoice(name), [...new Set(found.get(foldChoice(name))).add(current(name))]);
    return found;
  };
  return {
    current,
    placeOf: (value: unknown) => (typeof value === 'string' ? places.get(current(value)) : undefined),
    folded: new Map([...byFoldedName(formerOnOffer), ...byFoldedName(choices)]),
    /** The most parts into which separators split one name. */
    partsMax: Math.max(1, ...[...choices, ...formerOnOffer].map((name) => name.split(/[,;]/).length)),
  };
}

/** Removes the differences that do not make another choice: case, spacing and Unicode composition. */
function foldChoice(name: string): string {
  return foldSpacing(name).toLowerCase();
}

export function foldSpacing(name: string): string {
  return name.normalize('NFC').trim().replaceAll(/\s+/g, ' ');
}

/** The choices that a name can mean. An exact name means only its own choice. */
export function choicesNamed(spec: ColumnSpec, name: string): readonly string[] {
  const { current, placeOf, folded } = choicesOf(spec);
  const exact = [name, name.trim()].find((one) => placeOf(one) !== undefined);
  return exact === undefined ? (folded.get(foldChoice(name)) ?? []) : [current(exact)];
}

/** The choice that a name means, or `undefined` unless there is exactly one. */
export function choiceNamed(spec: ColumnSpec, name: string): string | undefined {
  const [choice, other] = choicesNamed(spec, name);
  return other === undefined ? choice : undefined;
}

/** The choices in a list. An entry that names no single choice is returned as written. */
export function splitChoices(spec: ColumnSpec, input: string): readonly string[] {
  const { current } = choicesOf(spec);
  return [...new Set(listEntries(spec, input).map((name) => choiceNamed(spec, name) ?? current(name)))];
}

/** Splits a JSON array, or a list at commas and semicolons. A choice may contain them too, so the longest match wins. */
export function listEntries(spec: ColumnSpec, input: string): readonly string[] {
  const { partsMax } = choicesOf(spec);
  const listed = choiceNamed(spec, input) === undefined ? stringsIn(input) : [input];
  if (listed !== undefined) return listed;
  const parts = `${input},`.split(AFTER_SEPARATOR);
  const entry = (from: number, count: number): string =>
    parts
      .slice(from, from + count)
      .join('')
      .slice(0, -1)
      .trim();
  const found: string[] = [];
  for (let at = 0; at < parts.length;) {
    let count = Math.min(partsMax, parts.length - at);
    while (count > 1 && choiceNamed(spec, entry(at, count)) === undefined) count -= 1;
    const name = entry(at, count);
    if (name !== '') found.push(name);
    at += count;
  }
  return found;
}

/** The entries of a string or of an array of strings. Returns `undefined` for any other value. */
export function stringEntries(value: unknown): readonly string[] | undefined {
  if (typeof value === 'string') return [value];
  return Array.isArray(value) && value.every((one) => typeof one === 'string') ? value : undefined;
}

/** Returns `undefined` unless the text is a JSON array of strings. */
export function stringsIn(text: string): readonly string[] | undefined {
  if (!text.startsWith('[')) return undefined;
  try {
    return stringEntries(JSON.parse(text));
  } catch {
    return undefined;
  }
}

/** Splits a list at every separator, regardless of a column's choices. */
export function splitItems(text: string): readonly string[] {
  return text.split(/[,;\n]/).flatMap((item) => item.trim() || []);
}
