import { KEYCHAIN_SEALED_BYTES_MAX, KEYCHAIN_SECRET_BYTES } from '../../p2p/bounds.ts';
import { KEYCHAIN_FORGOT, type KeychainResponse, type KeychainRequest } from '../base/device/keychain-messages.ts';
import type { KeychainStatus } from '../contract/device/desktop.ts';
import { t } from './messages.ts';
import type { Phrase } from '../contract/phrase.ts';
import { translate } from '../shared/i18n/translator.ts';

/** The asynchronous calls of Electron's `safeStorage`. They also decrypt what the synchronous calls encrypted. */
export interface AsyncEncryption {
  isAsyncEncryptionAvailable(): Promise<boolean>;
  encryptStringAsync(text: string): Promise<Buffer>;
  decryptStringAsync(sealed: Buffer): Promise<{ readonly result: string }>;
}

/** Electron 33 has only these calls. Electron 46 lacks them. */
export interface SyncEncryption {
  isEncryptionAvailable(): boolean;
  encryptString(text: string): Buffer;
  decryptString(sealed: Buffer): string;
}

export type SafeStorage = (AsyncEncryption | SyncEncryption) & {
  /** Linux only. Unlike the other calls, it never prompts the user. */
  getSelectedStorageBackend(): string;
};

type NameId = 'keyring' | 'kwallet' | 'macKeychain' | 'windowsKeychain';

/** Supported Linux keychains, by Electron's backend name. */
const ON_LINUX: ReadonlyMap<string, NameId> = new Map([
  ['gnome_libsecret', 'keyring'],
  ['kwallet', 'kwallet'],
  ['kwallet5', 'kwallet'],
  ['kwallet6', 'kwallet'],
]);
const ELSEWHERE: ReadonlyMap<string, NameId> = new Map([
  ['darwin', 'macKeychain'],
  ['win32', 'windowsKeychain'],
]);
/** On Linux, Chromium adds this prefix to data that it encrypted with its hard-coded password. */
const NO_PROTECTION = 'v10';
/** In Electron's error message when the keychain is locked or access was denied. */
// eslint-disable-next-line ringleaf/no-bare-text -- matched, not shown
const LOCKED = 'temporarily unavailable';

type Done = { readonly bytes: Uint8Array } | { readonly refusal: string };

/**
 * The system keychain, accessed through Electron's `safeStorage`. The Linux fallback `basic_text` gives no protection
 * and is never used. The keychain is not accessed until the user chooses it, because some keychains prompt on first
 * access.
 */
export class SystemKeychain {
  readonly #platform: string;
  readonly #storage: SafeStorage;

  constructor(platform: string, storage: SafeStorage) {
    this.#platform = platform;
    this.#storage = storage;
  }

  /** Does not access the keychain, so it never prompts. */
  get status(): KeychainStatus {
    const name = this.#name;
    return { isUsable: name !== undefined, words: t(name ?? 'noKeychain') };
  }

  async answer({ id, verb, bytes }: KeychainRequest): Promise<KeychainResponse> {
    // Translate only encryption errors, which the window shows. Decryption errors go into the member's startup error,
    // which is logged.
    const refusal = (phrase: Phrase) =>
      ({ type: 'keychain', id, refusal: verb === 'seal' ? translate(phrase) : phrase.text }) as const;
    const name = this.#name;
    if (name === undefined) return refusal(t.phrase('noKeychain'));
    const denied = refusal(t.phrase('keychainDenied', { keychain: t.phrase(name) }));
    try {
      const encryption = asyncEncryptionOf(this.#storage);
      if (!(await encryption.isAsyncEncryptionAvailable())) return denied;
      const done = await (verb === 'seal' ? this.#seal(encryption, bytes) : this.#open(encryption, bytes));
      return { type: 'keychain', id, ...done };
    } catch (error) {
      if (error instanceof Error && error.message.includes(LOCKED)) return denied;
      // The text of the error may contain the secret.
      return { type: 'keychain', id, refusal: verb === 'open' ? KEYCHAIN_FORGOT : t('keychainFailed') };
    }
  }

  get #name(): NameId | undefined {
    return this.#platform === 'linux'
      ? ON_LINUX.get(this.#storage.getSelectedStorageBackend())
      : ELSEWHERE.get(this.#platform);
  }

  /**
   * Encrypts a secret and verifies that it decrypts, so that a keychain that loses secrets cannot lock the device out.
   */
  async #seal(encryption: AsyncEncryption, secret: Uint8Array): Promise<Done> {
    const sealed = await encryption.encryptStringAsync(textOf(secret));
    const isFeigned =
      this.#platform === 'linux' && sealed.subarray(0, NO_PROTECTION.length).toString('latin1') === NO_PROTECTION;
    const isWhole =
      sealed.byteLength > 0 &&
      sealed.byteLength <= KEYCHAIN_SEALED_BYTES_MAX &&
      (await encryption.decryptStringAsync(sealed)).result === textOf(secret);
    return isFeigned || !isWhole ? { refusal: t('keychainUnreliable') } : { bytes: new Uint8Array(sealed) };
  }

  async #open(encryption: AsyncEncryption, sealed: Uint8Array): Promise<Done> {
    const { result } = await encryption.decryptStringAsync(Buffer.from(sealed));
    const secret = new Uint8Array(Buffer.from(result, 'base64url'));
    return secret.byteLength === KEYCHAIN_SECRET_BYTES ? { bytes: secret } : { refusal: KEYCHAIN_FORGOT };
  }
}

function asyncEncryptionOf(storage: SafeStorage): AsyncEncryption {
  if ('encryptStringAsync' in storage) return storage;
  return {
    isAsyncEncryptionAvailable: async () => storage.isEncryptionAvailable(),
    encryptStringAsync: async (text) => storage.encryptString(text),
    decryptStringAsync: async (sealed) => ({ result: storage.decryptString(sealed) }),
  };
}

function textOf(secret: Uint8Array): string {
  return Buffer.from(secret).toString('base64url');
}
