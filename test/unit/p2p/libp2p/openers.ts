/** Test helpers for unlocking and protecting device keys. */
import type { KeyOpeners, KeyProtection } from '../../../../p2p/libp2p/keys/device-key.ts';

export const KEYCHAIN = 'keychain';
/** A low cost, because the tests derive a key over a hundred times. */
const CHEAP = { log2N: 10, r: 1, p: 1 };
const SECRET = Uint8Array.from({ length: 32 }, (_, at) => at + 1);
/** A sealed secret of the length that Chromium produces on Linux. */
const SEALED = Uint8Array.from({ length: 51 }, (_, at) => 200 - at);

const noMore = (): Promise<never> => Promise.reject(new Error('no more answers'));

/** Supplies each passphrase once, in order. Has no keychain. */
export function answering(...passphrases: readonly string[]): KeyOpeners {
  const left = [...passphrases];
  return {
    passphrase: () => {
      const next = left.shift();
      return next === undefined ? noMore() : Promise.resolve(next);
    },
    keychain: noMore,
  };
}

/** A keychain that unseals the test secret, and rejects a retry. */
export const withKeychain: KeyOpeners = {
  passphrase: noMore,
  keychain: (sealed, wasWrong) =>
    Buffer.from(sealed).equals(SEALED) && !wasWrong ? Promise.resolve(SECRET) : noMore(),
};

/** @param by A passphrase, the keychain, or nothing. */
export function openersOf(by: string | null): KeyOpeners {
  return by === KEYCHAIN ? withKeychain : answering(...(by === null ? [] : [by]));
}

export function protectionOf(by: string | null): KeyProtection | null {
  if (by === null) return null;
  return by === KEYCHAIN ? { by, secret: SECRET, sealed: SEALED } : { by: 'passphrase', passphrase: by, cost: CHEAP };
}
