/** HTTP routes that import and export a bucket as a spreadsheet. */
import type { ServerResponse } from 'node:http';
import * as v from 'valibot';
import type { Limit } from '../../../../base/engine/backoff.ts';
import { autoContext } from '../../../../data/columns/auto-context.ts';
import { ApiError } from '../../../../contract/api-error.ts';
import { exportsReachable } from '../../../../base/engine/access.ts';
import { markStale } from '../../../../base/engine/away.ts';
import { expiryWarnings } from '../../../../data/expiry/warnings.ts';
import {
  CONFLICT_CHOICES,
  CONFLICT_OPTIONS,
  EDITED_CELL_OPTIONS,
  MARK_CHOICES,
} from '../../../../exchange/sheets/changes/conflict-options.ts';
import { LAYOUT_OPTIONS, QUOTED_ROWS_CHOICES, TOTAL_ROW_CHOICES } from '../../../../exchange/sheets/layout-options.ts';
import { importNow, SHEET_BYTES_MAX } from '../../../../exchange/sheets/sheet-job.ts';
import type { ExportedTable } from '../../../../exchange/sheets/export-table.ts';
import type { Dispatch } from '../../dispatch.ts';
import { sendJson, setSafeHeaders, writeChunks } from '../exchange.ts';
import { refuseForm, refuseOneLine } from '../form-body.ts';
import { toBucket, toPrefix } from '../../../../base/formats/names.ts';
import { checkParams } from '../../../../base/formats/schemas.ts';
import { json, STALE_HEADERS, type Content } from '../operation.ts';
import { parseQueryParameters } from '../query.ts';
import type { Route } from '../router.ts';
import { MISSING_TRAILER, sendZip, ZIP_TYPE } from './zip-export.ts';

/** Loaded on first use to keep startup fast. */
const sheets = () => import('../../../../exchange/sheets/index.ts');

const IMPORT_QUERY = {
  key: 'text',
  sheet: 'text',
  headerRow: 'number',
  separator: 'text',
  totalRow: 'text',
  quotedRows: 'text',
  titles: 'boolean',
  asNew: 'boolean',
  defaults: 'boolean',
  dryRun: 'boolean',
  respelled: 'boolean',
  amounts: 'boolean',
  keepText: 'boolean',
  bringBack: 'boolean',
  onConflict: 'text',
  editedNumbers: 'text',
  editedTexts: 'text',
  prefix: 'text',
  name: 'text',
  codePage: 'number',
  fallback: 'boolean',
} as const;
/** An archive or a document takes only these. */
const FILE_PARAMETERS: ReadonlySet<string> = new Set<keyof typeof IMPORT_QUERY>([
  'titles',
  'dryRun',
  'bringBack',
  'onConflict',
  'prefix',
  'name',
  'codePage',
  'fallback',
]);
const EXPORT_QUERY = {
  format: 'text',
  view: 'text',
  reachable: 'boolean',
  titles: 'boolean',
  base: 'boolean',
} as const;
const SPREADSHEET: Content = {
  'text/csv': 'text',
  'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet': 'bytes',
};

