/** Looks up the move that caused a deletion, for the list of changes. */
import { isDeparture } from '../../../base/formats/versions.ts';
import type { KeyMove, KeyName } from '../../../contract/index.ts';
import type { Engine } from '../../../base/engine/engine.ts';
import { openKeys } from '../../../base/engine/keys.ts';
import { toIso } from '../../../base/engine/outcomes.ts';
import { Lineage } from '../record/lineage.ts';
import { logOf } from '../record/marks.ts';
import { readLog } from '../record/move-log.ts';
import { moverOf } from './movers.ts';

/** @returns `undefined` if the deletion is no longer kept, or the move's log entry has not reached this device. */
export async function moveBehind(
  engine: Engine,
  deletion: KeyName & { readonly by: string; readonly writtenAt: string },
): Promise<KeyMove | undefined> {
  // Every device looks up every move, so asking all n devices would cost n² reads.
  const keys = openKeys(engine, { reads: 'own' });
  const name = { bucket: deletion.bucket, key: deletion.key };
  const find = async (isHere: boolean) => {
    const { siblings, versions } = await keys.history({ ...name, isHere });
    return [...siblings, ...versions]
      .filter(isDeparture)
      .find(({ writtenBy, writtenAt }) => writtenBy === deletion.by && toIso(writtenAt) === deletion.writtenAt);
  };
  const written = (await find(true)) ?? (await find(false));
  if (written === undefined) return undefined;
  const { lastMove: move, isComplete } = new Lineage(written.past, await readLog(keys, logOf(name)));
  if (move === undefined || !isComplete) return undefined;
  const facts = { to: move.to, at: toIso(move.at) };
  if (move.fork !== undefined) return { ...facts, joins: true };
  const by = await moverOf(engine, move);
  return { ...facts, ...(by !== undefined && { by }) };
}
