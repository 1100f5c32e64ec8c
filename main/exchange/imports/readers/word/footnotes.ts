/** Turns the footnotes, endnotes and comments in mammoth's HTML into Markdown footnotes. */
import { htmlToMarkdown, type HtmlHooks } from '../../../../shared/html/to-markdown.ts';
import { createHtmlNode, parseHtml, written, type HtmlChild, type HtmlNode } from '../../../../shared/html/tree.ts';

/** Word allows no hyphen in the name of a bookmark, so these ids are mammoth's own. */
const NOTE_ID = /^(?:footnote|endnote|comment)--?\d+$/;
const BACK_LINK = /^#(?:footnote|endnote|comment)-ref-/;

export function markdownWithFootnotes(html: string, hooks: HtmlHooks): string {
  const labels = new Map<string, number>();
  const bodies = new Map<string, HtmlNode>();
  const labelOf = (id: string): string => {
    labels.set(id, labels.get(id) ?? labels.size + 1);
    return `[^${labels.get(id)}]`;
  };
  const convert = (child: HtmlChild, at: number, siblings: readonly HtmlChild[]): HtmlChild[] => {
    if (typeof child === 'string') return [child];
    const { id = '', href = '' } = child.attributes;
    // The text of a comment is the `dd` after its `dt`.
    if (BACK_LINK.test(href) || child.name === 'dd') return [];
    if (href.startsWith('#') && NOTE_ID.test(href.slice(1))) return [written(labelOf(href.slice(1)))];
    const body = child.name === 'dt' ? siblings[at + 1] : child;
    const children = typeof body === 'object' ? body.children.flatMap(convert) : [];
    if (!NOTE_ID.test(id)) return [{ ...child, children }];
    bodies.set(id, createHtmlNode('div', children));
    return [];
  };
  const text = htmlToMarkdown(createHtmlNode('body', parseHtml(html).children.flatMap(convert)), hooks);
  const definitions = [...labels.keys()].map(
    (id) => `${labelOf(id)}: ${htmlToMarkdown(bodies.get(id) ?? '', hooks).replaceAll(/\n(?=.)/g, '\n    ')}`,
  );
  return [text, ...definitions].join('\n\n');
}
