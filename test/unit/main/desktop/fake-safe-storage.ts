/** A fake of Electron's `safeStorage`, with one secret per account that a reset replaces. */
export class FakeSafeStorage {
  backend = 'gnome_libsecret';
  isAvailable = true;
  /** The secret in the account's keyring. */
  keyring = 'ada-1';
  /** The version prefix that Chromium adds to the ciphertext. */
  mark = 'v11';
  /** The number of keychain accesses. */
  asked = 0;

  isEncryptionAvailable(): boolean {
    this.asked += 1;
    return this.isAvailable;
  }

  getSelectedStorageBackend(): string {
    return this.backend;
  }

  encryptString(text: string): Buffer {
    this.asked += 1;
    if (!this.isAvailable) throw new Error(`cannot encrypt ${text}`);
    return Buffer.from(`${this.mark}${[...`${this.keyring}|${text}`].reverse().join('')}`);
  }

  decryptString(sealed: Buffer): string {
    this.asked += 1;
    const [keyring, text = ''] = [...sealed.toString().slice(3)].reverse().join('').split('|');
    if (!this.isAvailable || keyring !== this.keyring)
      throw new Error('Error while decrypting the ciphertext provided to safeStorage.decryptString.');
    return text;
  }
}
