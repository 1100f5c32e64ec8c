/** Predicts where members would forward a write that has not seen a move. */
import { contextOfToken } from '../../../p2p/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { unlessRefused } from '../../base/engine/outcomes.ts';
import { mergesAutomatically, openKeys } from '../../base/engine/keys.ts';
import { hasMark } from '../../base/formats/versions.ts';
import type { KeyName } from '../../contract/index.ts';
import { isSameKey } from '../../shared/same-key.ts';
import { homeAfter, loadLineage } from '../moves/record/lineage.ts';
import { departureMark } from '../moves/record/marks.ts';
import { putCreatesRecord } from './marking.ts';
import type { Routes } from './routes.ts';

interface Write extends KeyName {
  readonly context: string;
  readonly writeId: string;
}

/** Lists the destinations, as far as this device knows of the moves. */
export async function forwardingTargets(
  { engine, routes }: { readonly engine: Engine; readonly routes: Routes },
  { context, writeId, ...name }: Write,
): Promise<readonly KeyName[]> {
  // An offline write must not wait for the quorum of these reads.
  const keys = openKeys(engine, { reads: 'first-reply' });
  const seen = contextOfToken(name.bucket, name.key, context);
  const to = routes.destinationOf(name, seen);
  const targets = isSameKey(to, name) || (await putCreatesRecord(engine, { ...name, writeId }, seen)) ? [] : [to];
  if (context === '' || !mergesAutomatically(keys, name.bucket)) return targets;
  // If the read is refused, the write's own outcome tells the caller why.
  const read = await unlessRefused(keys.read(name));
  const lineage = read && (await loadLineage(keys, name, read));
  for (const move of lineage?.moves ?? [])
    if (!hasMark(seen, departureMark(move)) && lineage?.hasTaken(move, seen) === true)
      targets.push((await homeAfter(keys, move))?.name ?? move.to);
  return targets;
}
