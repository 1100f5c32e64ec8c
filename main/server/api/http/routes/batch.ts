/** The HTTP route for many keys at once. The lists are in the body, and the options in the query. */
import * as v from 'valibot';
import { checkParams } from '../../../../base/formats/schemas.ts';
import type { BatchResult } from '../../../../contract/index.ts';
import { BATCH_BYTES_MAX, BATCH_LISTS } from '../../../../data/records/batch-params.ts';
import type { Dispatch } from '../../dispatch.ts';
import { readJsonObject, sendJson } from '../exchange.ts';
import { json } from '../operation.ts';
import { parseQueryParameters, READ_QUERY, WRITE_QUERY } from '../query.ts';
import type { Route } from '../router.ts';

const QUERY = { ...WRITE_QUERY, r: READ_QUERY.r, base: READ_QUERY.base };
/** The call checks the lists themselves. */
const bodySchema = v.strictObject(Object.fromEntries(BATCH_LISTS.map((name) => [name, v.optional(v.unknown())])));

export function batchRoute(dispatch: Dispatch): Route {
  return {
    method: 'POST',
    path: '/v1/buckets/:bucket/batch',
    needs: 'call',
    scoped: true,
    operation: {
      id: 'batch',
      summary: 'Write, delete and read many keys',
      call: 'batch',
      query: QUERY,
      body: json('params'),
      responses: { 200: { description: 'The result of each key, with its own `status`.', content: json('batch') } },
      errors: ['VALUE_TOO_LARGE'],
    },
    async handle({ request, query, response }, args) {
      const options = parseQueryParameters(query, QUERY);
      const lists = checkParams(bodySchema, await readJsonObject(request, BATCH_BYTES_MAX));
      const { puts, deletes, gets } = await dispatch.call('batch', { ...lists, ...options, ...args });
      sendJson(response, 200, {
        puts: puts.map(withoutPhrase),
        deletes: deletes.map(withoutPhrase),
        gets: gets.map(withoutPhrase),
      });
    },
  };
}

/** Only the window translates messages. */
function withoutPhrase(item: BatchResult[keyof BatchResult][number]): object {
  return 'phrase' in item ? { ...item, phrase: undefined } : item;
}
