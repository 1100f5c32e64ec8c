/**
 * Prefetches a record on mouse-down, so that it has arrived when the click opens it. A click takes about 80 ms, which
 * is longer than a read.
 */
import type { KeyName, ReadResult } from '../../main/contract/index.ts';
import type { Client } from './client.ts';

/** An older prefetch is discarded. Change events cover only keys stored on this device, so it could be stale. */
const FRESH_MS = 1_000;

export class ReadAhead {
  #prefetch: { readonly name: KeyName; readonly answer: Promise<ReadResult>; readonly atMs: number } | undefined;

  prefetch(client: Pick<Client, 'get'>, { bucket, key }: KeyName, nowMs: number): void {
    const answer = client.get({ bucket, key, here: true });
    // The code that opens the record handles the rejection.
    answer.catch(() => undefined);
    this.#prefetch = { name: { bucket, key }, answer, atMs: nowMs };
  }

  /** Discards the prefetch, because a write may have made it stale. */
  drop(): void {
    this.#prefetch = undefined;
  }

  /** Returns a client whose first `get` uses the prefetch, if there is a fresh one for this key. */
  reader(client: Pick<Client, 'get'>, { bucket, key }: KeyName, nowMs: number): Pick<Client, 'get'> {
    const prefetch = this.#prefetch;
    this.#prefetch = undefined;
    if (prefetch?.name.bucket !== bucket || prefetch.name.key !== key || nowMs - prefetch.atMs > FRESH_MS)
      return client;
    let first: Promise<ReadResult> | undefined = prefetch.answer;
    return {
      get(params) {
        const answer = first ?? client.get(params);
        first = undefined;
        return answer;
      },
    };
  }
}
