/**
 * Maps between a form's items and fields and offsets in the source, so that a caret is shared the same way from both
 * views.
 */
import {
  memberNamed,
  parseSource,
  type SourceNode,
  type SourceObject,
} from '../../../main/shared/merge/json-source.ts';
import { itemNodes } from './checklist.ts';

/** An item by its key, or a field by its name. */
export type FormPlace = { readonly item: string } | { readonly field: string };

/** The item or field that contains the offset, if any. */
export function placeAt(source: string, offset: number): FormPlace | undefined {
  const root = rootOf(source);
  if (root === undefined) return undefined;
  const isIn = ({ from, to }: { readonly from: number; readonly to: number }): boolean =>
    from <= offset && offset <= to;
  const items = itemNodes(root);
  const item = items.find(({ node }) => isIn(node));
  if (item !== undefined) return { item: item.key };
  const field =
    root.kind === 'object' ? root.parts.find((part) => isIn({ from: part.from, to: part.value.to })) : undefined;
  return field === undefined || (field.name === 'items' && items.length > 0) ? undefined : { field: field.name };
}

/**
 * The source offset of a caret in an item or field.
 * @param caret An offset into the unescaped text.
 */
export function offsetOf(source: string, place: FormPlace, caret: number): number | undefined {
  const root = rootOf(source);
  const value =
    root === undefined
      ? undefined
      : 'item' in place
        ? valueIn(itemNodes(root).find(({ key }) => key === place.item)?.node, 'text')
        : valueIn(root, place.field);
  if (value === undefined) return undefined;
  // JSON escapes make quotes and line breaks longer in the source.
  const written = value.kind === 'string' ? JSON.stringify(value.text.slice(0, caret)).length - 1 : caret;
  return Math.min(value.from + written, value.to);
}

function rootOf(source: string): SourceNode | undefined {
  const parsed = parseSource(source);
  return 'root' in parsed ? parsed.root : undefined;
}

function valueIn(node: SourceNode | undefined, name: string): SourceNode | undefined {
  return node?.kind === 'object' ? memberNamed(node satisfies SourceObject, name)?.value : undefined;
}
