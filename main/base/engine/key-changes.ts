/** Reports the keys of one bucket that change on this device. */
import type { Notice } from '../../../p2p/index.ts';
import { INTERNAL_SETTINGS } from '../../../p2p/buckets.ts';
import type { Engine, KeyChange } from './engine.ts';

interface Source extends Pick<Engine, 'bucketSettings'> {
  onNotice(handler: (notice: Notice) => void): () => void;
}

/**
 * An internal bucket counts as unused until its settings arrive, which may be after its first keys. Whoever reads at
 * their change finds nothing, so those changes are repeated once the bucket is set up.
 */
export function watchKeys(
  source: Source,
  bucket: string,
  handler: (key: string, change: KeyChange) => void,
): () => void {
  const early = new Map<string, KeyChange>();
  const awaitsSettings = (): boolean => source.bucketSettings(bucket) === INTERNAL_SETTINGS;
  return source.onNotice((notice) => {
    if ('by' in notice && 'context' in notice && notice.bucket === bucket) {
      if (awaitsSettings()) early.set(notice.key, notice);
      handler(notice.key, notice);
    } else if (notice.kind === 'members' && early.size > 0 && !awaitsSettings()) {
      const changes = [...early.values()];
      early.clear();
      for (const change of changes) handler(change.key, { ...change, isRepeated: true });
    }
  });
}
