/** Reads a page of the HTML export. */
import { escaped } from '../../../../shared/html/escape.ts';
import { htmlToMarkdown, type HtmlHooks } from '../../../../shared/html/to-markdown.ts';
import {
  createHtmlNode,
  parseHtml,
  unformattedText,
  type HtmlChild,
  type HtmlNode,
} from '../../../../shared/html/tree.ts';
import { comparable } from './cells.ts';
import { adapted, findAll, has, withTex } from './html-blocks.ts';
import { idIn, isUrl } from './layout.ts';
import type { Grid, Page, Property, Targets } from './page.ts';

export function htmlPage(source: string): Page {
  const root = parseHtml(withTex(source));
  const [header = createHtmlNode('header', [])] = findAll(root, ({ name }) => name === 'header');
  const [heading] = findAll(header, (node) => has(node, 'page-title'));
  const [icon] = findAll(header, (node) => has(node, 'page-header-icon'));
  const [list] = findAll(header, (node) => has(node, 'properties'));
  const rows = list === undefined ? [] : findAll(list, ({ name }) => name === 'tr');
  // The table of an inline database lies in a `div` of the same class.
  const table = findAll(root, (node) => has(node, 'collection-content')).find(({ name }) => name === 'table');
  return {
    title: unformattedText(heading?.children ?? []).trim(),
    icon: unformattedText(icon?.children ?? []).trim(),
    grid: table && gridOf(table),
    properties: () => rows.map(propertyOf),
    markdown(targets, cells) {
      const kept = rows.filter((row) => {
        const { name, value } = propertyOf(row);
        return value !== '' && comparable(value) !== comparable(cells?.get(name) ?? '');
      });
      const replacements = new Map<HtmlNode | undefined, readonly HtmlChild[]>([
        [heading, []],
        [icon, []],
        [table, []],
        [list, kept.map((row) => createHtmlNode('p', [`${propertyOf(row).name}: `, ...shownValue(row)]))],
      ]);
      return htmlToMarkdown(createHtmlNode('body', adapted(root.children, replacements, targets)), hooksOf(targets));
    },
  };
}

function cellsOf(row: HtmlNode): readonly HtmlNode[] {
  return findAll(row, ({ name }) => name === 'th' || name === 'td');
}

function propertyOf(row: HtmlNode): Property {
  const [name, value] = cellsOf(row);
  const type = /\bproperty-row-(\w+)/.exec(row.attributes['class'] ?? '')?.[1];
  return { name: nameOf(name), value: value === undefined ? '' : valueOf(value), type };
}

function shownValue(row: HtmlNode): readonly HtmlChild[] {
  const [, cell] = cellsOf(row);
  const hasLinks = cell !== undefined && findAll(cell, ({ name }) => name === 'a').length > 0;
  return hasLinks ? cell.children : [propertyOf(row).value];
}

/** The text without icons. */
function nameOf(node: HtmlNode | undefined): string {
  return unformattedText(
    node?.children.filter((child) => typeof child === 'string' || !has(child, 'icon')) ?? [],
  ).trim();
}

function gridOf(table: HtmlNode): Grid {
  const [head = [], ...rows] = findAll(table, ({ name }) => name === 'tr').map(cellsOf);
  return {
    names: head.map(nameOf),
    rows: rows.map((cells) => {
      const title = cells.find((cell) => has(cell, 'cell-title'));
      const [link] = title === undefined ? [] : findAll(title, ({ name }) => name === 'a');
      return {
        id: idIn(link?.attributes['href'] ?? ''),
        cells: cells.map((cell) => (cell === title ? nameOf(link ?? title) : valueOf(cell))),
      };
    }),
  };
}

/** Spells a value as the CSV export does. */
function valueOf(cell: HtmlNode): string {
  const [box] = findAll(cell, (node) => has(node, 'checkbox'));
  if (box !== undefined) return has(box, 'checkbox-on') ? 'Yes' : 'No';
  const parts = findAll(cell, (node) => node.name === 'a' || has(node, 'selected-value') || has(node, 'user'));
  const squeezed = (nodes: readonly HtmlChild[]): string => unformattedText(nodes).replaceAll(/[\s,]/g, '');
  if (parts.length > 0 && squeezed(parts) === squeezed(cell.children)) return parts.map(partOf).join(', ');
  return textOf(cell.children).trim();
}

function partOf(node: HtmlNode): string {
  const words = nameOf(node);
  const href = node.attributes['href'];
  if (href === undefined || href.replace(/^(?:mailto:|tel:|https?:\/\/)/, '') === words) return words;
  const target = href.replaceAll(' ', '%20');
  if (href === words || (!isUrl(href) && idIn(href) === undefined)) return target;
  return words === '' ? target : `${words} (${target})`;
}

/** A link within a text keeps its address. */
function textOf(children: readonly HtmlChild[]): string {
  const texts = children.map((child) => {
    if (typeof child === 'string' || child.name === 'br') return unformattedText([child]);
    return child.name === 'a' && isUrl(child.attributes['href'] ?? '') ? partOf(child) : textOf(child.children);
  });
  return texts.join('');
}

function hooksOf(targets: Targets): HtmlHooks {
  const find = (target: string): ReturnType<Targets['find']> => {
    const found = targets.find(target);
    if (found === undefined) targets.miss(target);
    return found;
  };
  return {
    picture({ src = '' }, words) {
      const found = find(src);
      return found && `![${words}](${found.address})`;
    },
    link(href, words) {
      const found = find(href);
      // Older exports label a file with its address on Notion's servers.
      return found && `[${/^(?:$|https?:)/.test(words) ? escaped(found.title) : words}](${found.address})`;
    },
  };
}
