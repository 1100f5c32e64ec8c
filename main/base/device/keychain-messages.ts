/** Keychain requests and responses between the member and Electron's main process, which alone has keychain access. */
import * as v from 'valibot';
import { KEYCHAIN_SEALED_BYTES_MAX } from '../../../p2p/bounds.ts';
import { parseOrNull } from '../formats/parse.ts';

export interface KeychainRequest {
  readonly type: 'keychain';
  /** Matches the response to the request. */
  readonly id: number;
  readonly verb: 'seal' | 'open';
  /** The secret to encrypt (`seal`), or the ciphertext to decrypt (`open`). */
  readonly bytes: Uint8Array;
}

export type KeychainResponse = { readonly type: 'keychain'; readonly id: number } & (
  | { readonly bytes: Uint8Array }
  /** An error message for the user. That of a locked keychain also says what to do. */
  | { readonly refusal: string; readonly isLocked?: boolean }
);

/** The error for a keychain that returns the wrong key. Shared, because both processes can detect this failure. */
export const KEYCHAIN_FORGOT =
  'The keychain has a different key. It may have been reset, or this data folder may be from another account or computer.';

const REFUSAL_CHARS_MAX = 500;

const head = { type: v.literal('keychain'), id: v.pipe(v.number(), v.safeInteger()) };
const bytes = v.pipe(v.instance(Uint8Array), v.minLength(1), v.maxLength(KEYCHAIN_SEALED_BYTES_MAX));
const refusal = v.pipe(
  v.string(),
  v.transform((text) => text.slice(0, REFUSAL_CHARS_MAX)),
);
export const keychainRequest = v.object({ ...head, verb: v.picklist(['seal', 'open']), bytes });
const response = v.union([
  v.object({ ...head, refusal, isLocked: v.exactOptional(v.boolean()) }),
  v.object({ ...head, bytes }),
]);

/** Validates a response from the other process. Returns `null` for any other message. */
export function parseKeychainResponse(raw: unknown): KeychainResponse | null {
  return parseOrNull(response, raw);
}
