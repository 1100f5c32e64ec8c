/** The calls that read and change a folder's columns and views. */
import * as v from 'valibot';
import type { TableSchema } from '../../contract/index.ts';
import { defineCalls, engineOf, type EngineHost } from '../../base/engine/call.ts';
import { userBucket as bucket } from '../../base/formats/schemas.ts';
import { columnWithin, viewsWithin } from './hidden.ts';
import { changeSchema, readSchema, updateSchema } from './schemas.ts';
import * as valid from './validation.ts';

export interface ColumnsHost extends EngineHost {
  readonly session: {
    localSchema(bucket: string): Promise<TableSchema>;
    beginTable(bucket: string, schema: TableSchema): Promise<void>;
  };
}

const QUORUM = { withQuorum: true };

export const COLUMN_CALLS = defineCalls<ColumnsHost>()({
  schema: {
    needs: 'reader',
    params: v.strictObject({ bucket }),
    phone: true,
    handle: (host, params) => host.session.localSchema(params.bucket),
  },
  changeSchema: {
    needs: 'editor',
    params: v.strictObject({ bucket, changes: valid.changes }),
    phone: true,
    async handle(host, params) {
      const schema = await changeSchema(engineOf(host), params.bucket, params.changes);
      await host.session.beginTable(params.bucket, schema);
      return schema;
    },
  },
  columns: {
    needs: 'reader',
    params: v.strictObject({ bucket }),
    http: { method: 'GET', path: '/v1/buckets/:bucket/columns', summary: 'Read the columns of a bucket' },
    scoped: ({ columns }, grant) => ({ columns: columns.map((column) => columnWithin(column, grant)) }),
    handle: async (host, params) => ({ columns: (await readSchema(engineOf(host), params.bucket, QUORUM)).columns }),
  },
  setColumns: {
    needs: 'editor',
    params: v.strictObject({ bucket, columns: valid.columns }),
    http: {
      method: 'PUT',
      path: '/v1/buckets/:bucket/columns',
      summary: 'Replace the columns of a bucket',
      errors: ['NEEDS_UPDATE'],
    },
    async handle(host, { bucket: name, ...list }) {
      const schema = await updateSchema(engineOf(host), name, (draft) => draft.replace(list), QUORUM);
      await host.session.beginTable(name, schema);
      return { columns: schema.columns };
    },
  },
  views: {
    needs: 'reader',
    params: v.strictObject({ bucket }),
    http: { method: 'GET', path: '/v1/buckets/:bucket/views', summary: 'Read the saved views of a bucket' },
    scoped: true,
    async handle(host, params, _phone, grant) {
      const schema = await readSchema(engineOf(host), params.bucket, QUORUM);
      return { views: grant === undefined ? schema.views : viewsWithin(schema, grant) };
    },
  },
  setViews: {
    needs: 'editor',
    params: v.strictObject({ bucket, views: valid.views }),
    http: {
      method: 'PUT',
      path: '/v1/buckets/:bucket/views',
      summary: 'Replace the saved views of a bucket',
      errors: ['NEEDS_UPDATE'],
    },
    async handle(host, { bucket: name, ...list }) {
      const { views } = await updateSchema(engineOf(host), name, (draft) => draft.replace(list), QUORUM);
      return { views };
    },
  },
});
