/* eslint-disable ringleaf/no-bare-text -- syntax node names */
/**
 * Parses a note into a tree of elements, for printing, table cells and the clipboard. As in the formatted view, line
 * breaks are preserved and HTML other than `<br>` is treated as text.
 */
import { Text } from '@codemirror/state';
import type { SyntaxNode, Tree } from '@lezer/common';
import { parser } from '@lezer/markdown';
import { decodeEntitiesAndEscapes } from '../../../main/shared/links/entities.ts';
import { linkOfSyntaxNode, pictureOf } from '../../../main/shared/links/link-at.ts';
import { frontMatterEnd } from '../../../main/shared/links/front-matter.ts';
import { countedNumbers, markersOf } from '../../../main/shared/links/list-numbers.ts';
import { MARKDOWN_EXTENSIONS } from '../../../main/shared/links/markdown.ts';
import { definitionsOf, parsePart, type Definitions } from '../../../main/shared/links/markdown-definitions.ts';
import { withoutKeyMarks } from '../../../main/shared/meaning/rows.ts';
import { calloutOf, type Callout, type Tone } from './callouts.ts';
import { cellAt, parseMarkdownTable, type Align } from '../text/table-text.ts';
import type { WrittenTarget } from '../../../main/shared/links/targets.ts';

export type Tag =
  | 'h1'
  | 'h2'
  | 'h3'
  | 'h4'
  | 'h5'
  | 'h6'
  | 'p'
  | 'ul'
  | 'ol'
  | 'li'
  | 'blockquote'
  | 'pre'
  | 'hr'
  | 'table'
  | 'tr'
  | 'th'
  | 'td'
  | 'em'
  | 'strong'
  | 'del'
  | 'ins'
  | 'mark'
  | 'sup'
  | 'span'
  | 'code'
  | 'a'
  | 'img'
  | 'br';

export interface Piece {
  readonly tag: Tag;
  readonly in: readonly (Piece | string)[];
  /** Set for links and pictures. */
  readonly target?: WrittenTarget;
  readonly align?: Align;
  /** The number of the first item. */
  readonly start?: number;
  /** The number that an item of a numbered list shows, with its `.` or `)`. */
  readonly marker?: string;
  /** Set for task items. */
  readonly isDone?: boolean;
  /** Set for a quote that is a callout. Its first paragraph is the title. */
  readonly tone?: Tone;
  /** Set for a `#tag`, without the `#`. */
  readonly hashtag?: string;
  /** In a comparison of two versions: `gone` is only in the earlier version, `new` only in the later. */
  readonly change?: 'gone' | 'new';
}

const BLOCKS = [
  'IndentedCode',
  'FencedCode',
  'Blockquote',
  'HorizontalRule',
  'BulletList',
  'OrderedList',
  'ATXHeading',
  'HTMLBlock',
  'SetextHeading',
  'LinkReference',
  'Footnote',
  'Table',
  'TaskList',
];
const whole = parser.configure(MARKDOWN_EXTENSIONS);
const spans = whole.configure({ remove: BLOCKS });

const TAGS: Readonly<Record<string, Tag>> = {
  Emphasis: 'em',
  StrongEmphasis: 'strong',
  Strikethrough: 'del',
  Highlight: 'mark',
  InlineCode: 'code',
};
const MARKS = new Set([
  'EmphasisMark',
  'StrikethroughMark',
  'HighlightMark',
  'FootnoteMark',
  'BlockId',
  'CodeMark',
  'HeaderMark',
  'QuoteMark',
  'ListMark',
  'TaskMarker',
]);

/** Parses a whole note. */
export function piecesOf(text: string): readonly Piece[] {
  const front = frontMatterEnd(text);
  const rest = text.slice(front);
  const pieces = new Reader(rest, whole.parse(rest)).all();
  return front === 0 ? pieces : [{ tag: 'pre', in: [text.slice(0, front)] }, ...pieces];
}

/** Parses inline content, such as a table cell, with the definitions of its note. */
export function inlinePiecesOf(text: string, definitions: Definitions): readonly (Piece | string)[] {
  const tree = parsePart(spans, text, definitions);
  const reader = new Reader(text, tree);
  return reader.inside(tree.topNode, 0, text.length);
}

