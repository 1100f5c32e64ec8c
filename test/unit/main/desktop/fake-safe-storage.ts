/** A fake of Electron's `safeStorage`, with one secret per account that a reset replaces. */
export class FakeSafeStorage {
  backend = 'gnome_libsecret';
  /** The secret in the account's keychain. */
  keyring = 'ada-1';
  /** Whether the user dismissed the keychain's prompt. */
  isLocked = false;
  /** The number of keychain accesses. */
  asked = 0;
  readonly platform: string;

  constructor(platform = 'linux') {
    this.platform = platform;
  }

  getSelectedStorageBackend(): string {
    return this.backend;
  }

  /** On Linux, Chromium falls back to a fixed password. Elsewhere its prefix `v10` marks the keychain's key. */
  async encryptStringAsync(text: string): Promise<Buffer> {
    this.asked += 1;
    if (this.isLocked && this.platform !== 'linux') throw new Error('Error while encrypting the text.');
    const prefix = this.platform === 'linux' && !this.isLocked ? 'v11' : 'v10';
    return Buffer.from(`${prefix}${reversed(`${this.#key}|${text}`)}`);
  }

  async decryptStringAsync(sealed: Buffer): Promise<{ readonly result: string }> {
    this.asked += 1;
    const [key, result = ''] = reversed(sealed.toString().slice(3)).split('|');
    if (key === this.#key) return { result };
    throw new Error('Error while decrypting the ciphertext.');
  }

  get #key(): string {
    return this.isLocked ? 'fixed' : this.keyring;
  }
}

function reversed(text: string): string {
  return [...text].reverse().join('');
}
