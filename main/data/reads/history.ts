/** A key's history as clients see it, with the record's versions at its earlier keys. */
import type { HistoryOutcome } from '../../../p2p/index.ts';
import { markedIfRemoved } from '../../base/engine/access.ts';
import { withOwners } from '../../base/engine/away.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { openKeys, type Keys } from '../../base/engine/keys.ts';
import { execute, toHistoryResult, whoIn, toIso, toBy } from '../../base/engine/outcomes.ts';
import { excusingSignedOff } from '../../base/engine/signed-off.ts';
import { aligned } from '../../base/formats/aligning.ts';
import { hasMovements } from '../../base/formats/movements.ts';
import type { Params, HistoryResult, RecordMove, KeyName } from '../../contract/index.ts';
import { moverOf, loadHistoryTrail, type Trail, alignedDeleted, counted } from '../moves/index.ts';
import { listParents } from './parents.ts';

type Merge = NonNullable<HistoryOutcome['merge']>;

export async function readHistoryAcrossMoves(
  engine: Engine,
  { parents, ...params }: Params<'history'>,
): Promise<HistoryResult> {
  const history = await execute(excusingSignedOff(engine), { kind: 'history', ...params }, 'history');
  const ports = openKeys(engine, { timeoutMs: params.timeoutMs });
  const name = { bucket: params.bucket, key: params.key };
  const trail = await loadHistoryTrail(ports, name, {
    ...history,
    versions: await alignedDeleted(ports, name, history),
  });
  const merge = trail.merge && (await withAlignedInputs(ports, name, trail.merge));
  const result = toHistoryResult(
    { ...trail, ...(merge && { merge }), ...(parents === true && listParents(trail)) },
    whoIn(engine),
  );
  const moves = await Promise.all((parents === true ? (trail.moves ?? []) : []).map((move) => showMove(engine, move)));
  return withOwners(engine, params.bucket, markedIfRemoved(engine, { ...result, ...(moves.length > 0 && { moves }) }));
}

async function showMove(engine: Engine, move: NonNullable<Trail['moves']>[number]): Promise<RecordMove> {
  const by = await moverOf(engine, move);
  return { from: move.from, to: move.to, at: toIso(move.at), ...(by !== undefined && toBy(by, whoIn(engine))) };
}

/** Aligns the inputs of a merge. Undoing the merge writes them again, which must not revert any movement. */
async function withAlignedInputs(ports: Keys, name: KeyName, merge: Merge): Promise<Merge> {
  if (!merge.versions.some(({ past }) => hasMovements(past))) return merge;
  const inputs = await Promise.all(merge.versions.map((version) => counted(ports, name, version)));
  const base = merge.base && aligned(await counted(ports, name, merge.base), inputs).version;
  return { ...merge, versions: inputs.map((one) => aligned(one, inputs).version), ...(base && { base }) };
}
