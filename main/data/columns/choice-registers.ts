/**
 * Translates between a column's choices and their registers.
 *
 *     column FIELD choice NAME        the position of a choice on offer
 *     column FIELD colour NAME        its colour; it outlives a removal, which may be undone
 *     column FIELD renamed OLD NEW    true while OLD is a former name of NEW
 *
 * See main/data/columns/README.md.
 */
import * as v from 'valibot';
import type { ColumnSpec } from '../../contract/index.ts';
import {
  choiceColour,
  colourAt,
  CHOICE_COLOUR_COUNT,
  formerNames,
  isColour,
  type Renames,
} from '../../shared/columns/choices.ts';
import { inOrder, newPlaces } from './places.ts';
import { pathKey, type Path, type Register } from '../../base/formats/registers.ts';

type Choices = Pick<ColumnSpec, 'choices' | 'choiceColours' | 'formerChoices'>;

const colourList = v.pipe(
  v.array(v.strictObject({ choice: v.string(), colour: v.custom<number>(isColour) })),
  v.nonEmpty(),
);
const formerList = v.pipe(v.array(v.strictObject({ name: v.string(), choice: v.string() })), v.nonEmpty());

export const CHOICE_PROPERTIES: readonly string[] = ['choices', 'choiceColours', 'formerChoices'];

/** The value for the register of a column's property, without the content that has registers of its own. */
export function propertyValue(name: string, value: unknown): unknown {
  if (name === 'choices') return value && [];
  if (name === 'choiceColours' && v.is(colourList, value)) return null;
  return name === 'formerChoices' && v.is(formerList, value) ? null : value;
}

/** @param registers The registers of one column that have a value. */
export function readChoices(registers: readonly Register[]): Choices {
  const places = partOf(registers, 'choice');
  const renames = registers.filter(({ path }) => path[2] === 'renamed');
  const former = resolve(renames, new Set(places.keys()));
  const choices = inOrder([...places]).filter((name) => !former.has(name));
  const colours = partOf(registers, 'colour');
  const choiceColours = choices.flatMap((choice, place) => {
    const colour = colours.get(choice);
    return isColour(colour) && colour !== colourAt(place) ? { choice, colour } : [];
  });
  return {
    ...(choices.length > 0 && { choices }),
    ...(choiceColours.length > 0 && { choiceColours }),
    ...(former.size > 0 && { formerChoices: listOf(former) }),
  };
}

/** Follows renames to their ends. If one name was renamed twice, the later name wins and the other becomes a former one. */
function resolve(renames: readonly Register[], offered: ReadonlySet<string>): Renames {
  const next = new Map<string, string>();
  // Only the end of a chain is ever linked, and to another end, so there is no cycle.
  const endOf = (name: string): string => {
    let end = name;
    for (let step = next.get(end); step !== undefined; step = next.get(end)) end = step;
    return end;
  };
  const latestFirst = renames.toSorted((a, b) => b.stamp - a.stamp || (pathKey(a.path) < pathKey(b.path) ? 1 : -1));
  for (const { path } of latestFirst) {
    const [from = '', to = ''] = path.slice(3);
    const known = endOf(from);
    const other = endOf(to);
    if (offered.has(from) || known === other) continue;
    if (offered.has(known)) next.set(other, known);
    else next.set(known, other);
  }
  return new Map([...next.keys()].sort().map((name) => [name, endOf(name)]));
}

/** The column with renamed choices, which keep their places and colours. */
export function renamedColumn(column: ColumnSpec, renames: Renames): ColumnSpec {
  const { choices = [] } = column;
  const renamed = (name: string): string => renames.get(name) ?? name;
  const earlier = [...formerNames(column)].map(([name, choice]) => [name, renamed(choice)] as const);
  return {
    ...column,
    choices: choices.map(renamed),
    choiceColours: choices.map((name) => ({ choice: renamed(name), colour: choiceColour(column, name) ?? 1 })),
    formerChoices: listOf(new Map([...earlier, ...renames])),
  };
}