export function sheetRoutes(dispatch: Dispatch, inTurn: Limit): readonly Route[] {
  return [
    {
      method: 'POST',
      path: '/v1/buckets/:bucket/import',
      needs: 'editor',
      operation: {
        id: 'importSheet',
        tag: 'sheets',
        summary: 'Import a spreadsheet, an archive or a document',
        description: 'The content decides how the body is read. Its `Content-Type` only names the charset of a text.',
        query: IMPORT_QUERY,
        parameters: {
          key: {
            description:
              'The heading of the column that holds the keys. Also lets a file without a base replace imported values that nobody has changed.',
          },
          sheet: { description: 'The name of the workbook’s sheet.' },
          headerRow: { description: 'The number of the heading row, or 0 for none. Default: detected.' },
          separator: { description: 'The character between the cells of a text file, or `tab`. Default: detected.' },
          totalRow: { description: 'Skips or imports the rows that look like totals.', enum: TOTAL_ROW_CHOICES },
          quotedRows: {
            description: 'Splits rows that are quoted as a whole, or keeps each as one cell.',
            enum: QUOTED_ROWS_CHOICES,
          },
          titles: { description: 'Matches rows to records by title, and reads cells as the window reads typed text.' },
          asNew: { description: 'Adds every row as a new record, and replaces nothing.' },
          defaults: { description: 'Gives new records the defaults of the columns that the spreadsheet lacks.' },
          respelled: {
            description:
              'Matches rows to keys that a spreadsheet has reformatted, such as `7` for `007`. `false` adds them. By default they fail.',
          },
          amounts: { description: 'Imports amounts of one currency as a money column.' },
          keepText: { description: 'Reads a column with cells such as `1.0` as text, unless it is declared numeric.' },
          bringBack: { description: 'Also writes the cells and files that are older than an edit.' },
          onConflict: {
            description:
              'Keeps or overwrites the values that the file’s author may not have seen. By default their rows fail.',
            enum: CONFLICT_CHOICES,
          },
          editedNumbers: {
            description: 'The decimal mark of numbers such as `1,125` that were typed into an export.',
            enum: MARK_CHOICES,
          },
          editedTexts: {
            description:
              'Keeps or overwrites the texts of an export that a spreadsheet may have converted, such as `3/4`.',
            enum: CONFLICT_CHOICES,
          },
          prefix: { description: 'The folder inside the bucket for the keys of an archive or a document.' },
          name: { description: 'The file name of a document, which becomes the title of its note.' },
          codePage: { description: 'The code page of the names in a zip archive that are not Unicode, such as 850.' },
          fallback: { description: 'Stores the keys on this device if no quorum answers.' },
        },
        body: {
          ...SPREADSHEET,
          'text/tab-separated-values': 'text',
          'application/vnd.oasis.opendocument.spreadsheet': 'bytes',
          'application/octet-stream': 'bytes',
        },
        responses: {
          200: { description: 'The report, also if some rows or files failed.', content: json('bucketImport') },
        },
        errors: ['NEEDS_UPDATE'],
      },
      async handle({ request, query, response }, { bucket = '' }) {
        const given = parseQueryParameters(query, IMPORT_QUERY);
        const {
          key,
          sheet,
          headerRow,
          dryRun,
          respelled,
          amounts,
          keepText,
          bringBack,
          prefix,
          name,
          fallback,
          codePage,
          titles,
          asNew,
          defaults,
          ...choices
        } = given;
        const options = {
          bucket: toBucket(bucket),
          contentType: request.headers['content-type'] ?? '',
          dryRun: dryRun === true,
          readsAmounts: amounts === true,
          keepsText: keepText === true,
          isHereEnough: fallback === true,
          ...(titles === true && { titles }),
          ...(asNew === true && { asNew }),
          ...checkParams(
            v.object({ ...LAYOUT_OPTIONS, ...EDITED_CELL_OPTIONS, onConflict: CONFLICT_OPTIONS.onConflict }),
            choices,
          ),
          ...(bringBack === true && { keepsLater: false }),
          ...(typeof respelled === 'boolean' && { findsRespelled: respelled }),
          ...(typeof key === 'string' && { keyColumn: key }),
          ...(typeof sheet === 'string' && { sheet }),
          ...(typeof headerRow === 'number' && { headerRow }),
        };
        const engine = dispatch.engine();
        const { importBody } = await import('./imports.ts');
        const body = await importBody(request, dispatch.session().imports, {
          bucket: options.bucket,
          prefix: typeof prefix === 'string' ? toPrefix(prefix) : '',
          name: typeof name === 'string' ? name : 'Import',
          dryRun: options.dryRun,
          fallback: fallback === true,
          titles: titles === true,
          bringBack: bringBack === true,
          onConflict: options.onConflict,
          ...(typeof codePage === 'number' && { codePage }),
          sheetParameter: Object.keys(given).find((one) => given[one] !== false && !FILE_PARAMETERS.has(one)),
          sheetBytesMax: SHEET_BYTES_MAX,
        });
        const others = Buffer.isBuffer(body) ? [] : [...body.tables, ...(body.otherBuckets ?? [])];
        const warnings = await expiryWarnings(dispatch.session().expiry, [options.bucket, ...others]);
        if (!Buffer.isBuffer(body)) return sendJson(response, 200, { ...body, ...warnings });
        refuseForm(options.contentType);
        refuseOneLine(options.contentType, body);
        refuseArchiveParameters(given);
        const ports = { engine, rows: dispatch.session().rows, runner: dispatch.session().sheets };
        const report = await importNow(ports, body, typeof name === 'string' ? name : '', {
          ...options,
          ...(defaults === true && { defaults: await autoContext({ session: dispatch.session() }, engine) }),
        });
        sendJson(response, 200, { ...report, ...warnings });
      },
    },
    {
      method: 'GET',
      path: '/v1/buckets/:bucket/export',
      needs: 'reader',
      scoped: true,
      operation: {
        id: 'exportSheet',
        tag: 'sheets',
        summary: 'Export a bucket as a spreadsheet, or as a zip of plain files',
        query: EXPORT_QUERY,
        parameters: {
          format: { description: 'Default: `csv`.', enum: ['csv', 'xlsx', 'zip'] },
          view: { description: 'The id or name of a saved view, which selects rows and columns. Not for a zip.' },
          titles: {
            description:
              'Names rows, links and files by their current titles. A zip has the bodies of rows as Markdown.',
          },
          base: {
            description:
              'Adds a last column from which an import knows the edited cells. Default: only in XLSX. Not for a zip.',
          },
          reachable: {
            description: `Exports what can be read now. For a zip, the trailer \`${MISSING_TRAILER}\` counts the files that were left out.`,
          },
        },
        responses: {
          200: {
            description: 'One row for each record, or one file for each value.',
            content: { ...SPREADSHEET, [ZIP_TYPE]: 'bytes' },
            headers: [
              'X-Left-Out',
              'X-In-Conflict',
              'X-Conflict-Keys',
              'X-Cells-Left-Out',
              'X-Stored-Names',
              'X-Without-Base',
              'X-Formula-Risks',
              ...STALE_HEADERS,
            ],
          },
        },
        errors: ['VALUE_TOO_LARGE'],
      },
      async handle(exchange, { bucket = '' }) {
        const { query, response, grant } = exchange;
        const { format = 'csv', view, reachable, titles, base } = parseQueryParameters(query, EXPORT_QUERY);
        const engine = dispatch.engine();
        if (format === 'zip' && view !== undefined) throw new ApiError('BAD_REQUEST', 'view: only for csv and xlsx');
        if (format === 'zip' && base === true) throw new ApiError('BAD_REQUEST', 'base: only for csv and xlsx');
        if (format === 'zip')
          return inTurn(() =>
            sendZip(dispatch, exchange, {
              bucket: toBucket(bucket),
              reachable: exportsReachable(engine, reachable),
              titles: titles === true,
            }),
          );
        if (format !== 'csv' && format !== 'xlsx') throw new ApiError('BAD_REQUEST', 'format: csv, xlsx or zip');
        const { countFormulaRisks, CSV_TYPE, exportTable, WORKBOOK_TYPE, writeTable } = await sheets();
        const hasBase = (base ?? format === 'xlsx') === true;
        const table = await exportTable(engine, toBucket(bucket), {
          fallback: exportsReachable(engine, reachable),
          titles: titles === true,
          base: hasBase,
          mayRead: grant?.mayRead,
          ...(typeof view === 'string' && { view, me: (await dispatch.session().people.list()).me }),
        });
        const chunks = writeTable(table.rows, format);
        // A table that does not fit the format is refused here, before any header is set.
        const first = await chunks.next();
        setWarningHeaders(response, table, format === 'csv' ? await countFormulaRisks(table.rows) : 0);
        if (hasBase) response.setHeader('X-Without-Base', table.withoutBase);
        response.setHeader('Content-Type', format === 'csv' ? CSV_TYPE : WORKBOOK_TYPE);
        setSafeHeaders(response);
        await writeChunks(response, first, chunks);
        response.end();
      },
    },
  ];
}

