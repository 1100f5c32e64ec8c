/** The step that the merge scheduler runs first, for conflicts in the ledger and for those of moves and movements. */
import { COUNTS_BUCKET, type ReadOutcome } from '../../../p2p/index.ts';
import type { KeyName } from '../../contract/index.ts';
import type { Followed } from '../moves/late/follow.ts';
import type { MovePorts } from '../moves/ports.ts';
import { settleMoves } from '../moves/late/settle.ts';
import { settleEntry } from './add.ts';

export function settle(ports: MovePorts, name: KeyName, read: ReadOutcome): Promise<Followed> | undefined {
  return name.bucket === COUNTS_BUCKET ? settleEntry(ports, name.key, read) : settleMoves(ports, name, read);
}
