/** The entry point of the desktop app's member. */
import { join } from 'node:path';
import type { Clock } from '../../base/runtime/clock.ts';
import { CachedBundle } from './cached-bundle.ts';
import { CACHE_DIR, privateDataDir } from './compile-cache.ts';
import type { runUtility } from './utility.ts';

/** The window's first calls arrive within this time, so the cache includes their code. */
const WARM_UP_MS = 3_000;

const dataDir = privateDataDir(process.argv.slice(2), process.env);
const cacheFile = dataDir === undefined ? undefined : join(dataDir, CACHE_DIR, 'desktop');
const bundle = new CachedBundle(import.meta.dirname, cacheFile);
await (bundle.load('utility.cjs') as { readonly runUtility: typeof runUtility }).runUtility(updateCache);

async function updateCache(clock: Clock): Promise<void> {
  if (!bundle.isStale) return;
  const save = (): void => bundle.save();
  process.once('exit', save);
  await clock.sleep(WARM_UP_MS);
  process.off('exit', save);
  save();
}
