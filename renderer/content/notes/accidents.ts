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
  /** The sign belonged to a mark of a pair then, and the pair's other mark still exists. */
  hasPartner(at: number): boolean;
  /** The sign belonged to a node of this name then or before the last keystroke, or a command has inserted it. */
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

/** A character of a script that has no spaces between words. */
const UNSPACED = String.raw`[\p{scx=Han}\p{scx=Hiragana}\p{scx=Katakana}\p{sc=Thai}\p{sc=Lao}\p{sc=Khmer}\p{sc=Myanmar}，：；！？]`;
/** A word separator in any script. `<br>` is a line break in a cell. */
const GAP = String.raw`\s|<br>|[–—\p{Emoji_Presentation}]|\uFE0F`;
const OPENERS = String.raw`[\p{Ps}\p{Pi}\p{Pf}"'¿¡]*$`;
const WORD_START = new RegExp(`(?:^|${GAP}|${UNSPACED})${OPENERS}`, 'u');
/** In a script without spaces, a letter between an amount and an operand is a unit: `12円*3`. */
const UNIT = new RegExp(String.raw`[!-~\p{N}]${UNSPACED}${OPENERS}`, 'u');
const OPERAND = /^(?:\P{L}|[a-z](?![a-z]))/iu;
/** The English `'s` follows a word without a space. */
const WORD_END = new RegExp(String.raw`^[\p{Pe}\p{Pi}\p{Pf}\p{Term}"'…]*(?:$|${GAP}|${UNSPACED}|\[\^)|^['’]s\b`, 'u');
/** Sums and paths seldom have these marks at the start of a word, so they may also enclose a part of a compound. */
const DISTINCT_MARK = /^(?:\*\*|~~|==|`+)$/;
const COMPOUND_START = /\p{L}[-:,]$/u;
/** A Korean particle follows its word without a space. */
const COMPOUND_END = /^\p{sc=Hangul}|^(?![\p{L}\p{N}(]|[-.,]\d)/u;
const LINK_START = /[-:,/'’]$/;
/** An optional separator between two pairs, such as a slash between two bold names. */
const JOINT = /^[-/,+&]?$/;
/** The target of a link's definition: an address, a path or a heading. */
const TARGET = /^(?:<|[a-z][a-z+.-]+:\S|\.{0,2}\/\S|#\p{L})|\S\.[a-z]{2}/iu;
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
    if (isPair(node)) this.#checkPair(node);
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
        return from === parent?.from && text(1) === '~' && !this.#isWholeFence(parent);
      case 'LinkReference':
        return /^[^\]]*\]:\S/.test(text()) || !TARGET.test(this.#textOf(node.getChild('URL') ?? node));
      case 'FootnoteMark':
        return /^[^\]]*\]:\S/.test(text(to - from + 1));
      default:
        return HTML_BLOCKS.has(name);
    }
  }

  /** Tildes make code only if both fences and the code are pasted together. */
  #isWholeFence(block: SyntaxNode): boolean {
    const fences = block.getChildren('CodeMark').filter(({ from }) => this.#origins.isEntered(from));
    return fences.length === 2 && block.getChild('CodeText') !== null;
  }

  #textOf({ from, to }: Span): string {
    return this.#state.sliceDoc(from, to);
  }

  #isNew(at: number, name: string): boolean {
    return this.#origins.isEntered(at) || !this.#origins.isKept(at, name);
  }

  #checkPair(node: SyntaxNode): void {
    const marks = marksOf(node);
    if (marks === undefined) return;
    const [opening, closing] = marks;
    const origins = this.#origins;
    const entered = marks.filter((mark) => offsetsOf(mark).some((at) => origins.isEntered(at)));
    if (entered.length === 0 && marks.every(({ from, name }) => origins.isKept(from, name))) return;
    const takesStoredMark =
      marks.some((mark) => offsetsOf(mark).every((at) => origins.isEntered(at))) &&
      marks.some(({ from, name }) => origins.wasMarkup(from, name) && origins.hasPartner(from));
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
    const isStyle = STYLES.has(node.name);
    const isStart = this.#startsWord(opening, from) || this.#startsPart(node, opening);
    if (!isStart || (isStyle && !this.#enclosesWords(opening, closing)) || doc.lineAt(node.from).to < node.to)
      return opening;
    const after = doc.sliceString(node.to, Math.min(to, node.to + EDGE_CHARS_MAX));
    if (!isStyle || WORD_END.test(after) || this.#areJoined(node, node.nextSibling)) return undefined;
    // After a slash, the marks are the wildcard of a path.
    const mayEndPart =
      DISTINCT_MARK.test(this.#textOf(closing)) && doc.sliceString(closing.from - 1, closing.from) !== '/';
    return mayEndPart && COMPOUND_END.test(after) ? undefined : closing;
  }

  /** False also for the outer marks of two pairs whose inner marks have been escaped. */
  #enclosesWords(opening: Span, closing: Span): boolean {
    const content = this.#state.sliceDoc(opening.to, closing.from);
    const escaped = this.#textOf(opening).replaceAll(/./g, '\\$&');
    const first = content.indexOf(escaped);
    const rest = content.slice(first + escaped.length);
    const spansPairs =
      first >= 0 && this.#origins.isAdded(opening.to + first) && /^\D/.test(rest) && rest.includes(escaped);
    return FIRST_WORD.test(content) && !spansPairs;
  }

  /** @param start The offset before which no text counts. */
  #startsWord({ from, to }: Span, start: number): boolean {
    const before = this.#state.sliceDoc(Math.max(start, from - EDGE_CHARS_MAX), from);
    return WORD_START.test(before) && !(UNIT.test(before) && OPERAND.test(this.#state.sliceDoc(to, to + 2)));
  }

  /** Whether a pair starts a part of a compound, such as `Link:[[Plan]]`. */
  #startsPart(node: SyntaxNode, opening: Span): boolean {
    const before = this.#state.sliceDoc(Math.max(0, node.from - 2), node.from);
    if (this.#areJoined(node.prevSibling, node)) return true;
    if (DISTINCT_MARK.test(this.#textOf(opening))) return COMPOUND_START.test(before);
    return !STYLES.has(node.name) && LINK_START.test(before);
  }

  /** Underscores join nothing, because `_a_/_b_` is a path. */
  #areJoined(first: SyntaxNode | null, second: SyntaxNode | null): boolean {
    if (first === null || second === null || second.from - first.to > 1) return false;
    const mayJoin = (node: SyntaxNode): boolean =>
      isPair(node) && this.#state.sliceDoc(node.from, node.from + 1) !== '_';
    return mayJoin(first) && mayJoin(second) && JOINT.test(this.#state.sliceDoc(first.to, second.from));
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

/** A link without an address of its own is no pair: it exists only if the note defines its label. */
function isPair(node: SyntaxNode): boolean {
  return PAIRS.has(node.name) && !(node.name === 'Link' && node.getChildren('LinkMark').length === 2);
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
