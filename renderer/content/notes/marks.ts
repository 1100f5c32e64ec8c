/* eslint-disable ringleaf/no-bare-text -- syntax node names and CSS classes */
/**
 * Decorations for the formatted view. They render the Markdown, and reveal its markers only at the cursor. They never
 * change the text.
 */
import { syntaxTree } from '@codemirror/language';
import type { EditorSelection, EditorState, Line, Range } from '@codemirror/state';
import { Decoration, WidgetType, type DecorationSet, type EditorView } from '@codemirror/view';
import type { SyntaxNodeRef } from '@lezer/common';
import { visible, visibleText } from '../../../main/shared/visible.ts';
import { decodeEntitiesAndEscapes } from '../../../main/shared/links/entities.ts';
import { calloutOf, type Callout } from './callouts.ts';
import { revealedRanges, type RevealedRange } from './hides-markup.ts';
import { lineSyntaxOf, type LeadPart, type LineSyntax } from './line-syntax.ts';
import type { DrawParts } from './draw.ts';
import { linkOfSyntaxNode, pictureOf } from '../../../main/shared/links/link-at.ts';
import { FRONT_MATTER_CHARS_MAX, frontMatterEnd } from '../../../main/shared/links/front-matter.ts';
import { countedNumbers, markersOf } from '../../../main/shared/links/list-numbers.ts';
import { shownTarget, type WrittenTarget } from '../../../main/shared/links/targets.ts';
import { KEY_MARKS, TITLE_SLASH } from '../../../main/shared/meaning/rows.ts';
import { t } from './messages.ts';
import { altOf, isLineBreak } from './pieces.ts';
import { propertiesOf, type Property } from './properties.ts';
import { remeasure } from './remeasure.ts';
import { TextWidget } from './text-widget.ts';

const HIDDEN = Decoration.replace({});
const MARK = Decoration.mark({ class: 'note-mark' });
const BULLET = new TextWidget('•', 'note-bullet');
const FOOTNOTE = Decoration.mark({ class: 'note-footnote' });
const DEPTH_MAX = 6;

const SPANS: Readonly<Record<string, Decoration>> = {
  Emphasis: Decoration.mark({ class: 'note-em' }),
  StrongEmphasis: Decoration.mark({ class: 'note-strong' }),
  Strikethrough: Decoration.mark({ class: 'note-gone' }),
  Highlight: Decoration.mark({ class: 'note-highlight' }),
  BlockId: Decoration.mark({ class: 'note-markup' }),
  InlineCode: Decoration.mark({ class: 'note-code' }),
};
const SPAN_MARKS = new Set(['EmphasisMark', 'StrikethroughMark', 'HighlightMark', 'CodeMark']);
const UNFORMATTED = new Set(['Table', 'FencedCode', 'LinkReference']);
const MARKUP = new Set(['HTMLTag', 'Comment', 'ProcessingInstruction']);

export interface Shown {
  readonly state: EditorState;
  /** The viewport, including its margin. */
  readonly from: number;
  readonly to: number;
  /** Markers are revealed only while the editor has the focus. */
  readonly hasFocus: boolean;
  readonly picture: DrawParts['picture'];
}

export function pageDecorations(shown: Shown): DecorationSet {
  const { state } = shown;
  const first = state.doc.lineAt(shown.from).number;
  const last = state.doc.lineAt(shown.to).number;
  const revealed = state.facet(revealedRanges).filter(({ from, to }) => from <= shown.to && to >= shown.from);
  const page = new Page(shown, frontMatterEnd(state.sliceDoc(0, FRONT_MATTER_CHARS_MAX)), revealed);
  for (let number = first; number <= last; number += 1) page.drawLine(number);
  syntaxTree(state).iterate({ from: shown.from, to: shown.to, enter: (node) => page.drawSpan(node) });
  const hidesChange = ({ from, to, value }: Range<Decoration>): boolean =>
    value.point && from < to && revealed.some((range) => range.isInline && range.from < to && from < range.to);
  return Decoration.set(
    page.drawn.filter((range) => !hidesChange(range)),
    true,
  );
}

