/**
 * Unites blocks of lines that several people inserted at the same position. A line that several blocks have occurs
 * once. Any other line follows the lines of earlier blocks, but stays under its own parent and in its own list.
 *
 *     base      a           b           result
 *     # Mon     # Mon       # Mon       # Mon
 *               - eggs      - eggs      - eggs
 *               # Tue       - milk      - milk
 *                                       # Tue
 */
import { isBlankLine, isHeading, isItem, isTicked, outlineOf, Places } from './outline.ts';

type Lines = readonly string[];

interface Entry {
  readonly line: string;
  /** Equal for the same line in several blocks; `undefined` for a blank line. */
  readonly id: string | undefined;
  readonly depth: number;
  readonly block: number;
}

/**
 * @param above The line that precedes the position.
 * @returns `undefined` if the blocks disagree on the order or the meaning of a line that they share.
 */
export function unitedInsertions(blocks: readonly Lines[], above: string): Lines | undefined {
  const places = new Places();
  let united: readonly Entry[] | undefined = [];
  for (const [block, lines] of blocks.entries()) united &&= unite(united, entriesOf(lines, block, places), above);
  return united?.map(({ line }) => line);
}

function entriesOf(lines: Lines, block: number, places: Places): readonly Entry[] {
  const outline = outlineOf(lines, true);
  const seen = new Map<number, number>();
  const entries = places.of(lines, outline).map((place, index) => {
    const line = lines[index] ?? '';
    seen.set(place, (seen.get(place) ?? 0) + 1);
    return {
      line,
      id: isBlankLine(line) ? undefined : `${place} ${seen.get(place) ?? 0} ${isTicked(line)}`,
      depth: outline[index]?.depth ?? 0,
      block,
    };
  });
  // A blank line takes the depth of the next text line or, at the end of the block, of the previous one.
  let depth = entries.findLast(({ id }) => id !== undefined)?.depth ?? 0;
  for (const entry of entries.toReversed()) {
    if (entry.id === undefined) entry.depth = depth;
    else depth = entry.depth;
  }
  return entries;
}

function unite(earlier: readonly Entry[], entries: readonly Entry[], above: string): readonly Entry[] | undefined {
  const positions = new Map(earlier.map(({ id }, index) => [id, index]));
  const own = new Set(entries.flatMap(({ id }) => id ?? []));
  const united: Entry[] = [];
  let next = 0;
  let sinceShared = 0;
  let previous = above;
  const takeWhile = (isTaken: (other: Entry) => boolean): void => {
    for (let other = earlier[next]; other !== undefined && isTaken(other); other = earlier[(next += 1)])
      united.push(other);
  };
  for (const entry of entries) {
    const shared = entry.id === undefined ? undefined : positions.get(entry.id);
    if (shared === undefined) {
      const isAttached = entry.id !== undefined && !isBlankLine(previous);
      takeWhile(({ id, depth }) => depth >= entry.depth && (id === undefined ? !isAttached : !own.has(id)));
      const last = united.at(-1);
      const hasBlank = last !== undefined && last.id === undefined && last.block !== entry.block;
      if (entry.id !== undefined || !hasBlank) united.push(entry);
    } else {
      if (shared < next) return undefined;
      takeWhile(() => next <= shared);
      // Outside a list, the same line after different lines makes different statements: "Ann / agreed", "Ben / agreed".
      const run = united.slice(sinceShared).filter(({ id }) => id !== undefined);
      const hasRivals = new Set(run.slice(0, -1).map(({ block }) => block === entry.block)).size > 1;
      if (hasRivals && !isHeading(entry.line) && !run.every(({ line }) => isItem(line))) return undefined;
      sinceShared = united.length;
    }
    previous = entry.line;
  }
  return [...united, ...earlier.slice(next)];
}
