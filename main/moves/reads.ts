/** `get` and `history` as clients see them: both follow moves. */
import type { ReadOutcome } from '../../p2p/index.ts';
import type { HistoryResult, KeyName, Params, ReadResult } from '../contract/index.ts';
import type { Engine } from '../engine/engine.ts';
import { BulkAccess } from '../engine/offline-fallback.ts';
import { execute, toHistoryResult, toReadResult, whoIn } from '../engine/outcomes.ts';
import type { MovePorts } from './move-log.ts';
import { movedTo, otherTitleOf, trailOf } from './trail.ts';

/** Moves always use the offline fallback. */
export function movePortsOf(engine: Pick<Engine, 'execute' | 'bucketSettings'>): MovePorts {
  return {
    keys: new BulkAccess(engine, true),
    settingsOf: (bucket) => engine.bucketSettings(bucket),
    wallMs: Date.now,
  };
}

/** Converts a read, and adds where the key's note went. A log that cannot be read does not fail the read. */
export async function withMoves(engine: Engine, { bucket, key }: KeyName, read: ReadOutcome): Promise<ReadResult> {
  const [ports, name] = [movePortsOf(engine), { bucket, key }];
  const [to, otherTitle] = await Promise.all(
    [movedTo, otherTitleOf].map((find) => find(ports, name, read).catch(() => undefined)),
  );
  return { ...toReadResult(read, whoIn(engine)), ...(to && { movedTo: to }), ...(otherTitle && { otherTitle }) };
}

export async function readHistory(engine: Engine, params: Params<'history'>): Promise<HistoryResult> {
  const history = await execute(engine, { kind: 'history', ...params }, 'history');
  const trail = await trailOf(movePortsOf(engine), { bucket: params.bucket, key: params.key }, history);
  return toHistoryResult(trail, whoIn(engine));
}
