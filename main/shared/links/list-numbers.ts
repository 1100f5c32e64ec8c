/** A numbered list shows its numbers as they are written, unless it repeats `1.` and leaves the counting to the reader. */
import type { SyntaxNode } from '@lezer/common';
import type { Source } from './link-at.ts';

/** The markers of a list's items. */
export function markersOf(list: SyntaxNode): readonly SyntaxNode[] {
  return list.getChildren('ListItem').flatMap((item) => item.getChild('ListMark') ?? []);
}

/** The counted markers after the first, by offset. Empty if the items have numbers of their own. */
export function countedNumbers({ doc }: Source, markers: readonly SyntaxNode[]): ReadonlyMap<number, string> {
  if (!markers.every(({ from, to }) => doc.sliceString(from, to - 1) === '1')) return new Map();
  return new Map(markers.slice(1).map(({ from, to }, index) => [from, `${index + 2}${doc.sliceString(to - 1, to)}`]));
}
