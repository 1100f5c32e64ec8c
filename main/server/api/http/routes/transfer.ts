/** Export, import and watch over HTTP. */
import type { Limit } from '../../../../base/engine/backoff.ts';
import { exportsReachable } from '../../../../base/engine/access.ts';
import { ApiError } from '../../../../contract/api-error.ts';
import { excusingSignedOff } from '../../../../base/engine/signed-off.ts';
import { markStale, OfflineDeviceCollector, staleTrailers } from '../../../../base/engine/away.ts';
import type { Dispatch } from '../../dispatch.ts';
import { drained, type Exchange, sendJson, setSafeHeaders } from '../exchange.ts';
import { refuseForm } from '../form-body.ts';
import { toBucket, toPrefix } from '../../../../base/formats/names.ts';
import { checkParams } from '../../../../base/formats/schemas.ts';
import { CHANGE_CALLS } from '../../../../data/changes/calls.ts';
import { json, STALE_HEADERS, type Content } from '../operation.ts';
import { parseQueryParameters } from '../query.ts';
import type { Route } from '../router.ts';
import { keptLines } from '../../../../exchange/backup/kept-lines.ts';
import type { ExportLine } from '../../../../exchange/backup/backup-line.ts';
import { exportLines } from '../../../../exchange/backup/transfer-export.ts';
import type { Watchers } from '../watch.ts';
import { MISSING_TRAILER, sendZip, ZIP_TYPE } from './zip-export.ts';

/** Sent as a trailer, because the count is known only at the end. */
const WITHOUT_CONTENTS = 'X-Without-Contents';

const WATCH_QUERY = { bucket: 'text', prefix: 'text' } as const;
const FEED_QUERY = { ...WATCH_QUERY, since: 'text', cursor: 'text', after: 'text', partial: 'boolean' } as const;
const EXPORT_QUERY = { bucket: 'text', format: 'text', reachable: 'boolean', titles: 'boolean' } as const;
const IMPORT_QUERY = { dryRun: 'boolean', bringBack: 'boolean', fallback: 'boolean' } as const;
const BACKUP: Content = { 'application/x-ndjson': 'text' };

