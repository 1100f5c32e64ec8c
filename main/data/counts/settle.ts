/** The step that the merge scheduler runs first, for conflicts in the ledger and those of moves, movements and amendments. */
import { COUNTS_BUCKET, type ReadOutcome } from '../../../p2p/index.ts';
import type { Keys } from '../../base/engine/keys.ts';
import { hasAmendments } from '../../base/formats/amendments.ts';
import type { KeyName } from '../../contract/index.ts';
import { sharedBaseOf, storeSides } from '../disputes/dispute.ts';
import { type Followed, settleMoves } from '../moves/index.ts';
import { settleEntry } from './add.ts';

export function settle(keys: Keys, name: KeyName, read: ReadOutcome): Promise<Followed> | undefined {
  if (name.bucket === COUNTS_BUCKET) return settleEntry(keys, name.key, read);
  return hasAmendments(read) ? settleAmended(keys, name, read) : settleMoves(keys, name, read);
}

async function settleAmended(keys: Keys, name: KeyName, first: ReadOutcome): Promise<Followed> {
  const { read, dispute } = await storeSides(keys, name, first, false);
  if (dispute === undefined)
    return (read.siblings.length > 1 ? await settleMoves(keys, name, read) : undefined) ?? { state: 'one-note', read };
  const { rounds: _, isBaseOld: __, ...rest } = read;
  const aligned = { ...rest, siblings: dispute.siblings, base: sharedBaseOf(dispute) };
  return { state: 'one-note', read: aligned, marks: dispute.countMarks };
}
