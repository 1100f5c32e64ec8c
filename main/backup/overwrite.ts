/**
 * What a file holds of a key, written over what is there now. An import by itself leaves out what was replaced since: whoever wants
 * the file's state back asks for this. It is a write like any other, so the history has what it replaced. A deletion in the file
 * deletes nothing.
 */
import { createHash } from 'node:crypto';
import type { KeyName } from '../contract/index.ts';
import type { Reach } from '../engine/offline-fallback.ts';

export interface HeldValue {
  readonly value: Uint8Array | undefined;
  readonly contentType: string;
}

const WRITE_ID_CHARS = 32;

/**
 * Several versions in the file are several again.
 * @returns how many were written, or would be; none where they are all that is there.
 * @throws ApiError when the key cannot be read or written now.
 */
export async function bringBack(
  reach: Reach,
  name: KeyName,
  held: readonly HeldValue[],
  dryRun: boolean,
): Promise<number> {
  const values = held.filter((one): one is HeldValue & { readonly value: Uint8Array } => one.value !== undefined);
  const { context, siblings } = await reach.export(name);
  const isThere =
    siblings.length === values.length && values.every((one) => siblings.some((other) => isSame(one, other)));
  if (isThere || values.length === 0) return 0;
  if (dryRun) return values.length;
  for (const { value, contentType } of values) {
    // The id follows from the state that decided: a retry is the same write.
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
