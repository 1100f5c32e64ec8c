/**
 * Folders that are replicated to every device. This applies to the buckets that a window, an import, a mirror or a
 * change of columns creates, and to older folders once the team agrees. Other buckets keep their replica count.
 */
import type { BucketSettings } from '../../../p2p/index.ts';
import { DEFAULT_SETTINGS, isInternalBucket } from '../../../p2p/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import type { KeyEngine } from '../../base/engine/steps.ts';
import { listPages } from '../../base/engine/every-key.ts';
import { expect } from '../../base/engine/outcomes.ts';
import type { EverywhereOffer } from '../../contract/index.ts';
import { isNewBucket } from '../columns/contents.ts';

/** The write quorum is two, because a majority of fifty laptops is seldom awake. */
const EVERYWHERE = { n: 'all', w: 2 } as const;
/** How a folder or table that a window creates differs from the default settings. */
export const FOLDER_SETTINGS = { ...EVERYWHERE, merging: 'auto' } as const;
/** An empty bucket whose settings record that the team has answered the offer. Every release accepts this name. */
export const ASKED_BUCKET = 'Ringleaf: every device';
/** Time limit for adding up the size of the folders. */
const COUNT_MS = 3_000;

/**
 * Gives a new bucket the settings of a window's folder. A bucket that already has keys or settings is left unchanged.
 */
export async function beginBucket(engine: KeyEngine, bucket: string): Promise<BucketSettings> {
  if (!isInternalBucket(bucket) && (await isNewBucket(engine, bucket))) {
    const settings = { ...DEFAULT_SETTINGS, ...FOLDER_SETTINGS };
    expect(await engine.execute({ kind: 'import-bucket', bucket, settings, dryRun: false }), 'bucket-imported');
  }
  return engine.bucketSettings(bucket);
}

/**
 * Describes the buckets that are not yet on every device. Returns `null` if there are none or the team has already
 * answered.
 */
export async function everywhereOffer(engine: Engine): Promise<EverywhereOffer | null> {
  const { buckets, configured } = expect(await engine.execute({ kind: 'buckets' }), 'buckets');
  if (configured.some(({ bucket }) => bucket === ASKED_BUCKET)) return null;
  const machines = new Set(
    engine
      .members()
      .filter(({ record, access }) => record.status === 'up' && access !== 'reader')
      .map(({ record }) => record.machine),
  ).size;
  const partly = buckets.filter((bucket) => {
    const { n } = engine.bucketSettings(bucket);
    return !isInternalBucket(bucket) && n !== 'all' && n < machines;
  });
  if (partly.length === 0) return null;
  return { folders: partly.length, ...(await estimateBucketBytes(engine, partly)) };
}

/** Records the team's answer. On yes, only the replica count and quorums of each bucket change. */
export async function answerEverywhere(engine: KeyEngine, isWanted: boolean): Promise<void> {
  const { buckets } = expect(await engine.execute({ kind: 'buckets' }), 'buckets');
  for (const bucket of isWanted ? buckets : []) {
    const { n, r, w } = engine.bucketSettings(bucket);
    // File parts are large, so their bucket keeps its replica count.
    if (n === 'all' || isInternalBucket(bucket)) continue;
    // A quorum of `all` becomes the old replica count, because all devices of a team are seldom awake together.
    const settings = {
      n: EVERYWHERE.n,
      r: r === 'all' ? n : r,
      w: w === 'quorum' ? EVERYWHERE.w : w === 'all' ? n : w,
    };
    expect(await engine.execute({ kind: 'set-bucket', bucket, settings }), 'settings');
  }
  expect(await engine.execute({ kind: 'set-bucket', bucket: ASKED_BUCKET, settings: {} }), 'settings');
}

async function estimateBucketBytes(
  engine: KeyEngine,
  buckets: readonly string[],
): Promise<Pick<EverywhereOffer, 'bytes' | 'isWhole'>> {
  const untilMs = engine.clock.nowMs() + COUNT_MS;
  let bytes = 0;
  let isWhole = true;
  for (const bucket of buckets) {
    for await (const { entries, partial } of listPages(engine, { bucket, prefix: '' })) {
      isWhole &&= partial.length === 0;
      bytes += entries.reduce((sum, { size }) => sum + size, 0);
      if (engine.clock.nowMs() > untilMs) return { bytes, isWhole: false };
    }
  }
  return { bytes, isWhole };
}