/** The choices of a column that gains those of another. Its own former names keep their meaning. */
export function unitedChoices(own: Choices, other: Choices): Choices {
  const ownFormer = formerNames(own);
  const current = (name: string): string => ownFormer.get(name) ?? name;
  const choices = new Set([...(own.choices ?? []), ...(other.choices ?? []).map(current)]);
  const gained = [...formerNames(other)].filter(([name]) => !choices.has(name) && !ownFormer.has(name));
  return {
    choices: [...choices],
    ...(gained.length > 0 && { formerChoices: listOf(new Map([...ownFormer, ...gained])) }),
  };
}

/** Like `unitedChoices`, for only the new names that `other` has given to choices of `own`. `undefined` if it has none. */
export function withLateNames(own: Choices, other: Choices): Choices | undefined {
  const known = new Set([...(own.choices ?? []), ...formerNames(own).keys()]);
  const former = [...formerNames(other)];
  const shared = new Set(former.flatMap(([name, choice]) => (known.has(name) ? choice : [])));
  const renames = former.filter(([, choice]) => shared.has(choice));
  if (renames.flat().every((name) => known.has(name))) return undefined;
  return unitedChoices(own, { choices: [...shared], formerChoices: listOf(new Map(renames)) });
}

/** Replaces the former names in a changed list of choices by the current ones. */
export function withoutFormerNames(before: Choices | undefined, after: ColumnSpec): ColumnSpec {
  const former = formerNames(after.formerChoices === undefined ? (before ?? {}) : after);
  if (after.choices?.some((name) => former.has(name)) !== true) return after;
  return { ...after, choices: [...new Set(after.choices.map((name) => former.get(name) ?? name))] };
}

/**
 * The values to write, by their paths below the column. Colours and former names stay unless `after` has others.
 * @param registers The registers of the column that have a value.
 */
export function choiceWrites(registers: readonly Register[], before: Choices, after: Choices): [Path, unknown][] {
  const offered = new Set(after.choices);
  const places = partOf(registers, 'choice');
  const wanted = new Map<string, [Path, unknown]>();
  const want = (path: Path, value: unknown): unknown => wanted.set(pathKey(path), [path, value]);
  const placeOf = (name: string): number | undefined => {
    const place = places.get(name);
    return typeof place === 'number' ? place : undefined;
  };

  for (const name of places.keys()) if (!offered.has(name)) want(['choice', name], null);
  for (const [name, place] of newPlaces([...offered], placeOf)) want(['choice', name], place);
  for (const [name, colour] of coloursOf(partOf(registers, 'colour'), before, after)) want(['colour', name], colour);
  for (const { path } of registers) if (path[2] === 'renamed') want(path.slice(2), null);
  for (const [name, choice] of formerNames(after.formerChoices === undefined ? before : after))
    if (!offered.has(name)) want(['renamed', name, choice], true);

  const stored = new Map(registers.map(({ path, value }) => [pathKey(path.slice(2)), value]));
  return [...wanted].flatMap(([key, write]) => (stored.get(key) === write[1] ? [] : [write]));
}

/** A first list takes its colours from the places. A later choice gets the colour that is used least. */
function coloursOf(stored: ReadonlyMap<string, unknown>, before: Choices, after: Choices): Map<string, number> {
  const { choices = [], choiceColours } = after;
  const colours = new Map<string, number>();
  const former = formerNames(before);
  for (const [name, colour] of stored) if (isColour(colour) && !former.has(name)) colours.set(name, colour);
  for (const name of before.choices ?? []) if (!colours.has(name)) colours.set(name, choiceColour(before, name) ?? 1);
  const isFirst = colours.size === 0;
  if (v.is(colourList, choiceColours)) for (const { choice, colour } of choiceColours) colours.set(choice, colour);
  if (isFirst) return colours;
  const uses = Array.from(
    { length: CHOICE_COLOUR_COUNT },
    (_, at) => choices.filter((name) => colours.get(name) === at + 1).length,
  );
  for (const name of choices.filter((one) => !colours.has(one))) {
    const fewest = Math.min(...uses);
    const at = uses.indexOf(fewest);
    colours.set(name, at + 1);
    uses[at] = fewest + 1;
  }
  return colours;
}

function partOf(registers: readonly Register[], part: string): Map<string, unknown> {
  return new Map(registers.flatMap(({ path, value }) => (path[2] === part ? [[path[3] ?? '', value]] : [])));
}

function listOf(former: Renames): NonNullable<Choices['formerChoices']> {
  return [...former].map(([name, choice]) => ({ name, choice }));
}
