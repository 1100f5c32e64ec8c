/** Finds the devices that may have acknowledged writes in the previous or the next ring (`p2p/quorum/ring-overlap.ts`). */
import { INTERNAL_PREFIX, isInternalBucket, type RingDoubt } from '../../../p2p/index.ts';
import { expectWithRetry } from './backoff.ts';
import type { Engine } from './engine.ts';

/** Has no keys and the default settings, so it stands for the buckets that only those devices know. */
const UNLISTED_BUCKET = `${INTERNAL_PREFIX}unlisted`;
const PROBE = { kind: 'list', prefix: '', limit: 1, withDeleted: true } as const;

/**
 * The devices that may have the only keys of a bucket, so that the list of buckets lacks it. That list needs only one
 * owner of each partition, so owners that a settled ring would miss as well do not count.
 */
export async function doubtAboutBuckets(engine: Engine): Promise<RingDoubt> {
  const { unheard = [], away = [] } = await expectWithRetry(engine, { ...PROBE, bucket: UNLISTED_BUCKET }, 'listed');
  const further = unheard.filter((member) => !away.includes(member));
  return further.length === 0 ? {} : { unheard: further };
}

/** `changing`: the online devices have every acknowledged write, but a quorum of the owners may lack one. */
export type RingState = 'settled' | 'changing' | 'unheard';

/** The worst state among the users' buckets. Buckets with equal quorums share one listing. */
export async function probeRing(engine: Engine): Promise<RingState> {
  const configured = engine.bucketsWithSettings().filter(({ bucket }) => !isInternalBucket(bucket));
  const samples = new Map(configured.map(({ bucket, settings: { n, w } }) => [`${n} ${w}`, bucket]));
  let state: RingState = 'settled';
  for (const bucket of [UNLISTED_BUCKET, ...samples.values()]) {
    const page = await expectWithRetry(engine, { ...PROBE, bucket, isThorough: true }, 'listed');
    if (page.unheard !== undefined) return 'unheard';
    if (page.ownersChanging === true) state = 'changing';
  }
  return state;
}

/** Whether every online device stores the same versions of the bucket's keys as this one. */
export async function isInSync(engine: Engine, bucket: string): Promise<boolean> {
  const { digest } = await expectWithRetry(engine, { ...PROBE, bucket, isThorough: true, withDigest: true }, 'listed');
  return digest !== undefined;
}
