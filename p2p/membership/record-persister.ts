/**
 * Persists member and bucket records received by gossip. Failed commits are retried, because the record's only source
 * may have left for good.
 */
import type { Kernel } from '../kernel/kernel.ts';

const RETRY_MS = 1_000;

export class RecordPersister {
  readonly #kernel: Kernel;
  readonly #isChanging: () => boolean;
  /** The latest uncommitted bytes of each row. */
  readonly #unsaved = new Map<string, Uint8Array | undefined>();
  #isWaiting = false;

  /**
   * @param isChanging Whether another write to these rows is in progress. A retry must not overwrite it with older
   * data.
   */
  constructor(kernel: Kernel, isChanging: () => boolean) {
    this.#kernel = kernel;
    this.#isChanging = isChanging;
  }

  /** @param bytes `undefined` deletes the row. */
  keep(row: string, bytes: Uint8Array | undefined): void {
    this.#unsaved.set(row, bytes);
    this.#save([[row, bytes]]);
  }

  /** Cancels the retry for a row that has been overwritten with newer data. */
  replaced(row: string): void {
    this.#unsaved.delete(row);
  }

  #save(rows: readonly (readonly [string, Uint8Array | undefined])[]): void {
    this.#kernel.commit(
      rows.map(([name, bytes]) => ({ kind: 'meta', name, bytes })),
      ({ ok }) => {
        if (!ok) this.#tryAgain();
        else for (const [name, bytes] of rows) if (this.#unsaved.get(name) === bytes) this.#unsaved.delete(name);
      },
    );
  }

  #tryAgain(): void {
    if (this.#isWaiting) return;
    this.#isWaiting = true;
    this.#kernel.after(RETRY_MS, () => {
      this.#isWaiting = false;
      if (this.#isChanging()) this.#tryAgain();
      else if (this.#unsaved.size > 0) this.#save([...this.#unsaved]);
    });
  }
}
