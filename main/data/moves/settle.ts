/** The step that the merge scheduler runs before it merges a conflict. */
import { MOVES_BUCKET, union, type ReadOutcome } from '../../../p2p/index.ts';
import type { KeyName } from '../../contract/index.ts';
import { alignedRead, isSameRecord, marksFor, needsAligning } from './counted.ts';
import { followMoves, needsFollowing, type Followed } from './follow.ts';
import { covering } from './marks.ts';
import type { MovePorts } from './move-log.ts';
import { resolveLog } from './rivals.ts';
import { writeStep } from './writes.ts';

/** Returns `undefined` at once if neither a move nor a movement of a count is involved. */
export function settleMoves(ports: MovePorts, name: KeyName, read: ReadOutcome): Promise<Followed> | undefined {
  if (name.bucket === MOVES_BUCKET)
    return resolveLog(ports, name.key, read).then((isDone) => ({ state: isDone ? 'several-notes' : 'waiting', read }));
  if (!needsFollowing(read) && !needsAligning(read)) return undefined;
  return followMoves(ports, name, read).then((followed) =>
    followed.state !== 'waiting' && needsAligning(followed.read) ? addUp(ports, name, followed) : followed,
  );
}

/** Siblings that differ only in their movements need no common ancestor, and their sum is not offered for undo. */
async function addUp(ports: MovePorts, name: KeyName, followed: Followed): Promise<Followed> {
  const { read, siblings, sum } = await alignedRead(ports, name, followed.read);
  const [first] = siblings;
  if (first === undefined || !siblings.every((one) => isSameRecord(one, first)))
    return { state: 'several-notes', read };
  const covered = covering(read.siblings);
  const marks = await marksFor(ports, name, covered, first);
  if (sum === undefined) return { state: followed.state, read, marks };
  const id = read.siblings.map(({ dot }) => dot).toSorted();
  await writeStep(ports, name, sum.version, { id, past: union(covered, marks) });
  return { state: 'one-note', read: { ...read, siblings: [sum.version] } };
}
