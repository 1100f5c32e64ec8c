/** Converts paragraphs, headings, lists, quotes and code to Markdown. */
import { escapeLineStarts, longestBackticks, tidy } from './escape.ts';
import { MARKDOWN_DELIMITERS, words } from './inline.ts';
import { withLists } from './styles.ts';
import { IN_TABLES, htmlTableToMarkdown } from './tables.ts';
import { BLOCKS, unformattedText, TICKED, type HtmlChild, type HtmlNode } from './tree.ts';

/** Converts a sequence of nodes. Inline content between blocks becomes a paragraph. */
export function blocks(children: readonly HtmlChild[], apart = '\n\n'): string {
  const found: string[] = [];
  let line: HtmlChild[] = [];
  const end = (): void => {
    const text = tidy(words(line));
    if (text !== '') found.push(escapeLineStarts(text));
    line = [];
  };
  for (const child of withLists(children)) {
    if (typeof child === 'string' || !isBlock(child)) {
      line.push(child);
      continue;
    }
    end();
    const text = block(child);
    if (text.trim() !== '') found.push(text);
  }
  end();
  return found.join(apart);
}

export function isBlock({ name, children }: HtmlNode): boolean {
  return (
    BLOCKS.has(name) || name === 'word-item' || children.some((child) => typeof child !== 'string' && isBlock(child))
  );
}

function block(node: HtmlNode): string {
  const { name, children } = node;
  const level = /^h([1-6])$/.exec(name)?.[1];
  if (level !== undefined) {
    const text = tidy(words(children).replaceAll('\n', ' '))
      .replace(/^\*\*([^*]+)\*\*$/, '$1')
      .replace(/(?<= )#+$/, '\\$&');
    return text === '' ? '' : `${'#'.repeat(Number(level))} ${text}`;
  }
  switch (name) {
    case 'ul':
    case 'ol':
      return list(node);
    case 'blockquote':
      return blocks(children).replaceAll(/^/gm, '> ').replaceAll(/^> $/gm, '>');
    case 'pre':
      return code(unformattedText(children).replace(/\n$/, ''), node.attributes['fence-language']);
    case 'hr':
      return '---';
    case 'table':
      return htmlTableToMarkdown(node, blocks);
    default:
      return blocks(name === 'a' || name in MARKDOWN_DELIMITERS ? within(node, children) : children);
  }
}

/** Moves emphasis or a link that wraps whole blocks inside each block, as Markdown requires. */
function within(outer: HtmlNode, children: readonly HtmlChild[]): HtmlNode[] {
  const found: HtmlNode[] = [];
  /** Consecutive inline nodes share one wrapper, so that no markers end up between them. */
  let run: HtmlNode | undefined;
  for (const child of children) {
    if (typeof child === 'string' || !(isBlock(child) || IN_TABLES.has(child.name))) {
      if (run === undefined) found.push((run = { ...outer, children: [] }));
      run.children.push(child);
      continue;
    }
    run = undefined;
    // Skip a child that has the same format already, and code, which cannot be formatted.
    found.push(
      child.name === outer.name || child.name === 'pre' ? child : { ...child, children: within(outer, child.children) },
    );
  }
  return found;
}

function list({ name, attributes, children }: HtmlNode): string {
  let number = Number.parseInt(attributes['start'] ?? '1', 10) || 1;
  const items: string[] = [];
  for (const child of children) {
    if (typeof child !== 'string') number = Number.parseInt(child.attributes['value'] ?? '', 10) || number;
    const mark = name === 'ol' ? `${number}. ` : '- ';
    if (typeof child !== 'string' && child.name === 'li') {
      const ticked = child.attributes[TICKED];
      const box = ticked === undefined ? '' : `[${ticked === 'true' ? 'x' : ' '}] `;
      const text = box + blocks(child.children, '\n').replace(/^\\\[([ xX])\\\](?= )/, '[$1]');
      items.push(mark + text.replaceAll(/\n(?=.)/g, `\n${' '.repeat(mark.length)}`));
      number += 1;
    } else {
      // Some programs put lists or text directly in a list. They belong to the previous item.
      const inner = blocks([child]).replaceAll(/^/gm, ' '.repeat(mark.length));
      if (inner.trim() !== '') items.push(inner);
    }
  }
  return items.join('\n');
}

function code(text: string, language = ''): string {
  const fence = '`'.repeat(Math.max(3, longestBackticks(text) + 1));
  return `${fence}${/^[\w+#-]+$/.test(language) ? language : ''}\n${text}\n${fence}`;
}
