/** Commands that list what is due and mark it as done. */
import type { DoneResult, DueItem, DueList } from '../contract/index.ts';
import type { ExitCode } from './exit-codes.ts';
import type { Invocation } from './invocation.ts';
import { at } from './member-client.ts';
import { showName, table } from './table.ts';

export async function due(call: Invocation): Promise<ExitCode> {
  const query = { for: call.option('for'), days: call.option('days'), limit: call.option('limit') };
  const list = (await call.client.json({ path: at('due'), query })) as DueList;
  const { items, total, complete, partial } = list;
  const rows = items.map((item) => [
    whenOf(item),
    ...[item.bucket, item.key, item.field].map(showName),
    item.date,
    item.person === null ? 'everybody' : showName(item.person),
  ]);
  call.out(call.json ? `${JSON.stringify(list)}\n` : table(['when', 'bucket', 'key', 'field', 'date', 'for'], rows));
  if (total > items.length) call.warn(`${total - items.length} more: raise --limit`);
  if (!complete) call.warn('the index is being made: there may be more');
  for (const bucket of partial) call.warn(`this device keeps only a part of ${showName(bucket)}: there may be more`);
  return 0;
}

export function done(call: Invocation): Promise<ExitCode> {
  return change(call, 'done');
}

export function undone(call: Invocation): Promise<ExitCode> {
  return change(call, 'undone');
}

async function change(call: Invocation, action: 'done' | 'undone'): Promise<ExitCode> {
  const result = (await call.client.json({
    method: 'POST',
    path: at('buckets', call.word(0, 'the bucket'), 'keys', call.word(1, 'the key'), action),
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ field: call.word(2, 'the field'), date: call.word(3, 'the date') }),
  })) as DoneResult;
  const outcome = `${result.changed ? action : 'nothing changed'}; the date is ${result.date ?? 'empty'}`;
  call.out(`${call.json ? JSON.stringify(result) : outcome}\n`);
  return 0;
}

function whenOf({ inDays }: DueItem): string {
  if (inDays === 0) return 'today';
  return inDays < 0 ? 'overdue' : 'coming';
}
