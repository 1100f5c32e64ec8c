/**
 * Reads the colours and the former names of a column's choices. Release 0.3 stored any value under these properties,
 * so their shape is checked here.
 */
import type { ColumnSpec } from '../../contract/data/tables.ts';

export const CHOICE_COLOUR_COUNT = 8;

/** New names by old name. */
export type Renames = ReadonlyMap<string, string>;

export function hasChoices({ kind }: Pick<ColumnSpec, 'kind'>): boolean {
  return kind === 'choice' || kind === 'choices';
}

/** The current name of a stored choice. */
export function currentChoice(spec: Pick<ColumnSpec, 'formerChoices'>, stored: string): string {
  const choice = entriesOf(spec.formerChoices).find((entry) => entry?.name === stored)?.choice;
  return typeof choice === 'string' ? choice : stored;
}

/** The choice that has or had this name. A name never passes to another choice, because records may still hold it. */
export function ownerOfName(spec: Pick<ColumnSpec, 'choices' | 'formerChoices'>, name: string): string | undefined {
  return spec.choices?.includes(name) === true ? name : formerNames(spec).get(name);
}

/** A stored value with the current names of its choices. Returns the same value if it has no former name. */
export function withCurrentChoices(spec: Pick<ColumnSpec, 'kind' | 'formerChoices'>, value: unknown): unknown {
  return spec.formerChoices && hasChoices(spec) ? renamedValue(value, (name) => currentChoice(spec, name)) : value;
}

/** Renames a choice or a person, or a list of them. Returns the same value if no name changes. */
export function renamedValue(value: unknown, rename: (name: string) => string): unknown {
  if (!Array.isArray(value)) return typeof value === 'string' ? rename(value) : value;
  const renamed = value.map((entry: unknown) => (typeof entry === 'string' ? rename(entry) : entry));
  return renamed.every((entry, at) => entry === value[at]) ? value : [...new Set(renamed)];
}

export function formerNames(spec: Pick<ColumnSpec, 'formerChoices'>): Renames {
  return new Map(
    entriesOf(spec.formerChoices).flatMap((entry) =>
      typeof entry?.name === 'string' && typeof entry.choice === 'string' ? [[entry.name, entry.choice]] : [],
    ),
  );
}

/** A number from 1 to `CHOICE_COLOUR_COUNT`, or `undefined` if the column does not offer the choice. */
export function choiceColour(
  spec: Pick<ColumnSpec, 'choices' | 'choiceColours' | 'formerChoices'>,
  stored: string,
): number | undefined {
  const choice = currentChoice(spec, stored);
  const place = spec.choices?.indexOf(choice) ?? -1;
  if (place < 0) return undefined;
  const colour = entriesOf(spec.choiceColours).find((entry) => entry?.choice === choice)?.colour;
  return isColour(colour) ? colour : colourAt(place);
}

export function colourAt(place: number): number {
  return (place % CHOICE_COLOUR_COUNT) + 1;
}

export function isColour(value: unknown): value is number {
  return typeof value === 'number' && Number.isInteger(value) && value >= 1 && value <= CHOICE_COLOUR_COUNT;
}

function entriesOf<Entry>(list: readonly Entry[] | undefined): readonly (Record<keyof Entry, unknown> | null)[] {
  return Array.isArray(list) ? list : [];
}
