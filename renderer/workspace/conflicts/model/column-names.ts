/** Display names for versions: "Yours" for this device's, and the author's name for any other. */
import { writerNames } from '../../../client/writer-lists.ts';
import type { Column } from './siblings.ts';
import { t } from '../messages.ts';

/** One name per column. Repeated names are numbered from the second on. */
export function columnNames(columns: readonly Column[], selfId: string): readonly string[] {
  const met = new Map<string, number>();
  return authorNames(columns, selfId).map((name) => {
    const count = (met.get(name) ?? 0) + 1;
    met.set(name, count);
    return count === 1 ? name : `${name} (${count})`;
  });
}

/** One name per column, without numbering: versions from the same device get the same name. */
export function authorNames(columns: readonly Column[], selfId: string): readonly string[] {
  const names = writerNames(columns.flatMap(({ authors }) => authors));
  return columns.map((column) => nameOf(column, names, selfId));
}

export function isOwn({ authors }: Column, selfId: string): boolean {
  return authors.some(({ memberId }) => memberId === selfId);
}

function nameOf(column: Column, names: ReadonlyMap<string, string>, selfId: string): string {
  if (isOwn(column, selfId)) return t('yours');
  const [name = '', ...others] = new Set(column.authors.map(({ memberId }) => names.get(memberId) ?? ''));
  return others.length === 0 ? name : t('nameAndMore', { name, count: others.length });
}