class Page {
  readonly drawn: Range<Decoration>[] = [];
  readonly #shown: Shown;
  readonly #frontEnd: number;
  readonly #revealed: readonly RevealedRange[];
  #properties: ReturnType<typeof propertiesOf> | undefined;
  /** The numbers to show for the items of each ordered list, by the offsets of the list and of the item's marker. */
  readonly #numbers = new Map<number, ReadonlyMap<number, string>>();

  constructor(shown: Shown, frontEnd: number, revealed: readonly RevealedRange[]) {
    this.#shown = shown;
    this.#frontEnd = frontEnd;
    this.#revealed = revealed;
  }

  drawLine(number: number): void {
    const { state } = this.#shown;
    const line = state.doc.line(number);
    if (line.from < this.#frontEnd) return this.#drawFrontMatter(line);
    const look = lineSyntaxOf(state, line);
    const callout = look.containers
      .map((node) => (node.name === 'Blockquote' ? calloutOf(state, node) : null))
      .find((one) => one !== null);
    const isRevealed = this.#revealed.some(({ from, to }) => from < line.to && line.from < to);
    const isFolded =
      look.block === 'definition' && !isRevealed && !this.#isIn(look.node?.from ?? 0, look.node?.to ?? 0);
    this.#line(line.from, classesOf(look, line, callout, isFolded));
    if (look.block === 'table') return;
    const isOpen = this.#isIn(line.from, look.textFrom - 1);
    for (const part of look.lead) this.#drawLead(part, look, isOpen);
    if (callout !== undefined && callout.from >= line.from && !this.#isIn(callout.from, callout.to - 1))
      this.#replace(callout.from, callout.to, new TextWidget(callout.label));
    if (isFolded || (!isRevealed && this.#isHiddenSyntax(look, line))) this.#hide(look.textFrom, line.to);
  }

  /** Shows the front matter as a list of properties, and as YAML while the cursor is in it. */
  #drawFrontMatter({ number, from, to }: Line): void {
    const end = this.#shown.state.doc.lineAt(this.#frontEnd - 1).to;
    if (this.#isIn(0, end)) return this.#line(from, 'note-markup');
    if (from === 0 || to === end) {
      this.#line(from, 'note-properties-edge');
      return this.#hide(from, to);
    }
    this.#properties ??= propertiesOf(this.#shown.state.sliceDoc(0, end));
    const property = this.#properties[number - 1];
    this.#line(from, property === undefined ? 'note-markup' : 'note-property');
    if (property === undefined) return;
    const valueFrom = from + property.valueAt;
    this.#replace(from, valueFrom, new TextWidget(visible(property.label), 'note-property-name'));
    if (property.tags.length > 0) this.#replace(valueFrom, to, new Tags(property.tags));
    else if (property.text !== undefined) this.#replace(valueFrom, to, new TextWidget(visible(property.text)));
  }

  /** True for a line of pure syntax, such as a rule or a code fence, while the cursor is elsewhere. */
  #isHiddenSyntax(look: LineSyntax, { from, to, text }: Line): boolean {
    const { block, node } = look;
    if (block === 'code') return isFence(look, from, to) && !this.#isIn(node?.from ?? 0, node?.to ?? 0);
    const isSyntax = block === 'rule' || block === 'underline' || (block === 'markup' && isLineBreak(text));
    return isSyntax && !this.#isIn(from, to);
  }

  drawSpan(node: SyntaxNodeRef): boolean {
    const { name, from, to } = node;
    // A table in a quote or list stays text, with its links and pictures shown.
    if (name === 'Table' && !node.matchContext(['Document'])) return true;
    if (to <= this.#frontEnd || UNFORMATTED.has(name)) return name === 'Document';
    const span = SPANS[name];
    if (span !== undefined) this.drawn.push(span.range(from, to));
    else if (SPAN_MARKS.has(name)) this.#mark(node, from, to);
    else if (name === 'Escape') this.#mark(node, from, from + 1, from + 1, from + 1);
    else if (name === 'HardBreak') this.#mark(node, from, to - 1, from, to - 1);
    else if (name === 'Entity' || MARKUP.has(name)) this.#drawHtml(node);
    else if (name === 'Tag') this.#drawTag(node);
    else if (name === 'FootnoteReference') this.#drawFootnoteLabel(from, to - 1, to, this.#isIn(from, to));
    else if (name === 'HeaderMark' && from > (node.node.parent?.from ?? 0)) this.#closeHeading(node);
    else return this.#drawLink(node);
    return true;
  }

  /** Shows an entity or a `<br>` as its character. All other HTML stays text. */
  #drawHtml({ name, from, to }: SyntaxNodeRef): void {
    const text = this.#shown.state.sliceDoc(from, to);
    const shown = name === 'Entity' ? decodeEntitiesAndEscapes(text) : isLineBreak(text) ? '\n' : text;
    if (shown !== text && !this.#isIn(from, to)) this.#replace(from, to, new TextWidget(shown));
    else if (shown !== text || name !== 'Entity') this.drawn.push(MARK.range(from, to));
  }

  #drawTag({ node, from, to }: SyntaxNodeRef): void {
    if (node.matchContext(['Link'])) return;
    const attributes = { 'data-tag': this.#shown.state.sliceDoc(from + 1, to) };
    this.drawn.push(Decoration.mark({ class: 'cm-tag', attributes }).range(from, to));
  }

  /** Raises the label of `[^label]`, which ends at `labelTo`. */
  #drawFootnoteLabel(from: number, labelTo: number, to: number, isOpen: boolean): void {
    if (isOpen) return void this.drawn.push(MARK.range(from, to));
    this.#hide(from, from + 2);
    this.drawn.push(FOOTNOTE.range(from + 2, labelTo));
    this.#hide(labelTo, to);
  }

  #drawLink({ node }: SyntaxNodeRef): boolean {
    const { state, picture } = this.#shown;
    const found = pictureOf(state, node);
    if (found !== null) {
      const widget = new Picture(found, altOf(found.words), picture);
      // Reveal the source only if the cursor is strictly inside it, not next to it as after an insertion.
      const isOpen = this.#isIn(found.from + 1, found.to - 1) || state.doc.lineAt(found.from).to < found.to;
      if (isOpen)
        this.drawn.push(MARK.range(found.from, found.to), Decoration.widget({ widget, side: 1 }).range(found.to));
      else this.drawn.push(Decoration.replace({ widget }).range(found.from, found.to));
      return false;
    }
    const link = linkOfSyntaxNode(state, node);
    if (link === null) return true;
    const { from, to, textFrom, textTo } = link;
    const isOpen = this.#isIn(from, to);
    const words = Decoration.mark(
      isOpen
        ? { class: 'note-link' }
        : { class: 'note-link note-link-closed', attributes: { title: visibleText(shownTarget(link)) } },
    );
    if (textFrom < textTo) this.drawn.push(words.range(textFrom, textTo));
    if (!this.#isIn(from + 1, to - 1)) this.#hideKeyMarks(textFrom, textTo);
    for (const [start, end] of [
      [from, textFrom],
      [textTo, to],
    ] as const) {
      if (isOpen && start < end) this.drawn.push(MARK.range(start, end));
      else this.#hide(start, end);
    }
    return true;
  }

  /** A link without a label shows its key, which may have a hidden suffix and stored slashes. */
  #hideKeyMarks(from: number, to: number): void {
    for (const { 0: mark, index } of this.#shown.state.sliceDoc(from, to).matchAll(KEY_MARKS)) {
      const [start, end] = [from + index, from + index + mark.length];
      if (mark === TITLE_SLASH) this.#replace(start, end, new TextWidget('/'));
      else this.#hide(start, end);
    }
  }

  /** Hides the closing marker of `## Title ##`. */
  #closeHeading({ node, from, to }: SyntaxNodeRef): void {
    const { parent } = node;
    if (parent === null || !parent.name.startsWith('ATX')) return;
    if (!this.#isIn(from, to)) this.#hide(from, to);
  }

  #mark(
    { node }: SyntaxNodeRef,
    from: number,
    to: number,
    around = node.parent?.from ?? from,
    end = node.parent?.to ?? to,
  ): void {
    if (this.#isIn(around, end)) this.drawn.push(MARK.range(from, to));
    else this.#hide(from, to);
  }

  #drawLead({ kind, from, to, spare = 0 }: LeadPart, look: LineSyntax, isOpen: boolean): void {
    const { state } = this.#shown;
    if (isOpen) return void this.drawn.push(MARK.range(from, to));
    const blanks = /^\s*/.exec(state.sliceDoc(from, to))?.[0].length ?? 0;
    if (kind === 'number') {
      this.#hide(from, from + blanks);
      const number = this.#countedNumber(from + blanks);
      if (number === undefined) this.drawn.push(Decoration.mark({ class: 'note-number' }).range(from + blanks, to));
      else this.#replace(from + blanks, to, new TextWidget(`${number} `, 'note-number'));
    } else if (kind === 'footnote') {
      const labelTo = from + state.sliceDoc(from, to).lastIndexOf(']');
      this.#hide(from, from + blanks);
      this.#drawFootnoteLabel(from + blanks, labelTo, labelTo + 2, false);
    } else if (spare > 0) {
      this.#replace(from, to, new TextWidget(' '.repeat(spare)));
    } else if (kind === 'tick') {
      this.#replace(from, to, new Tick(look.isDone, state.readOnly));
    } else if (kind === 'bullet' && !look.lead.some((part) => part.kind === 'tick')) {
      this.#replace(from, to, BULLET);
    } else {
      this.#hide(from, to);
    }
  }

  /** The marker to show for the item at `at`, if its list repeats `1.` and leaves the counting to the reader. */
  #countedNumber(at: number): string | undefined {
    const { state } = this.#shown;
    const list = syntaxTree(state).resolveInner(at, 1).parent?.parent;
    if (!list) return undefined;
    if (!this.#numbers.has(list.from)) this.#numbers.set(list.from, countedNumbers(state, markersOf(list)));
    return this.#numbers.get(list.from)?.get(at);
  }

  #line(from: number, classes: string): void {
    this.drawn.push(
      Decoration.line({ attributes: { dir: 'auto' }, ...(classes !== '' && { class: classes }) }).range(from),
    );
  }

