/** Calls that report which files are on this device, and that choose which ones it keeps. */
import * as v from 'valibot';
import { ApiError } from '../../../contract/api-error.ts';
import { defineCalls, engineOf, type EngineHost } from '../../../base/engine/call.ts';
import { execute } from '../../../base/engine/outcomes.ts';
import {
  bucket,
  integer,
  key,
  keyName,
  list,
  noParams,
  optional,
  pageLimit,
  prefix,
} from '../../../base/formats/schemas.ts';
import { mapLimit } from '../../../shared/each-limit.ts';
import type { LocalFiles } from './local-files.ts';

export interface LocalHost extends EngineHost {
  readonly session: {
    readonly local: Pick<LocalFiles, 'presence' | 'keep' | 'report' | 'limit' | 'keepEverything' | 'keepers'>;
  };
}

const LIMIT_DEFAULT = 100;
const NAMED_KEYS_MAX = 64;
const CHECKED_AT_ONCE = 4;

export const LOCAL_CALLS = defineCalls<LocalHost>()({
  localFile: {
    needs: 'reader',
    params: v.strictObject(keyName),
    http: {
      method: 'GET',
      path: '/v1/buckets/:bucket/keys/:key/local',
      summary: 'Check whether a key is on this device',
      errors: ['NOT_FOUND'],
    },
    handle: (host, name) => host.session.local.presence(name),
  },
  localFiles: {
    needs: 'reader',
    params: v.strictObject({
      bucket,
      prefix: optional(prefix),
      after: optional(key),
      limit: optional(pageLimit),
      only: optional(list(key, NAMED_KEYS_MAX)),
    }),
    http: {
      method: 'GET',
      path: '/v1/buckets/:bucket/local',
      summary: 'Check which keys of a bucket are on this device',
      query: { prefix: 'text', after: 'text', limit: 'number' },
    },
    async handle(host, { only, ...range }) {
      const check = (keys: readonly string[]) =>
        mapLimit(keys, CHECKED_AT_ONCE, (key) => host.session.local.presence({ bucket: range.bucket, key }));
      if (only !== undefined) return { files: await check(only) };
      const page = { kind: 'list', prefix: '', limit: LIMIT_DEFAULT, isHere: true, ...range } as const;
      const { entries, next, partial } = await execute(engineOf(host), page, 'listed');
      return {
        files: await check(entries.map(({ key }) => key)),
        ...(next !== undefined && { next }),
        ...(partial.length > 0 && { partial }),
      };
    },
  },
  keepLocal: {
    needs: 'reader',
    params: v.strictObject({ bucket, key: optional(key), prefix: optional(prefix), isKept: v.boolean() }),
    http: {
      method: 'PUT',
      path: '/v1/buckets/:bucket/local',
      summary: 'Choose whether this device keeps a key, a prefix or a bucket',
    },
    async handle(host, { bucket, key, prefix, isKept }) {
      if (key !== undefined && prefix !== undefined) throw new ApiError('BAD_REQUEST', 'either key or prefix');
      await host.session.local.keep(key === undefined ? { bucket, prefix: prefix ?? '' } : { bucket, key }, isKept);
      return host.session.local.report();
    },
  },
  localCopies: {
    needs: 'reader',
    params: noParams,
    http: { method: 'GET', path: '/v1/local', summary: 'Read the size and limit of this device’s local copies' },
    handle: (host) => host.session.local.report(),
  },
  keepEverything: {
    needs: 'reader',
    params: v.strictObject({ enabled: v.boolean() }),
    http: { method: 'PUT', path: '/v1/local/everything', summary: 'Choose whether this device keeps everything' },
    async handle(host, { enabled }) {
      await host.session.local.keepEverything(enabled);
      return host.session.local.report();
    },
  },
  keepers: {
    needs: 'reader',
    params: noParams,
    http: { method: 'GET', path: '/v1/keepers', summary: 'List the running devices that keep everything' },
    handle: (host) => host.session.local.keepers(),
  },
  limitLocalCopies: {
    needs: 'reader',
    params: v.strictObject({ bytesMax: integer(0, Number.MAX_SAFE_INTEGER) }),
    http: { method: 'PUT', path: '/v1/local', summary: 'Limit the size of this device’s local copies' },
    async handle(host, { bytesMax }) {
      await host.session.local.limit(bytesMax);
      return host.session.local.report();
    },
  },
});
