/** Exports a spreadsheet to the window, in parts that report progress. */
import type { ExportPart } from '../../contract/index.ts';
import { ChunkExport } from '../../base/engine/chunk-export.ts';
import type { Engine } from '../../base/engine/engine.ts';
import type { Export } from '../../base/engine/open-transfers.ts';

export interface SheetExportOptions {
  readonly bucket: string;
  readonly format: 'csv' | 'xlsx';
  /** `undefined` exports all records. */
  readonly keys: readonly string[] | undefined;
  /** Earlier releases misread a sheet with titles or a base: they take its codes for keys, or store them. */
  readonly level: { reach(feature: 'sheetTitles' | 'exportBases'): Promise<boolean> };
}

export function sheetExport(engine: Engine, { bucket, format, keys: only, level }: SheetExportOptions): Export {
  let keys = 0;
  let missed: Pick<ExportPart, 'maybeStale' | 'away'> = {};
  async function* open(signal: AbortSignal): AsyncGenerator<Uint8Array, void> {
    // Loaded on first use, so that the member starts faster.
    const { exportTable, withoutKeys, writeTable } = await import('./index.ts');
    const onRecord = (): boolean => {
      keys += 1;
      return !signal.aborted;
    };
    const { rows, away, isMaybeStale } = await exportTable(engine, bucket, {
      ...(only && { only }),
      titles: await level.reach('sheetTitles'),
      base: await level.reach('exportBases'),
      fallback: true,
      onRecord,
    });
    signal.throwIfAborted();
    if (away !== undefined || isMaybeStale === true) missed = { maybeStale: true, ...(away && { away }) };
    yield* writeTable(await withoutKeys(rows), format);
  }
  return new ChunkExport(engine.clock, open, () => ({ keys, ...missed }));
}
