/** Applies the option `labels` to a patch and to the records of a table change. */
import { engineOf } from '../../base/engine/call.ts';
import type { Grant } from '../../base/engine/grant.ts';
import { UNSIZED_KEYS } from '../../base/engine/groups.ts';
import { unlessRefused } from '../../base/engine/outcomes.ts';
import type { FieldChanges, FieldPatch, FieldWarnings, Params, RecordChange } from '../../contract/index.ts';
import { mapLimit } from '../../shared/each-limit.ts';
import { resolvedRecord } from '../../shared/fields/resolved-record.ts';
import type { ColumnsHost } from '../columns/calls.ts';
import { readSchema } from '../columns/schemas.ts';
import type { RowsHost } from '../records/row-cache.ts';
import { FieldReader } from './field-reader.ts';

export type LabelsHost = ColumnsHost & RowsHost;

/** Without `labels`, a write must not wait for a quorum of the columns, or fail with their read. */
export async function openReader(
  host: LabelsHost,
  bucket: string,
  labels: boolean,
  grant?: Grant,
): Promise<FieldReader> {
  const engine = engineOf(host);
  const schema = await (labels
    ? readSchema(engine, bucket, { withQuorum: true })
    : unlessRefused(host.session.localSchema(bucket)));
  return new FieldReader({ engine, rows: host.session.rows, bucket, columns: schema?.columns ?? [], grant });
}

/** @throws ApiError `BAD_REQUEST` for a label without `labels`, and for anything ambiguous with it. */
export async function readChanges(
  reader: FieldReader,
  key: string,
  changes: FieldChanges,
  labels: boolean,
): Promise<FieldChanges> {
  if (!labels) {
    await reader.check(key, changes);
    return changes;
  }
  const resolved = await reader.resolve(key, changes);
  reader.refuseAmbiguous();
  return resolved;
}

/** Like `readChanges`, for each changed or created record. */
export async function readRecordChanges(
  host: LabelsHost,
  { bucket, records, labels }: Params<'startTableChange'>,
): Promise<{ readonly records: readonly RecordChange[] } & FieldWarnings> {
  if (labels === undefined) return { records };
  const reader = await openReader(host, bucket, labels);
  const read = await mapLimit(records, UNSIZED_KEYS, async (record): Promise<RecordChange> => {
    const resolve = async (fields: readonly FieldPatch[]) =>
      (await readChanges(reader, record.key, { fields }, labels)).fields;
    if ('create' in record) return { ...record, create: await resolvedRecord(record.create, resolve) };
    return 'fields' in record ? { ...record, fields: await resolve(record.fields) } : record;
  });
  return { records: read, ...reader.report };
}
