/** The parts of the member that imports use. */
import { inBatches } from '../../base/engine/batches.ts';
import type { Engine } from '../../base/engine/engine.ts';
import type { Log } from '../../base/runtime/scope.ts';
import { BulkAccess } from '../../base/engine/offline-fallback.ts';
import type { Files } from '../../data/files/files.ts';
import { keepingFiles } from '../../data/files/keeping-files.ts';
import type { Journal } from './journal.ts';
import type { Tally } from './tally.ts';

export interface ImportTeam {
  readonly id: string;
  readonly engine: Engine;
  readonly files: Pick<Files, 'keep' | 'uploads'>;
  readonly log: Log;
}

/** One pass over a plan or a journal. */
export interface Pass {
  readonly id: string;
  readonly team: ImportTeam;
  readonly journal: Journal;
  /** Uses the offline fallback. */
  readonly fallback: boolean;
  readonly signal: AbortSignal;
  readonly onTally: (tally: Tally) => void;
}

export function keysOf({ team, fallback }: Pass): BulkAccess {
  return new BulkAccess(keepingFiles(inBatches(team.engine), team.files), fallback);
}
