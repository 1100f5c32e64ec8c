import type { ConflictPage } from '../../main/contract/index.ts';

/** The conflict count: "3", or "200+" if there are more pages or the listing is partial. Empty if none are known. */
export function formatConflictCount(page: ConflictPage | null): string {
  if (page === null || page.conflicts.length === 0) return '';
  const isAll = page.next === undefined && (page.partial ?? []).length === 0;
  return `${page.conflicts.length}${isAll ? '' : '+'}`;
}
