/**
 * Overwrites a key with its values from a backup. A plain import skips values that were replaced since the export; this
 * restores them. It is an ordinary write, so the replaced values stay in the history. Deletions in the backup are
 * ignored.
 */
import { type CausalContext, covers } from '../../../p2p/index.ts';
import { isSameFile } from '../../data/files/returning-files.ts';
import { manifestsIn } from '../../base/formats/manifest.ts';
import { dotOf } from '../../base/formats/versions.ts';
import type { KeyName } from '../../contract/index.ts';
import { hasSameValue } from '../../base/formats/values.ts';
import { derivedWriteId } from './record-line.ts';
import type { Keys } from '../../base/engine/keys.ts';

export interface HeldValue {
  readonly value: Uint8Array | undefined;
  readonly contentType: string;
}

interface Overwriting {
  readonly dryRun: boolean;
  /** A wall time. A key that somebody else has written since is left as it is. */
  readonly keepsAfter?: number;
  /** Covers the siblings to replace, if the key also has those of another record. */
  readonly only?: CausalContext;
  /** Distinguishes the write from an equal one on another device, which would otherwise count as its retry. */
  readonly nonce?: string;
}

/**
 * Overwrites a key with its values from a backup. Siblings in the backup become siblings again.
 * @returns the number of values written, or that a dry run would write; 0 if the key already has exactly those values.
 * @throws ApiError if the key cannot be read or written now.
 */
export async function overwriteFromBackup(
  reach: Keys,
  name: KeyName,
  held: readonly HeldValue[],
  { dryRun, keepsAfter = Infinity, only, nonce = '' }: Overwriting,
): Promise<number> {
  const values = held.filter((one): one is HeldValue & { readonly value: Uint8Array } => one.value !== undefined);
  const { context, siblings: all } = await reach.export(name);
  const siblings = only === undefined ? all : all.filter(({ dot }) => covers(only, dotOf(dot)));
  const isThere =
    siblings.length === values.length && values.every((one) => siblings.some((other) => isSameHeldValue(one, other)));
  const isNewer = siblings.some(
    (other) => other.writtenAt > keepsAfter && !values.some((one) => isSameHeldValue(one, other)),
  );
  if (isThere || isNewer || values.length === 0) return 0;
  if (dryRun) return values.length;
  for (const { value, contentType } of values) {
    const writeId = derivedWriteId(`back\0${context}${nonce}`, contentType, value);
    await reach.write({
      ...name,
      value,
      contentType,
      writeId,
      ...(only ? { past: only } : context !== '' && { context }),
    });
  }
  return values.length;
}

/** An import may store the parts of a file under other keys. */
export function isSameHeldValue(one: HeldValue, other: HeldValue): boolean {
  const [a, b] = manifestsIn([one, other]);
  return a && b ? isSameFile(a, b) : one.contentType === other.contentType && hasSameValue(one, other);
}
