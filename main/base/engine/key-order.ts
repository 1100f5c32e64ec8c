import type { KeyName } from '../../contract/index.ts';
import { keyId } from '../../shared/same-key.ts';

/**
 * Runs the updates of each key at one member in sequence. Concurrent updates would read the same version and become
 * siblings. Plain puts and gets do not wait here.
 *
 * The queue is not re-entrant: an update must not wait for another update of its key. A job holds a key only for that
 * key's read and write.
 */
export class KeyOrder {
  readonly #lastByKey = new Map<string, Promise<void>>();

  /** An update of several keys joins all their queues in one step, so two such updates cannot deadlock. */
  run<T>(names: KeyName | readonly KeyName[], update: () => Promise<T>): Promise<T> {
    const ids = [names].flat().map(keyId);
    const result = Promise.all(ids.flatMap((id) => this.#lastByKey.get(id) ?? [])).then(() => update());
    const release = (): void => {
      for (const id of ids) if (this.#lastByKey.get(id) === settled) this.#lastByKey.delete(id);
    };
    const settled = result.then(release, release);
    for (const id of ids) this.#lastByKey.set(id, settled);
    return result;
  }
}
