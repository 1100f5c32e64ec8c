/* eslint-disable ringleaf/no-bare-text -- syntax node names and CSS classes */
/**
 * Decorations for the formatted view. They render the Markdown, and reveal its markers only at the cursor. They never
 * change the text.
 */
import { syntaxTree } from '@codemirror/language';
import type { EditorSelection, EditorState, Range } from '@codemirror/state';
import { Decoration, WidgetType, type DecorationSet, type EditorView } from '@codemirror/view';
import type { SyntaxNodeRef } from '@lezer/common';
import { visibleText } from '../../../main/shared/visible.ts';
import { lineSyntaxOf, type LeadPart, type LineSyntax } from './line-syntax.ts';
import type { DrawParts } from './draw.ts';
import { linkOf, pictureOf } from '../../../main/shared/links/link-at.ts';
import { frontMatterEnd } from '../../../main/shared/links/markdown.ts';
import type { WrittenTarget } from '../../../main/shared/links/targets.ts';
import { t } from './messages.ts';

const HIDDEN = Decoration.replace({});
const MARK = Decoration.mark({ class: 'note-mark' });
const DEPTH_MAX = 6;
const FRONT_CHARS_MAX = 10_000;

const SPANS: Readonly<Record<string, Decoration>> = {
  Emphasis: Decoration.mark({ class: 'note-em' }),
  StrongEmphasis: Decoration.mark({ class: 'note-strong' }),
  Strikethrough: Decoration.mark({ class: 'note-gone' }),
  InlineCode: Decoration.mark({ class: 'note-code' }),
};
const SPAN_MARKS = new Set(['EmphasisMark', 'StrikethroughMark', 'CodeMark']);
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
  const page = new Page(shown, frontMatterEnd(state.sliceDoc(0, FRONT_CHARS_MAX)));
  for (let number = first; number <= last; number += 1) page.drawLine(number);
  syntaxTree(state).iterate({ from: shown.from, to: shown.to, enter: (node) => page.drawSpan(node) });
  return Decoration.set(page.drawn, true);
}

class Page {
  readonly drawn: Range<Decoration>[] = [];
  readonly #shown: Shown;
  readonly #frontEnd: number;

  constructor(shown: Shown, frontEnd: number) {
    this.#shown = shown;
    this.#frontEnd = frontEnd;
  }

