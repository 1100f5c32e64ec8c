/** Tracks the exports that windows are running. */
import { randomBytes } from 'node:crypto';
import { ApiError } from '../../contract/api-error.ts';
import type { ExportPart } from '../../contract/index.ts';
import { t } from '../../shared/messages/errors.ts';
import type { Cancel, Clock } from '../runtime/clock.ts';

/** A transfer without calls for this long is stopped, because its page has probably closed. */
export const IDLE_TIMEOUT_MS = 60_000;
/** Limits concurrent transfers, as the HTTP API does. */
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

/** The exports by id. Idle ones expire. */
export class WindowTransfers {
  readonly #all = new Map<string, { readonly transfer: Export; cancelExpiry: Cancel; isBusy: boolean }>();
  readonly #clock: Clock;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** @throws ApiError `OVERLOADED`. */
  add(transfer: Export): { readonly transferId: string } {
    if (this.#all.size >= WINDOW_TRANSFERS_MAX) throw new ApiError('OVERLOADED', t.phrase('tooManyTransfers'));
    const id = randomBytes(ID_BYTES).toString('hex');
    this.#all.set(id, { transfer, cancelExpiry: this.#expire(id), isBusy: false });
    return { transferId: id };
  }

  /** Runs one step of a transfer, and rejects concurrent steps. A finished or failed transfer is removed. */
  async use<P extends { readonly isDone: boolean }>(id: string, ask: (transfer: Export) => Promise<P>): Promise<P> {
    const found = this.#all.get(id);
    if (found === undefined) throw gone();
    if (found.isBusy)
      throw new ApiError('BAD_REQUEST', 'Another part of this transfer is in progress. Wait for it to finish.');
    found.isBusy = true;
    found.cancelExpiry();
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
      if (this.#all.has(id)) found.cancelExpiry = this.#expire(id);
    }
  }

  /** @throws ApiError `NOT_FOUND`. */
  take(id: string): Export {
    const found = this.#all.get(id);
    if (found === undefined) throw gone();
    this.#forget(id);
    return found.transfer;
  }

  #expire(id: string): Cancel {
    return this.#clock.after(IDLE_TIMEOUT_MS, () => void this.take(id).stop());
  }

  #forget(id: string): void {
    this.#all.get(id)?.cancelExpiry();
    this.#all.delete(id);
  }
}

function gone(): ApiError {
  return new ApiError('NOT_FOUND', t.phrase('transferEnded'));
}
