import * as v from 'valibot';
import { markedIfRemoved } from '../../base/engine/access.ts';
import { defineCalls, type EngineHost, engineOf } from '../../base/engine/call.ts';
import { integer, optional } from '../../base/formats/schemas.ts';
import { parseRecordId } from '../../shared/record-id.ts';
import { hitOfId } from './id-hit.ts';
import { cursorSchema } from './rank.ts';
import { HITS_LIMIT_MAX, type RingSearch, SEARCH_TERMS } from './ring-search.ts';

export interface SearchHost extends EngineHost {
  readonly session: { readonly ringSearch: RingSearch };
}

const HITS_LIMIT_DEFAULT = 20;

export const SEARCH_CALLS = defineCalls<SearchHost>()({
  search: {
    needs: 'reader',
    params: v.strictObject({
      ...SEARCH_TERMS,
      limit: optional(integer(1, HITS_LIMIT_MAX)),
      after: optional(cursorSchema(/^\d{1,6}$/, Number)),
    }),
    http: {
      method: 'GET',
      path: '/v1/search',
      summary: 'Search keys, texts and fields',
      query: { q: 'text', loose: 'boolean', bucket: 'text', folder: 'text', limit: 'number', after: 'text' },
    },
    phone: true,
    scoped: true,
    async handle(host, { limit = HITS_LIMIT_DEFAULT, ...params }, _, grant) {
      const query = { ...params, buckets: grant?.buckets };
      const id = parseRecordId(query.q);
      const engine = engineOf(host);
      const hit = id === undefined ? undefined : await hitOfId(engine, id, query);
      if (hit !== undefined) return markedIfRemoved(engine, { hits: [hit], complete: true });
      return markedIfRemoved(engine, await host.session.ringSearch.find({ ...params, limit }, grant?.buckets));
    },
  },
});
