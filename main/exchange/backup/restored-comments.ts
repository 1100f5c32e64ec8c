/** Compares a backed-up comment with the present state of its record. */
import { writeKind } from '../../../p2p/write-id.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { COMMENTS_BUCKET } from '../../base/formats/internal-buckets.ts';
import { joinValues, parseThreadKey, type ThreadKey } from '../../data/comments/thread-format.ts';
import { Registry } from '../../data/ids/registry.ts';
import { isLive } from '../../base/formats/versions.ts';
import { hasDeparted, locate, type Located, NO_TRACE } from '../../data/moves/index.ts';
import type { ImportCommand, KeyLine } from './backup-line.ts';

/** Returns `undefined` for read marks, notices and deleted keys. */
export function threadKindOf(command: ImportCommand): ThreadKey['kind'] | undefined {
  const isCandidate = command.kind === 'import' && command.bucket === COMMENTS_BUCKET && command.siblings.some(isLive);
  return isCandidate ? parseThreadKey(command.key)?.kind : undefined;
}

/** Whether the comment's record was moved to another team. */
export async function isOfDeparted(engine: Engine, { key }: KeyLine): Promise<boolean> {
  return hasDeparted(await locateCommentedRecord(new Registry(engine), key));
}

/** Writes a comment, link or state again if it was erased with its record, and the record is back. */
export async function restoreComment(engine: Engine, { bucket, key, siblings }: KeyLine): Promise<void> {
  const registry = new Registry(engine);
  const keys = registry.ports;
  const now = await keys.read({ bucket, key });
  const joined = joinValues(
    key,
    siblings.map(({ value }) => value),
  );
  if (joined === undefined || now.siblings.length === 0) return;
  if (!now.siblings.every((one) => writeKind(one) === 'erase')) return;
  if ((await locateCommentedRecord(registry, key)).state === 'live')
    await keys.write({ bucket, key, value: joined, contentType: 'application/json', context: now.context });
}

async function locateCommentedRecord(registry: Registry, key: string): Promise<Located> {
  const id = parseThreadKey(key)?.record;
  const sighting = id !== undefined && registry.exists ? await registry.read(id) : undefined;
  return sighting === undefined ? NO_TRACE : locate(registry.ports, sighting);
}
