/**
 * Prefetches the first rows of the bucket shown at startup. The list itself is created only after the status has
 * arrived, and would fetch them too late.
 */
import type { Api, KeyPage } from '../../main/contract/index.ts';
import { PAGE_ROWS } from './preconnect.ts';

export class FirstPage {
  #prefetch: { readonly bucket: string; readonly page: Promise<KeyPage> } | undefined;

  prefetch(api: Pick<Api, 'keys'>, bucket: string): void {
    const page = api.keys({ bucket, limit: PAGE_ROWS, here: true });
    // The caller of `take` handles the rejection.
    page.catch(() => undefined);
    this.#prefetch = { bucket, page };
  }

  /** Returns the prefetched page once. `undefined` if there is none for this bucket, or it was dropped. */
  take(bucket: string): Promise<KeyPage> | undefined {
    const prefetch = this.#prefetch;
    this.#prefetch = undefined;
    return prefetch?.bucket === bucket ? prefetch.page : undefined;
  }

  /** Discards the page, because a write may have made it stale. */
  drop(): void {
    this.#prefetch = undefined;
  }
}
