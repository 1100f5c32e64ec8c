import * as v from 'valibot';
import { defineCalls, type EngineHost, engineOf } from '../../base/engine/call.ts';
import { bucket, key, KEYS_LIMIT_MAX, list, text } from '../../base/formats/schemas.ts';
import { findRecord, recordIds, resolveTargets } from './ids.ts';

/** Any short text is accepted, because a link column may hold a value that is no id. */
const id = text(256);

export const ID_CALLS = defineCalls<EngineHost>()({
  recordIds: {
    needs: 'reader',
    params: v.strictObject({ bucket, keys: list(key, KEYS_LIMIT_MAX) }),
    http: { method: 'POST', path: '/v1/buckets/:bucket/ids', summary: 'Get or issue the permanent ids of keys' },
    phone: true,
    handle: async (host, params) => ({ ids: await recordIds(engineOf(host), params.bucket, params.keys) }),
  },
  resolveIds: {
    needs: 'reader',
    params: v.strictObject({ ids: list(id, KEYS_LIMIT_MAX) }),
    http: { method: 'POST', path: '/v1/ids', summary: 'Find the keys of permanent ids' },
    phone: true,
    handle: (host, { ids }) => resolveTargets(engineOf(host), ids),
  },
  findRecord: {
    needs: 'reader',
    params: v.strictObject({ id }),
    http: { method: 'GET', path: '/v1/ids/:id', summary: 'Find the record of one permanent id' },
    phone: true,
    handle: (host, params) => findRecord(engineOf(host), params.id),
  },
});
