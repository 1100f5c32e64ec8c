import { KEYCHAIN_SEALED_BYTES_MAX, KEYCHAIN_SECRET_BYTES } from '../../p2p/bounds.ts';
import { KEYCHAIN_FORGOT, type KeychainAnswer, type KeychainAsk } from '../device/keychain-messages.ts';
import type { KeychainStanding } from '../contract/desktop.ts';

/** The asynchronous calls of Electron's `safeStorage`. They also decrypt what the synchronous calls encrypted. */
export interface AsyncEncryption {
  isAsyncEncryptionAvailable(): Promise<boolean>;
  encryptStringAsync(text: string): Promise<Buffer>;
  decryptStringAsync(sealed: Buffer): Promise<{ readonly result: string }>;
}

/** Deprecated in Electron 45; the only calls of Electron 33. */
interface SyncEncryption {
  isEncryptionAvailable(): boolean;
  encryptString(text: string): Buffer;
  decryptString(sealed: Buffer): string;
}

export type SafeStorage = (AsyncEncryption | SyncEncryption) & {
  /** Linux only. Unlike the other calls, it never prompts the user. */
  getSelectedStorageBackend(): string;
};

/** Names of the keychains of Linux, by the backends that Electron finds. Any other is none. */
const ON_LINUX: ReadonlyMap<string, string> = new Map([
  ['gnome_libsecret', 'the keyring of this session'],
  ['kwallet', 'KWallet'],
  ['kwallet5', 'KWallet'],
  ['kwallet6', 'KWallet'],
]);
const ELSEWHERE: ReadonlyMap<string, string> = new Map([
  ['darwin', 'the keychain of macOS'],
  ['win32', 'the data protection of Windows'],
]);
/** Chromium's mark of what it encrypted on Linux under a password that stands in its source. */
const NO_PROTECTION = 'v10';
/** In Electron's error message when the keychain is locked or access was denied. */
const LOCKED = 'temporarily unavailable';

type Done = { readonly bytes: Uint8Array } | { readonly refusal: string };

/**
 * This computer's keychain by Electron's `safeStorage`, whose own fallback on Linux (`basic_text`) is no
 * protection and is never used. Nothing is asked of the keychain before somebody has chosen it: some
 * ask their person at the first look.
 */
export class SystemKeychain {
  readonly #platform: string;
  readonly #storage: SafeStorage;

  constructor(platform: string, storage: SafeStorage) {
    this.#platform = platform;
    this.#storage = storage;
  }

  /** Its state, as far as it can be known without asking it. */
  get standing(): KeychainStanding {
    const name =
      this.#platform === 'linux'
        ? ON_LINUX.get(this.#storage.getSelectedStorageBackend())
        : ELSEWHERE.get(this.#platform);
    if (name !== undefined) return { isUsable: true, words: name };
    return { isUsable: false, words: 'No keychain was found in this desktop session.' };
  }

  async answer({ id, verb, bytes }: KeychainAsk): Promise<KeychainAnswer> {
    const { standing } = this;
    if (!standing.isUsable) return { type: 'keychain', id, refusal: standing.words };
    const denied = {
      type: 'keychain',
      id,
      refusal: `No access was given to ${standing.words}: it does not run, is locked, or somebody said no.`,
    } as const;
    try {
      const encryption = asyncEncryptionOf(this.#storage);
      if (!(await encryption.isAsyncEncryptionAvailable())) return denied;
      const done = await (verb === 'seal' ? this.#seal(encryption, bytes) : this.#open(encryption, bytes));
      return { type: 'keychain', id, ...done };
    } catch (error) {
      if (error instanceof Error && error.message.includes(LOCKED)) return denied;
      // The text of the error may contain the secret.
      return {
        type: 'keychain',
        id,
        refusal: verb === 'open' ? KEYCHAIN_FORGOT : 'It took nothing. Try again, or choose a passphrase.',
      };
    }
  }

  /** Decrypts the result once, so that a keychain that loses secrets is refused before it locks the device out. */
  async #seal(encryption: AsyncEncryption, secret: Uint8Array): Promise<Done> {
    const sealed = await encryption.encryptStringAsync(textOf(secret));
    const isFeigned =
      this.#platform === 'linux' && sealed.subarray(0, NO_PROTECTION.length).toString('latin1') === NO_PROTECTION;
    const isWhole =
      sealed.byteLength > 0 &&
      sealed.byteLength <= KEYCHAIN_SEALED_BYTES_MAX &&
      (await encryption.decryptStringAsync(sealed)).result === textOf(secret);
    return isFeigned || !isWhole
      ? { refusal: 'It did not keep what it was given. Choose a passphrase.' }
      : { bytes: new Uint8Array(sealed) };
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
