import { KEYCHAIN_SEALED_BYTES_MAX, KEYCHAIN_SECRET_BYTES } from '../../p2p/bounds.ts';
import { KEYCHAIN_FORGOT, type KeychainResponse, type KeychainRequest } from '../base/device/keychain-messages.ts';
import type { KeychainStatus } from '../contract/device/desktop.ts';
import { t } from './messages.ts';
import type { Phrase } from '../contract/phrase.ts';
import { translate } from '../shared/i18n/translator.ts';

/** The parts of Electron's `safeStorage` that are used here. */
export interface SafeStorage {
  encryptStringAsync(text: string): Promise<Buffer>;
  decryptStringAsync(sealed: Buffer): Promise<{ readonly result: string }>;
  /** Linux only. Unlike the other calls, it never prompts the user. */
  getSelectedStorageBackend(): string;
}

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
    const denied = { ...refusal(t.phrase('keychainDenied', { keychain: t.phrase(name) })), isLocked: true };
    if (!(await this.#isUnlocked())) return denied;
    try {
      return { type: 'keychain', id, ...(await (verb === 'seal' ? this.#seal(bytes) : this.#open(bytes))) };
    } catch (error) {
      if (error instanceof Error && error.message.includes(LOCKED)) return denied;
      // The text of the error may contain the secret.
      return { type: 'keychain', id, refusal: verb === 'open' ? KEYCHAIN_FORGOT : t('keychainUnreliable') };
    }
  }

  get #name(): NameId | undefined {
    return this.#platform === 'linux'
      ? ON_LINUX.get(this.#storage.getSelectedStorageBackend())
      : ELSEWHERE.get(this.#platform);
  }

  /**
   * Whether Chromium has the keychain's key. It asks once in a process, so a dismissed prompt lasts until a restart.
   * `isAsyncEncryptionAvailable()` is true even then, and on Linux decryption fails as it does with a wrong key.
   */
  async #isUnlocked(): Promise<boolean> {
    try {
      const probe = await this.#storage.encryptStringAsync('probe');
      return this.#platform !== 'linux' || !probe.toString('latin1').startsWith(NO_PROTECTION);
    } catch {
      return false;
    }
  }

  /**
   * Encrypts a secret and verifies that it decrypts, so that a keychain that loses secrets cannot lock the device out.
   */
  async #seal(secret: Uint8Array): Promise<Done> {
    const sealed = await this.#storage.encryptStringAsync(textOf(secret));
    const isWhole =
      sealed.byteLength > 0 &&
      sealed.byteLength <= KEYCHAIN_SEALED_BYTES_MAX &&
      (await this.#storage.decryptStringAsync(sealed)).result === textOf(secret);
    return isWhole ? { bytes: new Uint8Array(sealed) } : { refusal: t('keychainUnreliable') };
  }

  async #open(sealed: Uint8Array): Promise<Done> {
    const { result } = await this.#storage.decryptStringAsync(Buffer.from(sealed));
    const secret = new Uint8Array(Buffer.from(result, 'base64url'));
    return secret.byteLength === KEYCHAIN_SECRET_BYTES ? { bytes: secret } : { refusal: KEYCHAIN_FORGOT };
  }
}

function textOf(secret: Uint8Array): string {
  return Buffer.from(secret).toString('base64url');
}
