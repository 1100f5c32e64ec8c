/** The ports of a table, with a fake member that keeps the folder's schema and knows some permanent ids. */
import assert from 'node:assert/strict';
import type { Api, ApiEvent, ColumnSpec, KeyName, TableSchema } from '../../../../../main/contract/index.ts';
import { applyChanges } from '../../../../../main/shared/columns/changes.ts';
import type { TablePorts } from '../../../../../renderer/workspace/table/record-table.svelte.ts';
import type { JobPorts } from '../../../../../renderer/workspace/table/saving/job-step.svelte.ts';

export interface Declarations {
  readonly columns?: readonly ColumnSpec[];
  readonly ids?: ReadonlyMap<string, KeyName>;
}

const noJob = (): never => assert.fail('A small change needs no job.');
export const NO_JOBS: JobPorts = { startTableChange: noJob, stopJob: noJob, undoJob: noJob, follow: noJob };

export function tablePorts(
  rows: Api['rows'],
  { columns = [], ids = new Map() }: Declarations = {},
): TablePorts & { readonly emit: (event: ApiEvent) => void } {
  const handlers = new Set<(event: ApiEvent) => void>();
  let schema: TableSchema = { columns, views: [] };
  return {
    client: {
      rows,
      rowPlaces: () => Promise.resolve({ pages: [] }),
      appendRows: () => Promise.resolve({ pages: [], rows: [] }),
      moveRow: ({ origin, place, seenStamp }) =>
        Promise.resolve({ id: origin, stamp: seenStamp + 1, places: [[origin, place]] }),
      schema: () => Promise.resolve(schema),
      changeSchema({ changes }) {
        const applied = applyChanges(schema, changes);
        ({ schema } = applied);
        return Promise.resolve({ ...schema, undo: applied.undo });
      },
      recordIds: ({ keys }) =>
        Promise.resolve({ ids: keys.map((key) => [...ids].find(([, name]) => name.key === key)?.[0] ?? null) }),
      resolveIds: (params) => Promise.resolve({ records: params.ids.map((id) => ids.get(id) ?? null) }),
    },
    clock: { nowMs: 0 },
    onEvent: (handler) => (handlers.add(handler), () => handlers.delete(handler)),
    onReconnect: () => () => undefined,
    emit: (event) => handlers.forEach((handler) => handler(event)),
  };
}
