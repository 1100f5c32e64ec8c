/** The fields that one Done has changed, and how to take them back. */
import * as v from 'valibot';
import { parseJsonOrNull } from '../../base/formats/parse.ts';
import type { Api, ColumnSpec, DoneChange, KeyName } from '../../contract/index.ts';
import { withCurrentChoices } from '../../shared/columns/choices.ts';
import { readHistory } from '../../shared/reads.ts';
import { parseRecord } from '../records/patch.ts';

/** The JSON of each field. `null` removes a field. */
export type Fields = ReadonlyMap<string, string | null>;

export function parseWrittenValue(written: string | null | undefined): unknown {
  return parseJsonOrNull(v.unknown(), written ?? 'null');
}

export function doneChangesBetween(before: Fields, after: Fields, names: Iterable<string>): DoneChange[] {
  return [...new Set(names)]
    .map((field) => ({ field, from: before.get(field) ?? null, to: after.get(field) ?? null }))
    .filter(({ from, to }) => from !== to);
}

/** The earlier values of the fields that nobody has changed since. */
export function reverted(record: Fields, changes: readonly DoneChange[], columns: readonly ColumnSpec[]): Fields {
  const current = (field: string, written: string | null): string | null => {
    const column = columns.find((one) => one.field === field);
    const value = parseWrittenValue(written);
    const renamed = column === undefined ? value : withCurrentChoices(column, value);
    return renamed === value ? written : JSON.stringify(renamed);
  };
  return new Map(
    changes
      .filter(({ field, to }) => current(field, record.get(field) ?? null) === current(field, to))
      .map(({ field, from }) => [field, current(field, from)]),
  );
}

/** The changes of the write that ended an occurrence. Returns `undefined` if no kept version has it open. */
export async function changesInHistory(
  api: Pick<Api, 'history'>,
  name: KeyName,
  record: Fields,
  occurrence: { readonly isOpen: (version: Fields) => boolean; readonly fields: readonly string[] },
): Promise<DoneChange[] | undefined> {
  if (occurrence.isOpen(record)) return [];
  const { current = [], versions } = await readHistory(api, name, { parents: true });
  const own = [...current, ...versions].filter(({ otherRecord }) => otherRecord !== true);
  const fields = new Map(own.map(({ dot, value }) => [dot, parseRecord(value ?? '')?.fields]));
  for (const { dot, parents = [] } of own) {
    const after = fields.get(dot);
    const seen = parents.flatMap((parent) => fields.get(parent) ?? []);
    if (after !== undefined && seen[0] !== undefined && !occurrence.isOpen(after) && seen.every(occurrence.isOpen))
      return doneChangesBetween(seen[0], after, occurrence.fields);
  }
  return undefined;
}
