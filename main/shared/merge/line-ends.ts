/** Line endings are ignored when comparing texts. A merged text uses the line endings of its base. */
import { BYTE_ORDER_MARK } from './json-source.ts';
import { hunks } from './text-diff.ts';

const LINE_END = /\r?\n$/;

/** A line without its line ending. */
export function bareLine(line: string): string {
  return line.replace(LINE_END, '');
}

/**
 * Converts `own` to the base's line endings. Unchanged lines come from the base; new lines use the nearby base ending.
 */
export function linesLike(base: readonly string[], own: readonly string[]): readonly string[] {
  const lines = markedLike(base, own);
  if (![...base, ...lines].some((line) => line.endsWith('\r\n'))) return lines;
  const ends = base.map((line) => LINE_END.exec(line)?.[0]);
  const usual = ends.find((end) => end !== undefined);
  const plain = (line: string): string => line.replace(LINE_END, '\n');
  const like: string[] = [];
  let done = 0;
  for (const { at, removed, to, added } of hunks(base.map(plain), lines.map(plain))) {
    const end = ends[Math.max(0, at - 1)] ?? usual;
    const news = lines.slice(to, to + added);
    like.push(...base.slice(done, at), ...(end === undefined ? news : news.map((line) => line.replace(LINE_END, end))));
    done = at + removed;
  }
  return [...like, ...base.slice(done)];
}

/** Joins merged lines. The last line has a line ending if the base's does, unless a side changed that. */
export function withLineEnds(
  lines: readonly string[],
  base: readonly string[],
  sides: readonly (readonly string[])[],
): string {
  const endOf = (line = ''): string => line.slice(bareLine(line).length);
  const usual =
    [base, ...sides]
      .flat()
      .map(endOf)
      .find((end) => end !== '') ?? '\n';
  const isEnded = (text: readonly string[]): boolean => endOf(text.at(-1)) !== '';
  const isLastEnded = sides.some((side) => side.length > 0 && isEnded(side) !== isEnded(base)) !== isEnded(base);
  return lines
    .map(
      (line, index) =>
        bareLine(line) +
        (index === lines.length - 1 && !isLastEnded ? '' : (endOf(base[0]) !== '' && endOf(line)) || usual),
    )
    .join('');
}

/** Adds or removes the byte order mark to match the base, so that it does not count as an edit of the first line. */
function markedLike([like = '']: readonly string[], lines: readonly string[]): readonly string[] {
  const [first, ...others] = lines;
  const isMarked = like.startsWith(BYTE_ORDER_MARK);
  if (first === undefined || first.startsWith(BYTE_ORDER_MARK) === isMarked) return lines;
  return [isMarked ? BYTE_ORDER_MARK + first : first.slice(BYTE_ORDER_MARK.length), ...others];
}
