/* eslint-disable ringleaf/no-bare-text -- syntax node names */
/**
 * Tells markup on purpose from accidents. Markup on purpose stands outside words: a marker at the start of a line, or a
 * pair of marks around whole words of one line. All other new markup that hides or replaces a sign is an accident.
 */
import type { EditorState } from '@codemirror/state';
import type { SyntaxNode, Tree } from '@lezer/common';
import { FRONT_MATTER_CHARS_MAX, frontMatterEnd } from '../../../main/shared/links/front-matter.ts';
import { countedNumbers, markersOf } from '../../../main/shared/links/list-numbers.ts';
import type { Span } from '../../../main/shared/span.ts';
import { isLineBreak } from './pieces.ts';

/** Where the signs of the text come from. */
export interface Origins {
  /** The user typed or pasted the sign at this offset. */
  isEntered(at: number): boolean;
  /** The sign is a backslash that escapes an accident. */
  isAdded(at: number): boolean;
  /** The sign belonged to a node of this name before the user began to type. */
  wasMarkup(at: number, name: string): boolean;
  /** The sign belonged to such a node then or before the last keystroke, or a command has inserted it. */
  isKept(at: number, name: string): boolean;
}

const STYLES: ReadonlySet<string> = new Set(['Emphasis', 'StrongEmphasis', 'Strikethrough', 'Highlight']);
const PAIRS: ReadonlySet<string> = new Set([
  ...STYLES,
  'InlineCode',
  'Link',
  'Image',
  'NoteLink',
  'NotePicture',
  'Autolink',
]);
const HTML_BLOCKS: ReadonlySet<string> = new Set(['HTMLBlock', 'CommentBlock', 'ProcessingInstructionBlock']);
/** These nodes show a backslash as it is stored. */
const VERBATIM: ReadonlySet<string> = new Set(['URL', 'HTMLTag', 'Comment', 'ProcessingInstruction']);

/** Whitespace, a line break in a cell, or a character of a script that has no spaces between words. */
const GAP = String.raw`\s|<br>|[\p{scx=Han}\p{scx=Hiragana}\p{scx=Katakana}\p{sc=Thai}\p{sc=Lao}\p{sc=Khmer}\p{sc=Myanmar}，：；！？]`;
/** In a script without spaces, a letter after an amount is its unit: `12円*3`. */
const WORD_START = new RegExp(String.raw`(?:^|(?<![!-~\p{N}])(?:${GAP})|\s|<br>)[\p{Ps}\p{Pi}\p{Pf}"'¿¡]*$`, 'u');
const WORD_END = new RegExp(String.raw`^[\p{Pe}\p{Pi}\p{Pf}"'.,;:!?…]*(?:$|${GAP}|\[\^)`, 'u');
const FIRST_WORD = /^\S*?[\p{L}\p{N}\p{Sc}\p{So}]/u;
/** How far the edge of a word is sought beside a mark. */
const EDGE_CHARS_MAX = 32;

/** The accidents that one parse shows. */
export class Accidents {
  readonly #state: EditorState;
  readonly #tree: Tree;
  readonly #origins: Origins;
  /** The offsets to escape. Each group decides how the signs of the later groups parse. */
  readonly #verbatim: number[] = [];
  readonly #backslashes: number[] = [];
  readonly #marks: number[] = [];

  constructor(state: EditorState, tree: Tree, origins: Origins) {
    this.#state = state;
    this.#tree = tree;
    this.#origins = origins;
  }

  /** The ascending offsets of the signs that need a backslash first. */
  signsIn({ from, to }: Span): readonly number[] {
    const matterEnd = frontMatterEnd(this.#state.sliceDoc(0, FRONT_MATTER_CHARS_MAX));
    this.#tree.iterate({ from, to, enter: ({ node }) => void (node.from >= matterEnd && this.#check(node)) });
    // A sign whose backslash is escaped by an entered one waits until that has its own.
    const groups = [this.#verbatim, this.#backslashes, this.#marks].map((signs) =>
      signs.filter((at) => !this.#origins.isAdded(at - 1)),
    );
    return [...new Set(groups.find(({ length }) => length > 0))].toSorted((a, b) => a - b);
  }

  #check(node: SyntaxNode): void {
    const { name, from } = node;
    if (PAIRS.has(name)) this.#checkPair(node);
    else if (VERBATIM.has(name) && offsetsOf(node).some((at) => this.#origins.isAdded(at))) this.#undoVerbatim(node);
    else if (name === 'Escape' || name === 'HardBreak') this.#checkBackslash(node);
    else if (name === 'HorizontalRule') this.#checkRule(node);
    else if (name === 'OrderedList') this.#checkNumbers(node);
    else if (this.#isAccident(node) && this.#isNew(from, name))
      (name === 'CodeMark' || HTML_BLOCKS.has(name) ? this.#verbatim : this.#marks).push(from);
  }

  /** Judges the nodes that one backslash at their start undoes. */
  #isAccident(node: SyntaxNode): boolean {
    const { name, from, to, parent } = node;
    const text = (length = to - from): string => this.#state.sliceDoc(from, from + length);
    switch (name) {
      case 'Entity':
        return true;
      case 'HTMLTag':
        return isLineBreak(text()) && !isInTable(node);
      case 'BlockId':
        return !/^\^[a-z]/i.test(text());
      case 'ListMark':
        return text() === '+';
      case 'QuoteMark':
        return !/^>+(?:\s|$)/.test(text(EDGE_CHARS_MAX));
      case 'HeaderMark':
        return from > (parent?.from ?? from);
      case 'CodeMark':
        return from === parent?.from && text(1) === '~';
      case 'LinkReference':
      case 'FootnoteMark':
        return /^[^\]]*\]:\S/.test(text(to - from + 1));
      default:
        return HTML_BLOCKS.has(name);
    }
  }

  #isNew(at: number, name: string): boolean {
    return this.#origins.isEntered(at) || !this.#origins.isKept(at, name);
  }

  #checkPair(node: SyntaxNode): void {
    const marks = marksOf(node);
    // A link without an address of its own exists only because the note defines its label.
    if (marks === undefined || (node.name === 'Link' && node.getChildren('LinkMark').length === 2)) return;
    const [opening, closing] = marks;
    const origins = this.#origins;
    const entered = marks.filter((mark) => offsetsOf(mark).some((at) => origins.isEntered(at)));
    if (entered.length === 0 && marks.every(({ from, name }) => origins.isKept(from, name))) return;
    const takesStoredMark =
      marks.some((mark) => offsetsOf(mark).every((at) => origins.isEntered(at))) &&
      marks.some(({ from, name }) => origins.wasMarkup(from, name));
    const isMailbox = node.name === 'Autolink' && !this.#state.sliceDoc(node.from, node.to).includes('://');
    const fault = takesStoredMark || isMailbox ? opening : this.#misplacedMark(node, opening, closing);
    if (fault === undefined) return;
    if (!STYLES.has(node.name)) {
      // Code and the names of notes have no escapes, so only the opening mark can take one.
      return void this.#verbatim.push(...offsetsOf(opening));
    }
    // A stored mark gets the backslash only if the entered one may open a pair of its own.
    const mayOpen = !takesStoredMark && fault === opening && this.#startsWord(closing, node.from);
    this.#marks.push(...offsetsOf(mayOpen || entered.includes(fault) ? fault : (entered[0] ?? fault)));
  }

