/**
 * Evernote writes each line as a `div`, an empty line as a `div` with a `br`, and a checkbox as `en-todo` at the start
 * of a line. These become paragraphs and task lists.
 */
import { isBlock } from '../../../../shared/html/blocks.ts';
import {
  createHtmlNode,
  unformattedText,
  TICKED,
  type HtmlChild,
  type HtmlNode,
} from '../../../../shared/html/tree.ts';

type Line = readonly HtmlChild[];

export function taskItem(isTicked: boolean, children: readonly HtmlChild[]): HtmlNode {
  return createHtmlNode('li', children, { [TICKED]: String(isTicked) });
}

/** Converts the lines among the children of an element. Other blocks stay as they are. */
export function withParagraphs(children: readonly HtmlChild[]): HtmlChild[] {
  const blocks: HtmlNode[] = [];
  /** The paragraph or list that the next line may continue. */
  let open: HtmlNode | undefined;
  const append = (name: 'p' | 'ul', child: HtmlNode): void => {
    if (open?.name !== name) blocks.push((open = createHtmlNode(name, [])));
    else if (name === 'p') open.children.push(createHtmlNode('br', []));
    open.children.push(child);
  };
  for (const part of linesAndBlocks(children)) {
    if ('name' in part || isBlank(part)) {
      open = undefined;
      if ('name' in part) blocks.push(part);
      continue;
    }
    const task = leadingTask(part);
    if (task === undefined) append('p', createHtmlNode('span', part));
    else append('ul', task);
  }
  return blocks;
}

/** Returns a task item if the content starts with a checkbox. */
export function leadingTask(children: readonly HtmlChild[]): HtmlNode | undefined {
  const box = children.map(firstContent).find((first) => first !== undefined);
  if (typeof box !== 'object' || box.name !== 'input') return undefined;
  const without = (nodes: readonly HtmlChild[]): HtmlChild[] =>
    nodes
      .filter((child) => child !== box)
      .map((child) => (typeof child === 'string' ? child : { ...child, children: without(child.children) }));
  return taskItem('checked' in box.attributes, without(children));
}

/** The text of a code block, whose lines are `div` elements. */
export function codeText(children: readonly HtmlChild[]): string {
  return linesAndBlocks(children)
    .map((part) => ('name' in part ? codeText(part.children) : unformattedText(part)))
    .join('\n')
    .replaceAll('\u00a0', ' ');
}

function linesAndBlocks(children: readonly HtmlChild[]): readonly (Line | HtmlNode)[] {
  const parts: (Line | HtmlNode)[] = [];
  let run: HtmlChild[] = [];
  const endRun = (): void => {
    const lines = splitAtBreaks(run);
    // A final line break, or the whitespace between two blocks, starts no line.
    for (const line of isBlank(lines.at(-1) ?? []) ? lines.slice(0, -1) : lines) parts.push(line);
    run = [];
  };
  for (const child of children) {
    if (typeof child === 'string' || !isBlock(child)) {
      run.push(child);
      continue;
    }
    endRun();
    if (child.name !== 'div') parts.push(child);
    else
      for (const part of linesAndBlocks(child.children))
        parts.push('name' in part ? part : [{ ...child, name: 'span', children: [...part] }]);
  }
  endRun();
  return parts;
}

/** An element that spans a line break is repeated on each line. */
function splitAtBreaks(children: readonly HtmlChild[]): HtmlChild[][] {
  const lines: HtmlChild[][] = [[]];
  for (const child of children) {
    if (typeof child === 'string') lines.at(-1)?.push(child);
    else if (child.name === 'br') lines.push([]);
    else
      for (const [at, line] of splitAtBreaks(child.children).entries()) {
        if (at > 0) lines.push([]);
        lines.at(-1)?.push({ ...child, children: line });
      }
  }
  return lines;
}

function isBlank(line: Line): boolean {
  return line.every((child) => firstContent(child) === undefined);
}

function firstContent(child: HtmlChild): HtmlChild | undefined {
  if (typeof child === 'string') return child.trim() === '' ? undefined : child;
  if (child.markdown !== undefined || child.name === 'img' || child.name === 'input') return child;
  for (const inner of child.children) {
    const first = firstContent(inner);
    if (first !== undefined) return first;
  }
  return undefined;
}
