/** The step that the merge scheduler runs before it merges a conflict. */
import { MOVES_BUCKET, type ReadOutcome } from '../../p2p/index.ts';
import type { KeyName } from '../contract/index.ts';
import { followMoves, needsFollowing, type Followed } from './follow.ts';
import type { MovePorts } from './move-log.ts';
import { resolveLog } from './rivals.ts';

/** Returns `undefined` at once if no move is involved. */
export function settleMoves(ports: MovePorts, name: KeyName, read: ReadOutcome): Promise<Followed> | undefined {
  if (name.bucket !== MOVES_BUCKET) return needsFollowing(read) ? followMoves(ports, name, read) : undefined;
  return resolveLog(ports, name.key, read).then((isDone) => ({ state: isDone ? 'several-notes' : 'waiting', read }));
}
