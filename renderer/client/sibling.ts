/** Pure: choosing among siblings. */
import type { ReadResult, Sibling } from '../../main/contract/index.ts';

const OTHER_CHARSET = /;\s*charset\s*=\s*(?!"?utf-?8\b)(?:"[^"]*"|[^;]*)/i;

/** Decodes text of any encoding for reading and editing: it is UTF-8 once it is saved. Other bytes stay. */
export function asText(sibling: Sibling): Sibling {
  const { text, encoding } = sibling;
  if (text === undefined && encoding === 'base64') return sibling;
  const contentType = sibling.contentType.replace(OTHER_CHARSET, '');
  return text === undefined
    ? { ...sibling, contentType }
    : { ...sibling, value: text.value, encoding: 'utf8', contentType };
}

/** Its bytes, and in which encoding they were saved: nothing is written anew but that. */
export function declaredAs(
  { value, encoding, contentType }: Sibling,
  charset: string,
): Pick<Sibling, 'encoding' | 'contentType'> & { readonly value: string } {
  return { value: value ?? '', encoding, contentType: `${contentType.replace(OTHER_CHARSET, '')}; charset=${charset}` };
}

/** The last one by its writer's clock; clocks may be off, so this only chooses what to show first. */
export function newest(siblings: readonly Sibling[]): Sibling | null {
  return siblings.reduce<Sibling | null>(
    (best, sibling) => (best === null || sibling.writtenAt > best.writtenAt ? sibling : best),
    null,
  );
}

/** What siblings come from, where that is known for sure. */
export function commonOf({ base, baseIsOld }: Pick<ReadResult, 'base' | 'baseIsOld'>): Sibling | undefined {
  return baseIsOld === true ? undefined : base;
}
