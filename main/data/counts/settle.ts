/** The step that the merge scheduler runs first, for conflicts in the ledger and those of moves, movements and amendments. */
import { COUNTS_BUCKET, type ReadOutcome } from '../../../p2p/index.ts';
import type { KeyName } from '../../contract/index.ts';
import type { Followed } from '../moves/late/follow.ts';
import type { MovePorts } from '../moves/ports.ts';
import { settleMoves } from '../moves/late/settle.ts';
import { sharedBaseOf, storeSides } from '../moves/disputes/dispute.ts';
import { hasAmendments } from '../moves/disputes/field-marks.ts';
import { settleEntry } from './add.ts';

export function settle(ports: MovePorts, name: KeyName, read: ReadOutcome): Promise<Followed> | undefined {
  if (name.bucket === COUNTS_BUCKET) return settleEntry(ports, name.key, read);
  return hasAmendments(read) ? settleAmended(ports, name, read) : settleMoves(ports, name, read);
}

async function settleAmended(ports: MovePorts, name: KeyName, first: ReadOutcome): Promise<Followed> {
  const { read, dispute } = await storeSides(ports, name, first, false);
  if (dispute === undefined)
    return (read.siblings.length > 1 ? await settleMoves(ports, name, read) : undefined) ?? { state: 'one-note', read };
  const { rounds: _, isBaseOld: __, ...rest } = read;
  const aligned = { ...rest, siblings: dispute.siblings, base: sharedBaseOf(dispute) };
  return { state: 'one-note', read: aligned, marks: dispute.countMarks };
}
