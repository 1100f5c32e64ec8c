/** The calls that change fields of a record, and that resolve labels and titles for programs. */
import * as v from 'valibot';
import { defineCalls, engineOf } from '../../base/engine/call.ts';
import { bucket, context, optionalFlag, keyName, list, optional, writeOptions } from '../../base/formats/schemas.ts';
import { ApiError } from '../../contract/api-error.ts';
import { titleOfRow } from '../../shared/meaning/rows.ts';
import { defaultsOf, withFields } from '../../shared/columns/auto-values.ts';
import { type ActorHost, autoContext } from '../columns/auto-context.ts';
import { readSchema } from '../columns/schemas.ts';
import type { CountsHost } from '../counts/calls.ts';
import type { WriteHost } from '../files/calls.ts';
import { readRowTitles } from '../queries/row-titles.ts';
import { namedKeys } from '../records/calls.ts';
import { fieldPatches, parseRecord } from '../records/patch.ts';
import { readRows } from '../records/record-rows.ts';
import { conditions } from '../records/updates/conditions.ts';
import { updateKey } from '../records/updates/update-key.ts';
import { toTableRow } from '../../shared/table/rows.ts';
import { type LabelsHost, openReader, readChanges } from './labels.ts';
import { patchKey } from './patch-key.ts';

type PatchHost = WriteHost & CountsHost & LabelsHost & ActorHost;

const ADDITIONS_MAX = 64;

const changes = {
  fields: fieldPatches,
  add: optional(list(v.strictObject({ field: v.string(), amount: v.string() }), ADDITIONS_MAX)),
};

export const PATCH_CALLS = defineCalls<PatchHost>()({
  // See api/http/routes/keys.ts for the route.
  patch: {
    needs: 'editor',
    params: v.strictObject({
      ...keyName,
      ...writeOptions,
      ...conditions,
      ...changes,
      labels: optionalFlag,
      inConflict: optionalFlag,
      seen: optional(v.strictObject({ text: v.string(), context: v.union([v.literal(''), context]) })),
    }),
    phone: true,
    scoped: true,
    handle: (host, { labels, ...params }, _phone, grant) =>
      updateKey(host, params, async (run) => {
        if (labels === undefined) return patchKey(host, params, run);
        const reader = await openReader(host, params.bucket, labels, grant);
        const read = await readChanges(reader, params.key, params, labels);
        return { ...(await patchKey(host, { ...params, ...read }, run)), ...reader.report };
      }),
  },
  resolveFields: {
    needs: 'editor',
    params: v.strictObject({ ...keyName, ...changes }),
    http: {
      method: 'POST',
      path: '/v1/buckets/:bucket/keys/:key/resolve-fields',
      summary: 'Resolve labels, typed values and titles without changing the record',
    },
    scoped: true,
    async handle(host, params, _phone, grant) {
      const reader = await openReader(host, params.bucket, true, grant);
      return { ...(await reader.resolve(params.key, params)), ...reader.report };
    },
  },
  // `PUT` calls it for `defaults=true`.
  fillDefaults: {
    needs: 'reader',
    params: v.strictObject({ bucket, text: v.string() }),
    scoped: true,
    async handle(host, { bucket, text }) {
      const given = parseRecord(text)?.fields;
      if (given === undefined) throw new ApiError('BAD_REQUEST', 'defaults: the value must be a JSON object');
      const engine = engineOf(host);
      const { columns } = await readSchema(engine, bucket, { withQuorum: true });
      const missing = columns.filter(({ field }) => !given.has(field));
      return { text: withFields(text, defaultsOf(missing, await autoContext(host, engine))) };
    },
  },
  rowTitles: {
    needs: 'reader',
    params: v.strictObject({ bucket, title: optional(v.string()), keys: optional(namedKeys) }),
    http: {
      method: 'POST',
      path: '/v1/buckets/:bucket/row-titles',
      summary: 'Find the rows with a title, or the titles of rows',
    },
    scoped: true,
    async handle(host, { bucket, title, keys = [] }, _phone, _grant, signal) {
      const engine = engineOf(host);
      if (title !== undefined) {
        const { titles, isComplete } = await readRowTitles({ engine, rows: host.session.rows }, bucket, signal);
        return {
          rows: titles.find(title).map((key) => ({ key, title: titles.titleOf(key) ?? title })),
          complete: isComplete,
        };
      }
      const { columns } = await readSchema(engine, bucket);
      const rows = (await readRows(engine, bucket, keys)).flatMap((row) => toTableRow(row) ?? []);
      return {
        rows: rows.map(({ key, values }) => ({ key, title: titleOfRow(key, columns, values) })),
        complete: rows.every(({ text }) => text !== undefined),
      };
    },
  },
});
