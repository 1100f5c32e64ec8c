/** Finds the headings of a note, as the formatted view shows them. */
import type { SyntaxNode } from '@lezer/common';
import { parser } from '@lezer/markdown';
import { frontMatterEnd } from '../../../main/shared/links/front-matter.ts';
import { MARKDOWN_EXTENSIONS } from '../../../main/shared/links/markdown.ts';

export interface Heading {
  /** The number of headings that this one is nested in. */
  readonly depth: number;
  /** The heading without its formatting. */
  readonly text: string;
  /** The offset of the heading's end. */
  readonly to: number;
}

const markdown = parser.configure(MARKDOWN_EXTENSIONS);

/** @param text A note with `\n` line endings. */
export function headingsIn(text: string): readonly Heading[] {
  const start = frontMatterEnd(text);
  const body = text.slice(start);
  const headings: Heading[] = [];
  let enclosing: readonly number[] = [];
  markdown.parse(body).iterate({
    enter({ name, node }) {
      const level = Number(/^(?:ATX|Setext)Heading(\d)$/.exec(name)?.[1] ?? 0);
      if (level === 0) return name !== 'Paragraph';
      const words = wordsOf(node, body).replace(/\s+/g, ' ').trim();
      if (words === '') return false;
      enclosing = [...enclosing.filter((outer) => outer < level), level];
      // The underline of a Setext heading is not part of its line.
      const to = name.startsWith('ATX') ? node.to : body.lastIndexOf('\n', node.to - 1);
      headings.push({ depth: enclosing.length - 1, text: words, to: start + to });
      return false;
    },
  });
  return headings;
}

function wordsOf(node: SyntaxNode, text: string): string {
  if (isHidden(node)) return '';
  let words = '';
  let at = node.name === 'Escape' ? node.from + 1 : node.from;
  for (let child = node.firstChild; child !== null; child = child.nextSibling) {
    words += text.slice(at, child.from) + wordsOf(child, text);
    at = child.to;
  }
  return words + text.slice(at, node.to);
}

function isHidden({ name, parent }: SyntaxNode): boolean {
  if (name === 'URL') return parent?.name === 'Link' || parent?.name === 'Image';
  if (name === 'NoteLinkTarget') return parent?.getChild('NoteLinkWords') !== null;
  return /Mark$|^(?:LinkTitle|LinkLabel|BlockId|FootnoteReference)$/.test(name);
}
