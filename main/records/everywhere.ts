/**
 * Folders that are whole on every device: all that a window makes, and, once somebody has said so, those that
 * a team had before. Buckets that programs make keep their number of copies.
 */
import type { BucketSettings } from '../../p2p/index.ts';
import { DEFAULT_SETTINGS, PARTS_BUCKET } from '../../p2p/index.ts';
import type { Engine } from '../engine/engine.ts';
import { expect } from '../engine/answers.ts';
import type { EverywhereOffer } from '../contract/index.ts';
import { KEYS_LIMIT_MAX } from '../formats/params.ts';

/** On every device, and safe once two have it: a majority of fifty laptops is seldom awake. */
const EVERYWHERE = { n: 'all', w: 2 } as const;
/** Its settings say that the team was asked. It never has a key, and is a name that every release reads. */
export const ASKED_BUCKET = 'Ringleaf: every device';
/** For so long the size is counted. */
const COUNT_MS = 3_000;

type Commands = Pick<Engine, 'execute' | 'bucketSettings'>;

/** Before the first write of a window to a bucket. One that is there, or has settings of its own, stays as it is. */
export async function beginBucket(engine: Commands, bucket: string): Promise<BucketSettings> {
  const { buckets, configured } = expect(await engine.execute({ kind: 'buckets' }), 'buckets');
  if (!buckets.includes(bucket) && !configured.some((one) => one.bucket === bucket)) {
    const settings = { ...DEFAULT_SETTINGS, ...EVERYWHERE, merging: 'auto' } as const;
    expect(await engine.execute({ kind: 'import-bucket', bucket, settings, dryRun: false }), 'bucket-imported');
  }
  return engine.bucketSettings(bucket);
}

/** Buckets that could be kept on every device and are not; `null` where there are none, or the team has decided. */
export async function everywhereOffer(engine: Commands & Pick<Engine, 'members'>): Promise<EverywhereOffer | null> {
  const { buckets, configured } = expect(await engine.execute({ kind: 'buckets' }), 'buckets');
  if (configured.some(({ bucket }) => bucket === ASKED_BUCKET)) return null;
  const machines = new Set(
    engine
      .members()
      .filter(({ record }) => record.status === 'up')
      .map(({ record }) => record.machine),
  ).size;
  const partly = buckets.filter((bucket) => {
    const { n } = engine.bucketSettings(bucket);
    return bucket !== PARTS_BUCKET && n !== 'all' && n < machines;
  });
  if (partly.length === 0) return null;
  return { folders: partly.length, ...(await sizeOf(engine, partly)) };
}

/** Remembers the answer for the team. What is set for a bucket besides its copies stays. */
export async function answerEverywhere(engine: Commands, isWanted: boolean): Promise<void> {
  const { buckets } = expect(await engine.execute({ kind: 'buckets' }), 'buckets');
  for (const bucket of isWanted ? buckets : []) {
    const { n, r, w } = engine.bucketSettings(bucket);
    // Files are large: their parts have as many copies as any bucket.
    if (n === 'all' || bucket === PARTS_BUCKET) continue;
    // All of three copies are three devices; all devices of a team are seldom awake.
    const settings = {
      n: EVERYWHERE.n,
      r: r === 'all' ? n : r,
      w: w === 'quorum' ? EVERYWHERE.w : w === 'all' ? n : w,
    };
    expect(await engine.execute({ kind: 'set-bucket', bucket, settings }), 'settings');
  }
  expect(await engine.execute({ kind: 'set-bucket', bucket: ASKED_BUCKET, settings: {} }), 'settings');
}

async function sizeOf(
  engine: Commands,
  buckets: readonly string[],
): Promise<Pick<EverywhereOffer, 'bytes' | 'isWhole'>> {
  const untilMs = performance.now() + COUNT_MS;
  let bytes = 0;
  for (const bucket of buckets) {
    let after: string | undefined;
    do {
      const page = expect(
        await engine.execute({
          kind: 'list',
          bucket,
          prefix: '',
          limit: KEYS_LIMIT_MAX,
          ...(after !== undefined && { after }),
        }),
        'listed',
      );
      bytes += page.entries.reduce((sum, { size }) => sum + size, 0);
      after = page.next;
      if (performance.now() > untilMs) return { bytes, isWhole: false };
    } while (after !== undefined);
  }
  return { bytes, isWhole: true };
}
