/** Tells the windows of one browser apart, and which of them are still there. */
import { newWriteId } from '../../main/shared/write-id.ts';

const NAME = 'ringleaf.window:';

export class WindowLife {
  readonly id = newWriteId();
  readonly #locks: Pick<LockManager, 'request' | 'query'> | undefined;

  /** @param locks None where the page came over a network, as to a phone: then no other window is known to live. */
  constructor(locks: Pick<LockManager, 'request' | 'query'> | undefined) {
    this.#locks = locks;
    // Held until the window ends.
    locks?.request(NAME + this.id, () => new Promise(() => undefined)).catch(() => undefined);
  }

  async living(): Promise<ReadonlySet<string>> {
    const { held = [] } = (await this.#locks?.query().catch(() => undefined)) ?? {};
    return new Set([
      this.id,
      ...held.flatMap(({ name }) => (name?.startsWith(NAME) === true ? [name.slice(NAME.length)] : [])),
    ]);
  }
}
