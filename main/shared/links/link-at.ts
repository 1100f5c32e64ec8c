/** Extracts links and pictures from the syntax tree of a note: their targets and the range of their visible text. */
import type { SyntaxNode } from '@lezer/common';
import { decodeEntitiesAndEscapes } from './entities.ts';
import { definedAddress } from './markdown-definitions.ts';
import type { WrittenTarget } from './targets.ts';

/** The parsed text. The editor's state fits this shape. */
export interface Source {
  readonly doc: { sliceString(from: number, to: number): string };
}

export interface FoundLink extends WrittenTarget {
  readonly from: number;
  readonly to: number;
  /** Start of the visible text. */
  readonly textFrom: number;
  readonly textTo: number;
}

/** Returns `null` if the node is not a link. */
export function linkOfSyntaxNode({ doc }: Source, node: SyntaxNode): FoundLink | null {
  const { name, from, to } = node;
  const text = (part: { readonly from: number; readonly to: number }): string => doc.sliceString(part.from, part.to);
  if (name === 'NoteLink') {
    const target = node.getChild('NoteLinkTarget');
    if (target === null) return null;
    const words = node.getChild('NoteLinkWords');
    // Without a label, only the last path segment is shown.
    const textFrom = words?.from ?? target.from + text(target).replace(/#.*/, '').lastIndexOf('/') + 1;
    return {
      kind: 'name',
      target: text(target),
      from,
      to,
      textFrom: words !== null || textFrom < target.to ? textFrom : target.from,
      textTo: to - 2,
    };
  }
  const isBare = name === 'URL' && !['Link', 'Image', 'Autolink', 'LinkReference'].includes(node.parent?.name ?? '');
  if (isBare) return { kind: 'address', target: text(node), from, to, textFrom: from, textTo: to };
  const url = name === 'Autolink' ? addressIn(node) : null;
  if (url !== null) return { kind: 'address', target: text(url), from, to, textFrom: url.from, textTo: url.to };
  const target = name === 'Link' ? targetOf({ doc }, node) : null;
  if (target === null) return null;
  const [opening, closing] = node.getChildren('LinkMark');
  if (opening === undefined || closing === undefined) return null;
  return { kind: 'address', target, from, to, textFrom: opening.to, textTo: closing.from };
}

/** The address in the parentheses of a link or picture, or else in its definition. */
function targetOf({ doc }: Source, node: SyntaxNode): string | null {
  const url = addressIn(node);
  if (url !== null) return bare(doc.sliceString(url.from, url.to));
  const hasParentheses = node.getChildren('LinkMark').length > 2;
  const defined = hasParentheses ? '' : definedAddress(doc, node);
  return defined === undefined ? null : bare(defined);
}

/** The URL node of a link or picture. It skips URLs in the label, as in `[www.example.org](plan.pdf)`. */
export function addressIn(node: SyntaxNode): SyntaxNode | null {
  const [first, second] = node.getChildren('LinkMark');
  const words = node.name === 'Autolink' ? first : second;
  return node.getChildren('URL').find(({ from }) => from >= (words?.to ?? node.from)) ?? null;
}

export interface FoundPicture extends WrittenTarget {
  readonly from: number;
  readonly to: number;
  /** The alt text, which may end in a size. */
  readonly words: string;
}

/** Reads `![alt](address)`, or the `![[name]]` that other note apps write. */
export function pictureOf({ doc }: Source, node: SyntaxNode): FoundPicture | null {
  const { name, from, to } = node;
  if (name === 'NotePicture') {
    const target = node.getChild('NoteLinkTarget');
    const label = node.getChild('NoteLinkWords');
    const words = label === null ? '' : doc.sliceString(label.from, label.to);
    return target && { kind: 'name', target: doc.sliceString(target.from, target.to), from, to, words };
  }
  const target = name === 'Image' ? targetOf({ doc }, node) : null;
  const [opening, closing] = node.getChildren('LinkMark');
  if (target === null || opening === undefined || closing === undefined) return null;
  return { kind: 'address', target, from, to, words: doc.sliceString(opening.to, closing.from) };
}

/** Removes angle brackets from a link destination, and decodes its escapes and entities. */
export function bare(url: string): string {
  return decodeEntitiesAndEscapes(url.startsWith('<') && url.endsWith('>') ? url.slice(1, -1) : url);
}