  /** The mark that keeps a pair from enclosing whole words of one line. */
  #misplacedMark(node: SyntaxNode, opening: SyntaxNode, closing: SyntaxNode): SyntaxNode | undefined {
    const { doc } = this.#state;
    const { from, to } = contentOf(node.parent ?? node);
    const isWords = !STYLES.has(node.name) || FIRST_WORD.test(doc.sliceString(opening.to, closing.from));
    if (!this.#startsWord(opening, from) || !isWords || doc.lineAt(node.from).to < node.to) return opening;
    return WORD_END.test(doc.sliceString(node.to, Math.min(to, node.to + EDGE_CHARS_MAX))) ? undefined : closing;
  }

  /** @param start The offset before which no text counts. */
  #startsWord({ from }: Span, start: number): boolean {
    return WORD_START.test(this.#state.sliceDoc(Math.max(start, from - EDGE_CHARS_MAX), from));
  }

  /** Two dashes in a list item would make a rule with its marker. */
  #checkRule(node: SyntaxNode): void {
    if (!this.#origins.wasMarkup(node.from, 'ListMark')) return;
    const isSign = (at: number): boolean => this.#origins.isEntered(at) && /\S/.test(this.#state.sliceDoc(at, at + 1));
    this.#marks.push(...offsetsOf(node).filter(isSign).slice(0, 1));
  }

  /** An address or a tag that would show an added backslash becomes plain text. */
  #undoVerbatim(node: SyntaxNode): void {
    const sign = this.#state.sliceDoc(node.from, node.to).search(/[:.<]/);
    if (sign >= 0) this.#verbatim.push(node.from + sign);
  }

  #checkBackslash(node: SyntaxNode): void {
    const { name, from } = node;
    const origins = this.#origins;
    if (from <= (this.#backslashes.at(-1) ?? -1) || origins.isAdded(from) || !this.#isNew(from, name)) return;
    const signAt = (at: number): string => this.#state.sliceDoc(at, at + 1);
    let end = from;
    while (signAt(end) === '\\') end += 1;
    // A table cell writes its own escapes for a bar and for the backslashes before it.
    if (end === from || (signAt(end) === '|' && isInTable(node))) return;
    // Each backslash of a run escapes the next. The last one may escape nothing.
    this.#backslashes.push(from);
    for (let at = from + 1; at < end - 1 && origins.isEntered(at + 1) && !origins.isAdded(at); at += 1)
      this.#backslashes.push(at);
  }

  /** An entered number must neither be counted, nor stop the counting of the other items. */
  #checkNumbers(list: SyntaxNode): void {
    const origins = this.#origins;
    const all = markersOf(list);
    const stored = all.filter(({ to }) => !origins.isEntered(to - 1));
    const isCounted = countedNumbers(this.#state, all).size > 0;
    if (!isCounted && countedNumbers(this.#state, stored).size === 0) return;
    for (const { from, to } of all)
      if (origins.isEntered(to - 1) || (isCounted && origins.isEntered(from))) this.#marks.push(to - 1);
  }
}

function offsetsOf({ from, to }: Span): readonly number[] {
  return Array.from({ length: to - from }, (_, index) => from + index);
}

function marksOf({ firstChild, lastChild }: SyntaxNode): readonly [SyntaxNode, SyntaxNode] | undefined {
  return firstChild === null || lastChild === null ? undefined : [firstChild, lastChild];
}

/** The range between the marks of a pair, or that of a block. */
function contentOf(node: SyntaxNode): Span {
  if (!PAIRS.has(node.name)) return node;
  const closing = node.getChildren('LinkMark')[1] ?? node.lastChild;
  return { from: node.firstChild?.to ?? node.from, to: closing?.from ?? node.to };
}

function isInTable(node: SyntaxNode): boolean {
  for (let outer = node.parent; outer !== null; outer = outer.parent) if (outer.name === 'Table') return true;
  return false;
}
