/** Functions for decoding siblings and choosing among them. */
import type { ReadResult, Sibling } from '../../main/contract/index.ts';

const OTHER_CHARSET = /;\s*charset\s*=\s*(?!"?utf-?8\b)(?:"[^"]*"|[^;]*)/i;

/** Decodes text in any encoding for editing; saving stores it as UTF-8. Binary values are returned unchanged. */
export function asText(sibling: Sibling): Sibling {
  const { text, encoding } = sibling;
  if (text === undefined && encoding === 'base64') return sibling;
  const contentType = sibling.contentType.replace(OTHER_CHARSET, '');
  return text === undefined
    ? { ...sibling, contentType }
    : { ...sibling, value: text.value, encoding: 'utf8', contentType };
}

/** The sibling's unchanged bytes, with `charset` declared in the content type. */
export function declaredAs(
  { value, encoding, contentType }: Sibling,
  charset: string,
): Pick<Sibling, 'encoding' | 'contentType'> & { readonly value: string } {
  return { value: value ?? '', encoding, contentType: `${contentType.replace(OTHER_CHARSET, '')}; charset=${charset}` };
}

/** The sibling with the latest timestamp. Clocks can be wrong, so use this only to choose what to show first. */
export function newest<T extends Sibling>(siblings: readonly T[]): T | null {
  return siblings.reduce<T | null>(
    (best, sibling) => (best === null || sibling.writtenAt > best.writtenAt ? sibling : best),
    null,
  );
}

/** The siblings' common ancestor, if it is known for certain. */
export function commonAncestorOf({ base, baseIsOld }: Pick<ReadResult, 'base' | 'baseIsOld'>): Sibling | undefined {
  return baseIsOld === true ? undefined : base;
}
