/** Converts HTML from a web page, a word processor or another app to Markdown. */
import { blocks } from './blocks.ts';
import { destinationOf, escaped } from './escape.ts';
import { PICTURE } from './inline.ts';
import { withSemanticTags } from './styles.ts';
import { parseHtml, type HtmlAttributes, type HtmlNode } from './tree.ts';

/** A hook returns the Markdown to write, or `undefined` for the default. `words` is Markdown on one line. */
export interface HtmlHooks {
  /** Called once for each `img`, in document order. By default a web picture is linked, and another is its alt text. */
  picture?(attributes: HtmlAttributes, words: string): string | undefined;
  /** May be called more than once for a link. By default only web and mail addresses stay links. */
  link?(href: string, words: string): string | undefined;
}

/** @param html The text, or a tree from `parseHtml` that the caller has adapted. */
export function htmlToMarkdown(html: string | HtmlNode, hooks: HtmlHooks = {}): string {
  return markdownOf(prepared(typeof html === 'string' ? parseHtml(html) : html, hooks));
}

/** Applies the hooks, and converts styles to semantic elements. */
export function prepared(root: HtmlNode, hooks: HtmlHooks): HtmlNode {
  return withSemanticTags(withHooks(root, hooks));
}

/** @param root The result of `prepared`. */
export function markdownOf(root: HtmlNode): string {
  return blocks(root.children)
    .replaceAll(/\n{3,}/g, '\n\n')
    .trim();
}

function withHooks(node: HtmlNode, hooks: HtmlHooks): HtmlNode {
  const { name, attributes } = node;
  if (name === 'img') {
    const words = escaped(attributes['alt'] ?? '').replaceAll(/\s+/g, ' ');
    const markdown = hooks.picture?.(attributes, words) ?? webPicture(attributes['src'] ?? '', words) ?? words;
    return { name: markdown === words ? name : PICTURE, attributes: {}, children: [], markdown };
  }
  const children = node.children.map((child) => (typeof child === 'string' ? child : withHooks(child, hooks)));
  const href = name === 'a' ? attributes['href'] : undefined;
  return { ...node, children, ...(href !== undefined && { link: (words) => hooks.link?.(href, words) }) };
}

/** Returns `undefined` unless `src` is a web address. */
export function webPicture(src: string, words: string): string | undefined {
  return /^https?:/i.test(src) && URL.canParse(src) ? `![${words}](${destinationOf(src)})` : undefined;
}
