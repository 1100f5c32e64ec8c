/**
 * The structure of a text as Markdown defines it. Each line has a parent: the heading of its section, the line that it
 * is indented under, the header row of its table, or the opening fence of its code block.
 */

export interface OutlineLine {
  /** Index of the parent line; -1 for blank lines and at the top level. */
  readonly parent: number;
  /** Greater than the depth of the parent. Depths are only meaningful relative to each other. */
  readonly depth: number;
}

const HEADING = /^ {0,3}(#{1,6})(?:\s|$)/;
const UNDERLINE = /^(?:=+|--+)\s*$/;
const FENCE = /^\s*(`{3,}(?!.*`)|~{3,})/;
const ITEM = /^\s*(?:(?:[-*+]|\d{1,9}[.)])(?:\s|$)|\|)/;
const ROW = /^[\s>]*\|/;
const TICK = /^(\s*(?:[-*+]|\d+[.)])\s+)\[[xX]\]/;
const FRONT_MATTER = '---';
/** Headings have the depths 1 to 6. */
const TEXT_DEPTH = 7;
const TAB = '    ';

/** @param isFragment The lines are an excerpt, so their first table row may not be a header. */
export function outlineOf(lines: readonly string[], isFragment = false): readonly OutlineLine[] {
  const ancestors: { readonly index: number; readonly depth: number }[] = [];
  /** The code block or table that the current line may continue. */
  let block: { readonly start: number; readonly end: number } | undefined;
  return lines.map((line, index) => {
    if (isBlankLine(line)) return { parent: -1, depth: Infinity };
    if (block !== undefined && index < block.end) return { parent: block.start, depth: Infinity };
    const end = blockEnd(lines, index, isFragment);
    block = end === undefined ? undefined : { start: index, end };
    const depth = depthOf(line, block === undefined ? lines[index + 1] : undefined);
    while ((ancestors.at(-1)?.depth ?? 0) >= depth) ancestors.pop();
    const parent = ancestors.at(-1)?.index ?? -1;
    ancestors.push({ index, depth });
    return { parent, depth };
  });
}

interface Block {
  readonly is: 'properties' | 'code' | 'table';
  readonly start: number;
  /** The index after its last line, which is the closing marker of properties and code. */
  readonly end: number;
}

export function blocksOf(lines: readonly string[]): readonly Block[] {
  const blocks: Block[] = [];
  for (const [start, line] of lines.entries()) {
    const end = start < (blocks.at(-1)?.end ?? 0) ? undefined : blockEnd(lines, start, false);
    if (end === undefined) continue;
    const isProperties = start === 0 && line.trim() === FRONT_MATTER;
    blocks.push({ is: isProperties ? 'properties' : FENCE.test(line) ? 'code' : 'table', start, end });
  }
  return blocks;
}

/** Assigns ids to lines. Two lines get the same id only if they and all their ancestors have equal contents. */
export class Places {
  readonly #numbers = new Map<string, number>();

  of(lines: readonly string[], outline = outlineOf(lines)): readonly number[] {
    const places: number[] = [];
    for (const [index, line] of lines.entries()) {
      const key = `${places[outline[index]?.parent ?? -1] ?? ''} ${normalizeLineContent(line)}`;
      const place = this.#numbers.get(key) ?? this.#numbers.size;
      this.#numbers.set(key, place);
      places.push(place);
    }
    return places;
  }
}

/** A line without its tick, its trailing whitespace and the padding of its table cells. */
export function normalizeLineContent(line: string): string {
  return line.includes('|')
    ? unticked(line)
        .split('|')
        .map((cell) => cell.trim())
        .join('|')
    : unticked(line).trimEnd();
}

export function unticked(line: string): string {
  return line.replace(TICK, '$1[ ]');
}

export function isTicked(line: string): boolean {
  return TICK.test(line);
}

export function isBlankLine(line: string): boolean {
  return line.trim() === '';
}

/** List items and table rows do not continue the line above them, unlike the lines of a paragraph. */
export function isItem(line: string): boolean {
  return ITEM.test(line);
}

export function isHeading(line: string): boolean {
  return HEADING.test(line);
}

/** Gives every heading the same level. */
export function withoutLevel(line: string): string {
  return line.replace(HEADING, '# ');
}

function depthOf(line: string, next = ''): number {
  const level = HEADING.exec(line)?.[1]?.length;
  if (level !== undefined) return level;
  if (UNDERLINE.test(next) && !isItem(line)) return next.startsWith('=') ? 1 : 2;
  return TEXT_DEPTH + line.slice(0, line.search(/\S/)).replaceAll('\t', TAB).length;
}

/** The index after the last line of the code block, front matter or table that begins at `start`, if one does. */
function blockEnd(lines: readonly string[], start: number, isFragment: boolean): number | undefined {
  const line = lines[start] ?? '';
  const find = (isFound: (text: string) => boolean): number => {
    let index = start + 1;
    while (index < lines.length && !isFound(lines[index] ?? '')) index += 1;
    return index;
  };
  if (start === 0 && !isFragment && line.trim() === FRONT_MATTER) {
    const last = find((text) => text.trim() === FRONT_MATTER);
    return last < lines.length ? last + 1 : undefined;
  }
  const fence = FENCE.exec(line)?.[1];
  if (fence !== undefined) return find((text) => text.trim().startsWith(fence)) + 1;
  const isHeader = isDelimiterRow(lines[start + 1] ?? '') || (!isFragment && ROW.test(line));
  return isHeader ? find((text) => !text.includes('|')) : undefined;
}

function isDelimiterRow(line: string): boolean {
  return line.includes('|') && line.includes('-') && /^[\s|:-]+$/.test(line);
}
