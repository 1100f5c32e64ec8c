/**
 * Turns a selection into a quote, and finds the quoted passage again. A quote consists of whole words and has no
 * Markdown, so it is the same in the formatted view and in the source, and survives a change of formatting.
 */
import type { SyntaxNodeRef, Tree } from '@lezer/common';
import type { QuoteContext } from '../../contract/index.ts';
import { QUOTE_CHARS_MAX } from '../comment-limits.ts';
import { decodeEntitiesAndEscapes } from '../links/entities.ts';
import { linkOfSyntaxNode, type Source } from '../links/link-at.ts';
import { KEY_MARKS, TITLE_SLASH } from '../meaning/rows.ts';
import { overlaps } from '../span.ts';
import { contextOf, fitting } from './quote-context.ts';
import { isInWord } from './word-edges.ts';

type Doc = Source['doc'] & { readonly length: number };

export interface Passage {
  readonly from: number;
  readonly to: number;
}

/** A range of the source, and the text that a reader sees in its place. */
interface Markup extends Passage {
  readonly shown: string;
}

const HIDDEN: ReadonlySet<string> = new Set([
  'EmphasisMark',
  'StrikethroughMark',
  'HighlightMark',
  'CodeMark',
  'CodeInfo',
  'HeaderMark',
  'QuoteMark',
  'ListMark',
  'TaskMarker',
  'BlockId',
  'HorizontalRule',
]);
const SPACES: ReadonlySet<string> = new Set(['TableDelimiter', 'Image', 'NotePicture']);
const LINKS: ReadonlySet<string> = new Set(['Link', 'NoteLink', 'Autolink']);
const LINE_BREAK = /^<br\s*\/?>$/i;
const ONLY_WORDS = /^[\p{L}\p{M}\p{N}\s]*$/u;

/** A text without its markup, with a map back to the source. */
export class ReadableText {
  readonly #source: string;
  readonly #text: string;
  /** The runs of the source that are shown, each with its offset in `#text`. */
  readonly #runs: (Passage & { readonly at: number; readonly length: number })[] = [];

  /** @param tree The Markdown tree. Without one, the text has no markup. */
  constructor(doc: Doc, tree?: Tree) {
    this.#source = doc.sliceString(0, doc.length);
    let [text, end] = ['', 0];
    const append = (from: number, to: number, shown = this.#source.slice(from, to)): void => {
      if (shown !== '') this.#runs.push({ from, to, at: text.length, length: shown.length });
      text += shown;
    };
    for (const { from, to, shown } of tree === undefined ? [] : markupOf(doc, tree)) {
      if (from < end) continue;
      append(end, from);
      append(from, to, shown);
      end = to;
    }
    append(end, doc.length);
    this.#text = text;
  }

