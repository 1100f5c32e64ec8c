import type { SafeStorage } from 'electron';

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
  // The type demands each call that a later Electron adds.
  const fake: Omit<SafeStorage, 'setUsePlainTextEncryption'> = {
    getSelectedStorageBackend: () => 'gnome_libsecret',
    isAsyncEncryptionAvailable: async () => true,
    encryptStringAsync: async (text) => {
      if (text !== 'probe') globalThis.secretsSealed?.push(text);
      return Buffer.from(`v11${keyring}|${reversed(text)}`);
    },
    decryptStringAsync: async (sealed) => {
      const [by = '', text = ''] = sealed.toString().slice(3).split('|');
      if (by !== keyring) throw new Error('Error while decrypting the ciphertext.');
      return { result: reversed(text), shouldReEncrypt: false };
    },
  };
  Object.assign(safeStorage, fake);
}
