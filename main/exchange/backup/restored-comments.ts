/** Compares a backed-up comment with the present state of its record. */
import { writeKind } from '../../../p2p/write-id.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { COMMENTS_BUCKET } from '../../base/formats/internal-buckets.ts';
import { decodeComment, encodeComment, parseCommentKey } from '../../data/comments/format.ts';
import { Registry } from '../../data/ids/registry.ts';
import { hasDeparted, locate, type Located, NO_TRACE } from '../../data/moves/identity.ts';
import { isLive } from '../../base/formats/versions.ts';
import type { ImportCommand, KeyLine } from './backup-line.ts';

/** False for read marks and deleted comments. */
export function isComment(command: ImportCommand): boolean {
  return (
    command.kind === 'import' &&
    command.bucket === COMMENTS_BUCKET &&
    parseCommentKey(command.key) !== undefined &&
    command.siblings.some(isLive)
  );
}

/** Whether the comment's record was moved to another team. */
export async function isOfDeparted(engine: Engine, { key }: KeyLine): Promise<boolean> {
  return hasDeparted(await locateCommentedRecord(new Registry(engine), key));
}

/** Writes a comment again if it was erased with its record, and the record is back. */
export async function restoreComment(engine: Engine, { bucket, key, siblings }: KeyLine): Promise<void> {
  const registry = new Registry(engine);
  const { keys } = registry.ports;
  const now = await keys.read({ bucket, key });
  const comment = decodeComment(siblings.map(({ value }) => value));
  if (comment === undefined || now.siblings.length === 0) return;
  if (!now.siblings.every((one) => writeKind(one) === 'erase')) return;
  if ((await locateCommentedRecord(registry, key)).state === 'live')
    await keys.write({
      bucket,
      key,
      value: encodeComment(comment),
      contentType: 'application/json',
      context: now.context,
    });
}

async function locateCommentedRecord(registry: Registry, key: string): Promise<Located> {
  const id = parseCommentKey(key)?.record;
  const sighting = id !== undefined && registry.exists ? await registry.read(id) : undefined;
  return sighting === undefined ? NO_TRACE : locate(registry.ports, sighting);
}
