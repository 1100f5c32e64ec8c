/** Reduces a text to hashes of its lines, words and white space, and compares them. */
import { decodeText, markedCharset } from '../../shared/decode-text.ts';
import { isTicked, unticked } from '../../shared/merge/outline.ts';
import { hunks, type Hunk } from '../../shared/merge/text-diff.ts';

/** A diff of this size takes about 25 ms. A larger one is coarser. */
const CELLS_MAX = 250_000;
/** A line's indentation, list marker and checkbox. */
const MARKER = /^\s*(?:(?:[-*+]|\d+[.)])\s+(?:\[ \](?:\s+|$))?)?/;
/** JSON and CSV may have no spaces, so quotation marks and delimiters separate words too. A decimal comma does not. */
const WORD = /\s*(?:"|[,;|](?:[^\s",;|]|(?<=\d),(?=\d))*|(?:[^\s",;|]|(?<=\d),(?=\d))+)/g;
export const TICKED = 'x';

export type Hashes = readonly string[];

export interface TextVersion {
  /** The lines that are not blank, without their ticks and trailing spaces. */
  readonly lines: Hashes;
  /** One character for each line: `TICKED` for a ticked checklist item. */
  readonly ticks: string;
  /** The white space before each line, and after the last one. Empty for a plain line break. */
  readonly gaps: Hashes;
  /** The encoding and the line ending. */
  readonly format: string;
}

export interface HashedText extends TextVersion {
  /** The text of each of `lines`. It is never stored. */
  readonly sources: readonly string[];
}

/** Returns `undefined` for binary content. */
export function hashText(bytes: Uint8Array): HashedText | undefined {
  const text = decodeText(bytes);
  if (text === undefined) return undefined;
  const [sources, lines, gaps]: [string[], string[], string[]] = [[], [], []];
  let [ticks, gap] = ['', ''];
  for (const written of text.value.split(/\r\n?|\n/)) {
    const trimmed = written.trimEnd();
    if (trimmed === '') {
      gap += `\n${written}`;
      continue;
    }
    const hasTick = isTicked(trimmed);
    const source = hasTick ? unticked(trimmed) : trimmed;
    sources.push(source);
    lines.push(hashLine(source));
    gaps.push(gap && shortHash(gap));
    ticks += hasTick ? TICKED : '-';
    gap = written.slice(trimmed.length);
  }
  gaps.push(gap && shortHash(gap));
  const format = [text.charset, markedCharset(bytes) && 'bom', text.value.includes('\r') ? 'crlf' : 'lf'].join();
  return { lines, ticks, gaps, format, sources };
}

/** Equal for lines that differ only in their indentation. */
export function unindented(line: string): string {
  return line.split('.', 1).join();
}

/** The lines, with other hashes for the ticked ones. */
export function withTicks({ lines, ticks }: TextVersion): Hashes {
  return lines.map((line, at) => (ticks[at] === TICKED ? `${line}${TICKED}` : line));
}

export function diffHashes(before: Hashes, after: Hashes): readonly Hunk[] {
  return hunks(before, after, CELLS_MAX);
}

/** The number of hashes that a diff removes or adds. */
export function editDistance(before: Hashes, after: Hashes): number {
  return diffHashes(before, after).reduce((sum, { removed, added }) => sum + removed + added, 0);
}

function hashLine(source: string): string {
  const content = source.trimStart();
  return content === source
    ? shortHash(source)
    : `${shortHash(content)}.${shortHash(source.slice(0, -content.length))}`;
}

/**
 * The first hash is that of the line's `MARKER`, even if it is empty. A word's hash includes the word before it, so that
 * scattered words do not pass for a phrase.
 */
export function hashWords(source: string): Hashes {
  const [marker = ''] = MARKER.exec(source) ?? [];
  const words = source.slice(marker.length).match(WORD) ?? [];
  return [shortHash(marker), ...words.map((word, at) => shortHash(`${words[at - 1] ?? ''}\n${word}`))];
}

/** 32-bit FNV-1a over UTF-16 code units. */
function shortHash(text: string): string {
  let hash = 0x811c9dc5;
  for (let at = 0; at < text.length; at += 1) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  return (hash >>> 0).toString(32);
}
