/** Lays out all versions of a conflict for reading, because paper cannot lead to the merge screen. */
import type { Sibling } from '../../../main/contract/index.ts';
import { asText } from '../../client/sibling.ts';
import { authorName } from '../../client/writer.ts';
import { toEditorLineEndings } from '../text/line-endings.ts';
import { t } from './messages.ts';
import './paper.css';

export interface TextVersion {
  readonly sibling: Sibling;
  /** `undefined` for a deletion, and for a value that is not text. */
  readonly text: string | undefined;
}

/** The elements that are compared. */
const BLOCKS = 'p, li, dd, tr, h1, h2, h3, h4, h5, h6, pre:not([data-plain]), pre[data-plain] > span';
const CONTAINERS = 'p, ul, ol, table, pre, blockquote';

/** Oldest first. */
export function textVersions(siblings: readonly Sibling[]): readonly TextVersion[] {
  return siblings
    .toSorted((a, b) => Date.parse(a.writtenAt) - Date.parse(b.writtenAt))
    .map((sibling) => {
      const { value, encoding, file } = asText(sibling);
      const isText = value !== null && encoding === 'utf8' && file === undefined;
      return { sibling, text: isText ? toEditorLineEndings(value.replace(/^\uFEFF/, '')) : undefined };
    });
}

/** A notice, and a section for each version, in which the blocks that another version lacks are marked. */
export function versionSections(
  versions: readonly TextVersion[],
  render: (text: string) => readonly (Node | string)[],
): readonly HTMLElement[] {
  const count = versions.length;
  const siblings = versions.map(({ sibling }) => sibling);
  const sections = versions.map(({ sibling, text }, at) => {
    const heading = element('div', t('version', { number: at + 1, count, author: authorName(sibling, siblings) }));
    heading.dataset['version'] = '';
    const body = text === undefined ? [element('p', t(sibling.deleted ? 'deletion' : 'unprintable'))] : render(text);
    return element('section', heading, ...body);
  });
  markDifferences(sections.filter((_, at) => versions[at]?.text !== undefined));
  const hasFile = versions.some(({ sibling, text }) => text === undefined && !sibling.deleted);
  return [conflictMark(t(hasFile ? 'unresolvedFile' : 'unresolved', { count })), ...sections];
}

export function conflictMark(text: string): HTMLElement {
  const mark = element('span', text);
  mark.dataset['conflictMark'] = '';
  return mark;
}

/** Joins the different texts with “or”. */
export function eitherOf(texts: readonly string[]): string {
  const [only = '', ...others] = new Set(texts);
  if (others.length === 0) return only;
  return others.reduce((first, text) => t('either', { first, second: text || t('empty') }), only || t('empty'));
}

function markDifferences(sections: readonly HTMLElement[]): void {
  const indexes = sections.map((section) => {
    const index = new Map<string, Element[]>();
    for (const block of section.querySelectorAll(BLOCKS)) {
      const content = contentOf(block);
      const equal = index.get(content) ?? [];
      equal.push(block);
      if (content !== '') index.set(content, equal);
    }
    return index;
  });
  for (const index of indexes)
    for (const [content, blocks] of index)
      if (indexes.some((other) => (other.get(content)?.length ?? 0) < blocks.length))
        for (const block of blocks) block.toggleAttribute('data-differs', true);
}

/** A property's value counts with its label. Nested blocks are compared on their own. */
function contentOf(block: Element): string {
  const own = [...block.childNodes].map((node) =>
    node instanceof Element ? (node.matches(CONTAINERS) ? '' : node.outerHTML) : node.textContent,
  );
  return (block.matches('dd') ? `${block.previousElementSibling?.textContent}\n` : '') + own.join('');
}

function element(name: string, ...children: readonly (Node | string)[]): HTMLElement {
  const made = document.createElement(name);
  made.append(...children);
  return made;
}
