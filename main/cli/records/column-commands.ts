/** The commands that list and replace a bucket's columns and views. */
import type { ColumnSpec, SavedView, TableSchema } from '../../contract/index.ts';
import type { ExitCode } from '../exit-codes.ts';
import type { Invocation } from '../invocation.ts';
import { readJsonInput } from '../input/json-input.ts';
import { at } from '../connection/member-client.ts';
import { showName, formatTerminalTable } from '../output/table.ts';

export async function columnsCommand(call: Invocation): Promise<ExitCode> {
  const answer = await request(call, 'columns');
  const rowOf = ({ field, label, kind, ...others }: ColumnSpec) => [showName(field), label, kind, settings(others)];
  return call.print(answer, () =>
    formatTerminalTable(['field', 'label', 'kind', 'settings'], answer.columns.map(rowOf)),
  );
}

export async function viewsCommand(call: Invocation): Promise<ExitCode> {
  const answer = await request(call, 'views');
  const rowOf = ({ id, name, layout, ...others }: SavedView) => [showName(id), name, layout, settings(others)];
  return call.print(answer, () => formatTerminalTable(['id', 'name', 'layout', 'settings'], answer.views.map(rowOf)));
}

/** Replaces the list if a file is named, and returns the list. */
async function request<List extends keyof TableSchema>(call: Invocation, list: List): Promise<Pick<TableSchema, List>> {
  const path = at('buckets', call.word(0, 'BUCKET'), list);
  const file = call.either(call.option('file'), call.words[1]);
  const given = file === undefined ? undefined : await readJsonInput(file);
  if (given === undefined) return call.client.json({ path });
  // The file is sent as it is, for the member to validate.
  const body = JSON.stringify(Array.isArray(given) ? { [list]: given } : given);
  return call.client.json({ method: 'PUT', path, headers: { 'content-type': 'application/json' }, body });
}

function settings(properties: object): string {
  return Object.entries(properties)
    .map(([name, value]) => `${name}=${JSON.stringify(value)}`)
    .join(' ');
}
