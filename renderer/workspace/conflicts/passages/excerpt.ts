/** Parses some lines of a note for display, and marks how they differ from their earlier version. */
import { isBlankLine } from '../../../../main/shared/merge/outline.ts';
import { visibleText } from '../../../../main/shared/visible.ts';
import { pageDiff } from '../../../content/notes/page-diff.ts';
import { inlinePiecesOf, piecesOf, type Piece } from '../../../content/notes/pieces.ts';
import { csvExcerpt, csvSummary } from '../tabular/csv-excerpt.ts';
import { normalized, type Enclosure } from './note-structure.ts';
import { LINE_MARKERS } from './phrases.ts';

export type Part = Piece | string;

const LINK_DEFINITION = /^ {0,3}\[[^^\]][^\]]*\]:.*/gm;
const TABLE_ROW = /^ *\|(.*)\| *$/gm;
const CELL_SEPARATOR = ' · ';
/** The words of a summary, and how many of them precede the first change. */
const SUMMARY_WORDS = 16;
const LEADING_WORDS = 3;

/**
 * @param enclosure `undefined` for plain text.
 * @param showsReplaced Also shows the earlier content that has a replacement.
 */
export function buildPassageExcerpt(
  text: string,
  enclosure: Enclosure | undefined,
  against?: string,
  showsReplaced = false,
): readonly Part[] {
  if (enclosure?.is === 'csv') return [csvExcerpt(text, enclosure, against, showsReplaced)];
  const now = parsed(text, enclosure);
  if (against === undefined || against === text) return now;
  const compared = pageDiff(parsed(against, enclosure), now);
  const definitions = (source: string): string | undefined => source.match(LINK_DEFINITION)?.join('\n');
  // The source is shown if formatting would hide a change.
  if (enclosure !== undefined && (!compared.some(hasChange) || definitions(text) !== definitions(against)))
    return buildPassageExcerpt(text, undefined, against, showsReplaced);
  return showsReplaced ? compared : withoutReplaced(compared);
}

/** A few words of `original`, from shortly before the first word that one of the `versions` changes. */
export function summaryOf(original: string, versions: readonly string[], enclosure: Enclosure | undefined): string {
  const wordsOf = (text: string): readonly string[] => unformatted(text, enclosure).match(/\S+/g) ?? [];
  const words = wordsOf(original);
  const others = versions.map(wordsOf);
  const changed = words.findIndex((word, at) => others.some((other) => other[at] !== word));
  const start = (changed < 0 ? words.length : changed) - LEADING_WORDS;
  const from = start > LEADING_WORDS ? start : 0;
  const to = from + SUMMARY_WORDS;
  return `${from > 0 ? '…' : ''}${words.slice(from, to).join(' ')}${to < words.length ? '…' : ''}`;
}

/** A passage without its markup. */
export function unformatted(text: string, enclosure: Enclosure | undefined): string {
  if (enclosure?.is === 'csv') return csvSummary(text, enclosure);
  return enclosure === undefined || enclosure.is === 'code'
    ? visibleText(normalized(text))
    : plainTextOf(phraseOf(text, true));
}

/** Formats a part of a line, or several lines, as inline content. */
export function phraseOf(text: string, startsLine: boolean): readonly Part[] {
  const shown = visibleText(normalized(text))
    .replaceAll(LINE_MARKERS, (markers, offset: number) => (offset > 0 || startsLine ? symbolsFor(markers) : markers))
    .replaceAll(TABLE_ROW, (_, cells: string) =>
      cells
        .split(/(?<!\\)\|/)
        .map((cell) => cell.trim())
        .join(CELL_SEPARATOR),
    );
  return inlinePiecesOf(shown, new Map());
}

/** Whether the text begins with a row of a table that starts above it. */
export function continuesTable(text: string, enclosure: Enclosure | undefined): boolean {
  if (enclosure?.is === 'csv') return enclosure.headings.length > 0;
  return enclosure?.is === 'table' && /^.*\|/.test(text);
}

export function plainTextOf(parts: readonly Part[]): string {
  return parts.map((part) => (typeof part === 'string' ? part : plainTextOf(part.in))).join('');
}

function symbolsFor(markers: string): string {
  return markers
    .replaceAll(/#+ |> ?/g, '')
    .replace(/(?:[-*+] )?\[(.)\]/, (_, tick) => (tick === ' ' ? '☐' : '☑'))
    .replaceAll(/[-*+]/g, '•');
}

function parsed(source: string, enclosure: Exclude<Enclosure, { is: 'csv' }> | undefined): readonly Piece[] {
  const lines = visibleText(normalized(source));
  if (isBlankLine(lines)) return [];
  const text = lines + (enclosure?.tail ?? '');
  switch (enclosure?.is) {
    case undefined:
      return [{ tag: 'p', in: [text.replace(/\n$/, '')] }];
    case 'properties': {
      const [, properties = '', rest = ''] =
        /^(?:---\n)?([^]*?)(?:(?<=\n)---(?:\n|$)([^]*))?$/.exec(enclosure.head + text) ?? [];
      return [...parsed(properties, undefined), ...piecesOf(rest)];
    }
    case 'code':
      return piecesOf(enclosure.head + text).filter((piece) => piece.tag !== 'pre' || piece.in[0] !== '');
    case 'table':
      return piecesOf(continuesTable(text, enclosure) ? enclosure.head + text : text);
    case 'list':
      // Without its parent, an indented item would parse as code.
      return piecesOf(
        text.replaceAll(new RegExp(`^[ \\t]{0,${/^\n*([ \t]*)/.exec(text)?.[1]?.length ?? 0}}`, 'gm'), ''),
      );
    case 'page':
      return piecesOf(text);
  }
}

function hasChange(part: Part): boolean {
  return typeof part !== 'string' && (part.change !== undefined || part.in.some(hasChange));
}

function isWholly(part: Part | undefined, change: Piece['change']): boolean {
  if (typeof part !== 'object') return false;
  if (part.change !== undefined || part.tag === 'td' || part.tag === 'th') return part.change === change;
  return part.in.length > 0 && part.in.every((inner) => isWholly(inner, change));
}

/** Omits removed content that has a replacement, so that a version reads as its author wrote it. */
function withoutReplaced(parts: readonly Part[]): readonly Part[] {
  return parts
    .filter((part, index) => !(isWholly(part, 'gone') && isWholly(parts[index + 1], 'new')))
    .map((part) => (typeof part === 'string' ? part : { ...part, in: withoutReplaced(part.in) }));
}
