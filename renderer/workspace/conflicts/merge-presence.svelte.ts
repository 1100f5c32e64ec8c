/**
 * Tracks which keys teammates are merging, and announces the key that is being merged here. This is best effort:
 * failures are ignored and block nothing.
 */
import { SvelteMap } from 'svelte/reactivity';
import type { KeyName, MergingKey } from '../../../main/contract/index.ts';
import { keyId } from '../../../main/shared/same-key.ts';
import type { Client } from '../../client/client.ts';
import { createContext } from 'svelte';

/** Short enough that two announcements can be lost before the entry expires on other devices. */
export const ANNOUNCE_EVERY_MS = 10_000;

type MergingApi = Pick<Client, 'sayMerging' | 'merging' | 'onEvent' | 'onConnection'>;

export class MergePresence {
  readonly #api: MergingApi;
  /** Member ids by key, only for keys that are being merged. */
  readonly #byKey = new SvelteMap<string, readonly string[]>();

  constructor(api: MergingApi) {
    this.#api = api;
    api.onEvent((event) => {
      if (event.type === 'merging') this.#update(event);
      if (event.type === 'team' || event.type === 'missed') void this.#refresh();
    });
    api.onConnection((state) => {
      if (state === 'open') void this.#refresh();
    });
  }

  /** The other members that are merging this key. */
  membersMerging(name: KeyName): readonly string[] {
    return this.#byKey.get(keyId(name)) ?? [];
  }

  /** Announces the merge periodically, until the returned function is called. */
  announce(name: KeyName): () => void {
    const { bucket, key } = name;
    const tell = (isOn: boolean): void => {
      this.#api.sayMerging({ bucket, key, isOn }).then(
        (answer) => this.#update(answer),
        () => undefined,
      );
    };
    tell(true);
    const timer = setInterval(() => tell(true), ANNOUNCE_EVERY_MS);
    return () => {
      clearInterval(timer);
      tell(false);
    };
  }

  /** Reloads all entries, after events may have been missed. */
  async #refresh(): Promise<void> {
    const keys = await this.#api.merging({}).catch(() => null);
    if (keys === null) return;
    this.#byKey.clear();
    for (const key of keys) this.#update(key);
  }

  #update(key: MergingKey): void {
    if (key.by.length === 0) this.#byKey.delete(keyId(key));
    else this.#byKey.set(keyId(key), key.by);
  }
}

export const [getMergePresence, setMergePresence] = createContext<MergePresence>();
