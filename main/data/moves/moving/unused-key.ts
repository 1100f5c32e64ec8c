import { KEY_BYTES_MAX } from '../../../../p2p/bounds.ts';
import type { ReadSibling } from '../../../../p2p/index.ts';
import type { Keys } from '../../../base/engine/keys.ts';
import { ApiError } from '../../../contract/api-error.ts';
import type { KeyName } from '../../../contract/index.ts';
import { splitExtension } from '../../../base/formats/name-type.ts';
import { toKey } from '../../../base/formats/names.ts';
import { t } from '../../../shared/messages/errors.ts';

const NUMBER_MAX = 1_000;

/**
 * Returns the first of `Plan.md`, `Plan 2.md`, … that was never used, so that a new note does not continue the history
 * of a deleted one.
 * @param isUsable Replaces the test for "never used", given the siblings of a key.
 * @throws ApiError `KEY_EXISTS`, `BAD_REQUEST`.
 */
export async function unusedKey(
  keys: Keys,
  { bucket, key }: KeyName,
  isUsable: (siblings: readonly ReadSibling[], name: KeyName) => boolean = (siblings) => siblings.length === 0,
): Promise<KeyName> {
  const [stem, extension] = splitExtension(key);
  for (let number = 1; number <= NUMBER_MAX; number += 1) {
    const name = { bucket, key: toKey(number === 1 ? key : fitted(stem, ` ${number}${extension}`)) };
    if (isUsable((await keys.read(name)).siblings, name)) return name;
  }
  throw new ApiError('KEY_EXISTS', t.phrase('moveTargetTaken'));
}

/** Shortens the stem by whole characters until the key fits. */
function fitted(stem: string, ending: string): string {
  const room = new Uint8Array(Math.max(0, KEY_BYTES_MAX - Buffer.byteLength(ending)));
  return stem.slice(0, new TextEncoder().encodeInto(stem, room).read) + ending;
}
