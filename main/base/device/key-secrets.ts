/** Gets the secret of an encrypted device key from the user or the keychain. */
import { randomBytes } from 'node:crypto';
import { KEYCHAIN_SECRET_BYTES } from '../../../p2p/bounds.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { KeyChoice } from '../../contract/index.ts';
import type { KeyOpeners, KeyProtection, Recovery } from '../engine/engine.ts';
import { KEYCHAIN_FORGOT } from './keychain-messages.ts';
import { StartError } from '../engine/start-error.ts';
import { shellWord } from '../formats/shell-word.ts';
import { t } from '../../shared/messages/membership.ts';

/** Called repeatedly until the key decrypts. Rejects if no passphrase is available. */
export type AskPassphrase = KeyOpeners['passphrase'];

/** The system keychain. `seal` encrypts a secret and `open` decrypts it, but only for the same user account. */
export interface Keychain {
  /** @throws KeychainError */
  seal(secret: Uint8Array): Promise<Uint8Array>;
  /** @throws KeychainError */
  open(sealed: Uint8Array): Promise<Uint8Array>;
}

/** The message is shown to the user. */
export class KeychainError extends Error {
  override readonly name = 'KeychainError';
  readonly isLocked: boolean;

  constructor(message: string, isLocked = false) {
    super(message);
    this.isLocked = isLocked;
  }
}

export interface KeySources {
  readonly passphrase: AskPassphrase;
  /** `undefined` outside the desktop app. */
  readonly keychain: Keychain | undefined;
  /** Restores the key file instead of opening it. */
  readonly recovery?: Recovery | undefined;
}

/** @param isEncrypted Omits the advice that holds only for an unencrypted data folder. */
export function openersOf({ passphrase, keychain }: KeySources, dataDir: string, isEncrypted = false): KeyOpeners {
  return {
    passphrase,
    keychain: async (sealed, wasWrong) => {
      if (keychain === undefined) throw new StartError(5, onlyTheDesktop(dataDir));
      if (wasWrong) throw new StartError(5, refused(new KeychainError(KEYCHAIN_FORGOT), dataDir, isEncrypted));
      try {
        return await keychain.open(sealed);
      } catch (error) {
        if (error instanceof KeychainError) throw new StartError(5, refused(error, dataDir, isEncrypted));
        throw error;
      }
    },
  };
}

/** @throws ApiError `KEYCHAIN_UNAVAILABLE`. */
export async function createKeyProtection(
  choice: KeyChoice,
  keychain: Keychain | undefined,
): Promise<KeyProtection | null> {
  if ('passphrase' in choice)
    return choice.passphrase === null ? null : { by: 'passphrase', passphrase: choice.passphrase };
  if (keychain === undefined) throw new ApiError('KEYCHAIN_UNAVAILABLE', t.phrase('keychainNeedsDesktop'));
  const secret = new Uint8Array(randomBytes(KEYCHAIN_SECRET_BYTES));
  try {
    return { by: 'keychain', secret, sealed: await keychain.seal(secret) };
  } catch (error) {
    if (error instanceof KeychainError) throw new ApiError('KEYCHAIN_UNAVAILABLE', error.message);
    throw error;
  }
}

function onlyTheDesktop(dataDir: string): string {
  return `This device's key is protected by this computer's keychain, which only the desktop app can use. Open ${dataDir} in the desktop app. To stop using the keychain, change Key protection in Settings > Advanced.`;
}

/** The message has paragraphs because the safe mode page shows it. */
function refused({ message, isLocked }: KeychainError, dataDir: string, isEncrypted: boolean): string {
  const failure = `Couldn't unlock this device's key with the keychain. ${message}`;
  if (isLocked) return `${failure}\n\nNothing was changed.`;
  const cause = [failure, 'Nothing was changed. Restore the keychain, then quit and reopen Ringleaf.'];
  const rejoin = [
    "If the keychain can't be restored, this device can rejoin the team and keep its data. Get an invite from another device, quit Ringleaf and run:",
    `ringleaf start --new-identity --data-dir ${shellWord(dataDir)} --join INVITE`,
  ];
  return (isEncrypted ? cause : [...cause, ...rejoin]).join('\n\n');
}