/** The description of a picture as plain text. */
export function altOf(words: string): string {
  const textOf = (part: Piece | string): string => (typeof part === 'string' ? part : part.in.map(textOf).join(''));
  return inlinePiecesOf(words, new Map()).map(textOf).join('');
}

export function isLineBreak(html: string): boolean {
  return /^\s*<br\s*\/?>\s*$/i.test(html);
}

class Reader {
  readonly #text: string;
  readonly #tree: Tree;
  readonly #doc: { readonly doc: Text };

  constructor(text: string, tree: Tree) {
    this.#text = text;
    this.#tree = tree;
    this.#doc = { doc: Text.of(text.split('\n')) };
  }

  all(): readonly Piece[] {
    return this.#blocks(this.#tree.topNode);
  }

  #blocks(parent: SyntaxNode): readonly Piece[] {
    return childrenOf(parent).flatMap((node) => this.#block(node));
  }

  #block(node: SyntaxNode): Piece | readonly Piece[] {
    const { name } = node;
    const level = /^(?:ATX|Setext)Heading([1-6])$/.exec(name)?.[1];
    if (level !== undefined)
      return { tag: `h${Number(level) as 1 | 2 | 3 | 4 | 5 | 6}`, in: trimmed(this.inside(node, node.from, node.to)) };
    if (MARKS.has(name) || name === 'LinkReference') return [];
    switch (name) {
      case 'Paragraph':
        return { tag: 'p', in: this.inside(node, node.from, node.to) };
      case 'Blockquote': {
        const callout = calloutOf(this.#doc, node);
        return callout === null ? { tag: 'blockquote', in: this.#blocks(node) } : this.#callout(node, callout);
      }
      case 'Footnote':
        return this.#footnote(node);
      case 'BulletList':
      case 'OrderedList':
        return this.#list(node);
      case 'FencedCode':
      case 'CodeBlock':
        return {
          tag: 'pre',
          in: [
            node
              .getChildren('CodeText')
              .map(({ from, to }) => this.#text.slice(from, to))
              .join(''),
          ],
        };
      case 'HorizontalRule':
        return { tag: 'hr', in: [] };
      case 'Table':
        return this.#table(node);
      default: {
        const text = this.#text.slice(node.from, node.to);
        return isLineBreak(text) ? { tag: 'p', in: ['\n'] } : { tag: 'pre', in: [text] };
      }
    }
  }

  #callout(quote: SyntaxNode, { tone, to, label }: Callout): Piece {
    const [, first = quote, ...others] = childrenOf(quote);
    const lineEnd = this.#doc.doc.lineAt(to).to;
    // A span that continues on the next line stays whole in the title.
    const titleTo = childrenOf(first).find((span) => span.from < lineEnd && span.to > lineEnd)?.to ?? lineEnd;
    const title = label === '' ? trimmed(this.inside(first, to, titleTo)) : [label];
    const body = trimmed(this.inside(first, titleTo, first.to));
    return {
      tag: 'blockquote',
      tone,
      in: [
        { tag: 'p', in: title },
        ...(body.length === 0 ? [] : [{ tag: 'p' as const, in: body }]),
        ...others.flatMap((node) => this.#block(node)),
      ],
    };
  }

  /** The label goes before the first paragraph. */
  #footnote(node: SyntaxNode): readonly Piece[] {
    const mark = node.firstChild ?? node;
    const label: Piece = { tag: 'sup', in: [this.#text.slice(mark.from + 2, mark.to - 2)] };
    const blocks = this.#blocks(node);
    const [first, ...others] = blocks;
    return first?.tag === 'p'
      ? [{ tag: 'p', in: [label, ' ', ...first.in] }, ...others]
      : [{ tag: 'p', in: [label] }, ...blocks];
  }

  #list(node: SyntaxNode): Piece {
    const items = childrenOf(node)
      .filter(({ name }) => name === 'ListItem')
      .map((item) => this.#item(item));
    if (node.name === 'BulletList') return { tag: 'ul', in: items };
    const marks = markersOf(node);
    const counted = countedNumbers(this.#doc, marks);
    const markers = marks.map(({ from, to }) => counted.get(from) ?? this.#text.slice(from, to));
    const start = Number.parseInt(markers[0] ?? '', 10);
    const withMarker = (item: Piece, index: number): Piece => ({ ...item, marker: markers[index] ?? '' });
    return { tag: 'ol', in: items.map(withMarker), start };
  }

  /** The first paragraph is inlined, so that it appears beside the marker. */
  #item(item: SyntaxNode): Piece {
    const parts = childrenOf(item).filter(({ name }) => !MARKS.has(name));
    const [first, ...others] = parts;
    const mark = first?.name === 'Task' ? first.getChild('TaskMarker') : null;
    const isWords = first?.name === 'Task' || first?.name === 'Paragraph';
    const words =
      first === undefined
        ? []
        : isWords
          ? trimmed(this.inside(first, first.from, first.to))
          : [this.#block(first)].flat();
    const rest = others.flatMap((node) => this.#block(node));
    return {
      tag: 'li',
      in: [...words, ...rest],
      ...(mark !== null && { isDone: /x/i.test(this.#text.slice(mark.from, mark.to)) }),
    };
  }

  #table(node: SyntaxNode): Piece {
    const text = this.#text.slice(node.from, node.to);
    const table = parseMarkdownTable(text);
    if (table === null) return { tag: 'pre', in: [text] };
    const row = (at: number): Piece => ({
      tag: 'tr',
      in: table.aligns.map((align, column) => ({
        tag: at === 0 ? 'th' : 'td',
        align,
        in: inlinePiecesOf(cellAt(table, at, column), definitionsOf(this.#tree)),
      })),
    });
    return { tag: 'table', in: table.rows.map((_, at) => row(at)) };
  }

  /** The inline content of a range, without its markers. */
  inside(parent: SyntaxNode, from: number, to: number): readonly (Piece | string)[] {
    const found: (Piece | string)[] = [];
    let at = from;
    const words = (end: number): void => {
      const text = this.#text.slice(at, end).replaceAll(/\n[ \t]+/g, '\n');
      if (text !== '') found.push(text);
    };
    const nodes = parent.name === 'Document' ? childrenOf(parent).flatMap(childrenOf) : childrenOf(parent);
    for (const node of nodes.filter((one) => one.from >= from && one.to <= to)) {
      words(node.from);
      found.push(...this.#span(node));
      at = node.name === 'QuoteMark' && this.#text[node.to] === ' ' ? node.to + 1 : node.to;
    }
    words(to);
    return found;
  }

  #span(node: SyntaxNode): readonly (Piece | string)[] {
    const { name, from, to } = node;
    const tag = TAGS[name];
    if (tag !== undefined) return [{ tag, in: this.inside(node, from, to) }];
    if (MARKS.has(name)) return [];
    const text = this.#text.slice(from, to);
    if (name === 'Escape' || name === 'Entity') return [decodeEntitiesAndEscapes(text)];
    if (name === 'FootnoteReference') return [{ tag: 'sup', in: [text.slice(2, -1)] }];
    if (name === 'Tag' && !node.matchContext(['Link'])) return [{ tag: 'span', hashtag: text.slice(1), in: [text] }];
    const target = pictureOf(this.#doc, node);
    if (target !== null) return [{ tag: 'img', target, in: [altOf(target.words)] }];
    const link = linkOfSyntaxNode(this.#doc, node);
    if (link === null) return [name === 'HardBreak' || isLineBreak(text) ? '\n' : text];
    const label = this.inside(node, link.textFrom, link.textTo);
    return [{ tag: 'a', target: link, in: label.map((one) => (typeof one === 'string' ? withoutKeyMarks(one) : one)) }];
  }
}

function childrenOf(node: SyntaxNode): readonly SyntaxNode[] {
  const found: SyntaxNode[] = [];
  for (let child = node.firstChild; child !== null; child = child.nextSibling) found.push(child);
  return found;
}

/** Trims the whitespace that removed markers leave at both ends. */
function trimmed(parts: readonly (Piece | string)[]): readonly (Piece | string)[] {
  const isBlank = (part: Piece | string): boolean => typeof part === 'string' && /^[ \t\n]*$/.test(part);
  const inner = parts.slice(
    Math.max(
      0,
      parts.findIndex((part) => !isBlank(part)),
    ),
    parts.findLastIndex((part) => !isBlank(part)) + 1,
  );
  return inner
    .map((part, at) => (typeof part !== 'string' ? part : at === 0 ? part.trimStart() : part))
    .map((part, at) => (typeof part !== 'string' ? part : at === inner.length - 1 ? part.trimEnd() : part));
}
