import type { IndexEntry } from '../../../../p2p/index.ts';
import type { Engine } from '../../../base/engine/engine.ts';
import { listPages } from '../../../base/engine/every-key.ts';

export interface Folder {
  readonly bucket: string;
  readonly prefix: string;
}

/** Lists a folder with its deleted keys, as far as the reachable devices know it. */
export async function* listFolderPages(
  engine: Pick<Engine, 'execute' | 'clock'>,
  { bucket, prefix }: Folder,
): AsyncGenerator<{ readonly entries: readonly IndexEntry[]; readonly isWhole: boolean }, void> {
  for await (const { entries, partial } of listPages(engine, { bucket, prefix, withDeleted: true, isHere: true }))
    yield { entries, isWhole: partial.length === 0 };
}
