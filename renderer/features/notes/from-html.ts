/**
 * Converts HTML from a web page, word processor or spreadsheet to Markdown. The HTML is parsed without the DOM, so it
 * cannot run scripts or load resources.
 */
import { Parser } from 'htmlparser2';
import { formulaText, lowered, raised } from './pasted-formulas.ts';
import { PictureCollector, withoutMarks, type PastedPicture } from './pasted-pictures.ts';
import { newTable } from '../text/table-text.ts';

interface Node {
  readonly name: string;
  readonly attributes: Readonly<Record<string, string>>;
  readonly children: (Node | string)[];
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
const BLOCKS = new Set([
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
  'h1',
  'h2',
  'h3',
  'h4',
  'h5',
  'h6',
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
/** Elements that carry formatting. HTML without any of them is pasted as plain text. */
const FORMATTED = new Set([
  'strong',
  'em',
  'del',
  'a',
  'code',
  'ul',
  'ol',
  'blockquote',
  'pre',
  'hr',
  'table',
  'h1',
  'h2',
  'h3',
  'h4',
  'h5',
  'h6',
]);
/** Input types whose value is not displayed as text. */
const WORDLESS = new Set(['hidden', 'password', 'checkbox', 'radio', 'file', 'color', 'range', 'image']);
/** Row spans are ignored beyond this column, so that a small document cannot expand into a huge table. */
const SPANNED_COLUMNS_MAX = 1_000;
const TICKED = 'aria-checked';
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
const MARKS: Readonly<Record<string, string>> = { strong: '**', em: '*', del: '~~' };

export interface Pasted {
  readonly markdown: string;
  /** Pictures whose bytes were on the clipboard, with their offsets in the Markdown. */
  readonly pictures: readonly (PastedPicture & { readonly at: number })[];
  /** The number of pictures that became links to the web. */
  readonly linked: number;
  /** The number of pictures that could not be pasted. */
  readonly missing: number;
}

/**
 * @param rtf The clipboard's RTF, in which word processors embed the pictures.
 * @returns `null` if the HTML has no formatting, so the plain text should be used.
 */
export function fromHtml(html: string, rtf = ''): Pasted | null {
  const shelf = new PictureCollector(rtf);
  const root = withSemanticTags(parse(withoutMarks(html), shelf));
  if (!hasFormat(root)) return null;
  const { markdown, pictures } = shelf.place(
    blocks(root.children)
      .replaceAll(/\n{3,}/g, '\n\n')
      .trim(),
  );
  const { linked, missing } = shelf;
  return markdown === '' && pictures.length === 0 && missing === 0 ? null : { markdown, pictures, linked, missing };
}

function parse(html: string, shelf: PictureCollector): Node {
  const root: Node = { name: 'body', attributes: {}, children: [] };
  const open: Node[] = [root];
  let dropped = 0;
  const parser = new Parser({
    onopentag(name, attributes) {
      if (dropped > 0 || DROPPED.has(name) || isUnseen(attributes) || isDrawnBox(name, open.at(-1)))
        return void (dropped += 1);
      const node: Node = { name, attributes: name === 'img' ? pictureOf(attributes, shelf) : attributes, children: [] };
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
  });
  parser.end(html);
  return root;
}

/** True for hidden elements, and for KaTeX's visual copy of a formula, which duplicates its MathML. */
function isUnseen({ style = '', class: names = '' }: Readonly<Record<string, string>>): boolean {
  return /display:\s*none/i.test(style) || /\bkatex-html\b/.test(names);
}

/** Google Docs adds a checkbox image to task items. It is redundant, because the item has `aria-checked`. */
function isDrawnBox(name: string, parent: Node | undefined): boolean {
  return name === 'img' && parent?.name === 'li' && TICKED in parent.attributes;
}

function pictureOf(attributes: Readonly<Record<string, string>>, shelf: PictureCollector): Node['attributes'] {
  const words = escaped(attributes['alt'] ?? '').replaceAll(/\s+/g, ' ');
  const shown = shelf.take(attributes, words);
  return { shown, ...(shown !== words && { picture: '' }) };
}

/** Converts inline styles to semantic elements. Google Docs and Word express most formatting with styles. */
function withSemanticTags(node: Node, isOuterKept = false): Node {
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
  const inner = kind === undefined ? { name, attributes, children } : { name: kind, attributes, children };
  if (name !== 'span') return inner;
  const wrappers = [
    ...(/font-weight:\s*(?:bold|[6-9]00)/.test(style) ? ['strong'] : []),
    ...(/font-style:\s*italic/.test(style) ? ['em'] : []),
    ...(/text-decoration[^;]*line-through/.test(style) ? ['del'] : []),
  ];
  return wrappers.reduce<Node>((within, wrapper) => ({ name: wrapper, attributes: {}, children: [within] }), inner);
}

function keepsLines(style: string, isOuterKept: boolean): boolean {
  const space = /white-space(?:-collapse)?:\s*([\w-]+)/.exec(style)?.[1];
  return space === undefined ? isOuterKept : /^(?:pre|break-spaces)/.test(space);
}

function linesOf(text: string, isKept: boolean): readonly (Node | string)[] {
  if (!isKept) return [text];
  return text
    .split(/\r\n?|\n/)
    .flatMap((line, index) => (index === 0 ? [line] : [{ name: 'br', attributes: {}, children: [] }, line]));
}

/** Converts a Word list paragraph. Word's HTML has no lists: each paragraph has a level, and its marker as text. */
function wordItem(style: string, children: readonly (Node | string)[]): Node {
  const isMark = (child: Node | string): boolean =>
    typeof child !== 'string' &&
    (/mso-list:\s*ignore/i.test(child.attributes['style'] ?? '') || child.children.some(isMark));
  const mark = plain(children.filter(isMark)).trim();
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
function withLists(children: readonly (Node | string)[]): readonly (Node | string)[] {
  const found: (Node | string)[] = [];
  let open: { readonly list: Node; readonly level: number }[] = [];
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
      const list: Node = { name, attributes: {}, children: [] };
      const above = open.at(-1)?.list.children.at(-1);
      (typeof above === 'object' ? above.children : found).push(list);
      open.push({ list, level });
    }
    open.at(-1)?.list.children.push({ ...child, name: 'li' });
  }
  return found;
}

function hasFormat({ name, attributes, children }: Node): boolean {
  const isLink = name !== 'a' || addressOf(attributes) !== '';
  if (
    (FORMATTED.has(name) && isLink) ||
    name === 'word-item' ||
    'picture' in attributes ||
    (name === 'input' && attributes['type'] === 'checkbox')
  )
    return true;
  if (name === 'math' || ((name === 'sup' || name === 'sub') && shifted(name, children) !== words(children)))
    return true;
  return children.some((child) => typeof child !== 'string' && hasFormat(child));
}

/** Converts a sequence of nodes. Inline content between blocks becomes a paragraph. */
function blocks(children: readonly (Node | string)[], apart = '\n\n'): string {
  const found: string[] = [];
  let line: (Node | string)[] = [];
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

function isBlock({ name, children }: Node): boolean {
  return (
    BLOCKS.has(name) || name === 'word-item' || children.some((child) => typeof child !== 'string' && isBlock(child))
  );
}

function block(node: Node): string {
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
      return code(plain(children).replace(/\n$/, ''));
    case 'hr':
      return '---';
    case 'table':
      return table(node);
    default:
      return blocks(name === 'a' || name in MARKS ? within(node, children) : children);
  }
}

/** Moves emphasis or a link that wraps whole blocks inside each block, as Markdown requires. */
function within(outer: Node, children: readonly (Node | string)[]): Node[] {
  const found: Node[] = [];
  /** Consecutive inline nodes share one wrapper, so that no markers end up between them. */
  let run: Node | undefined;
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

function list({ name, attributes, children }: Node): string {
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

function table(node: Node): string {
  const lines = partsOf(node, ROWS);
  const rows = cellsOf(lines.filter(isRow)).filter((row) => row.length > 0);
  // The caption and any content outside cells go above the table, as in browsers.
  const above = blocks([
    ...lines.filter((part) => !isRow(part)),
    ...lines.filter(isRow).flatMap((row) => partsOf(row, new Set()).filter((part) => !isCell(part))),
  ]);
  // A table with one column is only page layout.
  const below = rows.every(({ length }) => length < 2)
    ? rows
        .flat()
        .filter((cell) => cell !== '')
        .join('\n\n')
    : newTable(rows);
  return [above, below].filter((text) => text !== '').join('\n\n');
}

/**
 * Converts rows to cell texts; `newTable` escapes the pipes. A spanning cell fills its first position and leaves the
 * others empty.
 */
function cellsOf(rows: readonly Node[]): readonly (readonly string[])[] {
  /** For each column, the first row that no row span covers. */
  const taken: number[] = [];
  return rows.map((row, at) => {
    const line: string[] = [];
    const skip = (): void => {
      while ((taken[line.length] ?? 0) > at) line.push('');
    };
    for (const cell of row.children.filter(isCell)) {
      skip();
      const [width, height] = [spanOf(cell, 'colspan', 100), spanOf(cell, 'rowspan', rows.length - at)];
      if (line.length < SPANNED_COLUMNS_MAX)
        taken.splice(line.length, width, ...Array.from({ length: width }, () => at + height));
      line.push(blocks(cell.children, '\n'), ...Array.from({ length: width - 1 }, () => ''));
    }
    skip();
    return line;
  });
}

/** A span of 0 extends to the end. */
function spanOf({ attributes }: Node, name: 'colspan' | 'rowspan', most: number): number {
  const span = Number.parseInt(attributes[name] ?? '1', 10);
  return Math.min(most, span === 0 ? most : Math.max(1, span || 1));
}

const ROWS = new Set(['thead', 'tbody', 'tfoot']);
const IN_TABLES = new Set([...ROWS, 'tr', 'td', 'th']);

function partsOf(node: Node, within: ReadonlySet<string>): readonly (Node | string)[] {
  return node.children.flatMap((child) =>
    typeof child !== 'string' && within.has(child.name) ? partsOf(child, within) : [child],
  );
}

function isRow(part: Node | string): part is Node {
  return typeof part !== 'string' && part.name === 'tr';
}

function isCell(part: Node | string): part is Node {
  return typeof part !== 'string' && (part.name === 'td' || part.name === 'th');
}

function words(children: readonly (Node | string)[]): string {
  return children
    .map((child) => (typeof child === 'string' ? escaped(child.replaceAll(/[ \t\r\n\f]+/g, ' ')) : span(child)))
    .join('');
}

function span({ name, attributes, children }: Node): string {
  const mark = MARKS[name];
  if (mark !== undefined) return marked(words(children), mark);
  switch (name) {
    case 'br':
      return '\n';
    case 'code': {
      const text = plain(children);
      const fence = '`'.repeat(1 + Math.max(0, ...[...text.matchAll(/`+/g)].map(([run]) => run.length)));
      return text === '' ? '' : `${fence}${fence.length > 1 ? ` ${text} ` : text}${fence}`;
    }
    case 'a': {
      const [text, address] = [words(children.filter((child) => !isPicture(child))), addressOf(attributes)];
      // Pictures are moved out of links, because notes do not support a picture inside a link.
      const pictures = words(children.filter(isPicture));
      if (address === '' || text.trim() === '') return pictures + text;
      return pictures + (plain(children) === address ? address : `[${tidy(text.replaceAll('\n', ' '))}](${address})`);
    }
    case 'input':
      return fieldWords(attributes);
    case 'select':
      return words(chosenIn(children));
    case 'sup':
    case 'sub':
      return shifted(name, children);
    case 'math':
      return escaped(formulaText({ name, children }));
    case 'q':
      return `“${words(children)}”`;
    case 'img':
      return attributes['shown'] ?? '';
    default:
      // A block in inline content, such as inside a heading.
      return BLOCKS.has(name) ? `\n${words(children)}\n` : words(children);
  }
}

/** Converts superscript or subscript. Formatted content, such as a footnote link, is kept as it is. */
function shifted(name: 'sup' | 'sub', children: readonly (Node | string)[]): string {
  const text = words(children);
  return text === escaped(plain(children)) ? escaped((name === 'sup' ? raised : lowered)(plain(children))) : text;
}

function fieldWords({ type = '', value = '', ...more }: Readonly<Record<string, string>>): string {
  if (type === 'checkbox') return `[${'checked' in more ? 'x' : ' '}] `;
  return WORDLESS.has(type) ? '' : escaped(value);
}

/** The options that a closed `<select>` displays. */
function chosenIn(children: readonly (Node | string)[]): readonly Node[] {
  const choices = children
    .flatMap((child) => (typeof child === 'string' ? [] : child.name === 'optgroup' ? child.children : [child]))
    .filter((child) => typeof child !== 'string');
  const chosen = choices.filter(({ attributes }) => 'selected' in attributes);
  return chosen.length > 0 ? chosen : choices.slice(0, 1);
}

function isPicture(child: Node | string): boolean {
  return typeof child !== 'string' && 'picture' in child.attributes;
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

function addressOf(attributes: Readonly<Record<string, string>>): string {
  const href = attributes['href'] ?? '';
  if (!/^(?:https?:|mailto:)/i.test(href) || !URL.canParse(href)) return '';
  return new URL(href).href.replaceAll('(', '%28').replaceAll(')', '%29');
}

function plain(children: readonly (Node | string)[]): string {
  return children
    .map((child) => (typeof child === 'string' ? child : child.name === 'br' ? '\n' : plain(child.children)))
    .join('');
}

function code(text: string): string {
  const fence = '`'.repeat(Math.max(3, ...[...text.matchAll(/`+/g)].map(([run]) => run.length + 1)));
  return `${fence}\n${text}\n${fence}`;
}

/** Escapes characters that Markdown would read as inline syntax. */
function escaped(text: string): string {
  return text
    .replaceAll('\u00a0', ' ')
    .replaceAll(/[\\`*[\]]|(?<![\p{L}\p{N}])_|_(?![\p{L}\p{N}])|~~|<(?=[a-z/!])/giu, '\\$&');
}

/** Escapes lines that would otherwise be read as a heading, list, quote, heading underline or table delimiter. */
function escapeLineStarts(text: string): string {
  return text
    .replaceAll(/^(?:#{1,6}(?= |$)|[-+](?= |$)|>|=+$|(?=[ |:]*-)[|:-][ |:-]*$)/gm, '\\$&')
    .replaceAll(/^(\d{1,9})([.)])(?= |$)/gm, '$1\\$2');
}

function tidy(text: string): string {
  return text
    .replaceAll(/ *\n */g, '\n')
    .replaceAll(/ {2,}/g, ' ')
    .trim();
}
