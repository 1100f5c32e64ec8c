import type { SafeStorage } from 'electron';
import type { SyncEncryption } from '../../../main/desktop/keychain.ts';

declare global {
  /** The secrets passed to the fake keychain for encryption. */
  var secretsSealed: string[] | undefined;
}

/**
 * Replaces the keychain, since test machines have none. Runs in Electron's main process, so it can use no import.
 * @param keyring The keychain's only secret.
 */
export function installFakeKeychain({ safeStorage }: { readonly safeStorage: object }, keyring: string): void {
  globalThis.secretsSealed = [];
  const reversed = (text: string): string => [...text].reverse().join('');
  const encryptString = (text: string): Buffer => {
    globalThis.secretsSealed?.push(text);
    return Buffer.from(`v11${keyring}|${reversed(text)}`);
  };
  const decryptString = (sealed: Buffer): string => {
    const [by = '', text = ''] = sealed.toString().slice(3).split('|');
    if (by !== keyring) throw new Error('Error while decrypting the ciphertext provided to safeStorage.decryptString.');
    return reversed(text);
  };
  // The type demands each call that a later Electron adds.
  const fake: Omit<SafeStorage, 'setUsePlainTextEncryption'> & SyncEncryption = {
    getSelectedStorageBackend: () => 'gnome_libsecret',
    isEncryptionAvailable: () => true,
    encryptString,
    decryptString,
    isAsyncEncryptionAvailable: async () => true,
    encryptStringAsync: async (text) => encryptString(text),
    decryptStringAsync: async (sealed) => ({ result: decryptString(sealed), shouldReEncrypt: false }),
  };
  // The app chooses its calls by those that this Electron has.
  Object.assign(safeStorage, Object.fromEntries(Object.entries(fake).filter(([name]) => name in safeStorage)));
}
