/** Export, import and watch over HTTP. */
import { ApiError } from '../../../contract/api-error.ts';
import { markStale } from '../../../engine/away.ts';
import type { Dispatch } from '../../dispatch.ts';
import { drained, sendJson, setSafeHeaders } from '../exchange.ts';
import { refuseForm } from '../form-body.ts';
import { toBucket, toPrefix } from '../../../formats/names.ts';
import { pick } from '../query.ts';
import type { Route } from '../router.ts';
import { exportLines } from '../../../backup/transfer-export.ts';
import { importLines } from '../../../backup/transfer-import.ts';
import type { Watchers } from '../watch.ts';

/** Concurrent exports and imports. An import may buffer a line of 136 MiB. */
const TRANSFERS_MAX = 4;
/** Sent as a trailer, because the count is known only at the end. */
const WITHOUT_CONTENTS = 'X-Without-Contents';

export function transferRoutes(dispatch: Dispatch, watchers: Watchers): readonly Route[] {
  let underWay = 0;
  const inTurn = async (transfer: () => Promise<void>): Promise<void> => {
    if (underWay >= TRANSFERS_MAX) throw new ApiError('OVERLOADED', 'Too many exports and imports at once; try again.');
    underWay += 1;
    try {
      await transfer();
    } finally {
      underWay -= 1;
    }
  };
  return [
    {
      method: 'GET',
      path: '/v1/watch',
      handle({ method, query, response }) {
        const { bucket, prefix } = pick(query, { bucket: 'text', prefix: 'text' });
        watchers.add(response, {
          bucket: typeof bucket === 'string' ? toBucket(bucket) : undefined,
          prefix: typeof prefix === 'string' ? toPrefix(prefix) : '',
        });
        if (method === 'HEAD') response.end();
      },
    },
    {
      method: 'GET',
      path: '/v1/export',
      handle: ({ request, method, query, response }) =>
        inTurn(async () => {
          const { bucket, reachable } = pick(query, { bucket: 'text', reachable: 'boolean' });
          const isReachable = reachable === true;
          const lines = exportLines(dispatch.engine(), typeof bucket === 'string' ? toBucket(bucket) : undefined, {
            isReachable,
            onStale: (missed) => markStale(response, missed),
          });
          let next = await lines.next();
          let withoutContents = 0;
          const hasTrailer = isReachable && method !== 'HEAD' && request.httpVersion !== '1.0';
          if (hasTrailer) response.setHeader('Trailer', WITHOUT_CONTENTS);
          response.setHeader('Content-Type', 'application/x-ndjson; charset=utf-8');
          setSafeHeaders(response);
          while (next.done !== true && !response.destroyed) {
            if (next.value.isWithoutContents === true) withoutContents += 1;
            if (!response.write(next.value.text)) await drained(response);
            next = await lines.next();
          }
          if (hasTrailer) response.addTrailers({ [WITHOUT_CONTENTS]: String(withoutContents) });
          response.end();
        }),
    },
    {
      method: 'POST',
      path: '/v1/import',
      handle: ({ request, query, response }) =>
        inTurn(async () => {
          const { dryRun, bringBack } = pick(query, { dryRun: 'boolean', bringBack: 'boolean' });
          const choice = {
            dryRun: dryRun === true,
            bringBack: bringBack === true,
            contentType: request.headers['content-type'],
          };
          refuseForm(choice.contentType);
          sendJson(
            response,
            200,
            await importLines(dispatch.engine(), request, { ...choice, level: dispatch.level() }),
          );
        }),
    },
  ];
}