  /** Leaves the line breaks in the range, which a view plugin is not allowed to replace. */
  #hide(from: number, to: number): void {
    for (let at = from; at < to;) {
      const end = Math.min(to, this.#shown.state.doc.lineAt(at).to);
      if (at < end) this.drawn.push(HIDDEN.range(at, end));
      at = end + 1;
    }
  }

  #replace(from: number, to: number, widget: WidgetType): void {
    if (to <= this.#shown.state.doc.lineAt(from).to) this.drawn.push(Decoration.replace({ widget }).range(from, to));
  }

  #isIn(from: number, to: number): boolean {
    return this.#shown.hasFocus && isWritingIn(this.#shown.state.selection, from, to);
  }
}

/**
 * True if the whole selection is within the range. Revealing markers for a larger selection would shift text under the
 * pointer.
 */
export function isWritingIn({ main }: EditorSelection, from: number, to: number): boolean {
  return main.from >= from && main.to <= to;
}

function classesOf(
  { block, level, lists, quotes, containers, lead, isDone, node }: LineSyntax,
  { from, to }: Line,
  callout: Callout | undefined,
  isFolded: boolean,
): string {
  const isItem = lead.some(({ kind }) => kind === 'bullet' || kind === 'number');
  const depth = Math.min(lists, DEPTH_MAX);
  return [
    block === 'heading' ? `note-h note-h${level}` : block === 'text' ? '' : `note-${block}`,
    block === 'code' && node !== null && node.from >= from ? 'note-first' : '',
    block === 'code' && node !== null && node.to <= to ? 'note-last' : '',
    depth === 0 ? '' : `${isItem ? 'note-item' : 'note-in-item'} note-depth${depth}`,
    quotes === 0 ? '' : `note-quote${quotes > 1 ? ` note-quotes${Math.min(quotes, DEPTH_MAX)}` : ''}`,
    callout === undefined ? '' : `note-callout note-${callout.tone}`,
    callout !== undefined && callout.from >= from ? 'note-callout-title' : '',
    containers.some(({ name }) => name === 'Footnote') ? 'note-in-footnote' : '',
    isFolded ? 'note-folded' : '',
    isDone ? 'note-done' : '',
  ]
    .filter(Boolean)
    .join(' ');
}