function refuseArchiveParameters({ prefix = '', codePage }: Readonly<Record<string, unknown>>): void {
  if (prefix !== '')
    throw new ApiError('BAD_REQUEST', 'prefix: the rows of a spreadsheet name their own keys. Remove it.');
  if (codePage !== undefined)
    throw new ApiError('BAD_REQUEST', 'codePage: only for archives. Name the charset of a text in Content-Type.');
}

/** nginx accepts 4 KB for all headers of a response. */
const KEYS_HEADER_CHARS_MAX = 2_000;

/** Lists as many keys as fit. */
function keysHeader(keys: readonly string[]): string {
  const listed: string[] = [];
  let chars = 0;
  for (const key of keys) {
    const encoded = encodeURIComponent(key);
    chars += encoded.length + 1;
    if (chars > KEYS_HEADER_CHARS_MAX) break;
    listed.push(encoded);
  }
  return listed.join(',');
}

function setWarningHeaders(response: ServerResponse, table: ExportedTable, formulaRisks: number): void {
  const { leftOut, inConflict, hasCellsLeftOut, hasStoredNames, isMaybeStale, away } = table;
  if (isMaybeStale === true || away !== undefined) markStale(response, { away });
  response.setHeader('X-Left-Out', leftOut);
  response.setHeader('X-In-Conflict', inConflict.length);
  const conflictKeys = keysHeader(inConflict);
  if (conflictKeys !== '') response.setHeader('X-Conflict-Keys', conflictKeys);
  if (hasCellsLeftOut === true) response.setHeader('X-Cells-Left-Out', 'true');
  if (hasStoredNames === true) response.setHeader('X-Stored-Names', 'true');
  if (formulaRisks > 0) response.setHeader('X-Formula-Risks', formulaRisks);
}
