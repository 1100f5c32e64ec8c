import type { Api, Job, Params, RecordChange } from '../contract/index.ts';

/** The JSON in one call of a long change. A larger call would delay the others on its socket. */
export const CALL_CHARS = 1024 * 1024;

/** Starts a table change whose records may not fit into one call. @param charsMax The JSON that one call takes. */
export async function startInPieces(
  api: Pick<Api, 'startTableChange'>,
  { bucket, records: all }: Pick<Params<'startTableChange'>, 'bucket' | 'records'>,
  charsMax: number,
): Promise<Job> {
  let opened = {};
  let records: RecordChange[] = [];
  let chars = 0;
  for (const record of all) {
    const { length } = JSON.stringify(record);
    if (records.length > 0 && chars + length > charsMax) {
      opened = { id: (await api.startTableChange({ bucket, records, more: true, ...opened })).id };
      records = [];
      chars = 0;
    }
    records.push(record);
    chars += length;
  }
  return api.startTableChange({ bucket, records, ...opened });
}
