/** Tracks the exports and imports that windows are running. */
import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { ApiError } from '../../contract/api-error.ts';
import type { ExportPart, ImportPart, ImportReport, SheetPart } from '../../contract/index.ts';
import { t } from '../../shared/messages/errors.ts';

/** A transfer without calls for this long is stopped, because its page has probably closed. */
export const IDLE_TIMEOUT_MS = 60_000;
/** Limits concurrent transfers, as the HTTP API does, because each import may buffer a 136 MiB line. */
export const WINDOW_TRANSFERS_MAX = 4;
/** The longest wait before a part reports progress. */
export const PART_MS = 500;
const ID_BYTES = 16;

export interface Transfer {
  stop(): Promise<unknown>;
}

export interface Export extends Transfer {
  next(): Promise<ExportPart>;
}

interface BackupImport extends Transfer {
  feed(bytes: Uint8Array | undefined, isLast: boolean): Promise<ImportPart>;
  stop(): Promise<ImportReport>;
}

interface SheetImport extends Transfer {
  feed(bytes: Uint8Array | undefined, isLast: boolean): Promise<SheetPart>;
  takeWritten(): Pick<SheetPart, 'written'>;
}

/** All kinds of transfer, under one shared limit. */
export class WindowTransfers {
  readonly #isFull = (): boolean => this.exports.size + this.imports.size + this.sheets.size >= WINDOW_TRANSFERS_MAX;
  readonly exports: OpenTransfers<Export> = new OpenTransfers(this.#isFull);
  readonly imports: OpenTransfers<BackupImport> = new OpenTransfers(this.#isFull);
  readonly sheets: OpenTransfers<SheetImport> = new OpenTransfers(this.#isFull);
}

/** The transfers of one kind, by id. Idle transfers expire. */
class OpenTransfers<T extends Transfer> {
  readonly #all = new Map<string, { readonly transfer: T; readonly timer: NodeJS.Timeout; isBusy: boolean }>();
  readonly #isFull: () => boolean;

  constructor(isFull: () => boolean) {
    this.#isFull = isFull;
  }

  get size(): number {
    return this.#all.size;
  }

  /** @throws ApiError `OVERLOADED`. */
  add(transfer: T): { readonly transferId: string } {
    if (this.#isFull()) throw new ApiError('OVERLOADED', t.phrase('tooManyTransfers'));
    const id = randomBytes(ID_BYTES).toString('hex');
    const timer = setTimeout(() => {
      if (this.#all.get(id)?.isBusy === true) timer.refresh();
      else void this.take(id).stop();
    }, IDLE_TIMEOUT_MS);
    timer.unref();
    this.#all.set(id, { transfer, timer, isBusy: false });
    return { transferId: id };
  }

  /** Runs one step of a transfer, and rejects concurrent steps. A finished or failed transfer is removed. */
  async use<P extends { readonly isDone: boolean }>(id: string, ask: (transfer: T) => Promise<P>): Promise<P> {
    const found = this.#all.get(id);
    if (found === undefined) throw gone();
    if (found.isBusy) throw new ApiError('BAD_REQUEST', 'One piece at a time.');
    found.isBusy = true;
    try {
      const part = await ask(found.transfer);
      if (part.isDone) this.#forget(id);
      return part;
    } catch (error) {
      this.#forget(id);
      // Do not await `stop()`: finishing the lines in flight may take a long time.
      found.transfer.stop().catch(() => undefined);
      throw error;
    } finally {
      found.isBusy = false;
      found.timer.refresh();
    }
  }

  /** @throws ApiError `NOT_FOUND`. */
  take(id: string): T {
    const found = this.#all.get(id);
    if (found === undefined) throw gone();
    this.#forget(id);
    return found.transfer;
  }

  #forget(id: string): void {
    clearTimeout(this.#all.get(id)?.timer);
    this.#all.delete(id);
  }
}

function gone(): ApiError {
  return new ApiError('NOT_FOUND', t.phrase('transferEnded'));
}

/** Waits for `work`, but at most `PART_MS`. Rejects if `work` rejects in that time. */
export async function withinPart(work: Promise<unknown> | undefined): Promise<void> {
  if (work === undefined) return;
  const late = new AbortController();
  try {
    await Promise.race([work, sleep(PART_MS, undefined, { signal: late.signal }).catch(() => undefined)]);
  } finally {
    late.abort();
  }
}