/** True for the opening or closing fence line of a code block. */
function isFence({ node }: LineSyntax, from: number, to: number): boolean {
  if (node?.name !== 'FencedCode') return false;
  const closing = node.lastChild;
  return (
    node.from >= from ||
    (closing?.name === 'CodeMark' && closing.from > node.from && closing.from >= from && closing.to <= to)
  );
}

class Tags extends WidgetType {
  readonly #tags: Property['tags'];

  constructor(tags: Property['tags']) {
    super();
    this.#tags = tags;
  }

  override toDOM(): HTMLElement {
    const frame = document.createElement('span');
    for (const tag of this.#tags) {
      const chip = document.createElement('span');
      chip.className = 'cm-tag';
      chip.dataset['tag'] = tag;
      chip.textContent = `#${visible(tag)}`;
      frame.append(chip, ' ');
    }
    return frame;
  }

  override eq(other: Tags): boolean {
    return this.#tags.join(' ') === other.#tags.join(' ');
  }

  /** A click beside a tag places the cursor. */
  override ignoreEvent(): boolean {
    return false;
  }
}

class Tick extends WidgetType {
  readonly #isDone: boolean;
  readonly #isReadOnly: boolean;

  constructor(isDone: boolean, isReadOnly: boolean) {
    super();
    this.#isDone = isDone;
    this.#isReadOnly = isReadOnly;
  }

