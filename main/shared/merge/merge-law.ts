/**
 * Checks three rules that every automatic line merge must satisfy. A line is identified by its text and its ancestors
 * (see outline.ts), never by similarity or position.
 *
 * 1. Under each parent, a line occurs as often as in the base, plus the most copies that one version added, minus the
 *    most that one version removed. No line is lost, duplicated or moved under another heading. A heading that only
 *    changes its level is still the same parent.
 * 2. A line that one version moved is neither removed nor moved elsewhere by another.
 * 3. No two versions changed a number in the same way: two people who each take one of ten both write 9. Lines that
 *    keep their numbers in order may be corrected alike.
 *
 * Lines without content, such as `---` or an empty list item, are exempt like blank lines.
 *
 * The check is independent of the merge algorithm, so a poor diff leads to a manual decision, never to a wrong text.
 */
import { BYTE_ORDER_MARK } from './json-source.ts';
import { normalizeLineContent, isBlankLine, isHeading, isTicked, outlineOf, Places, withoutLevel } from './outline.ts';
import { hunks } from './text-diff.ts';

type Lines = readonly string[];

/** The inputs and the result of a merge. */
export interface Merge<T> {
  readonly base: T;
  readonly versions: readonly T[];
  readonly result: T;
}

/** The rejected lines. `number` stands for rule 3. */
export type Violations = ReadonlyMap<string, 'line' | 'number'>;

const NUMBER = /-?\d+(?:[.,]\d+)*/g;
/** Matches a line that has content, unlike `---` or an empty list item. */
export const MEANINGFUL = /[\p{L}\p{N}\p{So}]/u;

/**
 * Returns the lines, normalized by `normalizeLineContent`, for which `result` breaks a rule listed at the top of this
 * file.
 */
export function unlawfulLines(base: Lines, versions: readonly Lines[], result: Lines): Violations {
  const distinct = new Map(
    versions.map((lines) => [
      lines
        .map((line) => line.trimEnd())
        .join('\n')
        .trim(),
      lines,
    ]),
  );
  const texts = mapped({ base, versions: [...distinct.values()], result }, withoutMark);
  const contents = mapped(texts, (lines) => lines.map(normalizeLineContent));
  const unlawful = [
    ...[...misplaced(texts), ...movedApart(contents)].map((line) => [line, 'line'] as const),
    ...numbersChangedAlike(contents).map((line) => [line, 'number'] as const),
  ];
  return new Map(unlawful.filter(([content]) => MEANINGFUL.test(content)));
}

/** Levels are tried first, because they may be all that tells two headings apart. */
function misplaced(texts: Merge<Lines>): Lines {
  if (miscounted(texts, (line) => line).length === 0) return [];
  const titles = titlesWithNewLevel(texts);
  return miscounted(texts, (line) => (titles.has(titleOf(line)) ? withoutLevel(line) : line));
}

/** The headings that one version has removed at one level and added at another. */
function titlesWithNewLevel(texts: Merge<Lines>): ReadonlySet<string> {
  const changes = changesOf(mapped(texts, (lines) => lines.filter(isHeading).map(normalizeLineContent)));
  return new Set(
    texts.versions.flatMap((_, index) => {
      const titles = (sign: number): Lines =>
        changes.filter(({ versions }) => (versions[index] ?? 0) * sign > 0).map(({ key }) => titleOf(key));
      const removed = new Set(titles(-1));
      return titles(1).filter((title) => removed.has(title));
    }),
  );
}

function titleOf(line: string): string {
  return normalizeLineContent(withoutLevel(line));
}

/** Each line is counted twice: as an item, and as a ticked or an open item. */
function miscounted(texts: Merge<Lines>, asParent: (line: string) => string): Lines {
  const places = new Places();
  const contents = new Map<string, string>();
  const keysOf = (lines: Lines): Lines =>
    places.of(lines.map(asParent), outlineOf(lines)).flatMap((place, index) => {
      const line = lines[index] ?? '';
      const item = isHeading(line) ? `${place} ${normalizeLineContent(line)}` : `${place}`;
      const keys = [item, `${isTicked(line)} ${item}`];
      for (const key of keys) contents.set(key, line);
      return keys;
    });
  return changesOf(mapped(texts, keysOf))
    .filter(({ versions, result }) => result !== Math.max(0, ...versions) + Math.min(0, ...versions))
    .map(({ key }) => normalizeLineContent(contents.get(key) ?? ''));
}

