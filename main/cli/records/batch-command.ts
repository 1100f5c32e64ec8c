/** The command that writes, deletes and reads many keys in one request. */
import type { ApiErrorBody, BatchResult } from '../../contract/index.ts';
import { exitCodeOf, type ExitCode, inOptionSpelling } from '../exit-codes.ts';
import type { Invocation } from '../invocation.ts';
import { readJsonInput } from '../input/json-input.ts';
import { readQuery, writeQuery } from './key-commands.ts';
import { at } from '../connection/member-client.ts';
import { refusalOf, warnOfGap } from '../output/gaps.ts';
import { showName, formatTerminalTable } from '../output/table.ts';

type Item = BatchResult[keyof BatchResult][number];

/** The command ends with the first of these codes that any key has. */
const WORST_FIRST: readonly ExitCode[] = [5, 1, 4, 6, 3, 2];
const VALUE_CHARS_MAX = 60;

export async function batch(call: Invocation): Promise<ExitCode> {
  const path = at('buckets', call.word(0, 'BUCKET'), 'batch');
  const lists = await readJsonInput(call.either(call.option('file'), call.words[1]) ?? '-');
  const answer = await call.client.json<BatchResult>({
    method: 'POST',
    path,
    query: { ...readQuery(call), ...writeQuery(call) },
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(lists),
  });
  const result = { ...answer, gets: await withoutGaps(call, answer) };
  const { puts, deletes, gets } = result;
  const rows = Object.entries({ put: puts, delete: deletes, get: gets }).flatMap(([request, items]) =>
    items.map((item: Item) => [request, showName(item.key), item.status, summaryOf(item)]),
  );
  call.print(result, () => formatTerminalTable(['request', 'key', 'status', 'result'], rows));
  const codes = new Set([...puts, ...deletes, ...gets].map(exitCodeOfItem));
  return WORST_FIRST.find((code) => codes.has(code)) ?? 0;
}

/** A marked get fails like any other key. The batch's writes keep their results. */
async function withoutGaps(call: Invocation, { puts, deletes, gets }: BatchResult): Promise<BatchResult['gets']> {
  const byMarks = new Map<string, ApiErrorBody | undefined>();
  const checked: BatchResult['gets'][number][] = [];
  for (const item of gets) {
    const marks = JSON.stringify([item.maybeStale, item.away]);
    if (!byMarks.has(marks)) byMarks.set(marks, await refusalOf(call, item));
    const refusal = byMarks.get(marks);
    checked.push(refusal === undefined ? item : { key: item.key, status: 503, ...refusal });
  }
  const refusal = byMarks.values().find((one) => one !== undefined);
  const hasWrites = puts.length + deletes.length > 0;
  if (refusal !== undefined) call.warn(refusal.message + (hasWrites ? " Don't repeat the writes that succeeded." : ''));
  else await warnOfGap(call, 'some values', gets.find(({ maybeStale }) => maybeStale) ?? {});
  return checked;
}

function exitCodeOfItem(item: Item): ExitCode {
  if ('code' in item) return exitCodeOf(item.code);
  return item.status === 300 ? 3 : 0;
}

function summaryOf(item: Item): string {
  if ('code' in item) return inOptionSpelling(item.message);
  if ('copies' in item) return `context ${item.context}`;
  const [only, ...others] = item.siblings;
  if (only === undefined || others.length > 0) return `${item.siblings.length} siblings`;
  if (only.file !== undefined) return `a file of ${only.file.size} bytes`;
  const value = only.value ?? '';
  if (only.encoding === 'base64') return `${Buffer.byteLength(value, 'base64')} bytes`;
  return value.length > VALUE_CHARS_MAX ? `${value.slice(0, VALUE_CHARS_MAX)}…` : value;
}
