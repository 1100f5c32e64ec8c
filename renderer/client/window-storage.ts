/**
 * The window's access to `localStorage`. On an encrypted device, names and values are encrypted with a key that arrives
 * with the member's status and stays in memory. A phone gets no key, so its items are plain.
 */
import type { Status } from '../../main/contract/index.ts';
import { SerialQueue } from '../../main/shared/serial-queue.ts';
import type { EncryptedStorage } from './encrypted-storage.ts';
import type { WindowPresence } from './window-presence.ts';
import { ENCRYPTED_PREFIX, namesIn, PREFERENCES, type ItemStorage } from './storage-items.ts';

type StorageStatus = Pick<Status, 'team' | 'windowKeys'>;
type Presence = Pick<WindowPresence, 'id' | 'openWindowIds'>;

export class WindowStorage implements ItemStorage {
  readonly #raw: () => ItemStorage;
  #encrypted: EncryptedStorage | undefined;
  #isLocked = false;
  #onUnlock: (() => void) | undefined;
  readonly #statuses = new SerialQueue();

  constructor(raw: () => ItemStorage) {
    this.#raw = raw;
  }

  get #items(): ItemStorage {
    return this.#encrypted ?? this.#raw();
  }

  get length(): number {
    return this.#items.length;
  }

  key(index: number): string | null {
    return this.#items.key(index);
  }

  getItem(name: string): string | null {
    return this.#items.getItem(name);
  }

  /** @throws if the storage is full or locked. */
  setItem(name: string, value: string): void {
    if (this.#isLocked && !PREFERENCES.test(name)) throw new DOMException('', 'InvalidStateError');
    this.#items.setItem(name, value);
  }

  removeItem(name: string): void {
    this.#items.removeItem(name);
  }

  /** Refuses writes until a status has shown whether to encrypt them. Encrypted items are invisible until then. */
  lock(onUnlock: () => void): void {
    this.#isLocked = true;
    this.#onUnlock = onUnlock;
  }

  /** Applies the keys of a status, and converts the existing items. Calls settle in order. */
  follow(status: StorageStatus, presence: Presence): Promise<void> {
    return this.#statuses.run(() => this.#apply(status, presence));
  }

  async #apply({ team, windowKeys }: StorageStatus, presence: Presence): Promise<void> {
    if (windowKeys && (windowKeys.current || namesIn(this.#raw()).some((name) => name.startsWith(ENCRYPTED_PREFIX)))) {
      const { EncryptedStorage } = await import('./encrypted-storage.ts').catch((error: unknown) => {
        this.#isLocked ||= windowKeys.current !== null;
        throw error;
      });
      const others = [...(await presence.openWindowIds())].filter((id) => id !== presence.id);
      this.#encrypted ??= new EncryptedStorage(this.#raw());
      await this.#encrypted.use(windowKeys, team?.teamId, others);
    } else this.#encrypted = undefined;
    if (!this.#isLocked) return;
    this.#isLocked = false;
    this.#onUnlock?.();
  }
}

export const windowStorage = new WindowStorage(() => localStorage);
