/** Converts the styles and list paragraphs of word processors to semantic elements. */
import { unformattedText, type HtmlChild, type HtmlNode } from './tree.ts';

const SPANS: Readonly<Record<string, string>> = {
  b: 'strong',
  strong: 'strong',
  i: 'em',
  em: 'em',
  cite: 'em',
  s: 'del',
  del: 'del',
  strike: 'del',
  code: 'code',
  kbd: 'code',
  samp: 'code',
  tt: 'code',
};

/** Converts inline styles to semantic elements. Google Docs and Word express most formatting with styles. */
export function withSemanticTags(node: HtmlNode, isOuterKept = false): HtmlNode {
  if (node.markdown !== undefined) return node;
  const { name, attributes } = node;
  const style = attributes['style']?.toLowerCase() ?? '';
  const isKept = keepsLines(style, isOuterKept);
  const children = node.children.flatMap((child) =>
    typeof child === 'string' ? linesOf(child, isKept) : [withSemanticTags(child, isKept)],
  );
  const level =
    /^mso(?:heading|title)(\d)?$/.exec(attributes['class']?.toLowerCase() ?? '')?.[1] ??
    /mso-outline-level:\s*(\d)/.exec(style)?.[1];
  if (name === 'p' && /mso-list:\s*l\d/.test(style)) return wordItem(style, children);
  if (name === 'p' && level !== undefined) return { name: `h${Math.min(6, Number(level))}`, attributes, children };
  const isPlain = /font-weight:\s*(?:normal|[1-4]00)/.test(style);
  const kind = SPANS[name];
  if (kind === 'strong' && isPlain) return { name: 'span', attributes, children };
  const inner = { ...node, name: kind ?? name, children };
  return name === 'span' ? withEmphasis(inner, style) : inner;
}

function withEmphasis(inner: HtmlNode, style: string): HtmlNode {
  const wrappers = [
    ...(/font-weight:\s*(?:bold|[6-9]00)/.test(style) ? ['strong'] : []),
    ...(/font-style:\s*italic/.test(style) ? ['em'] : []),
    ...(/text-decoration[^;]*line-through/.test(style) ? ['del'] : []),
  ];
  return wrappers.reduce<HtmlNode>((within, wrapper) => ({ name: wrapper, attributes: {}, children: [within] }), inner);
}

function keepsLines(style: string, isOuterKept: boolean): boolean {
  const space = /white-space(?:-collapse)?:\s*([\w-]+)/.exec(style)?.[1];
  return space === undefined ? isOuterKept : /^(?:pre|break-spaces)/.test(space);
}

function linesOf(text: string, isKept: boolean): readonly HtmlChild[] {
  if (!isKept) return [text];
  return text
    .split(/\r\n?|\n/)
    .flatMap((line, index) => (index === 0 ? [line] : [{ name: 'br', attributes: {}, children: [] }, line]));
}

/** Converts a Word list paragraph. Word's HTML has no lists: each paragraph has a level, and its marker as text. */
function wordItem(style: string, children: readonly HtmlChild[]): HtmlNode {
  const isMark = (child: HtmlChild): boolean =>
    typeof child !== 'string' &&
    (/mso-list:\s*ignore/i.test(child.attributes['style'] ?? '') || child.children.some(isMark));
  const mark = unformattedText(children.filter(isMark)).trim();
  const [, number] = /^(\d{1,9})[.)]?$/.exec(mark) ?? [];
  // Markdown has only numeric markers, so `b)` and `2.1.` stay in the text. A lone letter is a bullet in a symbol font.
  const label = number === undefined && (/\d/.test(mark) || /^\(?\p{L}+[.)]$/u.test(mark)) ? [`${mark} `] : [];
  return {
    name: 'word-item',
    attributes: { level: /level(\d)/.exec(style)?.[1] ?? '1', ...(number !== undefined && { value: number }) },
    children: [...label, ...children.filter((child) => !isMark(child))],
  };
}

/** Groups consecutive Word items into nested lists. */
export function withLists(children: readonly HtmlChild[]): readonly HtmlChild[] {
  const found: HtmlChild[] = [];
  let open: { readonly list: HtmlNode; readonly level: number }[] = [];
  for (const child of children) {
    if (typeof child === 'string' && child.trim() === '' && open.length > 0) continue;
    if (typeof child === 'string' || child.name !== 'word-item') {
      open = [];
      found.push(child);
      continue;
    }
    const level = Number(child.attributes['level']);
    const name = child.attributes['value'] === undefined ? 'ul' : 'ol';
    open = open.filter((one) => one.level < level || (one.level === level && one.list.name === name));
    if (open.at(-1)?.level !== level) {
      const list: HtmlNode = { name, attributes: {}, children: [] };
      const above = open.at(-1)?.list.children.at(-1);
      (typeof above === 'object' ? above.children : found).push(list);
      open.push({ list, level });
    }
    open.at(-1)?.list.children.push({ ...child, name: 'li' });
  }
  return found;
}
