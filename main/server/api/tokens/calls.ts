/** The calls that manage scoped tokens. */
import * as v from 'valibot';
import { defineCalls } from '../../../base/engine/call.ts';
import { optionalFlag, hexId, noParams, displayNameSchema, userBucket } from '../../../base/formats/schemas.ts';
import { ApiError } from '../../../contract/api-error.ts';
import type { Tokens } from './tokens.ts';

export interface TokensHost {
  readonly tokens: Tokens;
}

/** A list of conflicts takes one request for each bucket. */
const BUCKETS_MAX = 100;

export const scopeParams = v.strictObject({
  buckets: v.pipe(v.array(userBucket), v.minLength(1, 'at least one bucket'), v.maxLength(BUCKETS_MAX)),
  write: optionalFlag,
});

export const TOKEN_CALLS = defineCalls<TokensHost>()({
  createToken: {
    needs: ({ write }) => (write === true ? 'editor' : 'reader'),
    params: v.strictObject({
      name: displayNameSchema(),
      buckets: v.exactOptional(scopeParams.entries.buckets),
      write: optionalFlag,
      metrics: optionalFlag,
    }),
    http: { method: 'POST', path: '/v1/tokens', summary: 'Create a token for some buckets, or for the metrics' },
    handle(host, params) {
      const { buckets, write = false, metrics = false } = params;
      if (metrics && (buckets !== undefined || write))
        throw new ApiError('BAD_REQUEST', 'metrics: a token for the metrics has no buckets and cannot write');
      if (!metrics && buckets === undefined) throw new ApiError('BAD_REQUEST', 'buckets: at least one bucket');
      return host.tokens.create(params);
    },
  },
  tokens: {
    needs: 'reader',
    params: noParams,
    http: { method: 'GET', path: '/v1/tokens', summary: 'List the scoped tokens' },
    handle: (host) => ({ tokens: host.tokens.list() }),
  },
  revokeToken: {
    needs: 'reader',
    params: v.strictObject({ id: hexId(16) }),
    http: { method: 'DELETE', path: '/v1/tokens/:id', summary: 'Revoke a scoped token', errors: ['NOT_FOUND'] },
    async handle(host, { id }) {
      await host.tokens.revoke(id);
      return {};
    },
  },
});
