/** Writes the kept changes of a demoted device as the lines of a backup, which any editor can import. */
import { isInternalBucket, PARTS_BUCKET } from '../../../p2p/index.ts';
import type { KeptWrites } from '../../team/access/kept-writes.ts';
import { manifestsIn } from '../../base/formats/manifest.ts';
import { type ExportLine, isBackedUp, keyLine, settingsLine } from './backup-line.ts';

export type KeptSource = Pick<KeptWrites, 'keys' | 'settings'>;

/**
 * Settings precede the keys whose placement they determine, and parts precede their files.
 * @param only Limits the lines to one bucket and the parts of its files.
 */
export async function* keptLines(kept: KeptSource, only?: string): AsyncGenerator<ExportLine, void> {
  const isWanted = (bucket: string): boolean =>
    bucket !== PARTS_BUCKET && (only === undefined ? isBackedUp(bucket) : bucket === only);
  const parts = new Set<string>();
  for await (const { found } of kept.keys(isWanted))
    for (const file of manifestsIn(found.siblings)) for (const { key } of file.parts) parts.add(key);
  for (const { bucket, settings } of await kept.settings())
    if (isWanted(bucket) || (bucket === PARTS_BUCKET && parts.size > 0))
      yield { text: settingsLine(bucket, settings), kind: 'settings' };
  if (parts.size > 0)
    for await (const { key, found } of kept.keys((bucket) => bucket === PARTS_BUCKET))
      if (parts.has(key)) yield { text: keyLine(PARTS_BUCKET, key, found), kind: 'part' };
  for await (const { bucket, key, found } of kept.keys(isWanted))
    yield { text: keyLine(bucket, key, found), kind: isInternalBucket(bucket) ? 'settings' : 'key' };
}
