/** The deletions that expiry writes. They yield to a concurrent value, so a renewal causes no conflict. */
import type { StoredSibling } from './sibling.ts';

/** The content type of such a deletion. Clients cannot give a deletion a content type. */
export const EXPIRED_TYPE = 'application/x.ringleaf-expired';

export function isExpiry({ value, contentType }: Pick<StoredSibling, 'value' | 'contentType'>): boolean {
  return value === undefined && contentType === EXPIRED_TYPE;
}

/** Reads hide an expiry beside a value. It stays stored until a write replaces both. */
export function withoutOverruledExpiries(siblings: readonly StoredSibling[]): readonly StoredSibling[] {
  const isOverruled = siblings.some(isExpiry) && siblings.some(({ value }) => value !== undefined);
  return isOverruled ? siblings.filter((sibling) => !isExpiry(sibling)) : siblings;
}
