/** An assistant retries by repeating a call. The repetition of a failed or cancelled call therefore gets its write id. */
import { createHash, randomUUID } from 'node:crypto';
import { setNewest } from '../../../p2p/maps.ts';
import { canonical, type Json } from '../../shared/merge/json-value.ts';

const CALLS_MAX = 1_000;

export class WriteIds {
  /** The hash of each unconfirmed call's arguments, by write id. */
  readonly #unconfirmed = new Map<string, string>();

  /** @param input The arguments of the call, which came as JSON. */
  async run<T>(input: object, signal: AbortSignal, write: (writeId: string) => Promise<T>): Promise<T> {
    const hash = createHash('sha256')
      .update(canonical(input as Json))
      .digest('hex');
    const id = [...this.#unconfirmed].find(([, other]) => other === hash)?.[0] ?? randomUUID();
    signal.throwIfAborted();
    this.#unconfirmed.delete(id);
    const keep = (): void => setNewest(this.#unconfirmed, id, hash, CALLS_MAX);
    signal.addEventListener('abort', keep);
    try {
      return await write(id);
    } catch (error) {
      if (!signal.aborted) keep();
      throw error;
    } finally {
      signal.removeEventListener('abort', keep);
    }
  }
}