  drawLine(number: number): void {
    const { state } = this.#shown;
    const line = state.doc.line(number);
    if (line.from < this.#frontEnd) return this.#line(line.from, 'note-markup');
    const look = lineSyntaxOf(state, line);
    const classes = classesOf(look, line.from, line.to);
    this.#line(line.from, classes);
    if (look.block === 'table') return;
    const isOpen = this.#isIn(line.from, look.textFrom - 1);
    for (const part of look.lead) this.#drawLead(part, look, isOpen);
    if ((look.block === 'rule' || look.block === 'underline') && !this.#isIn(line.from, line.to))
      this.#hide(look.textFrom, line.to);
    if (
      look.block === 'code' &&
      isFence(look, line.from, line.to) &&
      !this.#isIn(look.node?.from ?? 0, look.node?.to ?? 0)
    )
      this.#hide(look.textFrom, line.to);
  }

  drawSpan(node: SyntaxNodeRef): boolean {
    const { name, from, to } = node;
    if (to <= this.#frontEnd || name === 'Table' || name === 'FencedCode') return name === 'Document';
    const span = SPANS[name];
    if (span !== undefined) this.drawn.push(span.range(from, to));
    else if (SPAN_MARKS.has(name)) this.#mark(node, from, to);
    else if (name === 'Escape') this.#mark(node, from, from + 1, from, to);
    else if (MARKUP.has(name)) this.drawn.push(MARK.range(from, to));
    else if (name === 'HeaderMark' && from > (node.node.parent?.from ?? 0)) this.#closeHeading(node);
    else return this.#drawLink(node);
    return true;
  }

  #drawLink({ node }: SyntaxNodeRef): boolean {
    const { state, picture } = this.#shown;
    const found = pictureOf(state, node);
    if (found !== null) {
      const widget = new Picture(found, found.words, picture);
      // Reveal the source only if the cursor is strictly inside it, not next to it as after an insertion.
      const isOpen = this.#isIn(found.from + 1, found.to - 1) || state.doc.lineAt(found.from).to < found.to;
      if (isOpen)
        this.drawn.push(MARK.range(found.from, found.to), Decoration.widget({ widget, side: 1 }).range(found.to));
      else this.drawn.push(Decoration.replace({ widget }).range(found.from, found.to));
      return false;
    }
    const link = linkOf(state, node);
    if (link === null) return true;
    const { from, to, textFrom, textTo, target } = link;
    const isOpen = this.#isIn(from, to);
    const words = Decoration.mark(
      isOpen
        ? { class: 'note-link' }
        : { class: 'note-link note-link-closed', attributes: { title: visibleText(target) } },
    );
    if (textFrom < textTo) this.drawn.push(words.range(textFrom, textTo));
    for (const [start, end] of [
      [from, textFrom],
      [textTo, to],
    ] as const) {
      if (isOpen && start < end) this.drawn.push(MARK.range(start, end));
      else this.#hide(start, end);
    }
    return true;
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

  #drawLead({ kind, from, to }: LeadPart, look: LineSyntax, isOpen: boolean): void {
    const { state } = this.#shown;
    if (isOpen) return void this.drawn.push(MARK.range(from, to));
    const blanks = /^\s*/.exec(state.sliceDoc(from, to))?.[0].length ?? 0;
    if (kind === 'number') {
      this.#hide(from, from + blanks);
      this.drawn.push(Decoration.mark({ class: 'note-number' }).range(from + blanks, to));
    } else if (kind === 'tick') {
      this.drawn.push(Decoration.replace({ widget: new Tick(look.isDone, state.readOnly) }).range(from, to));
    } else if (kind === 'bullet' && !look.lead.some((part) => part.kind === 'tick')) {
      this.drawn.push(Decoration.replace({ widget: BULLET }).range(from, to));
    } else {
      this.#hide(from, to);
    }
  }

  #line(from: number, classes: string): void {
    this.drawn.push(
      Decoration.line({ attributes: { dir: 'auto' }, ...(classes !== '' && { class: classes }) }).range(from),
    );
  }

  /** Skips ranges with a line break, which a view plugin is not allowed to replace. */
  #hide(from: number, to: number): void {
    if (from < to && to <= this.#shown.state.doc.lineAt(from).to) this.drawn.push(HIDDEN.range(from, to));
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

function classesOf({ block, level, lists, quotes, lead, isDone, node }: LineSyntax, from: number, to: number): string {
  const isItem = lead.some(({ kind }) => kind === 'bullet' || kind === 'number');
  const depth = Math.min(lists, DEPTH_MAX);
  return [
    block === 'heading' ? `note-h note-h${level}` : block === 'text' ? '' : `note-${block}`,
    block === 'code' && node !== null && node.from >= from ? 'note-first' : '',
    block === 'code' && node !== null && node.to <= to ? 'note-last' : '',
    depth === 0 ? '' : `${isItem ? 'note-item' : 'note-in-item'} note-depth${depth}`,
    quotes === 0 ? '' : `note-quote${quotes > 1 ? ' note-quote-deep' : ''}`,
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

class Bullet extends WidgetType {
  override toDOM(): HTMLElement {
    const dot = document.createElement('span');
    dot.className = 'note-bullet';
    dot.textContent = '•';
    return dot;
  }

  override eq(): boolean {
    return true;
  }
}

const BULLET = new Bullet();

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
    frame.addEventListener('load', () => view.requestMeasure(), { capture: true });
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
