/** Calls that import a spreadsheet in chunks. Exports go through `startExport` in backup/calls.ts. */
import * as v from 'valibot';
import { STORED_KINDS } from '../../data/columns/validation.ts';
import { defineCalls, engineOf, type EngineHost } from '../../base/engine/call.ts';
import type { WindowTransfers } from '../../base/engine/open-transfers.ts';
import {
  bucket,
  contentType,
  feedParams,
  flag,
  list,
  optional,
  text,
  transferParams,
} from '../../base/formats/schemas.ts';
import { SheetImportTransfer } from './sheet-transfers.ts';

export interface SheetsHost extends EngineHost {
  readonly transfers: WindowTransfers;
}

/** Excel's limits for a row and a cell. */
const COLUMNS_MAX = 16_384;
const CELL_CHARS_MAX = 32_767;

const cellText = text(CELL_CHARS_MAX);
const columnChoice = v.strictObject({
  name: cellText,
  kind: optional(v.picklist(STORED_KINDS)),
  folder: optional(bucket),
  dayOrder: optional(v.picklist(['day-first', 'month-first'])),
});

export const SHEET_CALLS = defineCalls<SheetsHost>()({
  startSheet: {
    needs: 'editor',
    params: v.strictObject({
      bucket,
      dryRun: v.boolean(),
      contentType: optional(contentType),
      key: optional(cellText),
      overwrites: flag,
      respelled: flag,
      headings: flag,
      sheet: optional(cellText),
      headerRow: optional(v.pipe(v.number(), v.safeInteger(), v.minValue(0))),
      columns: optional(list(columnChoice, COLUMNS_MAX)),
    }),
    handle: (host, options) => host.transfers.sheets.add(new SheetImportTransfer(engineOf(host), options)),
  },
  feedSheet: {
    needs: 'editor',
    params: feedParams,
    handle: (host, { transferId, bytes, isLast = false }) =>
      host.transfers.sheets.use(transferId, (transfer) => transfer.feed(bytes, isLast)),
  },
  stopSheet: {
    needs: 'reader',
    params: transferParams,
    async handle(host, { transferId }) {
      const transfer = host.transfers.sheets.take(transferId);
      await transfer.stop();
      return transfer.takeWritten();
    },
  },
});
