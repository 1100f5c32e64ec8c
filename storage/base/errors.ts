/** Errors that concern the whole store. A refused write throws the port's `StoreReadOnlyError` instead. */

/** Another process has this store open. */
export class StoreLockedError extends Error {
  readonly code = 'STORE_LOCKED';
}

/** The store was written by a newer release. Opening it with this one could lose data. */
export class StoreSchemaError extends Error {
  readonly code = 'STORE_SCHEMA_NEWER';
}

const KEY_MESSAGES = {
  missing: 'the store is encrypted, and its key is missing',
  wrong: 'the store is not encrypted with this key',
  plain: 'the store is not encrypted, but a key was given',
};

/** The data key does not match the store. */
export class StoreKeyError extends Error {
  readonly code = 'STORE_KEY';

  constructor(reason: keyof typeof KEY_MESSAGES) {
    super(KEY_MESSAGES[reason]);
  }
}

/** The store is closed, or could not be reopened after a disk failure. Retry later. */
export class StoreUnavailableError extends Error {
  readonly code = 'STORE_UNAVAILABLE';
}

/** Returns the code and message of a thrown value, taken from its innermost `cause`. */
export function describeError(error: unknown): { readonly code: string; readonly message: string } {
  if (!(error instanceof Error)) return { code: '', message: String(error) };
  if (error.cause instanceof Error) return describeError(error.cause);
  const code = 'code' in error && typeof error.code === 'string' ? error.code : '';
  return { code, message: error.message };
}
