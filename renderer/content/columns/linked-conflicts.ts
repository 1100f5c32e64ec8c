/** Tells the reader of a printed page which linked rows are in conflict, because links and formulas use one version. */
import { formatValue } from '../../../main/shared/fields/kinds.ts';
import { rowFieldValue } from '../../../main/shared/table/rows.ts';
import { visibleText } from '../../../main/shared/visible.ts';
import { t } from '../paper/messages.ts';
import { eitherOf } from '../paper/versions.ts';
import type { LinkedRecord, LinkedRecords } from './linked-records.svelte.ts';

const NAMED_MAX = 20;

/** Returns `undefined` if no linked row is in conflict. */
export function linkedConflictsText(links: LinkedRecords): string | undefined {
  const { conflicts } = links;
  if (conflicts.length === 0) return undefined;
  const named = conflicts.slice(0, NAMED_MAX).map((record) => `${links.titleOf(record)} (${disputes(links, record)})`);
  if (conflicts.length > NAMED_MAX) named.push(t('more', { count: conflicts.length - NAMED_MAX }));
  return t('linkedConflicts', { rows: visibleText(named.join('; ')) });
}

function disputes(links: LinkedRecords, { bucket, versions = [] }: LinkedRecord): string {
  const live = versions.filter((values) => values !== null);
  const differing = [...new Set(live.flatMap((values) => Object.keys(values)))].flatMap((field) => {
    const texts = live.map((values) => formatValue(rowFieldValue({ values }, field)));
    const label = links.columnsOf(bucket)?.find((column) => column.field === field)?.label ?? field;
    return new Set(texts).size > 1 ? `${label}: ${eitherOf(texts)}` : [];
  });
  return [...differing, ...(live.length < versions.length ? [t('deleted')] : [])].join(', ');
}
