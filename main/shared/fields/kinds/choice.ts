/** One of the column's choices as a string, or several as an array. They sort by their place in the column's list. */
import type { Declared } from '../kind.ts';
import { t } from '../messages.ts';

const SEPARATOR = /^\s*(?:[,;]\s*|$)/;
/** Places are padded to this many digits, so that lists of them sort as text. */
const PLACE_DIGITS = 5;

export const declaredChoice: Declared<string> = {
  name: 'choice',
  label: () => t('kindChoice'),
  combination: 'none',
  type({ choices = [] }) {
    const places = placesOf(choices);
    return {
      fits: (value): value is string => typeof value === 'string' && places.has(value),
      misfit: () => t('notChoice'),
      format: (value) => value,
      parse(input) {
        const choice = choiceNamed(choices, input);
        return choice === undefined ? undefined : JSON.stringify(choice);
      },
      sortKey: (value) => places.get(value) ?? 0,
      filter: 'values',
      control: 'picker',
    };
  },
};

export const declaredChoices: Declared<readonly string[]> = {
  name: 'choices',
  label: () => t('kindChoices'),
  combination: 'union',
  type({ choices = [] }) {
    const places = placesOf(choices);
    return {
      fits: (value): value is readonly string[] =>
        Array.isArray(value) && value.every((one) => typeof one === 'string' && places.has(one)),
      misfit: () => t('notChoices'),
      format: (values) => values.join(', '),
      parse(input) {
        const values = splitChoices(choices, input);
        return values === undefined ? undefined : JSON.stringify(values);
      },
      sortKey: (values) =>
        values
          .map((value) => String(places.get(value)).padStart(PLACE_DIGITS, '0'))
          .toSorted()
          .join(' '),
      filterValues: (values) => values,
      filter: 'values',
      control: 'picker',
      blank: '[]',
    };
  },
};

function placesOf(choices: readonly string[]): ReadonlyMap<string, number> {
  return new Map(choices.map((choice, place) => [choice, place]));
}

/** Ignores case, unless that leaves several choices. */
function choiceNamed(choices: readonly string[], name: string): string | undefined {
  if (choices.includes(name)) return name;
  const [only, other] = choices.filter((choice) => choice.toLowerCase() === name.toLowerCase());
  return other === undefined ? only : undefined;
}

/** Splits a list at commas and semicolons. A choice may contain them too, so the longest match wins. */
function splitChoices(choices: readonly string[], input: string): readonly string[] | undefined {
  const lengths = [...new Set(choices.map(({ length }) => length))].filter(Boolean).toSorted((a, b) => b - a);
  const found = new Set<string>();
  for (let rest = input; rest !== '';) {
    const text = rest;
    const [choice] = lengths.flatMap((length) =>
      SEPARATOR.test(text.slice(length)) ? (choiceNamed(choices, text.slice(0, length)) ?? []) : [],
    );
    if (choice === undefined) return undefined;
    found.add(choice);
    rest = text.slice(choice.length).replace(SEPARATOR, '');
  }
  return [...found];
}
