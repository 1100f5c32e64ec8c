import { parser } from '@lezer/markdown';
import { addressIn, linkOfSyntaxNode, pictureOf, type Source } from './link-at.ts';
import { MARKDOWN_EXTENSIONS } from './markdown.ts';
import type { Place } from './scan.ts';

const markdown = parser.configure(MARKDOWN_EXTENSIONS);

/** The ranges of all link and picture targets, except URLs that are their own visible text. */
export function targetsIn(text: string): readonly Place[] {
  const state: Source = { doc: { sliceString: (from, to) => text.slice(from, to) } };
  const found: Place[] = [];
  markdown.parse(text).iterate({
    enter({ node }) {
      if ((linkOfSyntaxNode(state, node) ?? pictureOf(state, node)) === null) return;
      const target = node.getChild('NoteLinkTarget') ?? (node.name === 'Autolink' ? null : addressIn(node));
      if (target !== null) found.push({ from: target.from, to: target.to });
    },
  });
  return found;
}
