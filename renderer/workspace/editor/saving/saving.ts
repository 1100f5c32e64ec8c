/**
 * Enforces two rules for the editor's and the table's saves: they run one at a time, and a retry reuses the write id.
 */
import type { KeyName, Params, PatchResult, WriteResult } from '../../../../main/contract/index.ts';
import { newWriteId } from '../../../../main/shared/write-id.ts';
import type { Client } from '../../../client/client.ts';
import { putWithFallback, rememberWrite } from '../../../client/writing.ts';

/** Runs the saves of one key in order. Concurrent saves would become siblings, a conflict between one's own edits. */
export class SaveQueue {
  #length = 0;
  #last: Promise<unknown> = Promise.resolve();
  readonly #onIdle: () => void;

  constructor(onIdle: () => void) {
    this.#onIdle = onIdle;
  }

  /** Starts `save` synchronously if the queue is idle. A failed save does not stop the next one. */
  run<T>(save: () => Promise<T>): Promise<T> {
    this.#length += 1;
    const result = (this.#length === 1 ? save() : this.#last.then(save)).finally(() => {
      this.#length -= 1;
      if (this.#length === 0) this.#onIdle();
    });
    this.#last = result.catch(() => undefined);
    return result;
  }
}

/** Repeats a failed write with the same write id. The first attempt may have arrived, and must not become a sibling. */
export class IdempotentWriter {
  readonly #client: Pick<Client, 'put' | 'patch'>;
  /** By key, the last write that has not succeeded. */
  readonly #unconfirmed = new Map<string, { readonly request: string; readonly writeId: string }>();

  constructor(client: Pick<Client, 'put' | 'patch'>) {
    this.#client = client;
  }

  put(params: Params<'put'>): Promise<WriteResult> {
    return this.#withWriteId(params, (writeId) => putWithFallback(this.#client, { writeId, ...params }));
  }

  patch(params: Params<'patch'>): Promise<PatchResult> {
    return this.#withWriteId(params, async (writeId) => {
      const result = await this.#client.patch({ writeId, ...params, fallback: true, inConflict: true });
      if (result.write !== undefined) rememberWrite(this.#client, params, result.write);
      return result;
    });
  }

  async #withWriteId<T>(params: KeyName, write: (writeId: string) => Promise<T>): Promise<T> {
    const id = JSON.stringify([params.bucket, params.key]);
    const request = JSON.stringify(params);
    const last = this.#unconfirmed.get(id);
    const writeId = last?.request === request ? last.writeId : newWriteId();
    this.#unconfirmed.set(id, { request, writeId });
    const result = await write(writeId);
    this.#unconfirmed.delete(id);
    return result;
  }
}
