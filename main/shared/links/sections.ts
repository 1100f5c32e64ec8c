/** Finds the part of a note that a `#heading` or `#^block` names. */
import type { SyntaxNode, Tree } from '@lezer/common';
import { parser } from '@lezer/markdown';
import { definitionsOf } from './markdown-definitions.ts';
import { frontMatterEnd } from './front-matter.ts';
import { MARKDOWN_EXTENSIONS } from './markdown.ts';
import type { Place } from './scan.ts';

interface Heading {
  readonly from: number;
  readonly level: number;
  readonly words: string;
}

const markdown = parser.configure(MARKDOWN_EXTENSIONS);

/**
 * A heading's section ends before the next heading of the same or a higher level. `a#b` is the heading `b` within the
 * section `a`, and an empty fragment is the whole note without its front matter.
 * @param text Has `\n` line endings.
 */
export function sectionOf(text: string, fragment: string): Place | undefined {
  const { start, body, tree } = parsed(text);
  const found = placeIn(body, tree, fragment);
  return found && { from: start + found.from, to: start + found.to };
}

/** The Markdown of a section without its block ids, followed by the note's link definitions. */
export function sectionMarkdown(text: string, fragment: string): string | undefined {
  const { body, tree } = parsed(text);
  const found = placeIn(body, tree, fragment);
  if (found === undefined) return undefined;
  const ids = nodesIn(tree, /^BlockId$/).filter(({ from, to }) => from >= found.from && to <= found.to);
  const starts = [found.from, ...ids.map(({ to }) => to)];
  const section = starts.map((from, at) => body.slice(from, ids[at]?.from ?? found.to)).join('');
  const definitions = [...definitionsOf(tree)].filter(([label]) => !label.startsWith('^'));
  return [section, '', ...definitions.map(([label, address]) => `[${label}]: ${address}`)].join('\n').trim();
}

function parsed(text: string): { readonly start: number; readonly body: string; readonly tree: Tree } {
  const start = frontMatterEnd(text);
  const body = text.slice(start);
  return { start, body, tree: markdown.parse(body) };
}

function placeIn(text: string, tree: Tree, fragment: string): Place | undefined {
  const whole = { from: 0, to: text.length };
  if (fragment === '') return whole;
  if (fragment.startsWith('^')) return blockOf(text, tree, fragment);
  const headings = nodesIn(tree, /^(?:ATX|Setext)Heading/).map(({ name, from, to }) => ({
    from,
    level: Number(name.at(-1)),
    words: text.slice(from, to).replace(/^#+|\n.*$/g, ''),
  }));
  // A heading may itself contain a `#`.
  return (
    headingIn(headings, whole, fragment) ??
    fragment
      .split('#')
      .reduce<Place | undefined>((within, words) => within && headingIn(headings, within, words), whole)
  );
}

/** Falls back to comparing only letters and digits, which also matches the `my-heading` form of web addresses. */
function headingIn(all: readonly Heading[], within: Place, wanted: string): Place | undefined {
  const headings = all.filter(({ from }) => from >= within.from && from < within.to);
  const exact = (words: string): string => words.trim().normalize('NFC').toLowerCase();
  const loose = (words: string): string => exact(words).replaceAll(/\]\([^()]*\)|[^\p{L}\p{N}]/gu, '');
  const found =
    headings.find(({ words }) => exact(words) === exact(wanted)) ??
    (loose(wanted) === '' ? undefined : headings.find(({ words }) => loose(words) === loose(wanted)));
  if (found === undefined) return undefined;
  const next = headings.find(({ from, level }) => from > found.from && level <= found.level);
  return { from: found.from, to: next?.from ?? within.to };
}

/** An id names its list item or top-level block. An id in a paragraph of its own names the block above it. */
function blockOf(text: string, tree: Tree, id: string): Place | undefined {
  const mark = nodesIn(tree, /^BlockId$/).find(
    ({ from, to }) => text.slice(from, to).toLowerCase() === id.toLowerCase(),
  );
  if (mark === undefined) return undefined;
  let block = mark;
  while (block.name !== 'ListItem' && block.parent?.type.isTop === false) block = block.parent;
  const { from, to } = (block.from === mark.from ? block.prevSibling : null) ?? block;
  return { from, to };
}

function nodesIn(tree: Tree, names: RegExp): readonly SyntaxNode[] {
  const found: SyntaxNode[] = [];
  tree.iterate({
    enter(cursor) {
      if (names.test(cursor.name)) found.push(cursor.node);
    },
  });
  return found;
}
