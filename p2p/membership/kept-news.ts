/**
 * What is new of members and buckets goes to the disk for the next start. If the disk refuses, it is asked again: by
 * then, whoever said it may have left for good, and nobody else knows.
 */
import type { Kernel } from '../kernel/kernel.ts';

const AGAIN_MS = 1_000;

export class KeptNews {
  readonly #kernel: Kernel;
  readonly #isChanging: () => boolean;
  /** By row: the latest that the disk has not taken yet. */
  readonly #unsaved = new Map<string, Uint8Array>();
  #isWaiting = false;

  /** @param isChanging Somebody writes such rows elsewhere just now, and an older one must not come after it. */
  constructor(kernel: Kernel, isChanging: () => boolean) {
    this.#kernel = kernel;
    this.#isChanging = isChanging;
  }

  keep(row: string, bytes: Uint8Array): void {
    this.#unsaved.set(row, bytes);
    this.#save([[row, bytes]]);
  }

  /** Something later is on the disk in its place. */
  replaced(row: string): void {
    this.#unsaved.delete(row);
  }

  #save(rows: readonly (readonly [string, Uint8Array])[]): void {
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
    this.#kernel.after(AGAIN_MS, () => {
      this.#isWaiting = false;
      if (this.#isChanging()) this.#tryAgain();
      else if (this.#unsaved.size > 0) this.#save([...this.#unsaved]);
    });
  }
}
