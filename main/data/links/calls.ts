import * as v from 'valibot';
import { markedIfRemoved } from '../../base/engine/access.ts';
import { defineCalls, type EngineHost, engineOf } from '../../base/engine/call.ts';
import { bucket, optionalFlag, keyName, list, optional, pageLimit, prefix, text } from '../../base/formats/schemas.ts';
import { type Listings, TAG_CHARS_MAX } from '../search/listings.ts';
import { cursorSchema } from '../search/rank.ts';
import type { Links } from './links.ts';

export interface LinksHost extends EngineHost {
  readonly session: { readonly links: Links; readonly listings: Listings };
}

/** As many as a deletion takes. */
const ITEMS_MAX = 100_000;
const TARGETS_MAX = 1_000;
/** Enough for the longest key in percent-encoding, with a bucket and a heading. */
const TARGET_CHARS_MAX = 8_192;
const TITLES_DEFAULT = 100;

const range = {
  bucket: optional(bucket),
  prefix: optional(prefix),
  limit: optional(pageLimit),
  after: optional(
    cursorSchema(/^\d{1,16}\.\d{1,16}$/, (cursor) => {
      const [writtenAt = 0, id = 0] = cursor.split('.').map(Number);
      return { writtenAt, id };
    }),
  ),
};
const RANGE_QUERY = { bucket: 'text', prefix: 'text', limit: 'number', after: 'text' } as const;

export const LINK_CALLS = defineCalls<LinksHost>()({
  links: {
    needs: 'reader',
    params: v.strictObject(keyName),
    http: {
      method: 'GET',
      path: '/v1/buckets/:bucket/keys/:key/links',
      summary: 'List the links, backlinks and tags of a note',
      errors: ['NOT_FOUND'],
    },
    phone: true,
    scoped: true,
    handle: async (host, name, _, grant) =>
      markedIfRemoved(engineOf(host), await host.session.links.tryLinks(name, { grant })),
  },
  linkingRows: {
    needs: 'reader',
    params: v.strictObject({ items: list(v.strictObject({ bucket, key: prefix, folder: optionalFlag }), ITEMS_MAX) }),
    phone: true,
    handle: async (host, params) => markedIfRemoved(engineOf(host), await host.session.links.linkingRows(params)),
  },
  resolveLinks: {
    needs: 'reader',
    params: v.strictObject({
      note: v.strictObject(keyName),
      targets: list(
        v.strictObject({ kind: v.picklist(['name', 'address']), target: text(TARGET_CHARS_MAX) }),
        TARGETS_MAX,
      ),
      deleted: optionalFlag,
    }),
    phone: true,
    handle: (host, params) => host.session.links.tryResolve(params),
  },
  tags: {
    needs: 'reader',
    params: v.strictObject({ bucket: optional(bucket) }),
    http: { method: 'GET', path: '/v1/tags', summary: 'List the tags', query: { bucket: 'text' } },
    phone: true,
    handle: async (host, params) => markedIfRemoved(engineOf(host), await host.session.listings.tags(params)),
  },
  tagged: {
    needs: 'reader',
    params: v.strictObject({ ...range, tag: text(TAG_CHARS_MAX) }),
    http: { method: 'GET', path: '/v1/tags/:tag', summary: 'List the notes that have a tag', query: RANGE_QUERY },
    phone: true,
    handle: async (host, params) =>
      markedIfRemoved(engineOf(host), await host.session.listings.titles({ limit: TITLES_DEFAULT, ...params })),
  },
  titles: {
    needs: 'reader',
    params: v.strictObject({ ...range, order: optional(v.picklist(['changed'])) }),
    http: {
      method: 'GET',
      path: '/v1/titles',
      summary: 'List keys by the time of their last change',
      query: { ...RANGE_QUERY, order: 'text' },
    },
    phone: true,
    handle: async (host, params) =>
      markedIfRemoved(engineOf(host), await host.session.listings.titles({ limit: TITLES_DEFAULT, ...params })),
  },
});
