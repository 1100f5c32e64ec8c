/** The JSON routes that the calls declare in their `http` field. */
import { createHash } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import * as v from 'valibot';
import { writeId } from '../../../../base/formats/schemas.ts';
import type { CallName } from '../../../../contract/index.ts';
import { CALL_BYTES_MAX, CALL_NAMES, CALLS } from '../../calls.ts';
import type { Dispatch } from '../../dispatch.ts';
import { disconnectSignal, readJsonObject, sendJson } from '../exchange.ts';
import { json } from '../operation.ts';
import { joinParameters } from '../parameters.ts';
import { parseQueryParameters } from '../query.ts';
import type { Route } from '../router.ts';
import type { JsonRoute } from '../../../../base/engine/call.ts';

export function callRoutes(dispatch: Dispatch): readonly Route[] {
  return CALL_NAMES.flatMap((name) => routeOf(dispatch, name) ?? []);
}

function routeOf<Name extends CallName>(dispatch: Dispatch, name: Name): Route | undefined {
  const http: JsonRoute<Name> | undefined = CALLS[name].http;
  if (http === undefined) return undefined;
  const {
    method,
    path,
    query: queryTypes,
    defaults,
    takesWriteId,
    accepted,
    body,
    hasBody: hasBoth = false,
    ...described
  } = http;
  const hasBody = hasBoth || (method !== 'GET' && queryTypes === undefined);
  return {
    method,
    path,
    needs: 'call',
    ...(CALLS[name].scoped !== undefined && { scoped: true }),
    operation: {
      id: name,
      ...described,
      call: name,
      ...(takesWriteId && { headers: { 'Idempotency-Key': 'optional' } }),
      ...(hasBody && { body: json('params') }),
      ...((hasBoth || !hasBody) && { query: queryTypes ?? {} }),
      responses: {
        200: { description: 'The result.', content: json('result') },
        ...(accepted && { 202: { description: accepted.description, content: json('result') } }),
      },
    },
    async handle({ request, query, response }, pathParams) {
      const fields = hasBody ? await readJsonObject(request, CALL_BYTES_MAX) : {};
      const params = {
        ...defaults,
        ...(takesWriteId && writeIdOf(request)),
        ...joinParameters(fields, { ...parseQueryParameters(query, queryTypes ?? {}), ...pathParams }),
      };
      const result = await dispatch.call(name, params, undefined, undefined, disconnectSignal(response));
      sendJson(response, accepted?.when(result) === true ? 202 : 200, body?.(result) ?? result);
    },
  };
}

/** These routes accept any text in the header, so a key that is no valid write id is hashed. */
function writeIdOf({ headers }: IncomingMessage): { readonly writeId?: string } {
  const key = String(headers['idempotency-key'] ?? '');
  if (key === '') return {};
  return { writeId: v.safeParse(writeId, key).success ? key : createHash('sha256').update(key).digest('hex') };
}
