/** Parses HTML into a tree. The DOM is not used, so the HTML cannot run scripts or load resources. */
import { Parser } from 'htmlparser2';

export type HtmlAttributes = Readonly<Record<string, string>>;
export type HtmlChild = HtmlNode | string;

export interface HtmlNode {
  readonly name: string;
  readonly attributes: HtmlAttributes;
  readonly children: HtmlChild[];
  /** The Markdown that stands for the element. */
  readonly markdown?: string;
  /** Writes an `a` element from the Markdown of its content. `undefined` selects the default. */
  readonly link?: (words: string) => string | undefined;
}

/** Bounds the recursion. Real documents are much shallower. */
const DEPTH_MAX = 200;
const DROPPED = new Set([
  'script',
  'style',
  'head',
  'title',
  'meta',
  'link',
  'template',
  'noscript',
  'svg',
  'iframe',
  'object',
  'annotation',
  'annotation-xml',
  'o:p',
  'xml',
]);
export const HEADINGS = ['h1', 'h2', 'h3', 'h4', 'h5', 'h6'] as const;
export const BLOCKS = new Set([
  'p',
  'div',
  'section',
  'article',
  'header',
  'footer',
  'main',
  'aside',
  'nav',
  'figure',
  'figcaption',
  'address',
  'dl',
  'dt',
  'dd',
  'ul',
  'ol',
  'li',
  'blockquote',
  'pre',
  'hr',
  'table',
  ...HEADINGS,
  'body',
  'html',
  'form',
  'details',
  'summary',
  'center',
  'fieldset',
  'legend',
  'hgroup',
  'menu',
]);
export const TICKED = 'aria-checked';

/** @param isXhtml Any element may close itself, as in `<div/>`. */
export function parseHtml(html: string, isXhtml = false): HtmlNode {
  const root: HtmlNode = { name: 'body', attributes: {}, children: [] };
  const open: HtmlNode[] = [root];
  let dropped = 0;
  const parser = new Parser(
    {
      onopentag(name, attributes) {
        if (dropped > 0 || DROPPED.has(name) || isUnseen(attributes) || isDrawnBox(name, open.at(-1)))
          return void (dropped += 1);
        const node: HtmlNode = { name, attributes, children: [] };
        if (open.length < DEPTH_MAX) open.at(-1)?.children.push(node);
        open.push(node);
      },
      ontext(text) {
        const children = dropped === 0 ? open.at(Math.min(open.length, DEPTH_MAX) - 1)?.children : undefined;
        const last = children?.at(-1);
        // The parser reports each entity as a separate text.
        if (typeof last === 'string') children?.splice(-1, 1, last + text);
        else children?.push(text);
      },
      onclosetag() {
        if (dropped > 0) dropped -= 1;
        else if (open.length > 1) open.pop();
      },
    },
    { recognizeSelfClosing: isXhtml, recognizeCDATA: isXhtml },
  );
  parser.end(html);
  return root;
}

/** True for hidden elements, and for KaTeX's visual copy of a formula, which duplicates its MathML. */
function isUnseen({ style = '', class: names = '' }: HtmlAttributes): boolean {
  return /display:\s*none/i.test(style) || /\bkatex-html\b/.test(names);
}

/** Google Docs adds a checkbox image to task items. It is redundant, because the item has `aria-checked`. */
function isDrawnBox(name: string, parent: HtmlNode | undefined): boolean {
  return name === 'img' && parent?.name === 'li' && TICKED in parent.attributes;
}

export function createHtmlNode(
  name: string,
  children: readonly HtmlChild[],
  attributes: HtmlAttributes = {},
): HtmlNode {
  return { name, attributes, children: [...children] };
}

/** An inline element that is written as this Markdown. */
export function written(markdown: string): HtmlNode {
  return { name: 'span', attributes: {}, children: [], markdown };
}

/** The text without formatting. */
export function unformattedText(children: readonly HtmlChild[]): string {
  return children
    .map((child) => (typeof child === 'string' ? child : child.name === 'br' ? '\n' : unformattedText(child.children)))
    .join('');
}
