/**
 * Overwrites a key with its values from a backup. A plain import skips values that were replaced since the export; this
 * restores them. It is an ordinary write, so the replaced values stay in the history. Deletions in the backup are
 * ignored.
 */
import { createHash } from 'node:crypto';
import type { KeyName } from '../../contract/index.ts';
import type { BulkAccess } from '../../base/engine/offline-fallback.ts';

export interface HeldValue {
  readonly value: Uint8Array | undefined;
  readonly contentType: string;
}

const WRITE_ID_CHARS = 32;

/**
 * Overwrites a key with its values from a backup. Siblings in the backup become siblings again.
 * @param keepsAfter A wall time. A key that somebody else has written since is left as it is.
 * @returns the number of values written, or that a dry run would write; 0 if the key already has exactly those values.
 * @throws ApiError if the key cannot be read or written now.
 */
export async function overwriteFromBackup(
  reach: BulkAccess,
  name: KeyName,
  held: readonly HeldValue[],
  dryRun: boolean,
  keepsAfter = Infinity,
): Promise<number> {
  const values = held.filter((one): one is HeldValue & { readonly value: Uint8Array } => one.value !== undefined);
  const { context, siblings } = await reach.export(name);
  const isThere =
    siblings.length === values.length && values.every((one) => siblings.some((other) => isSame(one, other)));
  const isNewer = siblings.some((other) => other.writtenAt > keepsAfter && !values.some((one) => isSame(one, other)));
  if (isThere || isNewer || values.length === 0) return 0;
  if (dryRun) return values.length;
  for (const { value, contentType } of values) {
    // Derive the id from the context and value, so that a retry is the same write.
    const writeId = createHash('sha256')
      .update(`back\0${context}\0${contentType}\0`)
      .update(value)
      .digest('hex')
      .slice(0, WRITE_ID_CHARS);
    await reach.write({ ...name, value, contentType, writeId, ...(context !== '' && { context }) });
  }
  return values.length;
}

function isSame(one: HeldValue, other: HeldValue): boolean {
  return (
    one.value !== undefined &&
    other.value !== undefined &&
    one.contentType === other.contentType &&
    Buffer.compare(one.value, other.value) === 0
  );
}
