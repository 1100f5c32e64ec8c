/** Two people who add to an ordered list at once choose the same number. Their merge counts the items again. */
import type { Splice } from '../../../main/shared/merge/changes.ts';
import { blocksOf } from '../../../main/shared/merge/outline.ts';
import type { Span } from '../../../main/shared/span.ts';
import type { KnownEdit } from './line-endings.ts';
import { mapOffset } from './rebase.ts';

const LINE = /^([ \t>]*)(?:(\d{0,9})[.)](?=\s)|[^\s>])/gm;

/** The span covers the digits. The `.` or `)` after them identifies the item across an edit. */
interface Item extends Span {
  readonly number: number;
  readonly previous: Item | undefined;
}

/**
 * An item follows its predecessor's number if it did so on each side that has it, in a list that counts from 1.
 * @param sources The edits that lead from each side's text to `text`.
 */
export function renumbered(text: string, sources: readonly KnownEdit[]): readonly Splice[] {
  const follows = new Map<number, boolean>();
  for (const { before, splices } of sources) {
    const positions = listPositions(before);
    for (const { to, number, previous } of itemsIn(before)) {
      if (splices.some((splice) => splice.from <= to && to < splice.to)) continue;
      const at = mapOffset(splices, to, false);
      follows.set(at, follows.get(at) !== false && previous?.number === number - 1 && positions.get(to) === number);
    }
  }
  const numbers = new Map<Item, number>();
  return itemsIn(text).flatMap((item) => {
    const { from, to, previous } = item;
    if (previous === undefined || follows.get(to) !== true) return [];
    const number = (numbers.get(previous) ?? previous.number) + 1;
    numbers.set(item, number);
    return number === item.number ? [] : [{ from, to, insert: String(number) }];
  });
}

/** Whether a splice changes only the digits of an item's number. */
export function isListNumber(text: string, { from, to, insert }: Splice): boolean {
  return /^\d*$/.test(insert) && itemsIn(text).some((item) => item.from <= from && to <= item.to);
}

/** The position of each item in its list, by the offset after its digits. */
export function listPositions(text: string): ReadonlyMap<number, number> {
  const positions = new Map<number, number>();
  for (const { to, previous } of itemsIn(text)) positions.set(to, (positions.get(previous?.to ?? -1) ?? 0) + 1);
  return positions;
}

function itemsIn(text: string): readonly Item[] {
  /** The last item at each indentation. */
  let open: (Item | undefined)[] = [];
  const items: Item[] = [];
  for (const { index, 1: indent = '', 2: digits } of withoutBlocks(text).matchAll(LINE)) {
    const [from, previous] = [index + indent.length, open[indent.length]];
    open = open.slice(0, indent.length);
    if (digits !== undefined)
      items.push((open[indent.length] = { from, to: from + digits.length, number: Number(digits), previous }));
  }
  return items;
}

/** Blanks the lines inside code, properties and tables, and keeps all offsets. */
function withoutBlocks(text: string): string {
  const lines = text.split('\n');
  for (const { start, end } of blocksOf(lines))
    for (let at = start + 1; at < Math.min(end, lines.length); at += 1) lines[at] = ' '.repeat(lines[at]?.length ?? 0);
  return lines.join('\n');
}
