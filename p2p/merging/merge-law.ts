/**
 * The law that every automatic merge of lines must satisfy. A line is identified by its text and its ancestors (see
 * outline.ts), never by similarity or position.
 *
 * 1. Under each parent, a line occurs as often as in the base, plus the most copies that one version added, minus the
 *    most that one version removed. So nothing is lost, doubled or put under another heading.
 * 2. A line that one version moved is neither removed nor moved elsewhere by another.
 * 3. No two versions changed a number in the same way: two people who each take one of ten both write 9.
 *
 * The check does not depend on how the result was made, so a poor diff costs a question and never a wrong text.
 */
import { BYTE_ORDER_MARK } from './json-source.ts';
import { contentOf, Places } from './outline.ts';

type Lines = readonly string[];

const NUMBER = /-?\d+(?:[.,]\d+)*/g;

/** The lines, as `contentOf` gives them, for which `result` breaks the law. */
export function unlawfulLines(base: Lines, versions: readonly Lines[], result: Lines): ReadonlySet<string> {
  const places = new Places();
  const contents = new Map<number, string>();
  const tally = (text: Lines): Tally => {
    const lines = withoutMark(text);
    const content = lines.map(contentOf);
    const numbers = places.of(lines);
    for (const [index, place] of numbers.entries()) contents.set(place, content[index] ?? '');
    return { byPlace: countsOf(numbers), byContent: countsOf(content) };
  };
  const [before, after] = [tally(base), tally(result)];
  const distinct = new Map(versions.map((lines) => [lines.map(contentOf).join('\n').trim(), lines]));
  const sides = [...distinct.values()].map(tally);

  const unlawful = new Set<string>();
  const [addedAlike, removedAlike] = [new Set<string>(), new Set<string>()];
  for (const [place, content] of contents) {
    if (content === '') continue;
    const here = ({ byPlace }: Tally): number => (byPlace.get(place) ?? 0) - (before.byPlace.get(place) ?? 0);
    if (here(after) !== Math.max(0, ...sides.map(here)) + Math.min(0, ...sides.map(here))) unlawful.add(content);

    const anywhere = ({ byContent }: Tally): number => (byContent.get(content) ?? 0) - (before.byContent.get(content) ?? 0);
    const changes = sides.map(anywhere);
    const added = changes.filter((change) => change > 0);
    if (anywhere(after) > added.reduce((sum, change) => sum + change, Math.min(0, ...changes))) unlawful.add(content);

    if (added.length > 1) addedAlike.add(content);
    if (changes.filter((change) => change < 0).length > 1) removedAlike.add(content);
  }
  return new Set([...unlawful, ...withOtherNumbers([...removedAlike], [...addedAlike])]);
}

/** The lines of `added` that differ from a line of `removed` in numbers only. */
export function withOtherNumbers(removed: Lines, added: Lines): Lines {
  const masked = new Set(removed.map(withoutNumbers));
  return added.filter((line) => masked.has(withoutNumbers(line)));
}

interface Tally {
  readonly byPlace: ReadonlyMap<number, number>;
  readonly byContent: ReadonlyMap<string, number>;
}

function countsOf<T>(values: readonly T[]): ReadonlyMap<T, number> {
  const counts = new Map<T, number>();
  for (const value of values) counts.set(value, (counts.get(value) ?? 0) + 1);
  return counts;
}

function withoutNumbers(line: string): string {
  return line.replace(NUMBER, '0');
}

function withoutMark(lines: Lines): Lines {
  return lines[0]?.startsWith(BYTE_ORDER_MARK) === true ? lines.with(0, lines[0].slice(BYTE_ORDER_MARK.length)) : lines;
}
