/** Locates the passages of a merge in their note: under which heading, and inside which block. */
import type { SyntaxNode, Tree } from '@lezer/common';
import { parser } from '@lezer/markdown';
import { frontMatterEnd } from '../../../../main/shared/links/front-matter.ts';
import { MARKDOWN_EXTENSIONS } from '../../../../main/shared/links/markdown.ts';
import { DELETED_CELL } from '../../../../main/shared/merge/decision.ts';
import { splitLinesWithEndings } from '../../../../main/shared/merge/text-diff.ts';
import { textIn, type Passage } from '../../../../main/shared/merge/text-merge.ts';
import { headingsIn, type Heading } from '../../../content/outline/headings.ts';
import type { CsvEnclosure } from '../tabular/csv-file.ts';

export type Enclosure = (Block | CsvEnclosure) & {
  /** The delimiter row of a table whose header is the excerpt's last line. */
  readonly tail?: string;
};

/** The block that an excerpt begins in. `head` has the block's lines that the excerpt needs in order to parse. */
type Block = { readonly is: 'page' | 'list' } | { readonly is: 'code' | 'table' | 'properties'; readonly head: string };

export interface TextStructure extends Pick<NoteStructure, 'enclosureOf' | 'headingOf' | 'lastHeadingIn'> {
  /** Splits a text where it may be folded. Default: at each line break. */
  readonly linesOf?: (text: string) => readonly string[];
}

const markdown = parser.configure(MARKDOWN_EXTENSIONS);

export function normalized(text: string): string {
  return text.replace(/^\uFEFF/, '').replaceAll('\r\n', '\n');
}

export class NoteStructure {
  readonly #text: string;
  readonly #tree: Tree;
  readonly #headings: readonly Heading[];
  /** The offset of each passage. */
  readonly #starts: number[] = [];

  constructor(passages: readonly Passage[]) {
    let text = '';
    for (const passage of passages) {
      this.#starts.push(text.length);
      text += normalized(originalOf(passage));
    }
    this.#text = text;
    this.#tree = markdown.parse(text);
    this.#headings = headingsIn(text);
  }

  /** The heading in the passage's first line, or else the last heading above it. */
  headingOf(passage: number): string | undefined {
    const start = this.#starts[passage] ?? 0;
    const [first = ''] = this.#text.slice(start, this.#starts[passage + 1]).split('\n', 1);
    return this.#headings.findLast(({ to }) => to <= start + first.length)?.text;
  }

  /** The passage's last heading, if it ends between the offsets `from` and `to`. */
  lastHeadingIn(passage: number, from: number, to: number): string | undefined {
    const start = this.#starts[passage] ?? 0;
    const last = this.#headings.findLast((heading) => heading.to <= (this.#starts[passage + 1] ?? Infinity));
    return last !== undefined && last.to > start + from && last.to <= start + to ? last.text : undefined;
  }

  /** `from` and `to` are starts of lines in the normalized passage. */
  enclosureOf(passage: number, from = 0, to?: number): Enclosure {
    const start = this.#starts[passage] ?? 0;
    const end = to === undefined ? (this.#starts[passage + 1] ?? this.#text.length) : start + to;
    const block = this.#blockAt(start + from);
    const lineEnd = this.#text.indexOf('\n', end);
    const nextLine = this.#text.slice(end, lineEnd < 0 ? undefined : lineEnd);
    const { name, parent } = this.#tree.resolveInner(end + nextLine.trimEnd().length, -1);
    return nextLine !== '' && name === 'TableDelimiter' && parent?.name === 'Table'
      ? { ...block, tail: nextLine }
      : block;
  }

  #blockAt(start: number): Block {
    if (start < frontMatterEnd(this.#text)) return { is: 'properties', head: start === 0 ? '' : '---\n' };
    if (start === 0) return { is: 'page' };
    for (let node: SyntaxNode | null = this.#tree.resolveInner(start - 1, -1); node !== null; node = node.parent) {
      const { name, from, to } = node;
      const head = (count: number): string =>
        splitLinesWithEndings(this.#text.slice(from, start)).slice(0, count).join('');
      if (name === 'FencedCode' && to >= start) return { is: 'code', head: head(1) };
      if (name === 'Table') return { is: 'table', head: head(2) };
      if (name === 'ListItem') return { is: 'list' };
    }
    return { is: 'page' };
  }
}

function originalOf(passage: Passage): string {
  if (passage.is === 'settled') return passage.text;
  const { base, cells } = passage.decision;
  return textIn(base ?? cells.find(({ is }) => is === 'value') ?? DELETED_CELL);
}
