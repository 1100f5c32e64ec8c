/** The printed summaries of rows that may be in conflict. A sum or a count that depends on the outcome is a range. */
import { amountOf } from '../../../../../main/shared/fields/amounts.ts';
import type { TableRow } from '../../../../../main/shared/table/rows.ts';
import { t } from '../../../../content/paper/messages.ts';
import type { Column } from '../../columns.ts';
import type { RowVersions } from '../../model/row-versions.ts';
import { t as viewText } from '../messages.ts';
import { columnSummaryOf, printedSummaryText } from './sums.ts';

type Outcomes = ReturnType<RowVersions['outcomes']>;

export function printedCount(rows: Outcomes): string {
  const certain = rows.filter((outcomes) => !outcomes.includes(undefined)).length;
  return certain === rows.length ? String(certain) : `${certain}–${rows.length}`;
}

export function printedSummary(column: Column, rows: Outcomes): string {
  const summary = columnSummaryOf(column);
  const valueOf = (row: TableRow | undefined): string | undefined => row && JSON.stringify([column.valueOf(row)]);
  const isCertain = rows.every((outcomes) => outcomes.length === 1 || new Set(outcomes.map(valueOf)).size === 1);
  if (isCertain || summary === 'none')
    return printedSummaryText(
      column,
      rows.flatMap(([row]) => row ?? []),
    );
  if (summary !== 'sum') return t('unknownSummary', { name: viewText('summaryName', { summary }) });
  const amount = (row: TableRow | undefined): number =>
    (row && amountOf(column.valueOf(row) ?? '', column.decimalMark)) ?? 0;
  const sorted = rows.map((outcomes) =>
    outcomes.map((row) => ({ row })).toSorted((a, b) => amount(a.row) - amount(b.row)),
  );
  const [low = '', high = ''] = [0, -1].map((end) =>
    printedSummaryText(
      column,
      sorted.flatMap((outcomes) => outcomes.at(end)?.row ?? []),
    ),
  );
  const zero = column.type?.format(0) ?? '0';
  return low === high ? low : t('range', { low: low || zero, high: high || zero });
}
