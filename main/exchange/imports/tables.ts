/** Declares the columns and views of an imported table, and removes them again for an undo. */
import { isDeepStrictEqual } from 'node:util';
import { changeSchema, readSchema, updateSchema } from '../../data/columns/schemas.ts';
import * as valid from '../../data/columns/validation.ts';
import type { TableSchema } from '../../contract/index.ts';
import { checkParams } from '../../base/formats/schemas.ts';
import type { SchemaEntry } from './journal.ts';
import type { TableStep } from './plan.ts';
import type { Pass } from './ports.ts';

/** Keeps the columns and views that the bucket has already. @throws ApiError `BAD_REQUEST`, `NEEDS_UPDATE`. */
export async function declareTable({ team, journal }: Pass, step: TableStep): Promise<void> {
  const { bucket } = step;
  const columns = checkParams(valid.columns, step.columns, 'columns');
  const views = checkParams(valid.views, step.views ?? [], 'views');
  const added = without({ columns, views }, await readSchema(team.engine, bucket));
  if (added.columns.length + added.views.length === 0) return;
  await journal.append([{ kind: 'schema', bucket, ...added }]);
  const schema = await updateSchema(team.engine, bucket, (draft) => {
    const missing = without(added, draft.schema);
    draft.replace({
      columns: [...draft.schema.columns, ...missing.columns],
      views: [...draft.schema.views, ...missing.views],
    });
  });
  // The stored form may differ from the given one, and an undo compares with it.
  const stored = without(schema, without(schema, added));
  if (!isDeepStrictEqual(stored, added)) await journal.append([{ kind: 'schema', bucket, ...stored }]);
}

/** Keeps the columns and views that somebody has changed since. */
export async function undeclareTable({ team }: Pass, { bucket, ...added }: SchemaEntry): Promise<void> {
  const { columns, views } = await readSchema(team.engine, bucket);
  const isAdded = (item: unknown): boolean =>
    [...added.columns, ...added.views].some((one) => isDeepStrictEqual(one, item));
  const changes = [
    ...views.filter(isAdded).map(({ id }) => ({ view: id, remove: true }) as const),
    ...columns.filter(isAdded).map(({ field }) => ({ column: field, remove: true }) as const),
  ];
  if (changes.length > 0) await changeSchema(team.engine, bucket, changes);
}

function without({ columns, views }: TableSchema, others: TableSchema): TableSchema {
  return {
    columns: columns.filter(({ field }) => !others.columns.some((other) => other.field === field)),
    views: views.filter(({ id }) => !others.views.some((other) => other.id === id)),
  };
}
