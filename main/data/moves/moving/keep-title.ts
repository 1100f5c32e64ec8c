import { unionOf } from '../../../../p2p/index.ts';
import { covering, isLive } from '../../../base/formats/versions.ts';
import type { KeyName } from '../../../contract/index.ts';
import type { MovePorts } from '../ports.ts';
import { SAME } from '../proofs/proof.ts';
import { replaceVersions } from '../proofs/replace.ts';
import { openQuestionsIn, answerMark } from '../record/marks.ts';

/** Answers the question of `findRivalMoveTarget` in favour of the current key. */
export async function keepTitle(ports: MovePorts, name: KeyName): Promise<void> {
  const { siblings } = await ports.keys.read(name);
  const answers = openQuestionsIn(covering(siblings)).map(answerMark);
  const note = siblings.find(isLive);
  if (answers.length === 0 || note === undefined) return;
  const step = { id: ['title', note.dot], past: unionOf([covering([note]), ...answers]), isCopy: true };
  await replaceVersions(ports, { name, siblings }, note, step, SAME);
}
