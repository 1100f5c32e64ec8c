/** Rewrites the blocks of Notion's HTML as the standard elements that the converter knows. */
import { escaped } from '../../../../shared/html/escape.ts';
import {
  createHtmlNode,
  unformattedText,
  TICKED,
  written,
  type HtmlChild,
  type HtmlNode,
} from '../../../../shared/html/tree.ts';
import { encodedPart } from '../../../../shared/links/targets.ts';
import type { Targets } from './page.ts';

const TEX = 'notion-tex';
/** A toggle heading differs from a toggle only in its size. */
const HEADINGS: ReadonlyMap<string, string> = new Map([
  ['1.875em', 'h1'],
  ['1.5em', 'h2'],
  ['1.25em', 'h3'],
]);

/** Renames the element with a formula's source, which the parser would drop. */
export function withTex(html: string): string {
  return html.replaceAll(/<annotation encoding="application\/x-tex">([^<]*)<\/annotation>/g, `<${TEX}>$1</${TEX}>`);
}

export function has({ attributes }: HtmlNode, name: string): boolean {
  return attributes['class']?.split(' ').includes(name) === true;
}

/** Finds the outermost descendants that match. */
export function findAll(node: HtmlNode, matches: (node: HtmlNode) => boolean): readonly HtmlNode[] {
  return node.children.flatMap((child) => {
    if (typeof child === 'string') return [];
    return matches(child) ? [child] : findAll(child, matches);
  });
}

export function adapted(
  children: readonly HtmlChild[],
  replacements: ReadonlyMap<HtmlNode | undefined, readonly HtmlChild[]>,
  targets: Targets,
): HtmlChild[] {
  const inner = (nodes: readonly HtmlChild[]): HtmlChild[] => joinedLists(nodes.flatMap(one));
  const one = (node: HtmlChild): readonly HtmlChild[] => {
    if (typeof node === 'string') return [node];
    const replacement = replacements.get(node);
    if (replacement !== undefined) return inner(replacement);
    // Newer exports wrap each block.
    if (node.attributes['style'] === 'display:contents') return inner(node.children);
    return formula(node) ?? embedded(node, targets) ?? [container(node, inner)];
  };
  return inner(children);
}

/** Notion gives each item a list of its own. */
function joinedLists(nodes: readonly HtmlChild[]): HtmlChild[] {
  const joined: HtmlChild[] = [];
  for (const node of nodes) {
    const last = joined.at(-1);
    const isList = typeof node === 'object' && (node.name === 'ul' || node.name === 'ol');
    const restarts = isList && node.attributes['start'] === '1';
    if (isList && !restarts && typeof last === 'object' && last.name === node.name)
      last.children.push(...node.children);
    else joined.push(node);
  }
  return joined;
}

/** Formulas are written as TeX between dollar signs, as in the Markdown export. */
function formula(node: HtmlNode): readonly HtmlChild[] | undefined {
  if (!has(node, 'equation') && !has(node, 'katex')) return undefined;
  const tex = unformattedText(findAll(node, ({ name }) => name === TEX)).trim();
  if (tex === '') return undefined;
  if (has(node, 'equation')) return [createHtmlNode('pre', [`$$\n${tex}\n$$`])];
  return [written(`$${tex.replaceAll(/\s+/g, ' ')}$`)];
}

/** Converts icons, bookmarks, tables of contents, pictures and inline databases. */
function embedded(node: HtmlNode, targets: Targets): readonly HtmlChild[] | undefined {
  const { name, attributes } = node;
  const textOf = (part: string): string => unformattedText(findAll(node, (one) => has(one, part))).trim();
  if (has(node, 'property-icon') || (name === 'img' && (has(node, 'icon') || has(node, 'notion-static-icon'))))
    return [];
  if (name === 'a' && has(node, 'bookmark')) {
    const link = createHtmlNode('a', [textOf('bookmark-title') || (attributes['href'] ?? '')], attributes);
    return [createHtmlNode('p', [link, createHtmlNode('br', []), textOf('bookmark-description')])];
  }
  if (has(node, 'table_of_contents-link')) {
    const heading = unformattedText(node.children).replaceAll(/\s+/g, ' ').trim();
    return [written(`[${escaped(heading)}](#${encodedPart(heading)})`)];
  }
  // A picture links to itself.
  if (name === 'a' && unformattedText(node.children).trim() === '') {
    const pictures = findAll(node, (one) => one.name === 'img' && one.attributes['src'] === attributes['href']);
    return pictures.length > 0 ? pictures : undefined;
  }
  const href = `${attributes['id']?.replaceAll('-', '')}.csv`;
  const database = has(node, 'collection-content') ? targets.find(href) : undefined;
  return (
    database && [createHtmlNode('p', [createHtmlNode('a', [textOf('collection-title') || database.title], { href })])]
  );
}

function container(node: HtmlNode, inner: (nodes: readonly HtmlChild[]) => HtmlChild[]): HtmlNode {
  const { name, attributes, children } = node;
  const isBox = (child: HtmlChild): child is HtmlNode => typeof child === 'object' && has(child, 'checkbox');
  const box = children.find(isBox);
  if (name === 'li' && box !== undefined)
    return createHtmlNode('li', inner(children.filter((child) => child !== box)), {
      [TICKED]: String(has(box, 'checkbox-on')),
    });
  if (has(node, 'checkbox')) return createHtmlNode('span', [has(node, 'checkbox-on') ? '☑' : '☐']);
  if (has(node, 'selected-value')) return createHtmlNode('span', [...children, ' ']);
  if (has(node, 'callout')) {
    const [first, ...others] = children;
    const icon = others.length > 0 && first !== undefined ? unformattedText([first]).trim() : '';
    const marker = written(`[!note] ${icon}`.trim());
    return createHtmlNode('blockquote', [
      createHtmlNode('p', [marker]),
      ...inner(others.length > 0 ? others : children),
    ]);
  }
  const size = name === 'summary' ? /font-size:([\d.]+em)/.exec(attributes['style'] ?? '')?.[1] : undefined;
  return createHtmlNode(HEADINGS.get(size ?? '') ?? name, inner(children), attributes);
}
