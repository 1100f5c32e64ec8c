/** The call that lists movements. Additions are part of `patch`. */
import * as v from 'valibot';
import { markedIfRemoved } from '../../base/engine/access.ts';
import { defineCalls, type EngineHost, engineOf } from '../../base/engine/call.ts';
import { integer, keyName, optional } from '../../base/formats/schemas.ts';
import type { Counts } from './counts.ts';

export interface CountsHost extends EngineHost {
  readonly session: { readonly counts: Pick<Counts, 'decideAddition' | 'movements' | 'self'> };
}

export const COUNT_CALLS = defineCalls<CountsHost>()({
  movements: {
    needs: 'reader',
    params: v.strictObject({ ...keyName, limit: optional(integer(1, 1_000)) }),
    http: {
      method: 'GET',
      path: '/v1/buckets/:bucket/keys/:key/movements',
      summary: 'List the changes of a record’s counts',
      errors: ['NOT_FOUND'],
      query: { limit: 'number' },
    },
    phone: true,
    handle: async (host, { limit = 100, ...name }) =>
      markedIfRemoved(engineOf(host), { movements: await host.session.counts.movements(name, limit) }),
  },
});
