/** Converts ENML, the XHTML of an Evernote note, to Markdown. */
import { htmlToMarkdown } from '../../../../shared/html/to-markdown.ts';
import {
  createHtmlNode,
  parseHtml,
  unformattedText,
  TICKED,
  written,
  type HtmlAttributes,
  type HtmlChild,
  type HtmlNode,
} from '../../../../shared/html/tree.ts';
import { compareCodeUnits } from '../app-notes.ts';
import { parseEnexDate, type Fields } from './enex.ts';
import { codeText, leadingTask, taskItem, withParagraphs } from './lines.ts';

/** Each function returns the Markdown to write, or `undefined` for the default. */
export interface EnmlHooks {
  /** @param attributes Those of an `img`, or of an `en-media`, which has a `hash`. */
  media(attributes: HtmlAttributes): string | undefined;
  link(address: string, text: string): string | undefined;
  encrypted(): string;
}

const CONTAINERS = new Set(['body', 'en-note', 'p', 'td', 'th', 'blockquote']);

export function enmlToMarkdown(enml: string, tasks: readonly Fields[], hooks: EnmlHooks): string {
  const converter = new Converter(tasks, hooks);
  const root = createHtmlNode('body', [converter.convert(parseHtml(enml, true)), converter.remainingTasks()]);
  return htmlToMarkdown(root, { picture: (attributes) => hooks.media(attributes) });
}

class Converter {
  readonly #hooks: EnmlHooks;
  /** The tasks by the id of the placeholder that shows them. */
  readonly #groups = new Map<string, HtmlNode>();

  constructor(tasks: readonly Fields[], hooks: EnmlHooks) {
    this.#hooks = hooks;
    const weightOf = (task: Fields): string => task.get('sortWeight') ?? '';
    for (const task of tasks.toSorted((a, b) => compareCodeUnits(weightOf(a), weightOf(b)))) {
      const id = task.get('taskGroupNoteLevelID') ?? '';
      this.#groups
        .getOrInsertComputed(id, () => createHtmlNode('ul', []))
        .children.push(taskItem(task.get('taskStatus') === 'completed', [(task.get('title') ?? '') + dueText(task)]));
    }
  }

  /** The tasks that had no placeholder. */
  remainingTasks(): HtmlNode {
    return createHtmlNode('div', [...this.#groups.values()]);
  }

  convert(node: HtmlNode): HtmlNode {
    const { name, attributes } = node;
    if (name === 'en-crypt') return written(this.#hooks.encrypted());
    if (propertyOf(node, 'task-group') === 'true') return this.#takeGroup(propertyOf(node, 'id') ?? '');
    if (propertyOf(node, 'codeblock') === 'true') return codeBlock(node);
    const children = node.children.map((child) => (typeof child === 'string' ? child : this.convert(child)));
    switch (name) {
      // An element that was not closed holds the content that follows it.
      case 'en-media':
        return createHtmlNode('span', [createHtmlNode('img', [], { hash: '', ...attributes }), ...children]);
      case 'en-todo': {
        const box = { type: 'checkbox', ...(attributes['checked'] === 'true' && { checked: '' }) };
        return createHtmlNode('span', [createHtmlNode('input', [], box), ...children]);
      }
      case 'a':
        return this.#link({ ...node, children });
      case 'ul':
      case 'ol':
        return { ...node, children: propertyOf(node, 'todo') === 'true' ? children.map(checklistItem) : children };
      case 'li':
        return onlyList(children) ?? leadingTask(children) ?? { ...node, children };
      case 'div':
        return { ...node, children };
      default: {
        const hasLines = CONTAINERS.has(name) || children.some((one) => typeof one !== 'string' && one.name === 'div');
        return { ...node, children: hasLines ? withParagraphs(children) : children };
      }
    }
  }

  #takeGroup(id: string): HtmlNode {
    const list = this.#groups.get(id) ?? createHtmlNode('ul', []);
    this.#groups.delete(id);
    return list;
  }

  #link(node: HtmlNode): HtmlNode {
    const address = node.attributes['href'] ?? '';
    const text = unformattedText(node.children);
    const markdown = this.#hooks.link(address, text);
    if (markdown === undefined)
      return node.children.length === 0 && /^https?:/i.test(address) ? { ...node, children: [address] } : node;
    return createHtmlNode('span', [
      ...picturesIn(node),
      /^\s/.test(text) ? ' ' : '',
      written(markdown),
      /\s$/.test(text) ? ' ' : '',
    ]);
  }
}

/** Evernote keeps its own data in style properties such as `--en-checked`. Older versions write one hyphen. */
function propertyOf({ attributes: { style } }: HtmlNode, name: string): string | undefined {
  if (style?.includes('-en-') !== true) return undefined;
  return new RegExp(`-en-${name}\\s*:([^;]*)`).exec(style)?.[1]?.trim();
}

function picturesIn(child: HtmlChild): readonly HtmlNode[] {
  return typeof child === 'string' ? [] : child.name === 'img' ? [child] : child.children.flatMap(picturesIn);
}

/** Evernote wraps a nested list in an item of its own. Unwrapped, it belongs to the previous item. */
function onlyList(children: readonly HtmlChild[]): HtmlNode | undefined {
  const [first, ...others] = children.filter((child) => typeof child !== 'string' || child.trim() !== '');
  return typeof first === 'object' && others.length === 0 && /^[uo]l$/.test(first.name) ? first : undefined;
}

function checklistItem(child: HtmlChild): HtmlChild {
  if (typeof child === 'string' || child.name !== 'li' || TICKED in child.attributes) return child;
  return taskItem(propertyOf(child, 'checked') === 'true', child.children);
}

function codeBlock(node: HtmlNode): HtmlNode {
  const language = propertyOf(node, 'codeblockLanguage') ?? propertyOf(node, 'syntaxLanguage') ?? 'plaintext';
  return createHtmlNode(
    'pre',
    [codeText(node.children)],
    language === 'plaintext' ? {} : { 'fence-language': language },
  );
}

/** The day on which a task is due in its own time zone, in brackets. */
function dueText(task: Fields): string {
  const due = parseEnexDate(task.get('dueDate'));
  if (due === undefined) return '';
  try {
    // Swedish dates have the form of ISO 8601.
    return ` (${due.toLocaleDateString('sv', { timeZone: task.get('timeZone') ?? 'UTC' })})`;
  } catch {
    return ` (${due.toISOString().slice(0, 10)})`;
  }
}
