/** Commands that list what is due and mark it as done. */
import type { DueItem } from '../../contract/index.ts';
import { byKeyOrTitle, keyTexts } from '../connection/titled-rows.ts';
import type { ExitCode } from '../exit-codes.ts';
import type { Invocation } from '../invocation.ts';
import { requireWhole } from '../output/gaps.ts';
import { PAGE_ROWS_MAX, printsAll } from '../output/pages.ts';
import { showName, formatTerminalTable } from '../output/table.ts';

export async function due(call: Invocation): Promise<ExitCode> {
  const limit = printsAll(call) ? PAGE_ROWS_MAX : call.option('limit');
  const list = await call.api.due({ for: call.option('for'), days: call.option('days'), limit });
  const { items, total } = list;
  const isCut = printsAll(call) && total > items.length;
  const omitted = isCut
    ? `There are ${total} reminders, and at most ${items.length} are listed; lower --days.`
    : undefined;
  await requireWhole(call, 'this list', { ...list, omitted });
  // Scripts may read the rest of a line as the person, so the last columns appear only if they are needed.
  const hasTimes = items.some(({ time }) => time !== undefined);
  const hasTitles = items.some(({ title }) => title !== undefined);
  const textOf = await keyTexts(call, items);
  const rows = items.map((item) => [
    whenOf(item),
    ...[item.bucket, textOf(item), item.field].map(showName),
    item.date,
    item.person === null ? 'everybody' : showName(item.people?.join(', ') ?? item.person),
    ...(hasTimes ? [item.time ?? '-'] : []),
    ...(hasTitles ? [showName(item.title ?? '-')] : []),
  ]);
  call.print(list, () =>
    formatTerminalTable(
      ['when', 'bucket', 'key', 'field', 'date', 'for', ...(hasTimes ? ['time'] : []), ...(hasTitles ? ['title'] : [])],
      rows,
    ),
  );
  if (!isCut && total > items.length) call.warn(`${total - items.length} more not shown; increase --limit`);
  return 0;
}

export function done(call: Invocation): Promise<ExitCode> {
  return change(call, 'done');
}

export function undoneCommand(call: Invocation): Promise<ExitCode> {
  return change(call, 'undone');
}

async function change(call: Invocation, action: 'done' | 'undone'): Promise<ExitCode> {
  const given = { bucket: call.word(0, 'BUCKET'), key: call.word(1, 'KEY') };
  const cell = { field: call.word(2, 'FIELD'), date: call.word(3, 'DATE') };
  const send = call.api[action === 'done' ? 'markDone' : 'undoDone'];
  const result = await byKeyOrTitle(call, given, (name) => send({ ...name, ...cell }));
  const outcome = `${result.changed ? action : 'nothing changed'}; the date is ${result.date ?? 'empty'}`;
  return call.print(result, () => `${outcome}\n`);
}

function whenOf({ inDays }: DueItem): string {
  if (inDays === 0) return 'today';
  return inDays < 0 ? 'overdue' : 'coming';
}
