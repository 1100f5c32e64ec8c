/** `asking`: no passphrase entered yet. `wrong`: the last one was rejected. `trying`: the member is checking it. */
export type UnlockPhase = 'asking' | 'wrong' | 'trying';

export interface UnlockingParts {
  /** Sends the passphrase to the member. */
  readonly send: (passphrase: string) => void;
  /** Shows the passphrase prompt. */
  readonly onAsk: () => void;
}

/**
 * Passes the device key's passphrase from the user to the member. It is kept in memory only, so that a crashed member
 * can restart unattended.
 */
export class Unlocking {
  /** Whether the data folder is encrypted, and has unlock words. */
  isEncrypted = false;
  readonly #parts: UnlockingParts;
  #phase: UnlockPhase = 'asking';
  #isShown = false;
  #passphrase: string | null = null;

  constructor(parts: UnlockingParts) {
    this.#parts = parts;
  }

  get phase(): UnlockPhase {
    return this.#phase;
  }

  get isShown(): boolean {
    return this.#isShown;
  }

  onLocked(wasWrong: boolean, isEncrypted = false): void {
    this.isEncrypted = isEncrypted;
    if (!wasWrong && this.#passphrase !== null) {
      this.#parts.send(this.#passphrase);
      return;
    }
    this.#passphrase = null;
    this.#phase = wasWrong ? 'wrong' : 'asking';
    this.#isShown = true;
    this.#parts.onAsk();
  }

  /** Ignores a second submission while the first is being checked. */
  onPassphrase(passphrase: string): void {
    if (!this.#isShown || this.#phase === 'trying') return;
    this.#phase = 'trying';
    this.#passphrase = passphrase;
    this.#parts.send(passphrase);
  }

  /** Call when the key is unlocked or the member has failed. */
  onEnd(): void {
    this.#isShown = false;
  }
}
