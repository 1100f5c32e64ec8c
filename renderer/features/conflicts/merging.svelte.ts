/**
 * Tracks which keys teammates are merging, and announces the key that is being merged here. This is best effort:
 * failures are ignored and block nothing.
 */
import { SvelteMap } from 'svelte/reactivity';
import type { KeyName, MergingKey } from '../../../main/contract/index.ts';
import type { Client } from '../../client/client.ts';
import { createContext } from 'svelte';

/** Short enough that two announcements can be lost before the entry expires on other devices. */
export const MERGING_SAY_MS = 10_000;

type MergingApi = Pick<Client, 'sayMerging' | 'merging' | 'onEvent' | 'onLink'>;

export class MergingNow {
  readonly #api: MergingApi;
  /** Member ids by key, only for keys that are being merged. */
  readonly #byKey = new SvelteMap<string, readonly string[]>();

  constructor(api: MergingApi) {
    this.#api = api;
    api.onEvent((event) => {
      if (event.type === 'merging') this.#take(event);
      if (event.type === 'team' || event.type === 'missed') void this.#ask();
    });
    api.onLink((state) => {
      if (state === 'open') void this.#ask();
    });
  }

  /** The other members that are merging this key. */
  by(name: KeyName): readonly string[] {
    return this.#byKey.get(idOf(name)) ?? [];
  }

  /** Announces the merge periodically, until the returned function is called. */
  say(name: KeyName): () => void {
    const { bucket, key } = name;
    const tell = (isOn: boolean): void => {
      this.#api.sayMerging({ bucket, key, isOn }).then(
        (answer) => this.#take(answer),
        () => undefined,
      );
    };
    tell(true);
    const timer = setInterval(() => tell(true), MERGING_SAY_MS);
    return () => {
      clearInterval(timer);
      tell(false);
    };
  }

  /** Reloads all entries, after events may have been missed. */
  async #ask(): Promise<void> {
    const keys = await this.#api.merging({}).catch(() => null);
    if (keys === null) return;
    this.#byKey.clear();
    for (const key of keys) this.#take(key);
  }

  #take(key: MergingKey): void {
    if (key.by.length === 0) this.#byKey.delete(idOf(key));
    else this.#byKey.set(idOf(key), key.by);
  }
}

function idOf({ bucket, key }: KeyName): string {
  return JSON.stringify([bucket, key]);
}

export const [getMergingNow, setMergingNow] = createContext<MergingNow>();
