/** The text that a reader sees of a note, with a map back to its Markdown. Find and search work on it. */
import type { SyntaxNode, Tree } from '@lezer/common';
import { KEY_MARKS, TITLE_SLASH } from '../meaning/rows.ts';
import type { Span } from '../span.ts';
import { calloutMarkerOf } from './callout-marker.ts';
import { decodeEntitiesAndEscapes } from './entities.ts';
import { frontMatterEnd } from './front-matter.ts';
import { linkOfSyntaxNode, pictureOf, type Source } from './link-at.ts';
import { countedNumbers, markersOf } from './list-numbers.ts';
import { parseLongNote } from './scan.ts';

/** A range of the source, and the text that a reader sees in its place. */
interface Piece extends Span {
  readonly shown: string;
}

interface Run extends Span {
  /** The offset and the length in the shown text. */
  readonly at: number;
  readonly length: number;
}

const HIDDEN: ReadonlySet<string> = new Set([
  'EmphasisMark',
  'StrikethroughMark',
  'HighlightMark',
  'CodeMark',
  'CodeInfo',
  'HorizontalRule',
  'LinkReference',
]);
/** How far the spaces beside a line's marker are sought. */
const INDENT_CHARS_MAX = 64;
/** A text without a match is shown as it is written. */
const MAY_HAVE_MARKUP = /[\\*_~=`[<>&#|]|^[\s\d.)]*[-+]|^\s*1[.)]/m;

export class ShownText {
  readonly text: string;
  readonly #runs: Run[] = [];

  /** @param tree The Markdown tree. Without one, the text has no markup. */
  constructor(source: string, tree?: Tree) {
    let [text, end] = ['', 0];
    const append = (from: number, to: number, shown = source.slice(from, to)): void => {
      if (shown !== '') this.#runs.push({ from, to, at: text.length, length: shown.length });
      text += shown;
    };
    for (const { from, to, shown } of tree === undefined ? [] : markupOf(source, tree)) {
      if (from < end) continue;
      append(end, from);
      append(from, to, shown);
      end = to;
    }
    append(end, source.length);
    this.text = text;
  }

  /** The offset of the first shown character at or after an offset of the source. */
  offsetOf(offset: number): number {
    const run = this.#runs[this.#firstRun(({ to }) => to > offset)];
    if (run === undefined) return this.text.length;
    return run.to - run.from === run.length ? run.at + Math.max(0, offset - run.from) : run.at;
  }

  /** The source of a range of the shown text that is not empty. It includes the backslash of an escaped sign. */
  sourceOf({ from, to }: Span): Span {
    return { from: this.#characterAt(from).from, to: this.#characterAt(to - 1).to };
  }

  #characterAt(offset: number): Span {
    const { from = 0, to = 0, at = 0, length = 0 } = this.#runs[this.#firstRun((run) => run.at > offset) - 1] ?? {};
    return to - from === length ? { from: from + offset - at, to: from + offset - at + 1 } : { from, to };
  }

  #firstRun(isReached: (run: Run) => boolean): number {
    let [low, high] = [0, this.#runs.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      const run = this.#runs[middle];
      if (run !== undefined && isReached(run)) high = middle;
      else low = middle + 1;
    }
    return low;
  }
}

/** The shown text of a stored note. */
export function shownTextOf(note: string): string {
  if (!MAY_HAVE_MARKUP.test(note)) return note;
  const source = note.replace(/^\uFEFF/, '').replaceAll(/\r\n?/g, '\n');
  return new ShownText(source, parseLongNote(source)).text;
}

/** Sorted by offset. A piece may lie within an earlier one. Front matter is shown as it is written. */
function markupOf(source: string, tree: Tree): readonly Piece[] {
  const note: Source = { doc: { sliceString: (from, to) => source.slice(from, to) } };
  const matterEnd = frontMatterEnd(source);
  const found: Piece[] = [];
  tree.iterate({
    enter({ node }) {
      if (node.from >= matterEnd) for (const piece of piecesOf(note, node)) found.push(piece);
    },
  });
  return found.sort((a, b) => a.from - b.from);
}

function piecesOf(note: Source, node: SyntaxNode): readonly Piece[] {
  const { name, from, to } = node;
  const text = (): string => note.doc.sliceString(from, to);
  const showing = (shown: string): readonly Piece[] => [{ from, to, shown }];
  if (HIDDEN.has(name)) return showing('');
  switch (name) {
    case 'Escape':
    case 'Entity':
      return showing(decodeEntitiesAndEscapes(text()));
    case 'HardBreak':
      return showing('\n');
    case 'HTMLTag':
      return /^<br\s*\/?>$/i.test(text()) ? showing('\n') : [];
    case 'TableDelimiter':
      return showing('\t');
    case 'HeaderMark':
    case 'QuoteMark':
    case 'TaskMarker':
    case 'ListMark':
      return [markerPiece(note, node)];
    case 'Blockquote': {
      const marker = calloutMarkerOf(note, node);
      return marker === null ? [] : [{ from: marker.from, to: marker.to, shown: '' }];
    }
    case 'OrderedList':
      return Array.from(countedNumbers(note, markersOf(node)), ([at, shown]) => ({ from: at, to: at + 2, shown }));
    case 'FootnoteReference':
    case 'FootnoteMark':
      return showing(` ${text().replaceAll(/^\[\^|\]:?$/g, '')}`);
    default:
      return linkPieces(note, node);
  }
}

/** A line's marker is hidden with its indentation and the spaces after it. A number stays. */
function markerPiece({ doc }: Source, node: SyntaxNode): Piece {
  const before = doc.sliceString(Math.max(0, node.from - INDENT_CHARS_MAX), node.from);
  const from = node.from - (/(?<=^|\n)[ \t]*$/.exec(before)?.[0].length ?? 0);
  if (node.name === 'ListMark' && node.matchContext(['OrderedList', 'ListItem']))
    return { from, to: node.from, shown: '' };
  const spaces = /^[ \t]*/.exec(doc.sliceString(node.to, node.to + INDENT_CHARS_MAX))?.[0].length ?? 0;
  return { from, to: node.to + spaces, shown: '' };
}

/** A link shows its words. A picture is found by its description. */
function linkPieces(note: Source, node: SyntaxNode): readonly Piece[] {
  const { from, to } = node;
  const picture = pictureOf(note, node);
  const words = node.name === 'Image' ? from + 2 : to - 2 - (picture?.words.length ?? 0);
  const { textFrom, textTo } =
    picture === null ? (linkOfSyntaxNode(note, node) ?? {}) : { textFrom: words, textTo: words + picture.words.length };
  if (textFrom === undefined || textTo === undefined) return [];
  const keyMarks = Array.from(note.doc.sliceString(textFrom, textTo).matchAll(KEY_MARKS), ({ 0: mark, index }) => ({
    from: textFrom + index,
    to: textFrom + index + mark.length,
    shown: mark === TITLE_SLASH ? '/' : '',
  }));
  const shown = picture === null ? '' : ' ';
  return [{ from, to: textFrom, shown }, ...keyMarks, { from: textTo, to, shown }];
}
