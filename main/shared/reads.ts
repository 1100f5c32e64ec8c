/** Reads that fall back to one device when no quorum answers. The window and the member's record operations use them. */
import type { Api, ErrorCode, HistoryResult, KeyName, ReadResult, SavedBy, WriteOptions } from '../contract/index.ts';

export const NOTHING_READ: ReadResult = { context: '', siblings: [], replies: [], needed: 0, acks: 0 };

export interface ReadChoice {
  readonly r?: 'one';
  /** Answer from the local copy if there is one. The result may be marked `maybeStale` and should be read again. */
  readonly here?: true;
  /** Report a missing key without waiting for slow devices. */
  readonly skipsSlow?: boolean;
  /** For a record in conflict, also return its disputed fields and the merged values of the others. */
  readonly inConflict?: true;
  /** Give each sibling its own context. */
  readonly contexts?: true;
  /** Mark the siblings that continue the version with this context. */
  readonly ownContext?: string;
  /** Mark the siblings that descend from this device's last save. */
  readonly savedBy?: SavedBy;
}

/** Returns `NOTHING_READ` for a key that does not exist. */
export async function readKey(api: Pick<Api, 'get'>, name: KeyName, choice: ReadChoice = {}): Promise<ReadResult> {
  try {
    return await api.get({ ...name, ...choice });
  } catch (error) {
    if (hasCode(error, 'NOT_FOUND')) return NOTHING_READ;
    if (choice.r !== undefined || !hasCode(error, 'QUORUM_UNREACHABLE')) throw error;
    return readKey(api, name, { ...choice, r: 'one' });
  }
}

/** Returns all retained versions, including those beyond the folder's limit. The result names devices that did not answer. */
export async function readHistory(
  api: Pick<Api, 'history'>,
  { bucket, key }: KeyName,
  options?: { readonly parents: true },
): Promise<HistoryResult> {
  const params = { bucket, key, withOlder: true, ...options } as const;
  try {
    return await api.history(params);
  } catch (error) {
    if (!hasCode(error, 'QUORUM_UNREACHABLE')) throw error;
  }
  return api.history({ ...params, r: 'one' });
}

/**
 * Runs the read that a write is based on. If the write accepts a single copy, a read that finds no quorum is repeated
 * with `r: 'one'`, unless the caller has chosen `r`.
 */
export async function readForWrite<T>(
  { r, w, fallback }: { readonly [Name in 'r' | 'w' | 'fallback']?: unknown },
  read: (choice: Pick<ReadChoice, 'r'>) => T | Promise<T>,
): Promise<T> {
  try {
    return await read({});
  } catch (error) {
    const acceptsOneCopy = fallback === true || w === 'any' || w === 'one' || Number(w) === 1;
    if (r !== undefined || !acceptsOneCopy || !hasCode(error, 'QUORUM_UNREACHABLE')) throw error;
    return read({ r: 'one' });
  }
}

/** Selects the options of a write that also apply to the read that it is based on. */
export function readOptionsOf({ sloppy, timeoutMs }: WriteOptions): Pick<WriteOptions, 'sloppy' | 'timeoutMs'> {
  return { ...(sloppy !== undefined && { sloppy }), ...(timeoutMs !== undefined && { timeoutMs }) };
}

/** Matches the errors of the member, the window, the client and the command line. */
export function hasCode(error: unknown, code: ErrorCode): boolean {
  return typeof error === 'object' && error !== null && 'code' in error && error.code === code;
}
