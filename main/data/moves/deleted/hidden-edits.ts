import type { KeyState } from '../../../../p2p/index.ts';
import { type KeysOptions, openKeys, type Keys } from '../../../base/engine/keys.ts';
import { unlessRefused } from '../../../base/engine/outcomes.ts';
import type { KeyEngine } from '../../../base/engine/steps.ts';
import type { KeyName } from '../../../contract/index.ts';
import { readKeyHistory } from '../record/lineage.ts';
import { mergeExpired } from './expired.ts';
import { hidesEdits, mergeDeleted } from './survivors.ts';

/**
 * Merges the expired and deleted edits that a write with the read's context would drop unseen. Returns `undefined` at
 * once if there are none.
 */
export function recoverChanges(
  engine: KeyEngine,
  { bucket, key, timeoutMs }: KeyName & Pick<KeysOptions, 'timeoutMs'>,
  read: KeyState,
): Promise<void> | undefined {
  if (read.expiries === undefined && !hidesEdits(read.siblings)) return undefined;
  return recover(openKeys(engine, { timeoutMs }), { bucket, key }, read);
}

async function recover(keys: Keys, name: KeyName, read: KeyState): Promise<void> {
  // No notice announces an expiry that release 0.4 has left unmerged.
  if (read.expiries !== undefined) await unlessRefused(mergeExpired(keys, name));
  for (let left = read.siblings.length; left > 1; left -= 1)
    if ((await unlessRefused(readKeyHistory(keys, name).then((key) => mergeDeleted(keys, key)))) !== 'changed') break;
}
