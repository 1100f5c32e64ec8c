/** HTTP routes that import and export a bucket as a spreadsheet. */
import { ApiError } from '../../../contract/api-error.ts';
import { markStale } from '../../../engine/away.ts';
import type { Dispatch } from '../../dispatch.ts';
import { drained, readBody, sendJson, setSafeHeaders } from '../exchange.ts';
import { refuseForm, refuseOneLine } from '../form-body.ts';
import { toBucket } from '../../../formats/names.ts';
import { pick } from '../query.ts';
import type { Route } from '../router.ts';

/** Loaded on first use to keep startup fast. */
const sheets = () => import('../../../sheets/index.ts');

export function sheetRoutes(dispatch: Dispatch): readonly Route[] {
  return [
    {
      method: 'POST',
      path: '/v1/buckets/:bucket/import',
      async handle({ request, query, response }, { bucket = '' }) {
        const { importSheet, SHEET_BYTES_MAX } = await sheets();
        const { key, sheet, headerRow, dryRun, respelled, amounts } = pick(query, {
          key: 'text',
          sheet: 'text',
          headerRow: 'number',
          dryRun: 'boolean',
          respelled: 'boolean',
          amounts: 'boolean',
        });
        const options = {
          bucket: toBucket(bucket),
          contentType: request.headers['content-type'] ?? '',
          dryRun: dryRun === true,
          readsAmounts: amounts === true,
          ...(typeof respelled === 'boolean' && { findsRespelled: respelled }),
          ...(typeof key === 'string' && { keyColumn: key }),
          ...(typeof sheet === 'string' && { sheet }),
          ...(typeof headerRow === 'number' && { headerRow }),
        };
        const engine = dispatch.engine();
        const body = await readBody(request, SHEET_BYTES_MAX, 'spreadsheet');
        refuseForm(options.contentType);
        refuseOneLine(options.contentType, body);
        sendJson(response, 200, await importSheet(engine, body, options));
      },
    },
    {
      method: 'GET',
      path: '/v1/buckets/:bucket/export',
      async handle({ query, response }, { bucket = '' }) {
        const { format = 'csv' } = pick(query, { format: 'text' });
        if (format !== 'csv' && format !== 'xlsx') throw new ApiError('BAD_REQUEST', 'format: csv or xlsx');
        const { CSV_TYPE, exportTable, WORKBOOK_TYPE, writeTable } = await sheets();
        const { rows, leftOut, inConflict, away } = await exportTable(dispatch.engine(), toBucket(bucket));
        const chunks = writeTable(rows, format);
        // A table that does not fit the format is refused here, before any header is set.
        let next = await chunks.next();
        if (away !== undefined) markStale(response, { away });
        response.setHeader('X-Left-Out', leftOut);
        response.setHeader('X-In-Conflict', inConflict);
        response.setHeader('Content-Type', format === 'csv' ? CSV_TYPE : WORKBOOK_TYPE);
        setSafeHeaders(response);
        while (next.done !== true && !response.destroyed) {
          if (!response.write(next.value)) await drained(response);
          next = await chunks.next();
        }
        response.end();
      },
    },
  ];
}
