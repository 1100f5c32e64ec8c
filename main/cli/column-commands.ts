/** The commands that list and replace a bucket's columns and views. */
import type { ColumnSpec, SavedView, TableSchema } from '../contract/index.ts';
import type { ExitCode } from './exit-codes.ts';
import type { Invocation } from './invocation.ts';
import { readJson } from './json-input.ts';
import { at } from './member-client.ts';
import { showName, table } from './table.ts';

export async function columns(call: Invocation): Promise<ExitCode> {
  const answer = await request(call, 'columns');
  const rowOf = ({ field, label, kind, ...others }: ColumnSpec) => [showName(field), label, kind, settings(others)];
  call.out(
    call.json
      ? `${JSON.stringify(answer)}\n`
      : table(['field', 'label', 'kind', 'settings'], answer.columns.map(rowOf)),
  );
  return 0;
}

export async function views(call: Invocation): Promise<ExitCode> {
  const answer = await request(call, 'views');
  const rowOf = ({ id, name, layout, ...others }: SavedView) => [showName(id), name, layout, settings(others)];
  call.out(
    call.json ? `${JSON.stringify(answer)}\n` : table(['id', 'name', 'layout', 'settings'], answer.views.map(rowOf)),
  );
  return 0;
}

/** Replaces the list if a file is named, and returns the list. */
async function request<List extends keyof TableSchema>(call: Invocation, list: List): Promise<Pick<TableSchema, List>> {
  const path = at('buckets', call.word(0, 'BUCKET'), list);
  const file = call.either(call.option('file'), call.words[1]);
  const given = file === undefined ? undefined : await readJson(file);
  const put = given !== undefined && {
    method: 'PUT' as const,
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(Array.isArray(given) ? { [list]: given } : given),
  };
  return (await call.client.json({ path, ...put })) as Pick<TableSchema, List>;
}

function settings(properties: object): string {
  return Object.entries(properties)
    .map(([name, value]) => `${name}=${JSON.stringify(value)}`)
    .join(' ');
}
