import type { IndexEntry } from '../../../../p2p/index.ts';
import { executeWithRetry } from '../../../base/engine/backoff.ts';
import type { Engine } from '../../../base/engine/engine.ts';
import { expect } from '../../../base/engine/outcomes.ts';
import { KEYS_LIMIT_MAX } from '../../../base/formats/schemas.ts';

export interface Folder {
  readonly bucket: string;
  readonly prefix: string;
}

/** Lists a folder with its deleted keys, as far as the reachable devices know it. */
export async function* pagesOf(
  engine: Pick<Engine, 'execute' | 'clock'>,
  { bucket, prefix }: Folder,
): AsyncGenerator<{ readonly entries: readonly IndexEntry[]; readonly isWhole: boolean }, void> {
  const range = { kind: 'list', bucket, prefix, limit: KEYS_LIMIT_MAX, withDeleted: true, isHere: true } as const;
  let after: string | undefined;
  do {
    const page = expect(await executeWithRetry(engine, { ...range, ...(after !== undefined && { after }) }), 'listed');
    yield { entries: page.entries, isWhole: page.partial.length === 0 };
    after = page.next;
  } while (after !== undefined);
}
