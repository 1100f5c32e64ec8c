/**
 * Serves the pages of spreadsheet previews. The first page is parsed by itself, so that it does not wait for the rest
 * of a long sheet. The second page parses the whole sheet, which then stays in memory for the following pages.
 */
import { deserialize } from 'node:v8';
import type { StoredValue } from '../../../../p2p/index.ts';
import { ApiError } from '../../../contract/api-error.ts';
import type { SheetPage, SheetPageParams, ShownCell } from '../../../contract/index.ts';
import { concurrencyLimit } from '../../../base/engine/backoff.ts';
import { fileFactsOf } from '../../../base/formats/manifest.ts';
import type { Cancel } from '../../../base/runtime/clock.ts';
import type { Scope } from '../../../base/runtime/scope.ts';
import { t } from '../../../shared/messages/sheets.ts';
import { SerialQueue } from '../../../shared/serial-queue.ts';
import { SHEET_BYTES_MAX } from '../sheet-job.ts';
import { readPreviewInWorker } from '../workbook-thread.ts';
import type { PreviewPages } from './read-preview.ts';

type Version = Pick<StoredValue, 'value' | 'contentType'>;
type ReadBytes = (version: Version) => Promise<Uint8Array<ArrayBuffer>>;

interface KeptSheet {
  readonly preview: Promise<PreviewPages>;
  readonly stop: AbortController;
  cancelExpiry?: Cancel;
}

/** Each waiting read holds its file in memory. */
export const FIRST_PAGES_MAX = 8;
/** A further sheet evicts the one that was used longest ago, and ends its parsing. */
const KEPT_SHEETS_MAX = 3;
/** A window asks for one page after the other, unless it has closed the file. */
const KEPT_MS = 30_000;

export class SheetPreviews {
  readonly #scope: Scope;
  readonly #readBytes: ReadBytes;
  readonly #kept = new Map<string, KeptSheet>();
  readonly #firstPages = new SerialQueue();
  readonly #limitFirstPages = concurrencyLimit(FIRST_PAGES_MAX, t.phrase('previewsBusy'));
  readonly #wholeSheets = new SerialQueue();

  constructor(scope: Scope, readBytes: ReadBytes) {
    this.#scope = scope;
    this.#readBytes = readBytes;
  }

  /** @throws ApiError `BAD_REQUEST` or `VALUE_TOO_LARGE` for the file, or another if its parts are unavailable. */
  async page(params: SheetPageParams, readVersion: () => Promise<Version>): Promise<SheetPage> {
    const { sheets, sheet, hasDrawings, pages, isPartial, cutAfterRows } = await (params.page === 0
      ? this.#limitFirstPages(() => this.#read(params, readVersion, this.#scope.signal))
      : this.#readWhole(params, readVersion));
    const page = pages[params.page];
    const hasMore = isPartial || params.page < pages.length - 1;
    const cells = page === undefined ? [] : (deserialize(new Uint8Array(page)) as readonly ShownCell[]);
    return {
      sheets,
      sheet,
      cells,
      hasDrawings,
      hasMore,
      ...(!hasMore && cutAfterRows !== undefined && { cutAfterRows }),
    };
  }

  async #readWhole(params: SheetPageParams, readVersion: () => Promise<Version>): Promise<PreviewPages> {
    const id = JSON.stringify([params.bucket, params.key, params.dot, params.sheet, params.locale]);
    const kept = this.#kept.get(id) ?? this.#begin(params, readVersion);
    this.#kept.delete(id);
    this.#kept.set(id, kept);
    for (const [oldId, old] of [...this.#kept].slice(0, -KEPT_SHEETS_MAX)) this.#forget(oldId, old);
    try {
      const preview = await kept.preview;
      kept.cancelExpiry?.();
      kept.cancelExpiry = this.#scope.after(KEPT_MS, () => this.#forget(id, kept));
      return preview;
    } catch (error) {
      this.#forget(id, kept);
      throw error;
    }
  }

  #begin(params: SheetPageParams, readVersion: () => Promise<Version>): KeptSheet {
    const stop = new AbortController();
    const signal = AbortSignal.any([stop.signal, this.#scope.signal]);
    return { stop, preview: this.#read(params, readVersion, signal) };
  }

  #forget(id: string, kept: KeptSheet): void {
    if (this.#kept.get(id) === kept) this.#kept.delete(id);
    kept.cancelExpiry?.();
    kept.stop.abort(new ApiError('OVERLOADED', t.phrase('previewsBusy')));
  }

  async #read(
    { sheet, locale, page }: SheetPageParams,
    readVersion: () => Promise<Version>,
    signal: AbortSignal,
  ): Promise<PreviewPages> {
    const version = await readVersion();
    const { size, contentType } = fileFactsOf(version.contentType) ?? { ...version, size: version.value.length };
    if (size > SHEET_BYTES_MAX)
      throw new ApiError('VALUE_TOO_LARGE', t.phrase('previewTooLarge', { mib: SHEET_BYTES_MAX / 1024 ** 2 }));
    // Fetching is outside the queue, so that a slow link does not delay the files that are on this device.
    const job = { bytes: await this.#readBytes(version), contentType, sheet, locale, isFirstOnly: page === 0 };
    return (job.isFirstOnly ? this.#firstPages : this.#wholeSheets).run(() => readPreviewInWorker(job, signal));
  }
}
