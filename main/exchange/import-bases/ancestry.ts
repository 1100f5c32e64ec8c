/** Shows that a file or row without a base is older than a record, also after the record has moved. */
import { covers, type HistoryOutcome, type KeyState, parseDot } from '../../../p2p/index.ts';
import type { Keys } from '../../base/engine/keys.ts';
import type { KeyName } from '../../contract/index.ts';
import { contextOf } from '../../base/formats/versions.ts';
import { movesTo, movesFrom, loadHistoryTrail, resolveRecordOrigin } from '../../data/moves/index.ts';
import { isSameKey } from '../../shared/same-key.ts';

/** The key's history, followed by the versions that its record had under earlier keys. */
export async function historyAcrossMoves(keys: Keys, name: KeyName): Promise<HistoryOutcome> {
  const history = await keys.history(name);
  const { versions } = await loadHistoryTrail(keys, name, history);
  return { ...history, versions: [...history.versions, ...versions.filter(({ at }) => at !== undefined)] };
}

/** Whether the key has had `version`, or its record had it under an earlier key. This needs no history. */
export async function descendsFrom(
  keys: Keys,
  name: KeyName,
  state: KeyState,
  version: KeyName & { readonly dot: string; readonly record?: string },
): Promise<boolean> {
  const dot = parseDot(version.dot);
  if (dot === undefined) return false;
  const context = contextOf(state);
  if (isSameKey(name, version)) return covers(context, dot);
  const moves = (await movesTo(keys, name, context)).filter(({ from }) => isSameKey(from, version));
  if (moves.some((move) => covers(move.context, dot))) return true;
  // A late edit has followed the record, but only the old key's context covers its dot.
  for (const { id, from, context: past } of version.record === undefined ? [] : moves) {
    const old = contextOf(await keys.read(from));
    if (!covers(old, dot) || (await resolveRecordOrigin(keys, from, { past })) !== version.record) continue;
    if ((await movesFrom(keys, from, old)).some((move) => move.id === id)) return true;
  }
  return false;
}
