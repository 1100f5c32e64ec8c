/**
 * A person's name as a string, or several as an array. Any name fits, because people leave a team, and not everybody
 * has a device. An array fits without `multiple` too, so that switching it off hides nobody.
 */
import type { ColumnSpec } from '../../../contract/data/tables.ts';
import type { Declared } from '../kind.ts';
import { t } from '../messages.ts';
import { stringEntries, stringsIn } from './choice.ts';

type People = string | readonly string[];

export const declaredPerson: Declared<People> = {
  icon: 'M19 21v-2a4 4 0 0 0-4-4H9a4 4 0 0 0-4 4v2M8 7a4 4 0 0 0 8 0a4 4 0 0 0-8 0',
  base: 'text',
  traits: ['computed', 'state'],
  width: { minPx: 136, controlsPx: 16 },
  combination: 'none',
  list: { split: stringEntries, join: peopleValue },
  type: (spec) => ({
    fits: (value): value is People => stringEntries(value) !== undefined,
    misfit: () => t('notPerson'),
    format: (people) => (typeof people === 'string' ? people : people.join(', ')),
    parse: (input) => JSON.stringify(peopleValue(splitPeople(spec, input.normalize()))),
    toInput: (people) => peopleText(spec, [people].flat()),
    filterValues: (people) => [...new Set([people].flat())],
    control: 'picker',
  }),
};

/** One name stays a string, as in a column without `multiple`. */
export function peopleValue<Name>(names: readonly Name[]): Name | readonly Name[] | null {
  return names.length > 1 ? names : (names[0] ?? null);
}

/** Reads a JSON array, and with `multiple` a list. Commas separate names only if no semicolon does: `Berg, Anna; Ben`. */
export function splitPeople({ multiple }: ColumnSpec, text: string): readonly string[] {
  const listed = stringsIn(text);
  if (listed === undefined && multiple !== true) return [text];
  return [...new Set(listed ?? text.split(text.includes(';') ? ';' : ',').flatMap((name) => name.trim() || []))];
}

/** The plainest text that `splitPeople` reads as these names. */
export function peopleText(spec: ColumnSpec, names: readonly string[]): string {
  if (names.join('') === '') return '';
  const json = JSON.stringify(names);
  const texts = [names.join(', '), names.join('; '), `${names.join('; ')};`];
  return texts.find((text) => JSON.stringify(splitPeople(spec, text)) === json) ?? json;
}
