/** Exports a spreadsheet to the window, in parts that report progress. */
import type { ExportPart } from '../../contract/index.ts';
import { ChunkExport } from '../../base/engine/chunk-export.ts';
import type { Engine } from '../../base/engine/engine.ts';
import type { Export } from '../../base/engine/open-transfers.ts';
import { readSchema } from '../../data/columns/schemas.ts';
import { readTitle } from '../../data/folders/titles.ts';
import { readRows } from '../../data/records/record-rows.ts';
import { titleOfRow, withoutSuffix } from '../../shared/meaning/rows.ts';
import { toTableRow } from '../../shared/table/rows.ts';

const NAMED_CONFLICTS_MAX = 10;

export interface SheetExportOptions {
  readonly bucket: string;
  readonly format: 'csv' | 'xlsx';
  /** `undefined` exports all records. */
  readonly keys: readonly string[] | undefined;
}

export function sheetExport(engine: Engine, { bucket, format, keys: only }: SheetExportOptions): Export {
  let keys = 0;
  let warnings: Pick<ExportPart, 'maybeStale' | 'away' | 'withoutBase' | 'formulaRisks' | 'conflicts'> = {};
  async function* open(signal: AbortSignal): AsyncGenerator<Uint8Array, void> {
    // Loaded on first use, so that the member starts faster.
    const { countFormulaRisks, exportTable, withoutKeys, writeTable } = await import('./index.ts');
    const onRecord = (): boolean => {
      keys += 1;
      return !signal.aborted;
    };
    const { away, isMaybeStale, ...table } = await exportTable(engine, bucket, {
      ...(only && { only }),
      inManualOrder: true,
      titles: true,
      base: true,
      fallback: true,
      onRecord,
    });
    signal.throwIfAborted();
    const rows = await withoutKeys(table.rows);
    const { withoutBase, inConflict } = table;
    const formulaRisks = format === 'csv' ? await countFormulaRisks(rows) : 0;
    const { columns } = await readSchema(engine, bucket);
    const named = inConflict.slice(0, NAMED_CONFLICTS_MAX);
    const own = await readRows(engine, bucket, named);
    const titles = named.map((key) => {
      const row = own.find((one) => one.key === key);
      return row === undefined ? withoutSuffix(key) : titleOfRow(key, columns, toTableRow(row)?.values ?? {});
    });
    warnings = {
      ...((away !== undefined || isMaybeStale === true) && { maybeStale: true, ...(away && { away }) }),
      ...(withoutBase > 0 && { withoutBase }),
      ...(formulaRisks > 0 && { formulaRisks }),
      ...(inConflict.length > 0 && { conflicts: { count: inConflict.length, titles } }),
    };
    yield* writeTable(rows, format, (await readTitle(engine, bucket)).title);
  }
  return new ChunkExport(engine.clock, open, () => ({ keys, ...warnings }));
}
