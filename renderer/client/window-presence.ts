/** Identifies this window and finds the browser's other open windows, using Web Locks. */
import { newWriteId } from '../../main/shared/write-id.ts';

const NAME = 'ringleaf.window:';

export class WindowPresence {
  readonly id = newWriteId();
  readonly #locks: Pick<LockManager, 'request' | 'query'> | undefined;

  /** @param locks Missing in an insecure context such as a phone's page. Other windows then cannot be detected. */
  constructor(locks: Pick<LockManager, 'request' | 'query'> | undefined) {
    this.#locks = locks;
    // The lock is held until the window closes.
    locks?.request(NAME + this.id, () => new Promise(() => undefined)).catch(() => undefined);
  }

  async openWindowIds(): Promise<ReadonlySet<string>> {
    const { held = [] } = (await this.#locks?.query().catch(() => undefined)) ?? {};
    return new Set([
      this.id,
      ...held.flatMap(({ name }) => (name?.startsWith(NAME) === true ? [name.slice(NAME.length)] : [])),
    ]);
  }
}
