/** Calls that import a spreadsheet from the window. Exports go through `startExport` in backup/calls.ts. */
import * as v from 'valibot';
import { type ActorHost, autoContext } from '../../data/columns/auto-context.ts';
import type { RowCache } from '../../data/records/row-cache.ts';
import { defineCalls, engineOf, type EngineHost } from '../../base/engine/call.ts';
import {
  bucket,
  contentType,
  optionalFlag,
  hexId,
  list,
  optional,
  parsedString,
  text,
} from '../../base/formats/schemas.ts';
import { decodeValue } from '../../base/formats/values.ts';
import type { JobRunner, Jobs } from '../../base/runtime/jobs.ts';
import { STORED_KINDS } from '../../shared/fields/column-types.ts';
import { CONFLICT_OPTIONS, EDITED_CELL_OPTIONS } from './changes/conflict-options.ts';
import { LAYOUT_OPTIONS } from './layout-options.ts';
import { openImport, SHEET_BYTES_MAX, appendSheetUpload, type SheetState } from './sheet-job.ts';
import { CELL_CHARS_MAX } from './sheet.ts';

export interface SheetsHost extends EngineHost {
  readonly session: ActorHost['session'] & {
    readonly jobs: Jobs;
    readonly rows: RowCache;
    readonly sheets: JobRunner<SheetState>;
  };
}

/** Excel's limit for a row. */
const COLUMNS_MAX = 16_384;

const cellText = text(CELL_CHARS_MAX);
const columnChoice = v.strictObject({
  name: cellText,
  kind: optional(v.picklist(STORED_KINDS)),
  folder: optional(bucket),
  dayOrder: optional(v.picklist(['day-first', 'month-first'])),
  decimalMark: optional(v.picklist(['.', ','])),
  currency: optional(v.pipe(v.string(), v.regex(/^(?:[A-Z]{3})?$/, 'an ISO 4217 code'))),
  ...EDITED_CELL_OPTIONS,
});

export const SHEET_CALLS = defineCalls<SheetsHost>()({
  openSheetImport: {
    needs: 'editor',
    params: v.strictObject({
      name: cellText,
      bucket,
      dryRun: v.boolean(),
      contentType: optional(contentType),
      key: optional(cellText),
      overwrites: optionalFlag,
      respelled: optionalFlag,
      headings: optionalFlag,
      asNew: optionalFlag,
      ...LAYOUT_OPTIONS,
      ...CONFLICT_OPTIONS,
      sheet: optional(cellText),
      headerRow: optional(v.pipe(v.number(), v.safeInteger(), v.minValue(0))),
      columns: optional(list(columnChoice, COLUMNS_MAX)),
    }),
    async handle(host, { name, key, overwrites = false, respelled, headings, ...options }) {
      const { session } = host;
      const job = openImport(session.sheets, name, {
        contentType: '',
        tickedCells: [],
        ...options,
        ...(key !== undefined && { keyColumn: key }),
        ...(headings !== undefined && { hasHeadings: headings }),
        keepsLater: !overwrites,
        ...(respelled !== undefined && { findsRespelled: respelled }),
        isHereEnough: true,
        titles: true,
        readsAmounts: true,
        withPhrases: true,
        defaults: await autoContext(host, engineOf(host)),
      });
      return session.jobs.use(job.id);
    },
  },
  uploadSheet: {
    needs: 'editor',
    params: v.strictObject({
      id: hexId(16),
      bytes: parsedString((encoded) => decodeValue(encoded, 'base64', SHEET_BYTES_MAX)),
      isLast: v.boolean(),
    }),
    async handle(host, { id, bytes, isLast }) {
      await appendSheetUpload(
        { engine: engineOf(host), rows: host.session.rows },
        host.session.sheets.get(id),
        bytes,
        isLast,
      );
      return host.session.jobs.use(id);
    },
  },
});
