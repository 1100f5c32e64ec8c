/** How lines end is no difference between texts: what is merged ends its lines as the base does. */
import { BYTE_ORDER_MARK } from './json-source.ts';
import { hunks } from './text-diff.ts';

const LINE_END = /\r?\n$/;

/** What stands in a line. */
export function bareLine(line: string): string {
  return line.replace(LINE_END, '');
}

/** Lines that differ in their ends alone are those of the base; others end as the base does there. */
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

/** Joins merged lines. Every line but the last has a line end; the last has one as in the base, unless a side changed that. */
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

/** A byte order mark is no part of the first line's words. */
function markedLike([like = '']: readonly string[], lines: readonly string[]): readonly string[] {
  const [first, ...others] = lines;
  const isMarked = like.startsWith(BYTE_ORDER_MARK);
  if (first === undefined || first.startsWith(BYTE_ORDER_MARK) === isMarked) return lines;
  return [isMarked ? BYTE_ORDER_MARK + first : first.slice(BYTE_ORDER_MARK.length), ...others];
}