  override toDOM(): HTMLElement {
    const frame = document.createElement('span');
    frame.className = 'note-tick';
    const box = document.createElement('input');
    box.type = 'checkbox';
    box.checked = this.#isDone;
    box.disabled = this.#isReadOnly;
    box.tabIndex = -1;
    box.setAttribute('aria-label', t('done'));
    frame.append(box);
    return frame;
  }

  override eq(other: Tick): boolean {
    return this.#isDone === other.#isDone && this.#isReadOnly === other.#isReadOnly;
  }

  /** Lets clicks reach the editor's event handlers. */
  override ignoreEvent(): boolean {
    return false;
  }
}

/** A picture that replaces its Markdown, or follows it while the Markdown is being edited. */
class Picture extends WidgetType {
  readonly #target: WrittenTarget;
  readonly #words: string;
  readonly #picture: DrawParts['picture'];

  constructor({ kind, target }: WrittenTarget, words: string, picture: DrawParts['picture']) {
    super();
    this.#target = { kind, target };
    this.#words = words;
    this.#picture = picture;
  }

  override toDOM(view: EditorView): HTMLElement {
    const frame = document.createElement('span');
    frame.className = 'note-picture';
    frame.append(this.#picture(this.#target, this.#words) ?? this.#words);
    // The widget's height changes when the picture loads.
    frame.addEventListener('load', () => remeasure(view), { capture: true });
    return frame;
  }

  override eq(other: Picture): boolean {
    return (
      this.#target.kind === other.#target.kind &&
      this.#target.target === other.#target.target &&
      this.#words === other.#words
    );
  }
}
