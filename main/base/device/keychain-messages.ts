/** Keychain requests and responses between the member and Electron's main process, which alone has keychain access. */
import { KEYCHAIN_SEALED_BYTES_MAX } from '../../../p2p/bounds.ts';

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
  /** An error message for the user. */
  | { readonly refusal: string }
);

/** The error for a keychain that returns the wrong key. Shared, because both processes can detect this failure. */
export const KEYCHAIN_FORGOT =
  'It opens another key than this one: it was reset, or this data folder comes from another account or computer.';

const REFUSAL_CHARS_MAX = 500;

/** Validates a request from the other process. Returns `null` for any other message. */
export function parseKeychainRequest(raw: unknown): KeychainRequest | null {
  const fields = fieldsOf(raw);
  if (fields === null) return null;
  const { id, verb, bytes } = fields;
  if ((verb !== 'seal' && verb !== 'open') || bytes === null) return null;
  return { type: 'keychain', id, verb, bytes };
}

/** Validates a response from the other process. Returns `null` for any other message. */
export function parseKeychainResponse(raw: unknown): KeychainResponse | null {
  const fields = fieldsOf(raw);
  if (fields === null) return null;
  const { id, refusal, bytes } = fields;
  if (typeof refusal === 'string') return { type: 'keychain', id, refusal: refusal.slice(0, REFUSAL_CHARS_MAX) };
  return bytes === null ? null : { type: 'keychain', id, bytes };
}

interface Fields {
  readonly id: number;
  readonly verb: unknown;
  readonly refusal: unknown;
  readonly bytes: Uint8Array | null;
}

function fieldsOf(raw: unknown): Fields | null {
  if (typeof raw !== 'object' || raw === null || !('type' in raw) || raw.type !== 'keychain') return null;
  if (!('id' in raw) || !Number.isSafeInteger(raw.id)) return null;
  const bytes = 'bytes' in raw && raw.bytes instanceof Uint8Array ? raw.bytes : null;
  const isWithin = bytes !== null && bytes.byteLength > 0 && bytes.byteLength <= KEYCHAIN_SEALED_BYTES_MAX;
  return {
    id: Number(raw.id),
    verb: 'verb' in raw ? raw.verb : undefined,
    refusal: 'refusal' in raw ? raw.refusal : undefined,
    bytes: isWithin ? bytes : null,
  };
}
