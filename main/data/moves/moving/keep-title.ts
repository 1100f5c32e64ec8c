import { unionOf } from '../../../../p2p/index.ts';
import type { Keys } from '../../../base/engine/keys.ts';
import { covering, isLive } from '../../../base/formats/versions.ts';
import type { KeyName } from '../../../contract/index.ts';
import { findRivalMoveTarget } from '../lookup/trail.ts';
import { SAME } from '../proofs/proof.ts';
import { replaceVersions } from '../proofs/replace.ts';
import { openQuestionsIn, answerMark } from '../record/marks.ts';

/**
 * Answers the question of `findRivalMoveTarget` in favour of the current key.
 * @param before Runs first, with the other key. If it throws, the question stays open.
 */
export async function keepTitle(keys: Keys, name: KeyName, before?: (other: KeyName) => Promise<void>): Promise<void> {
  const other = before && (await findRivalMoveTarget(keys, name, await keys.read(name)));
  if (other !== undefined) await before?.(other);
  const { siblings } = await keys.read(name);
  const answers = openQuestionsIn(covering(siblings)).map(answerMark);
  const note = siblings.find(isLive);
  if (answers.length === 0 || note === undefined) return;
  const step = { id: ['title', note.dot], past: unionOf([covering([note]), ...answers]), isCopy: true };
  await replaceVersions(keys, { name, siblings }, note, step, SAME);
}
