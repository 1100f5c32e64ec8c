import * as v from 'valibot';
import { holdsAll, markedIfRemoved } from '../../base/engine/access.ts';
import { defineCalls, type EngineHost, engineOf } from '../../base/engine/call.ts';
import { bucket, integer, optional, prefix } from '../../base/formats/schemas.ts';
import { parseRecordId } from '../../shared/record-id.ts';
import { hitOfId } from './id-hit.ts';
import type { Search } from './search.ts';

export interface SearchHost extends EngineHost {
  readonly session: { readonly search: Pick<Search, 'find'> };
}

const QUERY_CHARS_MAX = 256;
const HITS_LIMIT_MAX = 100;
const HITS_LIMIT_DEFAULT = 20;

export const SEARCH_CALLS = defineCalls<SearchHost>()({
  search: {
    needs: 'reader',
    params: v.strictObject({
      q: v.pipe(v.string(), v.maxLength(QUERY_CHARS_MAX, `at most ${QUERY_CHARS_MAX} characters`)),
      loose: optional(v.boolean()),
      bucket: optional(bucket),
      folder: optional(v.pipe(prefix, v.regex(/^$|\/$/, 'ends with a slash'))),
      limit: optional(integer(1, HITS_LIMIT_MAX)),
      after: optional(v.pipe(v.string(), v.regex(/^\d{1,6}$/, 'not of an answer'))),
    }),
    http: {
      method: 'GET',
      path: '/v1/search',
      summary: 'Search keys, texts and fields',
      query: { q: 'text', loose: 'boolean', bucket: 'text', folder: 'text', limit: 'number', after: 'text' },
    },
    phone: true,
    scoped: true,
    async handle(host, { limit = HITS_LIMIT_DEFAULT, after = '0', ...params }, _, grant) {
      const query = { ...params, buckets: grant?.buckets };
      const id = parseRecordId(query.q);
      const engine = engineOf(host);
      const hit = id === undefined ? undefined : await hitOfId(engine, id, query);
      if (hit !== undefined) return markedIfRemoved(engine, { hits: [hit], complete: true });
      const page = await host.session.search.find({ ...query, limit, from: Number(after) });
      const isPartial = query.bucket !== undefined && !holdsAll(engine, query.bucket);
      return markedIfRemoved(engine, isPartial ? { ...page, partial: true } : page);
    },
  },
});
