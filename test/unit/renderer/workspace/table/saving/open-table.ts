/** Opens an editable table over fake records. */
import '../../../svelte-modules.ts';
import assert from 'node:assert/strict';
import type { Params, RecordPage } from '../../../../../../main/contract/index.ts';
import { soon } from '../../../../../cluster/harness/member-harness.ts';
import { withMemberCalls } from '../../../member-calls.ts';
import { FakeApi } from '../../conflicts/fake-api.ts';
import { sibling } from '../../conflicts/support.ts';
import { NO_JOBS, tablePorts } from '../table-ports.ts';
import { undoableEditing } from './undo-last.ts';

const { RecordTable } = await import('../../../../../../renderer/workspace/table/record-table.svelte.ts');
const { CellSelection } = await import('../../../../../../renderer/workspace/table/saving/cell-selection.svelte.ts');

/** @param records By key, in key order. */
export async function openTable(records: Readonly<Record<string, object>>) {
  const apis = new Map(
    Object.entries(records).map(([key, record]) => [
      key,
      new FakeApi([sibling(`${key}:1`, JSON.stringify(record), { contentType: 'application/json' })]),
    ]),
  );
  const api = (key: string): FakeApi => apis.get(key) ?? assert.fail(key);
  const rows = ({ only }: Params<'rows'>): Promise<RecordPage> =>
    Promise.resolve({
      rows: (only ?? [...apis.keys()]).map((key) => ({
        key,
        text: api(key).values()[0] ?? '',
        context: api(key).read.context,
        siblings: api(key).values().length,
      })),
      others: 0,
    });
  const table = new RecordTable(tablePorts(rows), 'b');
  await soon(async () => assert.equal(table.loading, false));
  const mark = new CellSelection(table);
  const member = {
    get: ({ key }: Params<'get'>) => api(key).get({ bucket: 'b', key: 'k' }),
    put: (params: Params<'put'>) => api(params.key).put({ ...params, key: 'k' }),
  };
  const ports = { patch: withMemberCalls(member).patch, jobs: NO_JOBS };
  /** Simulates a remote change to fields of the current record. */
  const changeElsewhere = async (key: string, fields: object): Promise<void> => {
    const { read, put } = api(key);
    const value = JSON.stringify({ ...(JSON.parse(read.siblings[0]?.value ?? '{}') as object), ...fields });
    await put({
      bucket: 'b',
      key: 'k',
      value,
      encoding: 'utf8',
      contentType: 'application/json',
      context: read.context,
    });
  };
  /** All versions of all records. */
  const values = (): unknown[] =>
    [...apis.values()].flatMap((one) => one.values().map((value) => JSON.parse(value ?? 'null') as unknown));
  const shown = (column: string): (string | undefined)[] =>
    table.shown.map(({ fields }) => fields.get(column)?.written);
  return {
    api,
    rows,
    table,
    mark,
    member,
    ports,
    changeElsewhere,
    values,
    shown,
    editing: undoableEditing(table, mark, ports),
  };
}