/** The entries that one version moved while another removed them or moved them elsewhere. */
export function movedApart(entries: Merge<Lines>): Lines {
  return changesOf(entries)
    .filter(
      ({ versions, result }) =>
        result > versions.reduce((sum, change) => sum + Math.max(0, change), Math.min(0, ...versions)),
    )
    .map(({ key }) => key);
}

function numbersChangedAlike(contents: Merge<Lines>): Lines {
  const changes = changesOf(contents);
  const bySeveral = (sign: number): Lines =>
    changes.filter(({ versions }) => versions.filter((change) => change * sign > 0).length > 1).map(({ key }) => key);
  const suspects = withOtherNumbers(bySeveral(-1), bySeveral(1));
  if (suspects.length === 0) return [];
  const renumbered = new Set(contents.versions.flatMap((version) => renumberedLines(contents.base, version)));
  return suspects.filter((line) => renumbered.has(line));
}

/** A version's new lines, except where they replace lines with the same numbers in the same order. */
function renumberedLines(base: Lines, version: Lines): Lines {
  const [before = [], after = []] = [base, version].map((lines) => lines.filter((line) => !isBlankLine(line)));
  const numbered = (lines: Lines): Lines => lines.filter((line) => numbersIn(line) !== undefined);
  const wordsIn = (line: string): string => line.replace(NUMBER, '');
  const runs = hunks(before, after).map(({ at, removed, to, added }) => ({
    old: numbered(before.slice(at, at + removed)),
    now: numbered(after.slice(to, to + added)),
  }));
  // A line that has the words of a removed line is no correction, wherever the diff has placed it.
  const removedWords = new Set(runs.flatMap(({ old }) => old.map(wordsIn)));
  return runs.flatMap(({ old, now }) =>
    old.map(numbersIn).join('\n') === now.map(numbersIn).join('\n')
      ? now.filter((line) => removedWords.has(wordsIn(line)))
      : now,
  );
}

function numbersIn(line: string): string | undefined {
  return line.match(NUMBER)?.join(' ');
}

/** The lines of `added` that have other numbers than some line of `removed`. Lines without numbers do not count. */
export function withOtherNumbers(removed: Lines, added: Lines): Lines {
  const before = new Set(removed.flatMap((line) => numbersIn(line) ?? []));
  return added.filter((line) => {
    const numbers = numbersIn(line);
    return numbers !== undefined && before.size > (before.has(numbers) ? 1 : 0);
  });
}

/** The change in the number of occurrences of a key, from the base to each version and to the result. */
interface Change {
  readonly key: string;
  readonly versions: readonly number[];
  readonly result: number;
}

function changesOf(keys: Merge<Lines>): readonly Change[] {
  const { base, versions, result } = mapped(keys, countsOf);
  return [...new Set([base, ...versions, result].flatMap((counts) => [...counts.keys()]))].map((key) => {
    const change = (counts: ReadonlyMap<string, number>): number => (counts.get(key) ?? 0) - (base.get(key) ?? 0);
    return { key, versions: versions.map(change), result: change(result) };
  });
}

function countsOf(keys: Lines): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const key of keys) counts.set(key, (counts.get(key) ?? 0) + 1);
  return counts;
}

function mapped<T, U>({ base, versions, result }: Merge<T>, map: (value: T) => U): Merge<U> {
  return { base: map(base), versions: versions.map(map), result: map(result) };
}

export function withoutMark(lines: Lines): Lines {
  return lines[0]?.startsWith(BYTE_ORDER_MARK) === true ? lines.with(0, lines[0].slice(BYTE_ORDER_MARK.length)) : lines;
}