export function transferRoutes(dispatch: Dispatch, watchers: Watchers, inTurn: Limit): readonly Route[] {
  return [
    {
      method: 'GET',
      path: '/v1/watch',
      needs: 'reader',
      scoped: true,
      operation: {
        id: 'watch',
        tag: 'records',
        summary: 'Watch the writes that this member coordinates or stores',
        query: FEED_QUERY,
        parameters: {
          since: {
            description:
              'Follows the change feed from a cursor, or from `now`. The header `Last-Event-ID` overrides its value.',
          },
          cursor: { description: 'An alias of `since`, which takes precedence.' },
          after: { description: 'An alias of `since`. Both other names take precedence.' },
          partial: { description: 'With `since`: accepts the share of a member that does not store every key.' },
        },
        errors: ['CURSOR_EXPIRED', 'PARTIAL_FEED'],
        responses: {
          200: {
            description:
              'Server-sent events `put`, `delete`, `conflict` and `resolved`, each with the data `{bucket, key, context}`. With `since`, the data is `{bucket, key, cursor}`, the `id` is the cursor, and there are also `dropped` and the heartbeat `cursor`.',
            content: { 'text/event-stream': 'text' },
            headers: ['X-Accel-Buffering', 'X-Partial'],
          },
        },
      },
      async handle({ method, query, request, response, grant }) {
        if (query.has('since') || query.get('cursor') || query.get('after')) {
          const lastId = request.headers['last-event-id'];
          const params = { ...parseQueryParameters(query, FEED_QUERY), ...(lastId && { since: lastId }) };
          await watchers.follow(response, checkParams(CHANGE_CALLS.changes.params, params), grant);
        } else {
          const { bucket, prefix } = parseQueryParameters(query, WATCH_QUERY);
          watchers.add(response, {
            bucket: typeof bucket === 'string' ? toBucket(bucket) : undefined,
            prefix: typeof prefix === 'string' ? toPrefix(prefix) : '',
            grant,
          });
        }
        if (method === 'HEAD') response.end();
      },
    },
    {
      method: 'GET',
      path: '/v1/export',
      needs: 'reader',
      operation: {
        id: 'exportBackup',
        tag: 'backup',
        summary: 'Export one bucket or all as a backup, or as a zip of plain files',
        query: EXPORT_QUERY,
        parameters: {
          format: { description: 'Default: `jsonl`, a backup.', enum: ['jsonl', 'zip'] },
          titles: {
            description: 'For a zip: names files by their current titles, and adds the bodies of rows as Markdown.',
          },
          reachable: {
            description: `Exports whatever the reachable devices have. The trailer \`${WITHOUT_CONTENTS}\` counts the files whose contents are missing; for a zip, \`${MISSING_TRAILER}\` does.`,
          },
        },
        responses: {
          200: {
            description: 'JSON Lines, or a zip.',
            content: { ...BACKUP, [ZIP_TYPE]: 'bytes' },
            headers: ['X-Stored-Names', ...STALE_HEADERS],
          },
        },
      },
      handle: (exchange) =>
        inTurn(async () => {
          const { query, response } = exchange;
          const { bucket, format = 'jsonl', reachable, titles } = parseQueryParameters(query, EXPORT_QUERY);
          if (format !== 'jsonl' && format !== 'zip')
            throw new ApiError(
              'BAD_REQUEST',
              'format: jsonl or zip. For csv or xlsx, use /v1/buckets/{bucket}/export.',
            );
          if (format === 'jsonl' && titles === true)
            throw new ApiError('BAD_REQUEST', 'titles: a backup always uses keys. Remove it, or add format=zip.');
          const only = typeof bucket === 'string' ? toBucket(bucket) : undefined;
          const isReachable = exportsReachable(dispatch.engine(), reachable);
          if (format === 'zip')
            return sendZip(dispatch, exchange, { bucket: only, reachable: isReachable, titles: titles === true });
          const late = new OfflineDeviceCollector();
          const lines = exportLines(excusingSignedOff(dispatch.engine()), only, {
            isReachable,
            kept: dispatch.session().kept,
            onStale: (missed) => {
              if (response.headersSent) late.note({ ...missed, isMaybeStale: true });
              else markStale(response, missed);
            },
          });
          await sendLines(exchange, lines, isReachable, late);
        }),
    },
    {
      method: 'GET',
      path: '/v1/kept/export',
      needs: 'reader',
      operation: {
        id: 'exportKept',
        tag: 'access',
        summary: 'Export the kept changes as a backup that an editor can import',
        responses: { 200: { description: 'JSON Lines.', content: BACKUP } },
      },
      handle: (exchange) => inTurn(() => sendLines(exchange, keptLines(dispatch.session().kept), false)),
    },
    {
      method: 'POST',
      path: '/v1/import',
      needs: 'editor',
      operation: {
        id: 'importBackup',
        tag: 'backup',
        summary: 'Merge a backup into the team’s data',
        query: IMPORT_QUERY,
        parameters: {
          bringBack: { description: 'Overwrites values that were changed or deleted since the export.' },
          fallback: { description: 'Stores the writes on the reachable devices if no quorum answers.' },
        },
        body: BACKUP,
        responses: { 200: { description: 'The report, also if some lines failed.', content: json('importReport') } },
      },
      handle: ({ request, query, response }) =>
        inTurn(async () => {
          const { dryRun, bringBack, fallback } = parseQueryParameters(query, IMPORT_QUERY);
          const contentType = request.headers['content-type'];
          refuseForm(contentType);
          const choice = { name: '', bringBack: bringBack === true, fallback: fallback === true, contentType };
          sendJson(response, 200, await dispatch.session().backupRestores.restore(choice, dryRun === true, request));
        }),
    },
  ];
}

/** @param late Collects the marks that come too late for the headers. */
async function sendLines(
  { request, method, response }: Exchange,
  lines: AsyncGenerator<ExportLine, void>,
  isReachable: boolean,
  late?: OfflineDeviceCollector,
): Promise<void> {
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
  response.addTrailers({
    ...(hasTrailer && { [WITHOUT_CONTENTS]: String(withoutContents) }),
    ...staleTrailers(late?.gaps),
  });
  response.end();
}
