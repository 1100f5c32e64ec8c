/** Converts inline content to Markdown. */
import { destinationOf, escaped, longestBackticks, tidy } from './escape.ts';
import { formulaText, lowered, raised } from './formulas.ts';
import { BLOCKS, unformattedText, type HtmlAttributes, type HtmlChild, type HtmlNode } from './tree.ts';

/** The name of an `img` element that is written as more than its alt text. */
export const PICTURE = 'written-picture';
/** Input types whose value is not displayed as text. */
const WORDLESS = new Set(['hidden', 'password', 'checkbox', 'radio', 'file', 'color', 'range', 'image']);
export const MARKDOWN_DELIMITERS: Readonly<Record<string, string>> = { strong: '**', em: '*', del: '~~' };

export function words(children: readonly HtmlChild[]): string {
  return children
    .map((child) => (typeof child === 'string' ? escaped(child.replaceAll(/[ \t\r\n\f]+/g, ' ')) : span(child)))
    .filter((part) => part !== '')
    // An exclamation mark would turn the link after it into a picture.
    .map((part, at, parts) => (parts[at + 1]?.startsWith('[') === true ? part.replace(/!$/, '\\!') : part))
    .join('');
}

function span(node: HtmlNode): string {
  const { name, attributes, children, markdown } = node;
  if (markdown !== undefined) return markdown;
  const mark = MARKDOWN_DELIMITERS[name];
  if (mark !== undefined) return marked(words(children), mark);
  switch (name) {
    case 'br':
      return '\n';
    case 'code': {
      const text = unformattedText(children);
      const fence = '`'.repeat(1 + longestBackticks(text));
      return text === '' ? '' : `${fence}${fence.length > 1 ? ` ${text} ` : text}${fence}`;
    }
    case 'a':
      return anchor(node);
    case 'input':
      return fieldWords(attributes);
    case 'select':
      return words(chosenIn(children));
    case 'sup':
    case 'sub':
      return convertSupOrSub(name, children);
    case 'math':
      return escaped(formulaText({ name, children }));
    case 'q':
      return `“${words(children)}”`;
    default:
      // A block in inline content, such as inside a heading.
      return BLOCKS.has(name) ? `\n${words(children)}\n` : words(children);
  }
}

function anchor({ attributes, children, link }: HtmlNode): string {
  const text = words(children.filter((child) => !isPicture(child)));
  const address = addressOf(attributes);
  // Pictures are moved out of links, because notes do not support a picture inside a link.
  const pictures = words(children.filter(isPicture));
  const label = tidy(text.replaceAll('\n', ' '));
  const written = link?.(label);
  if (written !== undefined) return pictures + (label === '' ? written : text.replace(/\S(?:.*\S)?/s, () => written));
  if (address === '' || text.trim() === '') return pictures + text;
  return pictures + (unformattedText(children) === address ? address : `[${label}](${address})`);
}

/** Converts superscript or subscript. Formatted content, such as a footnote link, is kept as it is. */
export function convertSupOrSub(name: 'sup' | 'sub', children: readonly HtmlChild[]): string {
  const text = words(children);
  return text === escaped(unformattedText(children))
    ? escaped((name === 'sup' ? raised : lowered)(unformattedText(children)))
    : text;
}

function fieldWords({ type = '', value = '', ...more }: HtmlAttributes): string {
  if (type === 'checkbox') return `[${'checked' in more ? 'x' : ' '}] `;
  return WORDLESS.has(type) ? '' : escaped(value);
}

/** The options that a closed `<select>` displays. */
function chosenIn(children: readonly HtmlChild[]): readonly HtmlNode[] {
  const choices = children
    .flatMap((child) => (typeof child === 'string' ? [] : child.name === 'optgroup' ? child.children : [child]))
    .filter((child) => typeof child !== 'string');
  const chosen = choices.filter(({ attributes }) => 'selected' in attributes);
  return chosen.length > 0 ? chosen : choices.slice(0, 1);
}

function isPicture(child: HtmlChild): boolean {
  return typeof child !== 'string' && child.name === PICTURE;
}

/** Wraps each line in `mark`. Whitespace stays outside, because Markdown ignores markers next to it. */
function marked(text: string, mark: string): string {
  const inner = text.trim();
  if (inner === '') return text;
  const at = text.indexOf(inner);
  return (
    text.slice(0, at) +
    inner
      .split('\n')
      .map((line) => (line.trim() === '' ? line : mark + line.trim() + mark))
      .join('\n') +
    text.slice(at + inner.length)
  );
}

export function addressOf(attributes: HtmlAttributes): string {
  const href = attributes['href'] ?? '';
  if (!/^(?:https?:|mailto:)/i.test(href) || !URL.canParse(href)) return '';
  return destinationOf(href);
}
