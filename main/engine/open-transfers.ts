/** The exports and imports of windows that are under way. */
import { randomBytes } from 'node:crypto';
import { ApiError } from '../contract/api-error.ts';

/** A page that is gone asks no more. */
export const FORGOTTEN_AFTER_MS = 60_000;
const ID_BYTES = 16;

export interface Transfer {
  stop(): Promise<unknown>;
}

/** The transfers of one kind, by their id; who is not asked for long is stopped. */
export class OpenTransfers<T extends Transfer> {
  readonly #all = new Map<string, { readonly transfer: T; readonly timer: NodeJS.Timeout; isBusy: boolean }>();

  get size(): number {
    return this.#all.size;
  }

  add(transfer: T): string {
    const id = randomBytes(ID_BYTES).toString('hex');
    const timer = setTimeout(() => {
      if (this.#all.get(id)?.isBusy === true) timer.refresh();
      else void this.take(id).stop();
    }, FORGOTTEN_AFTER_MS);
    timer.unref();
    this.#all.set(id, { transfer, timer, isBusy: false });
    return id;
  }

  /** One question at a time; what is done or has failed is over. */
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
      // Not waited for: lines that are under way may take their time.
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
  return new ApiError('NOT_FOUND', 'This export or import is over.');
}