  /** The words that a selection touches. A selection of markup alone, such as an address, quotes the source. */
  quote({ from, to }: Passage): string {
    const text = this.#text;
    let [start, end] = [this.#shownOffset(from), this.#shownOffset(to)];
    if (text.slice(start, end).trim() === '') return this.#quoteSource({ from, to });
    while (isInWord(text, start)) start -= 1;
    while (isInWord(text, end)) end += 1;
    return text
      .slice(start, end)
      .replaceAll(/\s+/g, (blanks) => (blanks.includes('\n') ? '\n' : ' '))
      .trim();
  }

  /** Returns the occurrences that fit the context best, in order. Without a context, all do. */
  find(quote: string, context: QuoteContext = {}): readonly Passage[] {
    const { text, found, toSource } = this.#search(quote);
    return fitting(text, found, context).map(toSource);
  }

  /** The context of the occurrence at a selection. It is empty if it cannot tell that one apart. */
  contextAt(quote: string, selection: Passage): QuoteContext {
    const { text, found, toSource } = this.#search(quote);
    const touched = found.filter((one) => overlaps(toSource(one), selection));
    // A quote such as `a a` can overlap itself.
    const own = touched.findLast((one) => toSource(one).from <= selection.from) ?? touched[0];
    return own === undefined
      ? {}
      : contextOf(
          text,
          own,
          found.filter((one) => one !== own),
        );
  }

  /**
   * A quote that is not in the readable text may contain markup. Plain words are not searched in the source, where they
   * would match an address or a list's number.
   */
  #search(quote: string): { text: string; found: readonly Passage[]; toSource: (one: Passage) => Passage } {
    const found = occurrences(this.#text, quote);
    if (found.length === 0 && this.#text.length !== this.#source.length && !ONLY_WORDS.test(quote))
      return { text: this.#source, found: occurrences(this.#source, quote), toSource: (one) => one };
    return {
      text: this.#text,
      found,
      toSource: ({ from, to }) => ({ from: this.#sourceOf(from).from, to: this.#sourceOf(to - 1).to }),
    };
  }

  /** A selection that would not be found in its place grows to the surrounding whitespace. */
  #quoteSource({ from, to }: Passage): string {
    const source = this.#source;
    const selected = source.slice(from, to).trim();
    if (selected === '' || this.find(selected).some((found) => found.from < to && found.to > from)) return selected;
    let [start, end] = [from, to];
    while (/\S/.test(source.charAt(start - 1))) start -= 1;
    while (/\S/.test(source.charAt(end))) end += 1;
    return source.slice(start, end).trim();
  }

  #shownOffset(offset: number): number {
    const run = this.#runs.find(({ to }) => to > offset);
    return run === undefined ? this.#text.length : run.at + Math.min(run.length, Math.max(0, offset - run.from));
  }

  /** The source of the character at an offset of the readable text. */
  #sourceOf(offset: number): Passage {
    let [low, high] = [0, this.#runs.length - 1];
    while (low < high) {
      const middle = Math.ceil((low + high) / 2);
      if ((this.#runs[middle]?.at ?? 0) <= offset) low = middle;
      else high = middle - 1;
    }
    const { from = 0, to = 0, at = 0, length = 0 } = this.#runs[low] ?? {};
    return to - from === length ? { from: from + offset - at, to: from + offset - at + 1 } : { from, to };
  }
}

/** Sorted by offset. A range may lie within an earlier one. */
function markupOf(doc: Doc, tree: Tree): readonly Markup[] {
  const found: Markup[] = [];
  tree.iterate({
    enter(node) {
      const { name, from, to } = node;
      if (HIDDEN.has(name)) found.push({ from, to, shown: '' });
      else if (SPACES.has(name)) found.push({ from, to, shown: ' ' });
      else if (LINKS.has(name)) found.push(...linkMarkup(doc, node));
      else if (name === 'Escape') found.push({ from, to: from + 1, shown: '' });
      else if (name === 'Entity') found.push({ from, to, shown: decodeEntitiesAndEscapes(doc.sliceString(from, to)) });
      else if (name === 'HardBreak' || (name === 'HTMLTag' && LINE_BREAK.test(doc.sliceString(from, to))))
        found.push({ from, to, shown: '\n' });
    },
  });
  return found.sort((a, b) => a.from - b.from);
}

function linkMarkup(doc: Doc, { node }: SyntaxNodeRef): readonly Markup[] {
  const link = linkOfSyntaxNode({ doc }, node);
  if (link === null) return [];
  const { from, to, textFrom, textTo } = link;
  const keyMarks = [...doc.sliceString(textFrom, textTo).matchAll(KEY_MARKS)].map(({ 0: mark, index }) => ({
    from: textFrom + index,
    to: textFrom + index + mark.length,
    shown: mark === TITLE_SLASH ? '/' : '',
  }));
  return [{ from, to: textFrom, shown: '' }, ...keyMarks, { from: textTo, to, shown: '' }];
}

/** Any whitespace matches any other. A match within a word does not count: `55` is not in `155`. */
function occurrences(text: string, quote: string): readonly Passage[] {
  const escaped = quote.trim().replaceAll(/[\\^$.*+?()[\]{}|]/g, '\\$&');
  if (escaped === '') return [];
  const pattern = new RegExp(escaped.replaceAll(/\s+/g, '\\s+'), 'g');
  // A long selection is cut anywhere, or one unit earlier to keep a surrogate pair whole.
  const isCut = quote.length >= QUOTE_CHARS_MAX - 1;
  const found: Passage[] = [];
  for (let match = pattern.exec(text); match !== null; match = pattern.exec(text)) {
    const [from, to] = [match.index, pattern.lastIndex];
    if (!isInWord(text, from) && (isCut || !isInWord(text, to))) found.push({ from, to });
    pattern.lastIndex = from + 1;
  }
  return found;
}
